-- Inserts topic jobs (see job_enqueue). `line` is the job's partition queue, and `place` is its position there.
-- A replay passes the position of its source. After a repartition, a current partition waits for the old partitions
-- with the same number modulo the greatest common divisor of the two counts. If one of those has a job with a greater
-- position, that job may wait for the replay, so the replay joins the old partitions. Each partition count has its own
-- range of 256 lines.
--! rows: id text, queue text, key text, type text, priority integer, run_at bigint, delay_ms bigint, deadline_at bigint
--! rows: timeout_ms bigint, max_attempts integer, max_attempts_fixed integer, max_crashes integer, retry json
--! rows: metadata json, trace_id text, replay_of text, keep_result_ms bigint, payload value, concurrency_key text
--! rows: admitted integer, key_hash bigint, place bigint, deduplication json, is_parent integer
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
input AS MATERIALIZED (
  SELECT
    input.*,
    coalesce(input.run_at, clock.now + input.delay_ms) AS eligible_at,
    clock.now, topic.first_line, topic.partitions, topic.partitions_before
  FROM clock, unnest(:rows) WITH ORDINALITY AS input (
    id, lane, key, type, priority, run_at, delay_ms, deadline_at, timeout_ms, max_attempts, max_attempts_fixed,
    max_crashes, retry, metadata, trace_id, replay_of, keep_result_ms, payload, concurrency_key, admitted, key_hash,
    place, deduplication, is_parent, i
  )
  JOIN holdfast.topic AS topic ON topic.ns = :ns AND topic.lane = input.lane
  -- A topic with an enqueue rate limit accepts only admitted jobs.
  WHERE input.admitted <> 0 OR topic.rate_limit = 0
),
inserted_keys AS (
  INSERT INTO holdfast.key (ns, lane, key, id)
  SELECT :ns, lane, key, id
  FROM input
  WHERE key IS NOT NULL
    AND NOT EXISTS (
      SELECT 1
      FROM holdfast.job AS job
      WHERE job.state <> ''
        --@include by_id
    )
  ORDER BY lane, key, i
  ON CONFLICT DO NOTHING
  RETURNING id
),
inserted_jobs AS (
  INSERT INTO holdfast.job (
    ns, id, lane, idempotency_key, state, type, priority, created_at, updated_at, run_at, deadline_at, timeout_ms,
    max_attempts, max_attempts_fixed, max_crashes, retry, metadata, trace_id, replay_of, keep_result_ms, payload,
    payload_bytes, deduplication, linked, own_key, parked, key_hash, place, line
  )
  SELECT
    :ns, input.id, input.lane, key,
    CASE WHEN eligible_at > now THEN 'scheduled' ELSE 'queued' END,
    type, priority, now, now, eligible_at, deadline_at, timeout_ms, max_attempts, max_attempts_fixed <> 0, max_crashes,
    retry::json, metadata::json, trace_id, replay_of, keep_result_ms,
    -- A value that starts with `\x` is hex-encoded bytes. Any other value is JSON.
    CASE WHEN left(payload, 2) <> E'\\x' THEN payload::json END,
    CASE WHEN left(payload, 2) = E'\\x' THEN decode(substr(payload, 3), 'hex') END,
    deduplication,
    CASE WHEN deduplication IS NOT NULL OR is_parent = 1 THEN true END,
    concurrency_key, true, key_hash, input.place,
    CASE
      WHEN input.place IS NOT NULL
        AND EXISTS (
          SELECT
          FROM holdfast.job AS other
          WHERE other.ns = :ns AND other.lane = input.lane
            AND other.line >= first_line - 256 AND other.line < first_line
            AND (other.line % 256 - input.key_hash) % gcd(partitions, partitions_before) = 0
            AND coalesce(other.place, other.seq) > input.place
        )
        THEN first_line - 256 + (key_hash % partitions_before)::integer
      ELSE first_line + (key_hash % partitions)::integer
    END
  FROM input
  WHERE key IS NULL
    OR input.id IN (SELECT id FROM inserted_keys)
  ORDER BY i
  ON CONFLICT (ns, id) DO NOTHING
  RETURNING id
)
SELECT input.i, input.now
FROM input
JOIN inserted_jobs ON inserted_jobs.id = input.id
