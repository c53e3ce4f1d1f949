-- Stores a signal for a job. If `wakes` is set, the suspended job is also queued. `recorded` marks a job that has rows
-- in other tables.
INSERT INTO holdfast_job_signal (job_seq, number, at, key, name, value)
VALUES (:seq, :number, :now, :key, :name, :value);

UPDATE holdfast_job
SET
  signals = :number,
  recorded = 1,
  state = iif(:wakes, 'queued', state),
  run_at = iif(:wakes, :now, run_at),
  updated_at = iif(:wakes, :now, updated_at)
WHERE seq = :seq
