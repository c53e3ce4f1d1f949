-- Claims from a queue that has limits, or for a worker that handles only some job types.
--
-- Running jobs are counted from the leases, so no ack can forget to free a slot. A job whose concurrency key is at its
-- limit is parked when a claim reaches it, and is read again only when its key has a free slot.
--
-- A parked job is a runnable job that a claim skipped and moved to `parked`. A group is the set of parked jobs under
-- one concurrency key, or under one type label if the worker had no handler for them (see type_label.lua). A job's
-- `order` is its member of `parked` without the group's digest. parked_member.lua lists the offsets in both.
--
-- Cost, with n jobs claimed, R running and K keys with parked jobs: O(R) to count if keys are limited, min(K,
-- DIGESTS_MAX) lookups, O(n) to lease, and at most SCAN_MAX jobs parked (a job is parked once each time its key fills
-- up). A claim that cannot read all runnable parked jobs also does one lookup for each job that it takes from the ready
-- window, so that no job overtakes a parked job with the same key.
--
-- A queue that is fair, or has key pauses, overrides or rate limits, uses keyed_claim.lua instead.
--
-- Everything is defined inside this function, because creating closures costs time that other queues should not pay.
local function limited_claims(limits_text)
--@include limits/read_limits
--@include limits/type_label
--@include limits/parked_member
  -- The suffix k marks a queue in keyed mode (see read_limits.lua).
  if limits_text and string.sub(limits_text, -1) == 'k' then
--@include limits/keys/key_policy
    local limits, policy = read_limits(limits_text), read_key_policy()
    -- A call that only acks needs just the check above, so the code of the claim is loaded when it is called.
    local function claim_keyed(requested_count, placeholder_count)
--@include limits/keys/keyed_claim
    end
    -- A queue that is only fair does not count as limited, so that workers keep prefetching.
    return claim_keyed, limits.in_flight or limits.rate or limits.per_key or policy.rate or policy.has_state
  end

  -- Whether this claim parked the first job of some type, and whether it saw any job that is parked under a type.
  local has_new_label, has_label = false, false

  -- Records in `concurrency` the key or type label that a job is parked under, or restores the job's own key.
  local function set_parked_under(id, previous_group, group)
    if group == previous_group then return end
    if group then
      redis.call('HSET', concurrency, id, group)
    else
      redis.call('HDEL', concurrency, id)
    end
  end

  local function is_empty_label(group)
    if not is_label(group) then return false end
    local digest = redis.sha1hex(group)
    -- A digit follows the digest in every member, and `:` sorts after every digit.
    return not redis.call('ZRANGEBYLEX', parked, '[' .. digest, '(' .. digest .. ':', 'LIMIT', 0, 1)[1]
  end

  local function update_parked(candidates)
    local members, aside_members, unparked_members, digest_by_group = {}, {}, {}, {}
    for _, job in ipairs(candidates.parks) do
      local id = string.sub(job.order, 38)
      if not digest_by_group[job.next_group] then
        has_new_label = is_empty_label(job.next_group) or has_new_label
        digest_by_group[job.next_group] = redis.sha1hex(job.next_group)
      end
      has_label = has_label or is_label(job.next_group)
      add(members, 0, digest_by_group[job.next_group] .. job.order)
      if job.is_from_fifo then add(aside_members, string.sub(job.order, 24, 37), id) end
      unparked_members[#unparked_members + 1] = job.member
      set_parked_under(id, job.group, job.next_group)
    end
    for index = 1, #candidates.definitions do
      local job = candidates.picks[index]
      unparked_members[#unparked_members + 1] = job.member
      if job.restored_key ~= nil then set_parked_under(candidates.ids[index], job.group, job.restored_key) end
    end
    write('ZADD', parked, members)
    write('ZADD', aside, aside_members)
    write('ZREM', parked, unparked_members)
  end

  local DIGESTS_MAX, SCAN_MAX, PARKED_READ_MAX, LOOKAHEAD = 100, 400, 1000, 20

  -- Counts running jobs by the digest of their concurrency key. Jobs that this call completed still have their leases,
  -- and are not counted.
  local function count_running_by_digest()
    local is_completed, running_by_key = {}, {}
    for _, id in ipairs(completed_leases) do
      is_completed[id] = true
    end
    local ids = redis.call('ZRANGE', leases, 0, redis.call('ZCARD', leases))
    for index, key in ipairs(read('HMGET', concurrency, ids)) do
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
    local digests, start = {}, cursor == '' and '-' or '(' .. cursor .. ':'
    local has_wrapped = cursor == ''
    while #digests < DIGESTS_MAX do
      local member = redis.call('ZRANGEBYLEX', parked, start, '+', 'LIMIT', 0, 1)[1]
      local digest = member and string.sub(member, 1, 40)
      if not digest and not has_wrapped then
        has_wrapped, start = true, '-'
      elseif not digest or (cursor ~= '' and has_wrapped and digest > cursor) then
        return digests, ''
      else
        digests[#digests + 1] = digest
        start = '(' .. digest .. ':'
      end
    end
    return digests, digests[#digests]
  end

  -- The last member of `parked` that this claim has read for each digest.
  local last_read = {}

  -- Returns whether a job from the ready window would overtake a parked job with its key that this claim has not read.
  local function would_overtake(job, digest)
    local start = last_read[digest] and '(' .. last_read[digest] or '[' .. digest
    return redis.call('ZRANGEBYLEX', parked, start, '(' .. digest .. job.order, 'LIMIT', 0, 1)[1] ~= nil
  end

  -- Returns the parked jobs that could run, in claim order: as many per key as the key has free slots, plus those of
  -- the claim's types. Also returns the next cursor, and whether more could run than were read.
  local function runnable_parked_jobs(limits, running_by_key, max_jobs)
    local digests, cursor = parked_digests(limits.after)
    local candidates, is_truncated, group_quotas = {}, false, {}
    for _, digest in ipairs(digests) do
      local first_member = redis.call('ZRANGEBYLEX', parked, '[' .. digest, '(' .. digest .. ':', 'LIMIT', 0, 1)[1]
      local group = parked_under(first_member)
      local free_slots = max_jobs
      if limits.per_key then free_slots = math.min(max_jobs, limits.per_key - (running_by_key[digest] or 0)) end
      has_label = has_label or is_label(group)
      if not (types and is_label(group)) then add(group_quotas, digest, is_label(group) and max_jobs or free_slots) end
    end
    for job_type in pairs(#digests > 0 and types or {}) do
      add(group_quotas, redis.sha1hex(type_label(job_type)), max_jobs)
    end
    local per_group_max = math.max(1, math.floor(PARKED_READ_MAX / math.max(1, #group_quotas / 2)))
    for index = 1, #group_quotas, 2 do
      local digest, free_slots = group_quotas[index], group_quotas[index + 1]
      is_truncated = is_truncated or free_slots > per_group_max
      if free_slots > 0 then
        -- The first jobs of a key may be of types that this worker does not handle.
        local requested_count = math.min(types and free_slots + LOOKAHEAD or free_slots, per_group_max)
        local members =
          redis.call('ZRANGEBYLEX', parked, '[' .. digest, '(' .. digest .. ':', 'LIMIT', 0, requested_count)
        last_read[digest] = members[#members]
        for _, member in ipairs(members) do
          candidates[#candidates + 1] =
            { order = string.sub(member, 41), member = member, group = parked_under(member) }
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
      ids[#ids + 1] = string.sub(list[index].order, 38)
    end
    for offset, def in ipairs(redis.call('HMGET', defs, unpack(ids))) do
      list[start + offset - 1].definition = def
      scanned_bytes = scanned_bytes + (def and #def or 0)
    end
    scanned_count = scanned_count + #ids
    return true
  end

  -- Returns where a job must be parked: under its type if the claim does not cover that type, or under its key if the
  -- key is at its limit or has an earlier job. Returns nil if the job may run.
  local function group_to_park_under(job, running_by_key, per_key, has_unread_jobs)
    local def, key = job.definition, job.group
    if def and types then
      local job_type = parse_job_type(def)
      if job_type and not types[job_type] then return type_label(job_type) end
    end
    if is_label(key) then
      key = def and parse_concurrency_key(def)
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
      ids[index] = string.sub(entry, 28)
    end
    local keys = read('HMGET', concurrency, ids)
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
    local unparked, cursor, is_truncated = runnable_parked_jobs(limits, running_by_key, max_jobs)
    local window = ready_window(max_jobs, placeholder_count)
    local picks, parks, window_index, parked_index = {}, {}, 1, 1
    local read_ahead, has_unread_jobs = max_jobs, is_truncated or cursor ~= ''
    while #picks < max_jobs do
      local window_job, parked_job = window[window_index], unparked[parked_index]
      local is_parked = parked_job and (not window_job or parked_job.order < window_job.order)
      -- Jobs beyond the window may come before the parked ones, so stop here.
      if not window_job and #window >= max_jobs + SCAN_MAX then break end
      local job = is_parked and parked_job or window_job
      if not job then break end
      if job.definition == nil and (types or is_label(job.group)) then
        local list, start = window, window_index
        if is_parked then
          list, start = unparked, parked_index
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
        parks[#parks + 1] = job
        -- More jobs with the same key may be parked behind this one.
        is_truncated = is_truncated or is_parked or job.is_overtaking
      end
    end
    return {
      picks = picks,
      parks = parks,
      scanned = window_index - 1,
      window = window,
      after = cursor,
      is_truncated = is_truncated,
    }
  end

  -- Returns as many of the picked jobs as fit into one reply, in the form that `lease_jobs` takes. Writes nothing.
  local function read_picked(picked)
    local picks, scanned, ids, entries, may_have_run = picked.picks, picked.scanned, {}, {}, {}
    for index, job in ipairs(picks) do
      entries[index] = string.sub(job.order, 11)
      ids[index] = string.sub(job.order, 38)
      may_have_run[index] = not job.is_from_fifo or nil
    end
    local definitions = types and {} or read_definitions(ids)
    for index = 1, types and #picks or 0 do
      definitions[index] = picks[index].definition
    end
    if #definitions < #picks then scanned = picks[#definitions].scanned end
    local runs, ready_ids = previous_runs(ids, may_have_run, #definitions)
    local parks, fifo_count = {}, 0
    for _, job in ipairs(picked.parks) do
      if job.scanned <= scanned then parks[#parks + 1] = job end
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
      parks = parks,
      picks = picks,
      update_parked = update_parked,
      taken = { scanned - fifo_count, from_fifo },
      skipped = from_fifo - fifo_count,
    }
  end

  -- Deletes the limit state of a queue that has no limits and no parked jobs left.
  local function delete_limit_state()
    redis.call('HDEL', meta, 'limits', 'starts', 'parked_after')
    if redis.call('HEXISTS', meta, 'gate') == 0 then
      redis.call('HDEL', meta, 'held_I', 'held_R', 'held_K', 'held_E')
    end
  end

  -- Returns why a claim got fewer jobs than it wanted: I (max in flight), K (key limit), R (rate limit) followed by the
  -- milliseconds until the next start, or ''.
  local function throttle_reason(limits, debt, outcome)
    if outcome.claimed >= outcome.wanted or not (outcome.has_ready or outcome.has_parked) then return '' end
    if outcome.claimed < math.min(outcome.slots, outcome.tokens) then return outcome.has_ready and '' or 'K' end
    if outcome.slots <= outcome.tokens then return 'I' end
    return 'R' .. string.format('%.0f', ms_until_token(limits.rate, debt))
  end

  -- Returns whether more jobs are parked that the same claim could get.
  local function is_more_parked(is_full)
    if not types or is_any_parked_by_key(DIGESTS_MAX) then return true end
    for job_type in pairs(is_full and types or {}) do
      if not is_empty_label(type_label(job_type)) then return true end
    end
    return false
  end

  -- Returns the same values as `lease_jobs`, then whether repeating the claim could get more, the throttle reason, and
  -- flags: t (jobs for other workers are parked) and a (the first job of some type was parked).
  local function claim_limited(limits, requested_count, placeholder_count)
    local running = redis.call('ZCARD', leases) - #completed_leases
    local slots = limits.in_flight and math.max(0, limits.in_flight - running) or math.huge
    local tokens = limits.rate and available_tokens(limits.rate, limits.debt) or math.huge
    local max_jobs, debt = math.min(requested_count, slots, tokens), limits.debt
    local ids, claimed_definitions, previous_run_texts, retry_terms, is_truncated = {}, {}, {}, {}, false
    if max_jobs > 0 then
      local picked = pick(limits, max_jobs, placeholder_count)
      local candidates = read_picked(picked)
      is_truncated = picked.is_truncated or #candidates.definitions < #candidates.ids
      ids, claimed_definitions, previous_run_texts, retry_terms = lease_jobs(candidates, placeholder_count)
      if picked.after ~= limits.after then redis.call('HSET', meta, 'parked_after', picked.after) end
    end
    if limits.rate and #ids > 0 then
      debt = debt + #ids * limits.rate.per
      redis.call('HSET', meta, 'starts', format_bucket(debt))
    end
    local is_any_parked = redis.call('EXISTS', parked) == 1
    local outcome = {
      wanted = requested_count,
      claimed = #ids,
      slots = slots,
      tokens = tokens,
      has_ready = redis.call('EXISTS', fifo, ready) > 0 or is_truncated,
      has_parked = is_any_parked and is_more_parked(#ids >= requested_count),
    }
    local throttle = throttle_reason(limits, debt, outcome)
    if throttle ~= '' then count_throttled(string.sub(throttle, 1, 1), 1) end
    if is_any_parked and not limits_text then redis.call('HSET', meta, 'limits', BLANK_LIMITS) end
    if limits_text and not (limits.in_flight or limits.rate or limits.per_key or is_any_parked) then
      delete_limit_state()
    end
    local has_more = false
    if #ids < math.min(slots, tokens) then
      has_more = outcome.has_ready or (#ids >= requested_count and outcome.has_parked)
    end
    local flags = (has_label and is_any_parked and 't' or '') .. (has_new_label and 'a' or '')
    return ids, claimed_definitions, previous_run_texts, retry_terms, has_more, throttle, flags
  end

  -- A queue whose only parked jobs wait for other workers does not count as limited.
  local limits = read_limits(limits_text or BLANK_LIMITS)
  local is_limited = limits_text and (limits_text ~= BLANK_LIMITS or is_any_parked_by_key(DIGESTS_MAX))
  return function(requested_count, placeholder_count)
    return claim_limited(limits, requested_count, placeholder_count)
  end,
    is_limited
end
