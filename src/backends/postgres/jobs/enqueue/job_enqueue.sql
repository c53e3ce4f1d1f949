-- Inserts jobs. Idempotency keys are inserted first, and a job whose key is taken is skipped. Keys are sorted so that
-- concurrent calls cannot deadlock. `job.state <> ''` rules out an index-only scan, which might read the whole index.
-- `gate` holds each queue's enqueue settings. `admitted` is 1 if the job has already passed the enqueue rate limit.
--! rows: id text, queue text, key text, type text, priority integer, run_at bigint, delay_ms bigint, deadline_at bigint
--! rows: timeout_ms bigint, max_attempts integer, max_attempts_fixed integer, max_crashes integer, retry json
--! rows: metadata json, trace_id text, replay_of text, keep_result_ms bigint, payload value, concurrency_key text
--! rows: admitted integer, deduplication json, is_parent integer
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
input AS MATERIALIZED (
  SELECT
    input.*,
    coalesce(input.run_at, clock.now + input.delay_ms) AS eligible_at,
    clock.now,
    input.lane = ANY (ARRAY(
      SELECT gate.lane
      FROM holdfast.gate AS gate
      WHERE gate.ns = :ns AND gate.fair
    )) AS is_fair
  FROM clock, unnest(:rows) WITH ORDINALITY AS input (
    id, lane, key, type, priority, run_at, delay_ms, deadline_at, timeout_ms, max_attempts, max_attempts_fixed,
    max_crashes, retry, metadata, trace_id, replay_of, keep_result_ms, payload, concurrency_key, admitted,
    deduplication, is_parent, i
  )
  -- A queue with an enqueue rate limit accepts only admitted jobs. Topics use topic_enqueue instead.
  WHERE NOT EXISTS (
    SELECT 1
    FROM holdfast.gate AS gate
    WHERE gate.ns = :ns
      AND gate.lane = input.lane
      AND (input.admitted = 0 AND gate.rate_limit > 0 OR gate.topic)
  )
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
  ORDER BY lane, key
  ON CONFLICT DO NOTHING
  RETURNING id
),
inserted_jobs AS (
  INSERT INTO holdfast.job (
    ns, id, lane, idempotency_key, state, type, priority, created_at, updated_at, run_at, deadline_at, timeout_ms,
    max_attempts, max_attempts_fixed, max_crashes, retry, metadata, trace_id, replay_of, keep_result_ms, payload,
    payload_bytes, deduplication, linked, concurrency_key, parked
  )
  SELECT
    :ns, id, lane, key,
    CASE WHEN eligible_at > now THEN 'scheduled' ELSE 'queued' END,
    type, priority, now, now, eligible_at, deadline_at, timeout_ms, max_attempts, max_attempts_fixed <> 0, max_crashes,
    retry::json, metadata::json, trace_id, replay_of, keep_result_ms,
    -- A value that starts with `\x` is hex-encoded bytes. Any other value is JSON.
    CASE WHEN left(payload, 2) <> E'\\x' THEN payload::json END,
    CASE WHEN left(payload, 2) = E'\\x' THEN decode(substr(payload, 3), 'hex') END,
    deduplication,
    CASE WHEN deduplication IS NOT NULL OR is_parent = 1 THEN true END,
    -- A fair queue parks ready jobs by key. Character 1 is the label for jobs without a key.
    coalesce(concurrency_key, CASE WHEN is_fair AND eligible_at <= now THEN E'\x01' END),
    is_fair AND eligible_at <= now
  FROM input
  WHERE key IS NULL
    OR id IN (SELECT id FROM inserted_keys)
  ORDER BY i
  ON CONFLICT (ns, id) DO NOTHING
  RETURNING id, seq, lane, concurrency_key, parked
),
-- PostgreSQL checks privileges for every table that a statement names. Through a function, only enqueues into a fair
-- queue need them for `key_hint`. The count below makes this query run.
key_hints AS MATERIALIZED (
  SELECT holdfast.key_hint_add(:ns, lane, concurrency_key, min(seq))
  FROM inserted_jobs
  WHERE parked
  GROUP BY lane, concurrency_key
)
SELECT input.i, input.now
FROM input
JOIN inserted_jobs ON inserted_jobs.id = input.id
WHERE (SELECT count(*) FROM key_hints) >= 0
