-- Sets the offset of a partition's oldest retained event, after pruning. `part` is the partition's id.
UPDATE holdfast_part
SET first = :first
WHERE part = :part
