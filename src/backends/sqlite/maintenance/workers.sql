-- Worker heartbeats, and the time series that workers report.

-- name: worker_heartbeat
-- Records a worker's heartbeat (`beat_at`) and deletes expired workers. It returns the store's time and the time of the
-- next schedule check (`look_at`).
DELETE FROM holdfast_worker
WHERE ns = :ns AND abs(:now - beat_at) > :forget_ms;

INSERT INTO holdfast_worker (ns, id, beat_at, info)
VALUES (:ns, :id, :now, :info)
ON CONFLICT (ns, id) DO UPDATE SET
  beat_at = excluded.beat_at,
  info = excluded.info;

SELECT
  :now AS now,
  (
    SELECT look_at
    FROM holdfast_schedule
    WHERE ns = :ns AND look_at IS NOT NULL
    ORDER BY look_at
    LIMIT 1
  ) AS next_at

-- name: worker_list
-- Lists the workers with a recent heartbeat (`beat_at`), latest first. If there are none, it returns one row with only
-- the store's time.
SELECT id, info, beat_at, now
FROM (SELECT :now AS now)
LEFT JOIN (
  SELECT id, info, beat_at
  FROM holdfast_worker
  WHERE ns = :ns AND beat_at >= :now - :forget_ms
  ORDER BY beat_at DESC
  LIMIT :limit
) ON true

-- name: worker_remove
-- Deletes the heartbeat row of a worker that has stopped.
DELETE FROM holdfast_worker
WHERE ns = :ns AND id = :id

-- name: series_add
-- Adds metrics to their time bucket, summing the JSON arrays in `numbers` element by element. The first row of each
-- resolution also deletes expired buckets. It deletes more rows than one heartbeat adds, so they do not accumulate.
--! when: keep_ms
DELETE FROM holdfast_series
WHERE ns = :ns
  AND every_ms = :every_ms
  AND (at, lane, type) IN (
    SELECT at, lane, type
    FROM holdfast_series
    WHERE ns = :ns AND every_ms = :every_ms AND at < :now - :keep_ms
    ORDER BY at
    LIMIT 1000
  );

INSERT INTO holdfast_series AS series (ns, every_ms, at, lane, type, numbers)
VALUES (:ns, :every_ms, :now - :now % :every_ms, :queue, :type, :numbers)
ON CONFLICT (ns, every_ms, at, lane, type) DO UPDATE SET numbers = (
  SELECT json_group_array(total)
  FROM (
    SELECT sum(value) AS total
    FROM (
      SELECT key, value
      FROM json_each(series.numbers)
      UNION ALL
      SELECT key, value
      FROM json_each(excluded.numbers)
    )
    GROUP BY key
    ORDER BY key
  )
)

-- name: series_list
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
