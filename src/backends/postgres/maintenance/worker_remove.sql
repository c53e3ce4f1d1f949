-- Deletes the heartbeat row of a worker that has stopped.
--! rows: id text
DELETE FROM holdfast.worker AS worker
WHERE worker.ns = :ns AND worker.id = ANY (:id)
