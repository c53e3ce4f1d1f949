--! keys: meta events
--! args: queue ...3
--! flags: allow-oom
--! returns: the number of new events, and 1 if a consumer is waiting for events
-- Appends a queue's job events to a partition of the feed. Each event has its position in the queue's own feed, its
-- header and its payload. `from QUEUE` in `meta` is the last position relayed from that queue, so no event is appended
-- twice, even if several processes relay it.
--@include lib/now
--@include lib/permissions
local end_offset, waited_until, last_relayed = unpack(redis.call('HMGET', meta, 'end', 'waited', 'from ' .. queue))
local initial_offset = tonumber(end_offset or 0)
local offset = initial_offset
check_permissions(meta, { 'HSET' })
for arg_index = args_read + 1, #ARGV, 3 do
  local position, header, payload = unpack(ARGV, arg_index, arg_index + 2)
  -- @guard redis-feed-relays-once
  if position > (last_relayed or '') then
    offset = offset + 1
    redis.call('XADD', events, string.format('%d-0', offset), now_text .. ' ' .. header, payload)
  end
end
if offset > initial_offset then redis.call('HSET', meta, 'end', offset, 'from ' .. queue, ARGV[#ARGV - 2]) end
return { offset - initial_offset, tonumber(waited_until or 0) > now and 1 or 0 }
