-- Sets a stream's retention limits: the maximum age (`keep_ms`) and number (`keep_events`) of events.
--! rows: stream text, keep_ms bigint, keep_events bigint
UPDATE holdfast.stream AS stream
SET keep_ms = input.keep_ms, keep_events = input.keep_events
FROM unnest(:rows) AS input (stream, keep_ms, keep_events)
WHERE stream.ns = :ns AND stream.stream = input.stream
