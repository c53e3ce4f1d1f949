-- Creates a stream and its partitions, unless the stream already exists.
INSERT INTO holdfast_stream (ns, stream, partitions, keep_ms, keep_events)
VALUES (:ns, :stream, :partitions, :keep_ms, :keep_events)
ON CONFLICT DO NOTHING;

-- Creates the partitions. Only a stream that was just inserted has none.
INSERT INTO holdfast_part (stream_id, partition)
WITH RECURSIVE numbers (n) AS (
  SELECT 0
  UNION ALL
  SELECT n + 1
  FROM numbers
  WHERE n + 1 < :partitions
)
SELECT stream_id, n
FROM holdfast_stream AS stream, numbers
WHERE ns = :ns
  AND stream = :stream
  AND NOT EXISTS (
    SELECT 1
    FROM holdfast_part AS part
    WHERE part.stream_id = stream.stream_id
  )
