-- Stores step checkpoints. The preceding `job_update` has verified the lease, and locks the job's row until commit.
-- `head` identifies the step, and `value` is its result. `takes` is the number of the signal that the step consumes, if
-- any.
--! rows: id text, token text, number integer, head text, value value, takes integer
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
leased AS MATERIALIZED (
  SELECT job.seq, input.number, input.head, input.value, input.takes
  FROM unnest(:rows) WITH ORDINALITY AS input (id, token, number, head, value, takes, i)
  JOIN holdfast.job AS job ON job.state || '' = 'running'
    AND job.token = input.token
    --@include by_id
),
consumed_signals AS (
  UPDATE holdfast.job_signal AS signal
  SET name = NULL, value = NULL
  FROM leased
  WHERE leased.takes IS NOT NULL AND signal.job_seq = leased.seq AND signal.number = leased.takes
)
INSERT INTO holdfast.job_step (job_seq, number, at, head, value)
SELECT leased.seq, leased.number, clock.now, leased.head, leased.value
FROM clock, leased
ON CONFLICT DO NOTHING
