--! keys: meta events
--! args: queue ...3
--! flags: allow-oom
--! returns: the number of new events, and 1 if a consumer is waiting for events
-- Appends a queue's job events to a partition of the feed. Each event has its position in the queue's own feed, its
-- header and its payload. `from QUEUE` in `meta` is the last position relayed from that queue, so no event is appended
-- twice, even if several processes relay it.
--@include lib/now
--@include lib/permissions
local state = redis.call('HMGET', meta, 'end', 'waited', 'from ' .. queue)
local first, last = tonumber(state[1] or 0), state[3] or ''
local offset = first
check_permissions(meta, { 'HSET' })
for at = args_read + 1, #ARGV, 3 do
  -- @guard redis-feed-relays-once
  if ARGV[at] > last then
    offset = offset + 1
    redis.call('XADD', events, string.format('%d-0', offset), now_text .. ' ' .. ARGV[at + 1], ARGV[at + 2])
  end
end
if offset > first then redis.call('HSET', meta, 'end', offset, 'from ' .. queue, ARGV[#ARGV - 2]) end
return { offset - first, tonumber(state[2] or 0) > now and 1 or 0 }
