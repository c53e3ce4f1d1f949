-- Replaces the payloads of events. Redis cannot change an entry of a stream, so a series of calls builds a copy of the
-- partition, in offset order. The last call catches up with publishers and puts the copy in place of the original.
-- Nothing reads the copy before that, and an abandoned copy expires.
--
--! keys: meta events events_copy
--! args:
--!   token        identifies the series of calls
--!   is_first     a `Flag`: whether to start the series, which ends any other series
--!   offset       the event to replace, or empty to finish the series
--!   old_payload  with its `Encoding`
--!   new_payload
--! returns:
--!   is_done   1 if the event was replaced, or the series was finished
--!   has_more  1 if the call must be repeated, because it has reached its limits

local permissions = require('lib/permissions')

local COPY_TTL_MS = 5 * 60 * 1000
local EVENTS_PER_READ, READS_MAX, BYTES_MAX = 10, 25, 512 * 1024

-- Redis does not roll back a script that fails, so this check comes before the first write.
permissions.check(Key.events, { 'HSET', 'UNLINK', 'PEXPIRE' })
if is_first == Flag.ON and redis.call('XLEN', Key.events) > 0 then
  redis.call('HSET', Key.meta, StreamMeta.COPY_TOKEN, token, StreamMeta.COPIED_OFFSET, 0)
  redis.call('UNLINK', Key.events_copy)
end
-- Deleting the stream deletes the token too, so a copy never replaces a new stream with the same name.
local owner, copied_offset = unpack(redis.call('HMGET', Key.meta, StreamMeta.COPY_TOKEN, StreamMeta.COPIED_OFFSET))
if owner ~= token then return { 0, 0 } end

-- Copies the next events, up to `offset`. Returns whether it has replaced that event, and whether events remain.
local function copy_events()
  local bytes, last = 0, offset == '' and '+' or offset
  for _ = 1, READS_MAX do
    local entries = redis.call('XRANGE', Key.events, Format.integer(copied_offset + 1), last, 'COUNT', EVENTS_PER_READ)
    for _, entry in ipairs(entries) do
      local entry_id, fields = unpack(entry)
      local header, payload = unpack(fields)
      copied_offset, bytes = string.match(entry_id, '^%d+'), bytes + #payload
      local is_replaced = copied_offset == offset and payload == old_payload
      -- A trace context may follow the first two fields.
      redis.call('XADD', Key.events_copy, entry_id, header, is_replaced and new_payload or payload, unpack(fields, 3))
      if is_replaced then return true, false end
    end
    if #entries < EVENTS_PER_READ then return false, false end
    if bytes >= BYTES_MAX then break end
  end
  return false, true
end

local is_replaced, has_more = copy_events()
redis.call('HSET', Key.meta, StreamMeta.COPIED_OFFSET, copied_offset)
redis.call('PEXPIRE', Key.events_copy, COPY_TTL_MS)
if has_more or offset ~= '' then return { is_replaced and 1 or 0, has_more and 1 or 0 } end

redis.call('HDEL', Key.meta, StreamMeta.COPY_TOKEN, StreamMeta.COPIED_OFFSET)
-- Events that were pruned meanwhile must not return.
local oldest = redis.call('XRANGE', Key.events, '-', '+', 'COUNT', 1)[1]
if oldest then redis.call('XTRIM', Key.events_copy, 'MINID', oldest[1]) end
-- The copy is incomplete if it expired between two calls.
if not oldest or redis.call('XLEN', Key.events_copy) ~= redis.call('XLEN', Key.events) then
  redis.call('UNLINK', Key.events_copy)
  return { 0, 0 }
end
redis.call('RENAME', Key.events_copy, Key.events_copy) -- if RENAME is denied, fail before deleting the events
redis.call('PERSIST', Key.events_copy)
redis.call('UNLINK', Key.events) -- RENAME would block the server while it frees the events
redis.call('RENAME', Key.events_copy, Key.events)
return { 1, 0 }
