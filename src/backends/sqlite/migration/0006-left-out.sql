-- Counts the attempts that were trimmed from a job's history.
-- schema.sql describes the columns under their current names.
ALTER TABLE holdfast_job ADD COLUMN left_out INTEGER; -- now `trimmed_attempts`
ALTER TABLE holdfast_archive ADD COLUMN left_out INTEGER; -- now `trimmed_attempts`
