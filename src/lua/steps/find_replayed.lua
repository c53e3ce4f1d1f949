-- Finds the replayed dead letters that count_replayed.lua misses: their replay was never confirmed, for example
-- because the client died (see signal_forward.lua).

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local checkpoint_headers = require('steps/checkpoint_headers')
local checkpoint_store = require('steps/checkpoint_store')

local PAGE_SIZE = 250

-- Returns whether a replay is confirmed. A replay that is stored in this queue is confirmed now.
local function confirm(header)
  local is_listed = {}
  for _, replay_id in ipairs(header.replay_ids) do
    if is_listed[replay_id] then return true end
    is_listed[replay_id] = true
  end
  for _, replay_id in ipairs(header.replay_ids) do
    if redis.call('HEXISTS', Key.definitions, string.match(replay_id, '[^/]*$')) == 1 then
      table.insert(checkpoint_store.open(header.id).replay_ids, replay_id)
      checkpoint_store.save()
      return true
    end
  end
  return false
end

-- Checks one page of dead letters. The clock's microseconds choose it, so that repeated calls cover all pages.
local function check_page()
  local dead_count = redis.call('ZCARD', Key.dlq)
  if dead_count == 0 then return end
  local page_count = math.ceil(dead_count / PAGE_SIZE)
  local page = clock.now_us % page_count
  local ids = redis.call('ZRANGE', Key.dlq, page * PAGE_SIZE, (page + 1) * PAGE_SIZE - 1)
  local fields, replayed = {}, {}
  for index, id in ipairs(ids) do
    fields[index] = StepField.HEADER .. id
  end
  for index, text in ipairs(bulk.read('HMGET', Key.steps, fields)) do
    local header = text and checkpoint_headers.parse(ids[index], text)
    if header and not header.is_deleted and confirm(header) then bulk.add_pair(replayed, Time.NEVER, header.id) end
  end
  bulk.write('ZADD', Key.step_index, replayed)
end

return { check_page = check_page }
