-- Deletes the hints of the first `limit` keys after `after`, and returns each key with the `seq` of its oldest hint.
-- A hint says that an enqueue parked jobs under a key. The scan skips from key to key, so the many hints of one key
-- cannot hide another key. Finding a key costs more than deleting a hint, so the keys share about 5,000 deletions.
--! args: queue text, after text, limit bigint
WITH RECURSIVE keys AS (
  (
    SELECT key, 1 AS key_count
    FROM holdfast.key_hint
    WHERE ns = :ns AND lane = :queue AND key > :after
    ORDER BY key
    LIMIT 1
  )
  UNION ALL
  SELECT
    (
      SELECT hint.key
      FROM holdfast.key_hint AS hint
      WHERE hint.ns = :ns AND hint.lane = :queue AND hint.key > keys.key
      ORDER BY hint.key
      LIMIT 1
    ),
    key_count + 1
  FROM keys
  WHERE keys.key IS NOT NULL AND key_count < :limit
),
taken AS MATERIALIZED (
  SELECT oldest.*
  FROM keys
  CROSS JOIN LATERAL (
    SELECT hint.ctid AS address, hint.key, hint.seq
    FROM holdfast.key_hint AS hint
    WHERE hint.ns = :ns AND hint.lane = :queue AND hint.key = keys.key
    ORDER BY hint.seq
    LIMIT (SELECT 1 + 5000 / greatest(1, count(key)) FROM keys)
  ) AS oldest
),
deleted AS (
  DELETE FROM holdfast.key_hint
  WHERE ctid = ANY (ARRAY(SELECT address FROM taken))
)
SELECT key, min(seq) AS seq
FROM taken
GROUP BY key
