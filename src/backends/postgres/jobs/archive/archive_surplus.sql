-- Returns the sequence number of the newest archived job that is over the retention count of its queue and state. The
-- counters avoid the scan if the count is not exceeded.
--! args: queue text, state text, count bigint
SELECT archived.seq FROM holdfast.archive AS archived
WHERE archived.ns = $1 AND archived.lane = $2::text AND archived.state = $3::text
  AND (SELECT sum(jobs) FROM holdfast.counter WHERE ns = $1 AND lane = $2::text AND state = $3::text) > $4::bigint
ORDER BY archived.seq DESC LIMIT 1 OFFSET $4::bigint
