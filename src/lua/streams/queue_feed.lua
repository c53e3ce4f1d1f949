--! keys: meta parents waits
--! args: is_enabled record_moves
--! flags: allow-oom
--! returns: 1
-- Enables or disables the job event feed for a queue. While it is enabled, only the dependency variants of scripts
-- finish jobs. `record_moves` is 1 or 0 for whether other state changes are recorded too, or `-` to leave that
-- unchanged.
--@include lib/sequence_flags
--@include lib/permissions
-- A flag in the sequence counter says whether state changes are recorded (see lib/sequence_flags.lua).
local is_recording_moves = (tonumber(redis.call('HGET', meta, 'sequence')) or 0) >= FEED_MOVES_FLAG
if record_moves ~= '-' and (record_moves == '1') ~= is_recording_moves then
  check_permissions(meta, MOVE_COMMANDS)
  redis.call('HINCRBY', meta, 'sequence', record_moves == '1' and FEED_MOVES_FLAG or -FEED_MOVES_FLAG)
end
if is_enabled == '1' then
  redis.call('HSET', meta, 'feed', 1, 'linked', 1)
else
  redis.call('HDEL', meta, 'feed')
  if redis.call('EXISTS', parents, waits) == 0 then redis.call('HDEL', meta, 'linked') end
end
return 1
