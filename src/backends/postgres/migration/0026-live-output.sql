-- Live output (`ctx.emit`). Chunks stay here after their job has finished, so that a reader can page through them by
-- index. `last_number` is the number of the chunk's last value.
CREATE TABLE holdfast.job_chunk (
  job_seq bigint NOT NULL,
  last_number bigint NOT NULL,
  is_text boolean NOT NULL,
  data bytea NOT NULL,
  PRIMARY KEY (job_seq, last_number)
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);

-- One row per job that has chunks. At `check_at`, maintenance checks whether the job still exists. That finds the chunks
-- of jobs that were dropped with an archive partition or deleted by an earlier release.
CREATE TABLE holdfast.job_emitter (
  job_seq bigint PRIMARY KEY,
  check_at bigint NOT NULL,
  ns integer NOT NULL,
  id text COLLATE "C" NOT NULL
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);
CREATE INDEX job_emitter_check ON holdfast.job_emitter (ns, check_at);
