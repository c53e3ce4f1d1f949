-- Cancels waiting jobs, and requests the cancellation of running jobs.
--
--! keys: JOB_KEYS
--! args:
--!   force         a `Flag`: whether to cancel running jobs at once by revoking their leases. `1=CODE` also does so,
--!                 but dead-letters the jobs with that error code
--!   retention_ms  how long to retain the jobs. Empty means forever
--!   failure       the failure to record, as JSON
--! args per job:
--!   id
--! returns: a `CancelCode` per job, then any `ReplySuffix`
--! flags: allow-oom
--@include lib/now lib/batch jobs/waiting/remove_waiting jobs/ack/finish lib/check_keys lib/permissions

check_keys_and_read_meta()
check_permissions(Key.meta, MOVE_COMMANDS)

local codes, dead_letter_code = {}, string.match(force, '^1=(.+)$')
for arg_index = args_read + 1, #ARGV do
  local id = ARGV[arg_index]
  local definition, run_record = redis.call('HGET', Key.definitions, id), redis.call('HGET', Key.runs, id)
  local state = run_record and RunRecord.state(run_record) or RunState.QUEUED
  local is_running = state == RunState.RUNNING or state == RunState.CANCELLING
  if not definition then
    codes[#codes + 1] = CancelCode.NOT_FOUND
  elseif not parse_header(definition) or (run_record and not parse_run(run_record)) then
    codes[#codes + 1] = CancelCode.CORRUPT
  elseif state == RunState.COMPLETED or state == RunState.CANCELLED or state == RunState.DEAD then
    codes[#codes + 1] = CancelCode.ALREADY_FINISHED
  elseif is_running and force ~= Flag.ON and not dead_letter_code then
    redis.call('HSET', Key.runs, id, RunState.CANCELLING .. RunRecord.without_state(run_record))
    codes[#codes + 1] = CancelCode.REQUESTED
  else
    local header = parse_header(definition)
    local job = run_record and parse_run(run_record) or first_run(header)
    if is_running then
      redis.call('ZREM', Key.leases, id)
      add_attempt(id, job, dead_letter_code and 'failed' or 'cancelled', '', failure)
    else
      remove_waiting(id, header, run_record and job)
    end
    -- @guard redis-force-cancel-clears-token
    job.token = revoked_token(job.token)
    if dead_letter_code then
      redis.call('HSET', Key.failures, id, failure)
      finish(id, job, { set = Key.dlq, state = RunState.DEAD, retention_ms = retention_ms, code = dead_letter_code })
    else
      finish(id, job, { set = Key.cancelled, state = RunState.CANCELLED, retention_ms = retention_ms, code = '' })
    end
    codes[#codes + 1] = CancelCode.CANCELLED
  end
end
return table.concat(codes) .. released_suffix()
