-- Deletes the feed events that this transaction wrote for jobs that will never become visible.
--! rows: id text
DELETE FROM holdfast.event_waiting AS waiting
WHERE waiting.key = ANY (:id)
  AND waiting.xmin = pg_current_xact_id()::xid
  AND waiting.part = ANY (ARRAY(
    SELECT part.part
    FROM holdfast.stream AS stream
    JOIN holdfast.part AS part ON part.stream_id = stream.stream_id
    WHERE stream.ns = :ns AND stream.stream = '$jobs'
  ))
