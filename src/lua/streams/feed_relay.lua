--! keys: meta events
--! args: lane ...3
--! flags: allow-oom
--! returns: how many events were new, 1 while somebody waits for events
-- Appends what a lane has told of the ends of its jobs to a partition of the feed: of each event its place in the lane, what is said of it, its payload.
-- `from LANE` in meta: the last place of that lane which is here, so that nothing comes twice, whoever carries it and however often.
--@include lib/now
--@include lib/permissions
local state = redis.call('HMGET', meta, 'end', 'waited', 'from ' .. lane)
local first, last = tonumber(state[1] or 0), state[3] or ''
local offset = first
permit(meta, { 'HSET' })
for at = args_read + 1, #ARGV, 3 do
  -- @guard redis-feed-relays-once
  if ARGV[at] > last then
    offset = offset + 1
    redis.call('XADD', events, string.format('%d-0', offset), now_text .. ' ' .. ARGV[at + 1], ARGV[at + 2])
  end
end
if offset > first then redis.call('HSET', meta, 'end', offset, 'from ' .. lane, ARGV[#ARGV - 2]) end
return { offset - first, tonumber(state[2] or 0) > now and 1 or 0 }
