-- Lets a job keep its first log lines in its own row. schema.sql describes the column.
ALTER TABLE holdfast.job ADD COLUMN short_log jsonb;
