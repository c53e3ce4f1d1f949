-- Appends events to one partition of a stream, and numbers them with consecutive offsets.
-- The partition remembers the nonce of each recent call, so that a resend stores nothing and gets the original offset.
-- Even and odd minutes keep their nonces in separate hashes, and the first call of a minute clears that minute's hash.
-- A nonce is therefore remembered for at least a minute.
--
--! keys: meta events nonces_even nonces_odd
--! args:
--!   nonce            identifies the call
--!   resend           a `Flag`: whether the call may have been sent before
--!   is_record_fresh  a `Flag`: whether the caller has just checked that the stream exists
--! args per event:
--!   header   its type and key. An empty header marks a pair that is not an event
--!   payload  its data or, after an empty header, the trace context of the events that follow
--! returns: an empty list if the caller must first check that the stream exists, or else
--!   first_offset  the offset of the first event
--!   is_awaited    1 if a consumer is waiting for events

local clock = require('lib/clock')
local permissions = require('lib/permissions')

local NONCE_TTL_MS = 3 * 60 * 1000 -- removes the nonces once a partition gets no more calls

-- Appends the events in the arguments, and returns the new last offset.
local function append_events(last_offset)
  local trace = ''
  for arg_index = args_read + 1, #ARGV, 2 do
    local header, payload = ARGV[arg_index], ARGV[arg_index + 1]
    if header == '' then
      trace = payload
    else
      last_offset = last_offset + 1
      local entry_id, timed_header = last_offset .. '-0', clock.now_text .. ' ' .. header
      if trace == '' then
        redis.call('XADD', Key.events, entry_id, timed_header, payload)
      else
        redis.call('XADD', Key.events, entry_id, timed_header, payload, 'trace', trace)
      end
    end
  end
  return last_offset
end

local function remember_nonce(hash, first_offset, is_new_minute)
  if is_new_minute then redis.call('UNLINK', hash) end
  redis.call('HSET', hash, nonce, first_offset)
  if is_new_minute then redis.call('PEXPIRE', hash, NONCE_TTL_MS) end
end

local stored_offset, stored_minute, awaited_until =
  unpack(redis.call('HMGET', Key.meta, StreamMeta.LAST_OFFSET, StreamMeta.PUBLISH_MINUTE, StreamMeta.AWAITED_UNTIL))
-- A partition that has no last offset is either new or deleted. Writing to it must not revive a deleted stream.
if not stored_offset and is_record_fresh ~= Flag.ON then return {} end
if resend == Flag.ON then
  local original_offset = redis.call('HGET', Key.nonces_even, nonce) or redis.call('HGET', Key.nonces_odd, nonce)
  -- @guard redis-publish-deduplicates-resend
  if original_offset then return { original_offset, 0 } end
end

local minute = math.floor(clock.now / (60 * 1000))
local is_new_minute = stored_minute ~= tostring(minute)
local nonce_hash = minute % 2 == 0 and Key.nonces_even or Key.nonces_odd
local first_offset = (stored_offset or 0) + 1
local has_waiting_consumer = tonumber(awaited_until or 0) > clock.now

-- Redis does not roll back a failed script, so check first that the writes after the append can succeed.
permissions.check(Key.meta, is_new_minute and { 'HSET', 'PEXPIRE', 'UNLINK' } or { 'HSET' })
if not is_new_minute then AssertType.hash(nonce_hash) end

local last_offset = append_events(first_offset - 1)
redis.call('HSET', Key.meta, StreamMeta.LAST_OFFSET, last_offset, StreamMeta.PUBLISH_MINUTE, minute)
remember_nonce(nonce_hash, first_offset, is_new_minute)
return { first_offset, has_waiting_consumer and 1 or 0 }
