--@include lib/batch
--@include lib/never
-- Lists the jobs of `aside` that are in the given states, newest first, when there are few of them. Reading each
-- state's own set avoids scanning thousands of jobs in other states. Returns nil if there are too many, or if the queue
-- is a topic, whose runnable jobs are in partition queues.
local CANDIDATES_MAX = 1000

local function list_rare_states(states, before)
  local later, retries = redis.call('ZCARD', scheduled), redis.call('ZCARD', retrying)
  local queued, found, flat = redis.call('ZCARD', aside) - later - retries, {}, {}
  -- The state letters are s scheduled, h blocked by parents, w waiting for a retry, and q queued.
  local is_later, is_retry, is_queued = string.find(states, '[sh]'), string.find(states, 'w'), string.find(states, 'q')
  if (is_later and later or 0) + (is_retry and retries or 0) + (is_queued and queued or 0) > CANDIDATES_MAX then return nil end
  local function take(sequence, id)
    sequence = tonumber(sequence)
    if sequence and sequence < before then found[#found + 1] = { id, sequence } end
  end
  if is_queued and queued > 0 then
    if redis.call('ZCARD', ready) + redis.call('ZCARD', parked) ~= queued then return nil end
    for _, entry in ipairs(redis.call('ZRANGE', ready, 0, CANDIDATES_MAX)) do take(string.sub(entry, 14, 27), string.sub(entry, 28)) end
    for _, member in ipairs(redis.call('ZRANGE', parked, 0, CANDIDATES_MAX)) do take(string.sub(member, 64, 77), string.sub(member, 78)) end
  end
  -- A member of `retrying` or `scheduled` is `<sequence 14><priority>:<id>`.
  for _, member in ipairs(is_retry and redis.call('ZRANGE', retrying, 0, CANDIDATES_MAX) or {}) do
    take(string.match(member, '^(..............)%-?%d+:(.*)$'))
  end
  local waits = is_later and redis.call('ZRANGE', scheduled, 0, CANDIDATES_MAX, 'WITHSCORES') or {}
  for at = 1, #waits, 2 do
    if string.find(states, waits[at + 1] == NEVER and 'h' or 's') then take(string.match(waits[at], '^(..............)%-?%d+:(.*)$')) end
  end
  table.sort(found, function(a, b) return a[2] > b[2] end)
  for _, each in ipairs(found) do add(flat, each[1], each[2]) end
  return flat
end
