-- Claims from a queue in keyed mode. A queue enters keyed mode when it is fair, or when its concurrency keys have rate
-- limits, overrides or pauses. The cost depends on the number of jobs that are claimed, and on the number of running
-- jobs if keys have concurrency limits. It depends neither on the backlog nor on the number of keys: a key that is
-- paused or rate limited is not read again until its time has come.
--
-- limited_claim.lua provides `limits` and `policy`, and the results are those of its `claim_limited`. The helpers are
-- defined inside the function, so that a call that only acks does not pay for them.
--
-- Parked jobs are runnable jobs that wait in `Key.parked`, grouped by the digest (SHA-1) of their concurrency key. Jobs
-- that a worker had no handler for are grouped by a label for their type instead. `placeholder_count` is the number of
-- entries that removed jobs have left in `Key.fifo`.
local function claim_keyed(requested_count, placeholder_count)
  -- Bounds of one claim: extra jobs or keys scanned, jobs or keys indexed, and outdated keys removed.
  local SCAN_MAX, INDEX_MAX, OUTDATED_MAX = 250, 200, 10
  -- Defines `restore_labels`, `pick_fair`, `pick_ordered` and the indexing functions. They read SCAN_MAX.
--@include limits/keys/restore_labels limits/keys/fair_pick limits/keys/ordered_pick

  -- Chooses jobs without writing anything. The pick gets `is_truncated` if it stopped at a bound.
  local function pick_within(max_jobs, scan_size, placeholder_count)
    local pick = {
      max_jobs = max_jobs,
      count = 0,
      bytes = 0,
      entries = {},
      ids = {},
      may_have_run = {},
      unparked_members = {}, -- to remove from `Key.parked`
      unhandled = {}, -- jobs to park, because the claim does not cover their type
      changed_keys = {}, -- tenants whose state must be saved
      taken = { ready = 0, fifo = 0 },
      placeholders_taken = 0,
    }
    pick.write_order = (policy.is_fair and pick_fair or pick_ordered)(policy, pick, scan_size, placeholder_count)
    return pick
  end

  -- Picks as many jobs as fit into one reply, in the form that `lease_jobs` takes. Usually the first keys or jobs fill
  -- the claim, so a longer scan is only the second try. Each running job can account for one key that is skipped.
  local function pick_jobs(max_jobs, running, placeholder_count)
    local scan_size = max_jobs + 1 + (policy.per_key and running or 0)
    local pick = pick_within(max_jobs, scan_size, placeholder_count)
    if pick.is_truncated and pick.count < max_jobs and #pick.unhandled < SCAN_MAX and pick.bytes < BYTES_MAX then
      scan_size = max_jobs + SCAN_MAX + running
      pick = pick_within(max_jobs, scan_size, placeholder_count)
    end
    local definitions = read_definitions(pick.ids)
    if #definitions < pick.count then
      pick = pick_within(#definitions, scan_size, placeholder_count)
      pick.is_truncated = true
    end
    pick.definitions = definitions
    pick.runs, pick.ready_ids = previous_runs(pick.ids, pick.may_have_run, pick.count)
    return pick
  end

  -- Writes what the pick changed, apart from the leases.
  local function write_pick(pick)
    local members, labelled, is_type_listed = {}, {}, {}
    for _, job in ipairs(pick.unhandled) do
      local group = type_label(job.type) .. (policy.is_fair and TypeLabel.KEY_SEPARATOR .. job.key or '')
      if not is_type_listed[job.type] then
        local is_new_label = add_label(policy, job.type)
        if is_new_label then pick.has_new_label = true end
      end
      is_type_listed[job.type] = true
      add_pair(members, '0', Parked.digest(parked_member(group, 0, '')) .. job.order)
      add_pair(labelled, Order.id(job.order), group)
    end
    batch_write('ZREM', Key.parked, pick.unparked_members)
    batch_write('ZADD', Key.parked, members)
    batch_write('HSET', Key.concurrency_keys, labelled)
    save_keys(policy, pick.changed_keys)
    pick.write_order()
  end

  -- Returns the throttle reason if a key's limit or pause blocks a job, with the milliseconds until the first blocked
  -- key may start one if that is known. Otherwise returns ''.
  local function key_throttle()
    if redis.call('EXISTS', Key.parked) == 0 then return '' end
    for tries = 1, OUTDATED_MAX do
      local first_blocked =
        redis.call('ZRANGEBYSCORE', Key.key_order, KeyOrder.BLOCKED, '+inf', 'WITHSCORES', 'LIMIT', 0, 1)
      if not first_blocked[1] then break end
      if tries == OUTDATED_MAX or first_parked(KeyMember.digest(first_blocked[1])) then
        local unblocks_at = first_blocked[2] - time_score(policy, 0)
        return unblocks_at >= Time.FOREVER and ThrottleCode.KEY
          or string.format(ThrottleCode.KEY .. '%.0f', math.max(0, unblocks_at - now))
      end
      redis.call('ZREM', Key.key_order, first_blocked[1])
    end
    return redis.call('EXISTS', Key.key_order) == 1 and ThrottleCode.KEY or ''
  end

  check_permissions(Key.meta, MOVE_COMMANDS)
  local running = redis.call('ZCARD', Key.leases) - #completed_leases
  local slots = limits.in_flight and math.max(0, limits.in_flight - running) or math.huge
  local tokens = limits.rate and available_tokens(limits.rate, limits.debt) or math.huge
  local max_jobs = math.min(requested_count, slots, tokens)
  local ids, definitions, previous_records, retry_settings, pick, has_unread = {}, {}, {}, {}, {}, false

  -- Indexing continues while the queue's limits allow no start, so that every key has its turn when they allow one
  -- again.
  if requested_count > 0 then
    policy.is_indexing = index_keys(policy, INDEX_MAX)
    if policy.is_fair and redis.call('EXISTS', Key.fifo, Key.ready) > 0 then
      index_runnable(policy, INDEX_MAX, placeholder_count)
      has_unread = redis.call('EXISTS', Key.fifo, Key.ready) > 0
      -- Due jobs arrive in `Key.ready`. A long `Key.fifo` is no reason to wait, because only new jobs without a key go
      -- there.
      -- @guard redis-fair-claim-indexes-all-due-jobs-first
      if has_unread and redis.call('EXISTS', Key.ready) == 1 then has_due_backlog = true end
      -- Claim nothing yet, and report that there is more.
      if has_due_backlog and waits_for_due_backlog then return {}, {}, {}, {}, true, '', '' end
    end
  end

  if max_jobs > 0 then
    local has_labelled, has_restored = false, false
    if policy.labels ~= '' then
      has_labelled, has_restored = restore_labels(policy, max_jobs, { is_catching_up = false })
    end
    if policy.is_fair then placeholder_count = 0 end
    pick = pick_jobs(max_jobs, running, placeholder_count)
    pick.update_parked = write_pick
    ids, definitions, previous_records, retry_settings = lease_jobs(pick, placeholder_count)
    -- The restored jobs belonged to blocked keys, so the next claim needs more of them.
    if has_labelled and has_restored and #ids < max_jobs then
      restore_labels(policy, SCAN_MAX, { is_catching_up = true })
    end
    has_unread = has_unread or has_labelled or policy.is_indexing or pick.is_truncated or #ids < pick.count
  end
  if limits.rate and #ids > 0 then
    limits.debt = limits.debt + #ids * limits.rate.period_ms
    redis.call('HSET', Key.meta, Meta.START_BUCKET, format_bucket(limits.debt))
  end

  -- Work out whether another claim could get more jobs, and otherwise which limit prevents it.
  local has_waiting = has_unread
    or redis.call('EXISTS', Key.fifo, Key.ready) > 0
    or redis.call('EXISTS', Key.parked, Key.key_order) == 2
    or (max_jobs == 0 and policy.labels ~= '')
  local has_more, throttle = false, ''
  if #ids >= requested_count then
    has_more = has_waiting and #ids < math.min(slots, tokens)
  elseif #ids < max_jobs then
    has_more = has_unread
    if not has_unread then throttle = key_throttle() end
  elseif has_waiting and slots <= tokens then
    throttle = ThrottleCode.IN_FLIGHT
  elseif has_waiting then
    throttle = string.format(ThrottleCode.RATE .. '%.0f', ms_until_token(limits.rate, limits.debt))
  end
  if throttle ~= '' then count_throttled(ThrottleText.code(throttle), 1) end
  leave_keyed_mode(policy)
  local flags = (policy.labels ~= '' and ClaimFlag.HAS_PARKED_TYPES or '')
    .. (pick.has_new_label and ClaimFlag.NEW_PARKED_TYPE or '')
  return ids, definitions, previous_records, retry_settings, has_more, throttle, flags
end
