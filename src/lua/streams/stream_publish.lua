--! keys: meta events sent_even sent_odd
--! args: nonce resend ...2
--! returns: the offset of the first event, and 1 if a consumer is waiting for events
-- Appends events to a partition. Each event is a header and a payload. A pair with an empty header is not an event: it
-- sets the trace context of the events that follow.
--
-- A resend with the same nonce returns the original offset and stores nothing. Nonces are grouped by minute, in two
-- alternating hashes.
--@include lib/now
--@include lib/permissions
local minute = math.floor(now / 60000)
local hash = minute % 2 == 0 and sent_even or sent_odd
local state = redis.call('HMGET', meta, 'end', 'minute', 'waited')
if resend == '1' then
  local before = redis.call('HGET', sent_even, nonce) or redis.call('HGET', sent_odd, nonce)
  -- @guard redis-publish-deduplicates-resend
  if before then return { before, 0 } end
end
local is_first = state[2] ~= tostring(minute)
local first = (state[1] or 0) + 1
local is_waited = tonumber(state[3] or 0) > now
check_permissions(meta, { 'HSET', 'PEXPIRE', 'UNLINK' }, is_first and 3 or 1)
if not is_first then redis.call('HLEN', hash) end

local offset, trace = first - 1, ''
for at = args_read + 1, #ARGV, 2 do
  if ARGV[at] == '' then
    trace = ARGV[at + 1]
  else
    offset = offset + 1
    local id, about = offset .. '-0', now_text .. ' ' .. ARGV[at]
    if trace == '' then
      redis.call('XADD', events, id, about, ARGV[at + 1])
    else
      redis.call('XADD', events, id, about, ARGV[at + 1], 'trace', trace)
    end
  end
end
redis.call('HSET', meta, 'end', offset, 'minute', minute)
if is_first then redis.call('UNLINK', hash) end
redis.call('HSET', hash, nonce, first)
if is_first then redis.call('PEXPIRE', hash, 180000) end
return { first, is_waited and 1 or 0 }
