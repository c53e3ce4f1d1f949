-- Deletes and returns the hints of the first keys after `after`.
-- It skips from key to key, so the many hints of one key cannot hide another key. About 1,000 hints are deleted per call.
--! args: queue text, after text, limit bigint
WITH RECURSIVE keys AS (
  (SELECT key, 1 AS n FROM holdfast.key_hint WHERE ns = $1 AND lane = $2::text AND key > $3::text ORDER BY key LIMIT 1)
  UNION ALL
  SELECT (
    SELECT hint.key FROM holdfast.key_hint AS hint
    WHERE hint.ns = $1 AND hint.lane = $2::text AND hint.key > keys.key ORDER BY hint.key LIMIT 1
  ), n + 1 FROM keys WHERE keys.key IS NOT NULL AND n < $4::bigint
),
taken AS MATERIALIZED (
  SELECT first.* FROM keys CROSS JOIN LATERAL (
    SELECT hint.ctid AS address, hint.key, hint.seq FROM holdfast.key_hint AS hint
    WHERE hint.ns = $1 AND hint.lane = $2::text AND hint.key = keys.key
    ORDER BY hint.seq LIMIT (SELECT 1 + 1000 / greatest(1, count(key)) FROM keys)
  ) AS first
),
deleted AS (DELETE FROM holdfast.key_hint WHERE ctid = ANY (ARRAY(SELECT address FROM taken)))
SELECT key, min(seq) AS seq FROM taken GROUP BY key
