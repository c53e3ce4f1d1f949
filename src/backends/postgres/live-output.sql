-- Live output: the values that running jobs emit.
--
-- The values of a job are numbered, and stored in chunks. `last_number` is the number of a chunk's last value.
-- `job_emitter` lists jobs with chunks, so that maintenance can find the chunks of deleted jobs. A read returns its
-- `query` parameter, which tells the caller which request a row answers.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: chunk_add
-- Appends chunks of live output, and skips those that are not after the job's last chunk. The lock on the job's row
-- makes the chunks commit before the job finishes or gets another lease. Maintenance first checks the job after an
-- hour.
-- `data` arrives as `\x` followed by the bytes in hex.
--! rows: id text, token text, last_number bigint, is_text integer, data value
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
leased AS MATERIALIZED (
  SELECT job.seq, job.id, input.last_number, input.is_text, input.data
  FROM unnest(:rows) WITH ORDINALITY AS input (id, token, last_number, is_text, data, i)
  JOIN holdfast.job AS job ON @unindexed(job.state) = 'running'
    AND job.token = input.token
    AND @job_by_id
  FOR NO KEY UPDATE OF job
),
added_emitters AS (
  INSERT INTO holdfast.job_emitter (job_seq, check_at, namespace_id, id)
  SELECT leased.seq, clock.now + 3600000, :ns, leased.id
  FROM clock, leased
  ON CONFLICT DO NOTHING
)
INSERT INTO holdfast.job_chunk (job_seq, last_number, is_text, data)
SELECT leased.seq, leased.last_number, leased.is_text <> 0, decode(substr(leased.data, 3), 'hex')
FROM leased
WHERE leased.last_number > (
  SELECT coalesce(max(chunk.last_number), 0)
  FROM holdfast.job_chunk AS chunk
  WHERE chunk.job_seq = leased.seq
)
ON CONFLICT DO NOTHING

-- name: chunk_list
-- Lists one page of an unfinished or archived job's chunks, limited by count and size, with the job's state and the
-- number of its `last` value. `octet_length` does not read large values, so only the chunks of the page are fetched.
--! rows: query integer, id text, after bigint, bytes bigint, limit bigint
SELECT input.query, target_job.state, newest.last, page.last_number, page.is_text::integer AS is_text, page.data
FROM unnest(:rows) WITH ORDINALITY AS input (query, id, after, bytes, "limit", i)
CROSS JOIN LATERAL (
  SELECT job.seq, coalesce(batch_state, job.state) AS state
  FROM holdfast.job AS job
  --@include batch_lease_of_job
  WHERE @job_by_id
  UNION ALL
  SELECT archive.seq, archive.state
  FROM holdfast.archive AS archive
  WHERE @archive_by_id
  LIMIT 1
) AS target_job
CROSS JOIN LATERAL (
  SELECT coalesce(max(chunk.last_number), 0) AS last
  FROM holdfast.job_chunk AS chunk
  WHERE chunk.job_seq = target_job.seq
) AS newest
LEFT JOIN LATERAL (
  SELECT
    chunk.last_number, chunk.is_text, chunk.data,
    sum(octet_length(chunk.data)) OVER earlier - octet_length(chunk.data) AS bytes_before
  FROM holdfast.job_chunk AS chunk
  WHERE chunk.job_seq = target_job.seq AND chunk.last_number > input.after
  WINDOW earlier AS (ORDER BY chunk.last_number ROWS UNBOUNDED PRECEDING)
  ORDER BY chunk.last_number
  LIMIT input."limit"
) AS page ON page.bytes_before < input.bytes

-- name: chunk_prune (PostgreSQL only)
-- Checks the jobs in `job_emitter` that are due, and deletes the chunks of those that no longer exist. A job that still
-- exists is checked again when its archive partition can be dropped, but at least daily and at most once a minute.
-- Returns one row per checked job, or at least `limit` rows if chunks may remain.
--! args: limit bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
due AS MATERIALIZED (
  SELECT emitter.job_seq, emitter.id
  FROM holdfast.job_emitter AS emitter
  WHERE emitter.namespace_id = :ns AND emitter.check_at <= (SELECT now FROM clock)
  ORDER BY emitter.check_at
  LIMIT :limit
  FOR UPDATE SKIP LOCKED
),
checked AS MATERIALIZED (
  SELECT input.job_seq, target_job.seq IS NULL AS is_gone, target_job.dropped_at
  -- The fragment `job_by_id` needs a small integer `i` that depends on the row. Its value does not matter.
  FROM (SELECT job_seq, id, job_seq % 2 AS i FROM due) AS input
  LEFT JOIN LATERAL (
    SELECT job.seq, NULL::bigint AS dropped_at
    FROM holdfast.job AS job
    WHERE job.seq + 0 = input.job_seq AND @job_by_id
    UNION ALL
    SELECT archive.seq, CASE WHEN archive.expiry_day > 0 THEN (archive.expiry_day + 1) * 86400000::bigint END
    FROM holdfast.archive AS archive
    WHERE archive.seq + 0 = input.job_seq AND @archive_by_id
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

-- fragment: orphan_chunks
-- Marks the live output of the jobs in `deleted` as due for `chunk_prune`. `delete_chunks` follows.
orphaned AS (
  UPDATE holdfast.job_emitter AS emitter
  SET check_at = 0
  FROM deleted
  WHERE emitter.job_seq = ANY (ARRAY[deleted.seq])
  RETURNING emitter.job_seq
)

-- fragment: delete_chunks
-- Deletes at most 10,000 chunks of the jobs in `orphaned`, so that long outputs cannot make the statement time out.
-- `chunk_prune` deletes the rest, and compares its count with the same limit.
deleted_chunks AS (
  DELETE FROM holdfast.job_chunk
  WHERE ctid = ANY (ARRAY(
    SELECT chunk.ctid
    FROM orphaned
    CROSS JOIN LATERAL (
      SELECT stored.ctid
      FROM holdfast.job_chunk AS stored
      WHERE stored.job_seq = orphaned.job_seq
      ORDER BY stored.last_number
      LIMIT 10000
    ) AS chunk
    LIMIT 10000
  ))
  RETURNING 1
)
