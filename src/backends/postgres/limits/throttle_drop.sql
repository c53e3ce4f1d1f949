-- Deletes a queue's throttle counters.
--! rows: queue text
DELETE FROM holdfast.throttle
WHERE ns = :ns AND lane = ANY (:queue)
