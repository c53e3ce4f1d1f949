-- Locks a queue's jobs that are past their deadline and not running, earliest deadline first. Skips locked jobs.
--! rows: queue text, limit bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
SELECT overdue.*
FROM clock, unnest(:rows) AS input (lane, "limit")
CROSS JOIN LATERAL (
  SELECT job.id, job.state, job.token
  FROM holdfast.job AS job
  WHERE job.ns = :ns
    AND job.lane = input.lane
    AND job.deadline_at IS NOT NULL
    AND job.state <> 'running'
    AND job.deadline_at <= clock.now
  ORDER BY job.deadline_at
  LIMIT input."limit"
  FOR UPDATE SKIP LOCKED
) AS overdue
