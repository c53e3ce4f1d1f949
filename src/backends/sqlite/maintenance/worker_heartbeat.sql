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
