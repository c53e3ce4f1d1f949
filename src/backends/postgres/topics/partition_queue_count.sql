-- Counts a topic's unfinished jobs in each partition queue (`line`).
--! args: queue text
SELECT line, count(*) AS depth
FROM holdfast.job
WHERE ns = :ns AND lane = :queue AND line IS NOT NULL
GROUP BY line
ORDER BY line
