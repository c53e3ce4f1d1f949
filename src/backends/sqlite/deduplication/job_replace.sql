-- Debounces a job: overwrites its payload and options with those of a later enqueue that has the same deduplication
-- key.
-- Only a job that was never claimed (`lease_epoch = 0`) is changed.
-- The state is set separately, and only if it changes. Setting `waiting` again would fire the trigger of the job feed.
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
  -- The concurrency key may have changed, so a job that was parked under the old key returns to the ready index.
  parked = 0,
  own_key = NULL
WHERE ns = :ns AND id = :id AND lease_epoch = 0
