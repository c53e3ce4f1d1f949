-- Appends a queue's job events to a partition of the feed. The partition remembers the last position relayed from each
-- queue, so no event is appended twice, even if several processes relay it.
--
--! keys: meta events
--! args:
--!   queue
--! args per event:
--!   position  its position in the queue's own feed, as text that sorts in order
--!   header    its type and key
--!   payload
--! returns:
--!   count       the number of new events
--!   is_awaited  1 if a consumer is waiting for events
--! flags: allow-oom
--@include lib/now lib/permissions

local end_offset, awaited_until, last_relayed = unpack(
  redis.call('HMGET', Key.meta, StreamMeta.LAST_OFFSET, StreamMeta.AWAITED_UNTIL, StreamMeta.RELAYED_PREFIX .. queue)
)
local initial_offset = tonumber(end_offset or 0)
local offset = initial_offset
check_permissions(Key.meta, { 'HSET' })

for arg_index = args_read + 1, #ARGV, 3 do
  local position, header, payload = unpack(ARGV, arg_index, arg_index + 2)
  -- @guard redis-feed-relays-once
  if position > (last_relayed or '') then
    offset = offset + 1
    redis.call('XADD', Key.events, string.format('%d-0', offset), now_text .. ' ' .. header, payload)
  end
end
if offset > initial_offset then
  local last_position = ARGV[#ARGV - 2] -- the first of the last event's three arguments
  redis.call('HSET', Key.meta, StreamMeta.LAST_OFFSET, offset, StreamMeta.RELAYED_PREFIX .. queue, last_position)
end
return { offset - initial_offset, tonumber(awaited_until or 0) > now and 1 or 0 }
