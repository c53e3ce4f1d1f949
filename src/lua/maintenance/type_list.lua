-- Reads the records of type_record.lua that have not expired.
--
--! keys: type_records
--! returns: per record, `<queue>/<type>`, its expiry and its `TypeFacts` as JSON
--! flags: no-writes

local clock = require('lib/clock')

local records, stored = {}, redis.call('HGETALL', Key.type_records)
for index = 1, #stored, 2 do
  local expiry, facts = string.match(stored[index + 1], '^(%d+) (.*)$')
  if expiry and tonumber(expiry) > clock.now then table.insert(records, { stored[index], expiry, facts }) end
end
return records
