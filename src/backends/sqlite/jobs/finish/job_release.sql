-- Returns a running job to the queue without using an attempt. If the handler had started, the release is added to the
-- attempt history. `recorded` is then set, so that finishing the job also deals with its history rows. The reaper sets
-- `if_expired`, which releases the job only if its lease has expired.
-- A job with a delay is scheduled instead, and stops awaiting the signals of an earlier suspension.
--! when: started
--@include insert_attempt
SELECT seq, lease_epoch, attempts, 'released', worker_id, started_at, :now, :duration_ms, NULL
FROM holdfast_job
--@include where_lease_held
;

UPDATE holdfast_job
SET
  state = iif(:delay_ms IS NULL, 'queued', 'scheduled'),
  run_at = coalesce(:now + :delay_ms, run_at),
  crashes = iif(:delay_ms IS NULL, crashes, 0),
  awaits = iif(:delay_ms IS NULL, awaits, NULL),
  attempts = attempts - 1,
  updated_at = :now,
  lease_expires_at = NULL,
  recorded = max(recorded, :started)
WHERE ns = :ns
  AND id = :id
  AND state = 'running'
  -- @guard sqlite-release-checks-token
  AND token = :token
  AND cancel_requested = 0
  AND (:if_expired = 0 OR lease_expires_at <= :now)
