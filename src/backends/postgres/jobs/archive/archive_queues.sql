-- Lists the queues that have archived jobs, using the small counter table.
SELECT lane
FROM holdfast.counter
WHERE ns = :ns
GROUP BY lane
HAVING sum(jobs) > 0
ORDER BY lane
