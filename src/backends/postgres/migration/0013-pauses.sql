-- Records who paused a queue, when and why.
-- schema.sql describes the columns, under the names that they have after the migration `glossary-names`.
ALTER TABLE holdfast.lane
  ADD COLUMN pause_since bigint,
  ADD COLUMN pause_by text,
  ADD COLUMN pause_reason text;
