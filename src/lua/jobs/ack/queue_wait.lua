--! keys: meta
--! args: wait_ms
--! returns: 1
-- Records that a client waits for results from this queue for `wait_ms`. Workers publish finish notifications only
-- during that time.
--@include lib/now
redis.call('HSET', meta, 'waited', string.format('%.0f', now + wait_ms))
return 1
