-- Finds the deduplication record (`sent`) of an earlier publish with the same nonce. `firsts` holds the first offset
-- that the publish used in each partition.
--! rows: stream_id integer, nonce text
SELECT sent.firsts FROM unnest(:rows) AS input (stream_id, nonce)
CROSS JOIN LATERAL (
  SELECT own.firsts FROM holdfast.sent AS own WHERE own.ns = :ns AND own.stream_id = input.stream_id AND own.nonce = input.nonce LIMIT 1
) AS sent
