-- Locks the queues' policies, which serializes their claims until commit. The time is read after the lock is acquired.
--! rows: queue text
SELECT
  --@include policy_columns
FROM (
  SELECT *, floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now
  FROM (
    SELECT *
    FROM holdfast.lane
    WHERE ns = :ns AND lane = ANY (:queue)
    ORDER BY lane
    -- @guard postgres-limited-claim-locks-queue
    FOR NO KEY UPDATE
  ) AS locked
) AS policy
