-- Adds batch leases, which lease all jobs of a large claim with one row.
-- schema.sql describes the columns under their current names.
CREATE TABLE holdfast.batch_lease (
  epoch bigint NOT NULL,
  started_at bigint NOT NULL,
  expires_at bigint NOT NULL,
  max_seq bigint NOT NULL,
  last_run_at bigint NOT NULL,
  last_seq bigint NOT NULL,
  last_priority integer NOT NULL,
  ns integer NOT NULL, -- now `namespace_id`
  last_queue text COLLATE "C" NOT NULL,
  token text COLLATE "C" NOT NULL,
  worker_id text COLLATE "C" NOT NULL,
  queues text[] NOT NULL,
  seqs bigint[] NOT NULL,
  tids tid[] NOT NULL,
  PRIMARY KEY (ns, token)
) WITH (
  toast_tuple_target = 8160, autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 500,
  autovacuum_vacuum_cost_delay = 0
);
ALTER TABLE holdfast.batch_lease ALTER seqs SET STORAGE EXTERNAL, ALTER tids SET STORAGE EXTERNAL;
