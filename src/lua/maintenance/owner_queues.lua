-- Lists queues as having the records of owner_record.lua, and finds the queues whose records have all expired.
--
--! keys: owner_queues
--! args:
--!   keep_ms  how long the records last
--!   limit    the most queues to return
--! args per queue:
--!   queue
--! returns:
--!   now      the server's time
--!   expired  the queues whose records have expired
--! flags: allow-oom

local clock = require('lib/clock')

local expired = redis.call('ZRANGEBYSCORE', Key.owner_queues, '-inf', clock.now_text, 'LIMIT', 0, limit)
local expires_at = Format.integer(clock.now + keep_ms)
for arg_index = args_read + 1, #ARGV do
  redis.call('ZADD', Key.owner_queues, expires_at, ARGV[arg_index])
end
return { clock.now_text, expired }
