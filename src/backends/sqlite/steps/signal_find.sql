-- Returns whether a job has already received a signal with this key, and the number and total size of its unconsumed
-- signals. A consumed signal keeps its row, with a NULL name.
SELECT
  EXISTS (
    SELECT 1
    FROM holdfast_job_signal
    WHERE job_seq = :seq AND key = :key
  ) AS is_known,
  count(*) AS waiting,
  coalesce(sum(octet_length(value)), 0) AS bytes
FROM holdfast_job_signal
WHERE job_seq = :seq AND name IS NOT NULL
