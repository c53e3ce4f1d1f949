-- Deletes a job's `child` row, which lists the parents that it waits for.
DELETE FROM holdfast_child
WHERE ns = :ns AND id = :id
