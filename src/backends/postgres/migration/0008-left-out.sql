-- Counts the attempts that were trimmed from a job's history.
-- schema.sql describes the columns, under the names that they have after the migration `glossary-names`.
ALTER TABLE holdfast.job ADD COLUMN left_out integer;
ALTER TABLE holdfast.archive ADD COLUMN left_out integer;
