-- Unparks a job. If it was parked under a type label, its concurrency key is restored from `own_key`.
UPDATE holdfast_job
SET
  parked = 0,
  concurrency_key = CASE WHEN concurrency_key < char(2) THEN own_key ELSE concurrency_key END,
  own_key = NULL
WHERE seq = :seq
