-- Parks a job under its concurrency key, or under a type `label` if one is given. A label sorts below character 2 and
-- replaces `concurrency_key`, so the job's real key moves to `own_key`.
UPDATE holdfast_job
SET
  parked = 1,
  concurrency_key = coalesce(:label, CASE WHEN concurrency_key < char(2) THEN own_key ELSE concurrency_key END),
  own_key = CASE
    WHEN :label IS NOT NULL THEN CASE WHEN concurrency_key < char(2) THEN own_key ELSE concurrency_key END
  END
WHERE seq = :seq AND state = 'queued'
