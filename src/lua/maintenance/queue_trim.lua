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

-- Returns up to `max_removed` jobs to remove from the `surplus` oldest jobs of `set`.
local function select_surplus(set, surplus, max_removed)
--@if dependencies
  -- A parent (a job that others depend on) must stay until its children have finished, so it is pinned: marked for
  -- later removal. Parents could fill the first page forever, so the page to scan changes every second.
  local PAGE_SIZE = 1000
  local page_number = math.floor(now / 1000) % math.ceil(surplus / PAGE_SIZE)
  local page_start = page_number * PAGE_SIZE
  local ids = redis.call('ZRANGE', set, page_start, math.min(page_start + PAGE_SIZE, surplus) - 1)
  local childless_ids = {}
  for index, parent_record in ipairs(batch_read('HMGET', Key.parents, ids)) do
    if parent_record and has_flag(parse_parent(parent_record), ParentFlag.HAS_CHILDREN) then
      pin_parent(ids[index])
    elseif #childless_ids < max_removed then
      table.insert(childless_ids, ids[index])
    end
  end
  return childless_ids
--@else
  return redis.call('ZRANGE', set, 0, math.min(surplus, max_removed) - 1)
--@end
end

-- Trims the jobs of one state, and returns how many it removed.
local function trim(set, max_retained, max_removed)
  if max_retained == '' or max_removed <= 0 then return 0 end
  local surplus = redis.call('ZCARD', set) - max_retained
  if surplus <= 0 then return 0 end
  local ids = select_surplus(set, surplus, max_removed)
  if #ids > 0 then remove_finished(ids) end
  return #ids
end

check_keys_and_read_meta()
check_permissions(Key.meta, MOVE_COMMANDS)

local removed_count = trim(Key.completed, completed_count, tonumber(limit))
removed_count = removed_count + trim(Key.cancelled, cancelled_count, limit - removed_count)
removed_count = removed_count + trim(Key.dlq, dlq_count, limit - removed_count)
return removed_count
