-- Live output: the values that running jobs emit.
--
-- The values of a job are numbered, and stored in chunks. `last_number` is the number of a chunk's last value.
-- Chunks are deleted together with their job: by `job_finish`, or by a trigger on the archive.
--
-- A later job can reuse the `seq` of a deleted job, so `job_seq` and `job_created_at` together identify a job.

-- name: chunk_add
-- Appends a chunk to a job that still runs under the lease `token`, unless this or a later chunk is already stored.
INSERT INTO holdfast_job_chunk (job_seq, job_created_at, last_number, is_text, data)
SELECT job.seq, job.created_at, :last_number, :is_text, :data
FROM holdfast_job AS job
WHERE job.namespace_id = :ns
  AND job.id = :id
  AND job.state = 'running'
  AND job.token = :token
  AND NOT EXISTS (
    SELECT 1
    FROM holdfast_job_chunk AS chunk
    WHERE chunk.job_seq = job.seq AND chunk.job_created_at = job.created_at AND chunk.last_number >= :last_number
  )

-- name: chunk_list
-- Lists one page of an unfinished or archived job's chunks, limited by count and size, with the job's state and the
-- number of its `last` value. `length` does not read a blob, so only the chunks of the page are fetched.
-- Each row repeats `query`, which tells the caller which request the row answers.
WITH target_job AS MATERIALIZED (
  SELECT seq, created_at, state
  FROM holdfast_job
  WHERE namespace_id = :ns AND id = :id
  UNION ALL
  SELECT seq, created_at, state
  FROM holdfast_archive
  WHERE namespace_id = :ns AND id = :id
),
candidates AS (
  SELECT rowid AS chunk_id, last_number, length(data) AS bytes
  FROM holdfast_job_chunk INDEXED BY holdfast_job_chunk_number
  WHERE job_seq = (SELECT seq FROM target_job)
    AND job_created_at = (SELECT created_at FROM target_job)
    AND last_number > :after
  ORDER BY last_number
  LIMIT :limit
),
page AS (
  SELECT chunk_id, sum(bytes) OVER (ORDER BY last_number) - bytes AS bytes_before
  FROM candidates
)
SELECT
  :query AS query, target_job.state,
  (
    SELECT coalesce(max(last_number), 0)
    FROM holdfast_job_chunk
    WHERE job_seq = target_job.seq AND job_created_at = target_job.created_at
  ) AS last,
  chunk.last_number, chunk.is_text, chunk.data
FROM target_job
-- A job without further chunks still gets one row, with its state.
LEFT JOIN page ON page.bytes_before < :bytes
LEFT JOIN holdfast_job_chunk AS chunk ON chunk.rowid = page.chunk_id
