-- Schedules a retry and stores the failed attempt. `recorded` marks a job that has rows in other tables.
--@include insert_attempt
SELECT seq, lease_epoch, attempts, :outcome, worker_id, started_at, :now, :duration_ms, :failure
FROM holdfast_job
--@include where_lease_held
;

UPDATE holdfast_job
SET
  state = 'retry_wait',
  run_at = :now + :delay_ms,
  updated_at = :now,
  last_failure = :failure,
  crashes = :crashes,
  retry = :retry,
  max_attempts = :max_attempts,
  lease_expires_at = NULL,
  recorded = 1
--@include where_lease_held
