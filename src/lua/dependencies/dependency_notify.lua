--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed failures terms history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: lane lost_after_ms ...7
--! flags: allow-oom
--! returns: one letter each (w waits, r released, c cancelled, d dead, g gone)
-- Tells jobs of those that they wait for: child, parent, w for well, b for badly or u for unknown, how long it is kept cancelled and dead, code and failure that it ends with.
--@include dependencies/release_child
--@include lib/check_keys
--@include lib/permissions
check_keys()
permit(meta, MOVES)

local letters, ended_at, lighter, known, members = {}, {}, {}, {}, {}

-- Of a parent that ended badly and is waited for all the same, or is not there.
local function tell(id, at)
  local parent, how, keep_cancelled, keep_dead, code, failure = unpack(ARGV, at + 1, at + 6)
  local looks, policy, since, priority, delay, run_at = string.match(redis.call('HGET', waits, id) or '', WAITS)
  if not looks then return 'g' end
  if not redis.call('ZSCORE', open_parents, id .. ' ' .. parent) or how == 'b' and policy == 'w' then return 'w' end
  if how == 'u' then
    if since == '-' then since = now_text end
    if now - since < tonumber(lost_after_ms) then
      redis.call('HSET', waits, id, table.concat({ looks, policy, since, priority, delay, run_at }, ' '))
      return 'w'
    end
  end
  local head = head_of(id, priority)
  if not head then return 'g' end
  ended_at[id] = at
  local letter = how == 'u' and 'd' or 'c'
  return end_child(id, head, { keep_ms = letter == 'c' and keep_cancelled or keep_dead, code = code, failure = failure }, letter)
end

local ids = {}
for at = args_read + 1, #ARGV, 7 do ids[#ids + 1] = ARGV[at] end
for index, text in ipairs(read('HMGET', waits, ids)) do
  if text and not known[ids[index]] then known[ids[index]] = spread_waiting(ids[index], text) end
end
for index, id in ipairs(ids) do
  local text, at = known[id], args_read + index * 7 - 6
  local how = ARGV[at + 2]
  if text and (how == 'w' or how == 'b' and string.find(text, '^%d+ r')) then
    lighter[#lighter + 1] = at
    members[#members + 1] = id .. ' ' .. ARGV[at + 1]
    letters[index] = 'w'
  else
    letters[index] = text and tell(id, at) or 'g'
  end
end
write('ZREM', open_parents, members)

local near, of_near = {}, {}
for _, at in ipairs(lighter) do
  if string.sub(ARGV[at + 1], 1, #lane + 1) == lane .. '/' then
    near[#near + 1] = string.sub(ARGV[at + 1], #lane + 2)
    of_near[#near] = ARGV[at]
  end
end
note_kept(of_near, near)

-- One may be told of several parents: it is looked at once, for the last of them.
local seen, free = {}, {}
for index = #lighter, 1, -1 do
  local at = lighter[index]
  local id, place = ARGV[at], (at - args_read + 6) / 7
  if ended_at[id] then
    if ended_at[id] < at then letters[place] = 'g' end
  elseif not seen[id] then
    local letter = try_release(id, known[id])
    if letter then
      free[#free + 1] = id
      letters[place] = letter
    end
  end
  seen[id] = true
end
write('HDEL', waits, free)
write('ZREM', questions, free)
return table.concat(letters)
