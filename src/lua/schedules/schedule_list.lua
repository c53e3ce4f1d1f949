-- Lists schedules: those that are due (earliest first), all of them (by id), or those with the given ids.
-- It also reports pending jobs, which a schedule has fired but no process has enqueued yet. The caller enqueues them.
--
--! keys: schedules schedule_ids schedule_checks schedule_jobs closed
--! args:
--!   kind   a `ScheduleQuery`
--!   after  when listing all, the id to start after, or empty
--!   limit  the most schedules to list
--! args per requested schedule:
--!   id
--! returns:
--!   now            the server's time
--!   next_check     the earliest check time, or empty
--!   pending_names  the fields of `Key.schedule_jobs` that are overdue, or that block a listed schedule
--!   schedules      a pair per schedule: its id and record
--! flags: no-writes

local clock = require('lib/clock')

-- Returns the ids of the due schedules, and the names of the overdue pending jobs. `Key.schedule_checks` has both, with
-- a one-letter prefix that tells them apart.
local function read_due()
  local ids, pending_names = {}, {}
  local due_members = redis.call('ZRANGEBYSCORE', Key.schedule_checks, '-inf', clock.now_text, 'LIMIT', 0, limit)
  for _, member in ipairs(due_members) do
    local prefix, name = string.sub(member, 1, 1), string.sub(member, 2)
    table.insert(prefix == ScheduleCheck.PENDING_JOBS and pending_names or ids, name)
  end
  return ids, pending_names
end

local ids, pending_names = {}, {}
if kind == ScheduleQuery.DUE then
  ids, pending_names = read_due()
elseif kind == ScheduleQuery.ALL then
  ids = redis.call('ZRANGEBYLEX', Key.schedule_ids, after == '' and '-' or '(' .. after, '+', 'LIMIT', 0, limit)
else
  for arg_index = args_read + 1, #ARGV do
    table.insert(ids, ARGV[arg_index])
  end
end

-- In a namespace that a move has closed, `Key.schedule_jobs` is a string (see blocked_keys.lua).
local checks_pending = kind ~= ScheduleQuery.ALL and #ids > 0 and redis.call('EXISTS', Key.closed) == 0
local schedules = {}
for _, id in ipairs(ids) do
  local record = redis.call('HGET', Key.schedules, id)
  if record then
    table.insert(schedules, { id, record })
    -- A schedule cannot fire again while the jobs of its current revision are pending.
    local jobs_name = ScheduleRecord.revision(record) .. ' ' .. id
    local is_blocked = checks_pending and redis.call('HEXISTS', Key.schedule_jobs, jobs_name) == 1
    if is_blocked then table.insert(pending_names, jobs_name) end
  end
end

local _, next_check = unpack(redis.call('ZRANGE', Key.schedule_checks, 0, 0, 'WITHSCORES'))
return { clock.now_text, next_check or '', pending_names, schedules }
