--@include lib/job_record
--@include jobs/ack/attempt_history
--@include steps/checkpoint_store
--@include jobs/waiting/first_run
--@include deduplication/free_keys
-- Finishes and deletes jobs. A finished job is in `completed`, `cancelled` or `dlq`, scored by sequence, and its `run`
-- record says how it finished. It is also in `keep` if retention will remove it.
local function delete_hash_fields(ids)
  write('HDEL', defs, ids)
  write('HDEL', run, ids)
  if redis.call('EXISTS', failures, terms, history, outputs, progress, logs, keyed, concurrency, steps) == 0 then
    return
  end
  if redis.call('EXISTS', steps) == 1 then checkpoint_store().drop(ids) end
  if redis.call('EXISTS', history) == 1 then delete_attempts(ids) end
  for _, hash in ipairs({ failures, terms, history, outputs, progress, logs, concurrency }) do
    if redis.call('EXISTS', hash) == 1 then write('HDEL', hash, ids) end
  end
  if redis.call('EXISTS', keyed) == 0 then return end
  -- `keyed` maps an id to its idempotency key, and `idempotency` maps the key back to the id.
  local idempotency_keys, keyed_ids, owned_keys = {}, {}, {}
  for index, idempotency_key in ipairs(read('HMGET', keyed, ids)) do
    if idempotency_key then
      idempotency_keys[#idempotency_keys + 1] = idempotency_key
      keyed_ids[#keyed_ids + 1] = ids[index]
    end
  end
  -- A job that was deleted by hand leaves its entry in `keyed`, and another job may own the idempotency key by now.
  for index, owner in ipairs(read('HMGET', idempotency, idempotency_keys)) do
    if owner == keyed_ids[index] then owned_keys[#owned_keys + 1] = idempotency_keys[index] end
  end
  write('HDEL', idempotency, owned_keys)
  write('HDEL', keyed, keyed_ids)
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
  write('HDEL', places, ids)
--@end
  free_keys(ids)
  delete_hash_fields(ids)
end

local function unindex_finished(ids)
  for _, set in ipairs({ completed, cancelled, dlq, keep, keep_outputs }) do
    if redis.call('EXISTS', set) == 1 then write('ZREM', set, ids) end
  end
end

--@if dependencies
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
  local line = job.attempts
    .. '|'
    .. job.token
    .. '|'
    .. job.started
    .. '|'
    .. now_text
    .. '|'
    .. outcome
    .. '|'
    .. duration
    .. '|'
    .. failure
    .. '\n'
  store_attempt(id, line)
end

-- Cancels or dead-letters a job. `job` is its parsed run. `ending` has `set`, `state` (D or K), `code`, and `keep_ms`
-- (a string; empty means forever).
local function finish(id, job, ending)
--@if dependencies
  before_job_finished(id, job, ending)
--@end
--@if topic
  -- A retained job keeps its entry in `places`, so that a replay can take its position.
  leave_partitions({ id })
--@end
  if ending.keep_ms == '0' then
    delete_jobs({ id })
  else
    free_keys({ id })
    job.state = ending.state
    job.updated = now_text
    redis.call('HSET', run, id, format_run(job) .. '|' .. job.cancel_mark .. '|' .. ending.code)
    redis.call('ZADD', ending.set, job.sequence, id)
    if ending.keep_ms ~= '' then redis.call('ZADD', keep, string.format('%.0f', now + ending.keep_ms), id) end
  end
--@if dependencies
  free_parents({ id })
--@end
end
