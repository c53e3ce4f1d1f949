-- Deletes at most 10,000 chunks of the jobs in `orphaned`, so that long outputs cannot make the statement time out.
-- chunk_prune.sql deletes the rest, and compares its count with the same limit.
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
