-- Reads entity records. It stops early once the reply is large, and the caller asks again for the rest.
--
--! keys: entities
--! args:
--!   bytes_max
--! args per entity:
--!   name          the entity's field in `Key.entities`
--!   known_writer  the state is left out if this job wrote it. It can also be a `KnownWriter`
--! returns: the server's time, then an `EntityRecord` or nil per entity
--! flags: no-writes
--@include lib/now

local RECORDS_PER_READ = 10 -- a record contains the state, which can be large
local names = {}
for index = 1, (#ARGV - args_read) / 2 do
  names[index] = ARGV[args_read + index * 2 - 1]
end

local function is_state_known(record, known_writer)
  if known_writer == KnownWriter.NONE then return false end
  return known_writer == KnownWriter.ANY or known_writer == EntityRecord.writer(record)
end

local reply, count, bytes_left = { now_text }, 0, tonumber(bytes_max)
while count < #names and bytes_left > 0 do
  local last = math.min(count + RECORDS_PER_READ, #names)
  for _, record in ipairs(redis.call('HMGET', Key.entities, unpack(names, count + 1, last))) do
    count, bytes_left = count + 1, bytes_left - #(record or '')
    local omits_state = record and is_state_known(record, ARGV[args_read + count * 2])
    reply[count + 1] = omits_state and EntityRecord.without_state(record) or record
  end
end
return reply
