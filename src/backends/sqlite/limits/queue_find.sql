-- Returns whether a queue is paused, and whether its claims must check limits and parked jobs (`limited`).
SELECT paused, limited FROM holdfast_lane WHERE ns = :ns AND lane = :queue
