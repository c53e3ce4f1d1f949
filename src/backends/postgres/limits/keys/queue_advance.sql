-- Saves the token bucket, the turn counter and the cursors of a queue that is served by key.
--! args: queue text, rate_debt bigint, rate_at bigint, last_turn bigint, parked_after text, scan_after text
--! args: is_rescanning integer, by_key integer
UPDATE holdfast.lane
SET
  rate_debt = :rate_debt,
  rate_at = :rate_at,
  last_turn = :last_turn,
  parked_after = :parked_after,
  scan_after = :scan_after,
  is_rescanning = :is_rescanning <> 0,
  by_key = :by_key <> 0
WHERE ns = :ns AND lane = :queue
