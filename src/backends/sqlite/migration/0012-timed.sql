-- Indexes scheduled and retrying jobs by state, so that counting one state does not read the other.
-- schema.sql describes the columns under their current names. `ns` is now `namespace_id`, and `lane` is now `queue`.
CREATE INDEX holdfast_job_timed ON holdfast_job (ns, state, lane) WHERE state IN ('scheduled', 'retry_wait');
