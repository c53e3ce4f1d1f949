-- Applies `debounce` to the jobs of one enqueue. A debounced job replaces the input of the waiting job that has the
-- same deduplication key. If that job cannot be replaced, the new job becomes its follow-up, and waits for it to
-- finish. Each job is written at once, because the next job of the same call may replace it.
--
-- - holders: the jobs that have a key, which are its owner and at most one follow-up (see key_holders.lua).
-- - field: the key's field in `Key.dedupe`.
-- - rule: the new job's debounce settings: the wait in `ms`, `max_wait`, and `sender`, the client that sent the job.
-- - spec: the new job's priority, deadline and concurrency key.
-- - dedupe_keys: this call's copy of the keys, which the enqueue saves at its end (see unique_rules.lua).
--
-- The enqueue calls `repair` once. Per job, it then tries `merge_into_holder`, and otherwise calls `create`.
--@include lib/permissions streams/feed_moves jobs/read/read_states deduplication/unique_rules deduplication/follow_ups
--@include deduplication/move_unstarted

-- job_enqueue.lua declares this variable, and runs this file in a block of its own, only for a batch that needs it. The
-- table exports what the enqueue needs from that block, including `read_states`.
debounce = { should_wake_worker = false, read_states = read_states }
-- The most senders that a key remembers. It equals DEBOUNCE_SENDERS_MAX in backends/protocol/deduplication-messages.ts.
local SENDERS_MAX = 32

-- Redis does not roll back a script that fails, so these checks come before the first write.
check_waiting_sets()
AssertType.hash(Key.runs)
check_permissions(Key.meta, { 'RPUSH', unpack(MOVE_COMMANDS) })

-- Returns the id of a holder that was deleted by hand or is corrupt, or nil.
local function find_lost_holder(holders)
  if not is_unfinished(holders.owner) then return holders.owner end
  local follow_up = holders.follow_up
  local is_intact = is_unfinished(follow_up) and parse_header(redis.call('HGET', Key.definitions, follow_up))
  if not is_intact then return follow_up end
end

-- Removes lost holders from those keys of the call that have a follow-up.
function debounce.repair()
  for _, field in ipairs(dedupe_keys.with_follow_up) do
    local holders = dedupe_keys.holders(field)
    local lost_id = find_lost_holder(holders)
    if lost_id then
      local remaining, is_released = leave_shared_key(field, holders, lost_id)
      dedupe_keys.records[field] = remaining and format_holders(remaining)
      dedupe_keys.newest[field] = remaining and remaining.owner
      if is_released then debounce.should_wake_worker = true end
    end
  end
end

-- To recognise resent jobs, a key has an entry `<sender><last applied id> ` per sender, least recent first.
-- Returns the last applied id of this sender (or ''), and the entries of the other senders.
local function last_applied(holders, sender)
  local last_id, other_entries, own_entry_pattern = '', {}, '^' .. sender .. '(%S*)'
  for entry in string.gmatch(holders.senders, '%S+ ') do
    local id = string.match(entry, own_entry_pattern)
    if id then
      last_id = id
    else
      table.insert(other_entries, entry)
    end
  end
  return last_id, other_entries
end

-- Stores the key's holders, with `id` as the last applied id of the rule's sender.
local function record_applied(id, field, rule, holders)
  local last_id, other_entries = last_applied(holders, rule.sender)
  if #other_entries >= SENDERS_MAX then table.remove(other_entries, 1) end
  holders.senders = table.concat(other_entries) .. rule.sender .. (last_id > id and last_id or id) .. ' '
  dedupe_keys.set_holders(field, holders)
end

-- Returns whether a job in this state can start before any time that idle workers already wait for.
local function needs_wake_up(header, state, previous_state)
  if state == FeedState.BLOCKED then return false end
  if state == FeedState.QUEUED then return previous_state ~= FeedState.QUEUED end
  local first_due_at = SortedSet.lowest_score(Key.scheduled)
  return not first_due_at or tonumber(header.run_at) < first_due_at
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

-- Restarts the wait, up to `max_wait` after the job's creation. A job that is already due keeps its position in the
-- queue. `debouncedRunAt` in backends/shared/debounce.ts has the same rule.
local function debounced_run_at(created_at, run_at, rule)
  -- @guard redis-debounce-keeps-due-job-in-place
  if run_at <= now then return run_at end
  if rule.max_wait == '' then return now + rule.ms end
  return math.min(now + rule.ms, created_at + rule.max_wait)
end

-- Gives the job `id` the new job's input and options. Returns false if it was claimed or is corrupt.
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
  -- Prefer the run record to the header, because promoting a job changes its run time only there.
  local run_at = debounced_run_at(header.created, tonumber((stored_run or first_run(header)).run_at), rule)
  remove_waiting(id, header, stored_run)
  header.priority, header.deadline, header.run_at = spec.priority, spec.deadline, Format.integer(run_at)
  -- The job keeps its signals, so it also keeps the option that tells a worker to load them.
  if Definition.has_resumed_option(stored_definition) then
    definition = string.gsub(definition, '\n{', '\n' .. Definition.RESUMED_OPTIONS_START .. ',', 1)
  end
  redis.call('HSET', Key.runs, id, format_run(first_run(header)))
  store_debounced(id, header, spec, definition, rescheduled_state(previous_state, run_at), previous_state)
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
