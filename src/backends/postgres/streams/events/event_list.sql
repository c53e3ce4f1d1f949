-- Reads events. Each read starts with a header row that has the partition's first and last offsets, and its id if any
-- events still need offsets. With a byte limit, the event that reaches the limit is the last one returned.
--! arrays
--! rows: i integer, stream text, partition integer, after bigint, limit bigint, bytes bigint
WITH part AS MATERIALIZED (
  SELECT
    input.i, input.max_events, input.bytes, part.part, part.first, part.last,
    greatest(input.after, part.first - 1) AS after,
    CASE
      WHEN EXISTS (
        SELECT FROM holdfast.event_waiting AS waiting
        WHERE waiting.part = part.part
      )
        THEN part.part
      ELSE 0
    END AS waiting
  FROM unnest(:rows) AS input (i, stream, partition, after, max_events, bytes)
  --@include stream_by_name
  --@include part_of_stream
)
SELECT
  i, NULL::bigint AS place, NULL::bigint AS at, NULL::text AS type, NULL::text AS key, NULL::text AS payload, first,
  last, waiting, NULL::text AS trace
FROM part
UNION ALL
SELECT
  part.i, event.place, event.at, event.type, event.key,
  CASE WHEN event.payload_bytes IS NULL THEN event.payload ELSE E'\\x' || encode(event.payload_bytes, 'hex') END,
  NULL::bigint, NULL::bigint, NULL::integer, event.trace
FROM part
CROSS JOIN LATERAL (
  SELECT page.*, sum(page.size) OVER (ORDER BY page.place ROWS UNBOUNDED PRECEDING) AS bytes_so_far
  FROM (
    SELECT event.*, coalesce(octet_length(event.payload), octet_length(event.payload_bytes)) AS size
    FROM holdfast.event AS event
    WHERE event.part = part.part AND event.place > part.after
    ORDER BY event.place
    LIMIT part.max_events
  ) AS page
) AS event
WHERE part.bytes IS NULL OR event.bytes_so_far - event.size < part.bytes
