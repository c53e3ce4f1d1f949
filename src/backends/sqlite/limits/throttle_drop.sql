-- Deletes a queue's throttle counters.
DELETE FROM holdfast_throttle
WHERE ns = :ns AND lane = :queue
