-- Checks the keys that a claim writes. Redis does not roll back a script that fails, so a key of the wrong type or a
-- malformed counter must fail the call before any write. Keys that a claim reads first need no check.
--@include lib/now

-- A plain FIFO queue has all its waiting jobs in the list `Key.fifo`. Priorities, delays, retries and deadlines also
-- need `Key.ready` or these sets.
local SECONDARY_SETS = { Key.scheduled, Key.retrying, Key.waiting_index, Key.deadlines }
-- Whether any of `SECONDARY_SETS` exists, and whether `Key.ready` has members. Later code skips the empty keys.
local has_secondary_sets, has_ready = false, false

-- Fails for a value that HINCRBY would reject.
local function check_counter(text)
  if #text <= Counter.LENGTH_MAX and Counter.is_integer(text) then return end
  error({ err = 'HOLDFAST_DAMAGED a counter of the queue is not a number' })
end

-- Checks the keys, and sets the two flags above. Returns the fields of `Key.meta` that most scripts need.
local function check_claim_keys_and_read_meta()
  AssertType.sorted_set(Key.leases)
  has_ready = redis.call('ZCARD', Key.ready) > 0
  has_secondary_sets = redis.call('EXISTS', unpack(SECONDARY_SETS)) > 0
  if has_secondary_sets then
    for _, set in ipairs(SECONDARY_SETS) do
      AssertType.sorted_set(set)
    end
  end
  -- In a plain FIFO queue, the first write is to `Key.runs`, so a wrong type fails before anything has changed.
  if has_secondary_sets or has_ready then AssertType.hash(Key.runs) end

  local pause_record, placeholders, orphans, limits_text, awaited_until, has_dependencies, has_sequences =
    unpack(redis.call(
      'HMGET', Key.meta, Meta.PAUSE, Meta.PLACEHOLDER_COUNT, Meta.ORPHAN_COUNT, Meta.LIMITS, Meta.AWAITED_UNTIL,
      Meta.HAS_DEPENDENCIES, Meta.HAS_SEQUENCES
    ))
  -- A claim updates these counters when it drops a placeholder, or an orphan: an entry whose job does not exist.
  if placeholders then check_counter(placeholders) end
  if orphans then check_counter(orphans) end

  -- This repeats pause_end.lua, which is not included because every claim would pay for creating its functions.
  local pause_end = pause_record and tonumber(Pause.end_time(pause_record) or '')
  local is_paused = pause_record and (not pause_end or pause_end > now)
  return {
    is_paused = is_paused,
    pause_end = is_paused and pause_end, -- set only during a timed pause
    placeholder_count = tonumber(placeholders or 0), -- the entries that removed jobs have left in `Key.fifo`
    limits_text = limits_text, -- the queue's `Limits`, or false
    awaited_until = tonumber(awaited_until or 0) or 0, -- until when a client waits for results
    has_dependencies = has_dependencies, -- also set if the job event feed is enabled
    has_sequences = has_sequences, -- jobs that run one at a time per key, or receipts that detect a resent enqueue
  }
end
