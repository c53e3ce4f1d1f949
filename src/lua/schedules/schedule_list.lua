-- Lists schedules: those that are due (earliest first), all of them (by id), or those with the given ids.
--
--! keys: schedules schedule_ids schedule_checks schedule_jobs
--! args:
--!   kind   a `ScheduleQuery`
--!   after  when listing all, the id to start after, or empty
--!   limit  the most schedules to list
--! args per requested schedule:
--!   id
--! returns:
--!   now            the server's time
--!   next_check     the earliest check time, or empty
--!   pending_names  the fields of `Key.schedule_jobs` that are overdue or block the next tick
--!   schedules      two values each: id and record
--! flags: no-writes
--@include lib/now lib/batch

local ids, pending_names = {}, {}
if kind == ScheduleQuery.DUE then
  local now_score = Format.integer(now)
  for _, member in ipairs(redis.call('ZRANGEBYSCORE', Key.schedule_checks, '-inf', now_score, 'LIMIT', 0, limit)) do
    -- A member is a one-letter `ScheduleCheck`, followed by a name or id.
    local list = string.sub(member, 1, 1) == ScheduleCheck.PENDING_JOBS and pending_names or ids
    list[#list + 1] = string.sub(member, 2)
  end
elseif kind == ScheduleQuery.ALL then
  ids = redis.call('ZRANGEBYLEX', Key.schedule_ids, after == '' and '-' or '(' .. after, '+', 'LIMIT', 0, limit)
else
  for arg_index = args_read + 1, #ARGV do
    ids[#ids + 1] = ARGV[arg_index]
  end
end

local reply =
  { Format.integer(now), redis.call('ZRANGE', Key.schedule_checks, 0, 0, 'WITHSCORES')[2] or '', pending_names }
for _, id in ipairs(ids) do
  local record = redis.call('HGET', Key.schedules, id)
  if record then
    add_pair(reply, id, record)
    local name = ScheduleRecord.revision(record) .. ' ' .. id
    if kind ~= ScheduleQuery.ALL and redis.call('HEXISTS', Key.schedule_jobs, name) == 1 then
      pending_names[#pending_names + 1] = name
    end
  end
end
return reply
