-- Changes a locked job that has not started, and returns its state. A NULL parameter leaves its column unchanged, and
-- so does `sets_metadata` = 0. A parked job is unparked, unless it belongs to a topic.
-- A job that a worker skipped because of its type has a label in `concurrency_key`, and its real key in `own_key`.
-- A label starts with byte 0x01, so only labels sort below 0x02 (see `deferred-types.ts`).
--! args: seq bigint, payload value, priority integer, sets_metadata integer, metadata json, run_at bigint
--! args: delay_ms bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
UPDATE holdfast.job AS job
SET
  payload = CASE
    WHEN :payload IS NULL THEN job.payload
    WHEN left(:payload, 2) <> E'\\x' THEN input.payload::json
  END,
  payload_bytes = CASE
    WHEN :payload IS NULL THEN job.payload_bytes
    WHEN left(:payload, 2) = E'\\x' THEN decode(substr(input.payload, 3), 'hex')
  END,
  priority = coalesce(:priority, job.priority),
  metadata = CASE WHEN :sets_metadata = 1 THEN :metadata::json ELSE job.metadata END,
  run_at = coalesce(input.run_at, job.run_at),
  state = CASE
    WHEN job.state = 'waiting' OR input.run_at IS NULL THEN job.state
    WHEN input.run_at > input.now THEN 'scheduled'
    ELSE 'queued'
  END,
  updated_at = input.now,
  parked = job.line IS NOT NULL,
  own_key = CASE WHEN job.line IS NOT NULL THEN job.own_key END,
  concurrency_key = CASE WHEN job.concurrency_key < E'\x02' THEN job.own_key ELSE job.concurrency_key END
-- OFFSET keeps the planner from evaluating both casts of the payload in advance.
FROM (
  SELECT :seq AS seq, :payload AS payload, coalesce(:run_at, now + :delay_ms) AS run_at, now
  FROM clock
  OFFSET 0
) AS input
WHERE true
  --@include by_seq
RETURNING job.state
