-- Deletes a stream with its partitions, groups and remaining events. event_drop.sql describes the key of an event.
DELETE FROM holdfast_event
WHERE seq IN (
  SELECT event.seq
  FROM holdfast_part AS part
  CROSS JOIN holdfast_event AS event
  WHERE part.stream_id = :stream_id AND event.seq >= (part.part << 40) AND event.seq < ((part.part + 1) << 40)
);

DELETE FROM holdfast_stream_group
WHERE stream_id = :stream_id;

DELETE FROM holdfast_part
WHERE stream_id = :stream_id;

DELETE FROM holdfast_stream
WHERE ns = :ns AND stream_id = :stream_id
