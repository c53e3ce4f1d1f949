-- Dead-letters jobs that are waiting to run. Maintenance does this when a job's deadline has passed, or when no worker
-- has a handler for its type.

local job_record = require('lib/job_record')
local finish = require('jobs/ack/finish')
local add_waiting = require('jobs/waiting/add_waiting')
local remove_waiting = require('jobs/waiting/remove_waiting')
local owner_retention = require('maintenance/owner_retention')

-- Returns the job's parsed records, or nil if the job is missing or corrupt. The `header` has the values from the
-- enqueue, and the `run` has the state and attempt counts. A job that has never changed has no stored run.
local function read_waiting_job(id)
  local definition, run_record = redis.call('HGET', Key.definitions, id), redis.call('HGET', Key.runs, id)
  local header = definition and job_record.parse_header(definition)
  if not header then return nil end
  -- `first_run` builds the default for a job without a valid stored run.
  local run = run_record and job_record.parse_run(run_record) or add_waiting.first_run(header)
  return { id = id, header = header, run = run, has_stored_run = run_record ~= false }
end

-- `job` comes from `read_waiting_job`. A job that has failed before keeps that failure instead of `failure`. An empty
-- `retention_ms` means forever.
local function dead_letter(queue, job, error_code, failure, retention_ms)
  remove_waiting.remove(job.id, job.header, job.has_stored_run and job.run)
  redis.call('HSETNX', Key.failures, job.id, failure)
  local age_ms = owner_retention.raise(job.id, 'dead', retention_ms)
  local final = { set = Key.dlq, state = RunState.DEAD, retention_ms = age_ms, code = error_code }
  finish.finish_job(queue, job.id, job.run, final)
end

return { read_waiting_job = read_waiting_job, dead_letter = dead_letter }
