-- Adds to the count of how often a limit (`reason`) has throttled a queue.
INSERT INTO holdfast_throttle (ns, lane, reason, count, first_at, last_at)
VALUES (:ns, :queue, :reason, :count, :now, :now)
ON CONFLICT (ns, lane, reason) DO UPDATE SET
  count = count + excluded.count,
  last_at = excluded.last_at
