-- Returns a JSON array with the `seq` of each unfinished job in `states` and in the queues from `first` to `last`.
-- Returns NULL if the limit is reached. Running jobs are always few, so they are not limited. Each branch has an ORDER
-- BY so that the planner picks that state's index.
--! args: states text, first text, last text, limit bigint
WITH found AS MATERIALIZED (
  (
    SELECT seq FROM holdfast.job
    WHERE $2::text::jsonb @> '"queued"' AND ns = $1 AND lane BETWEEN $3::text AND $4::text AND state = 'queued' AND NOT parked
    ORDER BY lane, priority DESC LIMIT $5::bigint
  )
  UNION ALL (
    SELECT seq FROM holdfast.job
    WHERE $2::text::jsonb @> '"queued"' AND ns = $1 AND lane BETWEEN $3::text AND $4::text AND state = 'queued' AND parked
    ORDER BY lane, concurrency_key LIMIT $5::bigint
  )
  UNION ALL
  SELECT timed.seq FROM json_array_elements_text($2::text::json) AS kind (state) CROSS JOIN LATERAL (
    SELECT job.seq FROM holdfast.job AS job
    WHERE job.ns = $1 AND job.state = kind.state AND job.lane BETWEEN $3::text AND $4::text AND job.state IN ('scheduled', 'retry_wait')
    ORDER BY job.lane LIMIT $5::bigint
  ) AS timed WHERE kind.state IN ('scheduled', 'retry_wait')
  UNION ALL (
    SELECT (SELECT job.seq FROM holdfast.job AS job WHERE job.ns = $1 AND job.id = child.id) FROM holdfast.child AS child
    WHERE $2::text::jsonb @> '"waiting"' AND child.ns = $1 AND child.lane BETWEEN $3::text AND $4::text
    ORDER BY child.lane LIMIT $5::bigint
  )
  LIMIT $5::bigint
)
SELECT CASE WHEN (SELECT count(*) FROM found) < $5::bigint THEN array_to_json(ARRAY(
  SELECT seq FROM found WHERE seq IS NOT NULL
  UNION ALL
  SELECT seq FROM holdfast.job WHERE $2::text::jsonb @> '"running"' AND ns = $1 AND state = 'running'
))::text END AS seqs
