-- Sets a stream's retention limits: the maximum age (`keep_ms`) and number (`keep_events`) of events.
UPDATE holdfast_stream
SET keep_ms = :keep_ms, keep_events = :keep_events
WHERE ns = :ns AND stream = :stream
