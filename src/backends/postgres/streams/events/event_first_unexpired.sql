-- For each partition (`part`), returns the offset (`place`) of the oldest event that is newer than `older_ms`. The scan
-- starts at the offset `first` and reads at most `limit` events. A partition has no row if all of them have expired.
--! rows: part integer, first bigint, limit bigint, older_ms bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
SELECT part.part, first_recent.place
FROM clock
CROSS JOIN unnest(:rows) AS input (part, first, max_events, older_ms)
--@include part_by_id
CROSS JOIN LATERAL (
  SELECT scanned.place
  FROM (
    SELECT event.place, event.at
    FROM holdfast.event AS event
    WHERE event.part = input.part AND event.place >= input.first
    ORDER BY event.place
    LIMIT input.max_events
  ) AS scanned
  WHERE scanned.at > clock.now - input.older_ms
  ORDER BY scanned.place
  LIMIT 1
) AS first_recent
