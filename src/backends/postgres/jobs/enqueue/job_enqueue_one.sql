-- A simpler `job_enqueue` for one job without a key, used in the application's transaction. Statements cannot be
-- prepared there, and planning `job_enqueue` takes longer than planning and running this. It inserts nothing if the
-- queue is a topic or is fair.
--! args: id text, queue text, type text, priority integer, run_at bigint, delay_ms bigint, deadline_at bigint
--! args: timeout_ms bigint, max_attempts integer, max_attempts_fixed integer, max_crashes integer, retry json
--! args: metadata json, trace_id text, replay_of text, keep_result_ms bigint, payload value, concurrency_key text
--! args: deduplication json
INSERT INTO holdfast.job (
  ns, id, lane, state, type, priority, created_at, updated_at, run_at, deadline_at, timeout_ms, max_attempts,
  max_attempts_fixed, max_crashes, retry, metadata, trace_id, replay_of, keep_result_ms, payload, payload_bytes,
  concurrency_key, deduplication, linked
)
SELECT
  ns, :id, :queue,
  CASE WHEN coalesce(:run_at, now + :delay_ms) > now THEN 'scheduled' ELSE 'queued' END,
  :type, :priority, now, now, coalesce(:run_at, now + :delay_ms), :deadline_at, :timeout_ms, :max_attempts,
  :max_attempts_fixed <> 0, :max_crashes, :retry::json, :metadata::json, :trace_id, :replay_of, :keep_result_ms,
  -- A value that starts with `\x` is hex-encoded bytes. Any other value is JSON.
  CASE WHEN left(payload, 2) <> E'\\x' THEN payload::json END,
  CASE WHEN left(payload, 2) = E'\\x' THEN decode(substr(payload, 3), 'hex') END,
  :concurrency_key, :deduplication,
  CASE WHEN :deduplication IS NOT NULL THEN true END
FROM (
  SELECT :ns::integer AS ns, :payload AS payload, floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now
) AS input
WHERE :id IS NOT NULL
  AND (
    -- NULL if the queue has no row in `gate`, which counts as an ordinary queue.
    SELECT gate.topic OR gate.fair
    FROM holdfast.gate AS gate
    WHERE gate.ns = input.ns AND gate.lane = :queue
  ) IS NOT TRUE
ON CONFLICT DO NOTHING
RETURNING 1 AS i, created_at AS now
