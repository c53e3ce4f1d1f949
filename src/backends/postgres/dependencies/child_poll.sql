-- Locks the children that are due to poll their parents. `is_waiting` is 0 for a stale row, which 0.1.0 left behind if
-- it finished the job. `ask_at` is the time of the next poll, and `asked` counts the polls so far.
--! args: limit bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
input AS MATERIALIZED (
  SELECT child.id, child.waits, child.asked, 1 AS i
  FROM holdfast.child AS child
  WHERE child.ns = :ns
    AND child.ask_at <= (SELECT now FROM clock)
  ORDER BY child.ask_at
  LIMIT :limit
  FOR UPDATE SKIP LOCKED
)
SELECT
  id, waits::text, asked,
  EXISTS (
    SELECT FROM holdfast.job AS job
    WHERE job.state || '' = 'waiting'
      --@include by_id
  )::integer AS is_waiting
FROM input
