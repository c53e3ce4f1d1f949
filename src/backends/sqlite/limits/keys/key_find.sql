-- Reads the state of the given concurrency keys.
--! bind: ns, queue, key
SELECT key, rank_priority, rank_at, rank_seq, served, wake_at, limited_until, rate_debt, rate_at, rate_of, settings
FROM holdfast_key_state
WHERE ns = ? AND lane = ? AND key = ?
