-- Adds a stored job to the keys in which jobs wait. `header` is the parsed header of its definition.
-- In a topic, a job keeps its position in its partition, and only its run time changes.
--
-- `move_feed` records state changes for the job event feed, unless it is nil.
--@include lib/job_record lib/move_hook

-- Updates the indexes that runnable and delayed jobs share.
local function index_waiting(id, header, run_at)
  redis.call('ZADD', Key.waiting_index, header.sequence, id)
  if header.deadline ~= '' then redis.call('ZADD', Key.deadlines, header.deadline, id) end
--@if topic
  -- A `Placement` records the job's partition, its position there and its run time. Replace only the run time.
  local placement = redis.call('HGET', Key.placements, id)
  if not placement then return end
  local before_run_at, after_run_at = Placement.member_prefix(placement), Placement.after_run_at(placement)
  redis.call('HSET', Key.placements, id, before_run_at .. Format.time(run_at) .. after_run_at)
  -- `fill_heads` (partition_queue.lua) later checks whether the first job of this partition can be claimed.
  partitions_needing_head[Placement.partition(placement)] = true
--@end
end

-- Adds a runnable job. Its score is the negated priority, so that the highest priority sorts first.
local function add_ready(id, header, run_at)
--@if not topic
  redis.call('ZADD', Key.ready, -header.priority, ready_entry(id, header, run_at))
--@end
  index_waiting(id, header, run_at)
  if move_feed then move_feed.add_move(id, FeedState.QUEUED) end
end

-- Adds a job that becomes due at `run_at`. `set` is `Key.scheduled` or `Key.retrying`.
local function add_delayed(set, id, header, run_at)
  redis.call('ZADD', set, Format.integer(run_at), delayed_member(id, header))
--@if topic
  has_delayed = true -- tells partition_queue.lua that it can no longer skip these two sets
--@end
  index_waiting(id, header, run_at)
  if move_feed then move_feed.add_move(id, set == Key.retrying and FeedState.RETRYING or FeedState.SCHEDULED) end
end

-- Builds the parsed run record (see lib/job_record.lua) of a job that has none, because it was never claimed.
local function first_run(header)
  return {
    state = RunState.QUEUED,
    token = '',
    attempts = 0,
    crashes = '0',
    sequence = header.sequence,
    started = '',
    updated = now_text,
    run_at = (header.run_at ~= '' and header.run_at) or header.created,
    cancel_flag = '',
  }
end

-- Makes a job runnable now. The caller must have removed it from `Key.scheduled` or `Key.retrying`.
local function make_due(id, header, run)
  run.state, run.updated, run.run_at = RunState.QUEUED, now_text, now_text
  redis.call('HSET', Key.runs, id, format_run(run))
  add_ready(id, header, now)
end
