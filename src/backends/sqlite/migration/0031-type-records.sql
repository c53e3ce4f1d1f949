ALTER TABLE holdfast_job_signal ADD COLUMN is_validated INTEGER;

-- The hooks and the codec that workers have recorded for their job types (see protocol/type-messages.ts).
CREATE TABLE holdfast_type_record (
  namespace_id INTEGER NOT NULL,
  queue TEXT NOT NULL,
  type TEXT NOT NULL,
  -- `TypeFacts` as JSON. NULL if the latest worker has neither.
  facts TEXT,
  expires_at INTEGER NOT NULL,
  PRIMARY KEY (namespace_id, queue, type)
) STRICT, WITHOUT ROWID;
