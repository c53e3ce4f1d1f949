-- Removes the oldest finished jobs beyond the retention count of each state. An empty count means no limit.
--
--! keys: JOB_KEYS
--! args:
--!   completed_count  the most completed jobs to retain
--!   cancelled_count  the most cancelled jobs to retain
--!   dlq_count        the most dead letters to retain
--!   limit            the most jobs to remove
--! returns: the number of jobs removed
--! flags: allow-oom
--@include lib/now lib/batch jobs/ack/finish lib/check_keys lib/permissions

--@if dependencies
-- Returns up to `limit` jobs beyond the newest `max_retained` of one state, skipping parents. Any number of parents may
-- remain, so the page of the surplus that is scanned rotates with the time.
local PAGE_SIZE = 1000
local function surplus_jobs(key, max_retained, limit)
  local surplus = max_retained == '' and 0 or redis.call('ZCARD', key) - max_retained
  if surplus <= 0 or limit <= 0 then return {} end
  local page_start = math.floor(now / 1000) % math.ceil(surplus / PAGE_SIZE) * PAGE_SIZE
  local ids, childless_ids = redis.call('ZRANGE', key, page_start, math.min(page_start + PAGE_SIZE, surplus) - 1), {}
  for index, parent_record in ipairs(batch_read('HMGET', Key.parents, ids)) do
    -- A job with children is pinned: it stays until they have finished.
    if parent_record and has_flag(parse_parent(parent_record), ParentFlag.HAS_CHILDREN) then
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

check_keys_and_read_meta()
check_permissions(Key.meta, MOVE_COMMANDS)

local removed_count = 0
local function trim(key, max_retained)
  local ids = surplus_jobs(key, max_retained, limit - removed_count)
  if #ids > 0 then remove_finished(ids) end
  removed_count = removed_count + #ids
end
trim(Key.completed, completed_count)
trim(Key.cancelled, cancelled_count)
trim(Key.dlq, dlq_count)
return removed_count
