-- Lists the queues in which a claim has work, possibly with duplicates. Each index needs one lookup per queue, however
-- many jobs the queue has.
WITH RECURSIVE ready (lane) AS (
  SELECT ''
  UNION ALL
  SELECT (
    SELECT lane
    FROM holdfast_job INDEXED BY holdfast_job_ready
    WHERE ns = :ns AND lane > ready.lane AND state = 'queued' AND parked = 0
    ORDER BY lane
    LIMIT 1
  )
  FROM ready
  WHERE ready.lane IS NOT NULL
),
parked (lane) AS (
  SELECT ''
  UNION ALL
  SELECT (
    SELECT lane
    FROM holdfast_job INDEXED BY holdfast_job_parked
    WHERE ns = :ns AND lane > parked.lane AND state = 'queued' AND parked = 1
    ORDER BY lane
    LIMIT 1
  )
  FROM parked
  WHERE parked.lane IS NOT NULL
),
due (lane) AS (
  SELECT ''
  UNION ALL
  SELECT (
    SELECT lane
    FROM holdfast_job INDEXED BY holdfast_job_due
    WHERE ns = :ns AND lane > due.lane AND state IN ('scheduled', 'retry_wait')
    ORDER BY lane
    LIMIT 1
  )
  FROM due
  WHERE due.lane IS NOT NULL
),
deadline (lane) AS (
  SELECT ''
  UNION ALL
  SELECT (
    SELECT lane
    FROM holdfast_job INDEXED BY holdfast_job_deadline
    WHERE ns = :ns
      AND lane > deadline.lane
      AND deadline_at IS NOT NULL
      AND state <> 'running'
    ORDER BY lane
    LIMIT 1
  )
  FROM deadline
  WHERE deadline.lane IS NOT NULL
)
SELECT lane
FROM ready
WHERE lane > ''
UNION ALL
SELECT lane
FROM parked
WHERE lane > ''
UNION ALL
SELECT lane
FROM due
WHERE lane > ''
UNION ALL
SELECT lane
FROM deadline
WHERE lane > ''
LIMIT :limit
