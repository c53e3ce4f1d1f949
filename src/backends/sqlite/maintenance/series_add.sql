-- Adds metrics to their time bucket, summing the JSON arrays in `numbers` element by element. The first row of each
-- resolution also deletes expired buckets. It deletes more rows than one heartbeat adds, so they do not accumulate.
--! when: keep_ms
DELETE FROM holdfast_series
WHERE ns = :ns
  AND every_ms = :every_ms
  AND (at, lane, type) IN (
    SELECT at, lane, type
    FROM holdfast_series
    WHERE ns = :ns AND every_ms = :every_ms AND at < :now - :keep_ms
    ORDER BY at
    LIMIT 1000
  );

INSERT INTO holdfast_series AS series (ns, every_ms, at, lane, type, numbers)
VALUES (:ns, :every_ms, :now - :now % :every_ms, :queue, :type, :numbers)
ON CONFLICT (ns, every_ms, at, lane, type) DO UPDATE SET numbers = (
  SELECT json_group_array(total)
  FROM (
    SELECT sum(value) AS total
    FROM (
      SELECT key, value
      FROM json_each(series.numbers)
      UNION ALL
      SELECT key, value
      FROM json_each(excluded.numbers)
    )
    GROUP BY key
    ORDER BY key
  )
)
