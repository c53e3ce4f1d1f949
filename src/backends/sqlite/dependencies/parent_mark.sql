-- Marks a live job as a parent, so that finishing it also notifies its children.
INSERT INTO holdfast_parent (ns, id)
SELECT ns, id
FROM holdfast_job
WHERE ns = :ns AND id = :id
ON CONFLICT DO NOTHING;

UPDATE holdfast_job
SET linked = 1
WHERE ns = :ns AND id = :id
