--@include limits/keys/key_index
-- Shared code of fair_pick.lua and ordered_pick.lua. Picking only reads, so a claim can pick again with other bounds.
--
-- A pick has `allowed`, the chosen jobs (`entries`, `ids`, `may_have_run`), the members that leave `parked` (`gone`),
-- the jobs of types that the claim does not cover (`unhandled`), and `is_truncated` if it stopped at a bound.
local running_by_key = nil

-- Jobs that this call completed still have their leases, and are not counted.
local function count_running()
  local done, counts = {}, {}
  for _, id in ipairs(completed_leases) do done[id] = true end
  local ids = redis.call('ZRANGE', leases, 0, redis.call('ZCARD', leases))
  for index, key in ipairs(read('HMGET', concurrency, ids)) do
    if key and not done[ids[index]] then counts[key] = (counts[key] or 0) + 1 end
  end
  return counts
end

local function is_full(each)
  if not each.max then return false end
  running_by_key = running_by_key or count_running()
  return (running_by_key[each.key] or 0) + each.taken >= each.max
end

local function can_start(each)
  -- @guard redis-claim-skips-blocked-key
  if (each.rate or each.paused_until) and blocked_until(each) then return false end
  return not (each.max and is_full(each))
end

-- Returns the key's next parked job without consuming it. The first read gets `count` jobs, and later reads double.
local function peek(each, count)
  local members = each.members
  if members and (members[each.at] or each.is_drained) then return members[each.at] end
  if members then count = math.min(2 * #members, SCAN_MAX) end
  local from = members and '(' .. members[#members] or '[' .. each.digest
  members = redis.call('ZRANGEBYLEX', parked, from, '(' .. each.digest .. ':', 'LIMIT', '0', count == 2 and '2' or count)
  each.members, each.at, each.is_drained = members, 1, #members < count
  return members[1]
end

-- Returns whether the claim covers the type of a job. If not, notes that the job must be parked under its type.
local function is_handled(pick, each, order)
  local def = redis.call('HGET', defs, string.sub(order, 38))
  local type_ = def and type_in(def)
  pick.bytes = pick.bytes + (def and #def or 0)
  local is_covered = not type_ or types[type_]
  if not is_covered then pick.unhandled[#pick.unhandled + 1] = { order = order, key = each.key, type = type_ } end
  if pick.bytes >= BYTES_MAX or #pick.unhandled >= SCAN_MAX then pick.is_truncated = true end
  return is_covered
end

local function take(pick, each, entry, may_have_run)
  local n = pick.count + 1
  pick.count, pick.entries[n], pick.ids[n], pick.may_have_run[n] = n, entry, string.sub(entry, 28), may_have_run
  if each.taken == 0 and (each.rate or each.weight) then pick.changed[#pick.changed + 1] = each end
  each.taken = each.taken + 1
  -- @guard redis-start-takes-key-token
  if each.rate then each.debt = each.debt + each.rate.per end
end

-- Consumes the job that `peek` returned. Returns whether it was picked.
local function take_parked(pick, each, member)
  each.at, pick.gone[#pick.gone + 1] = each.at + 1, member
  if types and not is_handled(pick, each, string.sub(member, 41)) then return false end
  take(pick, each, string.sub(member, 51), true)
  return true
end
