-- Saves the token bucket, the turn counter and the cursors of a queue that is served by key.
UPDATE holdfast_lane
SET
  rate_debt = :rate_debt,
  rate_at = :rate_at,
  last_turn = :last_turn,
  parked_after = :parked_after,
  scan_after = :scan_after,
  is_rescanning = :is_rescanning,
  by_key = :by_key
WHERE ns = :ns AND lane = :queue
