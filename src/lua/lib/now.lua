-- The server's clock. It is read once, because it advances while a script runs.
local time = redis.call('TIME') -- seconds and microseconds
local now_us = time[1] * 1000000 + time[2]
local now = math.floor(now_us / 1000)
-- Times have 13 digits until the year 2286, so these strings sort chronologically.
local now_text = Format.time(now)
