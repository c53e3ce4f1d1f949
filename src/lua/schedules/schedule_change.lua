--! keys: schedules schedule_ids schedule_looks schedule_jobs
--! args: again_ms ...7
--! returns: one letter a change: a it was made, e the same and its jobs are still to be enqueued, c the schedule is another one by now, r those that it enqueued last still are
-- Replaces schedules, each only where it is as the caller has seen it: id, revision before, revision, next look, record, name of its jobs, jobs.
-- The jobs are kept in the same step until schedule_confirm, so that others enqueue them if the caller dies before it has.
--@include lib/now
--@include lib/permissions
redis.call('HLEN', schedules)
redis.call('ZCARD', schedule_ids)
redis.call('ZCARD', schedule_looks)
redis.call('HLEN', schedule_jobs)
permit(schedules, { 'HSET', 'HDEL', 'ZADD', 'ZREM' })

local function replace(id, revision, look_at, record)
  if revision == '' then
    redis.call('HDEL', schedules, id)
    redis.call('ZREM', schedule_ids, id)
  else
    redis.call('HSET', schedules, id, record)
    redis.call('ZADD', schedule_ids, 0, id)
  end
  if look_at == '' then
    redis.call('ZREM', schedule_looks, 's' .. id)
  else
    redis.call('ZADD', schedule_looks, look_at, 's' .. id)
  end
end

local letters = {}
for at = args_read + 1, #ARGV, 7 do
  local id, from, to, look_at, record, name, jobs = unpack(ARGV, at, at + 6)
  local revision = string.match(redis.call('HGET', schedules, id) or '', '^[^ ]*')
  local letter = 'a'
  if revision == to then
    -- @guard redis-tick-enqueues-once
    if jobs ~= '' and redis.call('HEXISTS', schedule_jobs, name) == 1 then letter = 'e' end
  elseif revision ~= from then
    letter = 'c'
  elseif jobs ~= '' and redis.call('HEXISTS', schedule_jobs, from .. ' ' .. id) == 1 then
    letter = 'r'
  else
    replace(id, to, look_at, record)
    if jobs ~= '' then
      redis.call('HSET', schedule_jobs, name, jobs)
      redis.call('ZADD', schedule_looks, string.format('%.0f', now + again_ms), 'j' .. name)
      letter = 'e'
    end
  end
  letters[#letters + 1] = letter
end
return table.concat(letters)
