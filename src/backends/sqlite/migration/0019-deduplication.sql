-- Unique and debounced jobs. `deduplication` is JSON with the job's kind and key. The job table gets no index for it,
-- so other jobs pay nothing.
ALTER TABLE holdfast_job ADD COLUMN deduplication TEXT;
ALTER TABLE holdfast_archive ADD COLUMN deduplication TEXT;

-- One row per key that is in use.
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
