-- Sets the savepoint that savepoint_undo rolls back to.
SAVEPOINT holdfast_savepoint
