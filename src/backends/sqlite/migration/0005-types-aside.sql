-- Lets a claim defer jobs that its worker has no handler for, and tracks the job types that no worker handles.
-- schema.sql describes the columns, under the names that they have after the migration `glossary-names`.
ALTER TABLE holdfast_job ADD COLUMN own_key TEXT;

CREATE TABLE holdfast_unknown_type (
  ns INTEGER NOT NULL,
  lane TEXT NOT NULL,
  type TEXT NOT NULL,
  since INTEGER NOT NULL,
  said_at INTEGER NOT NULL,
  PRIMARY KEY (ns, lane, type)
) STRICT, WITHOUT ROWID;
