SELECT :query AS query, number, at, name, value FROM holdfast_job_signal WHERE job_seq = :seq AND name IS NOT NULL ORDER BY number
