-- Releases waiting children. `linked` is cleared so that the job can finish on the fast path, unless it is also a
-- parent or has a deduplication key.
--! rows: id text, delay_ms bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
deleted_children AS (
  DELETE FROM holdfast.child AS child
  USING unnest(:id) WITH ORDINALITY AS input (id, i)
  WHERE true
    --@include child_by_id
)
UPDATE holdfast.job AS job
SET
  state = CASE WHEN coalesce(clock.now + input.delay_ms, job.run_at) > clock.now THEN 'scheduled' ELSE 'queued' END,
  run_at = coalesce(clock.now + input.delay_ms, job.run_at),
  updated_at = clock.now,
  linked = CASE
    WHEN job.deduplication IS NOT NULL THEN true
    ELSE (
      SELECT true
      FROM holdfast.parent AS parent
      WHERE true
        --@include parent_by_id
    )
  END
FROM clock, unnest(:rows) WITH ORDINALITY AS input (id, delay_ms, i)
WHERE job.state || '' = 'waiting'
  --@include by_id
RETURNING input.i, clock.now
