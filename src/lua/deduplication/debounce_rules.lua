--@include lib/permissions
--@include streams/feed_moves
--@include deduplication/unique_rules
--@include deduplication/follow_ups
--@include deduplication/move_unstarted
-- Applies `debounce` to the jobs of one enqueue. A debounced job is written at once, not with the rest of the batch,
-- because the next job of the same call may replace it. `is_sooner` is set if a worker must be woken.
local Debounce = { is_sooner = false }
-- DEBOUNCE_SENDERS_MAX in backends/protocol/deduplication-messages.ts.
local SENDERS_MAX = 32

-- Checks the keys that only a replacement writes, and every command that the enqueue may send.
function Debounce.check()
  for _, set in ipairs({ retrying, parked }) do redis.call('ZCARD', set) end
  check_permissions(meta, { 'RPUSH', unpack(MOVE_COMMANDS) })
end

-- Removes jobs that were deleted by hand from the loaded keys that have a follow-up.
function Debounce.repair()
  for field, holders in pairs(Keys.holders) do
    local follow_up, is_released = holders.follow_up, false
    if follow_up ~= '' and not is_unfinished(holders.owner) then
      Keys.holders[field], is_released = leave_shared_key(field, holders, holders.owner)
    elseif follow_up ~= '' and not (is_unfinished(follow_up) and parse_header(redis.call('HGET', defs, follow_up))) then
      leave_shared_key(field, holders, follow_up)
    end
    Debounce.is_sooner = Debounce.is_sooner or is_released
  end
end

-- Returns the last id that a key applied from this sender (or ''), and the entries of the other senders.
local function last_applied(holders, sender)
  local senders = ' ' .. holders.senders
  local _, before = string.find(senders, ' ' .. sender, 1, true)
  if not before then return '', holders.senders end
  local last, after = string.match(senders, '^(%S*) ?()', before + 1)
  return last, string.sub(senders, 2, before - #sender) .. string.sub(senders, after)
end

local function record_applied(id, rule)
  local holders = Keys.holders[rule.field]
  local last, others = last_applied(holders, rule.sender)
  local _, count = string.gsub(others, ' ', ' ')
  if count >= SENDERS_MAX then others = string.match(others, ' (.*)$') end
  holders.senders, Keys.changed[rule.field] = others .. rule.sender .. (last > id and last or id) .. ' ', true
end

local function store_debounced(id, header, spec, body, state, before)
  if not Debounce.is_sooner and state ~= 'H' then
    local first_due = state == 'S' and redis.call('ZRANGE', scheduled, 0, 0, 'WITHSCORES')[2]
    if state == 'Q' then Debounce.is_sooner = before ~= 'Q'
    else Debounce.is_sooner = not first_due or tonumber(header.run_at) < tonumber(first_due) end
  end
  redis.call('HSET', defs, id, format_header(header) .. body)
  if spec.shared ~= '' then redis.call('HSET', concurrency, id, spec.shared) elseif before then redis.call('HDEL', concurrency, id) end
  place_in_state(id, header, state, before)
end

-- Gives the job `id` the new job's input and options. Returns false if a worker has claimed it.
local function replace(id, spec, body)
  local text = redis.call('HGET', run, id)
  -- The run of a job that was never claimed has no token.
  -- @guard redis-debounce-keeps-claimed-job
  if text and not string.find(text, '^Q|') then return false end
  local def = redis.call('HGET', defs, id)
  local header = parse_header(def)
  if not header then return false end
  local before, rule = waiting_state(id, header), spec.rule
  local at = math.min(now + rule.ms, rule.max_wait ~= '' and header.created + rule.max_wait or math.huge)
  unplace(id, header, text and parse_run(text))
  header.priority, header.deadline, header.run_at = spec.priority, spec.deadline, string.format('%.0f', at)
  -- steps/job_signal.lua sets this option when the job has signals, and the job keeps its signals.
  if string.find(def, '^[^\n]*\n[^\n]*\n{"resumed":true') then body = string.gsub(body, '\n{', '\n{"resumed":true,', 1) end
  redis.call('HSET', run, id, format_run(first_run(header)))
  store_debounced(id, header, spec, body, before == 'H' and 'H' or at > now and 'S' or 'Q', before)
  return true
end

-- Returns the job that takes the place of the new job `id`, or nil if the new job must be created.
function Debounce.absorb(id, spec, body)
  local rule = spec.rule
  local newest, holders = Keys.newest(rule), Keys.holders[rule.field]
  if not newest or rule.kind ~= 'd' then return newest end
  -- @guard redis-debounce-ignores-resend
  if rule.may_be_resent and last_applied(holders, rule.sender) >= id then return newest end
  if holders.follow_up == '' and holders.kind ~= 'd' or not replace(newest, spec, body) then return nil end
  record_applied(id, rule)
  return newest
end

-- Creates a debounced job, and returns its letter: q queued, s scheduled or f follow-up.
function Debounce.create(id, spec, body, sequence)
  local rule = spec.rule
  local state = Keys.holders[rule.field] and 'H' or tonumber(rule.ms) > 0 and 'S' or 'Q'
  local run_at = string.format('%.0f', now + rule.ms)
  local header = { created = now_text, sequence = sequence, priority = spec.priority, deadline = spec.deadline, run_at = run_at }
  store_debounced(id, header, spec, body, state, nil)
  if state == 'H' then count_follow_ups(1) end
  Keys.take(id, rule)
  record_applied(id, rule)
  return state == 'H' and 'f' or string.lower(state)
end
