--! keys: workers beats
--! args: max_age_ms limit
--! flags: no-writes
--! returns: now, then the id, last heartbeat and record of each worker seen within `max_age_ms`, most recent first
-- Lists the workers of the namespace.
--@include lib/now
local cutoff = string.format('%.0f', now - max_age_ms)
local heartbeats = redis.call('ZREVRANGEBYSCORE', beats, '+inf', cutoff, 'WITHSCORES', 'LIMIT', 0, limit)
local reply = { string.format('%.0f', now) }
for index = 1, #heartbeats, 2 do
  reply[#reply + 1] = heartbeats[index]
  reply[#reply + 1] = heartbeats[index + 1]
  reply[#reply + 1] = redis.call('HGET', workers, heartbeats[index]) or ''
end
return reply
