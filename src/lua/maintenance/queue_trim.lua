--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed dedupe failures terms history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: completed_count cancelled_count dlq_count limit
--! flags: allow-oom
--! returns: the number of jobs removed
-- Removes the oldest finished jobs beyond the retention count of each state. An empty count means no limit.
--@include lib/now
--@include lib/batch
--@include jobs/ack/finish
--@include lib/check_keys
--@include lib/permissions

--@if dependencies
-- Returns up to `limit` jobs beyond the newest `most` of one state, skipping parents. Any number of parents may remain,
-- so the page of the surplus that is scanned rotates with the time.
local PAGE = 1000
local function surplus_of(key, most, limit)
  local surplus = most == '' and 0 or redis.call('ZCARD', key) - most
  if surplus <= 0 or limit <= 0 then return {} end
  local from = math.floor(now / 1000) % math.ceil(surplus / PAGE) * PAGE
  local ids, free = redis.call('ZRANGE', key, from, math.min(from + PAGE, surplus) - 1), {}
  for index, text in ipairs(read('HMGET', parents, ids)) do
    if text and has_mark(parse_parent(text), 'n') then pin_parent(ids[index])
    elseif #free < limit then free[#free + 1] = ids[index] end
  end
  return free
end
--@else
-- Returns up to `limit` of the oldest jobs beyond the newest `most` of one state. An empty `most` means no limit.
local function surplus_of(key, most, limit)
  local surplus = most == '' and 0 or math.min(redis.call('ZCARD', key) - most, limit)
  return surplus > 0 and redis.call('ZRANGE', key, 0, surplus - 1) or {}
end
--@end

check_keys()
check_permissions(meta, MOVE_COMMANDS)
local removed = 0
local function trim(key, most)
  local ids = surplus_of(key, most, limit - removed)
  if #ids > 0 then remove_finished(ids) end
  removed = removed + #ids
end
trim(completed, completed_count)
trim(cancelled, cancelled_count)
trim(dlq, dlq_count)
return removed
