--! keys: meta parents children untold leaving
--! args: ...2
--! flags: allow-oom
--! returns: 1
-- Notes children that know of the end of their parent: parent and child in turn.
--@include lib/now
--@include dependencies/parent_record
--@include lib/permissions
permit(meta, MOVES)
local told, ids, fresh = {}, {}, {}
for at = 1, #ARGV, 2 do
  if told[ARGV[at]] == nil then ids[#ids + 1] = ARGV[at] end
  told[ARGV[at]] = false
end
for index, text in ipairs(read('HMGET', parents, ids)) do told[ids[index]] = text and parent_of(text) end
for at = 1, #ARGV, 2 do
  local id, child = ARGV[at], ARGV[at + 1]
  -- One that a replay has made good since may have been told of its bad end only.
  if told[id] and redis.call('ZREM', children, id .. ' a' .. child) == 1 then add(fresh, 0, id .. ' b' .. child)
  elseif told[id] and has_mark(told[id], 'g') and redis.call('ZREM', children, id .. ' b' .. child) == 1 then add(fresh, 0, id .. ' c' .. child) end
end
write('ZADD', children, fresh)
local over = {}
for _, id in ipairs(ids) do
  -- What is noted under a job that is gone goes with the next look.
  if told[id] and not has_mark(told[id], 'x') and #untold_under(id, told[id], 1) == 0 then over[#over + 1] = id end
end
write('ZREM', untold, over)
return 1
