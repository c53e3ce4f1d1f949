-- Deletes a queue's enqueue rate limiter (`gate`).
--! rows: queue text
DELETE FROM holdfast.gate
WHERE ns = :ns AND lane = ANY (:queue)
