-- Uses the state indexes to find the live jobs in `states` and in the queues from `first` to `last`. Returns their
-- sequence numbers as a JSON array, or null if `limit` or more jobs are waiting. Running jobs are always few, so they
-- do not count towards the limit.
WITH requested (state) AS (SELECT value FROM json_each(:states)),
matching (seq) AS MATERIALIZED (
  SELECT seq
  FROM requested
  CROSS JOIN holdfast_job AS job INDEXED BY holdfast_job_ready
  WHERE requested.state = 'queued'
    AND ns = :ns
    AND lane BETWEEN :first AND :last
    AND job.state = 'queued'
    AND parked = 0
  UNION ALL
  SELECT seq
  FROM requested
  CROSS JOIN holdfast_job AS job INDEXED BY holdfast_job_parked
  WHERE requested.state = 'queued'
    AND ns = :ns
    AND lane BETWEEN :first AND :last
    AND job.state = 'queued'
    AND parked = 1
  UNION ALL
  SELECT seq
  FROM requested
  CROSS JOIN holdfast_job AS job INDEXED BY holdfast_job_timed
  WHERE ns = :ns
    AND lane BETWEEN :first AND :last
    AND job.state = requested.state
    AND job.state IN ('scheduled', 'retry_wait')
  UNION ALL
  SELECT seq
  FROM requested
  CROSS JOIN holdfast_child AS child INDEXED BY holdfast_child_lane
  CROSS JOIN holdfast_job AS job INDEXED BY holdfast_job_id
  WHERE requested.state = 'waiting'
    AND child.ns = :ns
    AND child.lane BETWEEN :first AND :last
    AND job.ns = :ns
    AND job.id = child.id
  LIMIT :limit
)
SELECT CASE
  WHEN (SELECT count(*) FROM matching) < :limit THEN (
    SELECT json_group_array(seq)
    FROM (
      SELECT seq
      FROM matching
      UNION ALL
      SELECT seq
      FROM requested
      CROSS JOIN holdfast_job AS job INDEXED BY holdfast_job_lease
      WHERE requested.state = 'running' AND ns = :ns AND job.state = 'running'
    )
  )
END AS seqs
