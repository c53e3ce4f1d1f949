-- Returns whether a queue is paused and until when, and whether its claims must check limits and parked jobs
-- (`limited`).
SELECT paused, pause_until, limited
FROM holdfast_lane
WHERE ns = :ns AND lane = :queue
