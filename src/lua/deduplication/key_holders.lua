-- The records of deduplication keys. Up to two jobs hold a unique or debounce key: the owner, and a follow-up. The
-- follow-up is a debounced job that arrived when the owner could no longer be replaced, and waits for it to finish.
--
-- A sender is a client that has enqueued debounced jobs with the key. `Holders` in the key map has the stored format.

local clock = require('lib/clock')

-- Returns nil for a missing or malformed record. `kind` is the owner's `RuleKind`, and `follow_up` is an id or empty.
local function parse(text)
  local owner, kind, follow_up, senders = Holders.fields(text or '')
  return owner and { owner = owner, kind = kind, follow_up = follow_up, senders = senders }
end

local function format(holders)
  return holders.owner .. ' ' .. holders.kind .. ' ' .. holders.follow_up .. ' ' .. holders.senders
end

-- A throttle key has another record: one job holds it for a fixed period. Returns that job's id, or nil if the period
-- is over.
local function throttled_by(text)
  local ends_at, id = Holders.throttle_end_and_id(text or '')
  return ends_at and tonumber(ends_at) > clock.now and id or nil
end

-- Returns whether a job exists and has not finished. A record can name other jobs too: those that were deleted by hand,
-- or that have finished without freeing their keys.
-- `run_record` is optional, and saves a read. As in a Redis reply, false means that the job has none.
local function is_unfinished(id, run_record)
  if run_record == nil then run_record = redis.call('HGET', Key.runs, id) end
  if run_record and RunRecord.is_finished(run_record) then return false end
  return redis.call('HEXISTS', Key.definitions, id) == 1
end

-- Returns the unfinished jobs that lost the key while they were being cancelled, oldest first.
local function list_replaced(holders)
  local ids = {}
  for id in Holders.each_replaced(holders.senders) do
    if is_unfinished(id) then ids[#ids + 1] = id end
  end
  return ids
end

local function set_replaced(holders, ids)
  local entries = {}
  for index, id in ipairs(ids) do
    entries[index] = Holders.REPLACED_PREFIX .. id .. ' '
  end
  holders.senders = table.concat(entries) .. string.gsub(holders.senders, Holders.REPLACED_PREFIX .. '%S+ ', '')
end

return {
  list_replaced = list_replaced,
  set_replaced = set_replaced,
  parse = parse,
  format = format,
  throttled_by = throttled_by,
  is_unfinished = is_unfinished,
}
