-- Registers a job as a parent in the transaction that enqueues it.
INSERT INTO holdfast_parent (ns, id)
VALUES (:ns, :id)
ON CONFLICT DO NOTHING;

UPDATE holdfast_job
SET linked = 1
WHERE ns = :ns AND id = :id
