-- Reads the state of the given keys.
--! args: queue text
--! rows: key text
SELECT found.* FROM unnest($3::text[]) AS input (wanted) CROSS JOIN LATERAL (
  SELECT key, rank_priority, rank_at, rank_seq, served, wake_at, limited_until, rate_debt, rate_at, rate_of, settings
  FROM holdfast.key_state WHERE ns = $1 AND lane = $2::text AND key = input.wanted LIMIT 1
) AS found
