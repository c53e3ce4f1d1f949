-- Claims from a queue that has limits, or for a worker that handles only some job types.
--
-- Running jobs are counted from the leases, so no ack can forget to free a slot. A job whose concurrency key is at its
-- limit is parked when a claim reaches it, and is read again only when its key has a free slot.
--
-- A parked job is a runnable job that a claim skipped and moved to `Key.parked`. A group is the parked jobs of one
-- concurrency key, or of one job type if the worker had no handler for them. The name of a type's group is its label.
-- The members of a group start with the digest (SHA-1) of its name.
--
-- A claim merges two lists by `Order`: the parked jobs that could now run, and a window at the front of the queue.
-- `pick` decides which of them to lease and which to park, and `update_parked` writes that decision.
--
-- `types` is the set of job types that the claim covers, or nil for all.
-- A queue that is fair, or has key pauses, overrides or rate limits, uses keyed_claim.lua instead.
--
-- Returns the claim function, and whether the queue counts as limited. Everything is defined inside this function,
-- because creating closures costs time that other queues should not pay.
local function limited_claims(limits_text)
  -- Defines `read_limits`, and the helpers for token buckets, labels and members of `Key.parked`.
--@include limits/read_limits limits/type_label limits/parked_member

  if limits_text and Limits.is_keyed(limits_text) then
--@include limits/keys/key_policy
    local limits, policy = read_limits(limits_text), read_key_policy()
    -- Defines `claim_keyed`, which reads `limits` and `policy`.
--@include limits/keys/keyed_claim
    -- A queue that is only fair does not count as limited, so that workers keep prefetching.
    return claim_keyed, limits.in_flight or limits.rate or limits.per_key or policy.rate or policy.has_state
  end

  -- Whether this claim parked the first job of some type, and whether it saw any job that is parked under a type.
  local has_new_label, has_label = false, false

  -- Records in `Key.concurrency_keys` the key or type label that a job is parked under, or restores the job's own key.
  local function set_parked_under(id, previous_group, group)
    if group == previous_group then return end
    if group then
      redis.call('HSET', Key.concurrency_keys, id, group)
    else
      redis.call('HDEL', Key.concurrency_keys, id)
    end
  end

  local function is_empty_label(group)
    if not is_label(group) then return false end
    local digest = redis.sha1hex(group)
    local range_end = '(' .. digest .. SortsAfter.DIGITS
    return not redis.call('ZRANGEBYLEX', Key.parked, '[' .. digest, range_end, 'LIMIT', 0, 1)[1]
  end

  -- Parks the jobs that the claim skipped, and removes the leased jobs from `Key.parked`.
  local function update_parked(claimable)
    local members, index_members, unparked_members, digest_by_group = {}, {}, {}, {}
    for _, job in ipairs(claimable.to_park) do
      local id = Order.id(job.order)
      if not digest_by_group[job.next_group] then
        has_new_label = is_empty_label(job.next_group) or has_new_label
        digest_by_group[job.next_group] = redis.sha1hex(job.next_group)
      end
      has_label = has_label or is_label(job.next_group)
      add_pair(members, 0, digest_by_group[job.next_group] .. job.order)
      if job.is_from_fifo then add_pair(index_members, Order.sequence(job.order), id) end
      unparked_members[#unparked_members + 1] = job.member
      set_parked_under(id, job.group, job.next_group)
    end
    for index = 1, #claimable.definitions do
      local job = claimable.picks[index]
      unparked_members[#unparked_members + 1] = job.member
      if job.restored_key ~= nil then set_parked_under(claimable.ids[index], job.group, job.restored_key) end
    end
    batch_write('ZADD', Key.parked, members)
    batch_write('ZADD', Key.waiting_index, index_members)
    batch_write('ZREM', Key.parked, unparked_members)
  end

  -- These bound the work of one claim.
  local DIGESTS_MAX = 100 -- groups visited
  local SCAN_MAX = 400 -- jobs in the window beyond those requested
  local PARKED_READ_MAX = 1000 -- parked jobs read
  local LOOKAHEAD = 20 -- extra jobs read per group, if the claim covers only some types

  -- Counts running jobs by the digest of their concurrency key. Jobs that this call completed still have their leases,
  -- and are not counted.
  local function count_running_by_digest()
    local is_completed, running_by_key = {}, {}
    for _, id in ipairs(completed_leases) do
      is_completed[id] = true
    end
    local ids = redis.call('ZRANGE', Key.leases, 0, redis.call('ZCARD', Key.leases))
    for index, key in ipairs(batch_read('HMGET', Key.concurrency_keys, ids)) do
      if key and not is_completed[ids[index]] then
        local digest = redis.sha1hex(key)
        running_by_key[digest] = (running_by_key[digest] or 0) + 1
      end
    end
    return running_by_key
  end

  -- Returns the digests that have parked jobs, starting after `cursor` and wrapping around, and the digest after which
  -- the next claim continues.
  local function parked_digests(cursor)
    local digests, start = {}, cursor == '' and '-' or '(' .. cursor .. SortsAfter.DIGITS
    local has_wrapped = cursor == ''
    while #digests < DIGESTS_MAX do
      local member = redis.call('ZRANGEBYLEX', Key.parked, start, '+', 'LIMIT', 0, 1)[1]
      local digest = member and Parked.digest(member)
      if not digest and not has_wrapped then
        has_wrapped, start = true, '-'
      elseif not digest or (cursor ~= '' and has_wrapped and digest > cursor) then
        return digests, ''
      else
        digests[#digests + 1] = digest
        start = '(' .. digest .. SortsAfter.DIGITS
      end
    end
    return digests, digests[#digests]
  end

  -- The last member of `Key.parked` that this claim has read for each digest.
  local last_read = {}

  -- Returns whether a job from the ready window would overtake a parked job with its key that this claim has not read.
  local function would_overtake(job, digest)
    local start = last_read[digest] and '(' .. last_read[digest] or '[' .. digest
    return redis.call('ZRANGEBYLEX', Key.parked, start, '(' .. digest .. job.order, 'LIMIT', 0, 1)[1] ~= nil
  end

  -- Returns the parked jobs that could run, in claim order: as many per key as the key has free slots, plus those of
  -- the claim's types. Also returns the next cursor, and whether more could run than were read.
  local function runnable_parked_jobs(limits, running_by_key, max_jobs)
    local digests, cursor = parked_digests(limits.parked_cursor)
    local candidates, is_truncated, group_quotas = {}, false, {}
    for _, digest in ipairs(digests) do
      local first_member =
        redis.call('ZRANGEBYLEX', Key.parked, '[' .. digest, '(' .. digest .. SortsAfter.DIGITS, 'LIMIT', 0, 1)[1]
      local group = parked_under(first_member)
      local free_slots = max_jobs
      if limits.per_key then free_slots = math.min(max_jobs, limits.per_key - (running_by_key[digest] or 0)) end
      has_label = has_label or is_label(group)
      if not (types and is_label(group)) then
        add_pair(group_quotas, digest, is_label(group) and max_jobs or free_slots)
      end
    end
    -- If any job is parked and the claim names its types, add the group of each type.
    for job_type in pairs(#digests > 0 and types or {}) do
      add_pair(group_quotas, redis.sha1hex(type_label(job_type)), max_jobs)
    end

    -- `group_quotas` now has pairs of a digest and the number of jobs that the group may start.
    local per_group_max = math.max(1, math.floor(PARKED_READ_MAX / math.max(1, #group_quotas / 2)))
    for index = 1, #group_quotas, 2 do
      local digest, free_slots = group_quotas[index], group_quotas[index + 1]
      is_truncated = is_truncated or free_slots > per_group_max
      if free_slots > 0 then
        -- The first jobs of a key may be of types that this worker does not handle.
        local requested_count = math.min(types and free_slots + LOOKAHEAD or free_slots, per_group_max)
        local members = redis.call(
          'ZRANGEBYLEX', Key.parked, '[' .. digest, '(' .. digest .. SortsAfter.DIGITS, 'LIMIT', 0, requested_count
        )
        last_read[digest] = members[#members]
        for _, member in ipairs(members) do
          candidates[#candidates + 1] = { order = Parked.order(member), member = member, group = parked_under(member) }
        end
      end
    end
    table.sort(candidates, function(a, b)
      return a.order < b.order
    end)
    return candidates, cursor, is_truncated
  end

  -- A claim for specific types must read the definitions of the jobs that it scans. These counters bound that work.
  local scanned_bytes, scanned_count = 0, 0

  -- Loads at least one definition into `list`, starting at `start`. Returns false if the script has read enough bytes.
  local function load_definitions(list, start, requested_count)
    if scanned_bytes >= BYTES_MAX then return false end
    local estimated_count = 4
    if scanned_count > 0 then
      local average_bytes = scanned_bytes / scanned_count + 1
      estimated_count = math.floor((BYTES_MAX - scanned_bytes) / average_bytes)
    end
    local ids, count = {}, math.max(1, math.min(requested_count, estimated_count, 200))
    for index = start, math.min(#list, start + count - 1) do
      ids[#ids + 1] = Order.id(list[index].order)
    end
    for offset, definition in ipairs(redis.call('HMGET', Key.definitions, unpack(ids))) do
      list[start + offset - 1].definition = definition
      scanned_bytes = scanned_bytes + (definition and #definition or 0)
    end
    scanned_count = scanned_count + #ids
    return true
  end

  -- Returns where a job must be parked: under its type if the claim does not cover that type, or under its key if the
  -- key is at its limit or has an earlier job. Returns nil if the job may run.
  local function group_to_park_under(job, running_by_key, per_key, has_unread_jobs)
    local definition, key = job.definition, job.group
    if definition and types then
      local job_type = parse_job_type(definition)
      if job_type and not types[job_type] then return type_label(job_type) end
    end
    if is_label(key) then
      key = definition and parse_concurrency_key(definition)
      job.restored_key = key or false
    end
    local digest = per_key and key and redis.sha1hex(key)
    if not digest then return nil end
    if (running_by_key[digest] or 0) >= per_key then return key end
    job.is_overtaking = has_unread_jobs and not job.member and would_overtake(job, digest)
    if job.is_overtaking then return key end
    running_by_key[digest] = (running_by_key[digest] or 0) + 1
  end

  -- Returns a window of runnable jobs in claim order, each with its concurrency key if it has one.
  local function ready_window(max_jobs, placeholder_count)
    local entries, scores, fifo_taken = first_waiting(max_jobs + SCAN_MAX, placeholder_count)
    local ids, window = {}, { fifo_taken = fifo_taken }
    for index, entry in ipairs(entries) do
      ids[index] = Entry.id(entry)
    end
    local keys = batch_read('HMGET', Key.concurrency_keys, ids)
    for index, entry in ipairs(entries) do
      window[index] = {
        order = priority_rank(scores[index] or 0) .. entry,
        is_from_fifo = not scores[index],
        group = keys[index] or nil,
      }
    end
    return window
  end

  -- Chooses up to `max_jobs` jobs among the runnable and the parked ones, and notes which jobs to park on the way.
  -- `scanned` is how much of the window was consumed up to that job.
  local function pick(limits, max_jobs, placeholder_count)
    local running_by_key = limits.per_key and count_running_by_digest() or {}
    local parked_jobs, cursor, is_truncated = runnable_parked_jobs(limits, running_by_key, max_jobs)
    local window = ready_window(max_jobs, placeholder_count)
    local picks, to_park, window_index, parked_index = {}, {}, 1, 1
    local read_ahead, has_unread_jobs = max_jobs, is_truncated or cursor ~= ''
    while #picks < max_jobs do
      local window_job, parked_job = window[window_index], parked_jobs[parked_index]
      local is_parked = parked_job and (not window_job or parked_job.order < window_job.order)
      -- Jobs beyond the window may come before the parked ones, so stop here.
      if not window_job and #window >= max_jobs + SCAN_MAX then break end
      local job = is_parked and parked_job or window_job
      if not job then break end
      if job.definition == nil and (types or is_label(job.group)) then
        local list, start = window, window_index
        if is_parked then
          list, start = parked_jobs, parked_index
        end
        if not load_definitions(list, start, read_ahead) then
          is_truncated = true
          break
        end
        read_ahead = read_ahead * 2
      end
      if is_parked then
        parked_index = parked_index + 1
      else
        window_index = window_index + 1
      end
      job.scanned = window_index - 1
      job.next_group = group_to_park_under(job, running_by_key, limits.per_key, has_unread_jobs)
      if not job.next_group then
        picks[#picks + 1] = job
      elseif not is_parked or job.next_group ~= job.group then
        to_park[#to_park + 1] = job
        -- More jobs with the same key may be parked behind this one.
        is_truncated = is_truncated or is_parked or job.is_overtaking
      end
    end
    return {
      picks = picks,
      to_park = to_park,
      scanned = window_index - 1,
      window = window,
      parked_cursor = cursor,
      is_truncated = is_truncated,
    }
  end

  -- Returns as many of the picked jobs as fit into one reply, in the form that `lease_jobs` takes. Writes nothing.
  local function read_picked(picked)
    local picks, scanned, ids, entries, may_have_run = picked.picks, picked.scanned, {}, {}, {}
    for index, job in ipairs(picks) do
      entries[index] = Order.entry(job.order)
      ids[index] = Order.id(job.order)
      may_have_run[index] = not job.is_from_fifo or nil
    end
    local definitions = types and {} or read_definitions(ids)
    -- A claim for specific types has loaded the definitions already. Other claims skip this loop.
    for index = 1, types and #picks or 0 do
      definitions[index] = picks[index].definition
    end
    if #definitions < #picks then scanned = picks[#definitions].scanned end
    local runs, ready_ids = previous_runs(ids, may_have_run, #definitions)
    local to_park, fifo_count = {}, 0
    for _, job in ipairs(picked.to_park) do
      if job.scanned <= scanned then to_park[#to_park + 1] = job end
    end
    for index = 1, scanned do
      if picked.window[index].is_from_fifo then fifo_count = fifo_count + 1 end
    end
    local from_fifo = scanned > 0 and (picked.window.fifo_taken[scanned] or scanned) or 0
    return {
      entries = entries,
      ids = ids,
      definitions = definitions,
      runs = runs,
      ready_ids = ready_ids,
      to_park = to_park,
      picks = picks,
      update_parked = update_parked,
      taken = { ready = scanned - fifo_count, fifo = from_fifo },
      placeholders_taken = from_fifo - fifo_count,
    }
  end

  -- Deletes the limit state of a queue that has no limits and no parked jobs left.
  local function delete_limit_state()
    redis.call('HDEL', Key.meta, Meta.LIMITS, Meta.START_BUCKET, Meta.PARKED_CURSOR)
    if redis.call('HEXISTS', Key.meta, Meta.ENQUEUE_RATE) == 0 then
      redis.call(
        'HDEL', Key.meta, Meta.THROTTLED_IN_FLIGHT, Meta.THROTTLED_RATE, Meta.THROTTLED_KEY, Meta.THROTTLED_ENQUEUE
      )
    end
  end

  -- Returns the `ThrottleCode` that explains why a claim got fewer jobs than it wanted, or ''.
  local function throttle_reason(limits, debt, outcome)
    if outcome.claimed >= outcome.wanted or not (outcome.has_ready or outcome.has_parked) then return '' end
    if outcome.claimed < math.min(outcome.slots, outcome.tokens) then
      return outcome.has_ready and '' or ThrottleCode.KEY
    end
    if outcome.slots <= outcome.tokens then return ThrottleCode.IN_FLIGHT end
    return ThrottleCode.RATE .. Format.integer(ms_until_token(limits.rate, debt))
  end

  -- Returns whether more jobs are parked that the same claim could get.
  local function is_more_parked(is_full)
    if not types or is_any_parked_by_key(DIGESTS_MAX) then return true end
    -- The groups of the claim's types are checked only if the claim got all the jobs that it asked for.
    for job_type in pairs(is_full and types or {}) do
      if not is_empty_label(type_label(job_type)) then return true end
    end
    return false
  end

  -- Returns the results of `lease_jobs`, whether repeating the claim could get more, the throttle reason, and flags.
  local function claim_limited(limits, requested_count, placeholder_count)
    local running = redis.call('ZCARD', Key.leases) - #completed_leases
    local slots = limits.in_flight and math.max(0, limits.in_flight - running) or math.huge
    local tokens = limits.rate and available_tokens(limits.rate, limits.debt) or math.huge
    local max_jobs, debt = math.min(requested_count, slots, tokens), limits.debt

    local ids, claimed_definitions, previous_records, retry_settings, is_truncated = {}, {}, {}, {}, false
    if max_jobs > 0 then
      local picked = pick(limits, max_jobs, placeholder_count)
      local claimable = read_picked(picked)
      is_truncated = picked.is_truncated or #claimable.definitions < #claimable.ids
      ids, claimed_definitions, previous_records, retry_settings = lease_jobs(claimable, placeholder_count)
      if picked.parked_cursor ~= limits.parked_cursor then
        redis.call('HSET', Key.meta, Meta.PARKED_CURSOR, picked.parked_cursor)
      end
    end
    if limits.rate and #ids > 0 then
      debt = debt + #ids * limits.rate.period_ms
      redis.call('HSET', Key.meta, Meta.START_BUCKET, format_bucket(debt))
    end

    local is_any_parked = redis.call('EXISTS', Key.parked) == 1
    local outcome = {
      wanted = requested_count,
      claimed = #ids,
      slots = slots,
      tokens = tokens,
      has_ready = redis.call('EXISTS', Key.fifo, Key.ready) > 0 or is_truncated,
      has_parked = is_any_parked and is_more_parked(#ids >= requested_count),
    }
    local throttle = throttle_reason(limits, debt, outcome)
    if throttle ~= '' then count_throttled(ThrottleText.code(throttle), 1) end
    -- Claims look at parked jobs only while the queue has this field.
    if is_any_parked and not limits_text then redis.call('HSET', Key.meta, Meta.LIMITS, Limits.NONE) end
    if limits_text and not (limits.in_flight or limits.rate or limits.per_key or is_any_parked) then
      delete_limit_state()
    end

    local has_more = false
    if #ids < math.min(slots, tokens) then
      has_more = outcome.has_ready or (#ids >= requested_count and outcome.has_parked)
    end
    local flags = (has_label and is_any_parked and ClaimFlag.HAS_PARKED_TYPES or '')
      .. (has_new_label and ClaimFlag.NEW_PARKED_TYPE or '')
    return ids, claimed_definitions, previous_records, retry_settings, has_more, throttle, flags
  end

  -- A queue whose only parked jobs wait for other workers does not count as limited.
  local limits = read_limits(limits_text or Limits.NONE)
  local is_limited = limits_text and (limits_text ~= Limits.NONE or is_any_parked_by_key(DIGESTS_MAX))
  local function claim(requested_count, placeholder_count)
    return claim_limited(limits, requested_count, placeholder_count)
  end
  return claim, is_limited
end
