-- Dead-letters jobs that waited past their deadline.
--
--! keys: JOB_KEYS
--! args:
--!   limit         the most jobs to dead-letter
--!   retention_ms  how long to retain them. Empty means forever
--!   failure       the failure to record for a job that has none, as JSON
--! returns: the ids of the dead-lettered jobs
--! flags: allow-oom
--@include lib/now maintenance/dead_letter_waiting lib/check_keys lib/permissions

check_keys_and_read_meta()
check_permissions(Key.meta, MOVE_COMMANDS)

local dead_lettered_ids = {}
for _, id in ipairs(redis.call('ZRANGEBYSCORE', Key.deadlines, '-inf', now, 'LIMIT', 0, limit)) do
  local job = read_waiting_job(id)
  if job then
    dead_letter_waiting(job, 'DEADLINE_EXCEEDED', failure, retention_ms)
    dead_lettered_ids[#dead_lettered_ids + 1] = id
  else
    -- The job is missing or corrupt. Drop its deadline, because claims lease nothing while a passed deadline remains.
    redis.call('ZREM', Key.deadlines, id)
  end
end
return dead_lettered_ids
