--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed failures terms history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: completed_count cancelled_count dlq_count limit
--! flags: allow-oom
--! returns: how many were removed
-- Removes ended jobs that are too many of their state, those that came first; an empty count stands for any number.
--@include lib/now
--@include lib/batch
--@include jobs/ack/finish
--@include lib/check_keys
--@include lib/permissions

--@if dependencies
-- As surplus.lua, where jobs have links: parents stay where they are, however many, so each look is at another page of what is too many.
local PAGE = 1000
local function surplus_of(key, most, limit)
  local surplus = most == '' and 0 or redis.call('ZCARD', key) - most
  if surplus <= 0 or limit <= 0 then return {} end
  local from = math.floor(now / 1000) % math.ceil(surplus / PAGE) * PAGE
  local ids, free = redis.call('ZRANGE', key, from, math.min(from + PAGE, surplus) - 1), {}
  for index, text in ipairs(read('HMGET', parents, ids)) do
    if text and has_mark(parent_of(text), 'n') then hold(ids[index])
    elseif #free < limit then free[#free + 1] = ids[index] end
  end
  return free
end
--@else
-- Up to `limit` jobs of one state that are too many, those that came first; empty `most`: any number may stay.
local function surplus_of(key, most, limit)
  local surplus = most == '' and 0 or math.min(redis.call('ZCARD', key) - most, limit)
  return surplus > 0 and redis.call('ZRANGE', key, 0, surplus - 1) or {}
end
--@end

check_keys()
permit(meta, MOVES)
local removed = 0
local function trim(key, most)
  local ids = surplus_of(key, most, limit - removed)
  if #ids > 0 then remove_ended(ids) end
  removed = removed + #ids
end
trim(completed, completed_count)
trim(cancelled, cancelled_count)
trim(dlq, dlq_count)
return removed
