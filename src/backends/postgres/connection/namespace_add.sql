-- Registers a namespace, unless it already exists.
--! args: name text
INSERT INTO holdfast.namespace (name)
SELECT :name
-- Every statement is sent the namespace, and the server needs one use of that parameter to know its type.
WHERE :ns::integer IS NOT NULL
ON CONFLICT DO NOTHING
