-- Lists a job's unconsumed signals in arrival order. A consumed signal keeps its row, with a NULL name.
SELECT :query AS query, number, at, name, value
FROM holdfast_job_signal
WHERE job_seq = :seq AND name IS NOT NULL
ORDER BY number
