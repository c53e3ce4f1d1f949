-- Deletes a queue's enqueue rate limiter (`gate`).
DELETE FROM holdfast_gate
WHERE ns = :ns AND lane = :queue
