-- Returns whether a job has already received a signal with this key, and the number and total size of its unconsumed
-- signals. A consumed signal keeps its row, with a NULL name.
--! args: seq bigint, key text
SELECT
  EXISTS (
    SELECT FROM holdfast.job_signal
    -- Every statement is sent the namespace, and the server needs one use of that parameter to know its type.
    WHERE job_seq = :seq AND key = :key AND :ns::integer IS NOT NULL
  )::integer AS is_known,
  count(*) AS waiting,
  coalesce(sum(octet_length(value)), 0) AS bytes
FROM holdfast.job_signal
WHERE job_seq = :seq AND name IS NOT NULL
