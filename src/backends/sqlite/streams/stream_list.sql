-- Lists the streams by name, with their partition counts and retention limits (`keep_ms`, `keep_events`).
SELECT stream_id, stream, partitions, keep_ms, keep_events, :now AS now
FROM holdfast_stream
WHERE ns = :ns
ORDER BY stream
