-- Flags that are added to a queue's sequence counter. An enqueue reads the counter anyway, so a queue without these
-- features pays nothing for them. This flag marks a queue with an enqueue rate limiter.
local RATE_LIMITER_FLAG = 1000000000000000
-- This flag marks a queue whose feed records every state change. The two flags can be combined.
local FEED_MOVES_FLAG = 2000000000000000
