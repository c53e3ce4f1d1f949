-- Parks a ready job: moves it from the ready index to the index of its concurrency key, or of `label` if one is given.
-- A label stands for a job type and replaces `concurrency_key`, so the job's real key moves to `own_key`. Labels start
-- with byte 0x01, so only labels sort below 0x02 (see `deferred-types.ts`).
--! rows: seq bigint, label text
WITH
--@include batch_checked
UPDATE holdfast.job AS job
SET
  parked = true,
  concurrency_key = coalesce(
    input.label,
    CASE WHEN job.concurrency_key < E'\x02' THEN job.own_key ELSE job.concurrency_key END
  ),
  own_key = CASE
    WHEN input.label IS NOT NULL
      THEN CASE WHEN job.concurrency_key < E'\x02' THEN job.own_key ELSE job.concurrency_key END
  END
FROM unnest(:rows) AS input (seq, label)
WHERE EXISTS (SELECT FROM batch_checked)
  AND job.state || '' = 'queued'
  --@include by_seq
