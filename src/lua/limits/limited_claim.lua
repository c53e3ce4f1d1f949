-- Claims from a queue that has limits, or for a worker that handles only some job types.
--
-- Running jobs are counted from the leases, so no ack can forget to free a slot. A job whose concurrency key is at its
-- limit is parked when a claim reaches it, and is read again only when its key has a free slot.
--
-- Cost, with n jobs claimed, R running and K keys with parked jobs: O(R) to count if keys are limited, min(K,
-- DIGESTS_MAX) lookups, O(n) to lease, and at most SCAN_MAX jobs parked (a job is parked once each time its key fills
-- up).
--
-- A queue that is fair, or has key pauses, overrides or rate limits, uses keyed_claim.lua instead.
--
-- Everything is defined inside this function, because creating closures costs time that other queues should not pay.
local function limited_claims(limits_text)
--@include limits/read_limits
--@include limits/type_label
--@include limits/parked_member
  if limits_text and string.sub(limits_text, -1) == 'k' then
--@include limits/keys/keyed_claim
  end

  -- Whether this claim parked the first job of some type, and whether it saw any job that is parked under a type.
  local has_new_label, has_label = false, false

  -- Records in `concurrency` the key or type label that a job is parked under, or restores the job's own key.
  local function set_parked_under(id, before, place)
    if place == before then return end
    if place then redis.call('HSET', concurrency, id, place) else redis.call('HDEL', concurrency, id) end
  end

  local function is_empty_label(place)
    if not is_label(place) then return false end
    local digest = redis.sha1hex(place)
    return not redis.call('ZRANGEBYLEX', parked, '[' .. digest, '(' .. digest .. ':', 'LIMIT', 0, 1)[1]
  end

  local function update_parked(found)
    local members, index_members, gone, seen = {}, {}, {}, {}
    for _, each in ipairs(found.parks) do
      local id = string.sub(each.order, 38)
      if not seen[each.to] then has_new_label = is_empty_label(each.to) or has_new_label end
      has_label = has_label or is_label(each.to)
      seen[each.to] = seen[each.to] or redis.sha1hex(each.to)
      add(members, 0, seen[each.to] .. each.order)
      if each.is_fresh then add(index_members, string.sub(each.order, 24, 37), id) end
      gone[#gone + 1] = each.member
      set_parked_under(id, each.place, each.to)
    end
    for index = 1, #found.definitions do
      local each = found.picks[index]
      gone[#gone + 1] = each.member
      if each.own ~= nil then set_parked_under(found.ids[index], each.place, each.own) end
    end
    write('ZADD', parked, members)
    write('ZADD', aside, index_members)
    write('ZREM', parked, gone)
  end

  local DIGESTS_MAX, SCAN_MAX, PARKED_READ_MAX, LOOKAHEAD = 100, 400, 1000, 20

  -- Counts running jobs by the digest of their concurrency key. Jobs that this call completed still have their leases,
  -- and are not counted.
  local function count_running_by_digest()
    local done, running_by_key = {}, {}
    for _, id in ipairs(completed_leases) do done[id] = true end
    local ids = redis.call('ZRANGE', leases, 0, redis.call('ZCARD', leases))
    for index, key in ipairs(read('HMGET', concurrency, ids)) do
      if key and not done[ids[index]] then
        local digest = redis.sha1hex(key)
        running_by_key[digest] = (running_by_key[digest] or 0) + 1
      end
    end
    return running_by_key
  end

  -- Returns the digests that have parked jobs, starting after `after` and wrapping around, and the digest after which
  -- the next claim continues.
  local function parked_digests(after)
    local digests, from = {}, after == '' and '-' or '(' .. after .. ':'
    local has_wrapped = after == ''
    while #digests < DIGESTS_MAX do
      local member = redis.call('ZRANGEBYLEX', parked, from, '+', 'LIMIT', 0, 1)[1]
      local digest = member and string.sub(member, 1, 40)
      if not digest and not has_wrapped then
        has_wrapped, from = true, '-'
      elseif not digest or (after ~= '' and has_wrapped and digest > after) then
        return digests, ''
      else
        digests[#digests + 1] = digest
        from = '(' .. digest .. ':'
      end
    end
    return digests, digests[#digests]
  end

  -- Returns the parked jobs that could run, in claim order: as many per key as the key has free slots, plus those of
  -- the claim's types. Also returns the next cursor, and whether more could run than were read.
  local function free_parked(limits, running_by_key, allowed)
    local digests, after = parked_digests(limits.after)
    local found, is_truncated, places = {}, false, {}
    for _, digest in ipairs(digests) do
      local place = parked_under(redis.call('ZRANGEBYLEX', parked, '[' .. digest, '(' .. digest .. ':', 'LIMIT', 0, 1)[1])
      local free = math.min(allowed, (limits.per_key or allowed) - (limits.per_key and running_by_key[digest] or 0))
      has_label = has_label or is_label(place)
      if not (types and is_label(place)) then add(places, digest, is_label(place) and allowed or free) end
    end
    for type_ in pairs(#digests > 0 and types or {}) do add(places, redis.sha1hex(label_of(type_)), allowed) end
    local most = math.max(1, math.floor(PARKED_READ_MAX / math.max(1, #places / 2)))
    for index = 1, #places, 2 do
      local digest, free = places[index], places[index + 1]
      is_truncated = is_truncated or free > most
      if free > 0 then
        -- The first jobs of a key may be of types that this worker does not handle.
        local wanted = math.min(types and free + LOOKAHEAD or free, most)
        local members = redis.call('ZRANGEBYLEX', parked, '[' .. digest, '(' .. digest .. ':', 'LIMIT', 0, wanted)
        for _, member in ipairs(members) do
          found[#found + 1] = { order = string.sub(member, 41), member = member, place = parked_under(member) }
        end
      end
    end
    table.sort(found, function(a, b) return a.order < b.order end)
    return found, after, is_truncated
  end

  -- A claim for specific types must read the definitions of the jobs that it scans. These counters bound that work.
  local scanned_bytes, scanned_count = 0, 0

  -- Loads at least one definition into `list`, starting at `from`. Returns false if the script has read enough bytes.
  local function load_definitions(list, from, wanted)
    if scanned_bytes >= BYTES_MAX then return false end
    local likely = scanned_count == 0 and 4 or math.floor((BYTES_MAX - scanned_bytes) / (scanned_bytes / scanned_count + 1))
    local ids = {}
    for index = from, math.min(#list, from + math.max(1, math.min(wanted, likely, 200)) - 1) do
      ids[#ids + 1] = string.sub(list[index].order, 38)
    end
    for offset, def in ipairs(redis.call('HMGET', defs, unpack(ids))) do
      list[from + offset - 1].definition = def
      scanned_bytes = scanned_bytes + (def and #def or 0)
    end
    scanned_count = scanned_count + #ids
    return true
  end

  -- Returns where a job must be parked: under its type if the claim does not cover that type, or under its key if the
  -- key is at its limit. Returns nil if the job may run.
  local function parking_label(each, running_by_key, per_key)
    local def, key = each.definition, each.place
    if def and types then
      local type_ = type_in(def)
      if type_ and not types[type_] then return label_of(type_) end
    end
    if is_label(key) then
      key = def and own_key(def)
      each.own = key or false
    end
    local digest = per_key and key and redis.sha1hex(key)
    if not digest then return nil end
    if (running_by_key[digest] or 0) >= per_key then return key end
    running_by_key[digest] = (running_by_key[digest] or 0) + 1
  end

  -- Returns a window of runnable jobs in claim order, each with its concurrency key if it has one.
  local function ready_window(allowed, removed)
    local entries, scores, fifo_taken = first_waiting(allowed + SCAN_MAX, removed)
    local ids, window = {}, { fifo_taken = fifo_taken }
    for index, entry in ipairs(entries) do ids[index] = string.sub(entry, 28) end
    local keys = read('HMGET', concurrency, ids)
    for index, entry in ipairs(entries) do
      window[index] = {
        order = rank_of(scores[index] or 0) .. entry, is_fresh = not scores[index],
        place = keys[index] or nil,
      }
    end
    return window
  end

  -- Chooses up to `allowed` jobs among the runnable and the parked ones, and notes which jobs to park on the way.
  -- `scanned` is how much of the window was consumed up to that job.
  local function pick(limits, allowed, removed)
    local running_by_key = limits.per_key and count_running_by_digest() or {}
    local unparked, after, is_truncated = free_parked(limits, running_by_key, allowed)
    local window = ready_window(allowed, removed)
    local picks, parks, w, a = {}, {}, 1, 1
    local step = allowed
    while #picks < allowed do
      local first, other = window[w], unparked[a]
      local is_parked = other and (not first or other.order < first.order)
      -- Jobs beyond the window may come before the parked ones, so stop here.
      if not first and #window >= allowed + SCAN_MAX then break end
      local each = is_parked and other or first
      if not each then break end
      if each.definition == nil and (types or is_label(each.place)) then
        if not load_definitions(is_parked and unparked or window, is_parked and a or w, step) then
          is_truncated = true
          break
        end
        step = step * 2
      end
      if is_parked then a = a + 1 else w = w + 1 end
      each.scanned = w - 1
      each.to = parking_label(each, running_by_key, limits.per_key)
      if not each.to then picks[#picks + 1] = each
      elseif not is_parked or each.to ~= each.place then
        parks[#parks + 1] = each
        -- More jobs with the same key may be parked behind this one.
        is_truncated = is_truncated or is_parked
      end
    end
    return { picks = picks, parks = parks, scanned = w - 1, window = window, after = after, is_truncated = is_truncated }
  end

  -- Returns as many of the picked jobs as fit into one reply, in the form that `lease_jobs` takes. Writes nothing.
  local function read_picked(picked)
    local picks, scanned, ids, entries, may_have_run = picked.picks, picked.scanned, {}, {}, {}
    for index, each in ipairs(picks) do
      entries[index] = string.sub(each.order, 11)
      ids[index] = string.sub(each.order, 38)
      may_have_run[index] = not each.is_fresh or nil
    end
    local definitions = types and {} or read_definitions(ids)
    for index = 1, types and #picks or 0 do definitions[index] = picks[index].definition end
    if #definitions < #picks then scanned = picks[#definitions].scanned end
    local runs, ready_ids = previous_runs(ids, may_have_run, #definitions)
    local parks, fresh = {}, 0
    for _, each in ipairs(picked.parks) do
      if each.scanned <= scanned then parks[#parks + 1] = each end
    end
    for index = 1, scanned do
      if picked.window[index].is_fresh then fresh = fresh + 1 end
    end
    local from_fifo = scanned > 0 and (picked.window.fifo_taken[scanned] or scanned) or 0
    return {
      entries = entries, ids = ids, definitions = definitions, runs = runs, ready_ids = ready_ids, parks = parks, picks = picks,
      update_parked = update_parked,
      taken = { scanned - fresh, from_fifo }, skipped = from_fifo - fresh,
    }
  end

  -- Deletes the limit state of a queue that has no limits and no parked jobs left.
  local function delete_limit_state()
    redis.call('HDEL', meta, 'limits', 'starts', 'parked_after')
    if redis.call('HEXISTS', meta, 'gate') == 0 then redis.call('HDEL', meta, 'held_I', 'held_R', 'held_K', 'held_E') end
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
    if not types or is_any_keyed(DIGESTS_MAX) then return true end
    for type_ in pairs(is_full and types or {}) do
      if not is_empty_label(label_of(type_)) then return true end
    end
    return false
  end

  -- Returns the same values as `lease_jobs`, then whether repeating the claim could get more, the throttle reason, and
  -- flags: t (jobs for other workers are parked) and a (the first job of some type was parked).
  local function claim_limited(limits, wanted, removed)
    local running = redis.call('ZCARD', leases) - #completed_leases
    local slots = limits.in_flight and math.max(0, limits.in_flight - running) or math.huge
    local tokens = limits.rate and available_tokens(limits.rate, limits.debt) or math.huge
    local allowed, debt = math.min(wanted, slots, tokens), limits.debt
    local ids, claimed_definitions, before, retry_terms, is_truncated = {}, {}, {}, {}, false
    if allowed > 0 then
      local picked = pick(limits, allowed, removed)
      local found = read_picked(picked)
      is_truncated = picked.is_truncated or #found.definitions < #found.ids
      ids, claimed_definitions, before, retry_terms = lease_jobs(found, removed)
      if picked.after ~= limits.after then redis.call('HSET', meta, 'parked_after', picked.after) end
    end
    if limits.rate and #ids > 0 then
      debt = debt + #ids * limits.rate.per
      redis.call('HSET', meta, 'starts', format_bucket(debt))
    end
    local is_any_parked = redis.call('EXISTS', parked) == 1
    local outcome = {
      wanted = wanted, claimed = #ids, slots = slots, tokens = tokens,
      has_ready = redis.call('EXISTS', fifo, ready) > 0 or is_truncated, has_parked = is_any_parked and is_more_parked(#ids >= wanted),
    }
    local throttle = throttle_reason(limits, debt, outcome)
    if throttle ~= '' then count_throttled(string.sub(throttle, 1, 1), 1) end
    if is_any_parked and not limits_text then redis.call('HSET', meta, 'limits', BLANK_LIMITS) end
    if limits_text and not (limits.in_flight or limits.rate or limits.per_key or is_any_parked) then delete_limit_state() end
    local more = false
    if #ids < math.min(slots, tokens) then
      more = outcome.has_ready or (#ids >= wanted and outcome.has_parked)
    end
    return ids, claimed_definitions, before, retry_terms, more, throttle, (has_label and is_any_parked and 't' or '') .. (has_new_label and 'a' or '')
  end

  -- A queue whose only parked jobs wait for other workers does not count as limited.
  local limits = read_limits(limits_text or BLANK_LIMITS)
  local is_limited = limits_text and (limits_text ~= BLANK_LIMITS or is_any_keyed(DIGESTS_MAX))
  return function(wanted, removed) return claim_limited(limits, wanted, removed) end, is_limited
end
