-- Takes back what this very transaction has told the feed of jobs that nobody will ever see.
--! rows: id text
DELETE FROM holdfast.event_waiting AS waiting
WHERE waiting.key = ANY ($2::text[]) AND waiting.xmin = pg_current_xact_id()::xid AND waiting.part = ANY (ARRAY(
  SELECT part.part FROM holdfast.stream AS stream JOIN holdfast.part AS part ON part.stream_id = stream.stream_id
  WHERE stream.ns = $1 AND stream.stream = '$jobs'
))
