-- What the transaction writes from here on can be taken back by savepoint_undo.
SAVEPOINT holdfast_savepoint
