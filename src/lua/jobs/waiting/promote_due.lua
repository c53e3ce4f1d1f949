--@include lib/batch
--@include lib/move_hook
--@if topic
-- Removes up to `limit` due jobs from `set`, and returns how many. In a topic, a delayed job is already in its
-- partition queue, so it does not move. Its partition is added to `vacated`, the partitions that may need a new head.
local function promote_due(set, limit)
  local due, ids = redis.call('ZRANGEBYSCORE', set, '-inf', now, 'LIMIT', 0, limit), {}
  for index, member in ipairs(due) do ids[index] = string.match(member, '^[^:]*:(.*)$') or '' end
  if move_feed then
    -- Record the change to `queued` (Q) for the job event feed.
    for _, id in ipairs(ids) do move_feed.add_move(id, 'Q') end
  end
  -- `places` maps each id to its position in the topic. The first three characters are the partition.
  for _, place in ipairs(read('HMGET', places, ids)) do
    if place then vacated[string.sub(place, 1, 3)] = true end
  end
  write('ZREM', set, due)
  return #due
end
--@else
-- Moves up to `limit` due jobs from `set` to `ready`, and returns how many left the set. A malformed member is dropped
-- and counted as an orphan.
local function promote_due(set, limit)
  local due = redis.call('ZRANGEBYSCORE', set, '-inf', now, 'WITHSCORES', 'LIMIT', 0, limit)
  local moved, added = {}, {}
  for index = 1, #due, 2 do
    -- A member is `<sequence><priority>:<id>`, where the sequence has 14 digits.
    local sequence, priority, id = string.match(due[index], '^(..............)(%-?%d+):(.*)$')
    moved[#moved + 1] = due[index]
    if sequence and #priority <= 16 then
      -- The score in `ready` is the negated priority. Ties sort by member: first the due time, then the sequence.
      added[#added + 1] = -priority
      added[#added + 1] = string.format('%013.0f', due[index + 1]) .. sequence .. id
      if move_feed then move_feed.add_move(id, 'Q') end
    end
  end
  write('ZREM', set, moved)
  write('ZADD', ready, added)
  local dropped = #moved - #added / 2
  if dropped > 0 then redis.call('HINCRBY', meta, 'orphans', dropped) end
  return #moved
end
--@end
