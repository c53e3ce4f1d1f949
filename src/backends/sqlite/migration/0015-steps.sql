-- Adds the step checkpoints and the signals of jobs.
-- schema.sql describes the columns under their current names.
CREATE TABLE holdfast_job_step (
  seq INTEGER PRIMARY KEY,
  at INTEGER NOT NULL,
  head TEXT NOT NULL,
  value ANY NOT NULL
) STRICT;

CREATE TABLE holdfast_job_signal (
  job_seq INTEGER NOT NULL,
  number INTEGER NOT NULL,
  at INTEGER NOT NULL,
  key TEXT NOT NULL,
  name TEXT,
  value ANY,
  PRIMARY KEY (job_seq, number),
  UNIQUE (job_seq, key)
) STRICT, WITHOUT ROWID;

ALTER TABLE holdfast_job ADD COLUMN signals INTEGER;
ALTER TABLE holdfast_job ADD COLUMN awaits TEXT;
