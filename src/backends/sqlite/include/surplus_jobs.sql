-- Selects the archived jobs of a queue and state up to sequence number `last`, except pinned parents.
SELECT seq
FROM holdfast_archive INDEXED BY holdfast_archive_lane
WHERE ns = :ns
  AND lane = :queue
  AND state = :state
  AND NOT EXISTS (
    SELECT 1
    FROM holdfast_parent AS parent
    WHERE parent.ns = :ns
      AND parent.lane = :queue
      AND parent.state = :state
      AND parent.seq = holdfast_archive.seq
  )
  AND seq <= :last
