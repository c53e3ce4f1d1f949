-- Marks the stream that gets an event for every change of a job's state.
-- schema.sql describes the columns under their current names.
ALTER TABLE holdfast.stream ADD COLUMN has_moves boolean; -- now `has_all_changes`
