-- Ends the timed pauses that have run out. A policy that then holds nothing is deleted.
--! rows: queue text
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
dropped AS (
  DELETE FROM holdfast.lane
  USING clock
  WHERE ns = :ns
    AND lane = ANY (:queue)
    AND pause_until <= clock.now
    AND NOT limited
)
UPDATE holdfast.lane
SET
  paused = false,
  pause_since = NULL,
  pause_until = NULL,
  pause_by = NULL,
  pause_reason = NULL
FROM clock
WHERE ns = :ns
  AND lane = ANY (:queue)
  AND pause_until <= clock.now
  AND limited
