-- Finds the deduplication record (`sent`) of an earlier publish with the same nonce. `firsts` holds the first offset
-- that the publish used in each partition.
--! rows: stream_id integer, nonce text
SELECT sent.firsts
FROM unnest(:rows) AS input (stream_id, nonce)
CROSS JOIN LATERAL (
  SELECT stored.firsts
  FROM holdfast.sent AS stored
  WHERE stored.ns = :ns AND stored.stream_id = input.stream_id AND stored.nonce = input.nonce
  LIMIT 1
) AS sent
