-- Returns the sequence number and signal count of a live or archived job, before its checkpoints are read.
SELECT id, seq, coalesce(signals, 0) AS signals, :now AS now
FROM holdfast_job
WHERE ns = :ns AND id = :id
UNION ALL
SELECT
  id, seq,
  (
    SELECT coalesce(max(number), 0)
    FROM holdfast_job_signal
    WHERE job_seq = seq AND number > 0
  ),
  :now
FROM holdfast_archive
WHERE ns = :ns AND id = :id
LIMIT 1
