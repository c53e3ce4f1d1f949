-- Reads entity records. It stops early once the reply is large, and the caller asks again for the rest.
--
--! keys: entities
--! args:
--!   bytes_max
--! args per entity:
--!   name          the entity's name and key (see `EntityField`)
--!   known_writer  the state is left out if this job wrote it
--! returns: the server's time, then a header and a state per entity. Either can be nil
--! flags: no-writes
--@include lib/now lib/batch

local header_fields = {}
for arg_index = args_read + 1, #ARGV, 2 do
  header_fields[#header_fields + 1] = EntityField.HEADER .. ARGV[arg_index]
end

local reply, bytes_left = { now_text }, tonumber(bytes_max)
for index, header in ipairs(batch_read('HMGET', Key.entities, header_fields)) do
  local name, known_writer = ARGV[args_read + index * 2 - 1], ARGV[args_read + index * 2]
  local needs_state = header and EntityHeader.writer(header) ~= known_writer
  local state = needs_state and redis.call('HGET', Key.entities, EntityField.STATE .. name)
  if needs_state and not state then return redis.error_reply('HOLDFAST_DAMAGED an entity has no state') end
  add_pair(reply, header, state)
  bytes_left = bytes_left - #(header or '') - #(state or '')
  if bytes_left <= 0 then break end
end
return reply
