--@include jobs/read/newest_first
--@include lib/never
-- Lists the jobs of `aside` that are in the given states, newest first, when there are few of them. Reading each
-- state's own set avoids scanning thousands of jobs in other states. Returns nil if there are too many, or if the queue
-- is a topic, whose runnable jobs are in partition queues.
local CANDIDATES_MAX = 1000

local function list_rare_states(states, before)
  local scheduled_count, retry_count = redis.call('ZCARD', scheduled), redis.call('ZCARD', retrying)
  local queued_count, jobs = redis.call('ZCARD', aside) - scheduled_count - retry_count, {}
  -- The state letters are s scheduled, h blocked by parents, w waiting for a retry, and q queued.
  local wants_scheduled = string.find(states, '[sh]')
  local wants_retries = string.find(states, 'w')
  local wants_queued = string.find(states, 'q')
  local candidate_count = (wants_scheduled and scheduled_count or 0)
    + (wants_retries and retry_count or 0)
    + (wants_queued and queued_count or 0)
  if candidate_count > CANDIDATES_MAX then return nil end
  local function collect(sequence, id)
    sequence = tonumber(sequence)
    sequence = sequence and mirror_sequence(sequence)
    if sequence and sequence < before then jobs[#jobs + 1] = { id = id, sequence = sequence } end
  end
  if wants_queued and queued_count > 0 then
    if redis.call('ZCARD', ready) + redis.call('ZCARD', parked) ~= queued_count then return nil end
    -- An entry of `ready` is `<run_at 13><sequence 14><id>`. In `parked`, it follows a prefix of 50 characters.
    for _, entry in ipairs(redis.call('ZRANGE', ready, 0, CANDIDATES_MAX)) do
      collect(string.sub(entry, 14, 27), string.sub(entry, 28))
    end
    for _, member in ipairs(redis.call('ZRANGE', parked, 0, CANDIDATES_MAX)) do
      collect(string.sub(member, 64, 77), string.sub(member, 78))
    end
  end
  -- A member of `retrying` or `scheduled` is `<sequence 14><priority>:<id>`.
  for _, member in ipairs(wants_retries and redis.call('ZRANGE', retrying, 0, CANDIDATES_MAX) or {}) do
    collect(string.match(member, '^(..............)%-?%d+:(.*)$'))
  end
  local scheduled_members = wants_scheduled and redis.call('ZRANGE', scheduled, 0, CANDIDATES_MAX, 'WITHSCORES') or {}
  for index = 1, #scheduled_members, 2 do
    local letter = scheduled_members[index + 1] == NEVER and 'h' or 's'
    if string.find(states, letter) then
      collect(string.match(scheduled_members[index], '^(..............)%-?%d+:(.*)$'))
    end
  end
  return flatten_newest_first(jobs)
end
