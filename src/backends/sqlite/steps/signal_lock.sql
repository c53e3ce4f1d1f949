-- Reads a job's state, the signal names that it awaits and its signal count, before a signal is added. SQLite needs no
-- row lock, because it allows only one write transaction at a time.
SELECT seq, id, state, awaits, coalesce(signals, 0) AS signals
FROM holdfast_job
WHERE ns = :ns AND id = :id
