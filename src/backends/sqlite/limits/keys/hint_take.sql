-- Deletes and returns the hints of the first keys after `after`. A hint says that an enqueue parked jobs under a key.
DELETE FROM holdfast_key_hint
WHERE ns = :ns
  AND lane = :queue
  AND key IN (
    SELECT key
    FROM holdfast_key_hint
    WHERE ns = :ns AND lane = :queue AND key > :after
    ORDER BY key
    LIMIT :limit
  )
RETURNING key, seq
