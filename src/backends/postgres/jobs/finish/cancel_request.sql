-- Requests the cancellation of running jobs. A worker sees the request when it next renews the lease.
-- If the job is a member of a batch, the guard trigger spills its lease as part of the update.
-- `|| ''` forces a lookup by id. With an index on state, the planner could scan all jobs in that state for each row.
--! rows: id text
UPDATE holdfast.job AS job
SET cancel_requested = true
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
WHERE (
    job.state || '' = 'running'
    OR EXISTS (
      SELECT FROM holdfast.batch_leases(:ns) AS lease
      WHERE lease.epoch > job.lease_epoch AND job.seq = ANY (lease.seqs)
    )
  )
  --@include by_id
RETURNING input.i, 0 AS now
