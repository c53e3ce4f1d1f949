-- Marks the stream that gets an event for every change of a job's state.
-- schema.sql describes the columns, under the names that they have after the migration `glossary-names`.
ALTER TABLE holdfast_stream ADD COLUMN has_moves INTEGER;
