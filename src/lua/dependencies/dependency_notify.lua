--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed dedupe failures terms
--!   history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: queue lost_after_ms ...7
--! flags: allow-oom
--! returns: one letter per notification: w still waiting, r released, c cancelled, d dead, g gone; then ! if a
--!   follow-up was released
-- Notifies children that a parent finished. Each notification has seven arguments: child, parent, outcome (w completed,
-- b failed, u unknown), the retention if cancelled, the retention if dead, and the code and failure to finish with.
--@include dependencies/release_child
--@include lib/check_keys
--@include lib/permissions
check_keys()
check_permissions(meta, MOVE_COMMANDS)

local COMPLETED, FAILED, UNKNOWN = 'w', 'b', 'u'
local letters, finishing_offset, satisfied, wait_entries, members = {}, {}, {}, {}, {}

-- Handles a parent that is unknown, or that failed while the child's policy is not to run anyway.
local function notify_failure(id, offset)
  local parent, outcome, keep_cancelled, keep_dead, code, failure = unpack(ARGV, offset + 1, offset + 6)
  local checks, policy, since, priority, delay, run_at = string.match(redis.call('HGET', waits, id) or '', WAITS)
  if not checks then return 'g' end
  local is_pending = redis.call('ZSCORE', open_parents, id .. ' ' .. parent)
  local waits_for_replay = outcome == FAILED and policy == 'w'
  if not is_pending or waits_for_replay then return 'w' end
  if outcome == UNKNOWN then
    if since == '-' then since = now_text end
    if now - since < tonumber(lost_after_ms) then
      redis.call('HSET', waits, id, table.concat({ checks, policy, since, priority, delay, run_at }, ' '))
      return 'w'
    end
  end
  local header = waiting_header(id, priority)
  if not header then return 'g' end
  finishing_offset[id] = offset
  local letter, keep_ms = 'c', keep_cancelled
  if outcome == UNKNOWN then
    letter, keep_ms = 'd', keep_dead
  end
  return finish_child(id, header, { keep_ms = keep_ms, code = code, failure = failure }, letter)
end

local ids = {}
for offset = args_read + 1, #ARGV, 7 do
  ids[#ids + 1] = ARGV[offset]
end
for index, text in ipairs(read('HMGET', waits, ids)) do
  if text and not wait_entries[ids[index]] then wait_entries[ids[index]] = index_parents(ids[index], text) end
end
for index, id in ipairs(ids) do
  local text, offset = wait_entries[id], args_read + index * 7 - 6
  local outcome = ARGV[offset + 2]
  -- The r in a `waits` entry is the policy to run the child even if a parent fails.
  if text and (outcome == COMPLETED or (outcome == FAILED and string.find(text, '^%d+ r'))) then
    satisfied[#satisfied + 1] = offset
    members[#members + 1] = id .. ' ' .. ARGV[offset + 1]
    letters[index] = 'w'
  else
    letters[index] = text and notify_failure(id, offset) or 'g'
  end
end
write('ZREM', open_parents, members)

local parent_ids, child_ids = {}, {}
for _, offset in ipairs(satisfied) do
  if string.sub(ARGV[offset + 1], 1, #queue + 1) == queue .. '/' then
    parent_ids[#parent_ids + 1] = string.sub(ARGV[offset + 1], #queue + 2)
    child_ids[#parent_ids] = ARGV[offset]
  end
end
record_pinned_parents(child_ids, parent_ids)

-- A child can be notified of several parents in one call. It is checked once, at its last notification.
local is_checked, no_longer_waiting = {}, {}
for index = #satisfied, 1, -1 do
  local offset = satisfied[index]
  local id, position = ARGV[offset], (offset - args_read + 6) / 7
  if finishing_offset[id] then
    if finishing_offset[id] < offset then letters[position] = 'g' end
  elseif not is_checked[id] then
    local letter = try_release(id, wait_entries[id])
    if letter then
      no_longer_waiting[#no_longer_waiting + 1] = id
      letters[position] = letter
    end
  end
  is_checked[id] = true
end
write('HDEL', waits, no_longer_waiting)
write('ZREM', questions, no_longer_waiting)
return table.concat(letters) .. released_mark()
