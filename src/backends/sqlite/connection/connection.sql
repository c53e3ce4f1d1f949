-- Namespaces and savepoints.

-- name: namespace_find
-- Returns `namespace_id`, the number that identifies a namespace in the other tables.
SELECT namespace_id
FROM holdfast_namespace
WHERE name = :name

-- name: namespace_add
-- Registers a namespace, unless it already exists.
INSERT INTO holdfast_namespace (name)
VALUES (:name)
ON CONFLICT DO NOTHING

-- name: savepoint_set
-- Sets the point to which savepoint_undo rolls the transaction back.
SAVEPOINT holdfast_savepoint

-- name: savepoint_undo
-- Rolls the transaction back to the savepoint that `savepoint_set` created.
ROLLBACK TO SAVEPOINT holdfast_savepoint
