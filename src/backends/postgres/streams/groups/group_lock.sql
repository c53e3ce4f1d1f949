-- Locks a consumer group, which blocks its acknowledgements until the transaction ends.
--! rows: stream_id integer, name text
SELECT place.stream_id, place.name, place.partition, place.place, place.epoch, place.holder, place.held_until, place.crash_record
FROM unnest(:rows) AS input (stream_id, name)
CROSS JOIN LATERAL (
  SELECT own.* FROM holdfast.stream_group AS own
  WHERE own.stream_id = input.stream_id AND own.name = input.name AND own.ns = :ns ORDER BY own.partition FOR NO KEY UPDATE
) AS place
