-- Lists how often each limit (`reason`) has throttled a queue, and when it first and last did.
SELECT reason, count, first_at, last_at
FROM holdfast_throttle
WHERE ns = :ns AND lane = :queue
ORDER BY reason
