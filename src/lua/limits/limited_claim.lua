-- A claim on a lane under limits. What runs is counted from the leases, so no end of an attempt can forget to give a place back. A job whose
-- key is at its limit is parked when a claim meets it, and met again only under its key, when that has a free place.
-- Cost, with n granted, R running, K keys with parked jobs: O(R) to count when keys are limited, min(K, DIGESTS_MAX) look-ups, O(n) to grant,
-- and at most LOOKED_MAX parked, each once for each time its key fills up. All of it is made by a claim on a lane that has limits, since to make a function costs something too.
local function limited_claims(limits_text)
--@include limits/read_limits
--@include limits/type_label
--@include limits/parked_member
-- What `grant_limited` passed over, and what it takes from there.
local has_new_label, has_label = false, false

-- Under another key or label, or under its own again.
local function name_place(id, before, place)
  if place == before then return end
  if place then redis.call('HSET', concurrency, id, place) else redis.call('HDEL', concurrency, id) end
end

local function is_empty_label(place)
  if not is_label(place) then return false end
  local digest = redis.sha1hex(place)
  return not redis.call('ZRANGEBYLEX', parked, '[' .. digest, '(' .. digest .. ':', 'LIMIT', 0, 1)[1]
end

local function move_aside(found)
  local members, beside, gone, seen = {}, {}, {}, {}
  for _, each in ipairs(found.parks) do
    local id = string.sub(each.order, 38)
    if not seen[each.to] then has_new_label = is_empty_label(each.to) or has_new_label end
    has_label = has_label or is_label(each.to)
    seen[each.to] = seen[each.to] or redis.sha1hex(each.to)
    add(members, 0, seen[each.to] .. each.order)
    if each.is_fresh then add(beside, string.sub(each.order, 24, 37), id) end
    gone[#gone + 1] = each.member
    name_place(id, each.place, each.to)
  end
  for index = 1, #found.definitions do
    local each = found.picks[index]
    gone[#gone + 1] = each.member
    if each.own ~= nil then name_place(found.ids[index], each.place, each.own) end
  end
  write('ZADD', parked, members)
  write('ZADD', aside, beside)
  write('ZREM', parked, gone)
end

local DIGESTS_MAX, LOOKED_MAX, ASIDE_MAX, AHEAD = 100, 400, 1000, 20

-- How many jobs run with each key, by digest. What this very turn has completed still has its lease.
local function held_digests()
  local done, held = {}, {}
  for _, id in ipairs(completed_leases) do done[id] = true end
  local ids = redis.call('ZRANGE', leases, 0, redis.call('ZCARD', leases))
  for index, key in ipairs(read('HMGET', concurrency, ids)) do
    if key and not done[ids[index]] then
      local digest = redis.sha1hex(key)
      held[digest] = (held[digest] or 0) + 1
    end
  end
  return held
end

-- The digests with parked jobs from `after` on, round to it again; and behind which the next claim goes on.
local function parked_digests(after)
  local digests, from = {}, after == '' and '-' or '(' .. after .. ':'
  local is_round = after == ''
  while #digests < DIGESTS_MAX do
    local member = redis.call('ZRANGEBYLEX', parked, from, '+', 'LIMIT', 0, 1)[1]
    local digest = member and string.sub(member, 1, 40)
    if not digest and not is_round then
      is_round, from = true, '-'
    elseif not digest or (after ~= '' and is_round and digest > after) then
      return digests, ''
    else
      digests[#digests + 1] = digest
      from = '(' .. digest .. ':'
    end
  end
  return digests, digests[#digests]
end

-- As many of each key as it has free places, and of the types that the claim is for, in order. Also whether more might be free than were read.
local function free_parked(limits, held, allowed)
  local digests, after = parked_digests(limits.after)
  local found, is_cut, places = {}, false, {}
  for _, digest in ipairs(digests) do
    local place = place_of(redis.call('ZRANGEBYLEX', parked, '[' .. digest, '(' .. digest .. ':', 'LIMIT', 0, 1)[1])
    local free = math.min(allowed, (limits.per_key or allowed) - (limits.per_key and held[digest] or 0))
    has_label = has_label or is_label(place)
    if not (types and is_label(place)) then add(places, digest, is_label(place) and allowed or free) end
  end
  for type_ in pairs(#digests > 0 and types or {}) do add(places, redis.sha1hex(label_of(type_)), allowed) end
  local most = math.max(1, math.floor(ASIDE_MAX / math.max(1, #places / 2)))
  for index = 1, #places, 2 do
    local digest, free = places[index], places[index + 1]
    is_cut = is_cut or free > most
    if free > 0 then
      -- The first ones of a key may be for other workers.
      local wanted = math.min(types and free + AHEAD or free, most)
      local members = redis.call('ZRANGEBYLEX', parked, '[' .. digest, '(' .. digest .. ':', 'LIMIT', 0, wanted)
      for _, member in ipairs(members) do
        found[#found + 1] = { order = string.sub(member, 41), member = member, place = place_of(member) }
      end
    end
  end
  table.sort(found, function(a, b) return a.order < b.order end)
  return found, after, is_cut
end

-- What a claim that is not for all types must know of the jobs that it passes: their definitions, read as far as it looks.
local looked_bytes, looked_count = 0, 0

-- Reads definitions of `list` from a place on, at least of one; false when the script has read enough.
local function look_up(list, from, wanted)
  if looked_bytes >= BYTES_MAX then return false end
  local likely = looked_count == 0 and 4 or math.floor((BYTES_MAX - looked_bytes) / (looked_bytes / looked_count + 1))
  local ids = {}
  for index = from, math.min(#list, from + math.max(1, math.min(wanted, likely, 200)) - 1) do
    ids[#ids + 1] = string.sub(list[index].order, 38)
  end
  for offset, def in ipairs(redis.call('HMGET', defs, unpack(ids))) do
    list[from + offset - 1].definition = def
    looked_bytes = looked_bytes + (def and #def or 0)
  end
  looked_count = looked_count + #ids
  return true
end

-- Says where a job is to be parked: under its type when the claim is not for that, under its key when that is full. Nothing: it may run.
local function place_for(each, held, per_key)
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
  if (held[digest] or 0) >= per_key then return key end
  held[digest] = (held[digest] or 0) + 1
end

-- What is ready, in order, up to a window: each with its key when it has one. Also what of fifo and ready goes with it.
local function ready_window(allowed, removed)
  local entries, scores, fifo_taken = first_waiting(allowed + LOOKED_MAX, removed)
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

-- Chooses up to `allowed` of what is ready and what is parked and free, and what is to be parked on the way. `looked`: how much of the
-- window had been used up by then.
local function pick(limits, allowed, removed)
  local held = limits.per_key and held_digests() or {}
  local aside_free, after, is_cut = free_parked(limits, held, allowed)
  local window = ready_window(allowed, removed)
  local picks, parks, w, a = {}, {}, 1, 1
  local step = allowed
  while #picks < allowed do
    local first, other = window[w], aside_free[a]
    local is_parked = other and (not first or other.order < first.order)
    -- Behind the window there may be some that come before what is parked.
    if not first and #window >= allowed + LOOKED_MAX then break end
    local each = is_parked and other or first
    if not each then break end
    if each.definition == nil and (types or is_label(each.place)) then
      if not look_up(is_parked and aside_free or window, is_parked and a or w, step) then
        is_cut = true
        break
      end
      step = step * 2
    end
    if is_parked then a = a + 1 else w = w + 1 end
    each.looked = w - 1
    each.to = place_for(each, held, limits.per_key)
    if not each.to then picks[#picks + 1] = each
    elseif not is_parked or each.to ~= each.place then
      parks[#parks + 1] = each
      -- Behind it there may be more of its key.
      is_cut = is_cut or is_parked
    end
  end
  return { picks = picks, parks = parks, looked = w - 1, window = window, after = after, is_cut = is_cut }
end

-- As much of it as a reply carries, in the form that `grant` takes. All is read here, nothing is written.
local function pickable(picked)
  local picks, looked, ids, entries, may_have_run = picked.picks, picked.looked, {}, {}, {}
  for index, each in ipairs(picks) do
    entries[index] = string.sub(each.order, 11)
    ids[index] = string.sub(each.order, 38)
    may_have_run[index] = not each.is_fresh or nil
  end
  local definitions = types and {} or read_definitions(ids)
  for index = 1, types and #picks or 0 do definitions[index] = picks[index].definition end
  if #definitions < #picks then looked = picks[#definitions].looked end
  local runs, ready_ids = runs_before(ids, may_have_run, #definitions)
  local parks, fresh = {}, 0
  for _, each in ipairs(picked.parks) do
    if each.looked <= looked then parks[#parks + 1] = each end
  end
  for index = 1, looked do
    if picked.window[index].is_fresh then fresh = fresh + 1 end
  end
  local from_fifo = looked > 0 and (picked.window.fifo_taken[looked] or looked) or 0
  return {
    entries = entries, ids = ids, definitions = definitions, runs = runs, ready_ids = ready_ids, parks = parks, picks = picks,
    move_aside = move_aside,
    taken = { looked - fresh, from_fifo }, skipped = from_fifo - fresh,
  }
end

-- Lets go of what an unlimited lane with nothing parked does not need.
local function tidy_limits()
  redis.call('HDEL', meta, 'limits', 'starts', 'parked_after')
  if redis.call('HEXISTS', meta, 'gate') == 0 then redis.call('HDEL', meta, 'held_I', 'held_R', 'held_K', 'held_E') end
end

-- Why a claim was given less than it wanted: a letter, and for a rate when the next may start.
local function held_back(limits, debt, outcome)
  if outcome.granted >= outcome.wanted or not (outcome.has_ready or outcome.has_parked) then return '' end
  if outcome.granted < math.min(outcome.slots, outcome.tokens) then return outcome.has_ready and '' or 'K' end
  if outcome.slots <= outcome.tokens then return 'I' end
  return 'R' .. string.format('%.0f', wait_of(limits.rate, debt))
end

-- Whether more is set aside that the same claim might be given.
local function is_more_aside(is_full)
  if not types or is_any_keyed(DIGESTS_MAX) then return true end
  for type_ in pairs(is_full and types or {}) do
    if not is_empty_label(label_of(type_)) then return true end
  end
  return false
end

-- As `grant`; then whether the same claim again might be given something, what held it back, and marks: t jobs for other workers are set
-- aside, a some of a type of which there were none.
local function grant_limited(limits, wanted, removed)
  local running = redis.call('ZCARD', leases) - #completed_leases
  local slots = limits.in_flight and math.max(0, limits.in_flight - running) or math.huge
  local tokens = limits.rate and tokens_of(limits.rate, limits.debt) or math.huge
  local allowed, debt = math.min(wanted, slots, tokens), limits.debt
  local ids, given, before, settled_terms, is_cut = {}, {}, {}, {}, false
  if allowed > 0 then
    local picked = pick(limits, allowed, removed)
    local found = pickable(picked)
    is_cut = picked.is_cut or #found.definitions < #found.ids
    ids, given, before, settled_terms = grant(found, removed)
    if picked.after ~= limits.after then redis.call('HSET', meta, 'parked_after', picked.after) end
  end
  if limits.rate and #ids > 0 then
    debt = debt + #ids * limits.rate.per
    redis.call('HSET', meta, 'starts', bucket_text(debt))
  end
  local is_aside = redis.call('EXISTS', parked) == 1
  local outcome = {
    wanted = wanted, granted = #ids, slots = slots, tokens = tokens,
    has_ready = redis.call('EXISTS', fifo, ready) > 0 or is_cut, has_parked = is_aside and is_more_aside(#ids >= wanted),
  }
  local held = held_back(limits, debt, outcome)
  if held ~= '' then count_held(string.sub(held, 1, 1), 1) end
  if is_aside and not limits_text then redis.call('HSET', meta, 'limits', BLANK_LIMITS) end
  if limits_text and not (limits.in_flight or limits.rate or limits.per_key or is_aside) then tidy_limits() end
  local more = false
  if #ids < math.min(slots, tokens) then
    more = outcome.has_ready or (#ids >= wanted and outcome.has_parked)
  end
  return ids, given, before, settled_terms, more, held, (has_label and is_aside and 't' or '') .. (has_new_label and 'a' or '')
end

-- A lane that only has jobs for other workers set aside is under no limits.
local limits = read_limits(limits_text or BLANK_LIMITS)
local is_limited = limits_text and (limits_text ~= BLANK_LIMITS or is_any_keyed(DIGESTS_MAX))
return function(wanted, removed) return grant_limited(limits, wanted, removed) end, is_limited
end
