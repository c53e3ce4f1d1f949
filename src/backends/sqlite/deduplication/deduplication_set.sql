-- Writes a key.
INSERT INTO holdfast_deduplication (ns, name, owner_id, follow_up_id, debounced_id, expires_at, senders)
VALUES (:ns, :name, :owner_id, :follow_up_id, :debounced_id, :expires_at, :senders)
ON CONFLICT (ns, name) DO UPDATE SET
  owner_id = excluded.owner_id, follow_up_id = excluded.follow_up_id, debounced_id = excluded.debounced_id,
  expires_at = excluded.expires_at, senders = excluded.senders
