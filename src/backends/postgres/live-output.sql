-- Live output: the values that running jobs emit.
--
-- The values of a job are numbered, and stored in chunks. `last_number` is the number of a chunk's last value.
-- Chunks can outlive their job, because retention drops a whole day of archived jobs at once. The table `job_emitter`
-- therefore lists the jobs that have chunks (emitters). At `check_at`, maintenance checks that the job still exists.
--
-- `:input_rows` is the caller's batch as the table `input`: the columns of the `rows` header, and the row number `i`.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).
-- `@lookup(a, b)` means `a = b`, and makes the planner use an index on `a`.
-- `@unindexed(a)` means `a`, and keeps the planner from using an index on it.

-- fragment: last_emitted_number(job)
SELECT coalesce(max(chunk.last_number), 0) AS last FROM holdfast.job_chunk AS chunk WHERE chunk.job_seq = {job}.seq

-- name: chunk_add
-- Appends chunks to jobs that still run under the lease `token`, and skips chunks that were already stored. The lock on
-- the job's row makes the chunks commit before the job finishes or gets another lease. `data` arrives as `\x` followed
-- by hex digits.
--! rows: id text, token text, last_number bigint, is_text integer, data value
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
leased AS MATERIALIZED (
  SELECT job.seq, job.id, input.last_number, input.is_text, input.data
  FROM :input_rows
  JOIN holdfast.job AS job ON @unindexed(job.state) = 'running'
    AND job.token = input.token
    AND @job_by_id(input)
  FOR NO KEY UPDATE OF job
),
added_emitters AS (
  INSERT INTO holdfast.job_emitter (job_seq, check_at, namespace_id, id)
  -- The first check is due in one hour.
  SELECT leased.seq, clock.now + 3600000, :ns, leased.id
  FROM clock, leased
  ON CONFLICT DO NOTHING
)
INSERT INTO holdfast.job_chunk (job_seq, last_number, is_text, data)
SELECT leased.seq, leased.last_number, leased.is_text <> 0, leased.data::bytea
FROM leased
WHERE leased.last_number > (@last_emitted_number(leased))
ON CONFLICT DO NOTHING

-- name: chunk_list
-- Lists one page of an unfinished or archived job's chunks, limited by count and size, with the job's state and the
-- number of its `last` value. `octet_length` does not read large values, so only the chunks of the page are fetched.
-- Each row repeats `query`, which tells the caller which request the row answers.
--! rows: query integer, id text, after bigint, bytes bigint, limit bigint
SELECT input.query, target_job.state, newest.last, page.last_number, page.is_text::integer AS is_text, page.data
FROM :input_rows
CROSS JOIN LATERAL (
  SELECT job.seq, job.state
  FROM holdfast.job AS job
  WHERE @job_by_id(input)
  UNION ALL
  SELECT archive.seq, archive.state
  FROM holdfast.archive AS archive
  WHERE @archive_by_id(input)
  LIMIT 1
) AS target_job
CROSS JOIN LATERAL (@last_emitted_number(target_job)) AS newest
LEFT JOIN LATERAL (
  SELECT
    chunk.last_number, chunk.is_text, chunk.data,
    sum(octet_length(chunk.data)) OVER up_to_chunk - octet_length(chunk.data) AS bytes_before
  FROM holdfast.job_chunk AS chunk
  WHERE chunk.job_seq = target_job.seq AND chunk.last_number > input.after
  WINDOW up_to_chunk AS (ORDER BY chunk.last_number ROWS UNBOUNDED PRECEDING)
  ORDER BY chunk.last_number
  LIMIT input."limit"
) AS page ON page.bytes_before < input.bytes

-- name: chunk_prune (PostgreSQL only)
-- Checks up to `limit` emitters that are due. It deletes the chunks of the jobs that no longer exist, and schedules the
-- next check of the others. The caller repeats the statement while it returns `limit` rows or more.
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
-- Step 1: look up each emitter's job. The row number `i` is there only because `job_by_id` requires it.
checked AS MATERIALIZED (
  SELECT input.job_seq, target_job.seq IS NULL AS is_gone, target_job.dropped_at
  FROM (SELECT job_seq, id, row_number() OVER () AS i FROM due) AS input
  LEFT JOIN LATERAL (
    -- Finds the unfinished or archived job of an emitter. Ids can be reused, so `seq` must match too. `+ 0` keeps
    -- the planner on the id index. `dropped_at` is the end of the day on which the archived job expires, if it has one.
    SELECT job.seq, NULL::bigint AS dropped_at
    FROM holdfast.job AS job
    WHERE job.seq + 0 = input.job_seq AND @job_by_id(input)
    UNION ALL
    SELECT
      archive.seq,
      CASE WHEN archive.expiry_day > 0 THEN (archive.expiry_day + 1) * 86400000::bigint END AS dropped_at
    FROM holdfast.archive AS archive
    WHERE archive.seq + 0 = input.job_seq AND @archive_by_id(input)
    LIMIT 1
  ) AS target_job ON true
),
-- Step 2: schedule the next check of the jobs that still exist.
rescheduled AS (
  UPDATE holdfast.job_emitter AS emitter
  -- The time at which the job is dropped, but at least a minute and at most a day from now.
  SET check_at = greatest(clock.now + 60000, least(checked.dropped_at, clock.now + 86400000))
  FROM clock, checked
  WHERE NOT checked.is_gone AND @lookup(emitter.job_seq, checked.job_seq)
),
-- Step 3: delete the chunks of the others. The include reads `orphaned` and defines `deleted_chunks`.
orphaned AS (SELECT job_seq FROM checked WHERE is_gone),
--@include delete_chunks,
-- Step 4: delete their emitters too, unless step 3 reached its limit and may have left chunks.
deletion AS (SELECT count(*) < 10000 AS is_complete FROM deleted_chunks),
deleted_emitters AS (
  DELETE FROM holdfast.job_emitter AS emitter
  USING orphaned
  WHERE @lookup(emitter.job_seq, orphaned.job_seq) AND (SELECT is_complete FROM deletion)
)
-- One row per checked emitter.
SELECT 1 FROM checked
UNION ALL
-- If chunks remain, these extra rows make the caller repeat the statement.
SELECT 1 FROM generate_series(1, :limit) WHERE NOT (SELECT is_complete FROM deletion)

-- fragment: orphan_chunks
-- For the statements in jobs/ that delete jobs and list them in a CTE `deleted`. It provides the input of
-- `delete_chunks`, and makes the emitters due at once, so that `chunk_prune` deletes whatever remains.
orphaned AS (
  UPDATE holdfast.job_emitter AS emitter
  SET check_at = 0
  FROM deleted
  WHERE emitter.job_seq = ANY (ARRAY[deleted.seq])
  RETURNING emitter.job_seq
)

-- fragment: delete_chunks
-- Deletes the first chunks of the jobs in the CTE `orphaned`. DELETE has no LIMIT, so a subquery selects the rows by
-- their address (`ctid`). The limit prevents a timeout on a long output. `chunk_prune` tests for the same number.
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
