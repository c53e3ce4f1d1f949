-- Ends attempts and jobs: records an attempt, cancels or dead-letters a job, and deletes jobs. In a queue with
-- dependencies, the hooks of finish_hooks.lua also update the job's parents and children.
-- Throughout, `run` is a parsed run record (see lib/job_record.lua).

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local job_record = require('lib/job_record')
local free_keys = require('deduplication/free_keys')
local delete_records = require('jobs/ack/delete_records')
local finish_hooks = Variant.DEPENDENCIES and require('dependencies/finish_hooks')
local partition_queue = Variant.TOPIC and require('topics/partition_queue')

-- A job's first attempts are lines in one field of `Key.history`. Later attempts go into a ring of fields, where the
-- newest overwrites the oldest, so recording an attempt costs the same however many came before it.

-- Older Holdfast versions stored all attempts in the first field. This moves those beyond `History.FIRST_ATTEMPTS` into
-- the ring, and returns how many it moved.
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
    bulk.add_pair(fields, field, line)
  end
  if ring_count > 0 then bulk.write('HSET', Key.history, fields) end
  return ring_count
end

-- Appends the job's current attempt to its history.
local function add_attempt(id, run, outcome, duration, failure)
  local line =
    table.concat({ run.attempts, run.token, run.started, clock.now_text, outcome, duration, failure }, '|') .. '\n'
  -- The number of attempts ever written to the ring. The counter does not exist until the first field is full.
  local ring_count = redis.call('HGET', Key.history, History.counter_field(id))
  if not ring_count then
    local history = redis.call('HGET', Key.history, id) or ''
    local _, line_count = string.gsub(history, '\n', '')
    if line_count < History.FIRST_ATTEMPTS then return redis.call('HSET', Key.history, id, history .. line) end
    ring_count = move_surplus_to_ring(id, history)
  end
  redis.call('HSET', Key.history, History.counter_field(id), ring_count + 1, History.ring_field(id, ring_count), line)
end

local function delete_jobs(queue, ids)
  if Variant.DEPENDENCIES then finish_hooks.before_jobs_deleted(queue, ids) end
  delete_records.delete(queue, ids)
end

-- Removes finished jobs from the state and retention sets, and deletes them.
local function remove_finished(queue, ids)
  delete_records.unindex_finished(ids)
  delete_jobs(queue, ids)
end

-- Cancels or dead-letters a job. `final` has these fields:
-- - state, set: the job's last `RunState`, and the sorted set that lists the jobs in that state.
-- - code: the error code of a dead letter, or empty.
-- - retention_ms: how long to retain the job, as a string, or a `Retention`.
-- - holds_sequence: true if the ack asks that the dead letter keeps its sequence blocked.
local function finish_job(queue, id, run, final)
  local is_holding = queue.has_sequences
    and final.state == RunState.DEAD
    and require('sequences/hold_sequence').try_hold(id, final.holds_sequence)
  -- Callers share `final` between jobs, so it is copied.
  if is_holding then
    final = { state = final.state, set = final.set, code = final.code, retention_ms = Retention.FOREVER }
  end
  if Variant.DEPENDENCIES then finish_hooks.before_job_finished(id, run, final) end
  if Variant.TOPIC then partition_queue.leave_partitions({ id }) end
  if final.retention_ms == Retention.NONE then
    delete_jobs(queue, { id })
  else
    free_keys.free(queue, { id }, is_holding)
    run.state = final.state
    run.updated = clock.now_text
    -- The record of a finished job has two more fields: its flags and its error code.
    redis.call('HSET', Key.runs, id, job_record.format_run(run) .. '|' .. run.cancel_flag .. '|' .. final.code)
    redis.call('ZADD', final.set, run.sequence, id)
    if final.retention_ms ~= Retention.FOREVER then
      redis.call('ZADD', Key.job_expiry, Format.integer(clock.now + final.retention_ms), id)
    end
  end
  if Variant.DEPENDENCIES then
    finish_hooks.free_parents(queue, { id }) -- deletes the parents that were retained only for this job
  end
end

return {
  add_attempt = add_attempt,
  delete_jobs = delete_jobs,
  remove_finished = remove_finished,
  finish_job = finish_job,
}
