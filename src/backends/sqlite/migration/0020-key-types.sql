-- Indexes concurrency keys by job type, so that a worker reads only the keys of the types that it handles.
-- schema.sql describes the columns under their current names. `ns` is now `namespace_id`, and `lane` is now `queue`.
ALTER TABLE holdfast_key_state ADD COLUMN type TEXT NOT NULL DEFAULT '';
DROP INDEX holdfast_key_state_next;
CREATE INDEX holdfast_key_state_next ON holdfast_key_state (ns, lane, type, rank_priority, rank_at, rank_seq)
  WHERE rank_seq IS NOT NULL AND wake_at IS NULL;
