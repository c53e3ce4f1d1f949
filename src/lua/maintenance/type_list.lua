-- Reads a page of the records of type_record.lua that have not expired.
--
--! keys: type_records type_expiry
--! args:
--!   offset  the number of records to skip
--!   limit   the most records to return
--! returns: per record, `<queue>/<type>`, its expiry and its `TypeFacts` as JSON
--! flags: no-writes

local clock = require('lib/clock')

local records = {}
local after_now = '(' .. clock.now_text
local current = redis.call('ZRANGEBYSCORE', Key.type_expiry, after_now, '+inf', 'WITHSCORES', 'LIMIT', offset, limit)
for index = 1, #current, 2 do
  local facts = redis.call('HGET', Key.type_records, current[index]) or '{}'
  table.insert(records, { current[index], current[index + 1], facts })
end
return records
