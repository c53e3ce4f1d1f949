-- Forces one index lookup per stream name (see part_by_id).
CROSS JOIN LATERAL (SELECT known.* FROM holdfast.stream AS known WHERE known.ns = :ns AND known.stream = input.stream LIMIT 1) AS stream
