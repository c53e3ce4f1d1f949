-- Decides which jobs of a `batch` (see enqueue_batch.lua) are created. A job is rejected if it is a duplicate, or if
-- it exceeds the queue's enqueue rate limit. A script calls `begin_admission`, `admit` per job, and `end_admission`.
--
-- Redis creates a script's functions on every call, so the code of the rate limiter and of the job event feed is
-- included inside the functions that load them.
--
-- In the ordered variant, the sender numbers its jobs, and `batch.order` (send_order.lua) tracks which have arrived.
--@include lib/now lib/batch

-- Returns the queue's enqueue rate limiter, which is a token bucket. Fails if it is malformed.
-- It also fails if the queue is a topic, which needs another script. A topic sets `Sequence.RATE_LIMITER_FLAG` only to
-- get here, so that enqueues into other queues need no separate check.
local function load_rate_limiter()
--@include limits/throttle_counters
  local rate_text, bucket, is_topic =
    unpack(redis.call('HMGET', Key.meta, Meta.ENQUEUE_RATE, Meta.ENQUEUE_BUCKET, Meta.IS_TOPIC))
  if is_topic then error({ err = 'HOLDFAST_TOPIC the queue is a topic' }) end
  local rate_limit, period_ms = string.match(rate_text or '', '^(%d+) (%d+)$')
  if not rate_limit or #rate_limit > Counter.LENGTH_MAX or #period_ms > Counter.LENGTH_MAX then
    error({ err = 'HOLDFAST_DAMAGED the enqueue rate limiter of the queue is malformed' })
  end
  local rate = { limit = tonumber(rate_limit), period_ms = tonumber(period_ms), burst = tonumber(rate_limit) }
  -- A bucket's debt is its used tokens, multiplied by the period in milliseconds.
  local debt = current_debt(rate.limit, bucket)
  local limiter, tokens, requested = {}, available_tokens(rate, debt), 0

  function limiter.take_token()
    requested = requested + 1
    return requested <= tokens
  end

  -- Returns how many milliseconds rejected jobs must wait, or '' if none was rejected.
  function limiter.save()
    local new_debt = debt + math.min(requested, tokens) * rate.period_ms
    if new_debt > debt then redis.call('HSET', Key.meta, Meta.ENQUEUE_BUCKET, format_bucket(new_debt)) end
    if requested <= tokens then return '' end
    count_throttled(ThrottleCode.ENQUEUE_RATE, requested - tokens)
    return Format.integer(math.max(1, ms_until_token(rate, new_debt)))
  end
  return limiter
end

-- Returns the writer of the job event feed, if the feed records every state change.
local function load_feed()
--@include streams/feed_writer
  return feed_writer.has_moves and feed_writer
end

-- Gives back the reserved sequence numbers, because Redis does not roll back a script that fails.
local function abort_admission(batch, problem)
  redis.call('HINCRBY', Key.meta, Meta.SEQUENCE, -#batch.ids)
  error(type(problem) == 'table' and problem or { err = problem })
end

-- Reserves a sequence number (the position in arrival order) for each job. This is the script's first write. The job
-- at `index` gets the number `last_sequence + index`.
local function begin_admission(batch)
  -- Each optional feature adds a large constant, its flag, to the counter, so a queue without them needs no further
  -- read. Subtracting the flags, the larger one first, leaves the last sequence number.
  local counter = redis.call('HINCRBY', Key.meta, Meta.SEQUENCE, #batch.ids) - #batch.ids
  local has_feed = counter >= Sequence.FEED_MOVES_FLAG
  if has_feed then counter = counter - Sequence.FEED_MOVES_FLAG end
  local limiter = nil
  if counter >= Sequence.RATE_LIMITER_FLAG then
    counter = counter - Sequence.RATE_LIMITER_FLAG
    local is_loaded, limiter_or_error = pcall(load_rate_limiter)
    if not is_loaded then abort_admission(batch, limiter_or_error) end
    limiter = limiter_or_error
  end
--@if ordered
  -- A relay delivers jobs that another job enqueued when it completed. That cannot be undone, so no limit applies.
  if batch.order.is_relay then limiter = nil end
--@end
  if counter < 0 or counter + #batch.ids > Sequence.MAX then
    abort_admission(batch, 'HOLDFAST_DAMAGED the sequence of the queue is out of range')
  end
  return { last_sequence = counter, limiter = limiter, feed = has_feed and load_feed() }
end

-- Returns whether to create the job at `index`. If not, it records the reason in the batch. `dedupe_owner_id` is the
-- job that already has the same deduplication key, if any.
local function admit(admission, batch, index, dedupe_owner_id)
  local id, spec = batch.ids[index], batch.specs[index]
  local owner_id = (spec and batch.idempotency_owners[spec.idempotency_key]) or dedupe_owner_id
  -- @guard redis-enqueue-deduplicates-id
  if batch.is_stored[id] then
    batch.codes[index] = EnqueueCode.ID_EXISTS
  elseif owner_id then
    batch.codes[index] = EnqueueCode.DEDUPLICATED
    table.insert(batch.owner_ids, owner_id)
--@if ordered
  elseif index <= batch.order.received_count then
    -- A resend: an earlier call delivered this job, which may have been deleted since.
    batch.codes[index] = EnqueueCode.ID_EXISTS
--@end
  elseif admission.limiter and not admission.limiter.take_token() then
    batch.codes[index] = EnqueueCode.RATE_LIMITED
  else
    batch.is_stored[id] = true
--@if ordered
    batch.order.last_created = index
--@end
    return true
  end
  return false
end

-- Returns the `FeedState` of a new job, or nil for a rejected job. A blocked job waits for another job to finish.
local function initial_state(code, spec)
  if code == EnqueueCode.QUEUED then return FeedState.QUEUED end
  if code == EnqueueCode.FOLLOW_UP then return FeedState.BLOCKED end
  if code ~= EnqueueCode.SCHEDULED then return nil end
  return spec.run_at == tonumber(Time.NEVER) and FeedState.BLOCKED or FeedState.SCHEDULED
end

-- Writes the feed events and the rate limiter after the jobs are stored. Returns the reply's `retry_after_ms`.
local function end_admission(admission, batch)
  if admission.feed then
    for index, id in ipairs(batch.ids) do
      local state = initial_state(batch.codes[index], batch.specs[index])
      if state then admission.feed.add_event(id, state, 0, '') end -- no attempts, no error code
    end
    admission.feed.write()
  end
  return admission.limiter and admission.limiter.save()
end
