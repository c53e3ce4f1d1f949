--@include lib/batch
--@include lib/move_hook
--@if topic
-- Removes up to `limit` due jobs from `set`, and returns how many. In a topic, a delayed job is already in its
-- partition queue, so it does not move. Its partition may need a new head.
local function promote_due(set, limit)
  local due_members, ids = redis.call('ZRANGEBYSCORE', set, '-inf', now, 'LIMIT', 0, limit), {}
  for index, member in ipairs(due_members) do
    ids[index] = string.match(member, '^[^:]*:(.*)$') or ''
  end
  if move_feed then
    -- Record the change to `queued` (Q) for the job event feed.
    for _, id in ipairs(ids) do
      move_feed.add_move(id, 'Q')
    end
  end
  -- `places` maps each id to its position in the topic. The first three characters are the partition.
  for _, placement in ipairs(read('HMGET', places, ids)) do
    if placement then partitions_needing_head[string.sub(placement, 1, 3)] = true end
  end
  write('ZREM', set, due_members)
  return #due_members
end
--@else
-- Moves up to `limit` due jobs from `set` to `ready`, and returns how many left the set. A malformed member is dropped
-- and counted as an orphan.
local function promote_due(set, limit)
  local due_members = redis.call('ZRANGEBYSCORE', set, '-inf', now, 'WITHSCORES', 'LIMIT', 0, limit)
  local removed_members, ready_members = {}, {}
  for index = 1, #due_members, 2 do
    -- A member is `<sequence><priority>:<id>`, where the sequence has 14 digits.
    local sequence, priority, id = string.match(due_members[index], '^(..............)(%-?%d+):(.*)$')
    removed_members[#removed_members + 1] = due_members[index]
    if sequence and #priority <= 16 then
      -- The score in `ready` is the negated priority. Ties sort by member: first the due time, then the sequence.
      add(ready_members, -priority, string.format('%013.0f', due_members[index + 1]) .. sequence .. id)
      if move_feed then move_feed.add_move(id, 'Q') end
    end
  end
  write('ZREM', set, removed_members)
  write('ZADD', ready, ready_members)
  local malformed_count = #removed_members - #ready_members / 2
  if malformed_count > 0 then redis.call('HINCRBY', meta, 'orphans', malformed_count) end
  return #removed_members
end
--@end
