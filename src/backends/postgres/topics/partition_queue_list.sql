-- Lists a topic's non-empty partition queues (`line`) with one index lookup each, however many jobs they have.
--! args: queue text
WITH RECURSIVE lines (line) AS (
  (
    SELECT line
    FROM holdfast.job
    WHERE ns = :ns AND lane = :queue AND line IS NOT NULL
    ORDER BY line
    LIMIT 1
  )
  UNION ALL
  SELECT (
    SELECT job.line
    FROM holdfast.job AS job
    WHERE job.ns = :ns AND job.lane = :queue AND job.line > lines.line
    ORDER BY job.line
    LIMIT 1
  )
  FROM lines
  WHERE lines.line IS NOT NULL
)
SELECT line
FROM lines
WHERE line IS NOT NULL
