-- Writes a feed event for each finished job. No partition counter is locked: the next reader assigns the offsets.
feed_events AS (
  INSERT INTO holdfast.event_waiting (at, part, type, key, payload)
  SELECT
    finished.now, part.part, finished."to", finished.id,
    json_strip_nulls(
      json_build_object(
        'id', finished.id, 'lane', finished.lane, 'type', finished.type, 'state', finished."to", 'attempt',
        finished.attempts, 'code', finished.dlq_code, 'at', finished.now
      )
    )::text
  FROM feed
  CROSS JOIN finished
  CROSS JOIN LATERAL (
    SELECT stored.part
    FROM holdfast.part AS stored
    WHERE stored.stream_id = feed.stream_id AND stored.partition = finished.seq % feed.partitions
    LIMIT 1
  ) AS part
)
