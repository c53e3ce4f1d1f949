-- Returns `ns`, the number that identifies a namespace in the other tables.
--! args: name text
SELECT ns
FROM holdfast.namespace
-- Every statement is sent the namespace, and the server needs one use of that parameter to know its type.
WHERE name = :name AND :ns::integer IS NOT NULL
