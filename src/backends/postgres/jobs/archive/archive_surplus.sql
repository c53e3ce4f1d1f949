-- Finds the newest record that exceeds the retention count. The counters avoid the scan if there is no surplus.
--! args: queue text, state text, count bigint
SELECT kept.seq FROM holdfast.archive AS kept
WHERE kept.ns = $1 AND kept.lane = $2::text AND kept.state = $3::text
  AND (SELECT sum(jobs) FROM holdfast.counter WHERE ns = $1 AND lane = $2::text AND state = $3::text) > $4::bigint
ORDER BY kept.seq DESC LIMIT 1 OFFSET $4::bigint
