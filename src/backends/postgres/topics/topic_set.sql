-- Stores a topic's partition count, its previous count during a repartition, and the number of its first current
-- partition queue (`first_line`).
--! args: queue text, partitions integer, partitions_before integer, first_line integer
UPDATE holdfast.topic SET partitions = $3::integer, partitions_before = $4::integer, first_line = $5::integer
WHERE ns = $1 AND lane = $2::text
