-- Reads one page of a partition's events. An event's key is the partition's id (`part`) shifted left by 40 bits, plus
-- its offset (`place`). The first row has no event and carries the partition's bounds. If `bytes` is set, the last
-- event returned is the one that reaches that total. Finding it takes half the time of a read, so this is done only if
-- the page is too large. The mask 1099511627775 (2^40 - 1) extracts the offset, and `i` is the index of the request.
--! arrays
WITH part AS MATERIALIZED (
  SELECT
    part.part << 40 AS base, part.first, part.last,
    (part.part << 40) | min(max(:after, part.first - 1), part.last) AS seq
  FROM holdfast_stream AS stream
  JOIN holdfast_part AS part ON part.stream_id = stream.stream_id
  WHERE stream.ns = :ns AND stream.stream = :stream AND part.partition = :partition
)
SELECT
  :i AS i, NULL AS place, NULL AS at, NULL AS type, NULL AS key, NULL AS payload, first, last, 0 AS waiting,
  NULL AS trace
FROM part
UNION ALL
SELECT *
FROM (
  SELECT :i, seq & 1099511627775, at, type, key, payload, NULL, NULL, NULL, trace
  FROM holdfast_event
  WHERE seq > (SELECT seq FROM part)
    AND seq <= (SELECT base | last FROM part)
    AND (
      :bytes IS NULL
      OR (
        SELECT total(octet_length(payload))
        FROM (
          SELECT payload
          FROM holdfast_event
          WHERE seq > (SELECT seq FROM part)
            AND seq <= (SELECT base | last FROM part)
          ORDER BY seq
          LIMIT :limit
        )
      ) < :bytes
      OR seq <= (
        SELECT min(seq)
        FROM (
          SELECT seq, sum(octet_length(payload)) OVER (ORDER BY seq) AS total_bytes
          FROM (
            SELECT seq, payload
            FROM holdfast_event
            WHERE seq > (SELECT seq FROM part)
              AND seq <= (SELECT base | last FROM part)
            ORDER BY seq
            LIMIT :limit
          )
        )
        WHERE total_bytes >= :bytes
      )
    )
  ORDER BY seq
  LIMIT :limit
)
