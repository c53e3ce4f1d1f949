-- Stores a signal for a job. If `wakes` is set, the suspended job is also queued. `recorded` marks a job that has rows
-- in other tables.
--! rows: seq bigint, number integer, key text, name text, value value, wakes integer
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
new_signals AS MATERIALIZED (
  SELECT *
  FROM unnest(:rows) WITH ORDINALITY AS input (seq, number, key, name, value, wakes, i)
),
stored AS (
  INSERT INTO holdfast.job_signal (job_seq, number, at, key, name, value)
  SELECT new_signals.seq, new_signals.number, clock.now, new_signals.key, new_signals.name, new_signals.value
  FROM clock, new_signals
)
UPDATE holdfast.job AS job
SET
  signals = input.number,
  recorded = true,
  state = CASE WHEN input.wakes = 1 THEN 'queued' ELSE job.state END,
  run_at = CASE WHEN input.wakes = 1 THEN clock.now ELSE job.run_at END,
  updated_at = CASE WHEN input.wakes = 1 THEN clock.now ELSE job.updated_at END
FROM clock, new_signals AS input
WHERE true
  --@include by_seq
RETURNING input.i, clock.now
