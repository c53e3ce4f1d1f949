-- Adds metrics to their time buckets. The first row of each bucket size sets `keep_ms` and deletes expired buckets. It
-- can delete more rows than a heartbeat adds, so no backlog forms. Rows locked by another heartbeat are skipped.
--! rows: every_ms bigint, keep_ms bigint, queue text, type text, numbers text
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
input AS MATERIALIZED (
  SELECT *
  FROM unnest(:rows) AS row (every_ms, keep_ms, lane, type, numbers)
),
deleted_buckets AS (
  DELETE FROM holdfast.series AS series
  WHERE series.ctid = ANY (ARRAY(
    SELECT expired.ctid
    FROM input
    CROSS JOIN LATERAL (
      SELECT bucket.ctid
      FROM holdfast.series AS bucket
      WHERE bucket.ns = :ns
        AND bucket.every_ms = input.every_ms
        AND bucket.at < (SELECT now FROM clock) - input.keep_ms
      ORDER BY bucket.at
      LIMIT 1000
      FOR UPDATE SKIP LOCKED
    ) AS expired
    WHERE input.keep_ms IS NOT NULL
  ))
)
INSERT INTO holdfast.series AS series (ns, every_ms, at, lane, type, numbers)
SELECT :ns, every_ms, clock.now - clock.now % every_ms, lane, type, translate(numbers, '[]', '{}')::bigint[]
FROM clock, input
ORDER BY every_ms, lane, type
ON CONFLICT (ns, every_ms, at, lane, type) DO UPDATE SET numbers = ARRAY(
  SELECT coalesce(pair.stored, 0) + coalesce(pair.added, 0)
  FROM unnest(series.numbers, excluded.numbers) WITH ORDINALITY AS pair (stored, added, i)
  ORDER BY pair.i
)
