-- Lists the streams by name, with their partition counts and retention limits (`keep_ms`, `keep_events`).
SELECT
  stream_id, stream, partitions, keep_ms, keep_events,
  floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now
FROM holdfast.stream
WHERE ns = :ns
ORDER BY stream
