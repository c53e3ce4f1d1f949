-- Stores the key of a unique or debounced job. `owner_id` is the job that holds the key, and `follow_up_id` is a
-- debounced job that waits for it. `expires_at` ends a throttle period, and `senders` is used to recognize a resend.
INSERT INTO holdfast_deduplication (ns, name, owner_id, follow_up_id, debounced_id, expires_at, senders)
VALUES (:ns, :name, :owner_id, :follow_up_id, :debounced_id, :expires_at, :senders)
ON CONFLICT (ns, name) DO UPDATE SET
  owner_id = excluded.owner_id,
  follow_up_id = excluded.follow_up_id,
  debounced_id = excluded.debounced_id,
  expires_at = excluded.expires_at,
  senders = excluded.senders
