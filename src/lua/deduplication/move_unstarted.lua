--@include lib/never
--@include jobs/waiting/place_job
--@include jobs/waiting/unplace_job
-- Moves a job that has not started, for job_edit.lua and debounce_rules.lua.

-- The states of such a job. A blocked job waits for its parents, or for another job to free its deduplication key.
local BLOCKED, SCHEDULED, QUEUED = 'H', 'S', 'Q'

local function waiting_state(id, header)
  local due_at = redis.call('ZSCORE', scheduled, delayed_member(id, header))
  if due_at == NEVER then return BLOCKED end
  return due_at and SCHEDULED or QUEUED
end

local function format_header(header)
  local placement = header.priority .. ' ' .. header.deadline .. ' ' .. header.run_at
  return header.created .. ' ' .. header.sequence .. ' ' .. placement .. '\n'
end

-- Places a job at the run time in its header. `previous_state` is nil for a new job.
-- A queued job never goes to `fifo`, so the next move does not have to search that list.
local function place_in_state(id, header, state, previous_state)
  local saved_move_feed, run_at = move_feed, tonumber(header.run_at)
  -- Placing a job records a feed event. Suppress it if the state is unchanged, or if the enqueue records it anyway.
  if not previous_state or state == previous_state then move_feed = nil end
  if state == QUEUED then
    place_ready(id, header, run_at)
  elseif state == BLOCKED then
    place_delayed(scheduled, id, header, tonumber(NEVER))
  else
    place_delayed(scheduled, id, header, run_at)
  end
  move_feed = saved_move_feed
end
