-- Trims a job's attempt history to the `first` oldest and the `newest` latest attempts, and adds the number deleted to
-- `left_out`. That is usually one row, but an earlier release may have stored more. A locked job is skipped until its
-- next attempt.
--! args: first bigint, newest bigint
--! rows: id text
WITH locked AS MATERIALIZED (
  SELECT
    job.seq,
    (
      SELECT attempt.lease_epoch
      FROM holdfast.attempt AS attempt
      WHERE attempt.job_seq = ANY (ARRAY[job.seq])
      ORDER BY attempt.lease_epoch
      LIMIT 1 OFFSET :first - 1
    ) AS first_epoch,
    (
      SELECT attempt.lease_epoch
      FROM holdfast.attempt AS attempt
      WHERE attempt.job_seq = ANY (ARRAY[job.seq])
      ORDER BY attempt.lease_epoch DESC
      LIMIT 1 OFFSET :newest - 1
    ) AS newest_epoch
  FROM holdfast.job AS job, unnest(:id) WITH ORDINALITY AS input (id, i)
  WHERE job.recorded
    --@include by_id
  FOR UPDATE OF job SKIP LOCKED
),
deleted AS (
  DELETE FROM holdfast.attempt AS attempt
  USING locked
  WHERE attempt.job_seq = ANY (ARRAY[locked.seq])
    AND attempt.lease_epoch > locked.first_epoch
    AND attempt.lease_epoch < locked.newest_epoch
  RETURNING attempt.job_seq
)
UPDATE holdfast.job AS job
SET left_out = coalesce(job.left_out, 0) + input.count
FROM (
  SELECT job_seq AS seq, count(*)::integer AS count
  FROM deleted
  GROUP BY job_seq
) AS input
WHERE job.recorded
  --@include by_seq
