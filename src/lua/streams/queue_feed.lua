--! keys: meta parents waits
--! args: is_enabled moves
--! flags: allow-oom
--! returns: 1
-- Enables or disables the job event feed for a queue. While it is enabled, only the dependency variants of scripts
-- finish jobs. `moves` is 1 or 0 for whether other state changes are recorded too, or `-` to leave that unchanged.
--@include lib/sequence_flags
--@include lib/permissions
if moves ~= '-' and (moves == '1') ~= ((tonumber(redis.call('HGET', meta, 'sequence')) or 0) >= FEED_MOVES_FLAG) then
  check_permissions(meta, MOVE_COMMANDS)
  redis.call('HINCRBY', meta, 'sequence', moves == '1' and FEED_MOVES_FLAG or -FEED_MOVES_FLAG)
end
if is_enabled == '1' then
  redis.call('HSET', meta, 'feed', 1, 'linked', 1)
else
  redis.call('HDEL', meta, 'feed')
  if redis.call('EXISTS', parents, waits) == 0 then redis.call('HDEL', meta, 'linked') end
end
return 1
