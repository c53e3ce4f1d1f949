--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed dedupe failures terms
--!   history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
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
-- Returns up to `limit` jobs beyond the newest `max_retained` of one state, skipping parents. Any number of parents may
-- remain, so the page of the surplus that is scanned rotates with the time.
local PAGE_SIZE = 1000
local function surplus_jobs(key, max_retained, limit)
  local surplus = max_retained == '' and 0 or redis.call('ZCARD', key) - max_retained
  if surplus <= 0 or limit <= 0 then return {} end
  local page_start = math.floor(now / 1000) % math.ceil(surplus / PAGE_SIZE) * PAGE_SIZE
  local ids, childless_ids = redis.call('ZRANGE', key, page_start, math.min(page_start + PAGE_SIZE, surplus) - 1), {}
  for index, parent_text in ipairs(read('HMGET', parents, ids)) do
    -- The mark n means that the job has children. Such a job is pinned until they have finished.
    if parent_text and has_mark(parse_parent(parent_text), 'n') then
      pin_parent(ids[index])
    elseif #childless_ids < limit then
      childless_ids[#childless_ids + 1] = ids[index]
    end
  end
  return childless_ids
end
--@else
-- Returns up to `limit` of the oldest jobs beyond the newest `max_retained` of one state. An empty `max_retained` means
-- no limit.
local function surplus_jobs(key, max_retained, limit)
  local surplus = max_retained == '' and 0 or math.min(redis.call('ZCARD', key) - max_retained, limit)
  return surplus > 0 and redis.call('ZRANGE', key, 0, surplus - 1) or {}
end
--@end

check_keys()
check_permissions(meta, MOVE_COMMANDS)
local removed_count = 0
local function trim(key, max_retained)
  local ids = surplus_jobs(key, max_retained, limit - removed_count)
  if #ids > 0 then remove_finished(ids) end
  removed_count = removed_count + #ids
end
trim(completed, completed_count)
trim(cancelled, cancelled_count)
trim(dlq, dlq_count)
return removed_count
