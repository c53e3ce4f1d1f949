-- Registers jobs as parents. Their enqueue has already set `linked`, so this needs no privilege to update jobs.
--! rows: id text
INSERT INTO holdfast.parent (ns, id)
SELECT :ns, id
FROM unnest(:id) AS input (id)
ON CONFLICT DO NOTHING
RETURNING 1
