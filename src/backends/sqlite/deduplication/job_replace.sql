-- Gives an unclaimed job the fields of a later debounced enqueue. The concurrency key may change, so a parked job is
-- unparked. The state has its own statement, because setting it to `waiting` again would fire a feed trigger.
UPDATE holdfast_job
SET state = :state, updated_at = :updated_at
WHERE ns = :ns AND id = :id AND lease_epoch = 0 AND state <> :state;

UPDATE holdfast_job
SET
  updated_at = :updated_at,
  priority = :priority,
  run_at = :run_at,
  deadline_at = :deadline_at,
  timeout_ms = :timeout_ms,
  max_attempts = :max_attempts,
  max_attempts_fixed = :max_attempts_fixed,
  max_crashes = :max_crashes,
  retry = :retry,
  metadata = :metadata,
  trace_id = :trace_id,
  replay_of = :replay_of,
  keep_result_ms = :keep_result_ms,
  payload = :payload,
  concurrency_key = :concurrency_key,
  deduplication = :deduplication,
  parked = 0,
  own_key = NULL
WHERE ns = :ns AND id = :id AND lease_epoch = 0
