-- Replaces a child's `waits`, the JSON that describes the parents it waits for.
UPDATE holdfast_child
SET waits = :waits
WHERE ns = :ns AND id = :id
