-- Lists the concurrency keys that have state, in order. `with_settings` keeps only those with an override or a pause.
--! args: queue text, after text, with_settings integer, limit bigint
SELECT key
FROM holdfast.key_state
WHERE ns = :ns
  AND lane = :queue
  AND key > :after
  AND (:with_settings = 0 OR settings IS NOT NULL)
ORDER BY key
LIMIT :limit
