-- Adds live output, the values that a running job writes with `ctx.emit`.
-- schema.sql describes the columns under their current names. `ns` is now `namespace_id`.
CREATE TABLE holdfast_job_chunk (
  job_seq INTEGER NOT NULL,
  job_created_at INTEGER NOT NULL,
  last_number INTEGER NOT NULL,
  is_text INTEGER NOT NULL,
  data BLOB NOT NULL
) STRICT;
CREATE UNIQUE INDEX holdfast_job_chunk_number ON holdfast_job_chunk (job_seq, job_created_at, last_number);

CREATE TABLE holdfast_job_emitter (
  ns INTEGER NOT NULL,
  job_seq INTEGER NOT NULL,
  job_created_at INTEGER NOT NULL,
  PRIMARY KEY (ns, job_seq, job_created_at)
) STRICT, WITHOUT ROWID;
