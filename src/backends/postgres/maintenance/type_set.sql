-- Records that a worker reported a job type as unknown. `since` is the first report and `said_at` the latest.
--! rows: queue text, type text, since bigint, said_at bigint
INSERT INTO holdfast.unknown_type (ns, lane, type, since, said_at)
SELECT $1, lane, type, since, said_at
FROM unnest($2::text[], $3::text[], $4::bigint[], $5::bigint[]) AS input (lane, type, since, said_at)
ORDER BY lane, type
ON CONFLICT (ns, lane, type) DO UPDATE SET since = excluded.since, said_at = excluded.said_at
