-- Shared code of fair_pick.lua and ordered_pick.lua. Picking only reads, so a claim can pick again with other bounds.
-- A tenant is the state of one concurrency key (key_state.lua). A pick collects the chosen jobs (keyed_claim.lua).
-- `types` is the set of job types that the claim covers, or nil for all. keyed_claim.lua sets SCAN_MAX.
--
-- Parked jobs are runnable jobs that wait in `Key.parked`, grouped by the digest (SHA-1) of their concurrency key.
--@include limits/keys/key_index

-- The number of running jobs per key. It is counted on first use.
local running_by_key = nil

-- Jobs that this call completed still have their leases, and are not counted.
local function count_running()
  local is_completed, counts = {}, {}
  for _, id in ipairs(completed_leases) do
    is_completed[id] = true
  end
  local ids = redis.call('ZRANGE', Key.leases, 0, redis.call('ZCARD', Key.leases))
  for index, key in ipairs(batch_read('HMGET', Key.concurrency_keys, ids)) do
    if key and not is_completed[ids[index]] then counts[key] = (counts[key] or 0) + 1 end
  end
  return counts
end

-- Returns whether the key has reached its concurrency limit, including the jobs that this claim has taken.
local function is_full(tenant)
  if not tenant.max then return false end
  running_by_key = running_by_key or count_running()
  return (running_by_key[tenant.key] or 0) + tenant.taken >= tenant.max
end

local function can_start(tenant)
  -- @guard redis-claim-skips-blocked-key
  if (tenant.rate or tenant.paused_until) and blocked_until(tenant) then return false end
  return not (tenant.max and is_full(tenant))
end

-- Returns the key's next parked job without consuming it. The first read gets `count` jobs, and later reads double.
local function peek(tenant, count)
  local members = tenant.members
  if members and (members[tenant.next_index] or tenant.is_drained) then return members[tenant.next_index] end
  if members then count = math.min(2 * #members, SCAN_MAX) end
  local range_start = members and '(' .. members[#members] or '[' .. tenant.digest
  -- Passing the most common count as a string saves Redis from formatting a float.
  local limit_argument = count == 2 and '2' or count
  members = redis.call(
    'ZRANGEBYLEX', Key.parked, range_start, '(' .. tenant.digest .. SortsAfter.DIGITS, 'LIMIT', '0', limit_argument
  )
  tenant.members, tenant.next_index, tenant.is_drained = members, 1, #members < count
  return members[1]
end

-- Returns whether the claim covers the type of a job. If not, notes that the job must be parked under its type.
local function is_handled(pick, tenant, order)
  local definition = redis.call('HGET', Key.definitions, Order.id(order))
  local job_type = definition and parse_job_type(definition)
  pick.bytes = pick.bytes + (definition and #definition or 0)
  local is_covered = not job_type or types[job_type]
  if not is_covered then pick.unhandled[#pick.unhandled + 1] = { order = order, key = tenant.key, type = job_type } end
  if pick.bytes >= BYTES_MAX or #pick.unhandled >= SCAN_MAX then pick.is_truncated = true end
  return is_covered
end

-- Adds a job to the pick, and charges it to its key's limits.
local function take(pick, tenant, entry, may_have_run)
  local position = pick.count + 1
  pick.count, pick.may_have_run[position] = position, may_have_run
  pick.entries[position], pick.ids[position] = entry, Entry.id(entry)
  if tenant.taken == 0 and (tenant.rate or tenant.weight) then pick.changed_keys[#pick.changed_keys + 1] = tenant end
  tenant.taken = tenant.taken + 1
  -- @guard redis-start-takes-key-token
  if tenant.rate then tenant.debt = tenant.debt + tenant.rate.period_ms end
end

-- Consumes the job that `peek` returned. Returns whether it was picked.
local function take_parked(pick, tenant, member)
  tenant.next_index = tenant.next_index + 1
  pick.unparked_members[#pick.unparked_members + 1] = member
  if types and not is_handled(pick, tenant, Parked.order(member)) then return false end
  take(pick, tenant, Parked.entry(member), true)
  return true
end
