--! keys: meta events sent_even sent_odd
--! args: nonce resend is_record_fresh ...2
--! returns: the offset of the first event, and 1 if a consumer is waiting for events; or an empty list
-- Appends events to a partition. Each event is a header and a payload. A pair with an empty header is not an event: it
-- sets the trace context of the events that follow.
--
-- A resend with the same nonce returns the original offset and stores nothing. Nonces are grouped by minute, in two
-- alternating hashes.
--
-- A partition without offsets may belong to a deleted stream. The script then stores nothing and returns an empty list,
-- unless the caller has just read the stream's record.
--@include lib/now
--@include lib/permissions
local minute = math.floor(now / 60000)
local hash = minute % 2 == 0 and sent_even or sent_odd
local end_offset, stored_minute, waited_until = unpack(redis.call('HMGET', meta, 'end', 'minute', 'waited'))
if not end_offset and is_record_fresh ~= '1' then return {} end
if resend == '1' then
  local original_offset = redis.call('HGET', sent_even, nonce) or redis.call('HGET', sent_odd, nonce)
  -- @guard redis-publish-deduplicates-resend
  if original_offset then return { original_offset, 0 } end
end
local is_new_minute = stored_minute ~= tostring(minute)
local first_offset = (end_offset or 0) + 1
local has_waiting_consumer = tonumber(waited_until or 0) > now
check_permissions(meta, { 'HSET', 'PEXPIRE', 'UNLINK' }, is_new_minute and 3 or 1)
if not is_new_minute then redis.call('HLEN', hash) end

local offset, trace = first_offset - 1, ''
for arg_index = args_read + 1, #ARGV, 2 do
  local header, payload = ARGV[arg_index], ARGV[arg_index + 1]
  if header == '' then
    trace = payload
  else
    offset = offset + 1
    local id, event_field = offset .. '-0', now_text .. ' ' .. header
    if trace == '' then
      redis.call('XADD', events, id, event_field, payload)
    else
      redis.call('XADD', events, id, event_field, payload, 'trace', trace)
    end
  end
end
redis.call('HSET', meta, 'end', offset, 'minute', minute)
if is_new_minute then redis.call('UNLINK', hash) end
redis.call('HSET', hash, nonce, first_offset)
if is_new_minute then redis.call('PEXPIRE', hash, 180000) end
return { first_offset, has_waiting_consumer and 1 or 0 }
