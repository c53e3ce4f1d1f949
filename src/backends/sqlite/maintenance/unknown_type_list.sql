-- Lists the job types that workers have reported as unknown. `since` is the first report and `said_at` the latest.
SELECT lane, type, since, said_at
FROM holdfast_unknown_type
WHERE ns = :ns
ORDER BY lane, type
