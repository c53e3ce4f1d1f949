-- Deletes the state of idle keys. The lateral subquery forces one lookup per key, whatever the table statistics say.
--! args: queue text
--! rows: key text
DELETE FROM holdfast.key_state WHERE ctid = ANY (ARRAY(
  SELECT found.ctid FROM unnest($3::text[]) AS input (wanted) CROSS JOIN LATERAL (
    SELECT ctid FROM holdfast.key_state WHERE ns = $1 AND lane = $2::text AND key = input.wanted LIMIT 1
  ) AS found
))
