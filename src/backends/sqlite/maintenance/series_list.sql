-- Lists the metric buckets of one resolution (`every_ms`), starting at `since`. The LEFT JOIN returns one row with the
-- store's time even if there are no buckets.
SELECT at, lane, type, numbers, now
FROM (SELECT :now AS now)
LEFT JOIN (
  SELECT at, lane, type, numbers
  FROM holdfast_series
  WHERE ns = :ns AND every_ms = :every_ms AND at >= :since
  ORDER BY at, lane, type
) ON true
