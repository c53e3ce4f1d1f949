-- Indexes concurrency keys by job type, so that a worker reads only the keys of the types that it handles.
-- schema.sql describes the columns under their current names. `ns` is now `namespace_id`, and `lane` is now `queue`.
ALTER TABLE holdfast.key_state ADD COLUMN type text COLLATE "C" NOT NULL DEFAULT '';
DROP INDEX holdfast.key_state_next;
CREATE INDEX key_state_next ON holdfast.key_state (ns, lane, type, rank_priority, rank_at, rank_seq)
  WHERE rank_seq IS NOT NULL AND wake_at IS NULL;
