-- Deletes the completed jobs in `completion` whose leases are valid. `batch` is a position in `acked_batch`. A member
-- of a batch is given by its ordinal (`member`), and any other job by `row_token`.
-- Some jobs are left to job_finish, because handling them here would slow every call: jobs with stored attempts or
-- logs, jobs with dependencies, replays, all jobs if the feed is enabled, and jobs whose row has just moved.
DELETE FROM holdfast.job AS job
USING (
  SELECT
    input.*, acked_batch.epoch, acked_batch.started_at, acked_batch.worker_id, acked_batch.token AS batch_token,
    acked_batch.seqs[input.member + 1] AS seq,
    coalesce(acked_batch.tids[input.member + 1], (
      SELECT job.ctid
      FROM holdfast.job AS job
      WHERE true
        --@include by_id
    )) AS tid
  FROM acked_batch
  CROSS JOIN LATERAL (SELECT * FROM completion WHERE completion.batch = acked_batch.number OFFSET 0) AS input
  -- All batches are locked before the first job.
  WHERE (SELECT count(*) FROM acked_batch, batch_checked) > 0 AND NOT EXISTS (SELECT FROM feed)
  OFFSET 0
) AS input
WHERE job.ctid = input.tid
  AND CASE
    WHEN input.member IS NULL THEN job.state = 'running'
      -- @guard postgres-batch-ack-checks-row-token
      AND job.token = input.row_token
    ELSE job.id = input.id
      -- @guard postgres-ack-checks-batch-member
      AND job.seq = input.seq AND job.lease_epoch < input.epoch
  END
  AND NOT job.recorded
  AND job.linked IS NULL
  AND job.replay_of IS NULL
