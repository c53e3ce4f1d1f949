--@include lib/batch
--@include lib/job_record
--@include lib/never
-- Returns the states of jobs as letters: n not found, r running, q queued, s scheduled, w waiting for a retry, h
-- waiting for parents, c completed, k cancelled, d dead.
local LETTER_BY_RUN_STATE = { R = 'r', X = 'r', C = 'c', K = 'k', D = 'd' }

local function state_letters(ids)
  local letters = {}
  for index, run_text in ipairs(read('HMGET', run, ids)) do
    -- A job that was moved before its first claim has a run without a token.
    if run_text and string.find(run_text, '^Q|') then run_text = nil end
    local letter = run_text and LETTER_BY_RUN_STATE[string.sub(run_text, 1, 1)]
    if not letter and not run_text and not redis.call('ZSCORE', aside, ids[index]) then
      -- The job is in `fifo`, if it exists. Its definition includes the payload, so avoid reading it.
      letter = redis.call('HEXISTS', defs, ids[index]) == 1 and 'q' or 'n'
    elseif not letter then
      local header = parse_header(redis.call('HGET', defs, ids[index]) or '')
      local member = header and delayed_member(ids[index], header)
      local is_retry = header and run_text and redis.call('ZSCORE', retrying, member)
      local due_at = header and not is_retry and redis.call('ZSCORE', scheduled, member)
      if not header then
        letter = 'n'
      elseif is_retry then
        letter = 'w'
      elseif due_at then
        letter = due_at == NEVER and 'h' or 's'
      else
        letter = 'q'
      end
    end
    letters[index] = letter
  end
  return letters
end
