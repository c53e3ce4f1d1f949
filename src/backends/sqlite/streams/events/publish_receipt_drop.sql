-- Deletes up to `limit` deduplication records of a stream.
DELETE FROM holdfast_sent
WHERE stream_id = :stream_id
  AND nonce IN (
    SELECT nonce
    FROM holdfast_sent
    WHERE stream_id = :stream_id
    LIMIT :limit
  )
