-- Stores the deduplication record of a publish, with its first offset in each partition (`firsts`). Each new record
-- deletes up to three expired ones, so they do not accumulate.
DELETE FROM holdfast_sent
WHERE (stream_id, nonce) IN (
  SELECT stream_id, nonce
  FROM holdfast_sent
  WHERE at < :now - :keep_ms
  ORDER BY at
  LIMIT 3
);

INSERT INTO holdfast_sent (stream_id, nonce, at, firsts)
VALUES (:stream_id, :nonce, :now, :firsts)
ON CONFLICT (stream_id, nonce) DO UPDATE SET
  at = excluded.at,
  firsts = excluded.firsts
