--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed dedupe failures terms history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: queue lost_after_ms ...7
--! flags: allow-oom
--! returns: one letter per notification: w still waiting, r released, c cancelled, d dead, g gone; then ! if a follow-up was released
-- Notifies children that a parent finished. Each notification has seven arguments: child, parent, outcome (w completed,
-- b failed, u unknown), the retention if cancelled, the retention if dead, and the code and failure to finish with.
--@include dependencies/release_child
--@include lib/check_keys
--@include lib/permissions
check_keys()
check_permissions(meta, MOVE_COMMANDS)

local letters, finished_at, satisfied, known, members = {}, {}, {}, {}, {}

-- Handles a parent that is unknown, or that failed while the child's policy is not to run anyway.
local function notify_failure(id, at)
  local parent, outcome, keep_cancelled, keep_dead, code, failure = unpack(ARGV, at + 1, at + 6)
  local checks, policy, since, priority, delay, run_at = string.match(redis.call('HGET', waits, id) or '', WAITS)
  if not checks then return 'g' end
  if not redis.call('ZSCORE', open_parents, id .. ' ' .. parent) or outcome == 'b' and policy == 'w' then return 'w' end
  if outcome == 'u' then
    if since == '-' then since = now_text end
    if now - since < tonumber(lost_after_ms) then
      redis.call('HSET', waits, id, table.concat({ checks, policy, since, priority, delay, run_at }, ' '))
      return 'w'
    end
  end
  local header = waiting_header(id, priority)
  if not header then return 'g' end
  finished_at[id] = at
  local letter = outcome == 'u' and 'd' or 'c'
  return finish_child(id, header, { keep_ms = letter == 'c' and keep_cancelled or keep_dead, code = code, failure = failure }, letter)
end

local ids = {}
for at = args_read + 1, #ARGV, 7 do ids[#ids + 1] = ARGV[at] end
for index, text in ipairs(read('HMGET', waits, ids)) do
  if text and not known[ids[index]] then known[ids[index]] = index_parents(ids[index], text) end
end
for index, id in ipairs(ids) do
  local text, at = known[id], args_read + index * 7 - 6
  local outcome = ARGV[at + 2]
  -- The r in a `waits` entry is the policy to run the child even if a parent fails.
  if text and (outcome == 'w' or outcome == 'b' and string.find(text, '^%d+ r')) then
    satisfied[#satisfied + 1] = at
    members[#members + 1] = id .. ' ' .. ARGV[at + 1]
    letters[index] = 'w'
  else
    letters[index] = text and notify_failure(id, at) or 'g'
  end
end
write('ZREM', open_parents, members)

local parent_ids, child_ids = {}, {}
for _, at in ipairs(satisfied) do
  if string.sub(ARGV[at + 1], 1, #queue + 1) == queue .. '/' then
    parent_ids[#parent_ids + 1] = string.sub(ARGV[at + 1], #queue + 2)
    child_ids[#parent_ids] = ARGV[at]
  end
end
record_pinned_parents(child_ids, parent_ids)

-- A child can be notified of several parents in one call. It is checked once, at its last notification.
local seen, free = {}, {}
for index = #satisfied, 1, -1 do
  local at = satisfied[index]
  local id, place = ARGV[at], (at - args_read + 6) / 7
  if finished_at[id] then
    if finished_at[id] < at then letters[place] = 'g' end
  elseif not seen[id] then
    local letter = try_release(id, known[id])
    if letter then
      free[#free + 1] = id
      letters[place] = letter
    end
  end
  seen[id] = true
end
write('HDEL', waits, free)
write('ZREM', questions, free)
return table.concat(letters) .. released_mark()
