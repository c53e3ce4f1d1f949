--@include lib/permissions
--@include streams/feed_moves
--@include jobs/read/state_letters
--@include deduplication/unique_rules
--@include deduplication/follow_ups
--@include deduplication/move_unstarted
-- Applies `debounce` to the jobs of one enqueue. A debounced job is written at once, not with the rest of the batch,
-- because the next job of the same call may replace it. It fills job_enqueue's `Debounce`, and sets `is_sooner` if a
-- worker must be woken.
Debounce = { is_sooner = false, state_letters = state_letters }
-- DEBOUNCE_SENDERS_MAX in backends/protocol/deduplication-messages.ts.
local SENDERS_MAX = 32

-- Check the keys that a replacement or a repair writes, and every command that the enqueue may send.
for _, set in ipairs({ ready, scheduled, retrying, aside, deadlines, parked }) do redis.call('ZCARD', set) end
redis.call('HLEN', run)
check_permissions(meta, { 'RPUSH', unpack(MOVE_COMMANDS) })

-- Removes jobs that were deleted by hand from the loaded keys that have a follow-up.
function Debounce.repair()
  for _, field in ipairs(Keys.with_follow_up) do
    local holders, is_released = Keys.holders(field), false
    local follow_up = holders.follow_up
    if not is_unfinished(holders.owner) then
      holders, is_released = leave_shared_key(field, holders, holders.owner)
    elseif not (is_unfinished(follow_up) and parse_header(redis.call('HGET', defs, follow_up))) then
      leave_shared_key(field, holders, follow_up)
    end
    Keys.records[field] = holders and format_holders(holders)
    Keys.newest[field] = holders and (holders.follow_up ~= '' and follow_up or holders.owner)
    Debounce.is_sooner = Debounce.is_sooner or is_released
  end
end

-- Returns the last id that a key applied from this sender (or ''), and the entries of the other senders.
local function last_applied(holders, sender)
  local senders = ' ' .. holders.senders
  local _, sender_end = string.find(senders, ' ' .. sender, 1, true)
  if not sender_end then return '', holders.senders end
  local last_id, entry_end = string.match(senders, '^(%S*) ?()', sender_end + 1)
  return last_id, string.sub(senders, 2, sender_end - #sender) .. string.sub(senders, entry_end)
end

-- Stores the key's holders, with `id` as the last applied id of the rule's sender.
local function record_applied(id, field, rule, holders)
  local last_id, other_senders = last_applied(holders, rule.sender)
  local _, count = string.gsub(other_senders, ' ', ' ')
  if count >= SENDERS_MAX then other_senders = string.match(other_senders, ' (.*)$') end
  holders.senders = other_senders .. rule.sender .. (last_id > id and last_id or id) .. ' '
  Keys.set_holders(field, holders)
end

local function store_debounced(id, header, spec, definition, state, previous_state)
  if not Debounce.is_sooner and state ~= 'H' then
    local first_due = state == 'S' and redis.call('ZRANGE', scheduled, 0, 0, 'WITHSCORES')[2]
    if state == 'Q' then Debounce.is_sooner = previous_state ~= 'Q'
    else Debounce.is_sooner = not first_due or tonumber(header.run_at) < tonumber(first_due) end
  end
  redis.call('HSET', defs, id, format_header(header) .. definition)
  if spec.concurrency_key ~= '' then redis.call('HSET', concurrency, id, spec.concurrency_key) elseif previous_state then redis.call('HDEL', concurrency, id) end
  place_in_state(id, header, state, previous_state)
end

-- Gives the job `id` the new job's input and options. Returns false if a worker has claimed it.
local function replace(id, spec, definition, rule)
  local run_text = redis.call('HGET', run, id)
  -- The run of a job that was never claimed has no token.
  -- @guard redis-debounce-keeps-claimed-job
  if run_text and not string.find(run_text, '^Q|') then return false end
  local def = redis.call('HGET', defs, id)
  local header = parse_header(def)
  if not header then return false end
  local previous_state = waiting_state(id, header)
  local run_at = math.min(now + rule.ms, rule.max_wait ~= '' and header.created + rule.max_wait or math.huge)
  unplace(id, header, run_text and parse_run(run_text))
  header.priority, header.deadline, header.run_at = spec.priority, spec.deadline, string.format('%.0f', run_at)
  -- steps/job_signal.lua sets this option when the job has signals, and the job keeps its signals.
  if string.find(def, '^[^\n]*\n[^\n]*\n{"resumed":true') then definition = string.gsub(definition, '\n{', '\n{"resumed":true,', 1) end
  redis.call('HSET', run, id, format_run(first_run(header)))
  store_debounced(id, header, spec, definition, previous_state == 'H' and 'H' or run_at > now and 'S' or 'Q', previous_state)
  return true
end

-- For a key that has a holder, returns the job that takes the place of the new job `id`, or nil if `id` must be created.
function Debounce.absorb(id, spec, definition, field, rule)
  local newest, holders = Keys.newest[field], Keys.holders(field)
  -- @guard redis-debounce-ignores-resend
  if rule.may_be_resent and last_applied(holders, rule.sender) >= id then return newest end
  if holders.follow_up == '' and holders.kind ~= 'd' or not replace(newest, spec, definition, rule) then return nil end
  record_applied(id, field, rule, holders)
  return newest
end

-- Creates a debounced job, and returns its letter: q queued, s scheduled or f follow-up.
function Debounce.create(id, spec, definition, field, rule, sequence)
  local holders = Keys.holders(field)
  local state = holders and 'H' or tonumber(rule.ms) > 0 and 'S' or 'Q'
  local run_at = string.format('%.0f', now + rule.ms)
  local header = { created = now_text, sequence = sequence, priority = spec.priority, deadline = spec.deadline, run_at = run_at }
  store_debounced(id, header, spec, definition, state, nil)
  if holders then
    holders.follow_up = id
    count_follow_ups(1)
  end
  Keys.take(id, field, rule)
  record_applied(id, field, rule, holders or { owner = id, kind = 'd', follow_up = '', senders = '' })
  return holders and 'f' or string.lower(state)
end
