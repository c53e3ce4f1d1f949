-- Lets jobs move to the front of their sequence.
CREATE INDEX holdfast_job_sequence_moved ON holdfast_job (namespace_id, queue, sequence, position) WHERE position < 0;

-- The sequences that are blocked by the dead letter `held_by`.
CREATE TABLE holdfast_sequence_hold (
  namespace_id INTEGER NOT NULL,
  queue TEXT NOT NULL,
  key TEXT NOT NULL,
  held_by TEXT NOT NULL,
  PRIMARY KEY (namespace_id, queue, key)
) STRICT, WITHOUT ROWID;
CREATE INDEX holdfast_sequence_held_by ON holdfast_sequence_hold (namespace_id, held_by);

-- Lists the finished jobs of one sequence.
CREATE INDEX holdfast_archive_sequence ON holdfast_archive (namespace_id, queue, sequence) WHERE sequence IS NOT NULL;
