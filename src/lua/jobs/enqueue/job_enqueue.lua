-- Enqueues a batch of jobs, and wakes a worker if the wake key is given. Each new job waits in one of three keys:
-- `Key.scheduled` if it is not due, the list `Key.fifo` if it runs now at priority 0, and otherwise `Key.ready`.
-- A job is not created if an existing job, its owner, has the same idempotency or deduplication key.
-- The script starts at the bottom. It reads the jobs into `batch` (enqueue_batch.lua), and calls `enqueue` or
-- `enqueue_with_deduplication`. Both decide which jobs to create (admit_jobs.lua), collect the writes, and
-- then send them. A job's `sequence` is its number in arrival order. That differs from a sequence key, which the
-- ordered variant takes: jobs with the same sequence key run one at a time.
--
--! keys: meta definitions fifo ready scheduled waiting_index deadlines idempotency_owners idempotency_keys
--!   concurrency_keys parked key_order feed job_expiry wake?
--! deduplication_keys: runs retrying dedupe throttles
--! ordered_keys: sequences sequence_positions sequence_history receipts receipt_times completed cancelled dlq
--! args per job:
--!   id
--!   spec        its priority, timing and keys, or empty for all defaults (see enqueue_batch.lua)
--!   definition  its `Definition`, without the header
--! returns:
--!   codes           an `EnqueueCode` per job
--!   owner_ids       the existing job for each DEDUPLICATED code
--!   flags           any number of `EnqueueFlag`
--!   retry_after_ms  when rate-limited jobs may be sent again
--!   owner_states    a `StateCode` per owner, in the deduplication variant only
--!   holders         the id and the `Definition`, without its payload, of each stored owner of an idempotency key

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local permissions = require('lib/permissions')
local admit_jobs = require('jobs/enqueue/admit_jobs')
local enqueue_batch = require('jobs/enqueue/enqueue_batch')
local unique_rules = Variant.DEDUPLICATION and require('deduplication/unique_rules')
local feed_moves = Variant.DEDUPLICATION and require('streams/feed_moves')
local child_side = Variant.DEPENDENCIES and require('dependencies/child_side')
local new_dependencies = Variant.DEPENDENCIES and require('dependencies/new_dependencies')
local join_sequences = Variant.ORDERED and require('sequences/join_sequences')

local now_text = clock.now_text

-- Returns what this call knows about the queue, with empty lists for its new runnable jobs.
local function open_queue()
  local last_entry = redis.call('LINDEX', Key.fifo, '-1')
  return {
    had_fifo_jobs = last_entry ~= false,
    -- `Key.fifo` is sorted by time, so jobs cannot be appended to it after the server's clock went backwards.
    can_append = not last_entry or now_text >= Entry.run_at(last_entry),
    is_fair = false, -- whether concurrency keys take turns to start jobs
    fifo = {}, -- the entries to append to `Key.fifo`
    ready = {}, -- the scores and entries to add to `Key.ready`
    earliest_run_at = nil, -- of the new jobs that are not due
    move_feed = Variant.DEDUPLICATION and feed_moves.recorder, -- a debounced job can move an existing one
    should_wake = false, -- whether a debounced job needs a worker to be woken
  }
end

-- Redis does not roll back a script that fails, so a key of the wrong type must fail the call before any write.
local function check_key_types(batch, queue)
  if not next(batch.specs) then return end
  for _, set in ipairs({ Key.ready, Key.scheduled, Key.waiting_index, Key.deadlines }) do
    AssertType.sorted_set(set)
  end
  AssertType.hash(Key.idempotency_keys)
  AssertType.hash(Key.concurrency_keys)
  if not queue.is_fair then return end
  AssertType.sorted_set(Key.parked)
  AssertType.sorted_set(Key.key_order)
end

-- Pads a sequence number to 14 digits. Formatting is slow in Lua, so ten consecutive numbers share their first 13.
local DIGITS, cached_tens, cached_text = { '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' }, nil, nil
local function format_sequence(number)
  local ones = number % 10
  local tens = (number - ones) / 10
  if tens ~= cached_tens then
    cached_tens, cached_text = tens, string.format('%013.0f', tens)
  end
  return cached_text .. DIGITS[ones + 1]
end

-- Collects the writes that create the job at `index`, and returns its `EnqueueCode`. `replaced` is the result of
-- `unique_rules.take`.
local function add_job(batch, queue, index, sequence, replaced)
  local id, spec, definition = batch.ids[index], batch.specs[index], EnqueueArgs.definition(ARGV, index)
  if Variant.DEDUPLICATION and replaced then definition = unique_rules.with_replaced(definition, replaced) end
  local writes = batch.writes
  if not spec then
    bulk.add_pair(writes.definitions, id, now_text .. ' ' .. sequence .. Definition.DEFAULT_HEADER_END .. definition)
    queue.fifo[#queue.fifo + 1] = now_text .. sequence .. id
    return EnqueueCode.QUEUED
  end

  local run_at, run_at_text = spec.run_at, spec.run_at == clock.now and now_text or Format.integer(spec.run_at)
  local header = now_text .. ' ' .. sequence .. ' ' .. spec.priority .. ' ' .. spec.deadline .. ' ' .. run_at_text
  bulk.add_pair(writes.definitions, id, header .. '\n' .. definition)
  enqueue_batch.add_options(batch, id, spec)
  local sequence_key = batch.order and batch.order.sequence_keys[index]
  if Variant.ORDERED and sequence_key and join_sequences.join(id, sequence_key, sequence, batch.order.holds[index]) then
    -- An earlier job has the same sequence key. This job is never due until that job releases it.
    bulk.add_pair(writes.scheduled, Time.NEVER, Delayed.member(sequence, spec.priority, id))
    bulk.add_pair(writes.waiting_index, sequence, id)
    return EnqueueCode.FOLLOW_UP
  end
  if run_at > clock.now then
    bulk.add_pair(writes.scheduled, run_at_text, Delayed.member(sequence, spec.priority, id))
    bulk.add_pair(writes.waiting_index, sequence, id)
    queue.earliest_run_at = math.min(queue.earliest_run_at or run_at, run_at)
    return EnqueueCode.SCHEDULED
  elseif spec.priority == '0' and run_at == clock.now and queue.can_append then
    queue.fifo[#queue.fifo + 1] = now_text .. sequence .. id
  else
    -- The score is negated, so that the highest priority sorts first.
    bulk.add_pair(queue.ready, -spec.priority, Format.time(run_at) .. sequence .. id)
    bulk.add_pair(writes.waiting_index, sequence, id)
  end
  return EnqueueCode.QUEUED
end

-- Returns whether a new job can start sooner than any stored job, in which case an idle worker would oversleep.
local function has_earlier_work(queue)
  if queue.earliest_run_at then
    local first_due_at = SortedSet.lowest_score(Key.scheduled)
    if not first_due_at or queue.earliest_run_at < first_due_at then return true end
  end
  local has_runnable_jobs = #queue.fifo > 0 or #queue.ready > 0
  return has_runnable_jobs and not queue.had_fifo_jobs and redis.call('EXISTS', Key.ready) == 0
end

-- Sends the collected writes. Returns whether a worker must be woken.
local function store_jobs(batch, queue)
  local should_wake = queue.is_fair and require('jobs/enqueue/park_new_jobs').park(batch, queue)
  should_wake = should_wake or has_earlier_work(queue)
  enqueue_batch.write(batch)
  if Variant.ORDERED then join_sequences.save() end
  bulk.write('RPUSH', Key.fifo, queue.fifo)
  bulk.write('ZADD', Key.ready, queue.ready)
  return should_wake
end

-- Wakes a worker if needed, and returns the reply's flags.
local function wake_and_report(admission, should_wake)
  if should_wake and Key.wake then
    require('jobs/enqueue/wake_worker').wake_one(1) -- store at most one wake-up token
  end
  local is_new_queue = admission.last_sequence == 0
  return (should_wake and EnqueueFlag.WAKE_WORKER or '') .. (is_new_queue and EnqueueFlag.FIRST_JOB or '')
end

-- Gives the job's input to the owner of its debounce key, or creates the job if that is not possible.
local function enqueue_debounced(admission, batch, queue, index)
  local debounce_rules = require('deduplication/debounce_rules')
  local id, spec, definition = batch.ids[index], batch.specs[index], EnqueueArgs.definition(ARGV, index)
  local field, rule = unique_rules.job_fields[index], unique_rules.rules[index]
  local may_merge = unique_rules.newest[field] and not batch.is_stored[id]
  local owner_id = may_merge and debounce_rules.merge_into_holder(queue, id, spec, definition, field, rule)
  if not admit_jobs.admit(admission, batch, index, owner_id) then return end
  local sequence = format_sequence(admission.last_sequence + index)
  batch.codes[index] = debounce_rules.create(queue, id, spec, definition, field, rule, sequence)
end

-- Like `add_job`, and gives the job its unique or throttle key. A key that is still held has an owner that is being
-- cancelled. The job follows that owner, or takes over the key if it has parents or a sequence key (`canFollowUp`).
local function add_with_key(batch, queue, index, sequence)
  local id, field = batch.ids[index], unique_rules.job_fields[index]
  if unique_rules.newest[field] and not (batch.order and batch.order.sequence_keys[index]) then
    local spec, definition = batch.specs[index] or enqueue_batch.parse_spec(''), EnqueueArgs.definition(ARGV, index)
    if spec.run_at ~= tonumber(Time.NEVER) then
      local debounce_rules = require('deduplication/debounce_rules')
      return debounce_rules.create_unique_follow_up(queue, id, spec, definition, field, sequence)
    end
  end
  local replaced = field and unique_rules.take(id, field, unique_rules.rules[index])
  return add_job(batch, queue, index, sequence, replaced)
end

-- The variant for a batch with unique, throttled or debounced jobs.
local function enqueue_with_deduplication(batch, queue)
  local fields_with_follow_up, are_owners_unchanged = unique_rules.read(#batch.ids)
  -- debounce_rules.lua is costly to load. It is not needed if no job has options other than `unique`, and every owner
  -- is known to be queued.
  local needs_debounce = next(batch.specs) or not are_owners_unchanged or redis.call('EXISTS', Key.scheduled) == 1
  local debounce_rules = needs_debounce and require('deduplication/debounce_rules')
  if debounce_rules then debounce_rules.check_keys() end
  permissions.check(Key.meta, { 'HDEL', 'RPUSH', 'HSET', 'ZADD' })
  local admission = admit_jobs.begin_admission(batch)
  -- Free the debounce keys of jobs that were lost, such as by a deletion by hand, before new jobs are matched to them.
  if debounce_rules then debounce_rules.repair(queue, fields_with_follow_up) end
  for index = 1, #batch.ids do
    local rule = unique_rules.rules[index]
    if rule and rule.is_debounce then
      enqueue_debounced(admission, batch, queue, index)
    elseif admit_jobs.admit(admission, batch, index, unique_rules.duplicate_of(index)) then
      batch.codes[index] = add_with_key(batch, queue, index, format_sequence(admission.last_sequence + index))
    end
  end
  local should_wake = store_jobs(batch, queue) or queue.should_wake
  local flags = wake_and_report(admission, should_wake)
  local retry_after_ms = admit_jobs.end_admission(admission, batch, queue.move_feed) or ''
  local owner_states = debounce_rules and table.concat(require('jobs/read/read_states').read(batch.owner_ids))
    or string.rep(StateCode.QUEUED, #batch.owner_ids)
  return { table.concat(batch.codes), batch.owner_ids, flags, retry_after_ms, owner_states }
end

-- The usual bulk enqueue: no job has options, and no rate limit applies. This loop inlines `admit` and `add_job`.
local function add_plain_jobs(admission, batch, queue)
  local args, ids, codes, is_stored = ARGV, batch.ids, batch.codes, batch.is_stored
  local definitions, fifo, count = batch.writes.definitions, queue.fifo, 0
  for index = 1, #ids do
    local id = ids[index]
    -- `admit` is called only for an id that exists, which it rejects by recording the code.
    if not is_stored[id] or admit_jobs.admit(admission, batch, index) then
      local sequence, definition = format_sequence(admission.last_sequence + index), EnqueueArgs.definition(args, index)
      codes[index], is_stored[id] = EnqueueCode.QUEUED, true
      count = count + 1
      Pairs.set(definitions, count, id, now_text .. ' ' .. sequence .. Definition.DEFAULT_HEADER_END .. definition)
      fifo[count] = now_text .. sequence .. id
    end
  end
end

local function enqueue(batch, queue)
  permissions.check(Key.meta, (batch.order or next(batch.specs)) and { 'RPUSH', 'HSET', 'ZADD' } or { 'RPUSH', 'HSET' })
  local admission = admit_jobs.begin_admission(batch)
  if not next(batch.specs) and not admission.limiter then
    add_plain_jobs(admission, batch, queue)
  else
    for index = 1, #batch.ids do
      if admit_jobs.admit(admission, batch, index) then
        batch.codes[index] = add_job(batch, queue, index, format_sequence(admission.last_sequence + index))
      end
    end
  end
  local should_wake = store_jobs(batch, queue)
  local flags = wake_and_report(admission, should_wake)
  local retry_after_ms = admit_jobs.end_admission(admission, batch)
  return { table.concat(batch.codes), batch.owner_ids, flags, retry_after_ms }
end

local args = Variant.DEPENDENCIES and new_dependencies.job_arguments or ARGV
local queue = open_queue()
-- A job without a spec always goes to `Key.fifo`, so empty specs may be skipped only if that list can be appended to.
local batch = enqueue_batch.read(args, enqueue_batch.count_jobs(args, ArgCount.NEW_JOB), queue.can_append)
queue.is_fair = batch.has_concurrency_key and redis.call('HEXISTS', Key.meta, Meta.FAIR_SINCE) == 1
check_key_types(batch, queue)
if Variant.DEPENDENCIES then child_side.check_keys() end
if Variant.ORDERED then join_sequences.check_keys() end

local reply = Variant.DEDUPLICATION and enqueue_with_deduplication(batch, queue) or enqueue(batch, queue)
if Variant.DEPENDENCIES then new_dependencies.store(reply) end
enqueue_batch.add_holders(batch, reply)
return reply
