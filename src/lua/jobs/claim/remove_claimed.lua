-- Removes claimed entries from `ready` and `fifo`. `fifo` has `removed` placeholders, of which `skipped` go too. A
-- `fifo` with only placeholders left is deleted, because it would look like runnable work.
local function remove_claimed(taken, skipped, removed)
  if taken[1] > 0 then redis.call('ZREMRANGEBYRANK', ready, 0, taken[1] - 1) end
  -- @guard redis-claim-removes-job-from-queue
  if taken[2] > 0 then redis.call('LTRIM', fifo, taken[2], -1) end
  if removed == 0 then return end
  if redis.call('LLEN', fifo) == removed - skipped then
    redis.call('DEL', fifo)
    redis.call('HDEL', meta, 'removed')
  elseif skipped > 0 then
    redis.call('HINCRBY', meta, 'removed', -skipped)
  end
end
