--! keys: schedules schedule_ids schedule_looks schedule_jobs
--! args: retry_ms ...7
--! returns: one letter per change: a applied, e applied and its jobs must be enqueued, c revision conflict, r the jobs
--!   of the previous tick are still pending
-- Replaces schedules by compare-and-set. Each change has seven arguments: id, expected revision, new revision, next
-- check time, record, the name of its jobs, and the jobs. The jobs are stored atomically with the change until
-- schedule_confirm, so that another process enqueues them if the caller dies first.
--
-- An empty new revision deletes the schedule. `schedule_looks` is scored by next check time, and holds `s<id>` for each
-- schedule and `j<name>` for each list of pending jobs. That name is `<revision> <id>`.
--@include lib/now
--@include lib/permissions
redis.call('HLEN', schedules)
redis.call('ZCARD', schedule_ids)
redis.call('ZCARD', schedule_looks)
redis.call('HLEN', schedule_jobs)
check_permissions(schedules, { 'HSET', 'HDEL', 'ZADD', 'ZREM' })

local function replace_schedule(id, revision, check_at, record)
  if revision == '' then
    redis.call('HDEL', schedules, id)
    redis.call('ZREM', schedule_ids, id)
  else
    redis.call('HSET', schedules, id, record)
    redis.call('ZADD', schedule_ids, 0, id)
  end
  if check_at == '' then
    redis.call('ZREM', schedule_looks, 's' .. id)
  else
    redis.call('ZADD', schedule_looks, check_at, 's' .. id)
  end
end

local letters = {}
for arg_index = args_read + 1, #ARGV, 7 do
  local id, expected_revision, new_revision, check_at, record, jobs_name, jobs = unpack(ARGV, arg_index, arg_index + 6)
  local revision = string.match(redis.call('HGET', schedules, id) or '', '^[^ ]*')
  local letter = 'a'
  if revision == new_revision then
    -- This change is a resend.
    -- @guard redis-tick-enqueues-once
    if jobs ~= '' and redis.call('HEXISTS', schedule_jobs, jobs_name) == 1 then letter = 'e' end
  elseif revision ~= expected_revision then
    letter = 'c'
  elseif jobs ~= '' and redis.call('HEXISTS', schedule_jobs, expected_revision .. ' ' .. id) == 1 then
    letter = 'r'
  else
    replace_schedule(id, new_revision, check_at, record)
    if jobs ~= '' then
      redis.call('HSET', schedule_jobs, jobs_name, jobs)
      redis.call('ZADD', schedule_looks, string.format('%.0f', now + retry_ms), 'j' .. jobs_name)
      letter = 'e'
    end
  end
  letters[#letters + 1] = letter
end
return table.concat(letters)
