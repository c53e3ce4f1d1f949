-- Finds the first event that is too recent to prune, among the oldest `limit` events.
SELECT :part AS part, seq & 1099511627775 AS place FROM (
  SELECT seq, at FROM holdfast_event WHERE seq >= ((:part << 40) | :first) AND seq < ((:part + 1) << 40) ORDER BY seq LIMIT :limit
) WHERE at > :now - :older_ms ORDER BY seq LIMIT 1
