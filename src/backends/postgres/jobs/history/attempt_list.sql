-- Lists the attempts of jobs. An archived history is escaped again before it is parsed, because the server decodes
-- every string and rejects NUL characters and lone surrogates. `\\b` represents a backslash, and `\\u` the start of a
-- Unicode escape.
--! rows: id text
SELECT
  job.id, attempt.attempt, attempt.outcome, attempt.worker_id, attempt.lease_epoch, attempt.started_at,
  attempt.finished_at, attempt.duration_ms, attempt.failure::text
FROM
  --@include jobs_by_id
JOIN holdfast.attempt AS attempt ON attempt.job_seq = ANY (ARRAY[job.seq])
UNION ALL
SELECT
  archive.id, attempt.attempt, attempt.outcome, attempt.worker_id, attempt.lease_epoch, attempt.started_at,
  attempt.finished_at, attempt.duration_ms,
  replace(replace(attempt.failure::text, E'\\\\u', E'\\u'), E'\\\\b', E'\\\\')
FROM holdfast.archive AS archive
CROSS JOIN LATERAL json_to_recordset(
  replace(replace(archive.history::text, E'\\\\', E'\\\\b'), E'\\u', E'\\\\u')::json
) AS attempt (
  attempt integer, outcome text, worker_id text, lease_epoch bigint, started_at bigint, finished_at bigint,
  duration_ms float8, failure json
)
WHERE archive.ns + 0 = :ns AND archive.id = ANY (:id)
ORDER BY 1, 5
