-- Reads the records of type_record.lua that have not expired.
--
--! keys: type_records type_expiry
--! returns: per record, `<queue>/<type>`, its expiry and its `TypeFacts` as JSON
--! flags: no-writes

local clock = require('lib/clock')

local records = {}
local current = redis.call('ZRANGEBYSCORE', Key.type_expiry, '(' .. clock.now_text, '+inf', 'WITHSCORES')
for index = 1, #current, 2 do
  local facts = redis.call('HGET', Key.type_records, current[index])
  if facts then table.insert(records, { current[index], current[index + 1], facts }) end
end
return records
