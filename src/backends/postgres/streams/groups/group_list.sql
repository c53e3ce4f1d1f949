--! rows: stream_id integer
SELECT place.stream_id, place.name, place.partition, place.place, place.epoch, place.holder, place.held_until, place.crash_record
FROM unnest($2::integer[]) AS input (stream_id)
CROSS JOIN LATERAL (
  SELECT own.* FROM holdfast.stream_group AS own WHERE own.stream_id = input.stream_id AND own.ns = $1 ORDER BY own.name, own.partition
) AS place
