-- Lists one page of a live or archived job's chunks, limited by count and size, with the job's state and the number of
-- its `last` value. `length` does not read a blob, so only the chunks of the page are fetched.
WITH target_job AS MATERIALIZED (
  SELECT seq, created_at, state
  FROM holdfast_job
  WHERE ns = :ns AND id = :id
  UNION ALL
  SELECT seq, created_at, state
  FROM holdfast_archive
  WHERE ns = :ns AND id = :id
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
LEFT JOIN page ON page.bytes_before < :bytes
LEFT JOIN holdfast_job_chunk AS chunk ON chunk.rowid = page.chunk_id
