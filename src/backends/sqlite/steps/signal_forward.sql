-- Records a replay under the finished job that it continues. Negative numbers keep these rows apart from real signals.
UPDATE holdfast_archive
SET recorded = 1
WHERE ns = :ns AND id = :id AND recorded = 0;

INSERT OR IGNORE INTO holdfast_job_signal (job_seq, number, at, key)
SELECT
  seq,
  (
    SELECT min(0, coalesce(min(number), 0)) - 1
    FROM holdfast_job_signal
    WHERE job_seq = seq
  ),
  :now, :key
FROM holdfast_archive
WHERE ns = :ns AND id = :id
