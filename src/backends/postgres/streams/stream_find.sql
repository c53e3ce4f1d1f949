-- Reads a stream's id, partition count and retention limits (`keep_ms`, `keep_events`).
--! rows: stream text
SELECT
  stream.stream_id, stream.stream, stream.partitions, stream.keep_ms, stream.keep_events,
  floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now
FROM unnest(:stream) AS input (stream)
JOIN holdfast.stream AS stream ON stream.ns = :ns AND stream.stream = input.stream
