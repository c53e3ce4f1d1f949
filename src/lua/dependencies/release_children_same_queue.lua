--@include lib/check_claim_keys
-- Children of this lane need no message: whoever ends their parent well releases them in the same step.
--@include dependencies/release_child
local NEAR_MAX = 100

-- `ended`: ids of parents that have completed. What is left untold of their children is told by a message.
local function tell_near(ended)
  local members, of_parent, of_child, texts = {}, {}, {}, {}
  for _, id in ipairs(ended) do
    for _, member in ipairs(#members < NEAR_MAX and noted_under(id, 'a', 'b', NEAR_MAX - #members) or {}) do
      local of_lane, own = string.match(string.sub(member, #id + 3), '^(.*)/([^/]*)$')
      if of_lane == lane then
        local place = #members + 1
        members[place], of_parent[place], of_child[place] = member, id, own
      end
    end
  end
  if #members == 0 then return end
  for index, text in ipairs(read('HMGET', waits, of_child)) do
    local id = of_child[index]
    if text and not texts[id] then texts[id] = spread_waiting(id, text) end
  end
  local told, fresh, near, waiting = {}, {}, {}, {}
  for index, id in ipairs(of_child) do
    if redis.call('ZREM', open_parents, id .. ' ' .. lane .. '/' .. of_parent[index]) == 1 then
      told[#told + 1] = members[index]
      add(fresh, 0, of_parent[index] .. ' b' .. lane .. '/' .. id)
      near[#near + 1] = of_parent[index]
      waiting[#near] = id
    end
  end
  if #near == 0 then return end
  write('ZREM', children, told)
  write('ZADD', children, fresh)
  note_kept(waiting, near)
  local free = {}
  for _, id in ipairs(waiting) do
    if texts[id] and try_release(id, texts[id]) then free[#free + 1] = id end
    texts[id] = nil
  end
  write('HDEL', waits, free)
  write('ZREM', questions, free)
  if #free > 0 then has_later, has_ready = true, true end
end

-- Completed parents, by id what their records said.
local function end_apart(ids, texts, is_kept)
  local standing, records, times, stays = {}, {}, {}, {}
  for _, id in ipairs(ids) do
    local parent = parent_of(texts[id])
    spread_family(id, parent)
    parent.state, parent.replayed, standing[id] = 'C', '', parent
    if not is_kept then
      mark(parent, 't')
      add(stays, now_text, id)
    end
    add(records, id, parent_text(parent))
  end
  write('HSET', parents, records)
  tell_near(ids)
  for _, id in ipairs(ids) do
    if #untold_under(id, standing[id], 1) > 0 then
      add(times, now_text, id)
      name_ended(id, standing[id])
    end
  end
  write('ZADD', untold, times)
  write('ZADD', leaving, stays)
end
