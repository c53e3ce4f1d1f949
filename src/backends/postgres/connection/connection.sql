-- Namespaces and savepoints.

-- name: namespace_find
-- Returns `namespace_id`, the number that identifies a namespace in the other tables.
--! args: name text
SELECT namespace_id
FROM holdfast.namespace
-- Every statement is sent the namespace, and the server needs one use of that parameter to know its type.
WHERE name = :name AND :ns::integer IS NOT NULL

-- name: namespace_add
-- Registers a namespace, unless it already exists.
--! args: name text
INSERT INTO holdfast.namespace (name)
SELECT :name
-- Every statement is sent the namespace, and the server needs one use of that parameter to know its type.
WHERE :ns::integer IS NOT NULL
ON CONFLICT DO NOTHING

-- name: savepoint_set
-- Sets the savepoint that savepoint_undo rolls back to.
SAVEPOINT holdfast_savepoint

-- name: savepoint_undo
-- Rolls the transaction back to the savepoint that `savepoint_set` created.
ROLLBACK TO SAVEPOINT holdfast_savepoint
