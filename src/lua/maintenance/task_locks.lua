-- The expiring locks that choose one worker for each periodic task. Lists of names are separated by spaces.

local bulk = require('lib/bulk')
local clock = require('lib/clock')

local function remove(...)
  redis.call('HDEL', Key.task_locks, ...)
  redis.call('ZREM', Key.task_lock_expiry, ...)
end

-- Releases these locks of the worker, or by default all that its last heartbeat was granted.
local function release(worker_id, names)
  for name in string.gmatch(names or redis.call('HGET', Key.task_locks, '@' .. worker_id) or '', '%S+') do
    if redis.call('HGET', Key.task_locks, name) == worker_id then remove(name) end
  end
end

-- Returns the granted names.
local function acquire(worker_id, names, lock_ms)
  local function store(field, value)
    redis.call('HSET', Key.task_locks, field, value)
    redis.call('ZADD', Key.task_lock_expiry, Format.integer(clock.now + lock_ms), field)
  end
  local requested, granted = {}, {}
  for name in string.gmatch(names, '%S+') do table.insert(requested, name) end
  for index, holder in ipairs(bulk.read('HMGET', Key.task_locks, requested)) do
    local name = requested[index]
    local remaining_ms = (tonumber(redis.call('ZSCORE', Key.task_lock_expiry, name)) or 0) - clock.now
    if remaining_ms <= 0 or remaining_ms > 2 * lock_ms or holder == worker_id then
      store(name, worker_id)
      table.insert(granted, name)
    end
  end
  if #granted == 0 then return granted end
  store('@' .. worker_id, table.concat(granted, ' '))
  -- Names change with deployments, and a killed worker leaves its locks behind.
  local expired = redis.call('ZRANGEBYSCORE', Key.task_lock_expiry, '-inf', clock.now_text, 'LIMIT', 0, 100)
  if #expired > 0 then remove(unpack(expired)) end
  return granted
end

return { acquire = acquire, release = release }
