-- Acknowledges a consumer group's offset (`place`), renews its partition lease (`held_until`), or both. A request
-- without an epoch applies only to a partition that is not leased.
UPDATE holdfast_stream_group AS group_row
SET
  place = max(group_row.place, coalesce(:place, 0)),
  held_until = coalesce(:now + :lease_ms, group_row.held_until)
FROM holdfast_stream AS stream
JOIN holdfast_part AS part ON part.stream_id = stream.stream_id
WHERE stream.ns = :ns
  AND stream.stream = :stream
  AND part.partition = :partition
  AND coalesce(:place, 0) <= part.last
  AND group_row.stream_id = stream.stream_id
  AND group_row.name = :name
  AND group_row.partition = :partition
  AND CASE
    WHEN :epoch IS NULL THEN group_row.holder IS NULL OR group_row.held_until <= :now
    ELSE group_row.epoch = :epoch
  END
  AND (:holder IS NULL OR group_row.holder = :holder)
