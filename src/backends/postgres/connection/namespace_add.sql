-- Registers a namespace, unless it already exists.
--! args: name text
INSERT INTO holdfast.namespace (name)
SELECT :name
WHERE :ns::integer IS NOT NULL
ON CONFLICT DO NOTHING
