-- Marks the stream that gets an event for every finished job.
-- schema.sql describes the columns, under the names that they have after the migration `glossary-names`.
ALTER TABLE holdfast_stream ADD COLUMN is_fed INTEGER;
