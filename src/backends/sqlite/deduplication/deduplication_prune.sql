-- Deletes throttle keys whose period has ended.
DELETE FROM holdfast_deduplication
WHERE ns = :ns
  AND name IN (
    SELECT name
    FROM holdfast_deduplication INDEXED BY holdfast_deduplication_expiry
    WHERE ns = :ns AND expires_at <= :now
    ORDER BY expires_at
    LIMIT :limit
  )
