-- Decides which jobs of a `batch` (see enqueue_batch.lua) are created. A job is rejected if it is a duplicate, or if
-- it exceeds the queue's enqueue rate limit. A script calls `begin_admission`, `admit` per job, and `end_admission`.
--
-- In the ordered variant, the sender numbers its jobs, and `batch.order` (send_order.lua) tracks which have arrived.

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
    local is_loaded, limiter_or_error = pcall(require('limits/enqueue_limiter').open)
    if not is_loaded then abort_admission(batch, limiter_or_error) end
    limiter = limiter_or_error
  end
  -- A relay delivers jobs that another job enqueued when it completed. That cannot be undone, so no limit applies.
  if Variant.ORDERED and batch.order.is_relay then limiter = nil end
  if counter < 0 or counter + #batch.ids > Sequence.MAX then
    local is_closed = Closed.original(redis.call('HGET', Key.meta, Meta.ORPHAN_COUNT) or '')
    if is_closed then abort_admission(batch, ScriptError.MOVED .. ' the queue is closed') end
    abort_admission(batch, 'HOLDFAST_DAMAGED the sequence of the queue is out of range')
  end
  has_feed = has_feed and require('streams/feed_writer').has_moves
  return { last_sequence = counter, limiter = limiter, has_feed = has_feed }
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
  elseif Variant.ORDERED and index <= batch.order.received_count then
    -- A resend: an earlier call delivered this job, which may have been deleted since.
    batch.codes[index] = EnqueueCode.ID_EXISTS
  elseif admission.limiter and not admission.limiter.take_token() then
    batch.codes[index] = EnqueueCode.RATE_LIMITED
  else
    batch.is_stored[id] = true
    if Variant.ORDERED then batch.order.last_created = index end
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
-- A call that may have moved existing jobs passes its `move_feed`.
local function end_admission(admission, batch, move_feed)
  if admission.has_feed then
    local feed_writer = require('streams/feed_writer')
    for index, id in ipairs(batch.ids) do
      local state = initial_state(batch.codes[index], batch.specs[index])
      if state then feed_writer.add_event(id, state, 0, '') end -- no attempts, no error code
    end
    if move_feed then move_feed.flush_moves() end
    feed_writer.write()
  end
  return admission.limiter and admission.limiter.save()
end

return { begin_admission = begin_admission, admit = admit, end_admission = end_admission }
