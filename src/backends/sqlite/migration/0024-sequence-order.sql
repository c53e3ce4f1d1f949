-- Lets jobs move to the front of their sequence.
CREATE INDEX holdfast_job_sequence_moved ON holdfast_job (namespace_id, queue, sequence, position) WHERE position < 0;
