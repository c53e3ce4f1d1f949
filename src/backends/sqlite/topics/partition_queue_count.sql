-- Counts a topic's unfinished jobs in each partition queue (`line`).
SELECT line, count(*) AS depth
FROM holdfast_job INDEXED BY holdfast_job_line
WHERE ns = :ns AND lane = :queue AND line IS NOT NULL
GROUP BY line
ORDER BY line
