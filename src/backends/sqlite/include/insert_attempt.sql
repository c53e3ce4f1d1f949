-- Starts the statement that adds an attempt to the history. The query that supplies the values follows.
INSERT INTO holdfast_attempt (
  job_seq, lease_epoch, attempt, outcome, worker_id, started_at, finished_at, duration_ms, failure
)
