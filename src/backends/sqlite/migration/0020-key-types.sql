-- Jobs that were deferred for workers with other handlers get a rotation per type, which only those workers read.
ALTER TABLE holdfast_key_state ADD COLUMN type TEXT NOT NULL DEFAULT '';
DROP INDEX holdfast_key_state_next;
CREATE INDEX holdfast_key_state_next ON holdfast_key_state (ns, lane, type, rank_priority, rank_at, rank_seq)
  WHERE rank_seq IS NOT NULL AND wake_at IS NULL;
