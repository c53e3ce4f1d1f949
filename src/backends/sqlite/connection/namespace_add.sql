-- Registers a namespace, unless it already exists.
INSERT INTO holdfast_namespace (name)
VALUES (:name)
ON CONFLICT DO NOTHING
