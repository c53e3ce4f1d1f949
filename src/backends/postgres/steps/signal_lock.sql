-- Locks the job while a signal is added, so that a concurrent suspend waits and then sees the signal.
--! rows: id text
SELECT job.seq, job.id, job.state, job.awaits, coalesce(job.signals, 0) AS signals
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
JOIN holdfast.job AS job ON true
  --@include by_id
FOR NO KEY UPDATE OF job
