-- Copies checkpoints to a new job, in the transaction that inserts it.
--! rows: id text, number integer, head text, value value
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
marked AS (
  UPDATE holdfast.job AS job
  SET recorded = true
  FROM (
    SELECT id, min(i) AS i
    FROM unnest(:id) WITH ORDINALITY AS step (id, i)
    GROUP BY id
  ) AS input
  WHERE true
    --@include by_id
  RETURNING job.seq, job.id
)
INSERT INTO holdfast.job_step (job_seq, number, at, head, value)
SELECT marked.seq, input.number, clock.now, input.head, input.value
FROM clock, marked
JOIN unnest(:rows) AS input (id, number, head, value) ON input.id = marked.id
ON CONFLICT DO NOTHING
