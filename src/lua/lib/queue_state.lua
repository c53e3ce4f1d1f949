-- Builds the `queue` table: what one call knows about its queue. A script passes it to the functions that need it.
--
-- Redis does not roll back a script that fails, so this also checks the keys that a claim writes. A key of the wrong
-- type or a malformed counter must fail the call before any write. Keys that a claim reads first need no check.

local clock = require('lib/clock')

-- A plain FIFO queue has all its waiting jobs in the list `Key.fifo`. Priorities, delays, retries and deadlines also
-- need `Key.ready` or these sets.
local SECONDARY_SETS = { Key.scheduled, Key.retrying, Key.waiting_index, Key.deadlines }

-- Fails for a value that HINCRBY would reject.
local function check_counter(text)
  if #text <= Counter.LENGTH_MAX and Counter.is_integer(text) then return end
  if Closed.original(text) then error({ err = ScriptError.MOVED .. ' the queue is closed' }) end
  error({ err = 'HOLDFAST_DAMAGED a counter of the queue is not a number' })
end

-- Checks the keys, and returns the table.
local function read()
  AssertType.sorted_set(Key.leases)
  local has_ready = redis.call('ZCARD', Key.ready) > 0
  local has_secondary_sets = redis.call('EXISTS', unpack(SECONDARY_SETS)) > 0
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

  -- This repeats queue_pause.lua, which every claim would otherwise have to load.
  local pause_end = pause_record and tonumber(Pause.end_time(pause_record) or '')
  local is_paused = pause_record and (not pause_end or pause_end > clock.now)
  return {
    is_paused = is_paused,
    pause_end = is_paused and pause_end, -- set only during a timed pause
    placeholder_count = tonumber(placeholders or 0), -- the entries that removed jobs have left in `Key.fifo`
    limits_text = limits_text, -- the queue's `Limits`, or false
    awaited_until = tonumber(awaited_until or 0) or 0, -- until when a client waits for results
    has_dependencies = has_dependencies, -- also set if the job event feed is enabled
    has_sequences = has_sequences, -- jobs that run one at a time per key, or receipts that detect a resent enqueue

    -- While a hint is false, the call skips those keys. Code that adds to them before a claim must set it.
    has_ready = has_ready, -- `Key.ready`
    has_secondary_sets = has_secondary_sets, -- any of `SECONDARY_SETS`

    -- `finishing.open_queue` fills these in.
    has_dedupe_keys = false, -- whether the queue has unique or debounce keys
    has_steps = false, -- whether any job has checkpoints, signals or live output
    move_feed = false, -- records state changes, if the job event feed wants them all (feed_moves.lua)

    -- What this call has done so far.
    completed_ids = {}, -- the completed jobs. Their leases are removed only after the claim
    has_released = false, -- whether a job was unblocked, so that the client must wake a worker
  }
end

return { read = read }
