-- Locks streams, which serializes group changes and pruning until commit. The time is read after the lock is acquired.
--! rows: stream text
SELECT
  stream_id, stream, partitions, keep_ms, keep_events,
  floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now
FROM (
  SELECT *
  FROM holdfast.stream
  WHERE ns = :ns AND stream = ANY (:stream)
  ORDER BY stream
  FOR NO KEY UPDATE
) AS locked
