-- Joins the batch lease of `job`, if it has one. Its columns replace those of the job's row.
LEFT JOIN LATERAL (
  SELECT
    'running'::text COLLATE "C" AS batch_state, job.attempts + 1 AS batch_attempts, lease.epoch AS batch_epoch,
    lease.worker_id AS batch_worker_id, lease.started_at AS batch_started_at, lease.expires_at AS batch_expires_at,
    lease.token || (array_position(lease.seqs, job.seq) - 1) AS batch_token
  FROM holdfast.batch_leases(:ns) AS lease
  WHERE (job.state = 'queued' AND job.seq IN (SELECT unnest(seqs) FROM holdfast.batch_leases(:ns))) IS TRUE
    AND lease.epoch > job.lease_epoch
    AND job.seq = ANY (lease.seqs)
  LIMIT 1
) AS batch_lease ON true
