-- Writes a feed event for each finished job. No partition counter is locked: the next reader assigns the offsets.
fed AS (
  INSERT INTO holdfast.event_waiting (at, part, type, key, payload)
  SELECT ended.now, part.part, ended."to", ended.id, json_strip_nulls(json_build_object(
    'id', ended.id, 'lane', ended.lane, 'type', ended.type, 'state', ended."to", 'attempt', ended.attempts, 'code', ended.dlq_code, 'at', ended.now
  ))::text
  FROM feed CROSS JOIN ended CROSS JOIN LATERAL (
    SELECT own.part FROM holdfast.part AS own WHERE own.stream_id = feed.stream_id AND own.partition = ended.seq % feed.partitions LIMIT 1
  ) AS part
)
