-- Records heartbeats and deletes expired workers. Rows locked by another heartbeat are skipped.
--! rows: id text, info text, forget_ms bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
input AS MATERIALIZED (SELECT * FROM unnest(:rows) AS row (id, info, forget_ms)),
deleted_workers AS (
  DELETE FROM holdfast.worker AS worker
  WHERE worker.ctid = ANY (ARRAY(
    SELECT expired.ctid
    FROM holdfast.worker AS expired
    WHERE expired.ns = :ns
      AND abs((SELECT now FROM clock) - expired.beat_at) > (SELECT min(forget_ms) FROM input)
      AND expired.id NOT IN (SELECT id FROM input)
    FOR UPDATE SKIP LOCKED
  ))
),
inserted AS (
  INSERT INTO holdfast.worker AS worker (ns, id, beat_at, info)
  SELECT :ns, input.id, (SELECT now FROM clock), input.info::json
  FROM input
  ORDER BY input.id
  ON CONFLICT (ns, id) DO UPDATE SET
    beat_at = excluded.beat_at,
    info = excluded.info
)
SELECT
  clock.now,
  --@include next_schedule_check
FROM clock
