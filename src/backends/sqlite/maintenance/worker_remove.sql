-- Deletes the heartbeat row of a worker that has stopped.
DELETE FROM holdfast_worker
WHERE ns = :ns AND id = :id
