-- Lists the keys of parked jobs, with one index lookup per key.
--! args: queue text, after text, limit bigint
WITH RECURSIVE keys AS (
  (
    SELECT concurrency_key AS key, 1 AS key_count
    FROM holdfast.job
    WHERE ns = :ns
      AND lane = :queue
      AND state = 'queued'
      AND parked
      AND concurrency_key > :after
    ORDER BY concurrency_key
    LIMIT 1
  )
  UNION ALL
  SELECT
    (
      SELECT job.concurrency_key
      FROM holdfast.job AS job
      WHERE job.ns = :ns
        AND job.lane = :queue
        AND job.state = 'queued'
        AND job.parked
        AND job.concurrency_key > keys.key
      ORDER BY job.concurrency_key
      LIMIT 1
    ),
    key_count + 1
  FROM keys
  WHERE keys.key IS NOT NULL AND key_count < :limit
)
SELECT key
FROM keys
WHERE key IS NOT NULL
