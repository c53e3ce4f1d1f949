-- Stores a worker's ages for the job types of one queue, and deletes the queue's expired records.
--
--! keys: meta topic_meta
--! args:
--!   keep_ms    how long the records last
--!   active_ms  for how long after its record a worker may still be running
--! args per type:
--!   record  a line of owner_ages.lua, without the expiry
--! returns: the number of records that the queue has now
--! flags: allow-oom

local clock = require('lib/clock')
local owner_ages = require('maintenance/owner_ages')

-- Returns whether a default age would replace the longer age of a worker that may still be running.
local function keeps_set_age(stored, owner)
  return owner.is_cancelled_set ~= Flag.ON
    and (tonumber(stored.cancelled_ms) or math.huge) > tonumber(owner.cancelled_ms)
    and math.max(owner.expiry - stored.expiry, stored.expiry - owner.expiry) < tonumber(active_ms)
end

local key = redis.call('HEXISTS', Key.meta, Meta.IS_TOPIC) == 1 and Key.topic_meta or Key.meta
local owners = owner_ages.parse(redis.call('HGET', key, Meta.OWNER_AGES) or '')
local expires_at = Format.integer(clock.now + keep_ms)
for arg_index = args_read + 1, #ARGV do
  local job_type, owner = next(owner_ages.parse(expires_at .. ' ' .. ARGV[arg_index]))
  if owners[job_type] and keeps_set_age(owners[job_type], owner) then
    owners[job_type].dead_ms = owner.dead_ms
  else
    owners[job_type] = owner
  end
end

local lines = {}
for job_type, owner in pairs(owners) do
  local fields = { owner.expiry, owner.cancelled_ms, owner.is_cancelled_set, owner.dead_ms, job_type }
  table.insert(lines, table.concat(fields, ' '))
end
if #lines == 0 then
  redis.call('HDEL', key, Meta.OWNER_AGES)
else
  redis.call('HSET', key, Meta.OWNER_AGES, table.concat(lines, '\n'))
end
return #lines
