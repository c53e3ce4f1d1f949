-- Lists a topic's non-empty partition queues (`line`) with one index lookup each, however many jobs they have.
WITH RECURSIVE lines (line) AS (
  SELECT min(line) FROM holdfast_job INDEXED BY holdfast_job_line WHERE ns = :ns AND lane = :queue AND line IS NOT NULL
  UNION ALL
  SELECT (
    SELECT min(job.line) FROM holdfast_job AS job INDEXED BY holdfast_job_line WHERE job.ns = :ns AND job.lane = :queue AND job.line > lines.line
  ) FROM lines WHERE lines.line IS NOT NULL
)
SELECT line FROM lines WHERE line IS NOT NULL
