-- Ends attempts and jobs: records an attempt, cancels or dead-letters a job, and deletes jobs. In a queue with
-- dependencies, the hooks of finish_hooks.lua also update the job's parents and children.
-- Throughout, `job` is a parsed run record (see lib/job_record.lua).
--@include lib/job_record jobs/waiting/add_waiting jobs/ack/delete_records
--@if dependencies
--@include dependencies/finish_hooks
--@end

-- A job's first attempts are lines in one field of `Key.history`. Later attempts go into a ring of fields, where the
-- newest overwrites the oldest, so recording an attempt costs the same however many came before it.

-- Older releases stored all attempts in the first field. Moves the surplus into the ring, and returns its count.
local function move_surplus_to_ring(id, history)
  local first_lines, ring_count, line_by_field = {}, 0, {}
  for line in string.gmatch(history, '[^\n]*\n') do
    if #first_lines < History.FIRST_ATTEMPTS then
      table.insert(first_lines, line)
    else
      line_by_field[History.ring_field(id, ring_count)] = line
      ring_count = ring_count + 1
    end
  end
  local fields = { id, table.concat(first_lines) }
  for field, line in pairs(line_by_field) do
    add_pair(fields, field, line)
  end
  if ring_count > 0 then batch_write('HSET', Key.history, fields) end
  return ring_count
end

-- Appends the job's current attempt to its history.
local function add_attempt(id, job, outcome, duration, failure)
  local line = table.concat({ job.attempts, job.token, job.started, now_text, outcome, duration, failure }, '|') .. '\n'
  local ring_count = redis.call('HGET', Key.history, History.counter_field(id))
  if not ring_count then
    local history = redis.call('HGET', Key.history, id) or ''
    local _, line_count = string.gsub(history, '\n', '')
    if line_count < History.FIRST_ATTEMPTS then return redis.call('HSET', Key.history, id, history .. line) end
    ring_count = move_surplus_to_ring(id, history)
  end
  redis.call('HSET', Key.history, History.counter_field(id), ring_count + 1, History.ring_field(id, ring_count), line)
end

local function delete_jobs(ids)
--@if dependencies
  before_jobs_deleted(ids)
--@end
  delete_records(ids)
end

-- Removes finished jobs from the state and retention sets, and deletes them.
local function remove_finished(ids)
  unindex_finished(ids)
  delete_jobs(ids)
end

-- Cancels or dead-letters a job. `final` has these fields:
-- - state, set: the job's last `RunState`, and the sorted set that lists the jobs in that state.
-- - code: the error code of a dead letter, or empty.
-- - retention_ms: how long to retain the job, as a string. Empty means forever.
local function finish(id, job, final)
--@if dependencies
  before_job_finished(id, job, final)
--@end
--@if topic
  leave_partitions({ id })
--@end
  if final.retention_ms == '0' then
    delete_jobs({ id })
  else
    free_dedupe_keys({ id })
    job.state = final.state
    job.updated = now_text
    redis.call('HSET', Key.runs, id, format_run(job) .. '|' .. job.cancel_flag .. '|' .. final.code)
    redis.call('ZADD', final.set, job.sequence, id)
    if final.retention_ms ~= '' then
      redis.call('ZADD', Key.job_expiry, Format.integer(now + final.retention_ms), id)
    end
  end
--@if dependencies
  free_parents({ id })
--@end
end
