--@include lib/batch
--@include lib/job_record
--@include lib/never
-- Returns the states of jobs as letters: n not found, r running, q queued, s scheduled, w waiting for a retry, h
-- waiting for parents, c completed, k cancelled, d dead.
local OF_RUN = { R = 'r', X = 'r', C = 'c', K = 'k', D = 'd' }

local function state_letters(ids)
  local letters = {}
  for index, text in ipairs(read('HMGET', run, ids)) do
    -- A job that was moved before its first claim has a run without a token.
    if text and string.find(text, '^Q|') then text = nil end
    local letter = text and OF_RUN[string.sub(text, 1, 1)]
    if not letter and not text and not redis.call('ZSCORE', aside, ids[index]) then
      -- The job is in `fifo`, if it exists. Its definition includes the payload, so avoid reading it.
      letter = redis.call('HEXISTS', defs, ids[index]) == 1 and 'q' or 'n'
    elseif not letter then
      local header = parse_header(redis.call('HGET', defs, ids[index]) or '')
      local member = header and delayed_member(ids[index], header)
      local is_retry = header and text and redis.call('ZSCORE', retrying, member)
      local due = header and not is_retry and redis.call('ZSCORE', scheduled, member)
      if not header then letter = 'n'
      elseif is_retry then letter = 'w'
      elseif due then letter = due == NEVER and 'h' or 's'
      else letter = 'q' end
    end
    letters[index] = letter
  end
  return letters
end
