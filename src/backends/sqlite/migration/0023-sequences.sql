-- Adds sequences, enqueue receipts and entities. schema.sql describes the columns.
ALTER TABLE holdfast_job ADD COLUMN sequence TEXT;
ALTER TABLE holdfast_archive ADD COLUMN sequence TEXT;
CREATE INDEX holdfast_job_sequence ON holdfast_job (namespace_id, queue, sequence)
  WHERE sequence IS NOT NULL AND state = 'waiting';
CREATE UNIQUE INDEX holdfast_job_sequence_head ON holdfast_job (namespace_id, queue, sequence)
  WHERE sequence IS NOT NULL AND state <> 'waiting';

CREATE TABLE holdfast_enqueue_receipt (
  namespace_id INTEGER NOT NULL,
  queue TEXT NOT NULL,
  sender TEXT NOT NULL,
  number INTEGER NOT NULL,
  updated_at INTEGER NOT NULL,
  PRIMARY KEY (namespace_id, queue, sender)
) STRICT, WITHOUT ROWID;
CREATE INDEX holdfast_enqueue_receipt_age ON holdfast_enqueue_receipt (namespace_id, updated_at);

CREATE TABLE holdfast_entity (
  namespace_id INTEGER NOT NULL,
  queue TEXT NOT NULL,
  name TEXT NOT NULL,
  key TEXT NOT NULL,
  written_by TEXT NOT NULL,
  updated_at INTEGER NOT NULL,
  header TEXT NOT NULL,
  state ANY NOT NULL
) STRICT;
CREATE UNIQUE INDEX holdfast_entity_key ON holdfast_entity (namespace_id, queue, name, key);
