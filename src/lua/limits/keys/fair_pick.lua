-- Picks jobs in weighted round robin over the concurrency keys. A key whose turn has ended goes to the end of the
-- rotation (key_order.lua). If the claim is full in the middle of a turn, the key stays in front and remembers how many
-- jobs it has started. A tenant is the state of one key, and `pick` collects the chosen jobs.
--
-- Each key's runnable jobs are parked: they wait in `Key.parked`, under the digest (SHA-1) of the key.
--@include limits/keys/key_pick

-- A turn also ends after this many jobs that the claim does not handle, so that they cannot delay other keys.
local UNHANDLED_PER_TURN = 20

-- Serves one turn of a key. `rounds` estimates how many turns this claim will give it. Returns whether the turn ended.
local function serve_turn(pick, tenant, rounds)
  local weight, start_count, unhandled_count = tenant.weight or 1, tenant.turn_starts or 0, 0
  repeat
    local member = peek(tenant, math.min(weight * rounds, pick.max_jobs) + 1)
    if not member then break end
    if take_parked(pick, tenant, member) then
      start_count = start_count + 1
    else
      unhandled_count = unhandled_count + 1
    end
    local is_turn_over = start_count >= weight or unhandled_count >= UNHANDLED_PER_TURN or not can_start(tenant)
    if not is_turn_over and (pick.count >= pick.max_jobs or pick.is_truncated) and peek(tenant, 2) then
      tenant.turn_starts = start_count > 0 and start_count or nil
      return false
    end
  until is_turn_over
  tenant.turn_starts = nil
  return true
end

-- Serves the only turn of a key that has no limit, pause or weight. It does the same as `serve_turn` without building
-- the key's state, which would double the cost of a claim that takes one job from each of many keys. Returns whether
-- the key has more jobs.
local function serve_plain_turn(pick, digest)
  -- Read two jobs: one to take, and one to see whether more remain.
  local members =
    redis.call('ZRANGEBYLEX', Key.parked, '[' .. digest, '(' .. digest .. SortsAfter.DIGITS, 'LIMIT', '0', '2')
  local member, count = members[1], pick.count + 1
  if not member then return false end
  pick.unparked_members[#pick.unparked_members + 1] = member
  -- `lease_jobs` reads only the run time and sequence of an entry.
  pick.count, pick.may_have_run[count] = count, true
  pick.entries[count], pick.ids[count] = Parked.entry_without_id(member), Parked.id(member)
  return members[2]
end

-- Reads up to `max_keys` keys. Returns a function that writes the new order of the keys.
local function pick_fair(policy, pick, max_keys)
  local members = redis.call('ZRANGEBYSCORE', Key.key_order, '0', KeyOrder.BELOW_BLOCKED, 'LIMIT', 0, max_keys)
  local key_names = {}
  for index = 1, #members do
    key_names[index] = KeyMember.key(members[index])
  end
  local get_tenant, records = load_keys(policy, key_names)
  local visited, reordered_members, drained_members = {}, {}, {}
  local round, turn = key_names, last_turn()
  local rounds = math.ceil(pick.max_jobs / math.max(1, #key_names))
  -- Keys that were not read have their turn before any key has a second one.
  local is_single_round = #members >= max_keys
  local has_plain_turns = is_single_round and not (types or policy.per_key or policy.rate)

  -- Each round gives one turn to every key that still has jobs.
  while #round > 0 and pick.count < pick.max_jobs and not pick.is_truncated do
    local next_round = {}
    for index = 1, #round do
      if pick.count >= pick.max_jobs or pick.is_truncated then break end
      if not has_plain_turns or records[round[index]] then
        local tenant = get_tenant(round[index])
        -- In the first round, `round` and `members` have the same order.
        if round == key_names then
          visited[#visited + 1] = tenant
          tenant.member, tenant.digest = members[index], KeyMember.digest(members[index])
        end
        if can_start(tenant) and serve_turn(pick, tenant, rounds) then
          turn = turn + 1
          tenant.turn = turn
          if peek(tenant, 2) then next_round[#next_round + 1] = tenant.key end
        end
      elseif serve_plain_turn(pick, KeyMember.digest(members[index])) then
        turn = turn + 1
        add_pair(reordered_members, turn, members[index])
      else
        drained_members[#drained_members + 1] = members[index]
      end
    end
    if is_single_round and pick.count < pick.max_jobs then pick.is_truncated = true end
    round = next_round
  end

  return function()
    for _, tenant in ipairs(visited) do
      local unblocks_at = (tenant.rate or tenant.paused_until) and blocked_until(tenant)
      if tenant.is_drained and not tenant.members[tenant.next_index] then
        drained_members[#drained_members + 1] = tenant.member
      elseif unblocks_at then
        add_pair(reordered_members, time_score(policy, unblocks_at), tenant.member)
      elseif tenant.turn then
        add_pair(reordered_members, tenant.turn, tenant.member)
      end
    end
    batch_write('ZADD', Key.key_order, reordered_members)
    batch_write('ZREM', Key.key_order, drained_members)
  end
end
