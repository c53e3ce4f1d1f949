-- Removes claimed entries from the front of `ready` and `fifo`. A placeholder is the entry that a removed job leaves in
-- `fifo`. If only placeholders remain, `fifo` is deleted, because it would look like runnable work.
local function remove_claimed(taken, placeholders_taken, placeholder_count)
  local ready_count, fifo_count = taken[1], taken[2]
  if ready_count > 0 then redis.call('ZREMRANGEBYRANK', ready, 0, ready_count - 1) end
  -- @guard redis-claim-removes-job-from-queue
  if fifo_count > 0 then redis.call('LTRIM', fifo, fifo_count, -1) end
  if placeholder_count == 0 then return end
  if redis.call('LLEN', fifo) == placeholder_count - placeholders_taken then
    redis.call('DEL', fifo)
    redis.call('HDEL', meta, 'removed')
  elseif placeholders_taken > 0 then
    redis.call('HINCRBY', meta, 'removed', -placeholders_taken)
  end
end
