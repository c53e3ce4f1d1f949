-- Lists how often each limit (`reason`) has throttled a queue, and when it first and last did.
--! rows: queue text
SELECT reason, count, first_at, last_at FROM holdfast.throttle WHERE ns = $1 AND lane = ANY ($2::text[]) ORDER BY reason
