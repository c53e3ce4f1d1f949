--! keys: schedules schedule_ids schedule_looks schedule_jobs
--! args: kind after limit ...
--! flags: no-writes
--! returns: now; the earliest check time or empty; the names of pending jobs that are overdue or block the next tick; then the id and record of each schedule
-- Lists schedules. `kind` is d (due, earliest first), a (all, by id, starting after `after`) or n (the listed ids).
--@include lib/now
local function ids_of()
  if kind == 'a' then
    return redis.call('ZRANGEBYLEX', schedule_ids, after == '' and '-' or '(' .. after, '+', 'LIMIT', 0, limit)
  end
  local named = {}
  for at = args_read + 1, #ARGV do named[#named + 1] = ARGV[at] end
  return named
end

local ids, left = {}, {}
if kind == 'd' then
  local now_score = string.format('%.0f', now)
  for _, member in ipairs(redis.call('ZRANGEBYSCORE', schedule_looks, '-inf', now_score, 'LIMIT', 0, limit)) do
    local list = string.sub(member, 1, 1) == 'j' and left or ids
    list[#list + 1] = string.sub(member, 2)
  end
else
  ids = ids_of()
end
local found = { string.format('%.0f', now), redis.call('ZRANGE', schedule_looks, 0, 0, 'WITHSCORES')[2] or '', left }
for _, id in ipairs(ids) do
  local record = redis.call('HGET', schedules, id)
  if record then
    found[#found + 1] = id
    found[#found + 1] = record
    local name = string.match(record, '^[^ ]*') .. ' ' .. id
    if kind ~= 'a' and redis.call('HEXISTS', schedule_jobs, name) == 1 then left[#left + 1] = name end
  end
end
return found
