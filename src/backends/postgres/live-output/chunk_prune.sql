-- Checks the jobs in `job_emitter` that are due, and deletes the chunks of those that no longer exist. A job that still
-- exists is checked again when its archive partition can be dropped, but at least daily and at most once a minute.
-- Returns one row per checked job, or at least `limit` rows if chunks may remain.
--! args: limit bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
due AS MATERIALIZED (
  SELECT emitter.job_seq, emitter.id
  FROM holdfast.job_emitter AS emitter
  WHERE emitter.ns = :ns AND emitter.check_at <= (SELECT now FROM clock)
  ORDER BY emitter.check_at
  LIMIT :limit
  FOR UPDATE SKIP LOCKED
),
checked AS MATERIALIZED (
  SELECT input.job_seq, target_job.seq IS NULL AS is_gone, target_job.dropped_at
  FROM (SELECT job_seq, id, job_seq % 2 AS i FROM due) AS input
  LEFT JOIN LATERAL (
    SELECT job.seq, NULL::bigint AS dropped_at
    FROM holdfast.job AS job
    WHERE job.seq + 0 = input.job_seq
      --@include by_id
    UNION ALL
    SELECT archive.seq, CASE WHEN archive.expiry_day > 0 THEN (archive.expiry_day + 1) * 86400000::bigint END
    FROM holdfast.archive AS archive
    WHERE archive.seq + 0 = input.job_seq
      --@include record_by_id
    LIMIT 1
  ) AS target_job ON true
),
deferred AS (
  UPDATE holdfast.job_emitter AS emitter
  SET check_at = greatest(clock.now + 60000, least(checked.dropped_at, clock.now + 86400000))
  FROM clock, checked
  WHERE NOT checked.is_gone AND emitter.job_seq = ANY (ARRAY[checked.job_seq])
),
orphaned AS (
  SELECT job_seq
  FROM checked
  WHERE is_gone
),
--@include delete_chunks,
deleted_emitters AS (
  DELETE FROM holdfast.job_emitter AS emitter
  USING orphaned
  WHERE emitter.job_seq = ANY (ARRAY[orphaned.job_seq]) AND (SELECT count(*) FROM deleted_chunks) < 10000
)
SELECT 1
FROM checked
UNION ALL
SELECT 1
FROM generate_series(1, :limit)
WHERE (SELECT count(*) FROM deleted_chunks) = 10000
