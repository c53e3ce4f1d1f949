-- Deletes up to `limit` deduplication records of a stream.
--! args: stream_id integer, limit bigint
DELETE FROM holdfast.sent AS sent
WHERE sent.ctid = ANY (ARRAY(
  SELECT stored.ctid
  FROM holdfast.sent AS stored
  WHERE stored.ns = :ns AND stored.stream_id = :stream_id
  LIMIT :limit
))
