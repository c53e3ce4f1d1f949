-- Lists the keys that have parked jobs with one index lookup per key, however many jobs it has.
WITH RECURSIVE keys (key, key_count) AS (
  SELECT *
  FROM (
    SELECT concurrency_key, 1
    FROM holdfast_job INDEXED BY holdfast_job_parked
    WHERE ns = :ns
      AND lane = :queue
      AND state = 'queued'
      AND parked = 1
      AND concurrency_key > :after
    ORDER BY concurrency_key
    LIMIT 1
  )
  UNION ALL
  SELECT
    (
      SELECT concurrency_key
      FROM holdfast_job INDEXED BY holdfast_job_parked
      WHERE ns = :ns
        AND lane = :queue
        AND state = 'queued'
        AND parked = 1
        AND concurrency_key > keys.key
      ORDER BY concurrency_key
      LIMIT 1
    ),
    key_count + 1
  FROM keys
  WHERE keys.key IS NOT NULL AND key_count < :limit
)
SELECT key
FROM keys
WHERE key IS NOT NULL
