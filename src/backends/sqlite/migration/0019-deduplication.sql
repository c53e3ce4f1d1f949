-- Adds unique and debounced jobs.
-- schema.sql describes the columns under their current names. `ns` is now `namespace_id`.
ALTER TABLE holdfast_job ADD COLUMN deduplication TEXT;
ALTER TABLE holdfast_archive ADD COLUMN deduplication TEXT;

CREATE TABLE holdfast_deduplication (
  ns INTEGER NOT NULL,
  name TEXT NOT NULL,
  owner_id TEXT NOT NULL,
  follow_up_id TEXT,
  debounced_id TEXT,
  expires_at INTEGER,
  senders TEXT,
  PRIMARY KEY (ns, name)
) STRICT, WITHOUT ROWID;
CREATE INDEX holdfast_deduplication_expiry ON holdfast_deduplication (ns, expires_at) WHERE expires_at IS NOT NULL;
