-- Publishes an event. Its key is the partition's id (`part`) shifted left by 40 bits, plus its offset. Runs in a
-- caller's transaction, which holds the write lock from here on. Each statement returns rows with a single column,
-- because libraries expect rows and some of their plugins rename columns.
UPDATE holdfast_part
SET last = last + 1
WHERE (stream_id, partition) = (
  SELECT stream_id, :hash % partitions
  FROM holdfast_stream
  WHERE ns = :ns AND stream = :stream
)
RETURNING 1 AS written;

INSERT INTO holdfast_event (seq, at, type, key, payload, trace)
SELECT (part.part << 40) | part.last, :now, :type, :key, :payload, :trace
FROM holdfast_stream AS stream
JOIN holdfast_part AS part ON part.stream_id = stream.stream_id AND part.partition = :hash % stream.partitions
WHERE stream.ns = :ns AND stream.stream = :stream
RETURNING json_array((SELECT partition FROM holdfast_part WHERE part = seq >> 40), seq & 1099511627775) AS placed
