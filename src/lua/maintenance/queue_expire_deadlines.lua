-- Dead-letters jobs that waited past their deadline.
--
--! keys: JOB_KEYS
--! args:
--!   limit         the most jobs to dead-letter
--!   retention_ms  how long to retain them. Empty means forever
--!   failure       the failure to record for a job that has none, as JSON
--! returns: the ids of the dead-lettered jobs
--! flags: allow-oom
--@include lib/now lib/batch jobs/waiting/remove_waiting jobs/ack/finish lib/check_keys lib/permissions

check_keys_and_read_meta()
check_permissions(Key.meta, MOVE_COMMANDS)

local dead_lettered_ids = {}
local ids = redis.call('ZRANGEBYSCORE', Key.deadlines, '-inf', now, 'LIMIT', 0, limit)
for _, id in ipairs(ids) do
  local definition, run_record = redis.call('HGET', Key.definitions, id), redis.call('HGET', Key.runs, id)
  local header = definition and parse_header(definition)
  local job = header and (run_record and parse_run(run_record) or first_run(header))
  if job then
    remove_waiting(id, header, run_record and job)
    redis.call('HSETNX', Key.failures, id, failure)
    finish(id, job, { set = Key.dlq, state = RunState.DEAD, retention_ms = retention_ms, code = 'DEADLINE_EXCEEDED' })
    dead_lettered_ids[#dead_lettered_ids + 1] = id
  else
    -- The job is missing or corrupt. Its deadline would otherwise stop every claim.
    redis.call('ZREM', Key.deadlines, id)
  end
end
return dead_lettered_ids
