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

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local finishing = require('lib/finishing')
local permissions = require('lib/permissions')
local finish = require('jobs/ack/finish')
local parent_side = Variant.DEPENDENCIES and require('dependencies/parent_side')

local function without_holders(ids)
  local others = {}
  for _, id in ipairs(ids) do
    if not require('sequences/hold_sequence').is_holding(id) then others[#others + 1] = id end
  end
  return others
end

-- Returns up to `max_removed` jobs to remove from the `surplus` oldest jobs of `set`.
local function select_surplus(queue, set, surplus, max_removed)
  local may_hold = queue.has_sequences and set == Key.dlq -- a dead letter that holds its sequence must stay
  if not Variant.DEPENDENCIES and not may_hold then
    return redis.call('ZRANGE', set, 0, math.min(surplus, max_removed) - 1)
  end
  -- A parent (a job that others depend on) must stay until its children have finished, so it is pinned: marked for
  -- later removal. Parents could fill the first page forever, so the page to scan changes every second.
  local PAGE_SIZE = 1000
  local page_number = math.floor(clock.now / 1000) % math.ceil(surplus / PAGE_SIZE)
  local page_start = page_number * PAGE_SIZE
  local ids = redis.call('ZRANGE', set, page_start, math.min(page_start + PAGE_SIZE, surplus) - 1)
  if may_hold then ids = without_holders(ids) end
  if not Variant.DEPENDENCIES then return { unpack(ids, 1, math.min(#ids, max_removed)) } end
  local childless_ids = {}
  for index, parent_record in ipairs(bulk.read('HMGET', Key.parents, ids)) do
    if parent_record and parent_side.has_flag(parent_side.parse(parent_record), ParentFlag.HAS_CHILDREN) then
      parent_side.pin(ids[index])
    elseif #childless_ids < max_removed then
      table.insert(childless_ids, ids[index])
    end
  end
  return childless_ids
end

-- Trims the jobs of one state, and returns how many it removed.
local function trim(queue, set, max_retained, max_removed)
  if max_retained == '' or max_removed <= 0 then return 0 end
  local surplus = redis.call('ZCARD', set) - max_retained
  if surplus <= 0 then return 0 end
  local ids = select_surplus(queue, set, surplus, max_removed)
  if #ids > 0 then finish.remove_finished(queue, ids) end
  return #ids
end

local queue = finishing.open_queue()
permissions.check(Key.meta, permissions.MOVE_COMMANDS)

local removed_count = trim(queue, Key.completed, completed_count, tonumber(limit))
removed_count = removed_count + trim(queue, Key.cancelled, cancelled_count, limit - removed_count)
removed_count = removed_count + trim(queue, Key.dlq, dlq_count, limit - removed_count)
return finishing.reply(removed_count)
