-- Adds the step checkpoints and the signals of jobs.
-- schema.sql describes the columns under their current names.
CREATE TABLE holdfast.job_step (
  job_seq bigint NOT NULL,
  at bigint NOT NULL,
  number integer NOT NULL,
  head text NOT NULL,
  value text NOT NULL,
  PRIMARY KEY (job_seq, number)
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);
ALTER TABLE holdfast.archive ADD COLUMN steps json;

CREATE TABLE holdfast.job_signal (
  job_seq bigint NOT NULL,
  at bigint NOT NULL,
  number integer NOT NULL,
  key text COLLATE "C" NOT NULL,
  name text COLLATE "C",
  value text,
  PRIMARY KEY (job_seq, number),
  UNIQUE (job_seq, key)
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);

ALTER TABLE holdfast.job ADD COLUMN signals integer;
ALTER TABLE holdfast.job ADD COLUMN awaits text;
