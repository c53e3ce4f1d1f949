-- Starts the statement that adds an attempt to the history. The query that supplies the values follows.
INSERT INTO holdfast.attempt (
  job_seq, lease_epoch, started_at, finished_at, duration_ms, attempt, outcome, worker_id, failure
)
