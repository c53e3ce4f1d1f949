-- Ends attempts and jobs: records an attempt, cancels or dead-letters a job, and deletes jobs.
-- A finished job is in `Key.completed`, `Key.cancelled` or `Key.dlq`, and in `Key.job_expiry` if retention will remove
-- it.
--@include lib/job_record steps/step_store jobs/waiting/add_waiting deduplication/free_keys

-- An older release stored all attempts in one field. This moves the surplus into the ring (see `History`), once.
local function split_attempts(id, text)
  local first_lines, ring_count, ring_fields = {}, 0, {}
  for line in string.gmatch(text, '[^\n]*\n') do
    if #first_lines < History.FIRST_ATTEMPTS then
      first_lines[#first_lines + 1] = line
    else
      ring_fields[id .. History.RING_SUFFIX .. ring_count % History.RING_SIZE] = line
      ring_count = ring_count + 1
    end
  end
  local fields = {}
  if ring_count > 0 then add_pair(fields, id, table.concat(first_lines)) end
  for field, line in pairs(ring_fields) do
    add_pair(fields, field, line)
  end
  batch_write('HSET', Key.history, fields)
  return ring_count
end

-- Later attempts go into a ring of fields, so recording an attempt costs the same however many came before it.
local function store_attempt(id, line)
  local ring_count = redis.call('HGET', Key.history, id .. History.RING_SUFFIX)
  if not ring_count then
    local text = redis.call('HGET', Key.history, id) or ''
    local _, line_count = string.gsub(text, '\n', '')
    if line_count < History.FIRST_ATTEMPTS then return redis.call('HSET', Key.history, id, text .. line) end
    ring_count = split_attempts(id, text)
  end
  redis.call(
    'HSET', Key.history, id .. History.RING_SUFFIX, ring_count + 1,
    id .. History.RING_SUFFIX .. ring_count % History.RING_SIZE, line
  )
end

-- Deletes the counters and ring fields. The caller deletes the strings under the ids.
local function delete_attempts(ids)
  local counters, fields = {}, {}
  for index, id in ipairs(ids) do
    counters[index] = id .. History.RING_SUFFIX
  end
  for index, ring_count in ipairs(batch_read('HMGET', Key.history, counters)) do
    if ring_count then fields[#fields + 1] = counters[index] end
    for slot = 1, math.min(ring_count or 0, History.RING_SIZE) do
      fields[#fields + 1] = counters[index] .. (slot - 1)
    end
  end
  batch_write('HDEL', Key.history, fields)
end

-- Deletes the jobs from every hash. Most hashes usually do not exist, and one EXISTS skips them all.
local function delete_hash_fields(ids)
  batch_write('HDEL', Key.definitions, ids)
  batch_write('HDEL', Key.runs, ids)
  if
    redis.call(
      'EXISTS', Key.failures, Key.retry_settings, Key.history, Key.outputs, Key.progress, Key.logs,
      Key.idempotency_keys, Key.concurrency_keys, Key.steps
    ) == 0
  then
    return
  end
  if redis.call('EXISTS', Key.steps) == 1 then get_step_store().drop(ids) end
  if redis.call('EXISTS', Key.history) == 1 then delete_attempts(ids) end
  for _, hash in ipairs({
    Key.failures, Key.retry_settings, Key.history, Key.outputs, Key.progress, Key.logs, Key.concurrency_keys,
  }) do
    if redis.call('EXISTS', hash) == 1 then batch_write('HDEL', hash, ids) end
  end
  if redis.call('EXISTS', Key.idempotency_keys) == 0 then return end
  local idempotency_keys, keyed_ids, owned_keys = {}, {}, {}
  for index, idempotency_key in ipairs(batch_read('HMGET', Key.idempotency_keys, ids)) do
    if idempotency_key then
      idempotency_keys[#idempotency_keys + 1] = idempotency_key
      keyed_ids[#keyed_ids + 1] = ids[index]
    end
  end
  -- A job that was deleted by hand leaves its entry in `Key.idempotency_keys`, and another job may own the idempotency
  -- key by now.
  for index, owner in ipairs(batch_read('HMGET', Key.idempotency_owners, idempotency_keys)) do
    if owner == keyed_ids[index] then owned_keys[#owned_keys + 1] = idempotency_keys[index] end
  end
  batch_write('HDEL', Key.idempotency_owners, owned_keys)
  batch_write('HDEL', Key.idempotency_keys, keyed_ids)
end

--@if topic
-- The ids of deleted jobs, which have already left their partition queues.
local has_left_partition = {}

--@end
-- Deletes everything that is stored under these ids, without running the dependency hooks.
local function delete_records(ids)
--@if topic
  leave_partitions(ids)
  for _, id in ipairs(ids) do
    has_left_partition[id] = true
  end
  batch_write('HDEL', Key.placements, ids)
--@end
  free_dedupe_keys(ids)
  delete_hash_fields(ids)
end

local function unindex_finished(ids)
  for _, set in ipairs({ Key.completed, Key.cancelled, Key.dlq, Key.job_expiry, Key.output_expiry }) do
    if redis.call('EXISTS', set) == 1 then batch_write('ZREM', set, ids) end
  end
end

--@if dependencies
-- Defines `before_jobs_deleted`, `before_job_finished` and `free_parents`, which use the functions above.
--@include dependencies/finish_hooks
--@end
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

-- Appends the job's current attempt to its history.
local function add_attempt(id, job, outcome, duration, failure)
  local line = job.attempts .. '|' .. job.token .. '|' .. job.started .. '|' .. now_text .. '|' .. outcome .. '|'
    .. duration .. '|' .. failure .. '\n'
  store_attempt(id, line)
end

-- Cancels or dead-letters a job. `job` is its parsed run record. `final` has the `set` and `state` to finish in, the
-- error `code`, and `retention_ms` (a string; empty means forever).
local function finish(id, job, final)
--@if dependencies
  before_job_finished(id, job, final)
--@end
--@if topic
  -- A retained job keeps its entry in `Key.placements`, so that a replay can take its position.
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
