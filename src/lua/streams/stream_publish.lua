-- Appends events to a stream partition. A resend returns the original offset and stores nothing.
--
--! keys: meta events nonces_even nonces_odd
--! args:
--!   nonce            identifies the call
--!   resend           a `Flag`: whether the call may have been sent before
--!   is_record_fresh  a `Flag`: whether the caller has just checked that the stream exists
--! args per event:
--!   header  its type and key. If empty, the payload is the trace context of the events that follow
--!   payload
--! returns: an empty list if the caller must first check that the stream exists, or else
--!   first_offset  the offset of the first event
--!   is_awaited    1 if a consumer is waiting for events
--@include lib/now lib/permissions

-- Nonces are grouped by minute in two alternating hashes, so that old nonces are deleted together.
local NONCE_TTL_MS = 180000
local minute = math.floor(now / 60000)
local hash = minute % 2 == 0 and Key.nonces_even or Key.nonces_odd
local end_offset, stored_minute, awaited_until =
  unpack(redis.call('HMGET', Key.meta, StreamMeta.LAST_OFFSET, StreamMeta.PUBLISH_MINUTE, StreamMeta.AWAITED_UNTIL))
-- A partition without offsets may belong to a deleted stream.
if not end_offset and is_record_fresh ~= Flag.ON then return {} end
if resend == Flag.ON then
  local original_offset = redis.call('HGET', Key.nonces_even, nonce) or redis.call('HGET', Key.nonces_odd, nonce)
  -- @guard redis-publish-deduplicates-resend
  if original_offset then return { original_offset, 0 } end
end
local is_new_minute = stored_minute ~= tostring(minute)
local first_offset = (end_offset or 0) + 1
local has_waiting_consumer = tonumber(awaited_until or 0) > now
-- Only the first publish of a minute sends the last two commands.
check_permissions(Key.meta, { 'HSET', 'PEXPIRE', 'UNLINK' }, is_new_minute and 3 or 1)
if not is_new_minute then AssertType.hash(hash) end

local offset, trace = first_offset - 1, ''
for arg_index = args_read + 1, #ARGV, 2 do
  local header, payload = ARGV[arg_index], ARGV[arg_index + 1]
  if header == '' then
    trace = payload
  else
    offset = offset + 1
    local id, event_field = offset .. '-0', now_text .. ' ' .. header
    if trace == '' then
      redis.call('XADD', Key.events, id, event_field, payload)
    else
      redis.call('XADD', Key.events, id, event_field, payload, 'trace', trace)
    end
  end
end
redis.call('HSET', Key.meta, StreamMeta.LAST_OFFSET, offset, StreamMeta.PUBLISH_MINUTE, minute)
if is_new_minute then redis.call('UNLINK', hash) end
redis.call('HSET', hash, nonce, first_offset)
if is_new_minute then redis.call('PEXPIRE', hash, NONCE_TTL_MS) end
return { first_offset, has_waiting_consumer and 1 or 0 }
