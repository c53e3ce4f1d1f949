-- Records that a worker reported a job type as unknown. `since` is the first report and `said_at` the latest.
--! rows: queue text, type text, since bigint, said_at bigint
INSERT INTO holdfast.unknown_type (ns, lane, type, since, said_at)
SELECT :ns, lane, type, since, said_at
FROM unnest(:rows) AS input (lane, type, since, said_at)
ORDER BY lane, type
ON CONFLICT (ns, lane, type) DO UPDATE SET
  since = excluded.since,
  said_at = excluded.said_at
