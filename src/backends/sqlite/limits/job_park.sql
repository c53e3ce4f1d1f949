-- Parks a ready job: moves it from the ready index to the index of its concurrency key, or of `label` if one is given.
-- A label stands for a job type and replaces `concurrency_key`, so the job's real key moves to `own_key`. Labels start
-- with byte 0x01, so only labels sort below 0x02 (see `deferred-types.ts`).
UPDATE holdfast_job
SET
  parked = 1,
  concurrency_key = coalesce(:label, CASE WHEN concurrency_key < char(2) THEN own_key ELSE concurrency_key END),
  own_key = CASE
    WHEN :label IS NOT NULL THEN CASE WHEN concurrency_key < char(2) THEN own_key ELSE concurrency_key END
  END
WHERE seq = :seq AND state = 'queued'
