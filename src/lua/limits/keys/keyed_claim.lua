-- Claims from a queue in keyed mode (see key_policy.lua). The cost depends on the number of jobs that are claimed, and
-- on the number of running jobs if keys have concurrency limits. It depends neither on the backlog nor on the number of
-- keys: a key that is paused or rate limited is not read again until its time has come.
local SCAN_MAX, INDEX_MAX, OUTDATED_MAX = 250, 200, 10
--@include limits/keys/restore_labels
--@include limits/keys/fair_pick
--@include limits/keys/ordered_pick
local limits, policy = read_limits(limits_text), read_key_policy()

local function pick_within(allowed, size, removed)
  local pick = {
    allowed = allowed, count = 0, bytes = 0, entries = {}, ids = {}, may_have_run = {}, gone = {}, unhandled = {}, changed = {},
    taken = { 0, 0 }, skipped = 0,
  }
  pick.write_order = (policy.is_fair and pick_fair or pick_ordered)(policy, pick, size, removed)
  return pick
end

-- Picks as many jobs as fit into one reply, in the form that `lease_jobs` takes. Usually the first keys or jobs fill
-- the claim, so a longer scan is only the second try. Each running job can account for one key that is skipped.
local function pick_jobs(allowed, running, removed)
  local size = allowed + 1 + (policy.per_key and running or 0)
  local pick = pick_within(allowed, size, removed)
  if pick.is_truncated and pick.count < allowed and #pick.unhandled < SCAN_MAX and pick.bytes < BYTES_MAX then
    size = allowed + SCAN_MAX + running
    pick = pick_within(allowed, size, removed)
  end
  local definitions = read_definitions(pick.ids)
  if #definitions < pick.count then
    pick = pick_within(#definitions, size, removed)
    pick.is_truncated = true
  end
  pick.definitions = definitions
  pick.runs, pick.ready_ids = previous_runs(pick.ids, pick.may_have_run, pick.count)
  return pick
end

local function write_pick(pick)
  local members, labelled, seen = {}, {}, {}
  for _, job in ipairs(pick.unhandled) do
    local place = label_of(job.type) .. (policy.is_fair and '\2' .. job.key or '')
    if not seen[job.type] then pick.has_new_label = add_label(policy, job.type) or pick.has_new_label end
    seen[job.type] = true
    add(members, '0', string.sub(parked_member(place, 0, ''), 1, 40) .. job.order)
    add(labelled, string.sub(job.order, 38), place)
  end
  write('ZREM', parked, pick.gone)
  write('ZADD', parked, members)
  write('HSET', concurrency, labelled)
  save_keys(policy, pick.changed)
  pick.write_order()
end

-- Returns K if a key's limit or pause holds back a job, followed by the milliseconds until the first blocked key may
-- start one if that is known. Otherwise returns ''.
local function key_throttle()
  if redis.call('EXISTS', parked) == 0 then return '' end
  for tries = 1, OUTDATED_MAX do
    local first = redis.call('ZRANGEBYSCORE', key_order, BLOCKED, '+inf', 'WITHSCORES', 'LIMIT', 0, 1)
    if not first[1] then break end
    if tries == OUTDATED_MAX or first_parked(string.sub(first[1], 1, 40)) then
      local at = first[2] - time_score(policy, 0)
      return at >= FOREVER and 'K' or string.format('K%.0f', math.max(0, at - now))
    end
    redis.call('ZREM', key_order, first[1])
  end
  return redis.call('EXISTS', key_order) == 1 and 'K' or ''
end

-- Returns the same values as `claim_limited`.
local function claim_keyed(wanted, removed)
  check_permissions(meta, MOVE_COMMANDS)
  local running = redis.call('ZCARD', leases) - #completed_leases
  local slots = limits.in_flight and math.max(0, limits.in_flight - running) or math.huge
  local tokens = limits.rate and available_tokens(limits.rate, limits.debt) or math.huge
  local allowed = math.min(wanted, slots, tokens)
  local ids, definitions, before, retry_terms, pick, has_unread = {}, {}, {}, {}, {}, false
  if allowed > 0 then
    policy.is_indexing = index_keys(policy, INDEX_MAX)
    if policy.is_fair and redis.call('EXISTS', fifo, ready) > 0 then
      index_runnable(policy, INDEX_MAX, removed)
      has_unread = redis.call('EXISTS', fifo, ready) > 0
    end
    local has_labelled, has_restored = false, false
    if policy.labels ~= '' then has_labelled, has_restored = restore_labels(policy, allowed, false) end
    if policy.is_fair then removed = 0 end
    pick = pick_jobs(allowed, running, removed)
    pick.update_parked = write_pick
    ids, definitions, before, retry_terms = lease_jobs(pick, removed)
    -- The restored jobs belonged to blocked keys, so the next claim needs more of them.
    if has_labelled and has_restored and #ids < allowed then restore_labels(policy, SCAN_MAX, true) end
    has_unread = has_unread or has_labelled or policy.is_indexing or pick.is_truncated or #ids < pick.count
  end
  if limits.rate and #ids > 0 then
    limits.debt = limits.debt + #ids * limits.rate.per
    redis.call('HSET', meta, 'starts', format_bucket(limits.debt))
  end
  local has_waiting = has_unread or redis.call('EXISTS', fifo, ready) > 0 or redis.call('EXISTS', parked, key_order) == 2
    or (allowed == 0 and policy.labels ~= '')
  local more, throttle = false, ''
  if #ids >= wanted then more = has_waiting and #ids < math.min(slots, tokens)
  elseif #ids < allowed then more, throttle = has_unread, has_unread and '' or key_throttle()
  elseif has_waiting then throttle = slots <= tokens and 'I' or string.format('R%.0f', ms_until_token(limits.rate, limits.debt)) end
  if throttle ~= '' then count_throttled(string.sub(throttle, 1, 1), 1) end
  leave_keyed_mode(policy)
  return ids, definitions, before, retry_terms, more, throttle, (policy.labels ~= '' and 't' or '') .. (pick.has_new_label and 'a' or '')
end

-- A queue that is only fair does not count as limited, so that workers keep prefetching.
return claim_keyed, limits.in_flight or limits.rate or limits.per_key or policy.rate or policy.has_state
