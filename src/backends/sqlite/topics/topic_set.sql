-- Stores a topic's partition count, its previous count during a repartition, and the number of its first current
-- partition queue (`first_line`).
UPDATE holdfast_topic
SET
  partitions = :partitions,
  partitions_before = :partitions_before,
  first_line = :first_line
WHERE ns = :ns AND lane = :queue
