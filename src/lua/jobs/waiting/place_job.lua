--@include lib/job_record
--@include lib/move_hook
-- Adds a job to the keys in which jobs wait:
--   fifo: new jobs without a priority, as entries `<run_at 13><sequence 14><id>` in arrival order. A removed job
--     leaves its entry behind without the id.
--   ready: all other runnable jobs, as the same entries, scored by priority.
--   scheduled, retrying: `<sequence><priority>:<id>`, scored by due time.
--   aside: a secondary index of ready, scheduled and retrying, scored by sequence.
--   deadlines: the waiting jobs that have a deadline.
-- A topic uses neither fifo nor ready. Its jobs keep their position in `line`, and only their run time changes.
local function index_waiting(id, header, run_at)
  redis.call('ZADD', aside, header.sequence, id)
  if header.deadline ~= '' then redis.call('ZADD', deadlines, header.deadline, id) end
--@if topic
  local placement = redis.call('HGET', places, id)
  if not placement then return end
  -- A placement is `<partition 3><position 14><sequence 14><run_at 13>…` (see topics/partition_queue.lua).
  local before_run_at, after_run_at = string.sub(placement, 1, 31), string.sub(placement, 45)
  redis.call('HSET', places, id, before_run_at .. string.format('%013.0f', run_at) .. after_run_at)
  partitions_needing_head[string.sub(placement, 1, 3)] = true
--@end
end

local function place_ready(id, header, run_at)
--@if not topic
  redis.call('ZADD', ready, -header.priority, ready_entry(id, header, run_at))
--@end
  index_waiting(id, header, run_at)
  if move_feed then move_feed.add_move(id, 'Q') end
end

local function place_delayed(set, id, header, run_at)
  redis.call('ZADD', set, string.format('%.0f', run_at), delayed_member(id, header))
--@if topic
  has_delayed = true
--@end
  index_waiting(id, header, run_at)
  -- The feed's states are W (waiting for a retry) and S (scheduled).
  if move_feed then move_feed.add_move(id, set == retrying and 'W' or 'S') end
end
