-- Deletes a queue's enqueue rate limiter (`gate`).
--! rows: queue text
DELETE FROM holdfast.gate WHERE ns = $1 AND lane = ANY ($2::text[])
