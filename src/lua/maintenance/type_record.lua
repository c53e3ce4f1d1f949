-- Stores the hooks and the codec of a worker's job types (see backends/protocol/type-messages.ts), and deletes a
-- batch of expired records.
--
--! keys: type_records type_expiry
--! args:
--!   keep_ms  how long the records last
--! args per type:
--!   field  `<queue>/<type>`
--!   facts  its `TypeFacts` as JSON. Empty deletes the record
--! returns: 1
--! flags: allow-oom

local bulk = require('lib/bulk')
local clock = require('lib/clock')

local PRUNE_MAX = 500

AssertType.sorted_set(Key.type_expiry)
local deleted = redis.call('ZRANGEBYSCORE', Key.type_expiry, '-inf', clock.now_text, 'LIMIT', 0, PRUNE_MAX)
local records, expiries, expiry = {}, {}, Format.integer(clock.now + keep_ms)
for arg_index = args_read + 1, #ARGV, 2 do
  local field, facts = ARGV[arg_index], ARGV[arg_index + 1]
  if facts == '' then
    table.insert(deleted, field)
  else
    bulk.add_pair(records, field, facts)
    bulk.add_pair(expiries, expiry, field)
  end
end
bulk.write('HDEL', Key.type_records, deleted)
bulk.write('ZREM', Key.type_expiry, deleted)
bulk.write('HSET', Key.type_records, records)
bulk.write('ZADD', Key.type_expiry, expiries)
return 1
