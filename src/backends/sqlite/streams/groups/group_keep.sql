-- Acknowledges a consumer group's offset (`place`), renews its partition lease (`held_until`), or both. A request
-- without an epoch applies only to a partition that is not leased.
UPDATE holdfast_stream_group AS held SET
  place = max(held.place, coalesce(:place, 0)), held_until = coalesce(:now + :lease_ms, held.held_until)
FROM holdfast_stream AS stream JOIN holdfast_part AS part ON part.stream_id = stream.stream_id
WHERE stream.ns = :ns AND stream.stream = :stream AND part.partition = :partition AND coalesce(:place, 0) <= part.last
  AND held.stream_id = stream.stream_id AND held.name = :name AND held.partition = :partition
  AND CASE WHEN :epoch IS NULL THEN held.holder IS NULL OR held.held_until <= :now ELSE held.epoch = :epoch END
  AND (:holder IS NULL OR held.holder = :holder)
