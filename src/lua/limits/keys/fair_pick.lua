--@include limits/keys/key_pick
-- Picks jobs in weighted round robin. A key whose turn has ended goes to the end of the rotation. If the claim is full
-- in the middle of a turn, the key stays in front and remembers how many jobs it has started.

-- A turn also ends after this many jobs that the claim does not handle, so that they cannot delay other keys.
local UNHANDLED_PER_TURN = 20

-- Serves one turn of a key. `rounds` estimates how many turns this claim will give it. Returns whether the turn ended.
local function serve_turn(pick, each, rounds)
  local weight, used, skipped = each.weight or 1, each.used or 0, 0
  repeat
    local member = peek(each, math.min(weight * rounds, pick.allowed) + 1)
    if not member then break end
    if take_parked(pick, each, member) then used = used + 1 else skipped = skipped + 1 end
    local is_over = used >= weight or skipped >= UNHANDLED_PER_TURN or not can_start(each)
    if not is_over and (pick.count >= pick.allowed or pick.is_truncated) and peek(each, 2) then
      each.used = used > 0 and used or nil
      return false
    end
  until is_over
  each.used = nil
  return true
end

-- Reads up to `size` keys. Returns a function that writes the new order of the keys.
local function pick_fair(policy, pick, size)
  local members, names = redis.call('ZRANGEBYSCORE', key_order, '0', BELOW_BLOCKED, 'LIMIT', 0, size), {}
  for index = 1, #members do names[index] = string.sub(members[index], 41) end
  local key_named, visited, round, turns = load_keys(policy, names), {}, names, 0
  local rounds = math.ceil(pick.allowed / math.max(1, #names))
  while #round > 0 and pick.count < pick.allowed and not pick.is_truncated do
    local again = {}
    for index = 1, #round do
      if pick.count >= pick.allowed or pick.is_truncated then break end
      local each = key_named(round[index])
      if round == names then visited[index], each.digest = each, string.sub(members[index], 1, 40) end
      if can_start(each) and serve_turn(pick, each, rounds) then
        turns = turns + 1
        each.turn = turns
        if peek(each, 2) then again[#again + 1] = each.key end
      end
    end
    -- Keys that were not read have their turn before any key has a second one.
    if #members >= size and pick.count < pick.allowed then pick.is_truncated = true end
    round = again
  end
  return function()
    local scored, drained, turn = {}, {}, turns > 0 and last_turn()
    for index, each in ipairs(visited) do
      local at = (each.rate or each.paused_until) and blocked_until(each)
      if each.is_drained and not each.members[each.at] then drained[#drained + 1] = members[index]
      elseif at then add(scored, time_score(policy, at), members[index])
      elseif each.turn then add(scored, turn + each.turn, members[index]) end
    end
    write('ZADD', key_order, scored)
    write('ZREM', key_order, drained)
  end
end
