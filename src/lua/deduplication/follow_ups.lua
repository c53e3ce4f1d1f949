-- Passes a deduplication key on when one of its two holders leaves. The holders are:
-- - the owner, which is the job that took the key first.
-- - the follow-up, a debounced job that waits for the owner to finish. It is in `Key.scheduled` with the score
--   `Time.NEVER`, and its definition has its real run time.

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local job_record = require('lib/job_record')
local key_holders = require('deduplication/key_holders')
local add_waiting = require('jobs/waiting/add_waiting')

-- Adds `change` to the queue's number of follow-ups, by which the statistics tell them from scheduled jobs.
local function count_follow_ups(change)
  local count = (tonumber(redis.call('HGET', Key.meta, Meta.FOLLOW_UP_COUNT)) or 0) + change
  if count > 0 then
    redis.call('HSET', Key.meta, Meta.FOLLOW_UP_COUNT, count)
  else
    redis.call('HDEL', Key.meta, Meta.FOLLOW_UP_COUNT)
  end
end

-- Queues or schedules a follow-up. Returns false if it no longer waits, because it was deleted by hand or is corrupt.
local function release_follow_up(queue, id)
  local header = job_record.parse_header(redis.call('HGET', Key.definitions, id) or '')
  if not header or redis.call('ZREM', Key.scheduled, job_record.delayed_member(id, header)) == 0 then return false end
  local run = add_waiting.first_run(header)
  local run_at = tonumber(run.run_at)
  redis.call('HSET', Key.runs, id, job_record.format_run(run))
  if run_at > clock.now then
    add_waiting.add_delayed(queue, Key.scheduled, id, header, run_at)
  else
    add_waiting.add_ready(queue, id, header, run_at)
  end
  return true
end

-- Removes one of the two jobs from a key that has a follow-up. If the owner leaves, the follow-up becomes the owner.
-- Returns the remaining holders (nil if the key is free), and whether the follow-up was released.
-- The hash `Key.dedupe` maps each holder's id to `field`, and `field` to the holders.
local function leave_shared_key(queue, field, holders, id)
  local follow_up, is_owner = holders.follow_up, holders.owner == id
  count_follow_ups(-1)
  holders.follow_up = ''
  if is_owner then
    holders.owner, holders.kind = follow_up, RuleKind.DEBOUNCE
    local is_released = release_follow_up(queue, follow_up)
    if not is_released then
      redis.call('HDEL', Key.dedupe, id, follow_up, field)
      return nil, false
    end
  end
  redis.call('HDEL', Key.dedupe, id)
  redis.call('HSET', Key.dedupe, field, key_holders.format(holders))
  return holders, is_owner -- the follow-up was released exactly if the owner left
end

-- Gives a key back to the newest job that its owner has replaced, and returns false if they have all finished. The jobs
-- in `leaving_ids` count as finished, because the script may not have written their records yet.
local function restore_replaced_owner(field, holders, leaving_ids)
  local replaced = key_holders.list_replaced(holders)
  for index = #replaced, 1, -1 do
    for _, id in ipairs(leaving_ids) do
      if id == replaced[index] then table.remove(replaced, index) end
    end
  end
  if #replaced == 0 then return false end
  holders.owner = table.remove(replaced)
  key_holders.set_replaced(holders, replaced)
  redis.call('HSET', Key.dedupe, holders.owner, field, field, key_holders.format(holders))
  return true
end

-- Removes jobs that have finished, or are being deleted, from their keys.
local function leave_keys(queue, ids)
  -- The hash `Key.dedupe` maps a job's id to the field of its key, and that field to the key's holders.
  local field_per_job, key_fields, holders_by_field = bulk.read('HMGET', Key.dedupe, ids), {}, {}
  for _, field in ipairs(field_per_job) do
    if field then key_fields[#key_fields + 1] = field end
  end
  for index, record in ipairs(bulk.read('HMGET', Key.dedupe, key_fields)) do
    holders_by_field[key_fields[index]] = key_holders.parse(record)
  end

  local fields_to_delete = {}
  local function leave_key(id, field)
    fields_to_delete[#fields_to_delete + 1] = id
    local holders = holders_by_field[field]
    if holders and holders.owner == id and holders.senders ~= '' and restore_replaced_owner(field, holders, ids) then
      return
    end
    -- @guard redis-frees-only-own-key
    if holders and (holders.owner == id or holders.follow_up == id) then
      if holders.follow_up == '' then
        fields_to_delete[#fields_to_delete + 1] = field
      else
        local remaining, is_released = leave_shared_key(queue, field, holders, id)
        holders_by_field[field] = remaining
        if is_released then queue.has_released = true end
      end
    end
  end

  for index, field in ipairs(field_per_job) do
    if field then leave_key(ids[index], field) end
  end
  bulk.write('HDEL', Key.dedupe, fields_to_delete)
end

return {
  count_follow_ups = count_follow_ups,
  leave_shared_key = leave_shared_key,
  leave_keys = leave_keys,
}
