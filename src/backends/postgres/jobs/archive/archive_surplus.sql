-- Returns the sequence number of the newest archived job that is over the retention count of its queue and state. The
-- counters avoid the scan if the count is not exceeded.
--! args: queue text, state text, count bigint
SELECT archived.seq
FROM holdfast.archive AS archived
WHERE archived.ns = :ns
  AND archived.lane = :queue
  AND archived.state = :state
  AND (
    SELECT sum(jobs)
    FROM holdfast.counter
    WHERE ns = :ns AND lane = :queue AND state = :state
  ) > :count
ORDER BY archived.seq DESC
LIMIT 1 OFFSET :count
