-- Counts the attempts that were trimmed from a job's history.
-- schema.sql describes the columns under their current names.
ALTER TABLE holdfast.job ADD COLUMN left_out integer; -- now `trimmed_attempts`
ALTER TABLE holdfast.archive ADD COLUMN left_out integer; -- now `trimmed_attempts`
