-- Hook for the job event feed. It stays nil unless the feed records every state change, in which case
-- streams/feed_moves.lua sets it. Code that moves a job then calls `move_feed.add_move(id, state)`.
local move_feed = nil
