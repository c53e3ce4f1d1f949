-- Records that a worker reported a job type as unknown. `since` is the first report and `said_at` the latest.
INSERT INTO holdfast_unknown_type (ns, lane, type, since, said_at)
VALUES (:ns, :queue, :type, :since, :said_at)
ON CONFLICT (ns, lane, type) DO UPDATE SET
  since = excluded.since,
  said_at = excluded.said_at
