-- The enqueue fast path, for new jobs without keys that differ only in id and payload. It does not check for
-- duplicates, so an existing id fails the whole statement. It inserts nothing if the queue has an enqueue rate limit or
-- is a topic, that is, if it has a row in `gate`. A payload that starts with `\x` is hex-encoded bytes.
--! args: queue text, type text, priority integer, run_at bigint, delay_ms bigint, deadline_at bigint, timeout_ms bigint
--! args: max_attempts integer, max_attempts_fixed integer, max_crashes integer, keep_result_ms bigint
--! rows: id text, payload value
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
added AS (
  INSERT INTO holdfast.job (
    ns, id, lane, state, type, priority, created_at, updated_at, run_at, deadline_at, timeout_ms, max_attempts,
    max_attempts_fixed, max_crashes, keep_result_ms, payload, payload_bytes
  )
  SELECT
    :ns, id, :queue,
    CASE WHEN coalesce(:run_at, now + :delay_ms) > now THEN 'scheduled' ELSE 'queued' END,
    :type, :priority, now, now, coalesce(:run_at, now + :delay_ms), :deadline_at, :timeout_ms, :max_attempts,
    :max_attempts_fixed <> 0, :max_crashes, :keep_result_ms,
    CASE WHEN left(payload, 2) <> E'\\x' THEN payload::json END,
    CASE WHEN left(payload, 2) = E'\\x' THEN decode(substr(payload, 3), 'hex') END
  FROM clock, unnest(:rows) WITH ORDINALITY AS input (id, payload, i)
  WHERE NOT EXISTS (
    SELECT 1
    FROM holdfast.gate AS gate
    WHERE gate.ns = :ns AND gate.lane = :queue
  )
  ORDER BY i
  RETURNING 1
)
SELECT now, (SELECT count(*) FROM added)::integer AS written
FROM clock
