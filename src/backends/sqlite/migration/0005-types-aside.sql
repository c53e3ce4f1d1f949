-- Lets a claim defer jobs that its worker has no handler for, and tracks the job types that no worker handles.
-- schema.sql describes the columns under their current names. `ns` is now `namespace_id`, and `lane` is now `queue`.
ALTER TABLE holdfast_job ADD COLUMN own_key TEXT;

-- Today `said_at` is `reported_at`.
CREATE TABLE holdfast_unknown_type (
  ns INTEGER NOT NULL,
  lane TEXT NOT NULL,
  type TEXT NOT NULL,
  since INTEGER NOT NULL,
  said_at INTEGER NOT NULL,
  PRIMARY KEY (ns, lane, type)
) STRICT, WITHOUT ROWID;
