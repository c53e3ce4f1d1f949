SELECT place.stream_id, place.name, place.partition, place.place, place.epoch, place.holder, place.held_until, place.crash_record, :now AS now
FROM holdfast_stream AS stream JOIN holdfast_stream_group AS place ON place.stream_id = stream.stream_id
WHERE stream.ns = :ns AND stream.stream = :stream AND place.name = :name ORDER BY place.partition
