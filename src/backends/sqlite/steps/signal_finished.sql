-- Lists the replays that continue a finished job, oldest first. It also returns the given signal key if the job has
-- already received it. Replays are stored as signal rows with negative numbers.
SELECT key
FROM holdfast_job_signal
WHERE job_seq = (SELECT seq FROM holdfast_archive WHERE ns = :ns AND id = :id)
  AND (number < 0 OR key = :key)
ORDER BY number DESC
