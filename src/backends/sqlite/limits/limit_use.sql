-- Saves the state of a queue's limits after a claim: the token bucket (`rate_debt`, `rate_at`), and the key after which
-- the next claim continues through the parked jobs (`parked_after`).
UPDATE holdfast_lane
SET
  rate_debt = :rate_debt,
  rate_at = :rate_at,
  parked_after = :parked_after
WHERE ns = :ns AND lane = :queue
