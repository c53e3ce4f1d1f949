-- Marks the live output of the jobs in `deleted` as due for chunk_prune.sql. delete_chunks.sql follows.
orphaned AS (
  UPDATE holdfast.job_emitter AS emitter
  SET check_at = 0
  FROM deleted
  WHERE emitter.job_seq = ANY (ARRAY[deleted.seq])
  RETURNING emitter.job_seq
)
