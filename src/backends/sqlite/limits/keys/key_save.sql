-- Stores the state of concurrency keys. The caller holds the lock on the queue's policy.
--! bind: ns, queue, key, rank_priority, rank_at, rank_seq, served, wake_at, limited_until, rate_debt, rate_at, rate_of
--! bind: settings, type
INSERT INTO holdfast_key_state (
  ns, lane, key, rank_priority, rank_at, rank_seq, served, wake_at, limited_until, rate_debt, rate_at, rate_of,
  settings, type
)
VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
ON CONFLICT (ns, lane, key) DO UPDATE SET
  rank_priority = excluded.rank_priority,
  rank_at = excluded.rank_at,
  rank_seq = excluded.rank_seq,
  served = excluded.served,
  wake_at = excluded.wake_at,
  limited_until = excluded.limited_until,
  rate_debt = excluded.rate_debt,
  rate_at = excluded.rate_at,
  rate_of = excluded.rate_of,
  settings = excluded.settings
