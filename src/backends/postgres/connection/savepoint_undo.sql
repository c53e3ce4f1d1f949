-- Rolls the transaction back to the savepoint that `savepoint_set` created.
ROLLBACK TO SAVEPOINT holdfast_savepoint
