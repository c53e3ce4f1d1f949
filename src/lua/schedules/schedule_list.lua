--! keys: schedules schedule_ids schedule_looks schedule_jobs
--! args: kind after limit ...
--! flags: no-writes
--! returns: now; the earliest check time or empty; the names of pending jobs that are overdue or block the next tick;
--!   then the id and record of each schedule
-- Lists schedules. `kind` is d (due, earliest first), a (all, by id, starting after `after`) or n (the listed ids).
--@include lib/now
--@include lib/batch
local ids, pending_names = {}, {}
if kind == 'd' then
  local now_score = string.format('%.0f', now)
  for _, member in ipairs(redis.call('ZRANGEBYSCORE', schedule_looks, '-inf', now_score, 'LIMIT', 0, limit)) do
    -- A member is `j<name>` for pending jobs, or `s<id>` for a schedule.
    local list = string.sub(member, 1, 1) == 'j' and pending_names or ids
    list[#list + 1] = string.sub(member, 2)
  end
elseif kind == 'a' then
  ids = redis.call('ZRANGEBYLEX', schedule_ids, after == '' and '-' or '(' .. after, '+', 'LIMIT', 0, limit)
else
  for arg_index = args_read + 1, #ARGV do
    ids[#ids + 1] = ARGV[arg_index]
  end
end
local reply =
  { string.format('%.0f', now), redis.call('ZRANGE', schedule_looks, 0, 0, 'WITHSCORES')[2] or '', pending_names }
for _, id in ipairs(ids) do
  local record = redis.call('HGET', schedules, id)
  if record then
    add(reply, id, record)
    -- A record starts with its revision.
    local name = string.match(record, '^[^ ]*') .. ' ' .. id
    if kind ~= 'a' and redis.call('HEXISTS', schedule_jobs, name) == 1 then pending_names[#pending_names + 1] = name end
  end
end
return reply
