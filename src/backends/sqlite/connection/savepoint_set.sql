-- Sets the point to which savepoint_undo rolls the transaction back.
SAVEPOINT holdfast_savepoint
