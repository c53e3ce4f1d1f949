-- Saves the token bucket, the turn counter and the cursors of a queue that is served by key.
--! args: queue text, rate_debt bigint, rate_at bigint, last_turn bigint, parked_after text, scan_after text, is_rescanning integer, by_key integer
UPDATE holdfast.lane SET
  rate_debt = $3::bigint, rate_at = $4::bigint, last_turn = $5::bigint, parked_after = $6::text, scan_after = $7::text,
  is_rescanning = $8::integer <> 0, by_key = $9::integer <> 0
WHERE ns = $1 AND lane = $2::text
