-- Counts the attempts that were trimmed from a job's history.
-- schema.sql describes the columns, under the names that they have after the migration `glossary-names`.
ALTER TABLE holdfast_job ADD COLUMN left_out INTEGER;
ALTER TABLE holdfast_archive ADD COLUMN left_out INTEGER;
