-- Lists one page of a job's checkpoints, with the number of its `last` one. A checkpoint's key is the job's `seq << 14`
-- plus the checkpoint number, which `& 16383` extracts. Pages are not limited by size here, because the rows do not
-- cross a network.
SELECT
  :query AS query, seq & 16383 AS number, at, head, value,
  (
    SELECT max(seq) & 16383
    FROM holdfast_job_step
    WHERE seq > :seq << 14 AND seq < (:seq + 1) << 14
  ) AS last
FROM holdfast_job_step
WHERE seq > (:seq << 14 | :after) AND seq < (:seq + 1) << 14
ORDER BY seq
LIMIT :limit
