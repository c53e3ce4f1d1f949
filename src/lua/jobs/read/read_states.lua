-- Derives the states of jobs. The run record shows whether a job is running or finished. For a waiting job, the state
-- depends on the set that holds it.
--@include lib/batch lib/job_record

local CODE_BY_RUN_STATE = {
  [RunState.RUNNING] = StateCode.RUNNING,
  [RunState.CANCELLING] = StateCode.RUNNING,
  [RunState.COMPLETED] = StateCode.COMPLETED,
  [RunState.CANCELLED] = StateCode.CANCELLED,
  [RunState.DEAD] = StateCode.DEAD,
}

-- Returns a `StateCode` per id.
local function read_states(ids)
  local codes = {}
  for index, run_record in ipairs(batch_read('HMGET', Key.runs, ids)) do
    -- A job that was moved before its first claim has a run without a token.
    if run_record and RunRecord.is_unclaimed(run_record) then run_record = nil end
    local code = run_record and CODE_BY_RUN_STATE[RunRecord.state(run_record)]
    if not code and not run_record and not redis.call('ZSCORE', Key.waiting_index, ids[index]) then
      -- The job is in `Key.fifo`, if it exists. Its definition includes the payload, so avoid reading it.
      code = redis.call('HEXISTS', Key.definitions, ids[index]) == 1 and StateCode.QUEUED or StateCode.NOT_FOUND
    elseif not code then
      local header = parse_header(redis.call('HGET', Key.definitions, ids[index]) or '')
      local member = header and delayed_member(ids[index], header)
      local is_retry = header and run_record and redis.call('ZSCORE', Key.retrying, member)
      local due_at = header and not is_retry and redis.call('ZSCORE', Key.scheduled, member)
      if not header then
        code = StateCode.NOT_FOUND
      elseif is_retry then
        code = StateCode.RETRYING
      elseif due_at then
        code = due_at == Time.NEVER and StateCode.BLOCKED or StateCode.SCHEDULED
      else
        code = StateCode.QUEUED
      end
    end
    codes[index] = code
  end
  return codes
end
