-- Live output (`ctx.emit`). `last_number` is the number of the chunk's last value. A later job can reuse the `seq` of a
-- deleted one, so `job_created_at` prevents that job from seeing chunks that an earlier release left behind.
CREATE TABLE holdfast_job_chunk (
  job_seq INTEGER NOT NULL,
  job_created_at INTEGER NOT NULL,
  last_number INTEGER NOT NULL,
  is_text INTEGER NOT NULL,
  data BLOB NOT NULL
) STRICT;
CREATE UNIQUE INDEX holdfast_job_chunk_number ON holdfast_job_chunk (job_seq, job_created_at, last_number);

-- A trigger also works when an earlier release applies retention.
CREATE TRIGGER holdfast_archive_delete_chunks AFTER DELETE ON holdfast_archive WHEN old.recorded = 1
BEGIN
  DELETE FROM holdfast_job_chunk WHERE job_seq = old.seq;
END;

-- Jobs that have chunks and were unfinished at the last maintenance. Maintenance uses this table to find the chunks of
-- jobs that an earlier release deleted without archiving them. A trigger on `holdfast_job` would slow down every ack.
CREATE TABLE holdfast_job_emitter (
  ns INTEGER NOT NULL,
  job_seq INTEGER NOT NULL,
  job_created_at INTEGER NOT NULL,
  PRIMARY KEY (ns, job_seq, job_created_at)
) STRICT, WITHOUT ROWID;
