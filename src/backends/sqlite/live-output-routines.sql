-- Deletes the live output (the values from `ctx.emit`) of an archived job together with the job. Only a job with
-- `has_history` has rows in other tables.
DROP TRIGGER IF EXISTS holdfast_archive_delete_chunks;
CREATE TRIGGER holdfast_archive_delete_chunks AFTER DELETE ON holdfast_archive WHEN old.has_history = 1
BEGIN
  DELETE FROM holdfast_job_chunk WHERE job_seq = old.seq;
END;
