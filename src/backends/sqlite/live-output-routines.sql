-- Deletes the live output of an archived job together with the job.
DROP TRIGGER IF EXISTS holdfast_archive_delete_chunks;
CREATE TRIGGER holdfast_archive_delete_chunks AFTER DELETE ON holdfast_archive WHEN old.has_history = 1
BEGIN
  DELETE FROM holdfast_job_chunk WHERE job_seq = old.seq;
END;
