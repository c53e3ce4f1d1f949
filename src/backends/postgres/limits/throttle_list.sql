-- Lists how often each limit (`reason`) has throttled a queue, and when it first and last did.
--! rows: queue text
SELECT reason, count, first_at, last_at
FROM holdfast.throttle
WHERE ns = :ns AND lane = ANY (:queue)
ORDER BY reason
