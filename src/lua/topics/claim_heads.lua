--@include lib/check_claim_keys
--@include jobs/claim/lease_jobs
--@include limits/read_limits
--@include limits/type_label
--@include limits/parked_member
-- The topic version of jobs/claim/claim_and_reply.lua. It has one more flag: o, a new head is ready for another claim.
local types = nil

--@include topics/partition_generations
-- A claim on a topic takes the heads of the partitions that it names, ordered by run time.
local HEADS_MAX = 1024

-- On a topic, `limit` is `<count>`, then `,<hex number>` per partition, then a line feed and a name per job type.
-- Without types, the claim covers all types.
local most, named, type_names = string.match(limit, '^(%-?%d+)([,%x]*)(.*)$')
for name in string.gmatch(type_names or '', '\n([^\n]*)') do
  types = types or {}
  types[name] = true
end

-- Returns the claimable members of `heads` and their run times. Also returns whether this call created a head in a
-- partition that the claim does not name, because that partition's worker may be idle.
local function open_heads()
  local found, members, times, is_for_others = redis.call('ZRANGE', heads, 0, HEADS_MAX - 1, 'WITHSCORES'), {}, {}, false
  local is_open = #found > 0 and partition_barrier()
  for index = 1, #found, 2 do
    local partition = string.sub(found[index], 15, 17)
    if not string.find(named, ',' .. string.sub(partition, 2), 1, true) then
      is_for_others = is_for_others or filled[partition] or false
    elseif is_open(partition) then
      members[#members + 1], times[#times + 1] = found[index], tonumber(found[index + 1])
    end
  end
  return members, times, is_for_others
end

-- Counts running jobs by concurrency key. Jobs that this call completed still have their leases, and are not counted.
local function count_running_by_key()
  local done, running_by_key = {}, {}
  for _, id in ipairs(completed_leases) do done[id] = true end
  local ids = redis.call('ZRANGE', leases, 0, redis.call('ZCARD', leases))
  for index, key in ipairs(read('HMGET', concurrency, ids)) do
    if key and not done[ids[index]] then running_by_key[key] = (running_by_key[key] or 0) + 1 end
  end
  return running_by_key
end

-- Picks up to `room` heads, in the form that `lease_jobs` takes. The result also has `unhandled` (heads of types that
-- the claim does not cover), `is_keyed` (a key limit blocked a head) and `has_more`.
local function pick_heads(members, times, room, per_key)
  local found = { ids = {}, entries = {}, definitions = {}, members = {}, taken = { 0, 0 }, skipped = 0, unhandled = {} }
  local running_by_key, at, is_truncated = per_key and count_running_by_key(), 1, false
  while #found.ids < room and at <= #members and not is_truncated do
    local ids = {}
    for index = at, math.min(#members, at + room - #found.ids - 1) do ids[#ids + 1] = string.sub(members[index], 18) end
    local definitions, keys = read_definitions(ids), per_key and read('HMGET', concurrency, ids) or {}
    is_truncated = #definitions < #ids
    for index, def in ipairs(definitions) do
      local n, key = #found.ids + 1, keys[index]
      local entry = string.format('%013.0f', times[at]) .. string.sub(def or '', 15, 28) .. ids[index]
      if def and types and not types[type_in(def)] then
        add(found.unhandled, 0, parked_member(label_of(type_in(def) or ''), 0, entry))
      elseif key and (running_by_key[key] or 0) >= per_key then
        found.is_keyed = true
      else
        if key then running_by_key[key] = (running_by_key[key] or 0) + 1 end
        found.ids[n], found.entries[n], found.definitions[n], found.members[n] = ids[index], entry, def, members[at]
      end
      at = at + 1
    end
  end
  found.has_more = at <= #members
  return found
end

local function limited_claims(limits_text)
  return read_limits(limits_text)
end

-- Removes the leased heads from `heads` and `parked`. A head without a definition was deleted by hand.
local function start_heads(found)
  local gone, has_parked = {}, redis.call('EXISTS', parked) == 1
  for index, def in ipairs(found.definitions) do
    if not def then gone[#gone + 1] = found.ids[index]
    elseif has_parked then
      redis.call('ZREM', parked, parked_member(label_of(type_in(def) or ''), 0, found.entries[index]))
    end
  end
  write('ZREM', heads, found.members)
  write('ZADD', parked, found.unhandled)
  if #gone > 0 then delete_jobs(gone) end
end

-- Returns the claimed jobs, whether repeating the claim could get more, the throttle reason, and whether a new head is
-- ready for another worker.
local function claim_heads(limits)
  local members, times, is_for_others = open_heads()
  local slots = limits.in_flight and math.max(0, limits.in_flight - redis.call('ZCARD', leases) + #completed_leases) or math.huge
  local tokens = limits.rate and available_tokens(limits.rate, limits.debt) or math.huge
  local free, wanted = math.min(slots, tokens), tonumber(most)
  local found = pick_heads(members, times, math.min(wanted, free), limits.per_key)
  found.ready_ids, found.runs = found.ids, read('HMGET', run, found.ids)
  if #found.ids + #found.unhandled > 0 then found.update_parked = start_heads end
  local ids, claimed_definitions, before, retry_terms = lease_jobs(found, 0)
  if limits.rate and #ids > 0 then
    limits.debt = limits.debt + #ids * limits.rate.per
    redis.call('HSET', meta, 'starts', format_bucket(limits.debt))
  end
  local throttle, is_full, is_left = '', #ids >= wanted, found.has_more or found.is_keyed
  if is_full or not is_left then throttle = ''
  elseif #ids < free then throttle = found.has_more and '' or 'K'
  else throttle = slots <= tokens and 'I' or 'R' .. string.format('%.0f', ms_until_token(limits.rate, limits.debt)) end
  if throttle ~= '' then count_throttled(string.sub(throttle, 1, 1), 1) end
  return { ids, claimed_definitions, before, retry_terms }, #ids < free and (found.has_more or is_full and is_left or false), throttle, is_for_others
end

local function claim_and_reply(first, paused, _, limits_text)
  local retained = {}
  for _, id in ipairs(completed_leases) do
    if not has_left[id] then retained[#retained + 1] = id end
  end
  leave_partitions(retained)
  fill_heads()
  local flags, claimed, more, throttle, is_for_others = '', { {}, {}, {}, {} }, false, '', false
  -- A call that only acks promotes no due jobs, so that each job stays where its ack put it.
  local due = most ~= '-1' and most ~= '0' and not paused and is_any_delayed() and next_due()
  if due and due <= now then
    check_permissions(meta, MOVE_COMMANDS)
    promote_due(scheduled, MOVED_MAX)
    promote_due(retrying, MOVED_MAX)
    fill_heads()
  end
  local deadline = has_later and first_score(deadlines)
  if paused then flags = 'p'
  elseif most == '-1' then flags = next(filled) and 'o' or ''
  elseif deadline and deadline <= now then flags = 'dm'
  else
    -- `lease_jobs` uses this flag only to decide whether there are deadlines to remove.
    has_later = deadline
    claimed, more, throttle, is_for_others = claim_heads(limits_text and read_limits(limits_text) or {})
    flags = (more and 'm' or '') .. (is_for_others and 'o' or '') .. (limits_text and limits_text ~= BLANK_LIMITS and 'l' or '')
  end
  has_later = is_any_delayed()
  due = paused ~= true and (paused or next_due())
  local next_text = due and string.format('%.0f', due) or ''
  return { first, string.format('%.0f', now_us), flags, next_text, claimed[1], claimed[2], claimed[3], claimed[4], throttle ~= '' and throttle or nil }
end
