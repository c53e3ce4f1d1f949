--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed failures terms history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: force keep_ms failure ...
--! flags: allow-oom
--! returns: one letter an id: c cancelled, r requested of the owner, t already terminal, n not found, x damaged
-- Cancels jobs that wait; asks the owner of a running one to stop, or with force takes it from its owner.
-- force: 1, or `1=CODE` for jobs that are to end in the dead letters, with that code and the failure.
--@include lib/now
--@include lib/batch
--@include jobs/waiting/unplace_job
--@include jobs/ack/finish
--@include lib/check_keys
--@include lib/permissions
check_keys()
permit(meta, MOVES)
local letters, code = {}, string.match(force, '^1=(.+)$')
for at = args_read + 1, #ARGV do
  local id = ARGV[at]
  local def, text = redis.call('HGET', defs, id), redis.call('HGET', run, id)
  local state = text and string.sub(text, 1, 1) or 'Q'
  if not def then
    letters[#letters + 1] = 'n'
  elseif not header_of(def) or (text and not run_of(text)) then
    letters[#letters + 1] = 'x'
  elseif state == 'C' or state == 'K' or state == 'D' then
    letters[#letters + 1] = 't'
  elseif (state == 'R' or state == 'X') and force ~= '1' and not code then
    redis.call('HSET', run, id, 'X' .. string.sub(text, 2))
    letters[#letters + 1] = 'r'
  else
    local head = header_of(def)
    local job = text and run_of(text) or first_run(head)
    if state == 'R' or state == 'X' then
      redis.call('ZREM', leases, id)
      add_attempt(id, job, code and 'failed' or 'cancelled', '', failure)
    else
      unplace(id, head, text and job)
    end
    -- @guard redis-force-cancel-clears-token
    job.token = wiped(job.token)
    if code then
      if keep_ms ~= '0' then redis.call('HSET', failures, id, failure) end
      finish(id, job, { set = dlq, state = 'D', keep_ms = keep_ms, code = code })
    else
      finish(id, job, { set = cancelled, state = 'K', keep_ms = keep_ms, code = '' })
    end
    letters[#letters + 1] = 'c'
  end
end
return table.concat(letters)
