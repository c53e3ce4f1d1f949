--@include lib/batch
--@include lib/job_record
--@include lib/never
-- The states of jobs by letters: n not there, r running, q queued, s scheduled, w waits for a retry, h for other jobs, c completed, k cancelled, d dead.
local OF_RUN = { R = 'r', X = 'r', Q = 'q', C = 'c', K = 'k', D = 'd' }

local function state_letters(ids)
  local letters = {}
  for index, text in ipairs(read('HMGET', run, ids)) do
    -- One that never ran has a record once somebody has moved it.
    if text and string.find(text, '^Q|') then text = nil end
    local letter = text and OF_RUN[string.sub(text, 1, 1)]
    if not letter and not text and not redis.call('ZSCORE', aside, ids[index]) then
      -- In fifo, if anywhere. A definition is as large as its payload, so it is not read for this.
      letter = redis.call('HEXISTS', defs, ids[index]) == 1 and 'q' or 'n'
    elseif not letter then
      local head = header_of(redis.call('HGET', defs, ids[index]) or '')
      local member = head and delayed_member(ids[index], head)
      local is_retry = head and text and redis.call('ZSCORE', retrying, member)
      local due = head and not is_retry and redis.call('ZSCORE', scheduled, member)
      if not head then letter = 'n'
      elseif is_retry then letter = 'w'
      elseif due then letter = due == NEVER and 'h' or 's'
      else letter = 'q' end
    end
    letters[index] = letter
  end
  return letters
end
