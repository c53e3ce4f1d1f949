-- Reads a stream before a group change or pruning. SQLite needs no row lock, because it allows only one write
-- transaction at a time.
SELECT stream_id, stream, partitions, keep_ms, keep_events, :now AS now
FROM holdfast_stream
WHERE ns = :ns AND stream = :stream
