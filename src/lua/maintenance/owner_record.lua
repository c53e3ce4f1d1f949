-- Stores a worker's ages for the job types of one queue, and deletes the queue's expired records.
--
--! keys: meta topic_meta
--! args:
--!   keep_ms  how long the records last
--! args per type:
--!   record  a line of owner_ages.lua, without the expiry
--! returns: the number of records that the queue has now
--! flags: allow-oom

local clock = require('lib/clock')
local owner_ages = require('maintenance/owner_ages')

local key = redis.call('HEXISTS', Key.meta, Meta.IS_TOPIC) == 1 and Key.topic_meta or Key.meta
local texts = { redis.call('HGET', key, Meta.OWNER_AGES) or '' }
local expires_at = Format.integer(clock.now + keep_ms)
for arg_index = args_read + 1, #ARGV do
  table.insert(texts, expires_at .. ' ' .. ARGV[arg_index])
end

local lines = {}
for _, owner in pairs(owner_ages.parse(table.concat(texts, '\n'))) do
  table.insert(lines, owner.line)
end
if #lines == 0 then
  redis.call('HDEL', key, Meta.OWNER_AGES)
else
  redis.call('HSET', key, Meta.OWNER_AGES, table.concat(lines, '\n'))
end
return #lines
