-- Returns a crashed job to the queue and stores the attempt. `recorded` marks a job that has rows in other tables.
--@include insert_attempt
SELECT seq, lease_epoch, attempts, 'crashed', worker_id, started_at, :now, NULL, :failure
FROM holdfast_job
--@include where_lease_held
;

UPDATE holdfast_job
SET
  state = 'queued',
  updated_at = :now,
  last_failure = :failure,
  crashes = :crashes,
  lease_expires_at = NULL,
  recorded = 1
--@include where_lease_held
