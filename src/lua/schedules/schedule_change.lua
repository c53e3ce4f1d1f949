-- Replaces schedules by compare-and-set. A tick is one firing of a schedule. Its jobs are stored with the change until
-- schedule_confirm, so that another process enqueues them if the caller dies first.
--
--! keys: schedules schedule_ids schedule_checks schedule_jobs
--! args:
--!   retry_ms  after this time, another process may take over the jobs
--! args per change:
--!   id                 the schedule
--!   expected_revision  empty for a new schedule
--!   new_revision       empty to delete the schedule
--!   check_at           when workers must next check the schedule, or empty
--!   record             the new `ScheduleRecord`
--!   jobs_name          the field for the jobs, `<new revision> <id>`
--!   jobs               the jobs to enqueue, or empty
--! returns: a `ScheduleCode` per change
--@include lib/now lib/permissions

AssertType.hash(Key.schedules)
AssertType.sorted_set(Key.schedule_ids)
AssertType.sorted_set(Key.schedule_checks)
AssertType.hash(Key.schedule_jobs)
check_permissions(Key.schedules, { 'HSET', 'HDEL', 'ZADD', 'ZREM' })

local function replace_schedule(id, revision, check_at, record)
  if revision == '' then
    redis.call('HDEL', Key.schedules, id)
    redis.call('ZREM', Key.schedule_ids, id)
  else
    redis.call('HSET', Key.schedules, id, record)
    redis.call('ZADD', Key.schedule_ids, 0, id)
  end
  if check_at == '' then
    redis.call('ZREM', Key.schedule_checks, ScheduleCheck.SCHEDULE .. id)
  else
    redis.call('ZADD', Key.schedule_checks, check_at, ScheduleCheck.SCHEDULE .. id)
  end
end

local codes = {}
for arg_index = args_read + 1, #ARGV, 7 do -- 7 arguments per change
  local id, expected_revision, new_revision, check_at, record, jobs_name, jobs = unpack(ARGV, arg_index, arg_index + 6)
  local revision = ScheduleRecord.revision(redis.call('HGET', Key.schedules, id) or '')
  local code = ScheduleCode.APPLIED
  if revision == new_revision then
    -- This change is a resend.
    -- @guard redis-tick-enqueues-once
    if jobs ~= '' and redis.call('HEXISTS', Key.schedule_jobs, jobs_name) == 1 then code = ScheduleCode.MUST_ENQUEUE end
  elseif revision ~= expected_revision then
    code = ScheduleCode.CONFLICT
  elseif jobs ~= '' and redis.call('HEXISTS', Key.schedule_jobs, expected_revision .. ' ' .. id) == 1 then
    code = ScheduleCode.PREVIOUS_TICK_PENDING
  else
    replace_schedule(id, new_revision, check_at, record)
    if jobs ~= '' then
      redis.call('HSET', Key.schedule_jobs, jobs_name, jobs)
      redis.call('ZADD', Key.schedule_checks, Format.integer(now + retry_ms), ScheduleCheck.PENDING_JOBS .. jobs_name)
      code = ScheduleCode.MUST_ENQUEUE
    end
  end
  codes[#codes + 1] = code
end
return table.concat(codes)
