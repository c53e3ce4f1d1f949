-- Locks the job while a signal is added, so that a concurrent suspend waits and then sees the signal.
-- After waiting for the lock, the statement sees a newer row but the same batch, so it compares their epochs again.
--! rows: id text
SELECT
  job.seq, job.id, CASE WHEN job.lease_epoch < batch_epoch THEN batch_state ELSE job.state END AS state, job.awaits,
  coalesce(job.signals, 0) AS signals
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
JOIN holdfast.job AS job ON true
  --@include by_id
--@include batch_lease_of_job
FOR NO KEY UPDATE OF job
