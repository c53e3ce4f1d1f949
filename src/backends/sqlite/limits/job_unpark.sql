-- Unparks a job. If it was parked under a type label, its concurrency key is restored from `own_key`.
-- A job that a worker skipped because of its type has a label in `concurrency_key`, and its real key in `own_key`.
-- A label starts with byte 0x01, so only labels sort below 0x02 (see `deferred-types.ts`).
UPDATE holdfast_job
SET
  parked = 0,
  concurrency_key = CASE WHEN concurrency_key < char(2) THEN own_key ELSE concurrency_key END,
  own_key = NULL
WHERE seq = :seq
