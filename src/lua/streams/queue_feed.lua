--! keys: meta parents waits
--! args: is_fed moves
--! flags: allow-oom
--! returns: 1
-- Says whether the ends of jobs of the lane are told to the feed. Where they are, only scripts that mind links end jobs.
-- moves: 1 or 0, whether other changes of state are told too; `-`: as it is.
--@include lib/sequence_flags
--@include lib/permissions
if moves ~= '-' and (moves == '1') ~= ((tonumber(redis.call('HGET', meta, 'sequence')) or 0) >= MOVES_TOLD) then
  permit(meta, MOVES)
  redis.call('HINCRBY', meta, 'sequence', moves == '1' and MOVES_TOLD or -MOVES_TOLD)
end
if is_fed == '1' then
  redis.call('HSET', meta, 'feed', 1, 'linked', 1)
else
  redis.call('HDEL', meta, 'feed')
  if redis.call('EXISTS', parents, waits) == 0 then redis.call('HDEL', meta, 'linked') end
end
return 1
