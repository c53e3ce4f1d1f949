-- Ends the timed pauses that have run out. A policy that then holds nothing is deleted.
DELETE FROM holdfast_lane
WHERE ns = :ns AND lane = :queue AND pause_until <= :now AND limited = 0;

UPDATE holdfast_lane
SET
  paused = 0,
  pause_since = NULL,
  pause_until = NULL,
  pause_by = NULL,
  pause_reason = NULL
WHERE ns = :ns AND lane = :queue AND pause_until <= :now
