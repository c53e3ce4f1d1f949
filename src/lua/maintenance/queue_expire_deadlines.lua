--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed dedupe failures terms
--!   history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: limit keep_ms failure
--! flags: allow-oom
--! returns: the ids of the dead-lettered jobs
-- Dead-letters jobs that waited past their deadline.
--@include lib/now
--@include lib/batch
--@include jobs/waiting/unplace_job
--@include jobs/ack/finish
--@include lib/check_keys
--@include lib/permissions
check_keys()
check_permissions(meta, MOVE_COMMANDS)
local dead_lettered_ids = {}
local ids = redis.call('ZRANGEBYSCORE', deadlines, '-inf', now, 'LIMIT', 0, limit)
for _, id in ipairs(ids) do
  local def, run_text = redis.call('HGET', defs, id), redis.call('HGET', run, id)
  local header = def and parse_header(def)
  local job = header and (run_text and parse_run(run_text) or first_run(header))
  if job then
    unplace(id, header, run_text and job)
    redis.call('HSETNX', failures, id, failure)
    finish(id, job, { set = dlq, state = 'D', keep_ms = keep_ms, code = 'DEADLINE_EXCEEDED' })
    dead_lettered_ids[#dead_lettered_ids + 1] = id
  else
    redis.call('ZREM', deadlines, id)
  end
end
return dead_lettered_ids
