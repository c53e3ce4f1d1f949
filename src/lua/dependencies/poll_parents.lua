--@include dependencies/child_record
-- Finds the children that are due to poll their parents, in case a notification was lost. If all parents of a child are
-- inline (same queue and same batch), the script checks them itself.
local BACKOFF_MAX_MS, OPEN_PARENTS_MAX, UNFINISHED_POLL_MS, SCAN_MAX = 3600000, 2000, 60000, 100

local function next_check(checks)
  return string.format('%.0f', now + math.min(BACKOFF_MAX_MS, 2000 * 2 ^ checks))
end

-- Returns whether at least one inline parent is unfinished, and none has failed or finished without a notification.
local function is_waiting_normally(text)
  local ids, is_open = {}, false
  local _, inline = string.match(text, INLINE_PARENTS)
  for parent in string.gmatch(inline or '', '%S+') do
    ids[#ids + 1] = parent
  end
  local runs = read('HMGET', run, ids)
  for index, record in ipairs(read('HMGET', parents, ids)) do
    -- The parent record must say unfinished (-), and the run must not be completed, cancelled or dead (C, K, D).
    local is_unfinished = record and string.find(record, '^%-') and not string.find(runs[index] or '', '^[CKD]')
    if is_unfinished and not runs[index] then is_unfinished = redis.call('HEXISTS', defs, ids[index]) == 1 end
    if not is_unfinished and not string.find(record or '', '^C') then return false end
    is_open = is_open or is_unfinished
  end
  return is_open
end

-- Handles a job that no longer waits. While it is unfinished, it will still delete its pinned parents itself. Otherwise
-- maintenance has to check those parents.
local function stop_polling(id)
  local text = redis.call('HGET', released, id)
  -- R, X, Q and W are the unfinished states of a `run` record (see lib/job_record.lua).
  if text and string.find(redis.call('HGET', run, id) or '', '^[RXQW]') then
    redis.call('ZADD', questions, string.format('%.0f', now + UNFINISHED_POLL_MS), id)
    return
  end
  for parent in string.gmatch(text or '', ' (%S+)') do
    pin_parent(parent)
  end
  redis.call('ZREM', questions, id)
  redis.call('HDEL', waits, id)
  write('ZREM', open_parents, pending_parent_members(id, CHUNK))
end

local function postpone_poll(id, text)
  local checks, other_fields = string.match(text, '^(%d%d?) (.*)$')
  redis.call('HSET', waits, id, math.min(checks + 1, 12) .. ' ' .. other_fields)
  redis.call('ZADD', questions, next_check(checks + 1), id)
end

-- Returns up to `limit` children that must poll, each with its pending parents, and whether more may be due.
local function polling_children(limit)
  local due = redis.call('ZRANGEBYSCORE', questions, '-inf', now, 'LIMIT', 0, SCAN_MAX)
  local polling, open_count = {}, 0
  for index, id in ipairs(due) do
    if #polling >= limit or open_count >= OPEN_PARENTS_MAX then return polling, false end
    local text = redis.call('HGET', waits, id)
    -- A blocked child has a valid `waits` entry and is in the index of waiting jobs (`aside`). It has no `run` record,
    -- or the record without a token (`Q|`) that job_edit.lua writes.
    local is_unclaimed = string.find(redis.call('HGET', run, id) or 'Q|', '^Q|')
    local is_blocked = text and string.find(text, '^%d%d? ') and is_unclaimed and redis.call('ZSCORE', aside, id)
    if not is_blocked then
      stop_polling(id)
    elseif is_waiting_normally(text) then
      postpone_poll(id, text)
    else
      text = index_parents(id, text)
      local entry, members = { id }, pending_parent_members(id, CHUNK)
      for position, member in ipairs(members) do
        entry[position + 1] = string.sub(member, #id + 2)
      end
      polling[#polling + 1] = entry
      open_count = open_count + #members
      postpone_poll(id, text)
    end
  end
  return polling, #due == SCAN_MAX
end
