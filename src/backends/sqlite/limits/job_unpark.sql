UPDATE holdfast_job SET parked = 0, concurrency_key = CASE WHEN concurrency_key < char(2) THEN own_key ELSE concurrency_key END, own_key = NULL
WHERE seq = :seq
