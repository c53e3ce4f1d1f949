-- Saves the state of a queue's limits after a claim: the token bucket (`rate_debt`, `rate_at`), and the key after which
-- the next claim continues through the parked jobs (`parked_after`).
--! rows: queue text, rate_debt bigint, rate_at bigint, parked_after text
UPDATE holdfast.lane AS lane
SET
  rate_debt = input.rate_debt,
  rate_at = input.rate_at,
  parked_after = input.parked_after
FROM unnest(:rows) AS input (lane, rate_debt, rate_at, parked_after)
WHERE lane.ns = :ns AND lane.lane = input.lane
