--@include lib/never
--@include jobs/waiting/place_job
--@include jobs/waiting/unplace_job
-- Moves a job that has not started. Its state is H (waiting for parents or for its key), S (scheduled) or Q (queued).
local function waiting_state(id, header)
  local due_at = redis.call('ZSCORE', scheduled, delayed_member(id, header))
  return due_at == NEVER and 'H' or due_at and 'S' or 'Q'
end

local function format_header(header)
  return header.created .. ' ' .. header.sequence .. ' ' .. header.priority .. ' ' .. header.deadline .. ' ' .. header.run_at .. '\n'
end

-- Places a job at the run time in its header. The feed gets an event only if the job had another state `previous_state`.
-- A queued job never goes to `fifo`, so the next move does not have to search that list.
local function place_in_state(id, header, state, previous_state)
  local hook, run_at = move_feed, tonumber(header.run_at)
  if state == (previous_state or state) then move_feed = nil end
  if state == 'Q' then place_ready(id, header, run_at) else place_delayed(scheduled, id, header, state == 'H' and tonumber(NEVER) or run_at) end
  move_feed = hook
end
