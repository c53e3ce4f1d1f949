-- Stores the hooks and the codec of a worker's job types (see backends/protocol/type-messages.ts), and deletes the
-- expired records.
--
--! keys: type_records
--! args:
--!   keep_ms  how long the records last
--! args per type:
--!   field  `<queue>/<type>`
--!   facts  its `TypeFacts` as JSON. Empty deletes the record
--! returns: 1
--! flags: allow-oom

local bulk = require('lib/bulk')
local clock = require('lib/clock')

local deleted, written = {}, {}
local stored = redis.call('HGETALL', Key.type_records)
for index = 1, #stored, 2 do
  if tonumber(string.match(stored[index + 1], '^%d+') or 0) <= clock.now then table.insert(deleted, stored[index]) end
end
local expiry = Format.integer(clock.now + keep_ms)
for arg_index = args_read + 1, #ARGV, 2 do
  local field, facts = ARGV[arg_index], ARGV[arg_index + 1]
  if facts ~= '' then
    bulk.add_pair(written, field, expiry .. ' ' .. facts)
  elseif #stored > 0 then
    table.insert(deleted, field)
  end
end
bulk.write('HDEL', Key.type_records, deleted)
bulk.write('HSET', Key.type_records, written)
return 1
