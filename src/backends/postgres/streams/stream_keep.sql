-- Sets a stream's retention limits: the maximum age (`keep_ms`) and number (`keep_events`) of events.
--! rows: stream text, keep_ms bigint, keep_events bigint
UPDATE holdfast.stream AS stream SET keep_ms = input.keep_ms, keep_events = input.keep_events
FROM unnest($2::text[], $3::bigint[], $4::bigint[]) AS input (stream, keep_ms, keep_events)
WHERE stream.ns = $1 AND stream.stream = input.stream
