--! keys: meta defs run aside parents children untold leaving waits open_parents questions released
--! args: finished_max polling_max leaving_max
--! flags: allow-oom
--! returns: finished parents with children to notify (see parent_record.lua); polling children with their pending
--!   parents; pinned parents with their finish time and children; now; 1 if more children may be due
-- Returns the dependency work that is due, and postpones the next check of each item. The backoff starts at 2 s and
-- doubles up to an hour.
--@include lib/now
--@include dependencies/parent_record
--@include dependencies/poll_parents
--@include dependencies/list_children
--@include lib/permissions
for _, hash in ipairs({ meta, defs, run }) do
  redis.call('HLEN', hash)
end
check_permissions(meta, MOVE_COMMANDS)

-- Deletes the dependency data of a deleted parent, after all of its children were notified.
local function delete_dependencies(id)
  local members = child_members(id, 'a', 'd', CHUNK)
  write('ZREM', children, members)
  if #members == CHUNK then return end
  redis.call('HDEL', parents, id)
  redis.call('ZREM', untold, id)
end

for _, id in ipairs(redis.call('ZRANGEBYSCORE', untold, '-inf', '+inf', 'LIMIT', 0, finished_max)) do
  local parent, count_before = parse_parent(redis.call('HGET', parents, id)), #finished_parents
  if parent.state ~= '-' then report_finished(id, parent) end
  if #finished_parents == count_before and reported_count < REPORTED_MAX then
    if has_mark(parent, 'x') then
      delete_dependencies(id)
    else
      redis.call('ZREM', untold, id)
    end
  end
end

local polling, has_more = polling_children(tonumber(polling_max))
local pinned, pinned_child_count = {}, 0
for _, id in ipairs(redis.call('ZRANGEBYSCORE', leaving, '-inf', now, 'LIMIT', 0, leaving_max)) do
  if pinned_child_count >= REPORTED_MAX then break end
  local parent = parse_parent(redis.call('HGET', parents, id))
  index_children(id, parent)
  local entry = list_children(id, '', CHILDREN_MAX)
  pinned_child_count = pinned_child_count + #entry
  -- The number between the commas of a `run` record is its last update, which is a finished job's finish time.
  table.insert(entry, 1, string.match(redis.call('HGET', run, id) or '', ',(%d+),') or now_text)
  table.insert(entry, 1, id)
  pinned[#pinned + 1] = entry
  redis.call('ZADD', leaving, next_check(parent.checks), id)
  parent.checks = math.min(parent.checks + 1, 12)
  save_parent(id, parent)
end
if redis.call('EXISTS', parents, waits) == 0 and redis.call('HEXISTS', meta, 'feed') == 0 then
  redis.call('HDEL', meta, 'linked')
end
return { finished_parents, polling, pinned, now_text, has_more and 1 or 0 }
