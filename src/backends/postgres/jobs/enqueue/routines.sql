-- The functions that the statements in enqueue.sql call. `@each_option` repeats its argument for each job option.

-- Inserts one job for `enqueueTx`, by the rules of the statement `job_enqueue`. Statements cannot be prepared on the
-- application's connection, but a session caches the plans of a function. Sequential scans are disabled because those
-- plans may have been made while the tables were empty.
--
-- Returns the store's time. Returns no row if the queue is a topic, or if the id or the idempotency key (`in_key`) is
-- taken. The enqueue rate limit does not apply. `in_mark` is the namespace's UUID. In the wrong database it matches no
-- namespace, so the insert fails with a NOT NULL violation.
CREATE OR REPLACE FUNCTION holdfast.job_enqueue_tx(
  in_mark uuid, in_id text, in_queue text, in_key text, in_type text, in_priority integer, in_run_at bigint,
  in_delay_ms bigint, in_deadline_at bigint, in_timeout_ms bigint, in_max_attempts integer,
  in_max_attempts_fixed integer, in_max_crashes integer, in_retry text, in_metadata text, in_trace_id text,
  in_replay_of text, in_keep_result_ms bigint, in_payload text, in_concurrency_key text, in_deduplication text,
  in_is_parent integer, in_sequence text DEFAULT NULL
) RETURNS SETOF bigint LANGUAGE plpgsql SET enable_seqscan = off AS $body$
DECLARE
  placeholder_key CONSTANT text := chr(1); -- Groups the parked jobs that have no concurrency key.
  now_ms bigint := floor(extract(epoch FROM clock_timestamp()) * 1000);
  run_at_ms bigint := coalesce(in_run_at, now_ms + in_delay_ms);
  target record;
  is_parked boolean;
  stored_key text;
  job_seq bigint;
BEGIN
  -- Step 1: find the namespace and the queue's settings. Topics, which order their jobs, have their own statement.
  SELECT namespace.namespace_id, limiter.topic, limiter.fair INTO target
  FROM holdfast.namespace AS namespace
  LEFT JOIN holdfast.enqueue_limiter AS limiter
    ON limiter.namespace_id = namespace.namespace_id AND limiter.queue = in_queue
  WHERE namespace.mark = in_mark;
  IF target.topic THEN RETURN; END IF;

  -- Step 2: take the idempotency key, unless a job with this id already exists.
  IF in_key IS NOT NULL THEN
    INSERT INTO holdfast.key (namespace_id, queue, key, id)
    SELECT target.namespace_id, in_queue, in_key, in_id
    WHERE NOT EXISTS (
      SELECT FROM holdfast.job AS job
      -- The test of `state` is always true. It rules out an index-only scan, which might read the whole index.
      WHERE job.namespace_id = target.namespace_id AND job.id = in_id AND job.state <> ''
    )
    ON CONFLICT DO NOTHING;
    IF NOT FOUND THEN RETURN; END IF;
  END IF;

  -- Step 3: insert the job.
  -- A fair queue serves its concurrency keys in turn, so it parks its ready jobs: claims find them by key, and not in
  -- the index of ready jobs.
  is_parked := target.fair IS TRUE AND run_at_ms <= now_ms AND in_sequence IS NULL;
  stored_key := coalesce(in_concurrency_key, CASE WHEN is_parked THEN placeholder_key END);
  INSERT INTO holdfast.job (
    namespace_id, id, queue, idempotency_key,
    state,
    type, priority, created_at, updated_at, run_at,
    @each_option({column}), replay_of,
    payload, payload_bytes,
    deduplication, has_dependencies,
    concurrency_key, parked
  ) VALUES (
    target.namespace_id, in_id, in_queue, in_key,
    CASE WHEN in_sequence IS NOT NULL THEN 'waiting' WHEN run_at_ms > now_ms THEN 'scheduled' ELSE 'queued' END,
    in_type, in_priority, now_ms, now_ms, run_at_ms,
    @each_option(in_{column}::{column_type}), in_replay_of,
    -- A value that starts with `\x` is hex-encoded bytes. Any other value is JSON.
    CASE WHEN left(in_payload, 2) <> E'\\x' THEN in_payload END::json,
    CASE WHEN left(in_payload, 2) = E'\\x' THEN in_payload::bytea END,
    in_deduplication,
    -- `has_dependencies` is true if finishing the job affects other jobs, and otherwise NULL.
    CASE WHEN in_deduplication IS NOT NULL OR in_sequence IS NOT NULL OR in_is_parent = 1 THEN true END,
    stored_key, is_parked
  )
  ON CONFLICT (namespace_id, id) DO NOTHING
  RETURNING seq INTO job_seq;
  IF NOT FOUND THEN RETURN; END IF;

  -- Step 4: tell claims about a job that is not in the index of ready jobs.
  IF is_parked THEN PERFORM holdfast.key_hint_add(target.namespace_id, in_queue, stored_key, job_seq); END IF;
  -- Jobs with the same sequence key run one at a time. This row has the job released after the commit, if it is first.
  IF in_sequence IS NOT NULL THEN
    INSERT INTO holdfast.sequence_deferred (namespace_id, queue, key)
    VALUES (target.namespace_id, in_queue, in_sequence);
  END IF;
  RETURN NEXT now_ms;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.job_enqueue_tx TO PUBLIC;

-- Tells claims that a concurrency key has new parked jobs, of which `in_seq` is the first. The insert is in a function,
-- so that only enqueues into a fair queue need a privilege on `key_hint`.
CREATE OR REPLACE FUNCTION holdfast.key_hint_add(in_ns integer, in_queue text, in_key text, in_seq bigint)
RETURNS boolean LANGUAGE plpgsql AS $body$
BEGIN
  INSERT INTO holdfast.key_hint (namespace_id, queue, key, seq) VALUES (in_ns, in_queue, in_key, in_seq);
  RETURN true;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.key_hint_add TO PUBLIC;
