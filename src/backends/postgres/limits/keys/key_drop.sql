-- Deletes the state of idle concurrency keys. The lateral subquery forces one lookup per key, whatever the table
-- statistics say.
--! args: queue text
--! rows: key text
DELETE FROM holdfast.key_state
WHERE ctid = ANY (ARRAY(
  SELECT stored.ctid
  FROM unnest(:rows) AS input (key_name)
  CROSS JOIN LATERAL (
    SELECT ctid
    FROM holdfast.key_state
    WHERE ns = :ns AND lane = :queue AND key = input.key_name
    LIMIT 1
  ) AS stored
))
