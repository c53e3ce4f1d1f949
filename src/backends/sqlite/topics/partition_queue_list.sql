-- Lists a topic's non-empty partition queues (`line`) with one index lookup each, however many jobs they have.
WITH RECURSIVE partition_queues (line) AS (
  SELECT min(line)
  FROM holdfast_job INDEXED BY holdfast_job_line
  WHERE ns = :ns AND lane = :queue AND line IS NOT NULL
  UNION ALL
  SELECT (
    SELECT min(job.line)
    FROM holdfast_job AS job INDEXED BY holdfast_job_line
    WHERE job.ns = :ns AND job.lane = :queue AND job.line > partition_queues.line
  )
  FROM partition_queues
  WHERE partition_queues.line IS NOT NULL
)
SELECT line
FROM partition_queues
WHERE line IS NOT NULL
