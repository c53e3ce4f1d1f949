-- Finds the first event that is too recent to prune, among the oldest `limit` events. The low 40 bits of an event's key
-- are its offset (`place`), and the others are the partition's id (`part`).
SELECT :part AS part, seq & 1099511627775 AS place
FROM (
  SELECT seq, at
  FROM holdfast_event
  WHERE seq >= ((:part << 40) | :first) AND seq < ((:part + 1) << 40)
  ORDER BY seq
  LIMIT :limit
)
WHERE at > :now - :older_ms
ORDER BY seq
LIMIT 1
