-- Returns a JSON array with the `seq` of each unfinished job in `states` and in the queues from `first` to `last`.
-- Returns NULL if the limit is reached. Running jobs are always few, so they are not limited. Each branch has an ORDER
-- BY so that the planner picks that state's index.
--! args: states text, first text, last text, limit bigint
WITH
--@include batch_leased_jobs,
candidates AS MATERIALIZED (
  (
    SELECT seq
    FROM holdfast.job
    WHERE :states::jsonb @> '"queued"'
      AND ns = :ns
      AND lane BETWEEN :first AND :last
      AND state = 'queued'
      AND NOT parked
    ORDER BY lane, priority DESC
    LIMIT :limit
  )
  UNION ALL
  (
    SELECT seq
    FROM holdfast.job
    WHERE :states::jsonb @> '"queued"'
      AND ns = :ns
      AND lane BETWEEN :first AND :last
      AND state = 'queued'
      AND parked
    ORDER BY lane, concurrency_key
    LIMIT :limit
  )
  UNION ALL
  SELECT delayed.seq
  FROM json_array_elements_text(:states::json) AS listed (state)
  CROSS JOIN LATERAL (
    SELECT job.seq
    FROM holdfast.job AS job
    WHERE job.ns = :ns
      AND job.state = listed.state
      AND job.lane BETWEEN :first AND :last
      AND job.state IN ('scheduled', 'retry_wait')
    ORDER BY job.lane
    LIMIT :limit
  ) AS delayed
  WHERE listed.state IN ('scheduled', 'retry_wait')
  UNION ALL
  (
    SELECT (
      SELECT job.seq
      FROM holdfast.job AS job
      WHERE job.ns = :ns AND job.id = child.id
    )
    FROM holdfast.child AS child
    WHERE :states::jsonb @> '"waiting"' AND child.ns = :ns AND child.lane BETWEEN :first AND :last
    ORDER BY child.lane
    LIMIT :limit
  )
  LIMIT :limit
)
SELECT CASE
  WHEN (SELECT count(*) FROM candidates) < :limit THEN array_to_json(ARRAY(
    SELECT seq
    FROM candidates
    WHERE seq IS NOT NULL
    UNION ALL
    SELECT seq
    FROM holdfast.job
    WHERE :states::jsonb @> '"running"' AND ns = :ns AND state = 'running'
    UNION ALL
    SELECT seq
    FROM batch_leased
    WHERE :states::jsonb @> '"running"'
  ))::text
END AS seqs
