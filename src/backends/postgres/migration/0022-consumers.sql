-- Adds the publisher's trace context to events, and a crash count to consumer groups.
-- schema.sql describes the columns under their current names.
-- The event tables are altered in the order in which publishers lock them.
ALTER TABLE holdfast.event_waiting ADD COLUMN trace text;
ALTER TABLE holdfast.event ADD COLUMN trace text;

ALTER TABLE holdfast.stream_group ADD COLUMN crash_record text;
