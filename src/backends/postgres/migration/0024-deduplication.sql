-- Adds unique and debounced jobs.
-- schema.sql describes the columns under their current names.
ALTER TABLE holdfast.job ADD COLUMN deduplication text;
ALTER TABLE holdfast.archive ADD COLUMN deduplication text;

CREATE TABLE holdfast.deduplication (
  expires_at bigint,
  ns integer NOT NULL, -- now `namespace_id`
  name text COLLATE "C" NOT NULL,
  owner_id text COLLATE "C" NOT NULL,
  follow_up_id text COLLATE "C",
  debounced_id text COLLATE "C",
  senders text,
  PRIMARY KEY (name, ns)
) WITH (fillfactor = 80, autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);
CREATE INDEX deduplication_expiry ON holdfast.deduplication (ns, expires_at) WHERE expires_at IS NOT NULL;

CREATE TABLE holdfast.deduplication_deferred (
  seq bigint GENERATED ALWAYS AS IDENTITY,
  ns integer NOT NULL, -- now `namespace_id`
  name text COLLATE "C" NOT NULL,
  PRIMARY KEY (ns, seq)
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 1000);
