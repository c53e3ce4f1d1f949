-- The replays that continue a finished job, oldest first, and the given signal key if the job has seen it.
SELECT key FROM holdfast_job_signal
WHERE job_seq = (SELECT seq FROM holdfast_archive WHERE ns = :ns AND id = :id) AND (number < 0 OR key = :key)
ORDER BY number DESC
