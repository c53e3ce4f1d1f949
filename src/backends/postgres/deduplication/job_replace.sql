-- Gives locked, unclaimed jobs the fields of a later debounced enqueue. The concurrency key may change, so a parked job
-- is unparked.
--! rows: id text, state text, updated_at bigint, priority integer, run_at bigint, deadline_at bigint, timeout_ms bigint
--! rows: max_attempts integer, max_attempts_fixed integer, max_crashes integer, retry json, metadata json
--! rows: trace_id text, replay_of text, keep_result_ms bigint, payload value, concurrency_key text, deduplication json
UPDATE holdfast.job AS job
SET
  state = input.state,
  updated_at = input.updated_at,
  priority = input.priority,
  run_at = input.run_at,
  deadline_at = input.deadline_at,
  timeout_ms = input.timeout_ms,
  max_attempts = input.max_attempts,
  max_attempts_fixed = input.max_attempts_fixed <> 0,
  max_crashes = input.max_crashes,
  retry = input.retry::json,
  metadata = input.metadata::json,
  trace_id = input.trace_id,
  replay_of = input.replay_of,
  keep_result_ms = input.keep_result_ms,
  -- A value that starts with `\x` is hex-encoded bytes. Any other value is JSON.
  payload = CASE WHEN left(input.payload, 2) <> E'\\x' THEN input.payload::json END,
  payload_bytes = CASE WHEN left(input.payload, 2) = E'\\x' THEN decode(substr(input.payload, 3), 'hex') END,
  concurrency_key = input.concurrency_key,
  deduplication = input.deduplication,
  -- The concurrency key may have changed, so a job that was parked under the old key returns to the ready index.
  parked = false,
  own_key = NULL
FROM unnest(:rows) WITH ORDINALITY AS input (
  id, state, updated_at, priority, run_at, deadline_at, timeout_ms, max_attempts, max_attempts_fixed, max_crashes,
  retry, metadata, trace_id, replay_of, keep_result_ms, payload, concurrency_key, deduplication, i
)
-- An epoch of 0 means that the job was never claimed.
WHERE job.lease_epoch = 0
  --@include by_id
RETURNING input.i, input.updated_at AS now
