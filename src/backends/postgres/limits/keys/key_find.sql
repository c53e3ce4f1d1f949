-- Reads the state of the given concurrency keys.
--! args: queue text
--! rows: key text
SELECT stored.*
FROM unnest(:rows) AS input (key_name)
CROSS JOIN LATERAL (
  SELECT key, rank_priority, rank_at, rank_seq, served, wake_at, limited_until, rate_debt, rate_at, rate_of, settings
  FROM holdfast.key_state
  WHERE ns = :ns AND lane = :queue AND key = input.key_name
  LIMIT 1
) AS stored
