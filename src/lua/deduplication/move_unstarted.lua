-- Moves a job that has not started, for job_edit.lua and debounce_rules.lua.
--
-- `move_feed` (lib/move_hook.lua) records state changes for the job event feed, unless it is nil.
--@include jobs/waiting/add_waiting jobs/waiting/remove_waiting

-- Returns the job's `FeedState`. A blocked job waits for its parents, or for another job to free its deduplication key.
local function waiting_state(id, header)
  local due_at = redis.call('ZSCORE', Key.scheduled, delayed_member(id, header))
  if due_at == Time.NEVER then return FeedState.BLOCKED end
  return due_at and FeedState.SCHEDULED or FeedState.QUEUED
end

-- The inverse of `parse_header`.
local function format_header(header)
  local schedule = header.priority .. ' ' .. header.deadline .. ' ' .. header.run_at
  return header.created .. ' ' .. header.sequence .. ' ' .. schedule .. '\n'
end

-- Places a job at the run time in its header. `previous_state` is nil for a new job.
-- A queued job never goes to `Key.fifo`, so the next move does not have to search that list.
local function add_in_state(id, header, state, previous_state)
  local saved_move_feed, run_at = move_feed, tonumber(header.run_at)
  -- Placing a job records a feed event. Suppress it if the state is unchanged, or if the enqueue records it anyway.
  if not previous_state or state == previous_state then move_feed = nil end
  if state == FeedState.QUEUED then
    add_ready(id, header, run_at)
  elseif state == FeedState.BLOCKED then
    add_delayed(Key.scheduled, id, header, tonumber(Time.NEVER))
  else
    add_delayed(Key.scheduled, id, header, run_at)
  end
  move_feed = saved_move_feed
end
