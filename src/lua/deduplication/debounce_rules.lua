-- Applies `debounce` to the jobs of one enqueue, by filling the `debounce` table of job_enqueue.lua. A debounced job is
-- written at once, not with the rest of the batch, because the next job of the same call may replace it.
--
-- "Key" means a deduplication key here, and `field` is its field in `Key.dedupe`. A key has up to two holders: the job
-- that owns it, and a follow-up, which is a debounced job that waits for the owner to finish. A sender is a client that
-- has enqueued debounced jobs with the key.
--@include lib/permissions streams/feed_moves jobs/read/read_states deduplication/unique_rules deduplication/follow_ups
--@include deduplication/move_unstarted

debounce = { should_wake_worker = false, read_states = read_states }
-- DEBOUNCE_SENDERS_MAX in backends/protocol/deduplication-messages.ts.
local SENDERS_MAX = 32
-- Matches a definition whose options (the third line) start with the flag that steps/job_signal.lua sets.
local RESUMED_DEFINITION = '^[^\n]*\n[^\n]*\n{"resumed":true'

-- Redis does not roll back a script that fails, so trigger any WRONGTYPE or ACL error now, before the first write.
for _, set in ipairs({ Key.ready, Key.scheduled, Key.retrying, Key.waiting_index, Key.deadlines, Key.parked }) do
  AssertType.sorted_set(set)
end
AssertType.hash(Key.runs)
check_permissions(Key.meta, { 'RPUSH', unpack(MOVE_COMMANDS) })

-- Removes jobs that were deleted by hand from the loaded keys that have a follow-up.
function debounce.repair()
  for _, field in ipairs(dedupe_keys.with_follow_up) do
    local holders, is_released = dedupe_keys.holders(field), false
    local follow_up = holders.follow_up
    if not is_unfinished(holders.owner) then
      holders, is_released = leave_shared_key(field, holders, holders.owner)
    elseif not (is_unfinished(follow_up) and parse_header(redis.call('HGET', Key.definitions, follow_up))) then
      leave_shared_key(field, holders, follow_up)
    end
    if holders then
      dedupe_keys.records[field] = format_holders(holders)
      dedupe_keys.newest[field] = holders.follow_up ~= '' and follow_up or holders.owner
    else
      dedupe_keys.records[field], dedupe_keys.newest[field] = nil, nil
    end
    if is_released then debounce.should_wake_worker = true end
  end
end

-- Returns the last id that a key applied from this sender (or ''), and the entries of the other senders.
local function last_applied(holders, sender)
  -- Each entry is `<sender 8><last applied id> `. With a space in front, every entry starts after a space.
  local senders = ' ' .. holders.senders
  local _, sender_end = string.find(senders, ' ' .. sender, 1, true)
  if not sender_end then return '', holders.senders end
  local last_id, entry_end = string.match(senders, '^(%S*) ?()', sender_end + 1)
  return last_id, string.sub(senders, 2, sender_end - #sender) .. string.sub(senders, entry_end)
end

-- Stores the key's holders, with `id` as the last applied id of the rule's sender.
local function record_applied(id, field, rule, holders)
  local last_id, other_senders = last_applied(holders, rule.sender)
  local _, sender_count = string.gsub(other_senders, ' ', ' ')
  -- Make room by dropping the first entry, which belongs to the least recent sender.
  if sender_count >= SENDERS_MAX then other_senders = string.match(other_senders, ' (.*)$') end
  holders.senders = other_senders .. rule.sender .. (last_id > id and last_id or id) .. ' '
  dedupe_keys.set_holders(field, holders)
end

-- Returns whether a job in this state can start before any time that idle workers already wait for.
local function needs_wake_up(header, state, previous_state)
  if state == FeedState.BLOCKED then return false end
  if state == FeedState.QUEUED then return previous_state ~= FeedState.QUEUED end
  local first_due_at = redis.call('ZRANGE', Key.scheduled, 0, 0, 'WITHSCORES')[2]
  return not first_due_at or tonumber(header.run_at) < tonumber(first_due_at)
end

-- Writes a debounced job. `previous_state` is nil for a new job.
local function store_debounced(id, header, spec, definition, state, previous_state)
  debounce.should_wake_worker = debounce.should_wake_worker or needs_wake_up(header, state, previous_state)
  redis.call('HSET', Key.definitions, id, format_header(header) .. definition)
  if spec.concurrency_key ~= '' then
    redis.call('HSET', Key.concurrency_keys, id, spec.concurrency_key)
  elseif previous_state then
    redis.call('HDEL', Key.concurrency_keys, id)
  end
  add_in_state(id, header, state, previous_state)
end

-- The same rule as `debouncedRunAt` in backends/shared/debounce.ts: a due job keeps its position in the queue.
local function debounced_run_at(created_at, run_at, rule)
  -- @guard redis-debounce-keeps-due-job-in-place
  if run_at <= now then return run_at end
  if rule.max_wait == '' then return now + rule.ms end
  return math.min(now + rule.ms, created_at + rule.max_wait)
end

-- Gives the job `id` the new job's input and options. Returns false if a worker has claimed it.
local function replace_unclaimed(id, spec, definition, rule)
  local run_record = redis.call('HGET', Key.runs, id)
  local was_claimed = run_record and not RunRecord.is_unclaimed(run_record)
  -- @guard redis-debounce-keeps-claimed-job
  if was_claimed then return false end
  local stored_definition = redis.call('HGET', Key.definitions, id)
  local header = parse_header(stored_definition)
  if not header then return false end

  local previous_state = waiting_state(id, header)
  local stored_run = run_record and parse_run(run_record)
  -- `job.promote` changes the run time only in the run record.
  local run_at = debounced_run_at(header.created, tonumber((stored_run or first_run(header)).run_at), rule)
  remove_waiting(id, header, stored_run)
  header.priority, header.deadline, header.run_at = spec.priority, spec.deadline, Format.integer(run_at)
  -- The flag says that the job has signals. The job keeps its signals, so the new definition needs the flag too.
  local has_resumed_flag = string.find(stored_definition, RESUMED_DEFINITION)
  if has_resumed_flag then definition = string.gsub(definition, '\n{', '\n{"resumed":true,', 1) end
  redis.call('HSET', Key.runs, id, format_run(first_run(header)))

  local state = FeedState.QUEUED
  if previous_state == FeedState.BLOCKED then
    state = FeedState.BLOCKED
  elseif run_at > now then
    state = FeedState.SCHEDULED
  end
  store_debounced(id, header, spec, definition, state, previous_state)
  return true
end

-- Merges the new job `id` into the newest job that holds its key. Returns that job's id, or nil if `id` must be
-- created.
function debounce.merge_into_holder(id, spec, definition, field, rule)
  local newest, holders = dedupe_keys.newest[field], dedupe_keys.holders(field)
  -- The ids of one sender increase, so an id up to its last applied id is a resend that must not overwrite newer input.
  -- @guard redis-debounce-ignores-resend
  if rule.may_be_resent and last_applied(holders, rule.sender) >= id then return newest end
  -- A follow-up is always debounced. An owner may be a unique job, whose input must not be replaced.
  local is_debounced = holders.follow_up ~= '' or holders.kind == RuleKind.DEBOUNCE
  if not is_debounced then return nil end
  local is_replaced = replace_unclaimed(newest, spec, definition, rule)
  if not is_replaced then return nil end
  record_applied(id, field, rule, holders)
  return newest
end

-- Creates a debounced job, and returns its `EnqueueCode`.
function debounce.create(id, spec, definition, field, rule, sequence)
  local holders = dedupe_keys.holders(field)
  local state, code = FeedState.QUEUED, EnqueueCode.QUEUED
  if holders then
    state, code = FeedState.BLOCKED, EnqueueCode.FOLLOW_UP
  elseif tonumber(rule.ms) > 0 then
    state, code = FeedState.SCHEDULED, EnqueueCode.SCHEDULED
  end
  local run_at = Format.integer(now + rule.ms)
  local header =
    { created = now_text, sequence = sequence, priority = spec.priority, deadline = spec.deadline, run_at = run_at }
  store_debounced(id, header, spec, definition, state, nil)
  if holders then
    holders.follow_up = id
    count_follow_ups(1)
  end
  dedupe_keys.take(id, field, rule)
  record_applied(id, field, rule, holders or { owner = id, kind = RuleKind.DEBOUNCE, follow_up = '', senders = '' })
  return code
end
