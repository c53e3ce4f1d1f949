-- Finds the newest record that exceeds the retention count. The counters avoid the scan if there is no surplus.
--! args: queue text, state text, count bigint
SELECT archived.seq FROM holdfast.archive AS archived
WHERE archived.ns = $1 AND archived.lane = $2::text AND archived.state = $3::text
  AND (SELECT sum(jobs) FROM holdfast.counter WHERE ns = $1 AND lane = $2::text AND state = $3::text) > $4::bigint
ORDER BY archived.seq DESC LIMIT 1 OFFSET $4::bigint
