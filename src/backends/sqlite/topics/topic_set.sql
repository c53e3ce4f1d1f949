UPDATE holdfast_topic SET partitions = :partitions, partitions_before = :partitions_before, first_line = :first_line
WHERE ns = :ns AND lane = :queue
