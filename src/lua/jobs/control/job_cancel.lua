--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed dedupe failures terms
--!   history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: force keep_ms failure ...
--! flags: allow-oom
--! returns: one letter per id: c cancelled, r cancellation requested, t already finished, n not found, x corrupt; then
--!   ! if a follow-up was released
-- Cancels waiting jobs. For a running job it requests cancellation, or with `force` revokes the lease. `force` is 0, 1,
-- or `1=CODE` to dead-letter the jobs with that code and `failure`.
--@include lib/now
--@include lib/batch
--@include jobs/waiting/unplace_job
--@include jobs/ack/finish
--@include lib/check_keys
--@include lib/permissions
check_keys()
check_permissions(meta, MOVE_COMMANDS)
local letters, dead_letter_code = {}, string.match(force, '^1=(.+)$')
for arg_index = args_read + 1, #ARGV do
  local id = ARGV[arg_index]
  local def, run_text = redis.call('HGET', defs, id), redis.call('HGET', run, id)
  -- The state letters are listed in lib/job_record.lua.
  local state = run_text and string.sub(run_text, 1, 1) or 'Q'
  local is_running = state == 'R' or state == 'X'
  if not def then
    letters[#letters + 1] = 'n'
  elseif not parse_header(def) or (run_text and not parse_run(run_text)) then
    letters[#letters + 1] = 'x'
  elseif state == 'C' or state == 'K' or state == 'D' then
    letters[#letters + 1] = 't'
  elseif is_running and force ~= '1' and not dead_letter_code then
    redis.call('HSET', run, id, 'X' .. string.sub(run_text, 2))
    letters[#letters + 1] = 'r'
  else
    local header = parse_header(def)
    local job = run_text and parse_run(run_text) or first_run(header)
    if is_running then
      redis.call('ZREM', leases, id)
      add_attempt(id, job, dead_letter_code and 'failed' or 'cancelled', '', failure)
    else
      unplace(id, header, run_text and job)
    end
    -- @guard redis-force-cancel-clears-token
    job.token = revoked_token(job.token)
    if dead_letter_code then
      redis.call('HSET', failures, id, failure)
      finish(id, job, { set = dlq, state = 'D', keep_ms = keep_ms, code = dead_letter_code })
    else
      finish(id, job, { set = cancelled, state = 'K', keep_ms = keep_ms, code = '' })
    end
    letters[#letters + 1] = 'c'
  end
end
return table.concat(letters) .. released_mark()
