-- Adds the publisher's trace context to events, and a crash count to consumer groups.
-- schema.sql describes the columns under their current names.
ALTER TABLE holdfast_event ADD COLUMN trace TEXT;

ALTER TABLE holdfast_stream_group ADD COLUMN crash_record TEXT;
