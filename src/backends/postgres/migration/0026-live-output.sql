-- Adds live output, the values that a running job writes with `ctx.emit`.
-- schema.sql describes the columns under their current names.
CREATE TABLE holdfast.job_chunk (
  job_seq bigint NOT NULL,
  last_number bigint NOT NULL,
  is_text boolean NOT NULL,
  data bytea NOT NULL,
  PRIMARY KEY (job_seq, last_number)
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);

CREATE TABLE holdfast.job_emitter (
  job_seq bigint PRIMARY KEY,
  check_at bigint NOT NULL,
  ns integer NOT NULL, -- now `namespace_id`
  id text COLLATE "C" NOT NULL
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);
CREATE INDEX job_emitter_check ON holdfast.job_emitter (ns, check_at);
