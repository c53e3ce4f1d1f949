-- Returns `ns`, the number that identifies a namespace in the other tables.
--! args: name text
SELECT ns
FROM holdfast.namespace
WHERE name = :name AND :ns::integer IS NOT NULL
