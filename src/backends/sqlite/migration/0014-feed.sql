-- Marks the stream that gets an event for every finished job.
-- schema.sql describes the columns under their current names.
ALTER TABLE holdfast_stream ADD COLUMN is_fed INTEGER; -- now `is_feed_enabled`
