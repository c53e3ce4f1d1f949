-- The trace context of the publisher, as JSON.
ALTER TABLE holdfast_event ADD COLUMN trace TEXT;

-- Consumers count crashes in this record. The store does not interpret it.
ALTER TABLE holdfast_stream_group ADD COLUMN crash_record TEXT;
