-- Deletes streams with their partitions, groups and remaining events. The caller must have locked the partitions, so
-- that this statement sees the events of every publish that came before it.
--! rows: stream_id integer
WITH dropped_parts AS (
  DELETE FROM holdfast.part
  WHERE stream_id = ANY (:stream_id) AND ns = :ns
  RETURNING part
),
dropped_events AS (
  DELETE FROM holdfast.event
  WHERE part = ANY (ARRAY(SELECT part FROM dropped_parts))
),
dropped_waiting_events AS (
  DELETE FROM holdfast.event_waiting
  WHERE part = ANY (ARRAY(SELECT part FROM dropped_parts))
),
dropped_groups AS (
  DELETE FROM holdfast.stream_group
  WHERE stream_id = ANY (:stream_id) AND ns = :ns
)
DELETE FROM holdfast.stream
WHERE ns = :ns AND stream_id = ANY (:stream_id)
