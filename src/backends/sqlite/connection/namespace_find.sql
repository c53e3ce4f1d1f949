-- Returns `ns`, the number that identifies a namespace in the other tables.
SELECT ns
FROM holdfast_namespace
WHERE name = :name
