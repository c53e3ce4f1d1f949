-- Makes delayed jobs runnable when they are due. `set` is `Key.scheduled` or `Key.retrying`.
-- `move_feed` records state changes for the job event feed, unless it is nil.
--@include lib/batch lib/move_hook

--@if topic
-- Removes up to `limit` due jobs from `set`, and returns how many. In a topic, a delayed job is already in its
-- partition queue, so it does not move. Its partition is marked, so that `fill_heads` makes the first job claimable.
local function promote_due(set, limit)
  local due_members, ids = redis.call('ZRANGEBYSCORE', set, '-inf', now, 'LIMIT', 0, limit), {}
  for index, member in ipairs(due_members) do
    ids[index] = Delayed.id(member) or ''
    if move_feed then move_feed.add_move(ids[index], FeedState.QUEUED) end
  end
  -- A job's placement names its partition. `partitions_needing_head` and `fill_heads` are in partition_queue.lua.
  for _, placement in ipairs(batch_read('HMGET', Key.placements, ids)) do
    if placement then partitions_needing_head[Placement.partition(placement)] = true end
  end
  batch_write('ZREM', set, due_members)
  return #due_members
end
--@else
-- Moves up to `limit` due jobs from `set` to `Key.ready`, and returns how many left the set. A malformed member is
-- dropped and counted in `Meta.ORPHAN_COUNT`.
local function promote_due(set, limit)
  local due_members = redis.call('ZRANGEBYSCORE', set, '-inf', now, 'WITHSCORES', 'LIMIT', 0, limit)
  local removed_members, ready_pairs = {}, {}
  for member, due_at in each_pair(due_members) do
    local sequence, priority, id = Delayed.fields(member)
    removed_members[#removed_members + 1] = member
    -- The length check rejects a corrupt priority that ZADD might not accept as a score.
    if sequence and #priority <= Counter.SAFE_INTEGER_DIGITS then
      -- The score in `Key.ready` is the negated priority. Ties sort by member: first the due time, then the sequence.
      add_pair(ready_pairs, -priority, Format.time(due_at) .. sequence .. id)
      if move_feed then move_feed.add_move(id, FeedState.QUEUED) end
    end
  end
  batch_write('ZREM', set, removed_members)
  batch_write('ZADD', Key.ready, ready_pairs)
  local malformed_count = #removed_members - #ready_pairs / 2 -- two values per job
  if malformed_count > 0 then redis.call('HINCRBY', Key.meta, Meta.ORPHAN_COUNT, malformed_count) end
  return #removed_members
end
--@end
