-- Deletes a queue's throttle counters.
--! rows: queue text
DELETE FROM holdfast.throttle WHERE ns = $1 AND lane = ANY ($2::text[])
