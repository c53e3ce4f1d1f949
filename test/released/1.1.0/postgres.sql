SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE SCHEMA holdfast;
CREATE FUNCTION holdfast.batch_lease_guard() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  UPDATE "holdfast".job AS job
  SET
    state = 'running', attempts = job.attempts + 1, worker_id = NEW.worker_id,
    started_at = NEW.started_at, updated_at = NEW.started_at, lease_expires_at = NEW.expires_at,
    lease_epoch = NEW.epoch, token = NEW.token || (member.i - 1)
  FROM unnest(NEW.seqs) WITH ORDINALITY AS member (seq, i)
  WHERE job.seq = ANY (ARRAY[member.seq]) AND job.lease_epoch < NEW.epoch;
  DELETE FROM "holdfast".batch_lease WHERE namespace_id = NEW.namespace_id AND token = NEW.token;
  RETURN NULL;
END
$$;
CREATE FUNCTION holdfast.batch_lease_holds(in_ns integer, in_seq bigint, in_epoch bigint) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN RETURN false; END
$$;
CREATE FUNCTION holdfast.batch_lease_is_allowed(in_ns integer, in_queues text[], jobs bigint) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN RETURN false; END
$$;
CREATE FUNCTION holdfast.batch_lease_limit() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN RETURN NULL; END
$$;
CREATE FUNCTION holdfast.batch_lease_may_list(in_ns integer, in_queue text, in_seq bigint) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN RETURN false; END
$$;
CREATE FUNCTION holdfast.batch_lease_spill(in_ns integer, in_token text, ordinals integer[]) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN END
$$;


SET default_tablespace = '';

SET default_table_access_method = heap;
CREATE TABLE holdfast.batch_lease (
    epoch bigint NOT NULL,
    started_at bigint NOT NULL,
    expires_at bigint NOT NULL,
    max_seq bigint NOT NULL,
    last_run_at bigint NOT NULL,
    last_seq bigint NOT NULL,
    last_priority integer NOT NULL,
    namespace_id integer NOT NULL,
    last_queue text NOT NULL COLLATE pg_catalog."C",
    token text NOT NULL COLLATE pg_catalog."C",
    worker_id text NOT NULL COLLATE pg_catalog."C",
    queues text[] NOT NULL,
    seqs bigint[] NOT NULL,
    tids tid[] NOT NULL
)
WITH (toast_tuple_target='8160', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='500', autovacuum_vacuum_cost_delay='0');
ALTER TABLE ONLY holdfast.batch_lease ALTER COLUMN seqs SET STORAGE EXTERNAL;
ALTER TABLE ONLY holdfast.batch_lease ALTER COLUMN tids SET STORAGE EXTERNAL;
CREATE FUNCTION holdfast.batch_leases(in_ns integer) RETURNS SETOF holdfast.batch_lease
    LANGUAGE plpgsql STABLE ROWS 1
    AS $$
BEGIN END
$$;
CREATE FUNCTION holdfast.batch_leases_after_rewrite(in_ns integer) RETURNS SETOF holdfast.batch_lease
    LANGUAGE plpgsql STABLE ROWS 1
    AS $$
BEGIN END
$$;
CREATE FUNCTION holdfast.batch_leases_now(in_ns integer, in_queues text[], known text[], after bigint) RETURNS SETOF holdfast.batch_lease
    LANGUAGE plpgsql STABLE ROWS 1
    AS $$
BEGIN END
$$;
CREATE FUNCTION holdfast.bucket_debt(rate_limit bigint, debt bigint, debt_at bigint, now_ms bigint) RETURNS bigint
    LANGUAGE sql IMMUTABLE
    AS $$
  -- Dividing first keeps the product from overflowing.
  SELECT CASE
    WHEN debt_at > now_ms + 60000 OR now_ms - debt_at > debt / rate_limit THEN 0
    ELSE debt - greatest(0, now_ms - debt_at) * rate_limit
  END
$$;
CREATE FUNCTION holdfast.bucket_tokens(per_ms bigint, burst bigint, debt bigint) RETURNS bigint
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT greatest(0, burst - (debt + per_ms - 1) / per_ms)
$$;
CREATE FUNCTION holdfast.bucket_wait_ms(rate_limit bigint, per_ms bigint, burst bigint, debt bigint) RETURNS bigint
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT greatest(0, (debt + per_ms - burst * per_ms + rate_limit - 1) / rate_limit)
$$;
CREATE TABLE holdfast.queue_policy (
    namespace_id integer NOT NULL,
    queue text NOT NULL COLLATE pg_catalog."C",
    paused boolean NOT NULL,
    max_in_flight bigint,
    rate_limit bigint,
    rate_per_ms bigint,
    rate_burst bigint,
    rate_debt bigint DEFAULT 0 NOT NULL,
    rate_at bigint DEFAULT 0 NOT NULL,
    max_per_key bigint,
    limited boolean DEFAULT false NOT NULL,
    parked_after text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    pause_since bigint,
    pause_by text,
    pause_reason text,
    pause_until bigint,
    fair boolean DEFAULT false NOT NULL,
    key_rate_limit bigint,
    key_rate_per_ms bigint,
    key_rate_burst bigint,
    by_key boolean DEFAULT false NOT NULL,
    last_turn bigint DEFAULT 0 NOT NULL,
    scan_after text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    is_rescanning boolean DEFAULT false NOT NULL
);
CREATE FUNCTION holdfast.claim_index_parked(policy holdfast.queue_policy, keys text[], now_ms bigint) RETURNS holdfast.queue_policy
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF NOT policy.by_key THEN
    keys := ARRAY(SELECT key FROM unnest(keys) AS key WHERE NOT "holdfast".is_label(key));
    IF keys = '{}' THEN RETURN policy; END IF;
    policy := "holdfast".queue_served_by_key(policy);
  END IF;
  policy.last_turn := "holdfast".key_refresh(policy, keys, now_ms);
  RETURN policy;
END
$$;
CREATE FUNCTION holdfast.claim_lock_wait(key bigint, wait_ms bigint) RETURNS boolean
    LANGUAGE plpgsql
    SET lock_timeout TO '0'
    AS $$
BEGIN
  -- A timeout of 0 would wait forever.
  PERFORM set_config('lock_timeout', greatest(wait_ms, 1)::text, true);
  PERFORM pg_advisory_xact_lock(key);
  RETURN true;
EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
  RETURN false;
END
$$;
CREATE FUNCTION holdfast.claim_prepare(policy holdfast.queue_policy, in_types text[], is_topic boolean, in_limit bigint, now_ms bigint, OUT advanced holdfast.queue_policy, OUT deferred_types text[], OUT has_key_limits boolean, OUT has_unindexed boolean, OUT has_due_backlog boolean) RETURNS record
    LANGUAGE plpgsql
    AS $$
DECLARE
  keys_per_batch CONSTANT bigint := 250;
  parked record;
  status record;
  indexed record;
BEGIN
  advanced := policy;
  has_key_limits := false;
  has_unindexed := false;
  has_due_backlog := false;
  IF is_topic THEN RETURN; END IF;
  parked := "holdfast".parked_groups(policy, in_types);
  deferred_types := parked.deferred_types;
  IF NOT policy.by_key THEN
    -- Versions before 0.7.0 parked jobs under their keys, but did not list those keys in `key_state`.
    IF NOT parked.has_keys AND NOT policy.fair AND policy.key_rate_limit IS NULL THEN RETURN; END IF;
    advanced := "holdfast".queue_served_by_key(policy);
  END IF;
  status := "holdfast".key_status(advanced, now_ms);
  has_key_limits := status.has_key_limits;
  IF status.is_indexed THEN RETURN; END IF;
  indexed := "holdfast".key_index_update(advanced, greatest(keys_per_batch, in_limit), false, false, now_ms);
  advanced := indexed.advanced;
  has_unindexed := indexed.has_more;
  has_due_backlog := indexed.has_unparked;
END
$$;
CREATE TABLE holdfast.job (
    seq bigint NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    run_at bigint NOT NULL,
    lease_epoch bigint DEFAULT 0 NOT NULL,
    deadline_at bigint,
    timeout_ms bigint,
    keep_result_ms bigint,
    lease_expires_at bigint,
    started_at bigint,
    namespace_id integer NOT NULL,
    priority integer NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer DEFAULT 0 NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean DEFAULT false NOT NULL,
    has_history boolean DEFAULT false NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    token text COLLATE pg_catalog."C",
    worker_id text COLLATE pg_catalog."C",
    idempotency_key text COLLATE pg_catalog."C",
    trace_id text COLLATE pg_catalog."C",
    replay_of text COLLATE pg_catalog."C",
    retry json,
    metadata json,
    last_failure json,
    payload json,
    payload_bytes bytea,
    progress json,
    progress_bytes bytea,
    concurrency_key text COLLATE pg_catalog."C",
    parked boolean DEFAULT false NOT NULL,
    own_key text COLLATE pg_catalog."C",
    trimmed_attempts integer,
    partition_queue integer,
    "position" bigint,
    key_hash bigint,
    has_dependencies boolean,
    signals integer,
    awaits text,
    deduplication text,
    sequence text COLLATE pg_catalog."C",
    short_log jsonb,
    CONSTRAINT job_state_check CHECK ((state = ANY (ARRAY['waiting'::text, 'scheduled'::text, 'queued'::text, 'running'::text, 'retry_wait'::text])))
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000', autovacuum_vacuum_cost_delay='0', autovacuum_vacuum_insert_threshold='-1', autovacuum_analyze_scale_factor='0.05', autovacuum_analyze_threshold='1000');
CREATE FUNCTION holdfast.claim_summary(summary json, OUT job holdfast.job) RETURNS holdfast.job
    LANGUAGE plpgsql
    AS $$
BEGIN
  job.id := summary::text;
END
$$;
CREATE FUNCTION holdfast.debounced_lock(space integer, names text[]) RETURNS integer
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
DECLARE
  unclaimed bigint[];
  locked bigint[];
  is_claimed boolean;
  skipped bigint;
BEGIN
  LOOP
    -- Step 1: find the jobs. `LIMIT 1` forces one index lookup per key and per job.
    unclaimed := ARRAY(
      SELECT found.seq
      FROM unnest(names) AS input (name)
      CROSS JOIN LATERAL (
        SELECT key.namespace_id, key.debounced_id FROM "holdfast".deduplication AS key
        WHERE key.name = input.name AND key.namespace_id + 0 = space LIMIT 1
      ) AS key
      CROSS JOIN LATERAL (
        SELECT job.seq, job.lease_epoch FROM "holdfast".job AS job
        WHERE job.namespace_id = key.namespace_id AND job.id = key.debounced_id LIMIT 1
      ) AS found
      WHERE found.lease_epoch = 0
    );
    IF cardinality(unclaimed) = 0 THEN RETURN 0; END IF;

    -- Step 2: lock those that need no wait. If one was claimed in the meantime, release all and start again.
    BEGIN
      SELECT coalesce(array_agg(seq), '{}'), bool_or(lease_epoch > 0) INTO locked, is_claimed
      FROM (SELECT seq, lease_epoch FROM "holdfast".job WHERE seq = ANY (unclaimed) FOR UPDATE SKIP LOCKED) AS free;
      IF is_claimed THEN RAISE raise_exception; END IF;
      EXIT;
    EXCEPTION WHEN raise_exception THEN
      -- Entering this handler has released the locks of the block.
      NULL;
    END;
  END LOOP;

  -- Step 3: wait for each of the others, and release it if it was claimed.
  FOR skipped IN SELECT unnest(unclaimed) EXCEPT SELECT unnest(locked) LOOP
    BEGIN
      SELECT lease_epoch > 0 INTO is_claimed FROM "holdfast".job WHERE seq = skipped FOR UPDATE;
      IF is_claimed THEN RAISE raise_exception; END IF;
    EXCEPTION WHEN raise_exception THEN
      -- Entering this handler has released the locks of the block.
      NULL;
    END;
  END LOOP;
  RETURN cardinality(unclaimed);
END
$$;
CREATE FUNCTION holdfast.deduplication_check_snapshot(space integer, names text[]) RETURNS void
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
BEGIN
  -- FOR UPDATE fails if the snapshot shows a key that was deleted since.
  PERFORM FROM "holdfast".deduplication AS key WHERE key.name = ANY (names) AND key.namespace_id + 0 = space FOR UPDATE;
  -- Maintenance can truncate and refill the job table, which then looks empty to an older snapshot. This empty read
  -- takes a table lock that prevents that from now on.
  PERFORM FROM "holdfast".job LIMIT 0;
  -- A truncate gives the table a new file. The function returns the current file, and `pg_class` that of the snapshot.
  IF pg_relation_filenode('"holdfast".job'::regclass)
    <> (SELECT relfilenode FROM pg_class WHERE oid = '"holdfast".job'::regclass)
  THEN
    RAISE serialization_failure USING MESSAGE = 'could not serialize access because the job table was rewritten';
  END IF;
END
$$;
CREATE FUNCTION holdfast.deduplication_lock(space integer, names text[], owners text[], wait_ms integer) RETURNS text[]
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
DECLARE
  usual_timeout text := current_setting('lock_timeout');
  busy text[] := '{}';
  input record;
BEGIN
  IF current_setting('transaction_isolation') <> 'read committed' THEN
    PERFORM "holdfast".deduplication_check_snapshot(space, names);
  END IF;

  -- Path 1, no time limit: lock all keys in one statement. The sorted order prevents deadlocks.
  IF wait_ms IS NULL THEN
    INSERT INTO "holdfast".deduplication (namespace_id, name, owner_id)
    SELECT space, given.name, given.owner FROM unnest(names, owners) AS given (name, owner)
    ORDER BY given.name COLLATE "C"
    -- `WHERE false` locks an existing row without writing it.
    ON CONFLICT (name, namespace_id) DO UPDATE SET owner_id = excluded.owner_id WHERE false;
    RETURN busy;
  END IF;

  -- Path 2: run path 1 under a lock timeout. `true` limits the setting to this transaction.
  PERFORM set_config('lock_timeout', wait_ms::text, true);
  BEGIN
    PERFORM "holdfast".deduplication_lock(space, names, owners, NULL);
  EXCEPTION WHEN lock_not_available THEN
    -- Path 3: a key is busy, and the timeout has released the others. Try them one by one, for at most 1 ms each.
    PERFORM set_config('lock_timeout', '1', true);
    FOR input IN SELECT * FROM unnest(names, owners) AS given (name, owner) LOOP
      IF NOT "holdfast".deduplication_lock_one(space, input.name, input.owner) THEN busy := busy || input.name; END IF;
    END LOOP;
  END;
  PERFORM set_config('lock_timeout', usual_timeout, true);
  RETURN busy;
END
$$;
CREATE FUNCTION holdfast.deduplication_lock_one(space integer, key_name text, owner text) RETURNS boolean
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
BEGIN
  PERFORM FROM "holdfast".deduplication WHERE name = key_name AND namespace_id + 0 = space FOR UPDATE SKIP LOCKED;
  IF FOUND THEN RETURN true; END IF;
  -- If the key exists, it was skipped because it is locked.
  IF EXISTS (SELECT FROM "holdfast".deduplication WHERE name = key_name AND namespace_id + 0 = space) THEN
    RETURN false;
  END IF;
  -- A key that an open transaction has inserted is invisible. Only the caller's lock timeout reveals it.
  BEGIN
    PERFORM "holdfast".deduplication_lock(space, ARRAY[key_name], ARRAY[owner], NULL);
    RETURN true;
  EXCEPTION WHEN lock_not_available THEN
    RETURN false;
  END;
END
$$;
CREATE FUNCTION holdfast.enqueue(type text, input jsonb DEFAULT NULL::jsonb, queue text DEFAULT 'default'::text, priority integer DEFAULT NULL::integer, delay interval DEFAULT NULL::interval, run_at timestamp with time zone DEFAULT NULL::timestamp with time zone, deadline timestamp with time zone DEFAULT NULL::timestamp with time zone, timeout interval DEFAULT NULL::interval, max_attempts integer DEFAULT NULL::integer, idempotency_key text DEFAULT NULL::text, concurrency_key text DEFAULT NULL::text, metadata jsonb DEFAULT NULL::jsonb, trace_id text DEFAULT NULL::text, namespace text DEFAULT 'default'::text, notify boolean DEFAULT true, sequence text DEFAULT NULL::text) RETURNS text
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    AS $_$
#variable_conflict use_variable
DECLARE
  -- All limits and defaults are the same as the client's.
  max_input_bytes CONSTANT integer := 16777216;
  max_metadata_bytes CONSTANT integer := 16384;
  default_max_attempts CONSTANT integer := 7;
  default_max_crashes CONSTANT integer := 3;
  not_supported CONSTANT text := '0A000'; -- The SQLSTATE `feature_not_supported`.
  placeholder_key CONSTANT text := chr(1); -- Groups the parked jobs that have no concurrency key.
  now_us bigint := round(extract(epoch FROM clock_timestamp()) * 1000000);
  now_ms bigint := now_us / 1000;
  run_at_ms bigint := now_ms;
  deadline_ms bigint;
  attempt_timeout_ms bigint;
  stored_input json;
  stored_metadata json;
  ns_id integer;
  settings record;
  is_parked boolean;
  stored_key text;
  job_id text;
  owner_id text;
  job_seq bigint;
BEGIN
  -- Step 1: validate and convert the arguments. The number in each text check is the maximum length.
  -- As in the client, the braces of a Redis hash tag are not part of a queue's name.
  IF char_length(queue) <= 130 AND queue ~ '^[^{}]*[{][^{}]+[}][^{}]*$' THEN
    queue := translate(queue, '{}', '');
  END IF;
  PERFORM "holdfast".enqueue_check_text('type', type, 128), "holdfast".enqueue_check_name('queue', queue),
    "holdfast".enqueue_check_name('namespace', namespace);
  -- The dashboard runs the jobs of this queue as bulk operations. The name is split, because the installer replaces the
  -- schema name wherever a dot follows it.
  IF queue = 'holdfast' || '.operations' THEN
    PERFORM "holdfast".enqueue_reject('queue', queue || ' is reserved by Holdfast; use another queue');
  END IF;
  stored_input := "holdfast".enqueue_json('input', coalesce(input, 'null'), max_input_bytes);
  -- Skips both SQL NULL and JSON null.
  IF metadata <> 'null' THEN
    IF jsonb_typeof(metadata) <> 'object' THEN
      PERFORM "holdfast".enqueue_reject('metadata', 'expected a JSON object; got a JSON ' || jsonb_typeof(metadata));
    ELSIF metadata ? '$holdfast' THEN
      PERFORM "holdfast".enqueue_reject('metadata', 'the key $holdfast is reserved by Holdfast; use another key');
    END IF;
    stored_metadata := "holdfast".enqueue_json('metadata', metadata, max_metadata_bytes);
  END IF;
  IF delay IS NOT NULL AND run_at IS NOT NULL THEN
    PERFORM "holdfast".enqueue_reject('delay', 'set either delay or run_at, not both');
  ELSIF delay IS NOT NULL THEN
    run_at_ms := now_ms + "holdfast".enqueue_duration_ms('delay', delay);
  ELSIF run_at IS NOT NULL THEN
    -- A time in the past would let the job overtake jobs that are already queued.
    run_at_ms := greatest(now_ms, "holdfast".enqueue_instant_ms('run_at', run_at));
  END IF;
  IF deadline IS NOT NULL THEN deadline_ms := "holdfast".enqueue_instant_ms('deadline', deadline); END IF;
  IF timeout IS NOT NULL THEN attempt_timeout_ms := nullif("holdfast".enqueue_duration_ms('timeout', timeout), 0); END IF;
  IF timeout IS NOT NULL AND attempt_timeout_ms IS NULL THEN
    -- A timeout of zero means none. Record that it was explicit, so that no default timeout replaces it.
    stored_metadata := coalesce(stored_metadata::jsonb, '{}') || '{"$holdfast": {"overrides": ["timeout"]}}';
  END IF;
  IF max_attempts NOT BETWEEN 1 AND 10000 THEN
    PERFORM "holdfast".enqueue_reject('max_attempts', 'expected a whole number from 1 to 10000; got ' || max_attempts);
  END IF;
  IF idempotency_key IS NOT NULL THEN
    PERFORM "holdfast".enqueue_check_text('idempotency_key', idempotency_key, 512);
  END IF;
  IF trace_id IS NOT NULL THEN PERFORM "holdfast".enqueue_check_text('trace_id', trace_id, 128); END IF;
  IF sequence IS NOT NULL THEN PERFORM "holdfast".enqueue_check_text('sequence', sequence, 512); END IF;
  IF concurrency_key IS NOT NULL THEN
    PERFORM "holdfast".enqueue_check_text('concurrency_key', concurrency_key, 256);
    IF octet_length(convert_to(concurrency_key, 'UTF8')) > 256 THEN
      PERFORM "holdfast".enqueue_reject(
        'concurrency_key', 'expected at most 256 bytes of UTF-8; got ' || "holdfast".enqueue_show(concurrency_key)
      );
    END IF;
  END IF;

  -- Step 2: reject the queues that need a client.
  ns_id := "holdfast".enqueue_namespace(namespace);
  SELECT limiter.topic, limiter.rate_limit, limiter.fair INTO settings
  FROM "holdfast".enqueue_limiter AS limiter
  WHERE limiter.namespace_id = ns_id AND limiter.queue = queue;
  IF settings.topic THEN
    PERFORM "holdfast".enqueue_reject(
      'queue', queue || ' is a topic, which this function does not support. Enqueue over HTTP or with a client',
      not_supported
    );
  ELSIF settings.rate_limit > 0 THEN
    PERFORM "holdfast".enqueue_reject('queue', queue || ' has an enqueueRate, which this function does not support. '
      'Remove the limit, or enqueue over HTTP or with a client', not_supported);
  END IF;

  -- Step 3: insert the job, unless another job has its idempotency key.
  job_id := queue || '/' || "holdfast".enqueue_ulid(now_us);
  IF idempotency_key IS NOT NULL THEN
    owner_id := "holdfast".enqueue_take_key(ns_id, queue, idempotency_key, job_id);
    IF owner_id <> job_id THEN RETURN owner_id; END IF;
  END IF;
  -- A fair queue serves its concurrency keys in turn, so it parks its ready jobs: claims find them by key, and not in
  -- the index of ready jobs. `key_hint_add` tells claims about the key.
  is_parked := settings.fair IS TRUE AND run_at_ms <= now_ms AND sequence IS NULL;
  stored_key := coalesce(concurrency_key, CASE WHEN is_parked THEN placeholder_key END);
  INSERT INTO "holdfast".job AS job (
    namespace_id, id, queue, idempotency_key,
    state,
    type, priority,
    created_at, updated_at, run_at, deadline_at, timeout_ms,
    max_attempts, max_attempts_fixed, max_crashes,
    metadata, trace_id,
    payload, concurrency_key, parked,
    sequence, has_dependencies
  ) VALUES (
    ns_id, job_id, queue, idempotency_key,
    CASE WHEN sequence IS NOT NULL THEN 'waiting' WHEN run_at_ms > now_ms THEN 'scheduled' ELSE 'queued' END,
    type, coalesce(priority, 0),
    now_ms, now_ms, run_at_ms, deadline_ms, attempt_timeout_ms,
    coalesce(max_attempts, default_max_attempts), max_attempts IS NOT NULL, default_max_crashes,
    stored_metadata, coalesce(trace_id, "holdfast".enqueue_trace_id(metadata, input)),
    stored_input, stored_key, is_parked,
    sequence, CASE WHEN sequence IS NOT NULL THEN true END
  )
  RETURNING job.seq INTO job_seq;
  IF is_parked THEN PERFORM "holdfast".key_hint_add(ns_id, queue, stored_key, job_seq); END IF;
  -- Jobs with the same sequence key run one at a time. After the commit, a claim releases this job if it is the first.
  IF sequence IS NOT NULL THEN
    INSERT INTO "holdfast".sequence_deferred (namespace_id, queue, key) VALUES (ns_id, queue, sequence);
  END IF;
  IF notify IS NOT FALSE THEN PERFORM "holdfast".enqueue_notify(namespace, queue); END IF;
  RETURN job_id;
END
$_$;
CREATE FUNCTION holdfast.enqueue_check_name(field text, value text) RETURNS void
    LANGUAGE plpgsql
    AS $_$
BEGIN
  IF char_length(value) <= 128 AND value COLLATE "C" ~ '^[A-Za-z0-9_.-]+$' THEN RETURN; END IF;
  PERFORM "holdfast".enqueue_reject(
    field, 'expected text of 1 to 128 characters of A-Z a-z 0-9 _ . -; got ' || "holdfast".enqueue_show(value)
  );
END
$_$;
CREATE FUNCTION holdfast.enqueue_check_text(field text, value text, max_chars integer) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF "holdfast".enqueue_is_text(value, max_chars) THEN RETURN; END IF;
  PERFORM "holdfast".enqueue_reject(
    field, format('expected text of 1 to %s printable characters; got %s', max_chars, "holdfast".enqueue_show(value))
  );
END
$$;
CREATE FUNCTION holdfast.enqueue_duration_ms(field text, value interval) RETURNS bigint
    LANGUAGE plpgsql
    AS $$
DECLARE
  max_ms CONSTANT bigint := 36500 * 86400000::bigint;
  ms numeric := extract(epoch FROM value)::numeric * 1000;
BEGIN
  IF ms NOT BETWEEN 0 AND max_ms THEN
    PERFORM "holdfast".enqueue_reject(field, format('expected an interval from 0 to 36500 days; got %s', value));
  END IF;
  RETURN round(ms);
END
$$;
CREATE FUNCTION holdfast.enqueue_instant_ms(field text, value timestamp with time zone) RETURNS bigint
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF NOT isfinite(value) OR value > '275760-09-13 00:00:00+00' THEN
    PERFORM "holdfast".enqueue_reject(field, format('expected a finite time before the year 275760; got %s', value));
  END IF;
  RETURN round(extract(epoch FROM value)::numeric * 1000);
END
$$;
CREATE FUNCTION holdfast.enqueue_is_text(value text, max_chars integer) RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE
    AS $$
DECLARE
  control_character CONSTANT text := E'[\\u0001-\\u001f\\u007f-\\u009f]';
  two_unit_character CONSTANT text := E'[\\U00010000-\\U0010ffff]';
BEGIN
  IF value IS NULL OR char_length(value) NOT BETWEEN 1 AND max_chars THEN RETURN false; END IF;
  IF value ~ control_character THEN RETURN false; END IF;
  RETURN char_length(regexp_replace(value, two_unit_character, '..', 'g')) <= max_chars;
END
$$;
CREATE FUNCTION holdfast.enqueue_json(field text, value jsonb, max_bytes integer) RETURNS json
    LANGUAGE plpgsql
    AS $_$
DECLARE
  limit_exceeded CONSTANT text := '54000'; -- The SQLSTATE `program_limit_exceeded`.
  container_at_level_64 CONSTANT jsonpath := 'strict $.**{64} ? (@.type() == "object" || @.type() == "array")';
  max_elements CONSTANT integer := 1048576;
  encoded text := value::text;
BEGIN
  IF octet_length(encoded) > max_bytes THEN
    PERFORM "holdfast".enqueue_reject(field, format(
      '%s bytes exceed the limit of %s bytes; store the data in a table and pass its id',
      octet_length(encoded), max_bytes
    ), limit_exceeded);
  END IF;
  IF value @? container_at_level_64 THEN
    PERFORM "holdfast".enqueue_reject(field, 'it is nested deeper than 64 levels; pass a flatter value', limit_exceeded);
  END IF;
  -- Every element takes at least one byte. As in the client, an object or array counts in addition to its entry.
  IF octet_length(encoded) > max_elements THEN
    IF (
      SELECT sum(1 + (type_name IN ('"object"', '"array"'))::integer)
      -- `jsonb_path_query` would take quadratic time.
      FROM jsonb_array_elements(jsonb_path_query_array(value, 'strict $.**{1 to last}.type()')) AS type_name
    ) > max_elements THEN
      PERFORM "holdfast".enqueue_reject(field, format(
        'it has more than %s elements; store the data in a table and pass its id', max_elements
      ), limit_exceeded);
    END IF;
  END IF;
  RETURN encoded::json;
END
$_$;
CREATE FUNCTION holdfast.enqueue_namespace(in_name text) RETURNS integer
    LANGUAGE plpgsql
    AS $$
DECLARE
  ns_id integer;
BEGIN
  LOOP
    SELECT namespace_id INTO ns_id FROM "holdfast".namespace WHERE name = in_name;
    IF FOUND THEN RETURN ns_id; END IF;
    IF in_name <> 'default' THEN
      PERFORM "holdfast".enqueue_reject('namespace', format(
        '%s does not exist. Check the name, or connect a client or worker to the namespace once', in_name
      ));
    END IF;
    INSERT INTO "holdfast".namespace (name) VALUES (in_name) ON CONFLICT DO NOTHING;
  END LOOP;
END
$$;
CREATE FUNCTION holdfast.enqueue_notify(namespace text, queue text) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
  -- The loader substitutes the store's schema in qualified names, so parsing one yields the name of that schema.
  schema_name text := (parse_ident('"holdfast".job'))[1];
  entry text := format('[%s/%s/%s]', schema_name, namespace, queue);
  notified text := coalesce(current_setting('holdfast_enqueue.notified', true), '');
  channel_source bytea;
BEGIN
  IF strpos(notified, entry) > 0 THEN RETURN; END IF;
  -- Limit the list to 4000 characters. Forgetting a queue is harmless, because PostgreSQL merges equal notifications.
  PERFORM set_config('holdfast_enqueue.notified', left(entry || notified, 4000), true);
  channel_source := convert_to(schema_name, 'UTF8') || decode('00', 'hex') || convert_to(namespace, 'UTF8');
  PERFORM pg_notify(
    -- The channel: 32 hex digits of the hash of the schema, a zero byte and the namespace.
    'holdfast_' || left("holdfast".enqueue_sha1(channel_source), 32),
    -- The payload: 8 hex digits of the hash of the queue name.
    left("holdfast".enqueue_sha1(convert_to(queue, 'UTF8')), 8)
  );
END
$$;
CREATE FUNCTION holdfast.enqueue_reject(field text, problem text, code text DEFAULT '22023'::text) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
  RAISE EXCEPTION USING MESSAGE = field || ': ' || problem, COLUMN = field, ERRCODE = code;
END
$$;
CREATE FUNCTION holdfast.enqueue_sha1(message bytea) RETURNS text
    LANGUAGE plpgsql IMMUTABLE
    AS $$
DECLARE
  mask CONSTANT bigint := 4294967295;
  -- Pad to a multiple of 64 bytes: the byte 0x80, zeros, and the message's length in bits as 8 bytes.
  padded bytea := message || decode('80' || repeat('00', (55 - length(message)) & 63), 'hex')
    || int8send(length(message) * 8::bigint);
  -- In hex: 67452301, EFCDAB89, 98BADCFE, 10325476, C3D2E1F0.
  hash bigint[] := '{1732584193, 4023233417, 2562383102, 271733878, 3285377520}';
  -- 80 zeros, indexed from 0.
  words bigint[] := array_fill(0::bigint, ARRAY[80], ARRAY[0]);
  a bigint; b bigint; c bigint; d bigint; e bigint; word bigint;
BEGIN
  FOR block IN 0 .. length(padded) - 1 BY 64 LOOP
    a := hash[1]; b := hash[2]; c := hash[3]; d := hash[4]; e := hash[5];
    FOR i IN 0 .. 79 LOOP
      -- The message schedule: 16 words from the block, then 64 words derived from them.
      IF i < 16 THEN
        -- Read four bytes as a big-endian number.
        word := ('x' || encode(substr(padded, block + 4 * i + 1, 4), 'hex'))::bit(32)::bigint;
      ELSE
        word := words[i - 3] # words[i - 8] # words[i - 14] # words[i - 16];
        word := ((word << 1) | (word >> 31)) & mask;
      END IF;
      words[i] := word;
      -- One round, which computes the next `a`. The function and the constant change every 20 rounds. In hex, the
      -- constants are 5A827999, 6ED9EBA1, 8F1BBCDC and CA62C1D6.
      word := word + ((a << 5) | (a >> 27)) + e + CASE i / 20
        WHEN 0 THEN (d # (b & (c # d))) + 1518500249
        WHEN 1 THEN (b # c # d) + 1859775393
        WHEN 2 THEN ((b & c) | (d & (b | c))) + 2400959708
        ELSE (b # c # d) + 3395469782
      END;
      e := d; d := c; c := ((b << 30) | (b >> 2)) & mask; b := a; a := word & mask;
    END LOOP;
    hash := ARRAY[
      (hash[1] + a) & mask, (hash[2] + b) & mask, (hash[3] + c) & mask, (hash[4] + d) & mask, (hash[5] + e) & mask
    ];
  END LOOP;
  RETURN lpad(to_hex(hash[1]), 8, '0') || lpad(to_hex(hash[2]), 8, '0') || lpad(to_hex(hash[3]), 8, '0')
    || lpad(to_hex(hash[4]), 8, '0') || lpad(to_hex(hash[5]), 8, '0');
END
$$;
CREATE FUNCTION holdfast.enqueue_show(value text) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
  IF char_length(value) > 40 THEN value := left(value, 40) || '...'; END IF;
  RETURN coalesce(to_json(value)::text, 'NULL');
END
$$;
CREATE FUNCTION holdfast.enqueue_take_key(space integer, in_queue text, in_key text, new_id text) RETURNS text
    LANGUAGE plpgsql
    AS $$
DECLARE
  owner_id text;
BEGIN
  LOOP
    INSERT INTO "holdfast".key (namespace_id, queue, key, id) VALUES (space, in_queue, in_key, new_id)
    ON CONFLICT DO NOTHING;
    IF FOUND THEN RETURN new_id; END IF;
    SELECT id INTO owner_id FROM "holdfast".key WHERE namespace_id = space AND queue = in_queue AND key = in_key;
    CONTINUE WHEN NOT FOUND; -- The key was freed after the insert failed.
    -- One statement reads both tables, because a job moves between them when it finishes. `+ 0` makes the planner use
    -- the archive's index on the id.
    IF EXISTS (SELECT FROM "holdfast".job WHERE namespace_id = space AND id = owner_id)
      OR EXISTS (SELECT FROM "holdfast".archive WHERE namespace_id + 0 = space AND id = owner_id)
    THEN
      RETURN owner_id;
    END IF;
    -- Maintenance can truncate and refill the job table. It then has a new file, and looks empty to an older snapshot.
    -- The owner may still exist in that case, so compare the current file with the one that this snapshot sees.
    IF pg_relation_filenode('"holdfast".job'::regclass)
      <> (SELECT relfilenode FROM pg_class WHERE oid = '"holdfast".job'::regclass)
    THEN
      RAISE serialization_failure USING MESSAGE = 'could not serialize access because the job table was rewritten';
    END IF;
    -- The owner was deleted, so the key is free.
    DELETE FROM "holdfast".key WHERE namespace_id = space AND queue = in_queue AND key = in_key AND id = owner_id;
  END LOOP;
END
$$;
CREATE FUNCTION holdfast.enqueue_trace_id(metadata jsonb, input jsonb) RETURNS text
    LANGUAGE plpgsql
    AS $$
DECLARE
  candidate jsonb;
BEGIN
  FOREACH candidate IN ARRAY ARRAY[
    metadata -> 'traceId', metadata -> 'trace_id', input -> 'traceId', input -> 'trace_id',
    input -> 'metadata' -> 'traceId', input -> 'metadata' -> 'trace_id'
  ] LOOP
    CONTINUE WHEN jsonb_typeof(candidate) IS DISTINCT FROM 'string';
    IF "holdfast".enqueue_is_text(candidate #>> '{}', 128) THEN RETURN candidate #>> '{}'; END IF;
  END LOOP;
  RETURN NULL;
END
$$;
CREATE FUNCTION holdfast.enqueue_ulid(time_us bigint) RETURNS text
    LANGUAGE plpgsql
    AS $$
DECLARE
  alphabet CONSTANT text := '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
  time_bits bigint := ((time_us / 1000) << 10) | (time_us % 1000);
  -- The seventh byte of a UUID contains its version and is not random, so it is cut out.
  random_bytes bytea := overlay(uuid_send(gen_random_uuid()) PLACING ''::bytea FROM 7 FOR 1);
  ulid text := '';
BEGIN
  -- Each character encodes 5 bits: 10 characters for the milliseconds, and 2 for the microseconds.
  FOR i IN REVERSE 11 .. 0 LOOP
    ulid := ulid || substr(alphabet, ((time_bits >> (5 * i)) & 31)::integer + 1, 1);
  END LOOP;
  FOR i IN 0 .. 13 LOOP
    ulid := ulid || substr(alphabet, (get_byte(random_bytes, i) & 31) + 1, 1);
  END LOOP;
  RETURN ulid;
END
$$;
CREATE FUNCTION holdfast.event_publish_tx(in_ns integer, in_stream text, hashes bigint[], types text[], keys text[], payloads text[], traces text[]) RETURNS SETOF text
    LANGUAGE plpgsql
    AS $$
DECLARE
  target record;
BEGIN
  SELECT stream_id, partitions INTO target FROM "holdfast".stream WHERE namespace_id = in_ns AND stream = in_stream;
  IF NOT FOUND THEN RETURN; END IF;
  FOR i IN 1 .. cardinality(hashes) LOOP
    INSERT INTO "holdfast".event_waiting (at, partition_id, type, key, payload, payload_bytes, trace) VALUES (
      floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint,
      (
        SELECT partition_id FROM "holdfast".stream_partition
        WHERE stream_id = target.stream_id AND partition = hashes[i] % target.partitions
      ),
      types[i],
      keys[i],
      -- A value that starts with `\x` is hex-encoded bytes. Any other value is JSON.
      CASE WHEN left(payloads[i], 2) <> E'\\x' THEN payloads[i] END,
      CASE WHEN left(payloads[i], 2) = E'\\x' THEN payloads[i]::bytea END,
      traces[i]
    );
    -- The JSON array `[partition, offset]`. The offset is not known yet.
    RETURN NEXT '[' || hashes[i] % target.partitions || ',null]';
  END LOOP;
END
$$;
CREATE FUNCTION holdfast.fair_priority() RETURNS bigint
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT -(1::bigint << 40)
$$;
CREATE FUNCTION holdfast.feed_move() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
  -- The id of the partition that gets all events of this job.
  target_id integer := TG_ARGV[NEW.seq % TG_NARGS];
BEGIN
  -- In two cases, the transaction that inserts a job also changes its state. No one could see the first state, so
  -- delete its event, which is the job's latest.
  IF TG_OP = 'UPDATE' AND (
    -- A job with parents is inserted like any other, and then made to wait.
    NEW.state = 'waiting'
    -- The first job of a sequence is inserted as `waiting`, and then released. Equal `xmin` means the same transaction.
    OR (OLD.state = 'waiting' AND NEW.sequence IS NOT NULL AND OLD.xmin = NEW.xmin)
  ) THEN
    DELETE FROM "holdfast".event_waiting WHERE partition_id = target_id AND seq = (
      SELECT seq FROM "holdfast".event_waiting WHERE partition_id = target_id AND key = NEW.id ORDER BY seq DESC LIMIT 1
    );
  END IF;
  INSERT INTO "holdfast".event_waiting (at, partition_id, type, key, payload) VALUES (
    NEW.updated_at, target_id, NEW.state, NEW.id,
    -- Stored feed events name the queue `lane`.
    json_strip_nulls(json_build_object(
      'id', NEW.id, 'lane', NEW.queue, 'type', NEW.type, 'state', NEW.state, 'attempt', NEW.attempts,
      'at', NEW.updated_at
    ))::text
  );
  RETURN NULL;
END
$$;
CREATE FUNCTION holdfast.feed_watch() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET lock_timeout TO '500ms'
    AS $_$
DECLARE
  partition_ids text := (
    SELECT string_agg(partition_id::text, ', ' ORDER BY partition)
    FROM "holdfast".stream_partition
    WHERE stream_id = NEW.stream_id
  );
BEGIN
  -- In the templates, argument 1 is the namespace id, 2 the schema, and 3 the list of partition ids.
  IF NEW.is_feed_enabled AND NEW.has_all_changes THEN
    EXECUTE format(
      'CREATE TRIGGER feed_new_%1$s AFTER INSERT ON %2$I.job FOR EACH ROW '
      'WHEN (NEW.namespace_id = %1$s) EXECUTE FUNCTION %2$I.feed_move(%3$s); '
      'CREATE TRIGGER feed_move_%1$s AFTER UPDATE OF state ON %2$I.job FOR EACH ROW '
      'WHEN (NEW.namespace_id = %1$s AND NEW.state <> OLD.state) EXECUTE FUNCTION %2$I.feed_move(%3$s)',
      NEW.namespace_id, TG_TABLE_SCHEMA, partition_ids
    );
  ELSE
    EXECUTE format(
      'DROP TRIGGER IF EXISTS feed_new_%1$s ON %2$I.job; DROP TRIGGER IF EXISTS feed_move_%1$s ON %2$I.job',
      NEW.namespace_id, TG_TABLE_SCHEMA
    );
  END IF;
  RETURN NULL;
END
$_$;
CREATE FUNCTION holdfast.is_label(key text) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT key COLLATE "C" < chr(2)
$$;
CREATE FUNCTION holdfast.job_enqueue_tx(in_mark uuid, in_id text, in_queue text, in_key text, in_type text, in_priority integer, in_run_at bigint, in_delay_ms bigint, in_deadline_at bigint, in_timeout_ms bigint, in_max_attempts integer, in_max_attempts_fixed integer, in_max_crashes integer, in_retry text, in_metadata text, in_trace_id text, in_replay_of text, in_keep_result_ms bigint, in_payload text, in_concurrency_key text, in_deduplication text, in_is_parent integer, in_sequence text DEFAULT NULL::text) RETURNS SETOF bigint
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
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
  FROM "holdfast".namespace AS namespace
  LEFT JOIN "holdfast".enqueue_limiter AS limiter
    ON limiter.namespace_id = namespace.namespace_id AND limiter.queue = in_queue
  WHERE namespace.mark = in_mark;
  IF target.topic THEN RETURN; END IF;

  -- Step 2: take the idempotency key, unless a job with this id already exists.
  IF in_key IS NOT NULL THEN
    INSERT INTO "holdfast".key (namespace_id, queue, key, id)
    SELECT target.namespace_id, in_queue, in_key, in_id
    WHERE NOT EXISTS (
      SELECT FROM "holdfast".job AS job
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
  INSERT INTO "holdfast".job (
    namespace_id, id, queue, idempotency_key,
    state,
    type, priority, created_at, updated_at, run_at,
    max_attempts, max_attempts_fixed, max_crashes, deadline_at, timeout_ms, retry, metadata, trace_id, keep_result_ms, sequence, replay_of,
    payload, payload_bytes,
    deduplication, has_dependencies,
    concurrency_key, parked
  ) VALUES (
    target.namespace_id, in_id, in_queue, in_key,
    CASE WHEN in_sequence IS NOT NULL THEN 'waiting' WHEN run_at_ms > now_ms THEN 'scheduled' ELSE 'queued' END,
    in_type, in_priority, now_ms, now_ms, run_at_ms,
    in_max_attempts::integer, in_max_attempts_fixed::boolean, in_max_crashes::integer, in_deadline_at::bigint, in_timeout_ms::bigint, in_retry::json, in_metadata::json, in_trace_id::text, in_keep_result_ms::bigint, in_sequence::text, in_replay_of,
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
  IF is_parked THEN PERFORM "holdfast".key_hint_add(target.namespace_id, in_queue, stored_key, job_seq); END IF;
  -- Jobs with the same sequence key run one at a time. This row has the job released after the commit, if it is first.
  IF in_sequence IS NOT NULL THEN
    INSERT INTO "holdfast".sequence_deferred (namespace_id, queue, key)
    VALUES (target.namespace_id, in_queue, in_sequence);
  END IF;
  RETURN NEXT now_ms;
END
$$;
CREATE FUNCTION holdfast.job_key(concurrency_key text, own_key text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT CASE WHEN concurrency_key >= chr(2) THEN concurrency_key ELSE own_key END
$$;
CREATE FUNCTION holdfast.job_park(seqs bigint[], keys text[]) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
  UPDATE "holdfast".job AS job
  SET
    parked = true,
    concurrency_key = input.key,
    own_key = CASE WHEN "holdfast".is_label(input.key) THEN "holdfast".job_key(job.concurrency_key, job.own_key) END
  FROM unnest(seqs, keys) AS input (seq, key)
  -- `= ANY` rules out a hash or merge join, and `|| ''` an index on the state. That leaves one lookup per `seq`.
  WHERE job.seq = ANY (ARRAY[input.seq]) AND job.state || '' = 'queued';
END
$$;
CREATE FUNCTION holdfast.job_try_lock(wanted bigint, version xid) RETURNS boolean
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
BEGIN
  PERFORM FROM "holdfast".job WHERE seq = wanted AND xmin = version FOR UPDATE SKIP LOCKED;
  IF FOUND THEN RETURN true; END IF;
  -- If the job waits under its concurrency key (`parked`), the claim may now conclude that the key has no jobs.
  -- A row in `key_hint` makes the next claim check that key again. Only queues whose claims go from key to key
  -- (`by_key`) read hints.
  INSERT INTO "holdfast".key_hint (namespace_id, queue, key, seq)
  SELECT job.namespace_id, job.queue, job.concurrency_key, job.seq
  FROM "holdfast".job AS job JOIN "holdfast".queue_policy AS policy
    ON policy.namespace_id = job.namespace_id AND policy.queue = job.queue
  WHERE job.seq = wanted AND job.parked AND job.concurrency_key IS NOT NULL AND policy.by_key
  ON CONFLICT DO NOTHING;
  RETURN false;
END
$$;
CREATE FUNCTION holdfast.key_any_waiting(policy holdfast.queue_policy, deferred_types text[]) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
  RETURN cardinality("holdfast".key_next(policy, deferred_types, NULL, 1)) > 0;
END
$$;
CREATE FUNCTION holdfast.key_hint_add(in_ns integer, in_queue text, in_key text, in_seq bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
BEGIN
  INSERT INTO "holdfast".key_hint (namespace_id, queue, key, seq) VALUES (in_ns, in_queue, in_key, in_seq);
  RETURN true;
END
$$;
CREATE FUNCTION holdfast.key_hint_take(policy holdfast.queue_policy, keys_max bigint, OUT keys text[], OUT last_key text) RETURNS record
    LANGUAGE plpgsql
    AS $$
BEGIN
  WITH RECURSIVE hinted (key, i) AS (
    SELECT policy.parked_after COLLATE "C", 0
    UNION ALL
    SELECT next.key, i + 1
    FROM hinted, LATERAL (
      SELECT key FROM "holdfast".key_hint
      WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND key > hinted.key
      ORDER BY key
      LIMIT 1
    ) AS next
    WHERE i < keys_max
  ),
  taken AS (
    DELETE FROM "holdfast".key_hint
    WHERE ctid = ANY (ARRAY(
      SELECT oldest.ctid
      FROM hinted, LATERAL (
        SELECT ctid FROM "holdfast".key_hint
        WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND key = hinted.key AND hinted.i > 0
        ORDER BY seq
        LIMIT (SELECT 1 + 5000 / greatest(1, max(i)) FROM hinted)
        FOR UPDATE SKIP LOCKED
      ) AS oldest
    ))
    RETURNING key, seq
  )
  SELECT coalesce(array_agg(key ORDER BY seq), '{}'), max(key) INTO keys, last_key
  FROM (SELECT key, min(seq) AS seq FROM taken GROUP BY key) AS by_key;
END
$$;
CREATE FUNCTION holdfast.key_index_update(policy holdfast.queue_policy, keys_max bigint, is_scanning boolean, is_backlog_only boolean, now_ms bigint, OUT advanced holdfast.queue_policy, OUT has_more boolean, OUT has_unparked boolean) RETURNS record
    LANGUAGE plpgsql
    AS $$
DECLARE
  jobs_max CONSTANT bigint := 4 * keys_max;
  status record := "holdfast".key_status(policy, now_ms);
  keys text[] := '{}';
  ready record;
  hints record;
  scan record;
BEGIN
  IF status.wakes_at <= now_ms AND NOT is_backlog_only THEN
    keys := ARRAY(
      SELECT key
      FROM (
        SELECT key, wake_at FROM "holdfast".key_state
        WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND wake_at <= now_ms
        ORDER BY wake_at
        LIMIT keys_max
      ) AS due
      ORDER BY wake_at, key
    );
  END IF;
  has_more := cardinality(keys) >= keys_max;
  has_unparked := false;

  IF policy.fair AND status.has_ready THEN
    -- The label for jobs without a key is that of the empty type.
    SELECT count(*), array_agg(seq) AS seqs, array_agg(coalesce(key, "holdfast".type_label(''))) AS keys INTO ready
    FROM "holdfast".ready_jobs(policy.namespace_id, policy.queue, jobs_max);
    PERFORM "holdfast".job_park(ready.seqs, ready.keys);
    keys := keys || ready.keys;
    has_unparked := ready.count >= jobs_max;
  END IF;

  IF status.has_hints AND NOT is_backlog_only THEN
    hints := "holdfast".key_hint_take(policy, keys_max);
    keys := keys || hints.keys;
    -- The cursor wraps around, so that every key is reached.
    has_more := has_more OR cardinality(hints.keys) >= keys_max OR policy.parked_after <> '';
    policy.parked_after := CASE WHEN cardinality(hints.keys) >= keys_max THEN hints.last_key ELSE '' END;
  END IF;

  IF is_scanning OR policy.is_rescanning THEN
    scan := "holdfast".key_scan(policy, keys_max, jobs_max);
    keys := keys || scan.keys;
    policy := scan.advanced;
  END IF;

  policy.last_turn := "holdfast".key_refresh(policy, keys, now_ms);
  advanced := policy;
  has_more := has_more OR has_unparked OR policy.is_rescanning;
END
$$;
CREATE TABLE holdfast.key_state (
    rank_priority bigint,
    rank_at bigint,
    rank_seq bigint,
    served bigint,
    wake_at bigint,
    limited_until bigint,
    rate_debt bigint,
    rate_at bigint,
    namespace_id integer NOT NULL,
    queue text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    rate_of text,
    settings text,
    type text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C"
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000', autovacuum_vacuum_cost_delay='0');
CREATE FUNCTION holdfast.key_limits(policy holdfast.queue_policy, state holdfast.key_state, starts bigint, now_ms bigint, OUT weight bigint, OUT max_in_flight bigint, OUT tokens bigint, OUT settled holdfast.key_state) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
  never CONSTANT bigint := 9007199254740991;
  owner "holdfast".key_state := state;
  rate_limit bigint := policy.key_rate_limit;
  per_ms bigint := policy.key_rate_per_ms;
  burst bigint := policy.key_rate_burst;
  parsed json;
  signature text;
  debt bigint;
  blocked_until bigint;
  limited_until bigint;
BEGIN
  weight := 1;
  settled := state;
  IF "holdfast".is_label(state.key) THEN
    IF "holdfast".key_named_by(state.key) IS NULL THEN RETURN; END IF;
    SELECT * INTO owner FROM "holdfast".key_state
    WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND key = "holdfast".key_named_by(state.key);
  END IF;
  max_in_flight := policy.max_per_key;

  IF owner.settings IS NOT NULL THEN
    parsed := "holdfast".key_settings(owner.settings);
    weight := coalesce((parsed #>> '{override,weight}')::bigint, 1);
    max_in_flight := coalesce((parsed #>> '{override,maxInFlight}')::bigint, max_in_flight);
    rate_limit := coalesce((parsed #>> '{override,rate,limit}')::bigint, rate_limit);
    per_ms := coalesce((parsed #>> '{override,rate,perMs}')::bigint, per_ms);
    burst := coalesce((parsed #>> '{override,rate,burst}')::bigint, burst);
    IF parsed ->> 'pause' IS NOT NULL THEN
      blocked_until := coalesce((parsed #>> '{pause,until}')::numeric, never);
      IF blocked_until > now_ms THEN
        tokens := 0;
      ELSE
        -- Without an override, this is NULL.
        owner.settings := '{"override":' || (parsed ->> 'override') || ',"pause":null}';
      END IF;
    END IF;
    limited_until := CASE
      WHEN coalesce(parsed #>> '{override,maxInFlight}', parsed #>> '{override,rate}') IS NULL THEN blocked_until
      ELSE never
    END;
  END IF;

  IF rate_limit IS NOT NULL THEN
    signature := concat_ws('/', rate_limit, per_ms, burst);
    -- A bucket that was filled under another limit counts as full.
    debt := starts * per_ms + CASE
      WHEN owner.rate_of = signature THEN "holdfast".bucket_debt(rate_limit, owner.rate_debt, owner.rate_at, now_ms)
      ELSE 0
    END;
    tokens := least(tokens, "holdfast".bucket_tokens(per_ms, burst, debt));
    blocked_until := greatest(blocked_until, now_ms + "holdfast".bucket_wait_ms(rate_limit, per_ms, burst, debt));
    limited_until := greatest(limited_until, now_ms + (debt + rate_limit - 1) / rate_limit);
  END IF;

  settled.wake_at := CASE WHEN state.rank_seq IS NOT NULL AND blocked_until > now_ms THEN blocked_until END;
  IF "holdfast".is_label(state.key) THEN RETURN; END IF;
  settled.limited_until := CASE WHEN limited_until > now_ms THEN limited_until END;
  settled.settings := owner.settings;
  -- A bucket that is only refilling needs no write.
  IF starts = 0 AND debt > 0 THEN RETURN; END IF;
  settled.rate_debt := nullif(debt, 0);
  settled.rate_at := CASE WHEN debt > 0 THEN now_ms END;
  settled.rate_of := CASE WHEN debt > 0 THEN signature END;
END
$$;
CREATE FUNCTION holdfast.key_maintain(in_ns integer, in_queue text, keys_max bigint, expired_max bigint) RETURNS boolean
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
  is_backlog_only CONSTANT boolean := expired_max IS NULL;
  locked record := "holdfast".queue_lock(in_ns, in_queue);
  policy "holdfast".queue_policy := locked.policy;
  now_ms bigint := floor(extract(epoch FROM clock_timestamp()) * 1000);
  expired text[];
  indexed record;
BEGIN
  IF locked.is_busy THEN RETURN true; END IF;
  IF policy.by_key IS NOT TRUE THEN RETURN NULL; END IF;
  indexed := "holdfast".key_index_update(policy, keys_max, NOT is_backlog_only, is_backlog_only, now_ms);
  policy := indexed.advanced;
  IF NOT is_backlog_only THEN
    expired := ARRAY(
      SELECT key FROM "holdfast".key_state
      WHERE namespace_id = in_ns AND queue = in_queue AND limited_until <= now_ms
      ORDER BY limited_until
      LIMIT expired_max
    );
    policy.last_turn := "holdfast".key_refresh(policy, expired, now_ms);
  END IF;
  IF policy IS DISTINCT FROM locked.policy THEN PERFORM "holdfast".queue_advance(policy); END IF;
  IF indexed.has_more OR cardinality(expired) >= expired_max THEN RETURN true; END IF;
  PERFORM "holdfast".queue_drop_unused(policy, now_ms);
  RETURN false;
END
$$;
CREATE FUNCTION holdfast.key_named_by(parked_under text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT CASE
    WHEN parked_under COLLATE "C" < chr(2) THEN nullif(split_part(parked_under, chr(1), 3), '') ELSE parked_under
  END
$$;
CREATE FUNCTION holdfast.key_next(policy holdfast.queue_policy, deferred_types text[], running jsonb, keys_max bigint) RETURNS holdfast.key_state[]
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
  RETURN ARRAY(
    SELECT next.state
    FROM unnest(array_append(deferred_types, '')) AS rotation (type)
    CROSS JOIN LATERAL (
      SELECT state, rank_priority, rank_at, rank_seq
      FROM "holdfast".key_state AS state
      WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND type = rotation.type
        AND rank_seq IS NOT NULL AND wake_at IS NULL
        -- This can skip thousands of full keys, for which `key_limits` would be too slow.
        AND CASE WHEN running -> "holdfast".key_named_by(key) IS NOT NULL THEN
          "holdfast".key_running(running, key) >= coalesce(
            ("holdfast".key_settings(CASE WHEN type = '' THEN settings ELSE (
              SELECT settings FROM "holdfast".key_state
              WHERE namespace_id = policy.namespace_id AND queue = policy.queue
                AND key = "holdfast".key_named_by(state.key)
            ) END) #>> '{override,maxInFlight}')::bigint,
            policy.max_per_key
          )
        END IS NOT TRUE
      ORDER BY rank_priority, rank_at, rank_seq
      LIMIT keys_max
    ) AS next
    ORDER BY rank_priority, rank_at, rank_seq
    LIMIT keys_max
  );
END
$$;
CREATE FUNCTION holdfast.key_refresh(policy holdfast.queue_policy, keys text[], now_ms bigint) RETURNS bigint
    LANGUAGE plpgsql
    AS $$
DECLARE
  entry record;
  stored "holdfast".key_state;
  fresh "holdfast".key_state;
  changed "holdfast".key_state[];
BEGIN
  FOR entry IN
    SELECT input.key, head.*, (
      SELECT key_state FROM "holdfast".key_state
      WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND key = input.key
    ) AS stored
    FROM (SELECT key, min(i) AS i FROM unnest(keys) WITH ORDINALITY AS listed (key, i) GROUP BY key) AS input
    LEFT JOIN LATERAL (
      SELECT priority, run_at, seq FROM "holdfast".job
      WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND state = 'queued' AND parked
        AND concurrency_key = input.key
      ORDER BY priority DESC, run_at, seq
      LIMIT 1
    ) AS head ON true
    ORDER BY input.i
  LOOP
    stored := entry.stored;
    stored.key := entry.key;
    fresh := stored;
    fresh.rank_priority := -entry.priority::bigint;
    fresh.rank_at := entry.run_at;
    fresh.rank_seq := entry.seq;
    fresh := ("holdfast".key_limits(policy, fresh, 0, now_ms)).settled;
    IF entry.seq IS NULL THEN
      fresh.served := NULL;
    ELSIF policy.fair THEN
      fresh.rank_priority := "holdfast".fair_priority();
      fresh.rank_at := 0;
      IF stored.rank_priority = fresh.rank_priority AND (stored.wake_at IS NULL OR fresh.wake_at IS NOT NULL) THEN
        fresh.rank_seq := stored.rank_seq;
      ELSE
        policy.last_turn := policy.last_turn + 1;
        fresh.rank_seq := policy.last_turn;
        fresh.served := NULL;
      END IF;
    END IF;
    IF fresh IS DISTINCT FROM stored THEN changed := array_append(changed, fresh); END IF;
  END LOOP;
  IF changed IS NOT NULL THEN PERFORM "holdfast".key_store(policy, changed); END IF;
  RETURN policy.last_turn;
END
$$;
CREATE FUNCTION holdfast.key_running(running jsonb, parked_under text) RETURNS bigint
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT coalesce((running -> "holdfast".key_named_by(parked_under))::bigint, 0)
$$;
CREATE FUNCTION holdfast.key_scan(policy holdfast.queue_policy, keys_max bigint, jobs_max bigint, OUT advanced holdfast.queue_policy, OUT keys text[]) RETURNS record
    LANGUAGE plpgsql
    AS $_$
DECLARE
  page record;
  moved record;
  per_label bigint;
BEGIN
  advanced := policy;
  WITH RECURSIVE with_jobs (key) AS (
    SELECT "holdfast".parked_key_after(policy, policy.scan_after) COLLATE "C"
    UNION ALL
    SELECT "holdfast".parked_key_after(policy, key) FROM with_jobs WHERE key IS NOT NULL
  ),
  scanned AS (
    (SELECT key FROM with_jobs WHERE key IS NOT NULL LIMIT keys_max)
    UNION
    (
      SELECT key FROM "holdfast".key_state
      WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND key > policy.scan_after
      ORDER BY key
      LIMIT keys_max
    )
    ORDER BY key
    LIMIT keys_max
  )
  SELECT
    array_agg(key ORDER BY key) FILTER (WHERE NOT is_type_label) AS keys,
    array_agg(key ORDER BY key) FILTER (WHERE is_type_label) AS type_labels,
    CASE WHEN count(*) >= keys_max THEN max(key) ELSE '' END AS next_after
  INTO page
  FROM scanned, LATERAL (SELECT key ~ E'^\x01[^\x01]+$' AS is_type_label) AS kind;
  keys := page.keys;

  IF page.type_labels IS NOT NULL THEN
    per_label := ceil(jobs_max::numeric / cardinality(page.type_labels));
    SELECT array_agg(seq) AS seqs, array_agg("holdfast".keyed_label(type, key)) AS labels INTO moved
    FROM unnest(page.type_labels) AS label, "holdfast".parked_jobs(policy.namespace_id, policy.queue, label, per_label);
    PERFORM "holdfast".job_park(moved.seqs, moved.labels);
    keys := keys || moved.labels;
    IF cardinality(moved.seqs) >= per_label THEN RETURN; END IF;
  END IF;
  advanced.scan_after := page.next_after;
  advanced.is_rescanning := policy.is_rescanning AND page.next_after <> '';
END
$_$;
CREATE FUNCTION holdfast.key_settings(settings text) RETURNS json
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT replace(settings, E'\\u', E'\\n')::json
$$;
CREATE FUNCTION holdfast.key_status(policy holdfast.queue_policy, now_ms bigint, OUT has_ready boolean, OUT has_hints boolean, OUT wakes_at bigint, OUT has_key_limits boolean, OUT is_indexed boolean) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
  SELECT
    (
      SELECT seq FROM "holdfast".job
      WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND state = 'queued' AND NOT parked
      ORDER BY priority DESC, run_at, seq LIMIT 1
    ) IS NOT NULL,
    (
      SELECT key FROM "holdfast".key_hint WHERE namespace_id = policy.namespace_id AND queue = policy.queue
      ORDER BY key LIMIT 1
    ) IS NOT NULL,
    (
      SELECT wake_at FROM "holdfast".key_state
      WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND wake_at IS NOT NULL ORDER BY 1 LIMIT 1
    ),
    policy.key_rate_limit IS NOT NULL OR (
      SELECT limited_until FROM "holdfast".key_state
      WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND limited_until > now_ms
      ORDER BY 1 DESC LIMIT 1
    ) IS NOT NULL
  INTO has_ready, has_hints, wakes_at, has_key_limits;
  is_indexed := (policy.is_rescanning OR has_hints OR (policy.fair AND has_ready) OR wakes_at <= now_ms) IS NOT TRUE;
END
$$;
CREATE FUNCTION holdfast.key_store(policy holdfast.queue_policy, states holdfast.key_state[]) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
  stored_count bigint;
BEGIN
  INSERT INTO "holdfast".key_state (
    namespace_id, queue, key, type,
    rank_priority, rank_at, rank_seq, served, wake_at, limited_until, rate_debt, rate_at, rate_of, settings
  )
  SELECT
    policy.namespace_id, policy.queue, key, split_part(key, chr(1), 2),
    rank_priority, rank_at, rank_seq, served, wake_at, limited_until, rate_debt, rate_at, rate_of, settings
  FROM unnest(states)
  WHERE num_nonnulls(rank_seq, rate_debt, settings) > 0
  ON CONFLICT (namespace_id, queue, key) DO UPDATE SET
    rank_priority = excluded.rank_priority, rank_at = excluded.rank_at, rank_seq = excluded.rank_seq,
    served = excluded.served, wake_at = excluded.wake_at, limited_until = excluded.limited_until,
    rate_debt = excluded.rate_debt, rate_at = excluded.rate_at, rate_of = excluded.rate_of,
    settings = excluded.settings;
  GET DIAGNOSTICS stored_count = ROW_COUNT;
  IF stored_count = cardinality(states) THEN RETURN; END IF;

  DELETE FROM "holdfast".key_state
  WHERE ctid = ANY (ARRAY(
    SELECT (
      SELECT ctid FROM "holdfast".key_state
      WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND key = idle.key
    )
    FROM unnest(states) AS idle
    WHERE num_nonnulls(rank_seq, rate_debt, settings) = 0
  ));
END
$$;
CREATE FUNCTION holdfast.keyed_label(job_type text, key text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT chr(1) || job_type || chr(1) || coalesce(key, '')
$$;
CREATE FUNCTION holdfast.limit_apply(in_ns integer, in_id text, stored jsonb, request jsonb, store_now bigint, OUT reply jsonb, OUT state jsonb, OUT expires_at bigint) RETURNS record
    LANGUAGE plpgsql
    AS $_$
DECLARE
  wakes_max CONSTANT integer := 200;
  last_rank CONSTANT jsonb := '[4294967296, 0, 0]';
  -- The parts of the record.
  now_ms numeric := greatest((stored -> 'at')::numeric, store_now + (stored -> 'offsetMs')::numeric);
  paused_until numeric := (stored -> 'pausedUntil')::numeric;
  settled_percent numeric := (stored -> 'settledPercent')::numeric;
  definition record := "holdfast".limit_define(stored -> 'windows', request -> 'windows', now_ms);
  windows jsonb[] := definition.windows;
  defined integer[] := definition.defined;
  has_list boolean := stored ? 'list';
  list jsonb := coalesce(
    (stored -> 'list') - 'groups',
    jsonb_build_object('round', 0, 'arrival', 0, 'activeAt', now_ms, 'checkedAt', now_ms, 'dueAt', 0)
  );
  groups jsonb[] := '{}';
  -- The progress of the call.
  changes jsonb := request -> 'changes';
  done jsonb := jsonb_build_object('at', now_ms, 'waitMs', 0);
  results jsonb[] := '{}';
  notices jsonb[] := '{}';
  capacity numeric;
  room numeric; -- NULL after a change that makes it unknown.
  uncounted numeric := 0; -- Consecutive grants share one write to the logs.
  woken text[] := '{}';
  wake_count integer := 0;
  gone jsonb[] := '{}';
  refused_probes integer := 0;
  is_active boolean := false;
  has_lost_first boolean := false;
  is_due boolean;
  due_at numeric;
  -- The current change.
  change jsonb;
  units numeric;
  ticket jsonb;
  listed jsonb;
  rank jsonb;
  free numeric;
  is_granted boolean;
  wait record;
  wake record;
  removal record;
  times record;
  checked record;
  i integer;
BEGIN
  FOREACH i IN ARRAY defined LOOP
    capacity := least(capacity, (windows[i] -> 'limit')::numeric);
  END LOOP;
  IF stored #> '{list,groups}' <> '[]' THEN
    groups := ARRAY(
      SELECT jsonb_set(grp, '{holds}', jsonb_path_query_array(
        grp, 'strict $.holds[*] ? (@[0] > $now)', jsonb_build_object('now', now_ms)
      ))
      FROM jsonb_array_elements(stored #> '{list,groups}') AS grp
    );
  END IF;

  -- Step 1: apply the changes.
  FOR i IN 1 .. jsonb_array_length(changes) LOOP
    change := changes -> (i - 1);
    units := (change -> 'cost')::numeric;
    ticket := change -> 'ticket';
    results[i] := done;
    IF change ->> 'kind' <> 'take' THEN
      windows := "holdfast".limit_count(windows, uncounted, now_ms);
      uncounted := 0;
      room := NULL;
    END IF;
    CASE change ->> 'kind'
    WHEN 'take' THEN
      room := coalesce(room, "holdfast".limit_room(windows, defined, paused_until > now_ms));
      is_granted := units <= room AND (cardinality(groups) = 0 OR change @> '{"skipsWaiters": true}');
      IF NOT is_granted THEN
        wake := "holdfast".limit_wake(in_ns, in_id, groups, room, capacity, wakes_max - wake_count, now_ms);
        groups := wake.groups;
        woken := woken || wake.entries;
        wake_count := wake_count + cardinality(wake.entries);
        IF ticket IS NULL AND change ? 'waiter' THEN
          ticket := "holdfast".limit_place(
            in_ns, in_id, list, groups, change -> 'waiter', change @> '{"isUrgent": true}'
          );
          is_active := true;
        END IF;
        ticket := ticket || jsonb_build_object('cost', units, 'epoch', coalesce(change -> 'epoch', '0'));
        IF change ? 'ticket' THEN
          -- A resent take finds the ticket that its first try has renewed.
          FOREACH listed IN ARRAY ARRAY[change -> 'ticket', ticket] LOOP
            removal := "holdfast".limit_remove(
              in_ns, in_id, groups, listed, change ->> 'job',
              CASE WHEN units <= room THEN 'fits' ELSE 'full' END, now_ms
            );
            groups := removal.groups;
            woken := array_remove(woken, removal.woken_entry);
            is_granted := is_granted OR (units <= room AND removal.woken_entry IS NOT NULL);
          END LOOP;
        END IF;
        rank := coalesce(ticket -> 'rank', last_rank);
        free := room - "holdfast".limit_held(groups);
        is_granted := is_granted
          OR (units <= free AND (rank > groups["holdfast".limit_front(groups, free, capacity)] -> 'next') IS NOT TRUE);
      END IF;
      IF is_granted THEN
        uncounted := uncounted + units;
        room := room - units;
        is_active := true;
        CONTINUE;
      END IF;

      windows := "holdfast".limit_count(windows, uncounted, now_ms);
      uncounted := 0;
      wait := "holdfast".limit_estimate(
        windows, defined, "holdfast".limit_units_before(groups, rank), units, settled_percent, paused_until, now_ms
      );
      results[i] := jsonb_build_object('at', now_ms, 'waitMs', wait.likely_ms);
      refused_probes := refused_probes + (change @> '{"isProbe": true}')::integer;
      CONTINUE WHEN ticket IS NULL OR wait.likely_ms > (change ->> 'maxWaitMs')::numeric;

      -- Release 0.9.0 may have expired an earlier record, and left its entries behind.
      IF NOT has_list THEN DELETE FROM "holdfast".limit_waiter WHERE namespace_id = in_ns AND id = in_id; END IF;
      has_list := true;
      groups := "holdfast".limit_join(in_ns, in_id, groups, ticket, change ->> 'job', now_ms);
      list := list || jsonb_build_object(
        'round', greatest(list -> 'round', rank -> 1), 'arrival', greatest(list -> 'arrival', rank -> 2)
      );
      results[i] := results[i] || jsonb_build_object('latestMs', wait.latest_ms, 'ticket', ticket);
    WHEN 'leave' THEN
      IF change @> '{"isCancelled": true}' THEN
        has_lost_first := has_lost_first OR NOT EXISTS (
          SELECT FROM unnest(groups) AS grp WHERE grp -> 'waiting' <> '0' AND grp -> 'next' < ticket -> 'rank'
        );
      ELSIF change @> '{"isGone": true}' AND "holdfast".limit_find_group(groups, ticket -> 'group') IS NOT NULL THEN
        gone := gone || (ticket -> 'group');
      END IF;
      removal := "holdfast".limit_remove(in_ns, in_id, groups, ticket, change ->> 'job', 'left', now_ms);
      groups := removal.groups;
      woken := array_remove(woken, removal.woken_entry);
    WHEN 'settle' THEN
      settled_percent := "holdfast".limit_settled_percent(settled_percent, units, (change -> 'actual')::numeric);
      units := (change -> 'actual')::numeric - units;
      IF units >= 0 THEN
        windows := "holdfast".limit_count(windows, units, now_ms);
      ELSIF NOT request @> '{"resend": true}' THEN
        windows := "holdfast".limit_refund(windows, -units, (change -> 'grantedAt')::numeric);
      END IF;
    WHEN 'pause' THEN paused_until := greatest(paused_until, now_ms + (change -> 'forMs')::numeric);
    WHEN 'resume' THEN paused_until := 0;
    END CASE;
  END LOOP;
  windows := "holdfast".limit_count(windows, uncounted, now_ms);

  -- Step 2: wake and check the waiters.
  IF has_list THEN
    room := coalesce(room, "holdfast".limit_room(windows, defined, paused_until > now_ms));
    wake := "holdfast".limit_wake(in_ns, in_id, groups, room, capacity, wakes_max - wake_count, now_ms);
    IF is_active OR wake_count + cardinality(wake.entries) > 0 THEN
      list := list || jsonb_build_object('activeAt', now_ms);
    END IF;
    times := "holdfast".limit_check_times(list);
    is_due := has_lost_first OR now_ms >= times.check_at;
    IF is_due THEN list := list || jsonb_build_object('checkedAt', now_ms); END IF;
    checked := "holdfast".limit_check(
      in_ns, in_id, wake.groups, woken || wake.entries, gone, is_due,
      is_idle => (has_lost_first OR now_ms >= times.idle_at) AND paused_until <= now_ms, now_ms => now_ms
    );
    groups := checked.groups;
    notices := checked.notices;
  END IF;

  -- Step 3: build the reply and the record.
  reply := jsonb_build_object('results', results, 'notices', notices);
  IF cardinality(groups) > 0 THEN
    due_at := "holdfast".limit_due_at(list, groups, windows, defined, greatest(now_ms, paused_until), room, capacity);
    reply := jsonb_set(reply, '{due}', jsonb_build_object(
      'at', due_at, 'inMs', due_at - now_ms, 'movedByMs', due_at - (list -> 'dueAt')::numeric
    ));
    list := list || jsonb_build_object('dueAt', due_at);
  END IF;
  -- Refused probes need no write, because the same takes follow at once.
  IF refused_probes > 0 AND refused_probes = cardinality(results) AND cardinality(notices) = 0 THEN RETURN; END IF;
  state := stored || jsonb_build_object(
    'at', now_ms, 'offsetMs', now_ms - store_now, 'pausedUntil', paused_until, 'settledPercent', settled_percent,
    'windows', windows
  );
  IF has_list THEN state := jsonb_set(state, '{list}', list || jsonb_build_object('groups', groups)); END IF;
  IF due_at IS NULL AND paused_until > now_ms THEN due_at := paused_until; END IF;
  expires_at := "holdfast".limit_expiry(windows, due_at - now_ms, store_now);
END
$_$;
CREATE FUNCTION holdfast.limit_bucket_ms(win jsonb) RETURNS numeric
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT ceil((win -> 'perMs')::numeric / 64)
$$;
CREATE FUNCTION holdfast.limit_change(in_ns integer, in_id text, request jsonb) RETURNS jsonb
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
  pruned_per_key CONSTANT integer := 100;
  new_state CONSTANT jsonb := '{
    "at": 0, "offsetMs": 0, "pausedUntil": 0, "abandonedAt": 0, "lastListId": 0, "settledPercent": 100,
    "windows": [], "lists": []
  }';
  row_id tid;
  stored text;
  store_now bigint;
  changed record;
BEGIN
  -- An old snapshot retains every version of the row, and the index sorts them by their place in the table. A backward
  -- scan therefore finds the current version among the first. With `=`, the planner would ignore the direction.
  SELECT ctid, state INTO row_id, stored FROM "holdfast".named_limit
  WHERE namespace_id = in_ns AND id BETWEEN in_id AND in_id
  ORDER BY id DESC
  LIMIT 1
  FOR UPDATE;
  IF NOT FOUND THEN
    INSERT INTO "holdfast".named_limit AS other (namespace_id, id, expires_at, state) VALUES (in_ns, in_id, 0, '')
    ON CONFLICT (namespace_id, id) DO UPDATE SET state = other.state
    RETURNING ctid, state INTO row_id, stored;
  END IF;
  store_now := floor(extract(epoch FROM clock_timestamp()) * 1000);
  changed := "holdfast".limit_apply(in_ns, in_id, coalesce(nullif(stored, '')::jsonb, new_state), request, store_now);
  IF changed.state IS NOT NULL THEN
    -- The record has no strings, so every space is padding.
    UPDATE "holdfast".named_limit SET state = replace(changed.state::text, ' ', ''), expires_at = changed.expires_at
    WHERE ctid = row_id;
  END IF;
  IF stored = '' THEN
    DELETE FROM "holdfast".named_limit WHERE ctid = ANY (ARRAY(
      SELECT ctid FROM "holdfast".named_limit
      WHERE namespace_id = in_ns AND expires_at <= store_now
      ORDER BY expires_at
      LIMIT pruned_per_key
      FOR UPDATE SKIP LOCKED
    ));
  END IF;
  RETURN changed.reply;
END
$$;
CREATE FUNCTION holdfast.limit_check(in_ns integer, in_id text, in_groups jsonb[], woken text[], gone jsonb[], is_due boolean, is_idle boolean, now_ms numeric, OUT groups jsonb[], OUT notices jsonb[]) RETURNS record
    LANGUAGE plpgsql
    AS $$
DECLARE
  batch CONSTANT integer := 200;
  grp jsonb;
  checked record;
  gone_count integer;
  entry text;
BEGIN
  groups := '{}';
  notices := '{}';
  FOREACH entry IN ARRAY woken LOOP
    notices := notices || jsonb_build_array('woken', entry);
  END LOOP;
  FOREACH grp IN ARRAY in_groups LOOP
    IF is_due AND grp -> 'woken' <> '0' THEN
      checked := "holdfast".limit_check_woken(
        in_ns, in_id, grp, woken, ceil(batch::numeric / cardinality(in_groups))::integer, now_ms
      );
      grp := checked.grp;
      notices := notices || checked.notices;
    END IF;
    gone_count := cardinality(array_positions(gone, grp -> 'id'));
    IF grp -> 'waiting' <> '0' AND (gone_count > 0 OR is_due) THEN
      FOREACH entry IN ARRAY "holdfast".limit_entries(in_ns, in_id, 'q', grp, least(batch, 1 + 4 * gone_count)) LOOP
        notices := notices
          || jsonb_build_array(CASE WHEN is_idle AND gone_count = 0 THEN 'idle' ELSE 'front' END, entry);
      END LOOP;
    END IF;
    IF grp -> 'waiting' <> '0' OR grp -> 'woken' <> '0' THEN groups := groups || grp; END IF;
  END LOOP;
END
$$;
CREATE FUNCTION holdfast.limit_check_times(list jsonb, OUT check_at numeric, OUT idle_at numeric) RETURNS record
    LANGUAGE plpgsql IMMUTABLE
    AS $$
DECLARE
  hold_ms CONSTANT integer := 2000;
  idle_step_ms CONSTANT integer := 1800000;
  idle_ms numeric := 75000;
  active_at numeric := (list -> 'activeAt')::numeric;
  checked_at numeric := (list -> 'checkedAt')::numeric;
BEGIN
  WHILE active_at + idle_ms <= checked_at LOOP
    idle_ms := idle_ms + least(idle_ms, idle_step_ms + div(idle_ms, 100));
  END LOOP;
  idle_at := active_at + idle_ms;
  check_at := least(idle_at, checked_at + greatest(hold_ms, div(checked_at - active_at, 10)));
END
$$;
CREATE FUNCTION holdfast.limit_check_woken(in_ns integer, in_id text, in_group jsonb, woken text[], max_count integer, now_ms numeric, OUT grp jsonb, OUT notices jsonb[]) RETURNS record
    LANGUAGE plpgsql
    AS $$
DECLARE
  hold_ms CONSTANT integer := 2000;
  stuck_ms numeric := 60000;
  quiet_ms numeric := now_ms - (in_group -> 'movedAt')::numeric;
  misses numeric := (in_group -> 'misses')::numeric;
  is_late boolean := "holdfast".limit_late(in_group) > 0;
  is_mixed boolean := (in_group -> 'id')::numeric % 2 = 1;
  is_passed boolean;
  status text;
  entries text[];
  entry text;
BEGIN
  grp := in_group;
  IF is_mixed THEN
    grp := jsonb_set(grp, '{passed}', grp -> 'served');
    -- The exponent is bounded, because the power would overflow.
    stuck_ms := least(stuck_ms, hold_ms * 2 ^ least(misses, 30));
  ELSIF NOT is_late AND quiet_ms < hold_ms / 2 THEN
    RETURN;
  END IF;
  status := CASE WHEN NOT is_late THEN 'held' WHEN quiet_ms < stuck_ms THEN 'late' ELSE 'stuck' END;
  IF status = 'stuck' THEN grp := grp || jsonb_build_object('misses', misses + 1); END IF;
  entries := "holdfast".limit_entries(in_ns, in_id, 'w', grp, max_count);
  IF entries = '{}' THEN
    grp := grp || '{"woken": 0}';
  ELSE
    grp := jsonb_set(grp, '{wokenFrom}', "holdfast".limit_parse_entry(entries[1]) -> 'rank');
  END IF;
  FOREACH entry IN ARRAY entries LOOP
    CONTINUE WHEN entry = ANY (woken);
    is_passed := quiet_ms < hold_ms AND "holdfast".limit_parse_entry(entry) -> 'rank' < in_group -> 'passed';
    notices := notices || jsonb_build_array(CASE WHEN is_passed THEN 'stuck' ELSE status END, entry);
  END LOOP;
END
$$;
CREATE FUNCTION holdfast.limit_count(windows jsonb[], units numeric, now_ms numeric) RETURNS jsonb[]
    LANGUAGE plpgsql IMMUTABLE
    AS $$
DECLARE
  newest jsonb;
  bucket_ms numeric;
BEGIN
  IF units = 0 THEN RETURN windows; END IF;
  FOR i IN 1 .. cardinality(windows) LOOP
    newest := windows[i] #> '{log,-1}';
    bucket_ms := "holdfast".limit_bucket_ms(windows[i]);
    IF div((newest -> 0)::numeric, bucket_ms) = div(now_ms, bucket_ms) THEN
      windows[i] := jsonb_set(windows[i], '{log,-1}', jsonb_build_array(now_ms, (newest -> 1)::numeric + units));
    ELSE
      windows[i] := jsonb_insert(windows[i], '{log,-1}', jsonb_build_array(now_ms, units), insert_after => true);
    END IF;
  END LOOP;
  RETURN windows;
END
$$;
CREATE FUNCTION holdfast.limit_define(stored jsonb, requested jsonb, now_ms numeric, OUT windows jsonb[], OUT defined integer[]) RETURNS record
    LANGUAGE plpgsql IMMUTABLE
    AS $_$
DECLARE
  win jsonb;
  source jsonb;
BEGIN
  windows := '{}';
  defined := '{}';
  FOR i IN 0 .. jsonb_array_length(requested) - 1 LOOP
    win := requested -> i;
    source := jsonb_path_query_first(stored, 'strict $[*] ? (@.perMs == $perMs)', win);
    IF source IS NULL THEN
      SELECT value INTO source FROM jsonb_array_elements(stored) ORDER BY value -> 'perMs' DESC LIMIT 1;
    END IF;
    windows := windows || (win || jsonb_build_object('definedAt', now_ms, 'log', coalesce(source -> 'log', '[]')));
    defined := defined || i + 1;
  END LOOP;
  FOR i IN 0 .. jsonb_array_length(stored) - 1 LOOP
    win := stored -> i;
    IF requested <> '[]' THEN
      CONTINUE WHEN jsonb_path_exists(requested, 'strict $[*] ? (@.perMs == $perMs)', win);
      CONTINUE WHEN (win -> 'definedAt')::numeric + "holdfast".limit_span_ms(win) <= now_ms;
    ELSIF win -> 'definedAt' = stored -> 0 -> 'definedAt' THEN
      defined := defined || i + 1;
    END IF;
    windows := windows || win;
  END LOOP;
  FOR i IN 1 .. cardinality(windows) LOOP
    CONTINUE WHEN (windows[i] #> '{log,0,0}')::numeric + "holdfast".limit_span_ms(windows[i]) > now_ms;
    windows[i] := jsonb_set(windows[i], '{log}', jsonb_path_query_array(
      windows[i], 'strict $.log[*] ? (@[0] > $since)',
      jsonb_build_object('since', now_ms - "holdfast".limit_span_ms(windows[i]))
    ));
  END LOOP;
END
$_$;
CREATE FUNCTION holdfast.limit_dequeue(in_ns integer, in_id text, grp jsonb, ticket jsonb, in_entry text) RETURNS jsonb
    LANGUAGE plpgsql
    AS $$
BEGIN
  DELETE FROM "holdfast".limit_waiter WHERE namespace_id = in_ns AND id = in_id AND entry = in_entry;
  IF NOT FOUND THEN RETURN grp; END IF;
  IF ticket -> 'flow' <> '0' THEN
    DELETE FROM "holdfast".limit_waiter
    WHERE namespace_id = in_ns AND id = in_id
      AND entry = "holdfast".limit_round_entry(ticket ->> 'flow', (ticket #> '{rank,1}')::numeric);
  END IF;
  RETURN grp || jsonb_build_object(
    'waiting', greatest(0, (grp -> 'waiting')::numeric - (ticket -> 'cost')::numeric),
    'nextCost', CASE WHEN ticket -> 'rank' = grp -> 'next' THEN '0' ELSE grp -> 'nextCost' END
  );
END
$$;
CREATE FUNCTION holdfast.limit_due_at(list jsonb, groups jsonb[], windows jsonb[], defined integer[], open_at numeric, room numeric, capacity numeric) RETURNS numeric
    LANGUAGE plpgsql IMMUTABLE
    AS $$
DECLARE
  times record := "holdfast".limit_check_times(list);
  due_at numeric := CASE WHEN room > 0 THEN times.check_at ELSE times.idle_at END;
  held numeric := "holdfast".limit_held(groups);
  front jsonb := groups["holdfast".limit_front(groups, room - held, capacity)];
  grp jsonb;
BEGIN
  FOREACH grp IN ARRAY groups LOOP
    IF grp -> 'waiting' <> '0' AND (front IS NULL OR grp -> 'next' < front -> 'next' OR grp -> 'id' = front -> 'id')
    THEN
      due_at := least(
        due_at, "holdfast".limit_free_at(windows, defined, open_at, held + "holdfast".limit_need(grp, capacity), 1)
      );
    END IF;
    CONTINUE WHEN grp -> 'woken' = '0';
    due_at := least(due_at, times.check_at);
    FOR i IN 0 .. jsonb_array_length(grp -> 'holds') - 1 LOOP
      due_at := least(due_at, (grp -> 'holds' -> i -> 0)::numeric);
    END LOOP;
  END LOOP;
  RETURN due_at;
END
$$;
CREATE FUNCTION holdfast.limit_entries(in_ns integer, in_id text, section text, grp jsonb, max_count integer) RETURNS text[]
    LANGUAGE plpgsql
    AS $$
DECLARE
  bound jsonb := grp -> CASE section WHEN 'q' THEN 'next' ELSE 'wokenFrom' END;
  from_entry text := "holdfast".limit_entry_prefix(section, grp ->> 'id', bound);
  to_entry text := section || ' ' || (grp ->> 'id') || '!';
BEGIN
  RETURN ARRAY(
    SELECT entry FROM "holdfast".limit_waiter
    WHERE namespace_id = in_ns AND id = in_id AND entry >= from_entry AND entry < to_entry
    ORDER BY entry
    LIMIT max_count
  );
END
$$;
CREATE FUNCTION holdfast.limit_entry(section text, ticket jsonb, job text) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
  RETURN concat_ws(
    ' ', "holdfast".limit_entry_prefix(section, ticket ->> 'group', ticket -> 'rank'),
    ticket ->> 'cost', ticket ->> 'flow', ticket ->> 'epoch', coalesce(job, '')
  );
END
$$;
CREATE FUNCTION holdfast.limit_entry_prefix(section text, group_id text, rank jsonb) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT section || ' ' || group_id || ' ' || lpad(rank ->> 0, 10, '0') || ' ' || lpad(rank ->> 1, 13, '0') || ' '
    || lpad(rank ->> 2, 13, '0')
$$;
CREATE FUNCTION holdfast.limit_estimate(windows jsonb[], defined integer[], ahead numeric, units numeric, settled_percent numeric, paused_until numeric, now_ms numeric, OUT likely_ms numeric, OUT latest_ms numeric) RETURNS record
    LANGUAGE plpgsql IMMUTABLE
    AS $$
DECLARE
  unknown_wait_ms CONSTANT integer := 1000;
  open_at numeric := greatest(now_ms, paused_until);
  step numeric := CASE WHEN ahead % units = 0 THEN units ELSE 1 END;
  free_at numeric := "holdfast".limit_free_at(windows, defined, open_at, ahead + units, step);
BEGIN
  latest_ms := coalesce(nullif(free_at - now_ms, 0), unknown_wait_ms);
  IF settled_percent < 100 THEN
    free_at := "holdfast".limit_free_at(windows, defined, open_at, ceil(ahead * settled_percent * 0.01) + units, 1);
  END IF;
  likely_ms := least(latest_ms, coalesce(nullif(free_at - now_ms, 0), unknown_wait_ms));
END
$$;
CREATE FUNCTION holdfast.limit_expiry(windows jsonb[], due_in_ms numeric, store_now bigint) RETURNS bigint
    LANGUAGE plpgsql IMMUTABLE
    AS $$
DECLARE
  busy_expiry CONSTANT numeric := 1e14;
  span_ms numeric;
BEGIN
  IF due_in_ms IS NOT NULL THEN RETURN busy_expiry + ceil((store_now + due_in_ms) / 1000) * 1000; END IF;
  FOR i IN 1 .. cardinality(windows) LOOP
    span_ms := greatest(span_ms, "holdfast".limit_span_ms(windows[i]));
  END LOOP;
  RETURN coalesce(ceil((store_now + span_ms) / 60000) * 60000, 0);
END
$$;
CREATE FUNCTION holdfast.limit_find_group(groups jsonb[], group_id jsonb) RETURNS integer
    LANGUAGE plpgsql IMMUTABLE
    AS $$
BEGIN
  FOR i IN 1 .. cardinality(groups) LOOP
    IF groups[i] -> 'id' = group_id THEN RETURN i; END IF;
  END LOOP;
  RETURN NULL;
END
$$;
CREATE FUNCTION holdfast.limit_free_at(windows jsonb[], defined integer[], open_at numeric, units numeric, step numeric) RETURNS numeric
    LANGUAGE plpgsql IMMUTABLE
    AS $$
DECLARE
  free_at numeric := open_at;
  quota numeric;
  span_ms numeric;
  per_round numeric;
  rounds numeric;
  spare numeric;
  log jsonb;
  bucket integer;
  i integer;
BEGIN
  FOREACH i IN ARRAY defined LOOP
    quota := (windows[i] -> 'limit')::numeric;
    span_ms := "holdfast".limit_span_ms(windows[i]);
    per_round := quota - quota % least(step, quota);
    rounds := div(units - 1, per_round);
    -- Finds the newest bucket that has to expire.
    spare := quota - (units - rounds * per_round);
    log := windows[i] -> 'log';
    bucket := jsonb_array_length(log);
    WHILE bucket > 0 AND spare >= 0 LOOP
      bucket := bucket - 1;
      spare := spare - (log -> bucket -> 1)::numeric;
    END LOOP;
    free_at := greatest(
      free_at,
      greatest(open_at, CASE WHEN spare < 0 THEN (log -> bucket -> 0)::numeric + span_ms END)
        + rounds * (span_ms + "holdfast".limit_bucket_ms(windows[i]))
    );
  END LOOP;
  RETURN free_at;
END
$$;
CREATE FUNCTION holdfast.limit_front(groups jsonb[], free numeric, capacity numeric) RETURNS integer
    LANGUAGE plpgsql IMMUTABLE
    AS $$
DECLARE
  front integer;
BEGIN
  FOR i IN 1 .. cardinality(groups) LOOP
    CONTINUE WHEN groups[i] -> 'waiting' = '0' OR groups[i] -> 'next' >= groups[front] -> 'next';
    CONTINUE WHEN "holdfast".limit_late(groups[i]) > 0 AND "holdfast".limit_need(groups[i], capacity) > free;
    front := i;
  END LOOP;
  RETURN front;
END
$$;
CREATE FUNCTION holdfast.limit_held(groups jsonb[]) RETURNS numeric
    LANGUAGE plpgsql IMMUTABLE
    AS $$
DECLARE
  held numeric := 0;
  units numeric;
  grp jsonb;
BEGIN
  FOREACH grp IN ARRAY groups LOOP
    CONTINUE WHEN grp -> 'woken' = '0';
    units := 0;
    FOR i IN 0 .. jsonb_array_length(grp -> 'holds') - 1 LOOP
      units := units + (grp -> 'holds' -> i -> 1)::numeric;
    END LOOP;
    held := held + least(units, (grp -> 'woken')::numeric);
  END LOOP;
  RETURN held;
END
$$;
CREATE FUNCTION holdfast.limit_hold(grp jsonb, ticket jsonb, now_ms numeric) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
  units numeric := (ticket -> 'cost')::numeric;
  held_until numeric := ceil((now_ms + (grp -> 'holdMs')::numeric) / 1000) * 1000;
BEGIN
  IF grp -> 'woken' = '0' THEN
    grp := grp || jsonb_build_object('holds', '[]'::jsonb, 'movedAt', now_ms, 'wokenFrom', ticket -> 'rank');
  END IF;
  grp := grp || jsonb_build_object(
    'woken', (grp -> 'woken')::numeric + units, 'wokenFrom', least(grp -> 'wokenFrom', ticket -> 'rank')
  );
  IF grp -> 'misses' <> '0' THEN RETURN grp; END IF;
  IF (grp #> '{holds,-1,0}')::numeric = held_until THEN
    RETURN jsonb_set(grp, '{holds,-1,1}', to_jsonb((grp #> '{holds,-1,1}')::numeric + units));
  END IF;
  RETURN jsonb_insert(grp, '{holds,-1}', jsonb_build_array(held_until, units), insert_after => true);
END
$$;
CREATE FUNCTION holdfast.limit_join(in_ns integer, in_id text, groups jsonb[], ticket jsonb, job text, now_ms numeric) RETURNS jsonb[]
    LANGUAGE plpgsql
    AS $$
DECLARE
  i integer := coalesce("holdfast".limit_find_group(groups, ticket -> 'group'), cardinality(groups) + 1);
  rank jsonb := ticket -> 'rank';
  grp jsonb := coalesce(
    groups[i],
    jsonb_build_object('id', ticket -> 'group', 'wokenFrom', rank, 'movedAt', now_ms) || '{
      "waiting": 0, "sharedRound": 0, "woken": 0, "holds": [], "holdMs": 2000,
      "misses": 0, "served": [0, 0, 0], "passed": [0, 0, 0]
    }'
  );
  entries text[] := ARRAY["holdfast".limit_entry('q', ticket, job)];
BEGIN
  IF grp -> 'waiting' = '0' OR rank <= grp -> 'next' THEN
    grp := grp || jsonb_build_object('next', rank, 'nextCost', ticket -> 'cost');
  END IF;
  IF grp -> 'waiting' = '0' OR rank > grp -> 'last' THEN grp := jsonb_set(grp, '{last}', rank); END IF;
  IF ticket -> 'flow' = '0' THEN
    grp := jsonb_set(grp, '{sharedRound}', greatest(grp -> 'sharedRound', rank -> 1));
  ELSE
    entries := entries || "holdfast".limit_round_entry(ticket ->> 'flow', (rank -> 1)::numeric);
  END IF;
  INSERT INTO "holdfast".limit_waiter (namespace_id, id, entry) SELECT in_ns, in_id, unnest(entries)
  ON CONFLICT DO NOTHING;
  groups[i] := grp || jsonb_build_object('waiting', (grp -> 'waiting')::numeric + (ticket -> 'cost')::numeric);
  RETURN groups;
END
$$;
CREATE FUNCTION holdfast.limit_late(grp jsonb) RETURNS numeric
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT (grp -> 'woken')::numeric - "holdfast".limit_held(ARRAY[grp])
$$;
CREATE FUNCTION holdfast.limit_need(grp jsonb, capacity numeric) RETURNS numeric
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT "holdfast".limit_late(grp) + least((grp -> 'nextCost')::numeric, capacity)
$$;
CREATE FUNCTION holdfast.limit_parse_entry(entry text) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
  words numeric[] := (string_to_array(entry, ' '))[3:7]::numeric[];
BEGIN
  RETURN jsonb_build_object('rank', words[1:3], 'cost', words[4], 'flow', words[5]);
END
$$;
CREATE FUNCTION holdfast.limit_place(in_ns integer, in_id text, list jsonb, groups jsonb[], waiter jsonb, is_urgent boolean) RETURNS jsonb
    LANGUAGE plpgsql
    AS $$
DECLARE
  groups_max CONSTANT integer := 16;
  round_max CONSTANT numeric := 9999999999999;
  group_id jsonb := '1'; -- The mixed group of a crowded record.
  grp jsonb;
  peer_round numeric;
  moving_round numeric;
  shared_round numeric;
  round numeric;
BEGIN
  FOREACH grp IN ARRAY groups LOOP
    CONTINUE WHEN grp -> 'waiting' = '0' OR waiter -> 'order' NOT BETWEEN grp #> '{next,0}' AND grp #> '{last,0}';
    peer_round := least(peer_round, (grp #> '{next,1}')::numeric);
    IF "holdfast".limit_late(grp) = 0 THEN moving_round := least(moving_round, (grp #> '{next,1}')::numeric); END IF;
    shared_round := greatest(shared_round, (grp -> 'sharedRound')::numeric);
  END LOOP;
  round := least((list -> 'round')::numeric, coalesce(moving_round, peer_round));
  IF NOT is_urgent AND waiter -> 'flow' = '0' THEN
    round := greatest(round, shared_round);
  ELSIF NOT is_urgent AND peer_round IS NOT NULL THEN
    round := coalesce((
      SELECT round_max - split_part(entry, ' ', 3)::numeric FROM "holdfast".limit_waiter
      WHERE namespace_id = in_ns AND id = in_id
        AND entry >= "holdfast".limit_round_entry(waiter ->> 'flow', round_max)
        AND entry < "holdfast".limit_round_entry(waiter ->> 'flow', round)
      ORDER BY entry
      LIMIT 1
    ), round);
  END IF;
  FOR i IN 0 .. 1 LOOP
    CONTINUE WHEN cardinality(groups) >= groups_max * (i + 1)
      AND "holdfast".limit_find_group(groups, waiter -> 'groups' -> i) IS NULL;
    group_id := waiter -> 'groups' -> i;
    EXIT;
  END LOOP;
  RETURN jsonb_build_object(
    'group', group_id,
    'rank', jsonb_build_array(waiter -> 'order', round + 1, (list -> 'arrival')::numeric + 1),
    'flow', CASE WHEN is_urgent THEN '0' ELSE waiter -> 'flow' END
  );
END
$$;
CREATE FUNCTION holdfast.limit_refund(windows jsonb[], units numeric, granted_at numeric) RETURNS jsonb[]
    LANGUAGE plpgsql IMMUTABLE
    AS $$
DECLARE
  log jsonb;
  bucket integer;
  bucket_ms numeric;
BEGIN
  FOR i IN 1 .. cardinality(windows) LOOP
    log := windows[i] -> 'log';
    bucket_ms := "holdfast".limit_bucket_ms(windows[i]);
    bucket := jsonb_array_length(log);
    WHILE bucket > 0 AND (log -> (bucket - 1) -> 0)::numeric >= granted_at LOOP
      bucket := bucket - 1;
    END LOOP;
    IF div((log -> bucket -> 0)::numeric, bucket_ms) = div(granted_at, bucket_ms) THEN
      windows[i] := jsonb_set(
        windows[i], ARRAY['log', bucket::text, '1'], to_jsonb(greatest(0, (log -> bucket -> 1)::numeric - units))
      );
    END IF;
  END LOOP;
  RETURN windows;
END
$$;
CREATE FUNCTION holdfast.limit_remove(in_ns integer, in_id text, in_groups jsonb[], ticket jsonb, job text, reason text, now_ms numeric, OUT groups jsonb[], OUT woken_entry text) RETURNS record
    LANGUAGE plpgsql
    AS $$
DECLARE
  hold_ms CONSTANT integer := 2000;
  stuck_ms CONSTANT integer := 60000;
  i integer := "holdfast".limit_find_group(in_groups, ticket -> 'group');
  grp jsonb;
BEGIN
  groups := in_groups;
  IF i IS NULL THEN RETURN; END IF;
  grp := "holdfast".limit_dequeue(in_ns, in_id, groups[i], ticket, "holdfast".limit_entry('q', ticket, job));
  DELETE FROM "holdfast".limit_waiter
  WHERE namespace_id = in_ns AND id = in_id AND entry = "holdfast".limit_entry('w', ticket, job)
  RETURNING entry INTO woken_entry;
  IF FOUND THEN
    IF reason = 'fits' THEN
      grp := grp || jsonb_build_object('holdMs', hold_ms, 'served', ticket -> 'rank');
    ELSIF reason = 'full' AND "holdfast".limit_late(grp) > 0 THEN
      grp := grp || jsonb_build_object(
        'holdMs', least(stuck_ms, greatest((grp -> 'holdMs')::numeric, 2 * (now_ms - (grp -> 'movedAt')::numeric)))
      );
    END IF;
    IF reason <> 'left' THEN grp := grp || jsonb_build_object('movedAt', now_ms, 'misses', 0); END IF;
    grp := grp || jsonb_build_object('woken', greatest(0, (grp -> 'woken')::numeric - (ticket -> 'cost')::numeric));
  END IF;
  groups[i] := grp;
END
$$;
CREATE FUNCTION holdfast.limit_room(windows jsonb[], defined integer[], is_paused boolean) RETURNS numeric
    LANGUAGE plpgsql IMMUTABLE
    AS $$
DECLARE
  room numeric := 1e18;
  used numeric;
  log jsonb;
  i integer;
BEGIN
  IF is_paused THEN RETURN 0; END IF;
  FOREACH i IN ARRAY defined LOOP
    log := windows[i] -> 'log';
    used := 0;
    FOR bucket IN 0 .. jsonb_array_length(log) - 1 LOOP
      used := used + (log -> bucket -> 1)::numeric;
    END LOOP;
    room := least(room, (windows[i] -> 'limit')::numeric - used);
  END LOOP;
  RETURN room;
END
$$;
CREATE FUNCTION holdfast.limit_round_entry(flow text, round numeric) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT 'f ' || flow || ' ' || lpad((9999999999999 - round)::text, 13, '0')
$$;
CREATE FUNCTION holdfast.limit_set_next(grp jsonb, entry text) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
  ticket jsonb := "holdfast".limit_parse_entry(entry);
BEGIN
  IF entry IS NULL THEN RETURN grp || '{"waiting": 0}'; END IF;
  RETURN grp || jsonb_build_object('next', ticket -> 'rank', 'nextCost', ticket -> 'cost');
END
$$;
CREATE FUNCTION holdfast.limit_settled_percent(average double precision, estimate double precision, actual double precision) RETURNS integer
    LANGUAGE plpgsql IMMUTABLE
    AS $$
DECLARE
  percent float8 := greatest(1, least(100, 100 * actual / estimate));
  moved float8 := (3 * average + percent) / 4;
BEGIN
  RETURN CASE WHEN actual = 0 THEN average WHEN percent < average THEN floor(moved) ELSE ceil(moved) END;
END
$$;
CREATE FUNCTION holdfast.limit_span_ms(win jsonb) RETURNS numeric
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT (win -> 'perMs')::numeric + least(3000, ceil((win -> 'perMs')::numeric / 20))
$$;
CREATE FUNCTION holdfast.limit_units_before(groups jsonb[], rank jsonb) RETURNS numeric
    LANGUAGE plpgsql IMMUTABLE
    AS $$
DECLARE
  units numeric := "holdfast".limit_held(groups);
  grp jsonb;
  part integer;
  own_round integer;
  first_value numeric;
BEGIN
  FOREACH grp IN ARRAY groups LOOP
    CONTINUE WHEN rank <= grp -> 'next';
    IF rank > grp -> 'last' THEN
      units := units + (grp -> 'waiting')::numeric;
    ELSE
      part := CASE
        WHEN grp #> '{next,0}' <> grp #> '{last,0}' THEN 0 WHEN grp #> '{next,1}' <> grp #> '{last,1}' THEN 1 ELSE 2
      END;
      -- A group with an odd id is mixed.
      own_round := ((grp -> 'id')::numeric % 2 = 1 AND part < 2)::integer;
      first_value := (grp -> 'next' -> part)::numeric;
      units := units + ceil(
        (grp -> 'waiting')::numeric * ((rank -> part)::numeric - first_value + own_round)
          / ((grp -> 'last' -> part)::numeric - first_value + 1)
      );
    END IF;
  END LOOP;
  RETURN units;
END
$$;
CREATE FUNCTION holdfast.limit_wake(in_ns integer, in_id text, in_groups jsonb[], room numeric, capacity numeric, max_count integer, now_ms numeric, OUT groups jsonb[], OUT entries text[]) RETURNS record
    LANGUAGE plpgsql
    AS $$
DECLARE
  free numeric;
  front integer;
  next_entry text;
  ticket jsonb;
BEGIN
  groups := in_groups;
  entries := '{}';
  LOOP
    FOR i IN 1 .. cardinality(groups) LOOP
      CONTINUE WHEN groups[i] -> 'nextCost' <> '0' OR groups[i] -> 'waiting' = '0';
      groups[i] := "holdfast".limit_set_next(groups[i], ("holdfast".limit_entries(in_ns, in_id, 'q', groups[i], 1))[1]);
    END LOOP;
    free := room - "holdfast".limit_held(groups);
    front := "holdfast".limit_front(groups, free, capacity);
    EXIT WHEN front IS NULL;
    EXIT WHEN "holdfast".limit_need(groups[front], capacity) > free OR cardinality(entries) = max_count;
    next_entry := ("holdfast".limit_entries(in_ns, in_id, 'q', groups[front], 1))[1];
    groups[front] := "holdfast".limit_set_next(groups[front], next_entry);
    CONTINUE WHEN next_entry IS NULL;
    ticket := "holdfast".limit_parse_entry(next_entry);
    groups[front] := "holdfast".limit_dequeue(in_ns, in_id, groups[front], ticket, next_entry);
    groups[front] := "holdfast".limit_hold(groups[front], ticket, now_ms);
    entries := entries || ('w' || substr(next_entry, 2));
  END LOOP;
  IF entries = '{}' THEN RETURN; END IF;
  INSERT INTO "holdfast".limit_waiter (namespace_id, id, entry) SELECT in_ns, in_id, unnest(entries)
  ON CONFLICT DO NOTHING;
END
$$;
CREATE FUNCTION holdfast.limited_claim(in_ns integer, in_queue text, in_types text[], in_partitions integer[], in_limit bigint, in_bytes bigint, in_worker_id text, in_nonce text, in_ordinal bigint, in_lease_ms bigint, is_lifted boolean, lifted_keys text[], ignores_due_backlog boolean, may_be_full boolean) RETURNS SETOF holdfast.job
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
  -- These bound how long one claim holds the lock.
  slacks CONSTANT bigint[] := '{0, 4, 16, 64, 256, 1000, 1000}';
  parks_max CONSTANT bigint := 1000;
  policy "holdfast".queue_policy;
  stored "holdfast".queue_policy;
  locked record;
  prepared record;
  allowance record;
  pass record;
  heads record;
  now_ms bigint;
  start_us bigint;
  start_ms bigint;
  running jsonb;
  slack bigint;
  picked bigint[];
  parked_under text[] := '{}';
  jobs_max bigint;
  granted bigint := 0;
  leased bigint;
  has_ready boolean;
  has_blocked boolean := false;
  is_limited boolean;
  is_for_others boolean := false;
  wakes_at bigint;
  reason text;
  throttle json;
BEGIN
  -- Step 1: lock the queue, unless it is full.
  IF may_be_full AND in_limit > 0 THEN
    now_ms := floor(extract(epoch FROM clock_timestamp()) * 1000);
    SELECT "holdfast".queue_throttle(queue_policy, in_types, in_partitions, now_ms) INTO throttle
    FROM "holdfast".queue_policy WHERE namespace_id = in_ns AND queue = in_queue;
    IF throttle IS NOT NULL THEN
      PERFORM "holdfast".throttle_count(in_ns, in_queue, throttle ->> 'reason', now_ms, true);
      RETURN NEXT "holdfast".claim_summary(json_build_object('throttle', throttle, 'isLimited', true));
      RETURN;
    END IF;
  END IF;
  locked := "holdfast".queue_lock(in_ns, in_queue);
  IF locked.is_busy THEN
    RETURN NEXT "holdfast".claim_summary('{"more": true, "isLimited": true}');
    RETURN;
  END IF;
  stored := locked.policy;
  IF in_partitions IS NOT NULL THEN
    PERFORM FROM "holdfast".topic WHERE namespace_id = in_ns AND queue = in_queue FOR NO KEY UPDATE;
  ELSIF stored.limited IS NOT TRUE THEN
    -- This claim may park the queue's first jobs. `limited` makes all claims look for them.
    INSERT INTO "holdfast".queue_policy (namespace_id, queue, paused, limited) VALUES (in_ns, in_queue, false, true)
    ON CONFLICT (namespace_id, queue) DO UPDATE SET limited = true
    RETURNING * INTO stored;
  END IF;
  now_ms := floor(extract(epoch FROM clock_timestamp()) * 1000);
  IF "holdfast".queue_is_paused(stored, now_ms) THEN RETURN; END IF;

  -- Step 2: index new keys, and read how much of each limit is in use.
  prepared := "holdfast".claim_prepare(stored, in_types, in_partitions IS NOT NULL, in_limit, now_ms);
  policy := prepared.advanced;
  -- Fairness alone is no limit, so workers keep prefetching.
  is_limited := prepared.has_key_limits
    OR num_nonnulls(policy.max_in_flight, policy.rate_limit, policy.max_per_key) > 0;
  IF prepared.has_due_backlog AND NOT ignores_due_backlog THEN
    PERFORM "holdfast".queue_advance(policy);
    RETURN NEXT "holdfast".claim_summary(json_build_object('more', true, 'isLimited', is_limited, 'hasDueBacklog', true));
    RETURN;
  END IF;
  allowance := "holdfast".queue_allowance(policy, is_lifted, now_ms);
  jobs_max := least(in_limit, allowance.room);
  IF prepared.has_key_limits OR policy.max_per_key IS NOT NULL THEN
    running := "holdfast".queue_running_keys(policy) - lifted_keys;
  END IF;

  -- Step 3: pick and lease jobs. The token is that of the fragment `start_attempt`.
  FOREACH slack IN ARRAY slacks LOOP
    IF in_partitions IS NOT NULL THEN
      heads := "holdfast".topic_pick(
        in_ns, in_queue, in_partitions, in_types, running, policy.max_per_key, jobs_max, in_bytes
      );
      picked := heads.picked;
      has_ready := heads.has_ready;
      has_blocked := heads.has_blocked;
    ELSE
      pass := "holdfast".pass_pick(
        policy, in_types, prepared.deferred_types, running, prepared.has_key_limits,
        jobs_max - granted, in_bytes, parks_max - cardinality(parked_under), slack, now_ms
      );
      picked := pass.picked;
      has_ready := pass.has_ready;
      in_bytes := pass.bytes_left;
      policy.last_turn := pass.last_turn;
      parked_under := parked_under || pass.parked_under;
    END IF;
    IF picked <> '{}' THEN
      -- A picked job can be newer than `now_ms`. The passes keep that time, so that no key unblocks between them.
      start_us := floor(extract(epoch FROM clock_timestamp()) * 1000000);
      start_ms := start_us / 1000;
      RETURN QUERY
      UPDATE "holdfast".job AS job
      SET
        state = 'running', attempts = attempts + 1, worker_id = in_worker_id,
        started_at = start_ms, updated_at = start_ms,
        lease_expires_at = start_ms + in_lease_ms, lease_epoch = greatest(lease_epoch + 1, start_us),
        token = concat(greatest(lease_epoch + 1, start_us), ':', in_worker_id, ':', in_nonce, '.', in_ordinal + i - 1),
        -- A topic job stays parked, and keeps its key in `own_key`.
        parked = partition_queue IS NOT NULL,
        concurrency_key = CASE WHEN partition_queue IS NULL THEN "holdfast".job_key(concurrency_key, own_key) END,
        own_key = CASE WHEN partition_queue IS NOT NULL THEN own_key END
      FROM unnest(picked) WITH ORDINALITY AS input (seq, i)
      WHERE job.seq = ANY (ARRAY[input.seq]) AND job.state || '' = 'queued'
      RETURNING job.*;
      -- A picked job may have been cancelled just now.
      GET DIAGNOSTICS leased = ROW_COUNT;
      granted := granted + leased;
      in_ordinal := in_ordinal + cardinality(picked);
    END IF;
    EXIT WHEN NOT has_ready OR granted >= jobs_max OR in_bytes <= 0 OR cardinality(parked_under) >= parks_max
      OR in_partitions IS NOT NULL;
    -- A new count could unblock a key, whose next job would then overtake the jobs that this claim has parked.
    SELECT running || coalesce(jsonb_object_agg(key, "holdfast".key_running(running, key) + jobs), '{}') INTO running
    FROM (SELECT key, count(*) AS jobs FROM unnest(pass.picked_keys) AS key GROUP BY key) AS started;
  END LOOP;

  -- Step 4: save the queue's state.
  IF parked_under <> '{}' THEN
    is_for_others := EXISTS (SELECT FROM unnest(parked_under) AS key WHERE "holdfast".is_label(key));
    policy := "holdfast".claim_index_parked(policy, parked_under, now_ms);
  END IF;
  IF policy.rate_limit IS NOT NULL AND granted > 0 THEN
    policy.rate_debt := "holdfast".bucket_debt(policy.rate_limit, policy.rate_debt, policy.rate_at, start_ms)
      + granted * policy.rate_per_ms;
    policy.rate_at := start_ms;
  END IF;
  IF policy IS DISTINCT FROM stored THEN PERFORM "holdfast".queue_advance(policy); END IF;
  IF in_partitions IS NULL AND NOT (is_limited OR is_for_others OR policy.fair) THEN
    PERFORM "holdfast".queue_drop_unused(policy, now_ms);
  END IF;

  -- Step 5: report which limit held jobs back, like `throttleOf` and `mayClaimMore`.
  has_ready := has_ready OR prepared.has_unindexed;
  IF in_partitions IS NULL AND policy.by_key AND running IS NOT NULL AND NOT has_ready THEN
    wakes_at := ("holdfast".key_status(policy, now_ms)).wakes_at;
    has_blocked := wakes_at IS NOT NULL OR "holdfast".key_any_waiting(policy, prepared.deferred_types);
  END IF;
  reason := CASE
    WHEN NOT (has_ready OR has_blocked) THEN NULL
    WHEN granted >= allowance.room THEN
      CASE WHEN granted < in_limit OR (granted > 0 AND allowance.reason = 'RATE_EXCEEDED') THEN allowance.reason END
    WHEN granted < in_limit AND NOT has_ready THEN 'KEY_LIMIT_EXCEEDED'
  END;
  IF reason IS NOT NULL THEN
    throttle := "holdfast".throttle_report(policy, reason, wakes_at, now_ms);
    IF granted < in_limit THEN PERFORM "holdfast".throttle_count(in_ns, in_queue, reason, now_ms, false); END IF;
  END IF;
  RETURN NEXT "holdfast".claim_summary(json_build_object(
    'more', prepared.has_due_backlog
      OR ((granted >= allowance.room) IS NOT TRUE AND (has_ready OR (has_blocked AND granted >= in_limit))),
    'throttle', throttle, 'isLimited', is_limited, 'isForOthers', is_for_others,
    'hasDueBacklog', prepared.has_due_backlog
  ));
END
$$;
CREATE FUNCTION holdfast.parked_groups(policy holdfast.queue_policy, in_types text[], OUT deferred_types text[], OUT has_keys boolean) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
  parked_under text := "holdfast".parked_key_after(policy, "holdfast".type_label(''));
  job_type text;
BEGIN
  deferred_types := '{}';
  WHILE "holdfast".is_label(parked_under) LOOP
    job_type := split_part(parked_under, chr(1), 2);
    IF in_types IS NULL OR in_types && ARRAY[job_type, policy.queue || chr(10) || job_type] THEN
      deferred_types := array_append(deferred_types, job_type);
    END IF;
    -- Skips the other labels of this type.
    parked_under := "holdfast".parked_key_after(policy, "holdfast".type_label(job_type) || chr(2));
  END LOOP;
  has_keys := parked_under IS NOT NULL;
END
$$;
CREATE FUNCTION holdfast.parked_jobs(in_ns integer, in_queue text, parked_under text, jobs_max bigint) RETURNS TABLE(seq bigint, type text, key text, priority integer, run_at bigint, bytes integer)
    LANGUAGE sql STABLE
    AS $$
  SELECT
    seq, type, "holdfast".job_key(concurrency_key, own_key), priority, run_at,
    coalesce(pg_column_size(payload), octet_length(payload_bytes), 0)
  FROM "holdfast".job
  WHERE namespace_id = in_ns AND queue = in_queue AND state = 'queued' AND parked AND concurrency_key = parked_under
    AND ((deduplication IS NULL AND xmax = '0') OR "holdfast".job_try_lock(seq, xmin))
  ORDER BY priority DESC, run_at, seq
  LIMIT jobs_max
$$;
CREATE FUNCTION holdfast.parked_key_after(policy holdfast.queue_policy, after text) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
  RETURN (
    SELECT concurrency_key FROM "holdfast".job
    WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND state = 'queued' AND parked
      AND concurrency_key > after
    ORDER BY concurrency_key
    LIMIT 1
  );
END
$$;
CREATE FUNCTION holdfast.pass_jobs(policy holdfast.queue_policy, deferred_types text[], states holdfast.key_state[], weights bigint[], key_jobs_max bigint[], jobs_max bigint) RETURNS TABLE(source integer, seq bigint, type text, key text, priority integer, run_at bigint, bytes integer, is_past_end boolean)
    LANGUAGE plpgsql
    AS $$
DECLARE
  -- Set if there may be more keys.
  last_key "holdfast".key_state := states[jobs_max + 1];
  keys text[];
  shares bigint[];
  served bigint[];
  total_weight bigint := 0;
  job_type text;
BEGIN
  FOR i IN 1..cardinality(states) LOOP
    keys[i] := (states[i]).key;
    CONTINUE WHEN key_jobs_max[i] = 0;
    total_weight := total_weight + weights[i];
    shares[i] := least(key_jobs_max[i], (jobs_max * weights[i] + total_weight - 1) / total_weight);
    served[i] := least(coalesce((states[i]).served, 0), weights[i] - 1);
  END LOOP;

  IF policy.fair THEN
    RETURN QUERY
    SELECT
      i, job.seq, job.type, job.key, job.priority, job.run_at, job.bytes,
      job.n > share OR (round > 0 AND last_key.key IS NOT NULL)
    FROM generate_subscripts(shares, 1) AS i,
      LATERAL (SELECT least(shares[i], (jobs_max + total_weight - 1) / total_weight * weights[i]) AS share) AS rounds,
      LATERAL (
        SELECT *, row_number() OVER (ROWS CURRENT ROW) AS n
        FROM "holdfast".parked_jobs(policy.namespace_id, policy.queue, keys[i], share + 1)
      ) AS job,
      LATERAL (SELECT (served[i] + job.n - 1) / weights[i] AS round) AS turn
    WHERE shares[i] IS NOT NULL
    ORDER BY round, i, job.n;
    RETURN;
  END IF;

  -- Until `key_state` covers all parked jobs, some may be parked under their type alone.
  IF policy.is_rescanning OR NOT policy.by_key THEN
    FOREACH job_type IN ARRAY deferred_types LOOP
      keys := array_append(keys, "holdfast".type_label(job_type));
      shares[cardinality(keys)] := jobs_max;
    END LOOP;
  END IF;
  RETURN QUERY
  SELECT
    job.i, job.seq, job.type, job.key, job.priority, job.run_at, job.bytes,
    job.is_last OR (
      (-job.priority::bigint, job.run_at, job.seq) > (last_key.rank_priority, last_key.rank_at, last_key.rank_seq)
    ) IS TRUE
  FROM (
    SELECT NULL::integer AS i, *, row_number() OVER (ROWS CURRENT ROW) > jobs_max AS is_last
    FROM "holdfast".ready_jobs(policy.namespace_id, policy.queue, jobs_max + 1)
    UNION ALL
    SELECT CASE WHEN i <= cardinality(weights) THEN i END, parked.*
    FROM generate_subscripts(shares, 1) AS i, LATERAL (
      SELECT *, row_number() OVER (ROWS CURRENT ROW) > shares[i]
      FROM "holdfast".parked_jobs(policy.namespace_id, policy.queue, keys[i], shares[i] + 1)
    ) AS parked
    WHERE shares[i] IS NOT NULL
  ) AS job
  ORDER BY job.priority DESC, job.run_at, job.seq;
END
$$;
CREATE FUNCTION holdfast.pass_pick(policy holdfast.queue_policy, in_types text[], deferred_types text[], running jsonb, has_key_limits boolean, room bigint, in_bytes bigint, parks_max bigint, slack bigint, now_ms bigint, OUT picked bigint[], OUT picked_keys text[], OUT parked_under text[], OUT bytes_left bigint, OUT last_turn bigint, OUT has_ready boolean) RETURNS record
    LANGUAGE plpgsql
    AS $$
DECLARE
  -- These arrays have one element per key: first the sources, and then the keys of jobs from elsewhere.
  states "holdfast".key_state[] := '{}';
  keys text[];
  allowed bigint[];
  starts bigint[];
  -- These have one element per source. A head is the first job that the pass leaves.
  weights bigint[];
  key_jobs_max bigint[];
  served bigint[];
  turns bigint[];
  head_priorities bigint[];
  head_times bigint[];
  head_seqs bigint[];
  source_count integer;
  to_park bigint[] := '{}';
  changed "holdfast".key_state[];
  state "holdfast".key_state;
  limits record;
  job record;
  owner integer;
  is_blocked boolean := false;
BEGIN
  picked := '{}';
  bytes_left := in_bytes;
  last_turn := policy.last_turn;
  has_ready := false;

  -- Step 1: read the keys and their limits.
  IF policy.is_rescanning AND NOT policy.fair THEN
    -- A key that the scan has not reached may have parked jobs, which its other jobs must not overtake.
    PERFORM "holdfast".key_refresh(policy, array_agg(key), now_ms)
    FROM "holdfast".pass_jobs(policy, deferred_types, '{}', NULL, NULL, room + slack) WHERE key IS NOT NULL;
  END IF;
  IF policy.by_key THEN states := "holdfast".key_next(policy, deferred_types, running, room + slack + 1); END IF;
  source_count := cardinality(states);
  FOR i IN 1..source_count LOOP
    state := states[i];
    keys[i] := state.key;
    served[i] := state.served;
    weights[i] := 1;
    IF has_key_limits OR state.settings IS NOT NULL OR "holdfast".is_label(state.key) THEN
      limits := "holdfast".key_limits(policy, state, 0, now_ms);
      IF policy.fair THEN weights[i] := limits.weight; END IF;
      allowed[i] := least(limits.tokens, limits.max_in_flight - "holdfast".key_running(running, state.key));
    ELSIF running IS NOT NULL THEN
      allowed[i] := policy.max_per_key - "holdfast".key_running(running, state.key);
    END IF;
    key_jobs_max[i] := CASE WHEN allowed[i] = 0 THEN 0 ELSE allowed[i] + slack END;
  END LOOP;

  -- Step 2: take jobs in order. Once `has_ready` is set, the loop only collects the heads.
  FOR job IN SELECT * FROM "holdfast".pass_jobs(policy, deferred_types, states, weights, key_jobs_max, room + slack) LOOP
    CONTINUE WHEN head_seqs[job.source] IS NOT NULL OR (has_ready AND job.source IS NULL);
    IF running IS NOT NULL THEN
      owner := CASE WHEN keys[job.source] = job.key THEN job.source ELSE array_position(keys, job.key) END;
      IF owner IS NULL AND job.key IS NOT NULL THEN
        keys := array_append(keys, job.key);
        owner := cardinality(keys);
        allowed[owner] := policy.max_per_key - "holdfast".key_running(running, job.key);
        IF has_key_limits THEN
          SELECT * INTO state FROM "holdfast".key_state
          WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND key = job.key;
          state.key := job.key;
          states[owner] := state;
          limits := "holdfast".key_limits(policy, state, 0, now_ms);
          allowed[owner] := least(limits.tokens, limits.max_in_flight - "holdfast".key_running(running, job.key));
        END IF;
      END IF;
      is_blocked := (coalesce(starts[owner], 0) >= allowed[owner]) IS TRUE;
    END IF;

    IF NOT (has_ready OR (is_blocked AND job.source IS NOT NULL)) THEN
      has_ready := job.is_past_end OR cardinality(picked) >= room OR cardinality(to_park) >= parks_max
        OR (bytes_left <= 0) IS TRUE;
    END IF;
    IF job.source IS NOT NULL AND (has_ready OR is_blocked) THEN
      head_priorities[job.source] := job.priority;
      head_times[job.source] := job.run_at;
      head_seqs[job.source] := job.seq;
      CONTINUE;
    END IF;
    CONTINUE WHEN has_ready;

    IF job.type <> ALL (in_types) THEN
      to_park := array_append(to_park, job.seq);
      parked_under := array_append(
        parked_under,
        CASE WHEN policy.by_key THEN "holdfast".keyed_label(job.type, job.key) ELSE "holdfast".type_label(job.type) END
      );
    ELSIF is_blocked THEN
      to_park := array_append(to_park, job.seq);
      parked_under := array_append(parked_under, job.key);
    ELSE
      picked := array_append(picked, job.seq);
      bytes_left := bytes_left - job.bytes;
      IF owner IS NOT NULL THEN
        starts[owner] := coalesce(starts[owner], 0) + 1;
        picked_keys := array_append(picked_keys, job.key);
      END IF;
    END IF;
    CONTINUE WHEN NOT policy.fair;
    -- A job that was parked for another worker counts too, so that a backlog of such jobs delays no other key.
    served[job.source] := coalesce(served[job.source], 0) + 1;
    IF served[job.source] >= weights[job.source] THEN
      last_turn := last_turn + 1;
      turns[job.source] := last_turn;
      served[job.source] := NULL;
    END IF;
  END LOOP;
  has_ready := has_ready OR source_count > room + slack;
  IF parked_under IS NOT NULL THEN PERFORM "holdfast".job_park(to_park, parked_under); END IF;

  -- Step 3: save the keys. A source without a head has no jobs left, unless it was blocked and therefore not read.
  FOR i IN 1..cardinality(states) LOOP
    state := states[i];
    IF i <= source_count AND key_jobs_max[i] IS DISTINCT FROM 0 THEN
      state.served := CASE WHEN head_seqs[i] IS NOT NULL THEN served[i] END;
      IF head_seqs[i] IS NULL OR NOT policy.fair THEN
        state.rank_priority := -head_priorities[i];
        state.rank_at := head_times[i];
        state.rank_seq := head_seqs[i];
      ELSIF turns[i] IS NOT NULL THEN
        state.rank_priority := "holdfast".fair_priority();
        state.rank_at := 0;
        state.rank_seq := turns[i];
      END IF;
    END IF;
    IF has_key_limits OR state.limited_until IS NOT NULL OR allowed[i] = 0 THEN
      owner := CASE WHEN state.type <> '' THEN array_position(keys, "holdfast".key_named_by(state.key)) ELSE i END;
      state := ("holdfast".key_limits(policy, state, coalesce(starts[owner], 0), now_ms)).settled;
    END IF;
    IF state IS DISTINCT FROM states[i] THEN changed := array_append(changed, state); END IF;
  END LOOP;
  IF changed IS NOT NULL THEN PERFORM "holdfast".key_store(policy, changed); END IF;
END
$$;
CREATE FUNCTION holdfast.queue_advance(policy holdfast.queue_policy) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
  UPDATE "holdfast".queue_policy
  SET
    rate_debt = policy.rate_debt, rate_at = policy.rate_at, last_turn = policy.last_turn,
    parked_after = policy.parked_after, scan_after = policy.scan_after, is_rescanning = policy.is_rescanning,
    by_key = policy.by_key
  WHERE namespace_id = policy.namespace_id AND queue = policy.queue;
END
$$;
CREATE FUNCTION holdfast.queue_allowance(policy holdfast.queue_policy, is_lifted boolean, now_ms bigint, OUT room bigint, OUT reason text) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
  slots bigint := policy.max_in_flight;
  debt bigint;
BEGIN
  IF slots IS NOT NULL AND NOT is_lifted THEN
    SELECT greatest(0, slots - count(*)) INTO slots
    FROM "holdfast".job WHERE namespace_id = policy.namespace_id AND state = 'running' AND queue = policy.queue;
  END IF;
  room := slots;
  IF policy.rate_limit IS NOT NULL THEN
    debt := "holdfast".bucket_debt(policy.rate_limit, policy.rate_debt, policy.rate_at, now_ms);
    room := least(slots, "holdfast".bucket_tokens(policy.rate_per_ms, policy.rate_burst, debt));
  END IF;
  reason := CASE WHEN room = slots THEN 'IN_FLIGHT_EXCEEDED' ELSE 'RATE_EXCEEDED' END;
END
$$;
CREATE FUNCTION holdfast.queue_drop_unused(policy holdfast.queue_policy, now_ms bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF policy.fair OR policy.key_rate_limit IS NOT NULL OR "holdfast".parked_key_after(policy, '') IS NOT NULL
    OR ("holdfast".key_status(policy, now_ms)).has_hints
  THEN RETURN; END IF;
  PERFORM FROM "holdfast".key_state WHERE namespace_id = policy.namespace_id AND queue = policy.queue ORDER BY key LIMIT 1;
  IF FOUND THEN RETURN; END IF;
  IF "holdfast".queue_is_paused(policy, now_ms)
    OR num_nonnulls(policy.max_in_flight, policy.rate_limit, policy.max_per_key) > 0
  THEN
    policy.by_key := false;
    policy.is_rescanning := false;
    PERFORM "holdfast".queue_advance(policy);
  ELSE
    PERFORM "holdfast".shared_queue_reset(policy.namespace_id, policy.queue);
  END IF;
END
$$;
CREATE FUNCTION holdfast.queue_is_paused(policy holdfast.queue_policy, now_ms bigint) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT policy.paused AND (policy.pause_until > now_ms) IS NOT FALSE
$$;
CREATE FUNCTION holdfast.queue_lock(in_ns integer, in_queue text, OUT policy holdfast.queue_policy, OUT is_busy boolean) RETURNS record
    LANGUAGE plpgsql
    AS $$
DECLARE
  line bigint := hashtextextended(in_queue, ('"holdfast".queue_policy'::regclass::oid::bigint << 31) + in_ns);
  holder text;
BEGIN
  is_busy := false;
  -- The table lock comes first, or a policy change could wait for a session that is behind this one in the line.
  LOCK TABLE "holdfast".queue_policy IN ROW SHARE MODE;
  IF NOT pg_try_advisory_xact_lock(line) THEN
    holder := "holdfast".queue_lock_holder(in_ns, in_queue);
    BEGIN
      PERFORM pg_advisory_xact_lock(line);
    EXCEPTION WHEN lock_not_available THEN
      is_busy := holder IS DISTINCT FROM "holdfast".queue_lock_holder(in_ns, in_queue);
      IF is_busy THEN RETURN; END IF;
      RAISE;
    END;
  END IF;

  -- The row is usually free now. Locking it inside an exception block would cost each claim a subtransaction id.
  SELECT * INTO policy FROM "holdfast".queue_policy WHERE namespace_id = in_ns AND queue = in_queue
  FOR NO KEY UPDATE SKIP LOCKED
  LIMIT 1;
  IF FOUND THEN RETURN; END IF;
  holder := "holdfast".queue_lock_holder(in_ns, in_queue);
  BEGIN
    SELECT * INTO policy FROM "holdfast".queue_policy WHERE namespace_id = in_ns AND queue = in_queue FOR NO KEY UPDATE;
  EXCEPTION WHEN lock_not_available THEN
    is_busy := holder IS DISTINCT FROM "holdfast".queue_lock_holder(in_ns, in_queue);
    IF NOT is_busy THEN RAISE; END IF;
  END;
END
$$;
CREATE FUNCTION holdfast.queue_lock_holder(in_ns integer, in_queue text) RETURNS text
    LANGUAGE plpgsql
    AS $$
BEGIN
  RETURN (SELECT concat(xmin, '/', xmax) FROM "holdfast".queue_policy WHERE namespace_id = in_ns AND queue = in_queue);
END
$$;
CREATE FUNCTION holdfast.queue_running_keys(policy holdfast.queue_policy) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
  RETURN (
    SELECT coalesce(jsonb_object_agg(key, jobs) FILTER (WHERE key IS NOT NULL), '{}')
    FROM (
      SELECT coalesce(concurrency_key, own_key) AS key, count(*) AS jobs
      FROM "holdfast".job WHERE namespace_id = policy.namespace_id AND state = 'running' AND queue = policy.queue
      GROUP BY 1
    ) AS counted
  );
END
$$;
CREATE FUNCTION holdfast.queue_served_by_key(policy holdfast.queue_policy) RETURNS holdfast.queue_policy
    LANGUAGE plpgsql IMMUTABLE
    AS $$
BEGIN
  policy.by_key := true;
  policy.is_rescanning := true;
  policy.scan_after := '';
  RETURN policy;
END
$$;
CREATE FUNCTION holdfast.queue_throttle(policy holdfast.queue_policy, in_types text[], in_partitions integer[], now_ms bigint) RETURNS json
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
  allowance record := "holdfast".queue_allowance(policy, false, now_ms);
  has_room boolean := allowance.room IS DISTINCT FROM 0;
  status record;
  deferred_types text[];
BEGIN
  IF policy.paused OR (has_room AND NOT policy.by_key) THEN RETURN NULL; END IF;
  IF in_partitions IS NOT NULL THEN
    PERFORM FROM "holdfast".topic, "holdfast".topic_open_heads(topic, in_partitions, in_types)
    WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND partitions_before IS NULL AND NOT has_room;
    RETURN CASE WHEN FOUND THEN "holdfast".throttle_report(policy, allowance.reason, NULL, now_ms) END;
  END IF;

  status := "holdfast".key_status(policy, now_ms);
  IF NOT status.is_indexed THEN RETURN NULL; END IF;
  IF has_room AND (status.has_ready OR (policy.max_per_key IS NULL AND NOT status.has_key_limits)) THEN
    RETURN NULL;
  END IF;
  IF NOT status.has_ready THEN
    deferred_types := ("holdfast".parked_groups(policy, in_types)).deferred_types;
    IF has_room
      AND cardinality("holdfast".key_next(policy, deferred_types, "holdfast".queue_running_keys(policy), 1)) > 0
    THEN RETURN NULL; END IF;
    IF status.wakes_at IS NULL AND deferred_types = '{}' AND NOT "holdfast".key_any_waiting(policy, '{}') THEN
      RETURN NULL;
    END IF;
  END IF;
  RETURN "holdfast".throttle_report(
    policy, CASE WHEN has_room THEN 'KEY_LIMIT_EXCEEDED' ELSE allowance.reason END, status.wakes_at, now_ms
  );
END
$$;
CREATE FUNCTION holdfast.ready_jobs(in_ns integer, in_queue text, jobs_max bigint) RETURNS TABLE(seq bigint, type text, key text, priority integer, run_at bigint, bytes integer)
    LANGUAGE sql STABLE
    AS $$
  SELECT
    seq, type, "holdfast".job_key(concurrency_key, own_key), priority, run_at,
    coalesce(pg_column_size(payload), octet_length(payload_bytes), 0)
  FROM "holdfast".job
  WHERE namespace_id = in_ns AND queue = in_queue AND state = 'queued' AND NOT parked
    AND ((deduplication IS NULL AND xmax = '0') OR "holdfast".job_try_lock(seq, xmin))
  ORDER BY priority DESC, run_at, seq
  LIMIT jobs_max
$$;
CREATE FUNCTION holdfast.reject_closed() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
  -- This table has no `namespace_id`, and the condition of a trigger cannot have a subquery.
  IF TG_TABLE_NAME = 'event_waiting' THEN
    PERFORM FROM "holdfast".stream_partition WHERE partition_id = NEW.partition_id AND namespace_id = TG_ARGV[0]::integer;
    IF NOT FOUND THEN RETURN NEW; END IF;
  END IF;
  RAISE EXCEPTION '`holdfast move` has closed this store to writes. Connect to the other store of the move'
    USING ERRCODE = 'HF001';
END
$$;
CREATE FUNCTION holdfast.sequence_advance(in_ns integer, queues text[], keys text[], now_ms bigint) RETURNS TABLE(id text, state text)
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
BEGIN
  -- Create or lock the sequences. The sorted order prevents deadlocks. `WHERE false` locks a row without writing it.
  INSERT INTO "holdfast".sequence (namespace_id, queue, key)
  SELECT in_ns, input.queue, input.key FROM unnest(queues, keys) AS input (queue, key)
  ORDER BY input.queue COLLATE "C", input.key COLLATE "C"
  ON CONFLICT (namespace_id, queue, key) DO UPDATE SET head_seq = NULL WHERE false;
  -- The caller has read its time before the wait for the locks, so a job could be newer.
  now_ms := floor(extract(epoch FROM clock_timestamp()) * 1000);

  RETURN QUERY
  -- Each sequence, with the `id` and `state` of its head. They are NULL if it has finished, or if there never was one.
  WITH locked AS MATERIALIZED (
    SELECT input.queue, input.key, stored.row_id, stored.head_seq IS NULL AS is_new, head.id, head.state
    FROM unnest(queues, keys) AS input (queue, key)
    CROSS JOIN LATERAL (
      SELECT ctid AS row_id, head_seq, held_by FROM "holdfast".sequence
      WHERE namespace_id = in_ns AND queue = input.queue AND key = input.key
      LIMIT 1
    ) AS stored
    LEFT JOIN LATERAL (SELECT job.id, job.state FROM "holdfast".job WHERE seq = stored.head_seq LIMIT 1) AS head
      -- A head that has yielded its place is waiting again.
      ON head.state <> 'waiting'
    WHERE stored.held_by IS NULL
  ),
  -- The sequences without a head, each with its first waiting job (`next_id`), if any.
  headless AS MATERIALIZED (
    SELECT
      locked.queue, locked.key, locked.row_id, locked.is_new, next_job.id AS next_id,
      -- Locks that job, or yields NULL if another session has it. Waiting could deadlock with a cancellation, which
      -- locks the job before its sequence.
      (SELECT seq FROM "holdfast".job WHERE seq = next_job.seq FOR NO KEY UPDATE SKIP LOCKED) AS next_seq
    FROM locked
    LEFT JOIN LATERAL (
      -- The jobs that were moved to the front come first. Without a head, all of them are waiting.
      (
        SELECT job.seq, job.id FROM "holdfast".job
        WHERE namespace_id = in_ns AND queue = locked.queue AND sequence = locked.key AND job.position < 0
        ORDER BY job.position
        LIMIT 1
      )
      UNION ALL
      (
        SELECT job.seq, job.id FROM "holdfast".job
        WHERE namespace_id = in_ns AND queue = locked.queue AND job.state = 'waiting'
          -- With `=`, the planner could get the order from the primary key, and scan all jobs.
          AND sequence BETWEEN locked.key AND locked.key
        ORDER BY sequence, seq
        LIMIT 1
      )
      LIMIT 1
    ) AS next_job ON true
    WHERE locked.id IS NULL
  ),
  -- Case B: release the job, and record it as the head.
  released AS (
    UPDATE "holdfast".job AS job
    SET
      -- A job without a delay is due even if the clock has gone back since its enqueue.
      state = CASE WHEN job.run_at > now_ms AND job.run_at <> job.created_at THEN 'scheduled' ELSE 'queued' END,
      -- The first job of a sequence has not waited for another job, so it keeps its place in the queue.
      run_at = CASE
        WHEN headless.is_new THEN job.run_at
        WHEN job.run_at = job.created_at THEN now_ms
        ELSE greatest(job.run_at, now_ms)
      END,
      updated_at = now_ms
    FROM headless
    WHERE job.seq = ANY (ARRAY[headless.next_seq])
    RETURNING job.id, job.state
  ),
  new_heads AS (
    UPDATE "holdfast".sequence AS sequence SET head_seq = headless.next_seq
    FROM headless
    WHERE sequence.ctid = headless.row_id AND headless.next_seq IS NOT NULL
  ),
  -- Case C: no jobs.
  emptied AS (
    DELETE FROM "holdfast".sequence WHERE ctid = ANY (ARRAY(SELECT row_id FROM headless WHERE next_id IS NULL))
  ),
  -- Case D: the next job exists, but could not be locked.
  blocked AS (SELECT queue, key, next_id FROM headless WHERE next_id IS NOT NULL AND next_seq IS NULL),
  deferred AS (INSERT INTO "holdfast".sequence_deferred (namespace_id, queue, key) SELECT in_ns, queue, key FROM blocked)
  -- The unchanged heads (A).
  SELECT locked.id, locked.state FROM locked WHERE locked.id IS NOT NULL
  UNION ALL
  -- The new heads (B).
  SELECT released.id, released.state FROM released
  UNION ALL
  -- The jobs that wait for the retry (D).
  SELECT next_id, 'waiting' FROM blocked;
END
$$;
CREATE FUNCTION holdfast.shared_queue_lock(in_ns integer, in_queue text) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
DECLARE
  is_shared boolean;
BEGIN
  -- Create the row if it is missing, and try again. Another claim can insert or delete it between the two statements.
  LOOP
    SELECT limited AND NOT (paused OR by_key) AND num_nonnulls(max_in_flight, rate_limit, max_per_key) = 0
    INTO is_shared
    FROM "holdfast".queue_policy
    WHERE namespace_id = in_ns AND queue = in_queue
    FOR NO KEY UPDATE;
    IF FOUND THEN RETURN is_shared; END IF;
    INSERT INTO "holdfast".queue_policy (namespace_id, queue, paused, limited) VALUES (in_ns, in_queue, false, true)
    ON CONFLICT DO NOTHING;
  END LOOP;
END
$$;
CREATE FUNCTION holdfast.shared_queue_park(seqs bigint[]) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
  UPDATE "holdfast".job AS job
  SET
    parked = true,
    concurrency_key = "holdfast".type_label(job.type),
    own_key = CASE WHEN "holdfast".is_label(job.concurrency_key) THEN job.own_key ELSE job.concurrency_key END
  FROM unnest(seqs) AS input (seq)
  -- `= ANY` rules out a hash or merge join, and `|| ''` an index on the state. That leaves one lookup per `seq`.
  WHERE job.seq = ANY (ARRAY[input.seq]) AND job.state || '' = 'queued';
END
$$;
CREATE FUNCTION holdfast.shared_queue_pick(in_ns integer, in_queue text, in_types text[], in_limit bigint, in_bytes bigint, OUT seqs bigint[], OUT has_more boolean, OUT has_parked boolean, OUT is_refused boolean) RETURNS record
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
  greatest_parked_key text;
  scan record;
BEGIN
  seqs := '{}';
  has_more := false;
  has_parked := false;
  is_refused := true;
  -- Parked jobs are looked up by type, which is impossible for a worker that accepts all types.
  IF in_types IS NULL THEN RETURN; END IF;
  IF NOT "holdfast".shared_queue_lock(in_ns, in_queue) THEN RETURN; END IF;

  -- Refuse if any job is parked under a real key, as happens after a per-key limit is removed. Labels sort first, so
  -- the greatest value decides. If no job is parked, it is NULL and the IF does not return.
  SELECT concurrency_key INTO greatest_parked_key
  FROM "holdfast".job
  WHERE namespace_id = in_ns AND queue = in_queue AND state = 'queued' AND parked AND concurrency_key > ''
  ORDER BY concurrency_key DESC
  LIMIT 1;
  IF NOT "holdfast".is_label(greatest_parked_key) THEN RETURN; END IF;
  is_refused := false;

  scan := "holdfast".shared_queue_scan(in_ns, in_queue, in_types, in_limit, in_bytes);
  seqs := scan.picked;
  has_more := scan.has_more;
  has_parked := cardinality(scan.skipped) > 0;
  IF has_parked THEN
    PERFORM "holdfast".shared_queue_park(scan.skipped);
  ELSIF greatest_parked_key IS NULL THEN
    PERFORM "holdfast".shared_queue_reset(in_ns, in_queue);
  END IF;
END
$$;
CREATE FUNCTION holdfast.shared_queue_reset(in_ns integer, in_queue text) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
  DELETE FROM "holdfast".queue_policy WHERE namespace_id = in_ns AND queue = in_queue;
  DELETE FROM "holdfast".throttle
  WHERE namespace_id = in_ns AND queue = in_queue
    AND NOT EXISTS (
      SELECT FROM "holdfast".enqueue_limiter WHERE namespace_id = in_ns AND queue = in_queue AND rate_limit > 0
    );
END
$$;
CREATE FUNCTION holdfast.shared_queue_scan(in_ns integer, in_queue text, in_types text[], in_limit bigint, in_bytes bigint, OUT picked bigint[], OUT skipped bigint[], OUT has_more boolean) RETURNS record
    LANGUAGE plpgsql
    AS $$
DECLARE
  -- Bounds how long one claim holds the queue's lock.
  skipped_max CONSTANT integer := 1000;
  candidate record;
  picked_bytes bigint := 0;
BEGIN
  picked := '{}';
  skipped := '{}';
  has_more := false;
  -- Both lists are sorted, so they are merged only as far as the loop goes. Each reads one row more than the loop
  -- can use, to find out whether jobs remain.
  FOR candidate IN
    -- The ready jobs of all types.
    (
      SELECT
        seq, priority, run_at, type = ANY (in_types) AS is_handled,
        coalesce(pg_column_size(payload), pg_column_size(payload_bytes)) AS bytes
      FROM "holdfast".job
      WHERE namespace_id = in_ns AND queue = in_queue AND state = 'queued' AND NOT parked
        AND ((deduplication IS NULL AND xmax = '0') OR "holdfast".job_try_lock(seq, xmin))
      ORDER BY priority DESC, run_at, seq
      LIMIT in_limit + skipped_max + 1
    )
    UNION ALL
    -- The jobs of this worker's types that other workers have parked.
    (
      SELECT parked_job.*
      FROM unnest(in_types) AS handled (type)
      CROSS JOIN LATERAL (
        -- The same columns as above, so `true` is `is_handled`.
        SELECT seq, priority, run_at, true, coalesce(pg_column_size(payload), pg_column_size(payload_bytes))
        FROM "holdfast".job
        WHERE namespace_id = in_ns AND queue = in_queue AND state = 'queued' AND parked
          AND concurrency_key = "holdfast".type_label(handled.type)
          AND ((deduplication IS NULL AND xmax = '0') OR "holdfast".job_try_lock(seq, xmin))
        ORDER BY priority DESC, run_at, seq
        LIMIT in_limit + 1
      ) AS parked_job
      ORDER BY priority DESC, run_at, seq
      LIMIT in_limit + 1
    )
    ORDER BY priority DESC, run_at, seq
  LOOP
    has_more := cardinality(picked) >= in_limit OR cardinality(skipped) >= skipped_max
      OR (picked_bytes >= in_bytes) IS TRUE;
    EXIT WHEN has_more;
    IF candidate.is_handled THEN
      picked := picked || candidate.seq;
      picked_bytes := picked_bytes + coalesce(candidate.bytes, 0);
    ELSE
      skipped := skipped || candidate.seq;
    END IF;
  END LOOP;
END
$$;
CREATE FUNCTION holdfast.step_take(in_seq bigint, has_signals boolean, is_kept boolean) RETURNS json
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
DECLARE
  entries json[];
BEGIN
  -- Most jobs have no checkpoints, and this check is cheaper than the DELETE.
  IF EXISTS (SELECT FROM "holdfast".job_step WHERE job_seq = in_seq) THEN
    WITH step AS (DELETE FROM "holdfast".job_step WHERE job_seq = in_seq RETURNING *)
    SELECT array_agg(
      json_build_object('number', step.number, 'at', step.at, 'head', step.head, 'value', step.value)
      ORDER BY step.number
    ) INTO entries FROM step WHERE is_kept;
  END IF;
  IF has_signals THEN
    WITH signal AS (DELETE FROM "holdfast".job_signal WHERE job_seq = in_seq RETURNING *)
    SELECT entries || array_agg(
      json_build_object(
        'signal', signal.number, 'at', signal.at, 'key', signal.key, 'name', signal.name, 'value', signal.value
      )
      ORDER BY signal.number
    ) INTO entries FROM signal WHERE is_kept;
  END IF;
  RETURN array_to_json(entries);
END
$$;
CREATE FUNCTION holdfast.throttle_count(in_ns integer, in_queue text, in_reason text, now_ms bigint, is_only_write boolean) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF is_only_write THEN SET LOCAL synchronous_commit = off; END IF;
  -- Waits for a policy change, which deletes the counts when it removes the last limit.
  LOCK TABLE "holdfast".queue_policy IN ROW SHARE MODE;
  INSERT INTO "holdfast".throttle AS throttle (namespace_id, queue, reason, count, first_at, last_at)
  SELECT in_ns, in_queue, in_reason, 1, now_ms, now_ms
  FROM "holdfast".queue_policy WHERE namespace_id = in_ns AND queue = in_queue AND limited
  ON CONFLICT (namespace_id, queue, reason) DO UPDATE SET count = throttle.count + 1, last_at = now_ms;
END
$$;
CREATE FUNCTION holdfast.throttle_report(policy holdfast.queue_policy, reason text, wakes_at bigint, now_ms bigint) RETURNS json
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
  never CONSTANT bigint := 9007199254740991;
BEGIN
  RETURN json_build_object('queue', policy.queue, 'reason', reason, 'inMs', CASE
    WHEN reason = 'RATE_EXCEEDED' THEN "holdfast".bucket_wait_ms(
      policy.rate_limit, policy.rate_per_ms, policy.rate_burst,
      "holdfast".bucket_debt(policy.rate_limit, policy.rate_debt, policy.rate_at, now_ms)
    )
    WHEN reason = 'KEY_LIMIT_EXCEEDED' AND wakes_at < never THEN greatest(0, wakes_at - now_ms)
  END);
END
$$;
CREATE FUNCTION holdfast.throttle_try_count(in_ns integer, in_queue text, in_reason text, now_ms bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
BEGIN
  PERFORM FROM "holdfast".throttle WHERE namespace_id = in_ns AND queue = in_queue AND reason = in_reason
  FOR NO KEY UPDATE SKIP LOCKED;
  IF NOT FOUND THEN RETURN false; END IF;
  UPDATE "holdfast".throttle SET count = count + 1, last_at = now_ms
  WHERE namespace_id = in_ns AND queue = in_queue AND reason = in_reason;
  RETURN true;
END
$$;
CREATE TABLE holdfast.topic (
    namespace_id integer NOT NULL,
    queue text NOT NULL COLLATE pg_catalog."C",
    partitions integer NOT NULL,
    partitions_before integer,
    first_partition_queue integer NOT NULL,
    rate_limit bigint NOT NULL,
    rate_per_ms bigint NOT NULL,
    rate_debt bigint NOT NULL,
    rate_at bigint NOT NULL
);
CREATE FUNCTION holdfast.topic_open_heads(topic holdfast.topic, in_partitions integer[], in_types text[]) RETURNS TABLE(job_seq bigint, key text, bytes integer, version xid)
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
  RETURN QUERY
  WITH head AS MATERIALIZED (
    SELECT first.*, partition, is_old, partition % gcd(topic.partitions, topic.partitions_before) AS key_class
    FROM (
      SELECT generate_series(0, topic.partitions - 1), false
      UNION ALL
      SELECT generate_series(0, topic.partitions_before - 1), true
    ) AS listed (partition, is_old)
    CROSS JOIN LATERAL (
      SELECT
        seq, type, state, run_at, own_key, lease_epoch > 0 AS has_started,
        coalesce(pg_column_size(payload), octet_length(payload_bytes), 0) AS size,
        CASE WHEN xmax <> '0' THEN xmin END AS locked_version
      FROM "holdfast".job
      WHERE namespace_id = topic.namespace_id AND queue = topic.queue
        AND partition_queue = topic.first_partition_queue + partition - 256 * is_old::integer
      ORDER BY lease_epoch = 0, coalesce(position, seq), seq
      LIMIT 1
    ) AS first
    WHERE topic.partitions_before IS NOT NULL OR partition = ANY (in_partitions)
  )
  SELECT seq, own_key, size, locked_version
  FROM head
  WHERE state = 'queued' AND partition = ANY (in_partitions) AND (in_types IS NULL OR type = ANY (in_types))
    -- Partitions of one class can hold the same keys.
    AND CASE
      WHEN has_started THEN true
      WHEN is_old AND key_class IN (SELECT key_class FROM head WHERE has_started AND NOT is_old) THEN false
      ELSE is_old OR key_class NOT IN (SELECT key_class FROM head WHERE is_old)
    END
  ORDER BY run_at, seq;
END
$$;
CREATE FUNCTION holdfast.topic_pick(in_ns integer, in_queue text, in_partitions integer[], in_types text[], running jsonb, max_per_key bigint, room bigint, in_bytes bigint, OUT picked bigint[], OUT has_ready boolean, OUT has_blocked boolean) RETURNS record
    LANGUAGE plpgsql
    AS $$
DECLARE
  layout "holdfast".topic;
  head record;
  picked_keys text[] := '{}';
BEGIN
  picked := '{}';
  has_ready := false;
  has_blocked := false;
  SELECT * INTO layout FROM "holdfast".topic WHERE namespace_id = in_ns AND queue = in_queue;
  IF layout.partitions_before IS NOT NULL THEN
    PERFORM FROM "holdfast".job
    WHERE namespace_id = in_ns AND queue = in_queue
      AND partition_queue >= layout.first_partition_queue - 256 AND partition_queue < layout.first_partition_queue
    ORDER BY partition_queue
    LIMIT 1;
    IF NOT FOUND THEN
      UPDATE "holdfast".topic SET partitions_before = NULL WHERE namespace_id = in_ns AND queue = in_queue
      RETURNING * INTO layout;
    END IF;
  END IF;

  FOR head IN SELECT * FROM "holdfast".topic_open_heads(layout, in_partitions, in_types) LOOP
    CONTINUE WHEN head.version IS NOT NULL AND NOT "holdfast".job_try_lock(head.job_seq, head.version);
    has_ready := cardinality(picked) >= room OR (in_bytes <= 0) IS TRUE;
    EXIT WHEN has_ready;
    IF head.key IS NOT NULL
      AND "holdfast".key_running(running, head.key) + cardinality(array_positions(picked_keys, head.key)) >= max_per_key
    THEN
      has_blocked := true;
    ELSE
      picked := array_append(picked, head.job_seq);
      picked_keys := array_append(picked_keys, head.key);
      in_bytes := in_bytes - head.bytes;
    END IF;
  END LOOP;
END
$$;
CREATE FUNCTION holdfast.type_label(job_type text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT chr(1) || job_type
$$;
CREATE TABLE holdfast.archive (
    seq bigint NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    run_at bigint NOT NULL,
    lease_epoch bigint NOT NULL,
    finished_at bigint NOT NULL,
    deadline_at bigint,
    timeout_ms bigint,
    keep_result_ms bigint,
    started_at bigint,
    keep_until bigint,
    output_until bigint,
    duration_ms double precision,
    expiry_day integer NOT NULL,
    namespace_id integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    token text COLLATE pg_catalog."C",
    worker_id text COLLATE pg_catalog."C",
    idempotency_key text COLLATE pg_catalog."C",
    trace_id text COLLATE pg_catalog."C",
    replay_of text COLLATE pg_catalog."C",
    dlq_code text COLLATE pg_catalog."C",
    retry json,
    metadata json,
    last_failure json,
    history json,
    payload json,
    payload_bytes bytea,
    progress json,
    progress_bytes bytea,
    output json,
    output_bytes bytea,
    concurrency_key text COLLATE pg_catalog."C",
    log json,
    trimmed_attempts integer,
    partition_queue integer,
    "position" bigint,
    key_hash bigint,
    resolved_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
    sequence text COLLATE pg_catalog."C",
    CONSTRAINT archive_state_check CHECK ((state = ANY (ARRAY['completed'::text, 'cancelled'::text, 'dlq'::text])))
)
PARTITION BY RANGE (expiry_day);
CREATE TABLE holdfast.archive_d20240 (
    seq bigint NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    run_at bigint NOT NULL,
    lease_epoch bigint NOT NULL,
    finished_at bigint NOT NULL,
    deadline_at bigint,
    timeout_ms bigint,
    keep_result_ms bigint,
    started_at bigint,
    keep_until bigint,
    output_until bigint,
    duration_ms double precision,
    expiry_day integer NOT NULL,
    namespace_id integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    token text COLLATE pg_catalog."C",
    worker_id text COLLATE pg_catalog."C",
    idempotency_key text COLLATE pg_catalog."C",
    trace_id text COLLATE pg_catalog."C",
    replay_of text COLLATE pg_catalog."C",
    dlq_code text COLLATE pg_catalog."C",
    retry json,
    metadata json,
    last_failure json,
    history json,
    payload json,
    payload_bytes bytea,
    progress json,
    progress_bytes bytea,
    output json,
    output_bytes bytea,
    concurrency_key text COLLATE pg_catalog."C",
    log json,
    trimmed_attempts integer,
    partition_queue integer,
    "position" bigint,
    key_hash bigint,
    resolved_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
    sequence text COLLATE pg_catalog."C",
    CONSTRAINT archive_state_check CHECK ((state = ANY (ARRAY['completed'::text, 'cancelled'::text, 'dlq'::text])))
);
CREATE TABLE holdfast.archive_d20241 (
    seq bigint NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    run_at bigint NOT NULL,
    lease_epoch bigint NOT NULL,
    finished_at bigint NOT NULL,
    deadline_at bigint,
    timeout_ms bigint,
    keep_result_ms bigint,
    started_at bigint,
    keep_until bigint,
    output_until bigint,
    duration_ms double precision,
    expiry_day integer NOT NULL,
    namespace_id integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    token text COLLATE pg_catalog."C",
    worker_id text COLLATE pg_catalog."C",
    idempotency_key text COLLATE pg_catalog."C",
    trace_id text COLLATE pg_catalog."C",
    replay_of text COLLATE pg_catalog."C",
    dlq_code text COLLATE pg_catalog."C",
    retry json,
    metadata json,
    last_failure json,
    history json,
    payload json,
    payload_bytes bytea,
    progress json,
    progress_bytes bytea,
    output json,
    output_bytes bytea,
    concurrency_key text COLLATE pg_catalog."C",
    log json,
    trimmed_attempts integer,
    partition_queue integer,
    "position" bigint,
    key_hash bigint,
    resolved_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
    sequence text COLLATE pg_catalog."C",
    CONSTRAINT archive_state_check CHECK ((state = ANY (ARRAY['completed'::text, 'cancelled'::text, 'dlq'::text])))
);
CREATE TABLE holdfast.archive_d20242 (
    seq bigint NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    run_at bigint NOT NULL,
    lease_epoch bigint NOT NULL,
    finished_at bigint NOT NULL,
    deadline_at bigint,
    timeout_ms bigint,
    keep_result_ms bigint,
    started_at bigint,
    keep_until bigint,
    output_until bigint,
    duration_ms double precision,
    expiry_day integer NOT NULL,
    namespace_id integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    token text COLLATE pg_catalog."C",
    worker_id text COLLATE pg_catalog."C",
    idempotency_key text COLLATE pg_catalog."C",
    trace_id text COLLATE pg_catalog."C",
    replay_of text COLLATE pg_catalog."C",
    dlq_code text COLLATE pg_catalog."C",
    retry json,
    metadata json,
    last_failure json,
    history json,
    payload json,
    payload_bytes bytea,
    progress json,
    progress_bytes bytea,
    output json,
    output_bytes bytea,
    concurrency_key text COLLATE pg_catalog."C",
    log json,
    trimmed_attempts integer,
    partition_queue integer,
    "position" bigint,
    key_hash bigint,
    resolved_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
    sequence text COLLATE pg_catalog."C",
    CONSTRAINT archive_state_check CHECK ((state = ANY (ARRAY['completed'::text, 'cancelled'::text, 'dlq'::text])))
);
CREATE TABLE holdfast.archive_d20243 (
    seq bigint NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    run_at bigint NOT NULL,
    lease_epoch bigint NOT NULL,
    finished_at bigint NOT NULL,
    deadline_at bigint,
    timeout_ms bigint,
    keep_result_ms bigint,
    started_at bigint,
    keep_until bigint,
    output_until bigint,
    duration_ms double precision,
    expiry_day integer NOT NULL,
    namespace_id integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    token text COLLATE pg_catalog."C",
    worker_id text COLLATE pg_catalog."C",
    idempotency_key text COLLATE pg_catalog."C",
    trace_id text COLLATE pg_catalog."C",
    replay_of text COLLATE pg_catalog."C",
    dlq_code text COLLATE pg_catalog."C",
    retry json,
    metadata json,
    last_failure json,
    history json,
    payload json,
    payload_bytes bytea,
    progress json,
    progress_bytes bytea,
    output json,
    output_bytes bytea,
    concurrency_key text COLLATE pg_catalog."C",
    log json,
    trimmed_attempts integer,
    partition_queue integer,
    "position" bigint,
    key_hash bigint,
    resolved_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
    sequence text COLLATE pg_catalog."C",
    CONSTRAINT archive_state_check CHECK ((state = ANY (ARRAY['completed'::text, 'cancelled'::text, 'dlq'::text])))
);
CREATE TABLE holdfast.archive_d20244 (
    seq bigint NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    run_at bigint NOT NULL,
    lease_epoch bigint NOT NULL,
    finished_at bigint NOT NULL,
    deadline_at bigint,
    timeout_ms bigint,
    keep_result_ms bigint,
    started_at bigint,
    keep_until bigint,
    output_until bigint,
    duration_ms double precision,
    expiry_day integer NOT NULL,
    namespace_id integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    token text COLLATE pg_catalog."C",
    worker_id text COLLATE pg_catalog."C",
    idempotency_key text COLLATE pg_catalog."C",
    trace_id text COLLATE pg_catalog."C",
    replay_of text COLLATE pg_catalog."C",
    dlq_code text COLLATE pg_catalog."C",
    retry json,
    metadata json,
    last_failure json,
    history json,
    payload json,
    payload_bytes bytea,
    progress json,
    progress_bytes bytea,
    output json,
    output_bytes bytea,
    concurrency_key text COLLATE pg_catalog."C",
    log json,
    trimmed_attempts integer,
    partition_queue integer,
    "position" bigint,
    key_hash bigint,
    resolved_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
    sequence text COLLATE pg_catalog."C",
    CONSTRAINT archive_state_check CHECK ((state = ANY (ARRAY['completed'::text, 'cancelled'::text, 'dlq'::text])))
);
CREATE TABLE holdfast.archive_d20245 (
    seq bigint NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    run_at bigint NOT NULL,
    lease_epoch bigint NOT NULL,
    finished_at bigint NOT NULL,
    deadline_at bigint,
    timeout_ms bigint,
    keep_result_ms bigint,
    started_at bigint,
    keep_until bigint,
    output_until bigint,
    duration_ms double precision,
    expiry_day integer NOT NULL,
    namespace_id integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    token text COLLATE pg_catalog."C",
    worker_id text COLLATE pg_catalog."C",
    idempotency_key text COLLATE pg_catalog."C",
    trace_id text COLLATE pg_catalog."C",
    replay_of text COLLATE pg_catalog."C",
    dlq_code text COLLATE pg_catalog."C",
    retry json,
    metadata json,
    last_failure json,
    history json,
    payload json,
    payload_bytes bytea,
    progress json,
    progress_bytes bytea,
    output json,
    output_bytes bytea,
    concurrency_key text COLLATE pg_catalog."C",
    log json,
    trimmed_attempts integer,
    partition_queue integer,
    "position" bigint,
    key_hash bigint,
    resolved_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
    sequence text COLLATE pg_catalog."C",
    CONSTRAINT archive_state_check CHECK ((state = ANY (ARRAY['completed'::text, 'cancelled'::text, 'dlq'::text])))
);
CREATE TABLE holdfast.archive_d20246 (
    seq bigint NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    run_at bigint NOT NULL,
    lease_epoch bigint NOT NULL,
    finished_at bigint NOT NULL,
    deadline_at bigint,
    timeout_ms bigint,
    keep_result_ms bigint,
    started_at bigint,
    keep_until bigint,
    output_until bigint,
    duration_ms double precision,
    expiry_day integer NOT NULL,
    namespace_id integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    token text COLLATE pg_catalog."C",
    worker_id text COLLATE pg_catalog."C",
    idempotency_key text COLLATE pg_catalog."C",
    trace_id text COLLATE pg_catalog."C",
    replay_of text COLLATE pg_catalog."C",
    dlq_code text COLLATE pg_catalog."C",
    retry json,
    metadata json,
    last_failure json,
    history json,
    payload json,
    payload_bytes bytea,
    progress json,
    progress_bytes bytea,
    output json,
    output_bytes bytea,
    concurrency_key text COLLATE pg_catalog."C",
    log json,
    trimmed_attempts integer,
    partition_queue integer,
    "position" bigint,
    key_hash bigint,
    resolved_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
    sequence text COLLATE pg_catalog."C",
    CONSTRAINT archive_state_check CHECK ((state = ANY (ARRAY['completed'::text, 'cancelled'::text, 'dlq'::text])))
);
CREATE TABLE holdfast.archive_d20247 (
    seq bigint NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    run_at bigint NOT NULL,
    lease_epoch bigint NOT NULL,
    finished_at bigint NOT NULL,
    deadline_at bigint,
    timeout_ms bigint,
    keep_result_ms bigint,
    started_at bigint,
    keep_until bigint,
    output_until bigint,
    duration_ms double precision,
    expiry_day integer NOT NULL,
    namespace_id integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    token text COLLATE pg_catalog."C",
    worker_id text COLLATE pg_catalog."C",
    idempotency_key text COLLATE pg_catalog."C",
    trace_id text COLLATE pg_catalog."C",
    replay_of text COLLATE pg_catalog."C",
    dlq_code text COLLATE pg_catalog."C",
    retry json,
    metadata json,
    last_failure json,
    history json,
    payload json,
    payload_bytes bytea,
    progress json,
    progress_bytes bytea,
    output json,
    output_bytes bytea,
    concurrency_key text COLLATE pg_catalog."C",
    log json,
    trimmed_attempts integer,
    partition_queue integer,
    "position" bigint,
    key_hash bigint,
    resolved_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
    sequence text COLLATE pg_catalog."C",
    CONSTRAINT archive_state_check CHECK ((state = ANY (ARRAY['completed'::text, 'cancelled'::text, 'dlq'::text])))
);
CREATE TABLE holdfast.archive_d20248 (
    seq bigint NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    run_at bigint NOT NULL,
    lease_epoch bigint NOT NULL,
    finished_at bigint NOT NULL,
    deadline_at bigint,
    timeout_ms bigint,
    keep_result_ms bigint,
    started_at bigint,
    keep_until bigint,
    output_until bigint,
    duration_ms double precision,
    expiry_day integer NOT NULL,
    namespace_id integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    token text COLLATE pg_catalog."C",
    worker_id text COLLATE pg_catalog."C",
    idempotency_key text COLLATE pg_catalog."C",
    trace_id text COLLATE pg_catalog."C",
    replay_of text COLLATE pg_catalog."C",
    dlq_code text COLLATE pg_catalog."C",
    retry json,
    metadata json,
    last_failure json,
    history json,
    payload json,
    payload_bytes bytea,
    progress json,
    progress_bytes bytea,
    output json,
    output_bytes bytea,
    concurrency_key text COLLATE pg_catalog."C",
    log json,
    trimmed_attempts integer,
    partition_queue integer,
    "position" bigint,
    key_hash bigint,
    resolved_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
    sequence text COLLATE pg_catalog."C",
    CONSTRAINT archive_state_check CHECK ((state = ANY (ARRAY['completed'::text, 'cancelled'::text, 'dlq'::text])))
);
CREATE TABLE holdfast.archive_d20249 (
    seq bigint NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    run_at bigint NOT NULL,
    lease_epoch bigint NOT NULL,
    finished_at bigint NOT NULL,
    deadline_at bigint,
    timeout_ms bigint,
    keep_result_ms bigint,
    started_at bigint,
    keep_until bigint,
    output_until bigint,
    duration_ms double precision,
    expiry_day integer NOT NULL,
    namespace_id integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    token text COLLATE pg_catalog."C",
    worker_id text COLLATE pg_catalog."C",
    idempotency_key text COLLATE pg_catalog."C",
    trace_id text COLLATE pg_catalog."C",
    replay_of text COLLATE pg_catalog."C",
    dlq_code text COLLATE pg_catalog."C",
    retry json,
    metadata json,
    last_failure json,
    history json,
    payload json,
    payload_bytes bytea,
    progress json,
    progress_bytes bytea,
    output json,
    output_bytes bytea,
    concurrency_key text COLLATE pg_catalog."C",
    log json,
    trimmed_attempts integer,
    partition_queue integer,
    "position" bigint,
    key_hash bigint,
    resolved_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
    sequence text COLLATE pg_catalog."C",
    CONSTRAINT archive_state_check CHECK ((state = ANY (ARRAY['completed'::text, 'cancelled'::text, 'dlq'::text])))
);
CREATE TABLE holdfast.archive_rest (
    seq bigint NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    run_at bigint NOT NULL,
    lease_epoch bigint NOT NULL,
    finished_at bigint NOT NULL,
    deadline_at bigint,
    timeout_ms bigint,
    keep_result_ms bigint,
    started_at bigint,
    keep_until bigint,
    output_until bigint,
    duration_ms double precision,
    expiry_day integer NOT NULL,
    namespace_id integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    token text COLLATE pg_catalog."C",
    worker_id text COLLATE pg_catalog."C",
    idempotency_key text COLLATE pg_catalog."C",
    trace_id text COLLATE pg_catalog."C",
    replay_of text COLLATE pg_catalog."C",
    dlq_code text COLLATE pg_catalog."C",
    retry json,
    metadata json,
    last_failure json,
    history json,
    payload json,
    payload_bytes bytea,
    progress json,
    progress_bytes bytea,
    output json,
    output_bytes bytea,
    concurrency_key text COLLATE pg_catalog."C",
    log json,
    trimmed_attempts integer,
    partition_queue integer,
    "position" bigint,
    key_hash bigint,
    resolved_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
    sequence text COLLATE pg_catalog."C",
    CONSTRAINT archive_state_check CHECK ((state = ANY (ARRAY['completed'::text, 'cancelled'::text, 'dlq'::text])))
);
CREATE TABLE holdfast.archive_undated (
    seq bigint NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    run_at bigint NOT NULL,
    lease_epoch bigint NOT NULL,
    finished_at bigint NOT NULL,
    deadline_at bigint,
    timeout_ms bigint,
    keep_result_ms bigint,
    started_at bigint,
    keep_until bigint,
    output_until bigint,
    duration_ms double precision,
    expiry_day integer NOT NULL,
    namespace_id integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    token text COLLATE pg_catalog."C",
    worker_id text COLLATE pg_catalog."C",
    idempotency_key text COLLATE pg_catalog."C",
    trace_id text COLLATE pg_catalog."C",
    replay_of text COLLATE pg_catalog."C",
    dlq_code text COLLATE pg_catalog."C",
    retry json,
    metadata json,
    last_failure json,
    history json,
    payload json,
    payload_bytes bytea,
    progress json,
    progress_bytes bytea,
    output json,
    output_bytes bytea,
    concurrency_key text COLLATE pg_catalog."C",
    log json,
    trimmed_attempts integer,
    partition_queue integer,
    "position" bigint,
    key_hash bigint,
    resolved_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
    sequence text COLLATE pg_catalog."C",
    CONSTRAINT archive_state_check CHECK ((state = ANY (ARRAY['completed'::text, 'cancelled'::text, 'dlq'::text])))
);
CREATE TABLE holdfast.attempt (
    job_seq bigint NOT NULL,
    lease_epoch bigint NOT NULL,
    started_at bigint NOT NULL,
    finished_at bigint NOT NULL,
    duration_ms double precision,
    attempt integer NOT NULL,
    outcome text NOT NULL COLLATE pg_catalog."C",
    worker_id text NOT NULL COLLATE pg_catalog."C",
    failure json
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.child (
    poll_at bigint NOT NULL,
    namespace_id integer NOT NULL,
    polls integer NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    queue text NOT NULL COLLATE pg_catalog."C",
    waits json NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.counter (
    namespace_id integer NOT NULL,
    queue text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    jobs bigint NOT NULL,
    entry uuid DEFAULT gen_random_uuid() NOT NULL
);
CREATE TABLE holdfast.deduplication (
    expires_at bigint,
    namespace_id integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    owner_id text NOT NULL COLLATE pg_catalog."C",
    follow_up_id text COLLATE pg_catalog."C",
    debounced_id text COLLATE pg_catalog."C",
    senders text
)
WITH (fillfactor='80', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.deduplication_deferred (
    seq bigint NOT NULL,
    namespace_id integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C"
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='1000');
ALTER TABLE holdfast.deduplication_deferred ALTER COLUMN seq ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME holdfast.deduplication_deferred_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE holdfast.dependency (
    namespace_id integer NOT NULL,
    notified_version integer NOT NULL,
    parent text NOT NULL COLLATE pg_catalog."C",
    child text NOT NULL COLLATE pg_catalog."C"
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.enqueue_limiter (
    namespace_id integer NOT NULL,
    queue text NOT NULL COLLATE pg_catalog."C",
    rate_limit bigint NOT NULL,
    rate_per_ms bigint NOT NULL,
    rate_debt bigint NOT NULL,
    rate_at bigint NOT NULL,
    topic boolean,
    fair boolean
);
CREATE TABLE holdfast.enqueue_receipt (
    number bigint NOT NULL,
    updated_at bigint NOT NULL,
    namespace_id integer NOT NULL,
    queue text NOT NULL COLLATE pg_catalog."C",
    sender text NOT NULL COLLATE pg_catalog."C"
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='1000');
CREATE TABLE holdfast.entity (
    updated_at bigint NOT NULL,
    namespace_id integer NOT NULL,
    queue text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    written_by text NOT NULL COLLATE pg_catalog."C",
    header text NOT NULL,
    state text,
    state_bytes bytea
)
WITH (fillfactor='70', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.event (
    event_offset bigint NOT NULL,
    at bigint NOT NULL,
    partition_id integer NOT NULL,
    type text NOT NULL COLLATE pg_catalog."C",
    key text COLLATE pg_catalog."C",
    payload text COLLATE pg_catalog."C",
    payload_bytes bytea,
    trace text
)
WITH (autovacuum_vacuum_scale_factor='0.05');
CREATE TABLE holdfast.event_waiting (
    seq bigint NOT NULL,
    at bigint NOT NULL,
    partition_id integer NOT NULL,
    type text NOT NULL COLLATE pg_catalog."C",
    key text COLLATE pg_catalog."C",
    payload text COLLATE pg_catalog."C",
    payload_bytes bytea,
    trace text
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
ALTER TABLE holdfast.event_waiting ALTER COLUMN seq ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME holdfast.event_waiting_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE holdfast.job_chunk (
    job_seq bigint NOT NULL,
    last_number bigint NOT NULL,
    is_text boolean NOT NULL,
    data bytea NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.job_emitter (
    job_seq bigint NOT NULL,
    check_at bigint NOT NULL,
    namespace_id integer NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C"
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.job_log (
    job_seq bigint NOT NULL,
    lease_epoch bigint NOT NULL,
    number integer NOT NULL,
    line text NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
ALTER TABLE holdfast.job ALTER COLUMN seq ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME holdfast.job_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE holdfast.job_signal (
    job_seq bigint NOT NULL,
    at bigint NOT NULL,
    number integer NOT NULL,
    key text NOT NULL COLLATE pg_catalog."C",
    name text COLLATE pg_catalog."C",
    value text
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.job_step (
    job_seq bigint NOT NULL,
    at bigint NOT NULL,
    number integer NOT NULL,
    head text NOT NULL,
    value text NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.namespace (
    namespace_id integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    mark uuid DEFAULT gen_random_uuid() NOT NULL,
    move_mark text,
    is_closed boolean DEFAULT false NOT NULL,
    expected_waits jsonb DEFAULT '{}'::jsonb NOT NULL
);
CREATE VIEW holdfast.jobs AS
 SELECT all_jobs.namespace,
    all_jobs.id,
    all_jobs.queue AS lane,
    all_jobs.type,
    all_jobs.state,
    all_jobs.priority,
    all_jobs.attempts,
    all_jobs.max_attempts,
    to_timestamp((((all_jobs.created_at)::numeric / 1000.0))::double precision) AS created_at,
        CASE
            WHEN (all_jobs.run_at >= constants.start_of_year_1_ms) THEN to_timestamp((((all_jobs.run_at)::numeric / 1000.0))::double precision)
            ELSE NULL::timestamp with time zone
        END AS run_at,
    to_timestamp((((all_jobs.started_at)::numeric / 1000.0))::double precision) AS started_at,
    to_timestamp((((all_jobs.finished_at)::numeric / 1000.0))::double precision) AS finished_at,
    to_timestamp((((all_jobs.lease_expires_at)::numeric / 1000.0))::double precision) AS lease_expires_at,
        CASE
            WHEN (all_jobs.deadline_at >= constants.start_of_year_1_ms) THEN to_timestamp((((all_jobs.deadline_at)::numeric / 1000.0))::double precision)
            ELSE NULL::timestamp with time zone
        END AS deadline_at,
    all_jobs.worker_id,
    all_jobs.idempotency_key,
    all_jobs.trace_id,
    all_jobs.replay_of,
    all_jobs.cancel_requested,
    all_jobs.dlq_code,
        CASE
            WHEN ((all_jobs.metadata)::text !~ constants.unreadable_escape) THEN all_jobs.metadata
            ELSE NULL::json
        END AS metadata,
        CASE
            WHEN ((all_jobs.last_failure)::text !~ constants.unreadable_escape) THEN all_jobs.last_failure
            ELSE NULL::json
        END AS last_failure,
        CASE
            WHEN ((all_jobs.payload)::text !~ constants.unreadable_escape) THEN all_jobs.payload
            ELSE NULL::json
        END AS payload,
        CASE
            WHEN ((all_jobs.progress)::text !~ constants.unreadable_escape) THEN all_jobs.progress
            ELSE NULL::json
        END AS progress,
        CASE
            WHEN ((all_jobs.output)::text !~ constants.unreadable_escape) THEN all_jobs.output
            ELSE NULL::json
        END AS output
   FROM (( SELECT '-62135596800000'::bigint AS start_of_year_1_ms,
            ('(?<!\\)(?:\\\\)*'::text || '\\u(?:0000|d[89a-f])'::text) AS unreadable_escape) constants
     CROSS JOIN ( SELECT namespace.name AS namespace,
            job.id,
            job.queue,
            job.type,
            job.state,
            job.priority,
            job.attempts,
            job.max_attempts,
            job.created_at,
            job.run_at,
            job.started_at,
            NULL::bigint AS finished_at,
            job.lease_expires_at,
            job.deadline_at,
            job.worker_id,
            job.idempotency_key,
            job.trace_id,
            job.replay_of,
            job.cancel_requested,
            NULL::text AS dlq_code,
            job.metadata,
            job.last_failure,
            job.payload,
            job.progress,
            NULL::json AS output
           FROM (holdfast.job
             JOIN holdfast.namespace ON ((namespace.namespace_id = job.namespace_id)))
        UNION ALL
         SELECT namespace.name AS namespace,
            archive.id,
            archive.queue,
            archive.type,
            archive.state,
            archive.priority,
            archive.attempts,
            archive.max_attempts,
            archive.created_at,
            archive.run_at,
            archive.started_at,
            archive.finished_at,
            NULL::bigint AS lease_expires_at,
            archive.deadline_at,
            archive.worker_id,
            archive.idempotency_key,
            archive.trace_id,
            archive.replay_of,
            archive.cancel_requested,
            archive.dlq_code,
            archive.metadata,
            archive.last_failure,
            archive.payload,
            archive.progress,
            archive.output
           FROM (holdfast.archive
             JOIN holdfast.namespace ON ((namespace.namespace_id = archive.namespace_id)))) all_jobs);
CREATE TABLE holdfast.key (
    namespace_id integer NOT NULL,
    queue text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    id text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE holdfast.key_hint (
    seq bigint NOT NULL,
    namespace_id integer NOT NULL,
    queue text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C"
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000', autovacuum_vacuum_cost_delay='0');
CREATE TABLE holdfast.limit_waiter (
    namespace_id integer NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    entry text NOT NULL COLLATE pg_catalog."C"
);
CREATE UNLOGGED TABLE holdfast.member (
    namespace_id integer NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    changed_at bigint NOT NULL,
    expires_at bigint NOT NULL,
    record text NOT NULL
)
WITH (fillfactor='50');
CREATE TABLE holdfast.migration (
    version integer NOT NULL,
    name text NOT NULL,
    checksum text NOT NULL,
    breaking boolean NOT NULL,
    applied_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE holdfast.named_limit (
    namespace_id integer NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    expires_at bigint NOT NULL,
    state text NOT NULL
)
WITH (fillfactor='50');
ALTER TABLE holdfast.namespace ALTER COLUMN namespace_id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME holdfast.namespace_namespace_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE holdfast.parent (
    seq bigint,
    finished_at bigint,
    keep_until bigint,
    output_until bigint,
    check_at bigint,
    namespace_id integer NOT NULL,
    outcome_version integer DEFAULT 0 NOT NULL,
    checks integer DEFAULT 0 NOT NULL,
    is_notifying boolean DEFAULT false NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    queue text COLLATE pg_catalog."C",
    state text COLLATE pg_catalog."C"
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.publish_receipt (
    at bigint NOT NULL,
    namespace_id integer NOT NULL,
    stream_id integer NOT NULL,
    nonce text NOT NULL COLLATE pg_catalog."C",
    first_offsets text NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.retention_owner (
    namespace_id integer NOT NULL,
    queue text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    cancelled_ms bigint,
    is_cancelled_set boolean NOT NULL,
    dead_ms bigint,
    expires_at bigint NOT NULL
);
CREATE TABLE holdfast.schedule (
    namespace_id integer NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    revision text NOT NULL COLLATE pg_catalog."C",
    check_at bigint,
    body text NOT NULL
);
CREATE TABLE holdfast.sequence (
    head_seq bigint,
    namespace_id integer NOT NULL,
    queue text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    held_by text COLLATE pg_catalog."C"
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.sequence_deferred (
    seq bigint NOT NULL,
    namespace_id integer NOT NULL,
    queue text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C"
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0');
ALTER TABLE holdfast.sequence_deferred ALTER COLUMN seq ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME holdfast.sequence_deferred_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE holdfast.series (
    every_ms bigint NOT NULL,
    at bigint NOT NULL,
    namespace_id integer NOT NULL,
    queue text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    numbers bigint[] NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.stream (
    keep_ms bigint,
    keep_events bigint,
    namespace_id integer NOT NULL,
    stream_id integer NOT NULL,
    partitions integer NOT NULL,
    stream text NOT NULL COLLATE pg_catalog."C",
    is_feed_enabled boolean,
    has_all_changes boolean
);
CREATE TABLE holdfast.stream_group (
    acked_offset bigint NOT NULL,
    epoch bigint NOT NULL,
    lease_expires_at bigint NOT NULL,
    namespace_id integer NOT NULL,
    stream_id integer NOT NULL,
    partition integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    holder text,
    crash_record text
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.stream_partition (
    first bigint DEFAULT 1 NOT NULL,
    last bigint DEFAULT 0 NOT NULL,
    namespace_id integer NOT NULL,
    stream_id integer NOT NULL,
    partition integer NOT NULL,
    partition_id integer NOT NULL
)
WITH (fillfactor='20', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
ALTER TABLE holdfast.stream_partition ALTER COLUMN partition_id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME holdfast.stream_partition_partition_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
ALTER TABLE holdfast.stream ALTER COLUMN stream_id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME holdfast.stream_stream_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE UNLOGGED TABLE holdfast.task_lock (
    namespace_id integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    holder text NOT NULL COLLATE pg_catalog."C",
    expires_at bigint NOT NULL
)
WITH (fillfactor='50');
CREATE TABLE holdfast.throttle (
    namespace_id integer NOT NULL,
    queue text NOT NULL COLLATE pg_catalog."C",
    reason text NOT NULL COLLATE pg_catalog."C",
    count bigint NOT NULL,
    first_at bigint NOT NULL,
    last_at bigint NOT NULL
);
CREATE TABLE holdfast.unknown_type (
    namespace_id integer NOT NULL,
    queue text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    since bigint NOT NULL,
    reported_at bigint NOT NULL
);
CREATE UNLOGGED TABLE holdfast.worker (
    namespace_id integer NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    heartbeat_at bigint NOT NULL,
    info json NOT NULL
)
WITH (fillfactor='50');
ALTER TABLE ONLY holdfast.archive ATTACH PARTITION holdfast.archive_d20240 FOR VALUES FROM (20240) TO (20241);
ALTER TABLE ONLY holdfast.archive ATTACH PARTITION holdfast.archive_d20241 FOR VALUES FROM (20241) TO (20242);
ALTER TABLE ONLY holdfast.archive ATTACH PARTITION holdfast.archive_d20242 FOR VALUES FROM (20242) TO (20243);
ALTER TABLE ONLY holdfast.archive ATTACH PARTITION holdfast.archive_d20243 FOR VALUES FROM (20243) TO (20244);
ALTER TABLE ONLY holdfast.archive ATTACH PARTITION holdfast.archive_d20244 FOR VALUES FROM (20244) TO (20245);
ALTER TABLE ONLY holdfast.archive ATTACH PARTITION holdfast.archive_d20245 FOR VALUES FROM (20245) TO (20246);
ALTER TABLE ONLY holdfast.archive ATTACH PARTITION holdfast.archive_d20246 FOR VALUES FROM (20246) TO (20247);
ALTER TABLE ONLY holdfast.archive ATTACH PARTITION holdfast.archive_d20247 FOR VALUES FROM (20247) TO (20248);
ALTER TABLE ONLY holdfast.archive ATTACH PARTITION holdfast.archive_d20248 FOR VALUES FROM (20248) TO (20249);
ALTER TABLE ONLY holdfast.archive ATTACH PARTITION holdfast.archive_d20249 FOR VALUES FROM (20249) TO (20250);
ALTER TABLE ONLY holdfast.archive ATTACH PARTITION holdfast.archive_rest DEFAULT;
ALTER TABLE ONLY holdfast.archive ATTACH PARTITION holdfast.archive_undated FOR VALUES FROM ('-1') TO (0);
INSERT INTO holdfast.archive_d20243 VALUES
	(28, 1748779235625, 1748779235761, 1748779235625, 1748779235752141, 1748779235761, NULL, NULL, NULL, 1748779235752, 1749038435761, NULL, 0.12102699999991273, 20243, 2, 0, 1, 7, 0, 3, false, false, 'brief/01JWNNTY97069F8VHACPTYHPAK', 'brief', 'completed', 'act', '1748779235752141:first-worker:b3c487329fd745c062515999.0', 'first-worker', 'brief', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.archive_rest VALUES
	(247, 1748779245593, 1748779245617, 1748779245593, 0, 1748779245617, NULL, NULL, NULL, NULL, 2064139245617, NULL, NULL, 23890, 9, 0, 0, 7, 0, 3, false, false, 'holdfast.events/01JWNNV80J3CF0NQPM587MGZTM', 'holdfast.events', 'cancelled', '$event', NULL, NULL, 'paid/sent', NULL, NULL, NULL, NULL, '{"keepMs":315360000000}', NULL, NULL, NULL, '\x81a26174d40230', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.archive_undated VALUES
	(24, 1748779235604, 1748779235617, 1748779235604, 0, 1748779235617, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNNTY8K2ZZYGNGR260PY8RM', 'acts', 'cancelled', 'act', NULL, NULL, 'cancelled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(23, 1748779235603, 1748779235701, 1748779235603, 0, 1748779235701, 1748779235600, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNNTY8J6Z17FYWJR5345MN7', 'acts', 'dlq', 'act', NULL, NULL, NULL, NULL, NULL, 'DEADLINE_EXCEEDED', NULL, NULL, '{"code":"DEADLINE_EXCEEDED","message":"the deadline passed while the job was waiting to start or resume"}', NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1748779235556, 1748779235732, 1748779235556, 1748779235703134, 1748779235732, NULL, NULL, NULL, 1748779235703, NULL, NULL, 11.46902399999999, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTY7053AGH1WVDNPDQRXX', 'values', 'completed', 'echo', '1748779235703134:first-worker:e7e36054f9f2e8818e5517b7.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, '[{"line": "{\"at\":1748779235713,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"text\":\"é 漢字 👩‍🚀\",\"list\":[1,2.5,true,false,null],\"empty\":{},\"none\":[]}}}", "number": 1, "lease_epoch": 1748779235703134}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 1748779235568, 1748779235732, 1748779235568, 1748779235703134, 1748779235732, NULL, NULL, NULL, 1748779235703, NULL, NULL, 7.591319999999996, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTY75AKT2JDSSA63SA450', 'values', 'completed', 'echo', '1748779235703134:first-worker:e7e36054f9f2e8818e5517b7.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, NULL, '"plain text"', NULL, '"plain text"', NULL, '"plain text"', NULL, NULL, '[{"line": "{\"at\":1748779235715,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"plain text\"}}", "number": 1, "lease_epoch": 1748779235703134}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 1748779235570, 1748779235732, 1748779235570, 1748779235703134, 1748779235732, NULL, NULL, NULL, 1748779235703, NULL, NULL, 7.554421000000048, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTY7H5AC27WKASPNCZK5E', 'values', 'completed', 'echo', '1748779235703134:first-worker:e7e36054f9f2e8818e5517b7.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, NULL, '""', NULL, '""', NULL, '""', NULL, NULL, '[{"line": "{\"at\":1748779235715,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"\"}}", "number": 1, "lease_epoch": 1748779235703134}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 1748779235572, 1748779235732, 1748779235572, 1748779235703134, 1748779235732, NULL, NULL, NULL, 1748779235703, NULL, NULL, 7.380824999999959, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTY7K30V46PDPD3V0Q7B5', 'values', 'completed', 'echo', '1748779235703134:first-worker:e7e36054f9f2e8818e5517b7.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, NULL, 'null', NULL, 'null', NULL, 'null', NULL, NULL, '[{"line": "{\"at\":1748779235715,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":null}}", "number": 1, "lease_epoch": 1748779235703134}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(6, 1748779235573, 1748779235732, 1748779235573, 1748779235703134, 1748779235732, NULL, NULL, NULL, 1748779235703, NULL, NULL, 7.264607000000069, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTY7MCWVJATH213ZKBPBH', 'values', 'completed', 'echo', '1748779235703134:first-worker:e7e36054f9f2e8818e5517b7.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, NULL, '\x', NULL, '\x', NULL, '\x', NULL, '[{"line": "{\"at\":1748779235715,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{}}", "number": 1, "lease_epoch": 1748779235703134}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(7, 1748779235576, 1748779235732, 1748779235576, 1748779235703134, 1748779235732, NULL, NULL, NULL, 1748779235703, NULL, NULL, 7.241533000000004, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTY7NCZD31CJD443AE6FY', 'values', 'completed', 'echo', '1748779235703134:first-worker:e7e36054f9f2e8818e5517b7.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '[{"line": "{\"at\":1748779235716,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"2024-02-29T12:34:56.789Z\"}}", "number": 1, "lease_epoch": 1748779235703134}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(25, 1748779235620, 1748779235744, 1748779235620, 1748779235732091, 1748779235744, NULL, NULL, NULL, 1748779235732, NULL, NULL, 0.2423149999999623, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTY934GMHYWVBJ81CK7VR', 'acts', 'completed', 'act', '1748779235732091:first-worker:d2d08886e3dbe5e42636ada1.4', 'first-worker', 'completed', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(26, 1748779235621, 1748779235744, 1748779235621, 1748779235732091, 1748779235744, NULL, NULL, 3600000, 1748779235732, NULL, 1748782835744, 0.04684799999995448, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTY944VAA1MTQM802D0WF', 'acts', 'completed', 'act', '1748779235732091:first-worker:d2d08886e3dbe5e42636ada1.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(8, 1748779235577, 1748779235761, 1748779235577, 1748779235752141, 1748779235761, NULL, NULL, NULL, 1748779235752, NULL, NULL, 3.913451000000009, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTY7R8AQ1WBVXVHMQZ5X5', 'values', 'completed', 'echo', '1748779235752141:first-worker:b3c487329fd745c062515999.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '[{"line": "{\"at\":1748779235756,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[\"1208925819614629174706176\",\"-1\",\"0\"]}}", "number": 1, "lease_epoch": 1748779235752141}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9, 1748779235579, 1748779235761, 1748779235579, 1748779235752141, 1748779235761, NULL, NULL, NULL, 1748779235752, NULL, NULL, 3.4734260000000177, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTY7TDDF9JJDBCNXGEVP7', 'values', 'completed', 'echo', '1748779235752141:first-worker:b3c487329fd745c062515999.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '[{"line": "{\"at\":1748779235756,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[4 bytes]\"}}", "number": 1, "lease_epoch": 1748779235752141}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(10, 1748779235580, 1748779235761, 1748779235580, 1748779235752141, 1748779235761, NULL, NULL, NULL, 1748779235752, NULL, NULL, 3.242081999999982, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTY7W3GPQ9HCW75YXYN30', 'values', 'completed', 'echo', '1748779235752141:first-worker:b3c487329fd745c062515999.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '[{"line": "{\"at\":1748779235757,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[13 bytes]\"}}", "number": 1, "lease_epoch": 1748779235752141}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(11, 1748779235582, 1748779235761, 1748779235582, 1748779235752141, 1748779235761, NULL, NULL, NULL, 1748779235752, NULL, NULL, 2.9698609999999235, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTY7XEPZTQVE2VP248FD2', 'values', 'completed', 'echo', '1748779235752141:first-worker:b3c487329fd745c062515999.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '[{"line": "{\"at\":1748779235757,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[0,\"NaN\",\"Infinity\",\"-Infinity\"]}}", "number": 1, "lease_epoch": 1748779235752141}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(12, 1748779235583, 1748779235761, 1748779235583, 1748779235752141, 1748779235761, NULL, NULL, NULL, 1748779235752, NULL, NULL, 2.6688759999999547, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTY7Y8PJDXKFWP0KWX50P', 'values', 'completed', 'echo', '1748779235752141:first-worker:b3c487329fd745c062515999.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '[{"line": "{\"at\":1748779235757,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"in\":[null,null]}}}", "number": 1, "lease_epoch": 1748779235752141}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(113, 1748779239299, 1748779239955, 1748779239299, 1748779239932226, 1748779239955, NULL, NULL, NULL, 1748779239932, NULL, NULL, 0.06849899999997433, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNV1W22YBH3JN8WM1G1VKK', 'bulk', 'completed', 'quick', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.1', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '1', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(114, 1748779239300, 1748779239955, 1748779239300, 1748779239932226, 1748779239955, NULL, NULL, NULL, 1748779239932, NULL, NULL, 0.034936000000016065, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNV1W4B0XZ79DTT5V4DG03', 'bulk', 'completed', 'quick', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.2', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2', NULL, NULL, NULL, '2', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(115, 1748779239301, 1748779239955, 1748779239301, 1748779239932226, 1748779239955, NULL, NULL, NULL, 1748779239932, NULL, NULL, 0.12227900000004865, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNV1W56G3PRX5RV0Y3TR95', 'bulk', 'completed', 'quick', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.3', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '3', NULL, NULL, NULL, '3', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(165, 1748779240836, 1748779240883, 1748779240836, 0, 1748779240883, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 6, 0, 0, 7, 0, 3, false, false, 'transfers/01JWNNV3BZEFPD95KV1FXFVYB7', 'transfers', 'cancelled', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"suspended cancelled"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'suspended'),
	(13, 1748779235584, 1748779235774, 1748779235584, 1748779235761622, 1748779235774, NULL, NULL, NULL, 1748779235761, NULL, NULL, 7.00613199999998, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTY80C32MZV7PYY21RPB2', 'values', 'completed', 'echo', '1748779235761622:first-worker:3f57ec44ee1f9ff97256e794.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, NULL, '[{"lease_epoch" : 1748779235761622, "number" : 1, "line" : "{\"at\":1748779235763,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"before\\u0000after\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(14, 1748779235586, 1748779235774, 1748779235586, 1748779235761622, 1748779235774, NULL, NULL, NULL, 1748779235761, NULL, NULL, 6.8955949999999575, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTY8143QWG5JX0XMVXKFR', 'values', 'completed', 'echo', '1748779235761622:first-worker:3f57ec44ee1f9ff97256e794.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, NULL, '[{"lease_epoch" : 1748779235761622, "number" : 1, "line" : "{\"at\":1748779235764,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"half � a pair\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(15, 1748779235587, 1748779235774, 1748779235587, 1748779235761622, 1748779235774, NULL, NULL, NULL, 1748779235761, NULL, NULL, 6.85483899999997, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTY828M26FA6A126V2GXP', 'values', 'completed', 'echo', '1748779235761622:first-worker:3f57ec44ee1f9ff97256e794.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '[{"lease_epoch" : 1748779235761622, "number" : 1, "line" : "{\"at\":1748779235764,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"nul\":\"before\\u0000after\",\"surrogate\":\"half � a pair\",\"emoji\":\"👩‍🚀\"}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(16, 1748779235589, 1748779235774, 1748779235589, 1748779235761622, 1748779235774, NULL, NULL, NULL, 1748779235761, NULL, NULL, 6.60130300000003, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTY84270H6BMSDG9ZVB1P', 'values', 'completed', 'echo', '1748779235761622:first-worker:3f57ec44ee1f9ff97256e794.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '[{"lease_epoch" : 1748779235761622, "number" : 1, "line" : "{\"at\":1748779235764,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"integers\":[127,128,-128,-129,255,256,-256,-257,32767,32768,-32768,-32769,65535,65536,-65536,-65537,2147483647,2147483648,-2147483648,-2147483649,4294967295,4294967296,-4294967296,-4294967297,4503599627370495,4503599627370496,-4503599627370496,-4503599627370497],\"fractions\":[0.5,0.1,1e-300,-1.5],\"flags\":[true,false,null]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(17, 1748779235592, 1748779235774, 1748779235592, 1748779235761622, 1748779235774, NULL, NULL, NULL, 1748779235761, NULL, NULL, 6.343018000000029, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTY86ATE0AN4HNTHJ7857', 'values', 'completed', 'echo', '1748779235761622:first-worker:3f57ec44ee1f9ff97256e794.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '[{"lease_epoch" : 1748779235761622, "number" : 1, "line" : "{\"at\":1748779235765,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"texts\":[\"\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"],\"bytes\":[\"[0 bytes]\",\"[1 bytes]\",\"[2 bytes]\",\"[4 bytes]\",\"[8 bytes]\",\"[16 bytes]\",\"[17 bytes]\",\"[255 bytes]\",\"[256 bytes]\"],\"list\":[0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16],\"keys\":{\"key 0\":0,\"key 1\":1,\"key 2\":2,\"key 3\":3,\"key 4\":4,\"key 5\":5,\"key 6\":6,\"key 7\":7,\"key 8\":8,\"key 9\":9,\"key 10\":10,\"key 11\":11,\"key 12\":12,\"key 13\":13,\"key 14\":14,\"key 15\":15,\"key 16\":16}}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(18, 1748779235594, 1748779235774, 1748779235594, 1748779235761622, 1748779235774, NULL, NULL, NULL, 1748779235761, NULL, NULL, 5.984425999999985, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTY89C1QV04X7QF4MRZAZ', 'values', 'completed', 'echo', '1748779235761622:first-worker:3f57ec44ee1f9ff97256e794.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '[{"lease_epoch" : 1748779235761622, "number" : 1, "line" : "{\"at\":1748779235765,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"inner\":[{\"inner\":\"[array]\"}]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(20, 1748779235597, 1748779235780, 1748779235741, 1748779235772875, 1748779235780, NULL, NULL, NULL, 1748779235772, NULL, NULL, NULL, -1, 2, 0, 2, 2, 0, 3, true, false, 'acts/01JWNNTY8CF61Y23F1PRWR4SD3', 'acts', 'dlq', 'act', '1748779235772875:first-worker:7dde7f80e65bd9abd65b2560.2', 'first-worker', NULL, NULL, NULL, 'MAX_ATTEMPTS_EXCEEDED', '{"kind":"immediate","attempts":2,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}', '[{"job_seq":20,"lease_epoch":1748779235732091,"started_at":1748779235732,"finished_at":1748779235741,"duration_ms":0.14010300000006737,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}, 
 {"job_seq":20,"lease_epoch":1748779235772875,"started_at":1748779235772,"finished_at":1748779235780,"duration_ms":0.06572299999993447,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}]', '{"do":"fail"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(27, 1748779235622, 1748779235781, 1748779235622, 1748779235772875, 1748779235781, NULL, NULL, 0, 1748779235772, NULL, NULL, 0.06287800000006882, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTY965PRDGQTC873DEFA4', 'acts', 'completed', 'act', '1748779235772875:first-worker:7dde7f80e65bd9abd65b2560.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(162, 1748779240027, 1748779240072, 1748779240027, 1748779240049660, 1748779240072, NULL, NULL, NULL, 1748779240049, NULL, NULL, 0.45431200000007266, -1, 5, 0, 1, 7, 0, 3, false, false, 'unique/01JWNNV2JJCP1XS1PZS1D2V2PY', 'unique', 'completed', 'quick', '1748779240049660:unique-worker:8eb51bba34ef900ffc807e69~b.0', 'unique-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"owner"', NULL, NULL, NULL, '"owner"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"kind":"unique","key":"locked"}', NULL),
	(19, 1748779235596, 1748779235789, 1748779235778, 1748779235785225, 1748779235789, NULL, NULL, NULL, 1748779235785, NULL, NULL, 0.06940999999994801, -1, 2, 0, 3, 5, 0, 3, true, false, 'acts/01JWNNTY8B3KF0FYWHCAARQBXP', 'acts', 'completed', 'act', '1748779235785225:first-worker:fb6b4328ce40d93723df6b9f.0', 'first-worker', NULL, 'trace-1', NULL, NULL, '{"kind":"immediate","attempts":5,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}', '[{"job_seq":19,"lease_epoch":1748779235732091,"started_at":1748779235732,"finished_at":1748779235741,"duration_ms":1.2129750000000286,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 1","name":"Error","stack":"Error: failure 1","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}, 
 {"job_seq":19,"lease_epoch":1748779235772875,"started_at":1748779235772,"finished_at":1748779235778,"duration_ms":0.23019199999998818,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}]', '{"do":"failTwice"}', NULL, NULL, NULL, '"at last"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(29, 1748779235827, 1748779235870, 1748779235827, 1748779235852629, 1748779235870, NULL, NULL, NULL, 1748779235852, NULL, NULL, 0.09092999999995754, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTYFE1J5HGPW912P1ND3P', 'acts', 'completed', 'act', '1748779235852629:first-worker:db2cbdceb24c2e895a2f7883.0', 'first-worker', NULL, NULL, 'acts/01JWNNTY8D3YBBC4D6DJCWMSKX', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"replayed"}', NULL, NULL, NULL, '{"did":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(21, 1748779235600, 1748779235743, 1748779235600, 1748779235732091, 1748779235743, NULL, NULL, NULL, 1748779235732, NULL, NULL, NULL, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTY8D3YBBC4D6DJCWMSKX', 'acts', 'dlq', 'act', '1748779235732091:first-worker:d2d08886e3dbe5e42636ada1.2', 'first-worker', 'dead', NULL, NULL, 'CARD_DECLINED', NULL, NULL, '{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}', '[{"job_seq":21,"lease_epoch":1748779235732091,"started_at":1748779235732,"finished_at":1748779235743,"duration_ms":0.2659290000000283,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}}]', '{"do":"refuse"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'acts/01JWNNTYFE1J5HGPW912P1ND3P', '[{"key": ">acts/01JWNNTYFE1J5HGPW912P1ND3P"}]', NULL, NULL),
	(67, 1748779237080, 1748779237210, 1748779237080, 1748779237178038, 1748779237210, NULL, NULL, NULL, 1748779237178, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNTZPQD9YMAGTQ39J14HRR', 'default', 'dlq', 'part', '1748779237178038:first-worker:9a080aac7302d7f7c9209eba.5', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}', '[{"job_seq":67,"lease_epoch":1748779237178038,"started_at":1748779237178,"finished_at":1748779237210,"duration_ms":0.946254999999951,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(66, 1748779237079, 1748779237236, 1748779237079, 1748779237178038, 1748779237236, NULL, NULL, NULL, 1748779237178, NULL, NULL, 0.709632000000056, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNTZPPF0Z1MJ3GC3TGTR2Y', 'default', 'completed', 'part', '1748779237178038:first-worker:9a080aac7302d7f7c9209eba.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"done"', NULL, NULL, NULL, '{"name":"part","input":"done"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(70, 1748779237110, 1748779237260, 1748779237110, 0, 1748779237260, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 3, 0, 0, 7, 0, 3, false, false, 'default/01JWNNTZQ8FCJGBRZK255PA67V', 'default', 'cancelled', 'join', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNNTZPQD9YMAGTQ39J14HRR"]}}', '{"code":"PARENT_FAILED","message":"parent job default/01JWNNTZPQD9YMAGTQ39J14HRR was dead-lettered"}', NULL, 'null', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(65, 1748779237078, 1748779237262, 1748779237078, 1748779237178038, 1748779237262, NULL, NULL, NULL, 1748779237178, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNTZPNCMA388WHVF1ZXDW2', 'default', 'dlq', 'order', '1748779237178038:first-worker:9a080aac7302d7f7c9209eba.3', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}', '[{"job_seq":65,"lease_epoch":1748779237178038,"started_at":1748779237178,"finished_at":1748779237262,"duration_ms":28.154634000000044,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779237205, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":1,\"leaseEpoch\":1748779237178038}", "value" : "{\"name\":\"charge\",\"input\":\"dead\"}"}]', NULL, NULL),
	(76, 1748779237958, 1748779238044, 1748779237958, 1748779238003218, 1748779238044, NULL, NULL, NULL, 1748779238003, NULL, NULL, NULL, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNV0HP4AHV1EDXH20AF00K', 'default', 'dlq', 'booking', '1748779238003218:default-worker:4d37e25d4b7ca0b2f913f91c.0', 'default-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', '{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}', '[{"job_seq":76,"lease_epoch":1748779238003218,"started_at":1748779238003,"finished_at":1748779238044,"duration_ms":1.7902589999999918,"attempt":1,"outcome":"failed","worker_id":"default-worker","failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}]', '"enqueued"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(78, 1748779238147, 1748779238217, 1748779238147, 1748779238181089, 1748779238217, NULL, NULL, NULL, 1748779238181, NULL, NULL, NULL, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNV0R07JQ4RV2RNSAMJGRH', 'default', 'dlq', 'booking', '1748779238181089:default-worker:848f8f12e4ca85e2fa661fd5.0', 'default-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', '{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}', '[{"job_seq":78,"lease_epoch":1748779238181089,"started_at":1748779238181,"finished_at":1748779238217,"duration_ms":0.29880999999988944,"attempt":1,"outcome":"failed","worker_id":"default-worker","failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}]', '"pending"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(79, 1748779238155, 1748779238251, 1748779238155, 1748779238181089, 1748779238251, NULL, NULL, NULL, 1748779238181, NULL, NULL, 0.5022320000000491, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNV0R5A0NFKCQXFC4SVBKY', 'default', 'completed', 'task', '1748779238181089:default-worker:848f8f12e4ca85e2fa661fd5.1', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"throttled"', NULL, NULL, NULL, '"throttled"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"kind":"throttle","key":"period","forMs":315360000000}', NULL),
	(84, 1748779238237, 1748779238298, 1748779238237, 1748779238273557, 1748779238298, NULL, NULL, NULL, 1748779238273, NULL, NULL, 0.681287999999995, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNV0T6K5TFVNMJ21NG0000', 'default', 'completed', 'segment', '1748779238273557:default-worker:deba9fd01d2d52d7712ef27d.0', 'default-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNV0RS4JYE9S8EG6DYZQQW"}}', NULL, NULL, '"first"', NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(105, 1748779238425, 1748779238488, 1748779238425, 1748779238455133, 1748779238488, NULL, NULL, NULL, 1748779238455, NULL, NULL, 0.09805400000004738, -1, 4, 0, 1, 7, 0, 3, false, false, 'secrets/01JWNNV10P0NHC0ZHMKZ2W9TMY', 'secrets', 'completed', 'task', '1748779238455133:secrets-worker:4e02f95dce21ecc8f55e4b8d.0', 'secrets-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b318a60a87c2053d621d3f3f87658c1090177be39512d4863b03db0c2573fcc89ebc433f175412d7fff09087198', NULL, NULL, NULL, '\xc10201026b31f22cf47c0dbdeb1c0b868de877ab0c2adb6e8b6b6121c7ff1fc8961953c18094202957265ba59743da5188aa', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(112, 1748779239298, 1748779239955, 1748779239298, 1748779239932226, 1748779239955, NULL, NULL, NULL, 1748779239932, NULL, NULL, 0.5317680000000564, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNV1W1AXNXH0YA9V9CGJ7C', 'bulk', 'completed', 'quick', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.0', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '0', NULL, NULL, NULL, '0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(173, 1748779240889, 1748779240938, 1748779240889, 1748779240920128, 1748779240938, NULL, NULL, NULL, 1748779240920, NULL, NULL, 10.353732000000036, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNV3DQ5GHHKMF7YGXTE7XJ', 'accounts', 'completed', 'account', '1748779240920128:first-worker:6a6d7214712ca2544067ae6e.0', 'first-worker', '["account/payer","opening"]', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"payer","message":"deposit","version":2}}}', NULL, NULL, '100', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/payer'),
	(174, 1748779240892, 1748779240938, 1748779240892, 1748779240920128, 1748779240938, NULL, NULL, NULL, 1748779240920, NULL, NULL, 10.06388800000002, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNV3DV50ZENYNP9256FWG3', 'accounts', 'completed', 'account', '1748779240920128:first-worker:6a6d7214712ca2544067ae6e.1', 'first-worker', '["account/closed","opening"]', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"closed","message":"deposit","version":2}}}', NULL, NULL, '100', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/closed'),
	(175, 1748779240897, 1748779240938, 1748779240897, 1748779240920128, 1748779240938, NULL, NULL, NULL, 1748779240920, NULL, NULL, 10.059038999999984, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNV3DYFFWXQQTSNB331ZTT', 'accounts', 'completed', 'account', '1748779240920128:first-worker:6a6d7214712ca2544067ae6e.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"interest","due":"1h","amount":1}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(176, 1748779240900, 1748779240959, 1748779240942, 1748779240944172, 1748779240959, NULL, NULL, NULL, 1748779240944, NULL, NULL, 5.971100999999976, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNV3E3E21EZQJ9F9PPBPTQ', 'accounts', 'completed', 'account', '1748779240944172:first-worker:652dd9ca750d5ad4457a5e48.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"interest","due":"2h","amount":2}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(177, 1748779240902, 1748779240983, 1748779240962, 1748779240964131, 1748779240983, NULL, NULL, NULL, 1748779240964, NULL, NULL, 3.2305800000000318, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNV3E5BSFER7ZCJGD5P5CF', 'accounts', 'completed', 'account', '1748779240964131:first-worker:70838c312479b9239576ac43.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"cleared","due":"1h","amount":4}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(178, 1748779240904, 1748779240996, 1748779240987, 1748779240990755, 1748779240996, NULL, NULL, NULL, 1748779240990, NULL, NULL, 2.278925000000072, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNV3E723WHQ0E3ZV17V3R2', 'accounts', 'completed', 'account', '1748779240990755:first-worker:ead64456f5513493cd8fccfe.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"unplan","version":2}}}', NULL, NULL, '"cleared"', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(179, 1748779240907, 1748779241004, 1748779240997, 1748779240998976, 1748779241004, NULL, NULL, NULL, 1748779240998, NULL, NULL, 2.0413389999999936, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNV3E98HS5NRFPDER7D5SF', 'accounts', 'completed', 'account', '1748779240998976:first-worker:ab24eed5bee68c754cbcaf6d.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"bonus","due":"3650d","amount":8}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(186, 1748779241034, 1748779241052, 1748779241034, 1748779241042481, 1748779241052, NULL, NULL, NULL, 1748779241042, NULL, NULL, 2.9253269999999247, -1, 6, 0, 1, 7, 0, 3, false, false, 'sessions/01JWNNV3J9199R8GYA3CJ3G91X', 'sessions', 'completed', 'session', '1748779241042481:first-worker:9ccd80da2467d6b8ed0fc3bd.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"abandoned","message":"open","version":1}}}', NULL, NULL, '"ada"', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'session/abandoned'),
	(190, 1748779241083, 1748779241136, 1748779241083, 1748779241118708, 1748779241136, NULL, NULL, NULL, 1748779241118, NULL, NULL, 13.62765300000001, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNV3KTFFAZMNK691T9A49F', 'orders', 'completed', 'order', '1748779241118708:first-worker:847c7b2b8c2a961766cc57c0.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"expiring","message":"xstate.init","version":1}}}', NULL, NULL, '1', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/expiring'),
	(191, 1748779241086, 1748779241136, 1748779241086, 1748779241118708, 1748779241136, NULL, NULL, NULL, 1748779241118, NULL, NULL, 13.565036000000077, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNV3KX719082QG6GXT1NCX', 'orders', 'completed', 'order', '1748779241118708:first-worker:847c7b2b8c2a961766cc57c0.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"held","message":"xstate.init","version":1}}}', NULL, NULL, '2', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/held'),
	(193, 1748779241093, 1748779241136, 1748779241093, 1748779241118708, 1748779241136, NULL, NULL, NULL, 1748779241118, NULL, NULL, 13.569133999999963, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNV3M49XVA2H6D06V2Y3MX', 'orders', 'completed', 'order', '1748779241118708:first-worker:847c7b2b8c2a961766cc57c0.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"shipping","message":"xstate.init","version":1}}}', NULL, NULL, '3', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/shipping'),
	(195, 1748779241098, 1748779241136, 1748779241098, 1748779241118708, 1748779241136, NULL, NULL, NULL, 1748779241118, NULL, NULL, 13.574012999999923, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNV3M9FH81F5P3QVTXRBQ5', 'orders', 'completed', 'order', '1748779241118708:first-worker:847c7b2b8c2a961766cc57c0.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"recalled","message":"xstate.init","version":1}}}', NULL, NULL, '4', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/recalled'),
	(197, 1748779241104, 1748779241155, 1748779241104, 1748779241141253, 1748779241155, NULL, NULL, NULL, 1748779241141, NULL, NULL, 10.14327800000001, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNV3MF9H5N3ETQQB73ZPHS', 'orders', 'completed', 'order', '1748779241141253:first-worker:e795d7173987fd90ec1d5852.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"xstate.init","version":1}}}', NULL, NULL, '5', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/reviewing'),
	(200, 1748779241110, 1748779241155, 1748779241110, 1748779241141253, 1748779241155, NULL, NULL, NULL, 1748779241141, NULL, NULL, 10.121225999999979, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNV3MN74Z97FJ1VJB502RH', 'orders', 'completed', 'order', '1748779241141253:first-worker:e795d7173987fd90ec1d5852.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"xstate.init","version":1}}}', NULL, NULL, '6', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/paying'),
	(192, 1748779241091, 1748779241155, 1748779241139, 1748779241141253, 1748779241155, NULL, NULL, NULL, 1748779241141, NULL, NULL, 10.619120000000066, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNV3M06RM6Y96YW6JVY684', 'orders', 'completed', 'order', '1748779241141253:first-worker:e795d7173987fd90ec1d5852.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"held","message":"HOLD","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"held","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/held'),
	(194, 1748779241095, 1748779241155, 1748779241139, 1748779241141253, 1748779241155, NULL, NULL, NULL, 1748779241141, NULL, NULL, 10.64207399999998, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNV3M6C42W2MPBDGZF6B5S', 'orders', 'completed', 'order', '1748779241141253:first-worker:e795d7173987fd90ec1d5852.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"shipping","message":"SHIP","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"shipping","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/shipping'),
	(196, 1748779241102, 1748779241175, 1748779241139, 1748779241160550, 1748779241175, NULL, NULL, NULL, 1748779241160, NULL, NULL, 8.965248000000088, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNV3MDA805GZ8XNPEWZ0ZV', 'orders', 'completed', 'order', '1748779241160550:first-worker:c0c6c25ed7df6205373eabbe.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"recalled","message":"SHIP","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"shipping","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/recalled'),
	(198, 1748779241106, 1748779241175, 1748779241159, 1748779241160550, 1748779241175, NULL, NULL, NULL, 1748779241160, NULL, NULL, 8.793745999999942, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNV3MHA4Y44D3SNT2K53GG', 'orders', 'completed', 'order', '1748779241160550:first-worker:c0c6c25ed7df6205373eabbe.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"REVIEW","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"reviewing","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/reviewing'),
	(199, 1748779241108, 1748779241197, 1748779241181, 1748779241183195, 1748779241197, NULL, NULL, NULL, 1748779241183, NULL, NULL, 4.578499000000079, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNV3MKC1N83ZN2R1N8T0QB', 'orders', 'completed', 'order', '1748779241183195:first-worker:a7e3da59812b75d29a15e075.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"APPROVE","version":1}}}', NULL, NULL, '{"by":"ada"}', NULL, NULL, NULL, '{"isHandled":true,"value":"reviewing","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/reviewing'),
	(180, 1748779240909, 1748779241014, 1748779241006, 1748779241007346, 1748779241014, NULL, NULL, NULL, 1748779241007, NULL, NULL, 1.998739999999998, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNV3EC9R15TWFR41HYFVV8', 'accounts', 'completed', 'account', '1748779241007346:first-worker:c8bf2ef231158832961b8556.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"fee","due":"3650d","amount":16}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(212, 1748779241232, 1748779241742, 1748779241232, 1748779241684785, 1748779241742, NULL, NULL, NULL, 1748779241684, NULL, NULL, 29.625211999999976, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNV3RF5NFMXH46ZFN4B85E', 'orders', 'completed', 'order', '1748779241684785:killed:358d112aac2d1608415fb564.2', 'killed', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"PAY","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"paying","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/paying'),
	(229, 1748779244053, 1748779244151, 1748779244053, 1748779244108860, 1748779244151, NULL, NULL, NULL, 1748779244108, NULL, NULL, NULL, -1, 8, 0, 1, 7, 0, 3, false, false, 'plain/01JWNNV6GK7DXT8C736PRM6BD2', 'plain', 'dlq', 'pay', '1748779244108860:first-worker:20da315105143e2fa1f9f779.2', 'first-worker', NULL, NULL, NULL, 'STEP_FAILED', NULL, NULL, '{"code":"STEP_FAILED","message":"the step ''charge'' failed for good: secret reason","name":"HoldfastError","stack":"HoldfastError: the step ''charge'' failed for good: secret reason","cause":{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true},"step":"charge"}', '[{"job_seq":229,"lease_epoch":1748779244108860,"started_at":1748779244108,"finished_at":1748779244151,"duration_ms":25.09104700000006,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"STEP_FAILED","message":"the step ''charge'' failed for good: secret reason","name":"HoldfastError","stack":"HoldfastError: the step ''charge'' failed for good: secret reason","cause":{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true},"step":"charge"}}]', 'null', NULL, NULL, NULL, NULL, NULL, NULL, '[{"lease_epoch" : 1748779244108860, "number" : 1, "line" : "{\"at\":1748779244118,\"level\":\"warn\",\"attempt\":1,\"msg\":\"secret line\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779244134, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"failed\",\"durationMs\":3,\"failure\":{\"code\":\"DECLINED\",\"message\":\"secret reason\",\"name\":\"PermanentError\",\"stack\":\"PermanentError: secret reason\",\"permanent\":true},\"tries\":1,\"leaseEpoch\":1748779244108860}", "value" : "\\x"}]', NULL, NULL),
	(227, 1748779244041, 1748779244184, 1748779244041, 1748779244108860, 1748779244184, NULL, NULL, NULL, 1748779244108, NULL, NULL, 21.636136999999962, -1, 8, 0, 1, 7, 0, 3, false, false, 'plain/01JWNNV6FXDF77N7T8H51D6WZ0', 'plain', 'completed', 'echo', '1748779244108860:first-worker:20da315105143e2fa1f9f779.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3836616565653562663131386566663033623863316536362f76616c7565732f363639366539313530316565303338323533333238363430222c226279746573223a313130322c22736861323536223a22687873505347584a425558664a375370457242546434615a4743342b6f51704f6c366956304b486f2b376f3d222c22666f726d223a2274657874227d', NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3836616565653562663131386566663033623863316536362f76616c7565732f386463656639346262333033663537663338346666363333222c226279746573223a313130322c22736861323536223a22687873505347584a425558664a375370457242546434615a4743342b6f51704f6c366956304b486f2b376f3d222c22666f726d223a2274657874227d', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(233, 1748779244268, 1748779244321, 1748779244268, 1748779244288583, 1748779244321, NULL, NULL, NULL, 1748779244288, NULL, NULL, NULL, -1, 8, 0, 1, 7, 0, 3, false, false, 'encrypted/01JWNNV6Q407Z68E80QCF7ZYY1', 'encrypted', 'dlq', 'pay', '1748779244288583:first-worker:b3f5f0669eb578c7d782ad2c.2', 'first-worker', NULL, NULL, NULL, 'STEP_FAILED', NULL, NULL, '{"code":"STEP_FAILED","message":"[encrypted]","step":"charge","encoded":"wQIBAmsxi1wIZxNPbJMd/A2qRe/QM/YtPglss3cDqMDCgICc2pUj0QpQxQn0lS1rRarH1OT2mg/0knI72ZpFQNeh4X2bnxLClNuxSkdOcaTmuUp2moeYHPOtbJcl4Ce1rQhTYRW30ujEYEn9XVNUq/nkFEKWUKRnZEwDA6LxpG+q2HFWwDNduRk82hMoNQnriubiy6C9MnApmh85p6FWV8mFvEK+uPSweocgWk83LfNatz+msW9gkgwat3PceKojWDcJQcRM/P/1Kco93bhoOgbreQzmOR0NERPC7uTjEuUI3xi2Q09BBULgyyQBaJdVfgKc7gXxx4Rz11e3WZ2RvhWhPu2C02Has3y4nWwOseqLxjHcIHfsvrGrFteCkAZohQLz3onJZJGQwMjoHkeUGF9uo8JgtlW901cbjKeIY8DOGnmALIFsun3sTYO1XidOPTaMWvUFGisoSrCTMywAAvwI1zEqTTRnHpkr3e3i"}', '[{"job_seq":233,"lease_epoch":1748779244288583,"started_at":1748779244288,"finished_at":1748779244321,"duration_ms":12.015739000000053,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"STEP_FAILED","message":"[encrypted]","step":"charge","encoded":"wQIBAmsxi1wIZxNPbJMd/A2qRe/QM/YtPglss3cDqMDCgICc2pUj0QpQxQn0lS1rRarH1OT2mg/0knI72ZpFQNeh4X2bnxLClNuxSkdOcaTmuUp2moeYHPOtbJcl4Ce1rQhTYRW30ujEYEn9XVNUq/nkFEKWUKRnZEwDA6LxpG+q2HFWwDNduRk82hMoNQnriubiy6C9MnApmh85p6FWV8mFvEK+uPSweocgWk83LfNatz+msW9gkgwat3PceKojWDcJQcRM/P/1Kco93bhoOgbreQzmOR0NERPC7uTjEuUI3xi2Q09BBULgyyQBaJdVfgKc7gXxx4Rz11e3WZ2RvhWhPu2C02Has3y4nWwOseqLxjHcIHfsvrGrFteCkAZohQLz3onJZJGQwMjoHkeUGF9uo8JgtlW901cbjKeIY8DOGnmALIFsun3sTYO1XidOPTaMWvUFGisoSrCTMywAAvwI1zEqTTRnHpkr3e3i"}}]', NULL, '\xc10201026b317dee3a6e926f9d8f69bd4ce9aad2668ceb07a6004cc1c153f79e07a84acbb5aa4b', NULL, NULL, NULL, NULL, NULL, '[{"lease_epoch" : 1748779244288583, "number" : 1, "line" : "{\"at\":1748779244303,\"level\":\"warn\",\"attempt\":1,\"msg\":\"[encrypted]\",\"fields\":{},\"encoded\":\"wQIBAmsxvet2geBbxPiKhnviJC71sMb5+h+LZSG4AIhnxKIwj9TR0ifA+9DtxCKBZTowkXEttYvgWIxqQ6YC7flkEJz7z5LroPQAMFIOeFOeifW2oUiAUIm2rchLCePBS1Y7drdZZuNn7cvOv8Ogc1HK\"}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779244311, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"failed\",\"durationMs\":0,\"failure\":{\"code\":\"DECLINED\",\"message\":\"[encrypted]\",\"permanent\":true},\"tries\":1,\"leaseEpoch\":1748779244288583}", "value" : "\\xc10201026b3104f16beda45b50faaa77e9bf64d429b0f3dbb30d0069b8ad73ce1d17e4ac118198955e921a4bebd4be7ed721d4a209fed64df37fad19a4820313461f8f6a54f517a12d032a113084530b117e236c326d02b740f8ebabfa7af7815c33a0aa7b384f26dabc4315dca13492b68465aaa61988f341cc91e7e0b15a474609b2c55354ce93c7792b8080fe42723b2b0db13552ff4c23982d95057478e4f4"}]', NULL, NULL),
	(231, 1748779244252, 1748779244357, 1748779244252, 1748779244288583, 1748779244357, NULL, NULL, NULL, 1748779244288, NULL, NULL, 18.738170000000082, -1, 8, 0, 1, 7, 0, 3, false, false, 'encrypted/01JWNNV6PQF5SSKX1ERCT8T9VX', 'encrypted', 'completed', 'echo', '1748779244288583:first-worker:b3f5f0669eb578c7d782ad2c.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3836616565653562663131386566663033623863316536362f76616c7565732f656338383164663134346161633630333264386435616365222c226279746573223a313130322c22736861323536223a226e75454c6e534c556f67754a7a305174473650786f4d42313675526d345a667535347055627974742b776f3d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3836616565653562663131386566663033623863316536362f76616c7565732f316166373838623562626264373664383063303430623835222c226279746573223a313130322c22736861323536223a22413273794f446b6164433444726c5736365a3169754b394675796875517a574a7249586d4a2b74777834413d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(235, 1748779244431, 1748779244483, 1748779244431, 1748779244460904, 1748779244483, NULL, NULL, NULL, 1748779244460, NULL, NULL, NULL, -1, 8, 0, 1, 7, 0, 3, false, false, 'ledger/01JWNNV6W9AAK4QA096ZJXM1NT', 'ledger', 'dlq', 'entry', '1748779244460904:first-worker:64bf26feda0e4091c421e8f8.0', 'first-worker', NULL, NULL, NULL, 'DECLINED', NULL, '{"$holdfast":{"holdsSequence":true}}', '{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true}', '[{"job_seq":235,"lease_epoch":1748779244460904,"started_at":1748779244460,"finished_at":1748779244483,"duration_ms":0.4595920000000433,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true}}]', '"declined"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account'),
	(238, 1748779244509, 1748779244541, 1748779244509, 1748779244518271, 1748779244541, NULL, NULL, NULL, 1748779244518, NULL, NULL, 10.777948000000038, -1, 8, 0, 1, 7, 0, 3, false, false, 'albums/01JWNNV6YWEFVC1Q8KM3FQ533C', 'albums', 'completed', 'album', '1748779244518271:first-worker:b3e733ba971ceecf918ca7da.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"erased","message":"add","version":1}}}', NULL, NULL, '"private"', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'album/erased'),
	(239, 1748779244512, 1748779244541, 1748779244512, 1748779244518271, 1748779244541, NULL, NULL, NULL, 1748779244518, NULL, NULL, 9.412818000000016, -1, 8, 0, 1, 7, 0, 3, false, false, 'albums/01JWNNV6YZEP4058E65ATWAQQM', 'albums', 'completed', 'album', '1748779244518271:first-worker:b3e733ba971ceecf918ca7da.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"daily","message":"$timer","version":1,"timerChange":{"name":"snapshot","set":{"due":{"spanMs":86400000},"everyMs":86400000,"type":"add"}}}}}', NULL, NULL, '"tick"', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'album/daily'),
	(237, 1748779244505, 1748779244556, 1748779244505, 1748779244518271, 1748779244556, NULL, NULL, NULL, 1748779244518, NULL, NULL, 12.595245999999975, -1, 8, 0, 1, 7, 0, 3, false, false, 'albums/01JWNNV6YN4KRASZNYJH21630V', 'albums', 'completed', 'album', '1748779244518271:first-worker:b3e733ba971ceecf918ca7da.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"large","message":"add","version":1}}}', NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3836616565653562663131386566663033623863316536362f76616c7565732f666263636161353232643037663435383366643631326330222c226279746573223a313130322c22736861323536223a22377851706148556c47327453696e6b6d6a76536d637450396c346d6e47534d5737793039563949746369303d222c22666f726d223a2274657874227d', NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'album/large'),
	(244, 1748779245357, 1748779245493, 1748779245357, 1748779245442664, 1748779245493, NULL, NULL, NULL, 1748779245442, NULL, NULL, 27.495037000000025, -1, 9, 0, 1, 7, 0, 3, false, false, 'calls/01JWNNV7S8APBZYZ383MWXJH8Y', 'calls', 'completed', 'call', '1748779245442664:first-worker:bcb5072c2bc742a2ed719c94.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"granted"', NULL, NULL, NULL, '"call granted"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779245461, "head" : "{\"name\":\"prepare\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":1,\"leaseEpoch\":1748779245442664}", "value" : "\"prepare granted\""},{"number" : 2, "at" : 1748779245473, "head" : "{\"name\":\"call\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":9,\"leaseEpoch\":1748779245442664}", "value" : "\"call granted\""}]', NULL, NULL),
	(248, 1748779245621, 1748779245629, 1748779245621, 0, 1748779245629, NULL, NULL, NULL, NULL, 1748782845629, NULL, NULL, -1, 9, 0, 0, 7, 0, 3, false, false, 'holdfast.events/01JWNNV81M3ATQY13CMC3X15W6', 'holdfast.events', 'cancelled', '$event', NULL, NULL, 'viewed/expired', NULL, NULL, NULL, NULL, '{"keepMs":3600000}', NULL, NULL, 'true', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(249, 1748779245632, 1748779245687, 1748779245632, 1748779245649145, 1748779245687, NULL, NULL, NULL, 1748779245649, NULL, NULL, 26.52765199999999, -1, 9, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNV81ZFA9Q42NKVBFWGNVJ', 'orders', 'completed', 'order', '1748779245649145:first-worker:5f261166808e36a21f51dff2.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"sent"', NULL, NULL, NULL, NULL, '\x81a26174d40230', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779245675, "head" : "{\"name\":\"~event/paid/sent\",\"kind\":\"signal\",\"outcome\":\"open\",\"durationMs\":null,\"spanMs\":315360000000,\"leaseEpoch\":1748779245649145}", "value" : "\\x"},{"number" : 2, "at" : 1748779245675, "head" : "{\"name\":\"~event/paid/sent\",\"kind\":\"signal\",\"outcome\":\"done\",\"durationMs\":1,\"leaseEpoch\":1748779245649145}", "value" : "\\x81a26174d40230"}]', NULL, NULL),
	(253, 1748779245746, 1748779245765, 1748779245746, 1748779245755893, 1748779245765, NULL, NULL, NULL, 1748779245755, NULL, NULL, NULL, -1, 9, 0, 1, 7, 0, 3, false, false, 'shipments/01JWNNV85H1ME5SQ8MQE3K8RZE', 'shipments', 'dlq', 'shipment', '1748779245755893:first-worker:36398270d168c77224eda42f.0', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","step":"ship","permanent":true}', '[{"job_seq":253,"lease_epoch":1748779245755893,"started_at":1748779245755,"finished_at":1748779245765,"duration_ms":5.262841999999978,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","step":"ship","permanent":true}}]', 'null', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"at": 1748779245760, "head": "{\"name\":\"pack\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779245755893}", "value": "\"pack\"", "number": 1}, {"at": 1748779245808, "key": ":01JWNNV86H9PQHGP4FHKC31V1R", "name": "address", "value": "\"Main Street\"", "signal": 1}, {"key": ">shipments/01JWNNV865G9EAVJN1Q7GND57Y"}]', NULL, NULL),
	(255, 1748779245872, 1748779245898, 1748779245872, 1748779245886937, 1748779245898, NULL, NULL, NULL, 1748779245886, NULL, NULL, 5.420208000000116, -1, 9, 0, 1, 10000, 0, 3, true, false, 'chats/01JWNNV89C6CDXR2F0EYPN6XVM', 'chats', 'completed', 'support', '1748779245886937:first-worker:f5b23fe8921a4402e6d30adc.0', 'first-worker', '["support/edited","write:d2ad7f8e-85cb-4b58-b173-023b97d4952a"]', NULL, NULL, NULL, '{"kind":"fixed","attempts":10000,"baseMs":2000,"capMs":2000,"jitter":0}', '{"$holdfast":{"entity":{"key":"edited","message":"write","version":1}}}', NULL, NULL, '{"turn":"d2ad7f8e-85cb-4b58-b173-023b97d4952a","version":"T1PNoYwrqgwDVLtfmj7L5e0Sq02OEbqHPC8RFhICuUU","messages":[{"id":"imported edited","role":"user","parts":[{"type":"text","text":"imported edited"}]},{"id":"kept","role":"assistant","parts":[{"type":"text","text":"kept"}]},{"id":"removed","role":"assistant","parts":[{"type":"text","text":"removed"}]}]}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'support/edited'),
	(256, 1748779245929, 1748779245963, 1748779245929, 1748779245946931, 1748779245963, NULL, NULL, NULL, 1748779245946, NULL, NULL, 5.486161000000038, -1, 9, 0, 1, 10000, 0, 3, true, false, 'chats/01JWNNV8B7BSJZFTJG0VM1Y1TS', 'chats', 'completed', 'support', '1748779245946931:first-worker:bbbf543749f6f2ef9255bc4d.0', 'first-worker', '["support/approval","write:f6603921-c02b-4a18-92af-c01192f7e935"]', NULL, NULL, NULL, '{"kind":"fixed","attempts":10000,"baseMs":2000,"capMs":2000,"jitter":0}', '{"$holdfast":{"entity":{"key":"approval","message":"write","version":1}}}', NULL, NULL, '{"turn":"f6603921-c02b-4a18-92af-c01192f7e935","version":"T1PNoYwrqgwDVLtfmj7L5e0Sq02OEbqHPC8RFhICuUU","messages":[{"id":"imported approval","role":"user","parts":[{"type":"text","text":"imported approval"}]}]}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'support/approval'),
	(257, 1748779245933, 1748779245973, 1748779245965, 1748779245968860, 1748779245973, NULL, NULL, NULL, 1748779245968, NULL, NULL, 1.5550969999999325, -1, 9, 0, 1, 7, 0, 3, false, false, 'chats/01JWNNV8BB9Q9WQVG4F8FC9D8T', 'chats', 'completed', 'support', '1748779245968860:first-worker:8e13355e0c9e7b89ad0578b9.0', 'first-worker', '["support/approval","ask:turn-1"]', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"approval","message":"ask","version":1}}}', NULL, NULL, NULL, '\x84a47475726ea67475726e2d31a76d65737361676583a26964a6526566756e64a4726f6c65a475736572a570617274739182a474797065a474657874a474657874a6526566756e64a76368616e676573c70001a26174cb427972b5da164000', NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'support/approval'),
	(258, 1748779245939, 1748779246174, 1748779245974, 1748779245976252, 1748779246174, NULL, NULL, NULL, 1748779245976, NULL, NULL, 189.63956799999983, -1, 9, 0, 1, 7, 0, 3, false, false, 'chats/01JWNNV8BF9B847M6V00CEFZ8V', 'chats', 'completed', 'support', '1748779245976252:first-worker:17ba3485c5bc1352e8de11ef.0', 'first-worker', '["support/approval","answer:turn-1"]', NULL, NULL, NULL, NULL, '{"chatTurn":"turn-1","$holdfast":{"entity":{"key":"approval","message":"answer","version":1}}}', NULL, NULL, '{"turn":"turn-1","body":{},"user":"ada"}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779246013, "head" : "{\"name\":\"model:bd851ada1e\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":5,\"leaseEpoch\":1748779245976252}", "value" : "{\"digest\":\"b89aecb51d\",\"parts\":[{\"type\":\"tool-call\",\"toolCallId\":\"call-1\",\"toolName\":\"refund\",\"input\":\"{\\\"order\\\":7}\"},{\"type\":\"finish\",\"finishReason\":{\"unified\":\"tool-calls\",\"raw\":\"tool-calls\"},\"usage\":{\"inputTokens\":{\"total\":3},\"outputTokens\":{\"total\":5}}}]}"},{"number" : 2, "at" : 1748779246031, "head" : "{\"name\":\"tool:refund:call-1:request\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":2,\"leaseEpoch\":1748779245976252}", "value" : "{\"type\":\"user-approval\",\"deadline\":2064139246023}"}]', NULL, 'support/approval'),
	(262, 1748779246223, 1748779246244, 1748779246223, 1748779246228389, 1748779246244, NULL, NULL, NULL, 1748779246228, NULL, NULL, 7.190537999999833, -1, 9, 0, 1, 7, 0, 3, false, false, 'ranked/01JWNNV8MF8CKMETKH2EE63YTG', 'ranked', 'completed', 'record', '1748779246228389:first-worker:60624afd76dd07deac5003d4.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"first"', NULL, '"progress first"', NULL, '"output first"', NULL, NULL, '[{"lease_epoch" : 1748779246228389, "number" : 1, "line" : "{\"at\":1748779246236,\"level\":\"info\",\"attempt\":1,\"msg\":\"first\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779246232, "head" : "{\"name\":\"step\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779246228389}", "value" : "\"step first\""}]', NULL, NULL),
	(261, 1748779246222, 1748779246286, 1748779246274, 1748779246279290, 1748779246286, NULL, NULL, NULL, 1748779246279, NULL, NULL, 2.4276240000001508, -1, 9, 0, 1, 7, 0, 3, false, false, 'ranked/01JWNNV8ME2BNJTY3CTD14VSMM', 'ranked', 'completed', 'record', '1748779246279290:first-worker:86e2be457ba54accf473e433.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"last"', NULL, '"progress last"', NULL, '"output last"', NULL, NULL, '[{"lease_epoch" : 1748779246279290, "number" : 1, "line" : "{\"at\":1748779246283,\"level\":\"info\",\"attempt\":1,\"msg\":\"last\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779246282, "head" : "{\"name\":\"step\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779246279290}", "value" : "\"step last\""}]', NULL, NULL),
	(263, 1748779246295, 1748779246318, 1748779246295, 1748779246302418, 1748779246318, NULL, NULL, NULL, 1748779246302, NULL, NULL, 2.3218359999998484, -1, 9, 0, 1, 7, 0, 3, false, false, 'records/01JWNNV8PNCNY100E94W1JBTHE', 'records', 'completed', 'record', '1748779246302418:first-worker:1a1b505e4d7b04a5da5d0091.0', 'first-worker', 'completed', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"completed..................................................................................................................................................................................................................................................................................................."', NULL, '"progress completed..................................................................................................................................................................................................................................................................................................."', NULL, '"output completed..................................................................................................................................................................................................................................................................................................."', NULL, NULL, '[{"lease_epoch" : 1748779246302418, "number" : 1, "line" : "{\"at\":1748779246306,\"level\":\"info\",\"attempt\":1,\"msg\":\"completed...........\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779246306, "head" : "{\"name\":\"step\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779246302418}", "value" : "\"step completed...................................................................................................................................................................................................................................................................................................\""}]', NULL, NULL),
	(264, 1748779246298, 1748779246329, 1748779246298, 1748779246319600, 1748779246329, NULL, NULL, NULL, 1748779246319, NULL, NULL, NULL, -1, 9, 0, 1, 7, 0, 3, false, false, 'records/01JWNNV8PR1Y9BV22F999DFKY5', 'records', 'dlq', 'record', '1748779246319600:first-worker:dc1af041d24d988bdff7e115~s.0', 'first-worker', 'failed', NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"failed","name":"PermanentError","stack":"PermanentError: failed","permanent":true}', '[{"job_seq":264,"lease_epoch":1748779246319600,"started_at":1748779246319,"finished_at":1748779246329,"duration_ms":2.0722769999999855,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"failed","name":"PermanentError","stack":"PermanentError: failed","permanent":true}}]', '"failed......................................................................................................................................................................................................................................................................................................"', NULL, '"progress failed......................................................................................................................................................................................................................................................................................................"', NULL, NULL, NULL, NULL, '[{"lease_epoch" : 1748779246319600, "number" : 1, "line" : "{\"at\":1748779246322,\"level\":\"info\",\"attempt\":1,\"msg\":\"failed..............\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779246321, "head" : "{\"name\":\"step\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779246319600}", "value" : "\"step failed......................................................................................................................................................................................................................................................................................................\""}]', NULL, NULL),
	(268, 1748779247075, 1748779247090, 1748779247075, 1748779247081558, 1748779247090, NULL, NULL, NULL, 1748779247081, NULL, NULL, NULL, -1, 10, 0, 1, 7, 0, 3, false, false, 'repairs/01JWNNV9F3DMZ7JE9XX6JY2XXS', 'repairs', 'dlq', 'task', '1748779247081558:first-worker:af28fd8c6bf4aa1766117b11.0', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}', '[{"job_seq":268,"lease_epoch":1748779247081558,"started_at":1748779247081,"finished_at":1748779247090,"duration_ms":1.025845000000004,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}}]', '"open"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(269, 1748779247110, 1748779247118, 1748779247110, 1748779247116334, 1748779247118, NULL, NULL, NULL, 1748779247116, NULL, NULL, NULL, -1, 10, 0, 1, 7, 0, 3, false, false, 'repairs/01JWNNV9G520V5F2T1J5Q4NDPF', 'repairs', 'dlq', 'task', '1748779247116334:first-worker:161264079ef0bbb7e6370a4a.0', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}', '[{"job_seq":269,"lease_epoch":1748779247116334,"started_at":1748779247116,"finished_at":1748779247118,"duration_ms":0.19025699999997414,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}}]', '"replayed"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"key": ">repairs/01JWNNV9MY4JZNKH4CJR3MEFBQ"}]', NULL, NULL),
	(272, 1748779247178, 1748779247198, 1748779247178, 1748779247186602, 1748779247198, NULL, NULL, NULL, 1748779247186, NULL, NULL, NULL, -1, 10, 0, 1, 7, 0, 3, false, false, 'repairs/01JWNNV9HRXBHPH2TT79N3F000', 'repairs', 'dlq', 'task', '1748779247186602:first-worker:9bc51be886df7169993c539a.0', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, '{"$holdfast":{"invokedBy":"repairs/01JWNNV9H60WFVQ57YYMY8GZQZ"}}', '{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}', '[{"job_seq":272,"lease_epoch":1748779247186602,"started_at":1748779247186,"finished_at":1748779247198,"duration_ms":1.034159999999929,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}}]', '"restarted"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"key": ">caller"}]', NULL, NULL),
	(270, 1748779247125, 1748779247135, 1748779247125, 1748779247131657, 1748779247135, NULL, NULL, NULL, 1748779247131, NULL, NULL, NULL, -1, 10, 0, 1, 7, 0, 3, false, false, 'repairs/01JWNNV9GNEB74B73MZ8P8SMVY', 'repairs', 'dlq', 'task', '1748779247131657:first-worker:24b3571264a2c3f9a3b1af69.0', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}', '[{"job_seq":270,"lease_epoch":1748779247131657,"started_at":1748779247131,"finished_at":1748779247135,"duration_ms":0.23784599999999045,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}}]', '"replay removed"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"key": ">repairs/01JWNNV9P157B0EKVQK8FPSNTP"}]', NULL, NULL),
	(271, 1748779247143, 1748779247234, 1748779247210, 1748779247214124, 1748779247234, NULL, NULL, NULL, 1748779247214, NULL, NULL, NULL, -1, 10, 0, 1, 7, 0, 3, false, false, 'repairs/01JWNNV9H60WFVQ57YYMY8GZQZ', 'repairs', 'dlq', 'caller', '1748779247214124:first-worker:c90ac19981656e925cbd5531.0', 'first-worker', NULL, NULL, NULL, 'INVOKE_FAILED', NULL, NULL, '{"code":"INVOKE_FAILED","message":"the sub-job repairs/01JWNNV9HRXBHPH2TT79N3F000 of ''task'' failed: down","name":"HoldfastError","stack":"HoldfastError: the sub-job repairs/01JWNNV9HRXBHPH2TT79N3F000 of ''task'' failed: down","cause":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true},"step":"task"}', '[{"job_seq":271,"lease_epoch":1748779247214124,"started_at":1748779247214,"finished_at":1748779247234,"duration_ms":13.92887799999994,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"INVOKE_FAILED","message":"the sub-job repairs/01JWNNV9HRXBHPH2TT79N3F000 of ''task'' failed: down","name":"HoldfastError","stack":"HoldfastError: the sub-job repairs/01JWNNV9HRXBHPH2TT79N3F000 of ''task'' failed: down","cause":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true},"step":"task"}}]', '"restarted"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"at": 1748779247163, "head": "{\"name\":\"task\",\"kind\":\"invoke\",\"outcome\":\"open\",\"durationMs\":null,\"spanMs\":316224000000,\"signal\":\"~invoke/repairs/01JWNNV9HRXBHPH2TT79N3F\",\"subJobs\":{\"type\":\"task\",\"queue\":\"repairs\",\"count\":1,\"startedAt\":1748779247160},\"leaseEpoch\":1748779247147825}", "value": "\\x", "number": 1}, {"at": 1748779247182, "head": "{\"name\":\"task\",\"kind\":\"invoke\",\"outcome\":\"open\",\"durationMs\":null,\"spanMs\":316224000000,\"signal\":\"~invoke/repairs/01JWNNV9HRXBHPH2TT79N3F\",\"subJobs\":{\"type\":\"task\",\"queue\":\"repairs\",\"count\":1,\"startedAt\":1748779247160},\"isEnqueued\":true,\"leaseEpoch\":1748779247147825}", "value": "\"gCSJtXjv_bot\"", "number": 2}, {"at": 1748779247229, "head": "{\"name\":\"task\",\"kind\":\"invoke\",\"outcome\":\"failed\",\"durationMs\":null,\"subJobs\":{\"type\":\"task\",\"queue\":\"repairs\",\"count\":1,\"startedAt\":1748779247160},\"failure\":{\"code\":\"PERMANENT_ERROR\",\"message\":\"down\",\"name\":\"PermanentError\",\"stack\":\"PermanentError: down\",\"permanent\":true},\"failedSubJob\":{\"id\":\"repairs/01JWNNV9HRXBHPH2TT79N3F000\",\"index\":0},\"leaseEpoch\":1748779247214124}", "value": "\\x", "number": 3}, {"at": 1748779247210, "key": ":~invoke/repairs/01JWNNV9HRXBHPH2TT79N3F", "name": null, "value": null, "signal": 1}, {"key": ">repairs/01JWNNV9NHBQ0MTS4C0MXBEMWT"}]', NULL, NULL);
INSERT INTO holdfast.attempt VALUES
	(22, 1748779235732091, 1748779235732, 1748779235741, 0.4437829999999394, 1, 'failed', 'first-worker', '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}'),
	(109, 1748779239137570, 1748779239137, 1748779239151, 2.716085000000021, 1, 'released', 'first-worker', NULL),
	(110, 1748779239168472, 1748779239168, 1748779239181, 0.33198300000003655, 1, 'released', 'first-worker', NULL),
	(163, 1748779240755284, 1748779240755, 1748779240783, 5.6606780000000185, 1, 'failed', 'first-worker', '{"code":"HANDLER_ERROR","message":"retry after 1h","name":"RetryAfter","retryAfterMs":3600000}'),
	(245, 1748779245486475, 1748779245486, 1748779245525, 24.380994999999984, 1, 'released', 'first-worker', NULL),
	(246, 1748779245534032, 1748779245534, 1748779245551, 13.229766999999924, 1, 'released', 'first-worker', NULL),
	(265, 1748779246869897, 1748779246869, 1748779246939, 47.068734000000006, 1, 'released', 'first-worker', NULL),
	(266, 1748779247003536, 1748779247003, 1748779247035, 28.18216599999994, 1, 'released', 'first-worker', NULL),
	(267, 1748779247052684, 1748779247052, 1748779247066, 8.18220800000006, 1, 'released', 'first-worker', NULL);
INSERT INTO holdfast.child VALUES
	(1748779239094, 3, 0, 'default/01JWNNTZPSBDAF4NN670ZS60NA', 'default', '{"parents":["held/01JWNNTZPRDBKQE4X9GF7M1HA9"],"onFailure":"cancel","delayMs":0}'),
	(1748779240241, 4, 0, 'default/01JWNNV0T6FS7A2W0CTVAH0001', 'default', '{"parents":["~subjob/default/01JWNNV0RW5CFJJW0RMQ3BQ7Y9:default/01JWNNV0T6FS7A2W0CTVAH0:2:1:0:0"],"onFailure":"run","delayMs":0}'),
	(1748779240242, 4, 0, 'default/01JWNNV0T6K5TFVNMJ21NG0002', 'default', '{"parents":["~subjob/default/01JWNNV0RS4JYE9S8EG6DYZQQW:default/01JWNNV0T6K5TFVNMJ21NG0:3:1:0:0"],"onFailure":"run","delayMs":0}'),
	(4505348406608859, 4, 0, 'default/01JWNNV0YPAGCXYZ5WRW53WPZJ', 'default', '{"parents":[],"onFailure":"run","delayMs":null}'),
	(1748779247702, 9, 0, 'holdfast.events/01JWNNV840DM1DBZ52D01A3EDN', 'holdfast.events', '{"parents":["~event/list"],"onFailure":"run","delayMs":0}');
INSERT INTO holdfast.counter VALUES
	(3, 'default', 'dlq', 2, 'ec7d6f5c-e268-43e1-8050-6d9c3804d6cb'),
	(8, 'plain', 'dlq', 1, '5819d336-e62c-45f0-b868-5c5f1efce9da'),
	(3, 'default', 'cancelled', 1, '2e050b77-7023-4927-98bf-65d86eac90ad'),
	(8, 'albums', 'completed', 3, '9dc97884-611b-4692-8d0c-5b2233e02770'),
	(6, 'orders', 'completed', 12, '4c092a7f-9638-46c8-ab0f-32bb80889330'),
	(5, 'bulk', 'completed', 4, '66651e9e-1528-4108-ac39-7ac59772163d'),
	(8, 'encrypted', 'completed', 1, '0aa93e34-6ca9-42cc-9331-cc15b5891bd7'),
	(6, 'sessions', 'completed', 1, '3551db18-e00e-4e91-b166-057afa00afb5'),
	(8, 'plain', 'completed', 1, '498b96eb-93c0-459d-a3a3-44f703b15178'),
	(2, 'acts', 'completed', 5, '46b411c1-43aa-45b7-9312-8959480d11a3'),
	(4, 'default', 'completed', 2, 'b9b84f4e-fb33-4623-ac5b-d0f059a5b274'),
	(2, 'values', 'completed', 17, '9afb9b60-2cd7-4f65-91c0-87744fe1541f'),
	(6, 'transfers', 'cancelled', 1, '480ae3a8-4d8c-4edf-a709-9313516528f4'),
	(3, 'default', 'completed', 1, '80051b14-134d-4f06-ab70-6a238f94428e'),
	(4, 'secrets', 'completed', 1, '2465ebda-27b4-425e-b984-0ae2c772274c'),
	(2, 'brief', 'completed', 1, '860e6343-678a-4943-b5ef-d7a1e5f0b8f9'),
	(6, 'accounts', 'completed', 8, 'b97200cd-b0f4-449a-9193-754b09db6a90'),
	(2, 'acts', 'dlq', 3, '9da721b2-f089-4df7-be94-0d3b7640c243'),
	(8, 'encrypted', 'dlq', 1, '4ce5d660-b0cb-40ae-86ee-25c76c87fbe1'),
	(4, 'default', 'dlq', 2, '2233ee02-fc21-44e0-8012-d3f05db20cee'),
	(2, 'acts', 'cancelled', 1, '64e1940c-2cb4-4468-bfee-57792e19c2bf'),
	(8, 'ledger', 'dlq', 1, '6d093d92-4e87-4e37-967d-cafd9719d29f'),
	(5, 'unique', 'completed', 1, 'f1772a74-0e54-4053-9162-e1d5642c3cfc'),
	(9, 'calls', 'completed', 1, '3c85e496-a775-4a70-a35a-c7a6876a2583'),
	(9, 'holdfast.events', 'cancelled', 1, 'fda8b32a-aa1a-4b11-90b0-15b37c5bbd3b'),
	(9, 'holdfast.events', 'cancelled', 1, '4f20bde4-84f3-4c2c-b213-16265ec5fbd2'),
	(9, 'orders', 'completed', 1, 'cba1272d-67c6-4bdd-acec-e6bd0ebee0a5'),
	(9, 'shipments', 'dlq', 1, '678b30a5-be23-4f2c-a430-5aed2f064d37'),
	(9, 'chats', 'completed', 1, '53e3f3bc-6549-4321-ab13-7c6d912befe8'),
	(9, 'chats', 'completed', 1, '2acdeb38-6cc0-40a3-b6c1-e01a8afedf78'),
	(9, 'chats', 'completed', 1, '882422f8-756d-4cfd-a0d7-d850a0ea0b28'),
	(9, 'chats', 'completed', 1, '589148f7-299c-45bf-a0f8-adcf082e6ff6'),
	(9, 'ranked', 'completed', 1, 'cc7bc67d-b51c-4e17-80a4-a5463ad8fead'),
	(9, 'ranked', 'completed', 1, '3ee051d3-dc43-4a13-9424-42a3e32b7c1f'),
	(9, 'records', 'completed', 1, '9ba3eea5-460c-4c82-8ddc-7a9b3da958d5'),
	(9, 'records', 'dlq', 1, '5142c54c-3f5f-4744-99f1-29e9bd4569dc'),
	(10, 'repairs', 'dlq', 1, 'c9d77f01-1a9d-44ff-92e9-ac1d903d9961'),
	(10, 'repairs', 'dlq', 1, 'e148f530-d7d1-4540-9631-228cb563ea0f'),
	(10, 'repairs', 'dlq', 1, '87419f4f-f8f1-4cb5-9c5a-acd836507937'),
	(10, 'repairs', 'dlq', 1, '40567e0a-4d66-49f0-bb65-e2eed7681949'),
	(10, 'repairs', 'dlq', 1, 'e790c666-e7b2-4c0a-ba15-172e16edd96c'),
	(10, 'repairs', 'cancelled', 1, 'b81617a1-fe99-41d8-8cbb-fda327561c4e'),
	(10, 'repairs', 'cancelled', -1, '6245e426-82b0-4408-b66b-472e3a8feed1');
INSERT INTO holdfast.deduplication VALUES
	(1748865638086, 4, 'throttle["hooks","undo","default/01JWNNV0HP4AHV1EDXH20AF00K"]', 'hooks/01JWNNV0MWVZQ7JHTSPGBZ0EBZ', NULL, NULL, NULL),
	(2064139238153, 4, 'throttle["default","task","period"]', 'default/01JWNNV0R5A0NFKCQXFC4SVBKY', NULL, NULL, NULL),
	(NULL, 4, '["default","task","account"]', 'default/01JWNNV0YK3B7ZXGJCVVRYM7FR', NULL, NULL, NULL),
	(NULL, 4, '["default","reindex","busy"]', 'default/01JWNNV0RD8YE29TAX4604A5TD', 'default/01JWNNV0YPAGCXYZ5WRW53WPZJ', 'default/01JWNNV0YPAGCXYZ5WRW53WPZJ', '[["8a45b029","default/01JWNNV0YPAGCXYZ5WRW53WPZJ"]]'),
	(NULL, 4, '["default","reindex","idle"]', 'default/01JWNNV0YW2DRR61632NWY0T6A', NULL, 'default/01JWNNV0YW2DRR61632NWY0T6A', '[["8a45b029","default/01JWNNV0Z1E8D9YTJ1W6PHM93Z"]]'),
	(NULL, 5, '["unique","quick","locked"]', 'unique/01JWNNV2JJCP1XS1PZS1D2V2PY', NULL, NULL, NULL);
INSERT INTO holdfast.deduplication_deferred OVERRIDING SYSTEM VALUE VALUES
	(1, 5, '["unique","quick","locked"]');
INSERT INTO holdfast.dependency VALUES
	(3, 0, 'held/01JWNNTZPRDBKQE4X9GF7M1HA9', 'default/01JWNNTZPSBDAF4NN670ZS60NA'),
	(3, 1, 'default/01JWNNTZPPF0Z1MJ3GC3TGTR2Y', 'default/01JWNNTZPSBDAF4NN670ZS60NA'),
	(3, 1, 'default/01JWNNTZPQD9YMAGTQ39J14HRR', 'default/01JWNNTZQ8FCJGBRZK255PA67V'),
	(4, 0, 'default/01JWNNV0R07JQ4RV2RNSAMJGRH', '~hook/'),
	(4, 0, 'default/01JWNNV0RS4JYE9S8EG6DYZQQW', '~caller/default/01JWNNV0RS4JYE9S8EG6DYZQQW:default/01JWNNV0T6K5TFVNMJ21NG0:3:1:0:0'),
	(4, 0, 'default/01JWNNV0RW5CFJJW0RMQ3BQ7Y9', '~caller/default/01JWNNV0RW5CFJJW0RMQ3BQ7Y9:default/01JWNNV0T6FS7A2W0CTVAH0:2:1:0:0'),
	(4, 0, 'default/01JWNNV0T6FS7A2W0CTVAH0000', '~subjob/default/01JWNNV0RW5CFJJW0RMQ3BQ7Y9:default/01JWNNV0T6FS7A2W0CTVAH0:2:1:0:0'),
	(4, 0, 'default/01JWNNV0T6FS7A2W0CTVAH0001', '~subjob/default/01JWNNV0RW5CFJJW0RMQ3BQ7Y9:default/01JWNNV0T6FS7A2W0CTVAH0:2:1:0:0'),
	(4, 0, 'default/01JWNNV0T6K5TFVNMJ21NG0001', '~subjob/default/01JWNNV0RS4JYE9S8EG6DYZQQW:default/01JWNNV0T6K5TFVNMJ21NG0:3:1:0:0'),
	(4, 0, 'default/01JWNNV0T6K5TFVNMJ21NG0002', '~subjob/default/01JWNNV0RS4JYE9S8EG6DYZQQW:default/01JWNNV0T6K5TFVNMJ21NG0:3:1:0:0'),
	(4, 1, 'default/01JWNNV0T6K5TFVNMJ21NG0000', '~subjob/default/01JWNNV0RS4JYE9S8EG6DYZQQW:default/01JWNNV0T6K5TFVNMJ21NG0:3:1:0:0'),
	(4, 0, 'default/01JWNNV0Z67RZA5VEGNMFDZ473', '~hook/'),
	(4, 0, 'default/01JWNNV0Z8DWZ468MTB824J2A2', '~hook/'),
	(6, 0, 'orders/01JWNNV3P1AQG2CB3VVZMVTX1X', '~task/eyJuYW1lIjoib3JkZXIiLCJhZGRyZXNzIjp7ImtleSI6InNoaXBwaW5nIiwibWVzc2FnZSI6InhzdGF0ZS5yZXN1bHQiLCJ2ZXJzaW9uIjoxLCJ0YXNrIjp7Im5hbWUiOiIyOnNoaXAiLCJpZCI6Im9yZGVycy8wMUpXTk5WM1AxQVFHMkNCM1ZWWk1WVFgxWCJ9fX0'),
	(6, 0, 'orders/01JWNNV3PJ7ZCSN781E89PMG3M', '~task/eyJuYW1lIjoib3JkZXIiLCJhZGRyZXNzIjp7ImtleSI6InJlY2FsbGVkIiwibWVzc2FnZSI6InhzdGF0ZS5yZXN1bHQiLCJ2ZXJzaW9uIjoxLCJ0YXNrIjp7Im5hbWUiOiIyOnNoaXAiLCJpZCI6Im9yZGVycy8wMUpXTk5WM1BKN1pDU043ODFFODlQTUczTSJ9fX0'),
	(6, 0, 'orders/01JWNNV3P1AQG2CB3VVZMVTX1X', '~caller/orders/01JWNNV3P1AQG2CB3VVZMVTX1X:shipments/01JWNNV3PVNX615F98QEEBH:1:1:1:0'),
	(6, 0, 'shipments/01JWNNV3PVNX615F98QEEBH000', '~subjob/orders/01JWNNV3P1AQG2CB3VVZMVTX1X:shipments/01JWNNV3PVNX615F98QEEBH:1:1:1:0'),
	(6, 0, 'orders/01JWNNV3PJ7ZCSN781E89PMG3M', '~caller/orders/01JWNNV3PJ7ZCSN781E89PMG3M:shipments/01JWNNV3QHP2RKZNWA731M1:1:1:1:0'),
	(6, 0, 'shipments/01JWNNV3QHP2RKZNWA731M1000', '~subjob/orders/01JWNNV3PJ7ZCSN781E89PMG3M:shipments/01JWNNV3QHP2RKZNWA731M1:1:1:1:0'),
	(6, 0, 'orders/01JWNNV47T5V0M7V8ZDH8CW5XA', '~task/eyJuYW1lIjoib3JkZXIiLCJhZGRyZXNzIjp7ImtleSI6InBheWluZyIsIm1lc3NhZ2UiOiJ4c3RhdGUucmVzdWx0IiwidmVyc2lvbiI6MSwidGFzayI6eyJuYW1lIjoiMjpjaGFyZ2UiLCJpZCI6Im9yZGVycy8wMUpXTk5WNDdUNVYwTTdWOFpESDhDVzVYQSJ9fX0'),
	(8, 0, 'questions/01JWNNV711DGMMRHPHFQ1WJMC3', '~caller/questions/01JWNNV711DGMMRHPHFQ1WJMC3:albums/01JWNNV71NF3FRRQGY7N8KX:1:1:0:0'),
	(8, 0, 'albums/01JWNNV71NF3FRRQGY7N8KX000', '~subjob/questions/01JWNNV711DGMMRHPHFQ1WJMC3:albums/01JWNNV71NF3FRRQGY7N8KX:1:1:0:0'),
	(9, 0, 'holdfast.events/01JWNNV840DM1DBZ52D01A3EDN', '~event/orders/01JWNNV82130CBA2J3E2RN2J45:2064139245691:fmV2ZW50L3BhaWQvdW5zZW50'),
	(9, 0, 'holdfast.events/01JWNNV840DM1DBZ52D01A3EDN', '~event/orders/01JWNNV823FCA78SH882QJ1MJ4:2064139245713:fmV2ZW50L3BhaWQvdW5zZW50'),
	(9, 0, 'chats/01JWNNV8JP59XZ2AF96ZZY4XYW', '~task/eyJuYW1lIjoic3VwcG9ydCIsImFkZHJlc3MiOnsia2V5IjoiYXBwcm92YWwiLCJtZXNzYWdlIjoiYXBwcm92YWwiLCJ2ZXJzaW9uIjoxLCJ0YXNrIjp7Im5hbWUiOiJaNkRPdEk3dUZkaHl2UlBkVjUxazdSZm9PZ0s5TmgwRWFZbTJBcFlTdFpZIiwiaWQiOiJjaGF0cy8wMUpXTk5WOEpQNTlYWjJBRjk2WlpZNFhZVyJ9fX0'),
	(10, 1, 'repairs/01JWNNV9HRXBHPH2TT79N3F000', '~subjob/repairs/01JWNNV9H60WFVQ57YYMY8GZQZ:repairs/01JWNNV9HRXBHPH2TT79N3F:1:1:0:0');
INSERT INTO holdfast.enqueue_limiter VALUES
	(2, 'limited', 6, 2592000000, 12959999898, 1748779235962, NULL, NULL),
	(3, 'ledger', 1, 3600000, 3600000, 8640000000000000, true, NULL),
	(4, 'hooks', 1, 3600000, 3600000, 1748779238097, NULL, NULL),
	(4, 'tenants', 0, 1, 0, 0, NULL, true),
	(5, 'ledger', 1, 3600000, 3600000, 8640000000000000, true, NULL);
INSERT INTO holdfast.enqueue_receipt VALUES
	(5, 1748779246208, 9, 'chats', '07fb705783694d78f33c3dd8'),
	(10, 1748779240858, 6, 'transfers', '3df6aa669cfd2112ba3cbe95'),
	(19, 1748779241035, 6, 'sessions', '3df6aa669cfd2112ba3cbe95'),
	(34, 1748779241787, 6, 'accounts', '3df6aa669cfd2112ba3cbe95'),
	(35, 1748779241790, 6, 'orders', '3df6aa669cfd2112ba3cbe95'),
	(2, 1748779244442, 8, 'ledger', 'bbb45554c7675b04f61633a2'),
	(7, 1748779244613, 8, 'albums', 'bbb45554c7675b04f61633a2');
INSERT INTO holdfast.entity VALUES
	(1748779240940, 6, 'accounts', 'account', 'payer', 'accounts/01JWNNV3DQ5GHHKMF7YGXTE7XJ', '{"version":2,"activeAt":1748779240931,"timers":[]}', NULL, '\x83a86f70656e65644174d40230a762616c616e6365c70303313030a7656e74726965739164'),
	(1748779240940, 6, 'accounts', 'account', 'closed', 'accounts/01JWNNV3DV50ZENYNP9256FWG3', '{"version":2,"activeAt":1748779240932,"timers":[]}', NULL, '\x83a86f70656e65644174d40230a762616c616e6365c70303313030a7656e74726965739164'),
	(1748779245900, 9, 'chats', 'support', 'edited', 'chats/01JWNNV89C6CDXR2F0EYPN6XVM', '{"version":1,"activeAt":1748779245894,"timers":[]}', '{"messages":[{"id":"imported edited","role":"user","parts":[{"type":"text","text":"imported edited"}]},{"id":"kept","role":"assistant","parts":[{"type":"text","text":"kept"}]},{"id":"removed","role":"assistant","parts":[{"type":"text","text":"removed"}]}],"turns":["d2ad7f8e-85cb-4b58-b173-023b97d4952a"],"open":null,"deadlines":[]}', NULL),
	(1748779246176, 9, 'chats', 'support', 'approval', 'chats/01JWNNV8BF9B847M6V00CEFZ8V', '{"version":1,"activeAt":1748779246166,"timers":[],"tasks":[{"name":"Z6DOtI7uFdhyvRPdV51k7RfoOgK9Nh0EaYm2ApYStZY","id":"chats/01JWNNV8JP59XZ2AF96ZZY4XYW"}]}', '{"messages":[{"id":"imported approval","role":"user","parts":[{"type":"text","text":"imported approval"}]},{"id":"Refund","role":"user","parts":[{"type":"text","text":"Refund"}]},{"id":"chats/01JWNNV8BF9B847M6V00CEFZ8V","role":"assistant","parts":[{"type":"step-start"},{"type":"tool-refund","toolCallId":"call-1","state":"input-available","input":{"order":7}}]}],"turns":["f6603921-c02b-4a18-92af-c01192f7e935","turn-1"],"open":null,"deadlines":[["call-1",2064139246023]],"approvals":[{"body":{},"user":"ada","contexts":{"messageId":"chats/01JWNNV8BF9B847M6V00CEFZ8V","byTool":[],"offers":[["refund",true]]},"id":"Z6DOtI7uFdhyvRPdV51k7RfoOgK9Nh0EaYm2ApYStZY","messageId":"chats/01JWNNV8BF9B847M6V00CEFZ8V","toolCallId":"call-1","request":{"id":"aitxt-tASUQLlGtTDJovqHe58ZBrGZ"}}],"contexts":{"messageId":"chats/01JWNNV8BF9B847M6V00CEFZ8V","byTool":[],"offers":[["refund",true]]},"serverTools":["refund"]}', NULL),
	(1748779241015, 6, 'accounts', 'account', 'saver', 'accounts/01JWNNV3EC9R15TWFR41HYFVV8', '{"version":2,"activeAt":1748779241011,"timers":[{"name":"interest","id":"accounts/01JWNNV3FQDG79FA019ZRRT6SP","dueAt":1748786440952,"message":"deposit"},{"name":"bonus","id":"accounts/01JWNNV3HAAH3R581S69ZFG5N0","dueAt":2064139241002,"message":"deposit"},{"name":"fee","id":"accounts/01JWNNV3HJDP5DKFG1ZPMG8VY8","dueAt":2064139241011,"message":"deposit"}]}', NULL, '\x83a86f70656e65644174d40230a762616c616e6365d40330a7656e747269657390'),
	(1748779241053, 6, 'sessions', 'session', 'abandoned', 'sessions/01JWNNV3J9199R8GYA3CJ3G91X', '{"version":1,"activeAt":1748779241051,"timers":[{"name":"$idle","id":"sessions/01JWNNV3JT01JAG1A6DE1J9QS3","dueAt":1748865641051,"message":"$idle"}]}', '"ada"', NULL),
	(1748779241138, 6, 'orders', 'order', 'expiring', 'orders/01JWNNV3KTFFAZMNK691T9A49F', '{"version":1,"activeAt":1748779241134,"machine":{"status":"active","states":["order.open"],"visits":[{"at":1748779241123,"step":1}]},"clock":{"at":1748779241083,"lateSteps":0},"timers":[{"name":"1:xstate.after.3600000.order.open","id":"orders/01JWNNV3ND9FG4QXSQTQN84XYF","dueAt":1748782841083,"message":"xstate.timer"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e56334b544646415a4d4e4b363931543941343946a8736e617073686f7485a6737461747573a6616374697665a576616c7565a46f70656ea7636f6e7465787483a5746f74616c01a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e80a86d616368696e65739186a66e756d62657200a673746174657391aa6f726465722e6f70656eab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a66166746572739184a26964bf7873746174652e61667465722e333630303030302e6f726465722e6f70656ea57374617465aa6f726465722e6f70656ea77375626a656374a733363030303030a6746172676574ad6f726465722e65787069726564a7696e766f6b657390a674696d6572739186a46e616d65d921313a7873746174652e61667465722e333630303030302e6f726465722e6f70656ea26964bf7873746174652e61667465722e333630303030302e6f726465722e6f70656ea6736f7572636500a674617267657400a56576656e7481a474797065bf7873746174652e61667465722e333630303030302e6f726465722e6f70656ea56475654174cb427972b947cfb000ab696e766f636174696f6e7390aa6c6173744e756d62657201a573746570739186a66e756d62657201a26174cb427972b5d8ea3000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656ea7656d697474656490a9656d6974436f756e7400'),
	(1748779241156, 6, 'orders', 'order', 'held', 'orders/01JWNNV3M06RM6Y96YW6JVY684', '{"version":1,"activeAt":1748779241153,"machine":{"status":"active","states":["order.held"],"visits":[{"at":1748779241144,"step":2}]},"clock":{"at":1748779241091,"lateSteps":0},"timers":[{"name":"2:xstate.after.315360000000.order.held","id":"orders/01JWNNV3P1AQG2CB3VVZMVTX1W","dueAt":2064139241091,"message":"xstate.timer"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e56334b58373139303832514736475854314e4358a8736e617073686f7485a6737461747573a6616374697665a576616c7565a468656c64a7636f6e7465787483a5746f74616c02a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e80a86d616368696e65739186a66e756d62657200a673746174657391aa6f726465722e68656c64ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a66166746572739184a26964d9247873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a57374617465aa6f726465722e68656c64a77375626a656374ac333135333630303030303030a6746172676574ad6f726465722e65787069726564a7696e766f6b657390a674696d6572739186a46e616d65d926323a7873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a26964d9247873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a6736f7572636500a674617267657400a56576656e7481a474797065d9247873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a56475654174cb427e098494683000ab696e766f636174696f6e7390aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b5d8ea4000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5d8eb8000a56163746f7200a56576656e74a4484f4c44ab7472616e736974696f6e739183a26f6ea4484f4c44a6736f75726365aa6f726465722e6f70656ea77461726765747391aa6f726465722e68656c64a576616c7565a468656c64a7656d697474656490a9656d6974436f756e7400'),
	(1748779241156, 6, 'orders', 'order', 'shipping', 'orders/01JWNNV3M6C42W2MPBDGZF6B5S', '{"version":1,"activeAt":1748779241153,"machine":{"status":"active","states":["order.shipping"],"visits":[{"at":1748779241145,"step":2}]},"clock":{"at":1748779241095,"lateSteps":0},"timers":[],"tasks":[{"name":"2:ship","id":"orders/01JWNNV3P1AQG2CB3VVZMVTX1X"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e56334d3439585641324836443036563259334d58a8736e617073686f7485a6737461747573a6616374697665a576616c7565a87368697070696e67a7636f6e7465787483a5746f74616c03a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a47368697083a66e756d62657202a3737263a473686970a8736e617073686f7482a6737461747573a6616374697665a5696e70757403a86d616368696e65739186a66e756d62657200a673746174657391ae6f726465722e7368697070696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a473686970a57374617465ae6f726465722e7368697070696e67a77375626a656374a473686970a674696d65727390ab696e766f636174696f6e739185a46e616d65a6323a73686970a9737461727465644174cb427972b5d8eb9000a56163746f7202a3737263a473686970a569734a6f62c3aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b5d8ea4000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5d8eb9000a56163746f7200a56576656e74a453484950ab7472616e736974696f6e739183a26f6ea453484950a6736f75726365aa6f726465722e6f70656ea77461726765747391ae6f726465722e7368697070696e67a576616c7565a87368697070696e67a7656d697474656490a9656d6974436f756e7400'),
	(1748779241176, 6, 'orders', 'order', 'recalled', 'orders/01JWNNV3MDA805GZ8XNPEWZ0ZV', '{"version":1,"activeAt":1748779241171,"machine":{"status":"active","states":["order.shipping"],"visits":[{"at":1748779241168,"step":2}]},"clock":{"at":1748779241102,"lateSteps":0},"timers":[],"tasks":[{"name":"2:ship","id":"orders/01JWNNV3PJ7ZCSN781E89PMG3M"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e56334d3946483831463550335156545852425135a8736e617073686f7485a6737461747573a6616374697665a576616c7565a87368697070696e67a7636f6e7465787483a5746f74616c04a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a47368697083a66e756d62657202a3737263a473686970a8736e617073686f7482a6737461747573a6616374697665a5696e70757404a86d616368696e65739186a66e756d62657200a673746174657391ae6f726465722e7368697070696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a473686970a57374617465ae6f726465722e7368697070696e67a77375626a656374a473686970a674696d65727390ab696e766f636174696f6e739185a46e616d65a6323a73686970a9737461727465644174cb427972b5d8ed0000a56163746f7202a3737263a473686970a569734a6f62c3aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b5d8ea4000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5d8ed0000a56163746f7200a56576656e74a453484950ab7472616e736974696f6e739183a26f6ea453484950a6736f75726365aa6f726465722e6f70656ea77461726765747391ae6f726465722e7368697070696e67a576616c7565a87368697070696e67a7656d697474656490a9656d6974436f756e7400'),
	(1748779241746, 6, 'orders', 'order', 'paying', 'orders/01JWNNV3RF5NFMXH46ZFN4B85E', '{"version":1,"activeAt":1748779241723,"machine":{"status":"active","states":["order.paying"],"visits":[{"at":1748779241702,"step":2}]},"clock":{"at":1748779241232,"lateSteps":0},"timers":[],"tasks":[{"name":"2:charge","id":"orders/01JWNNV47T5V0M7V8ZDH8CW5XA","at":1748779241232}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e56334d4e37345a3937464a31564a423530325248a8736e617073686f7485a6737461747573a6616374697665a576616c7565a6706179696e67a7636f6e7465787483a5746f74616c06a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a663686172676583a66e756d62657202a3737263a6636861726765a8736e617073686f7482a6737461747573a6616374697665a5696e70757406a86d616368696e65739186a66e756d62657200a673746174657391ac6f726465722e706179696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a6636861726765a57374617465ac6f726465722e706179696e67a77375626a656374a6636861726765a674696d65727390ab696e766f636174696f6e739184a46e616d65a8323a636861726765a9737461727465644174cb427972b5d90e6000a56163746f7202a3737263a6636861726765aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b5d8eb8000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5d90e6000a56163746f7200a56576656e74a3504159ab7472616e736974696f6e739183a26f6ea3504159a6736f75726365aa6f726465722e6f70656ea77461726765747391ac6f726465722e706179696e67a576616c7565a6706179696e67a7656d697474656490a9656d6974436f756e7400'),
	(1748779241198, 6, 'orders', 'order', 'reviewing', 'orders/01JWNNV3MKC1N83ZN2R1N8T0QB', '{"version":1,"activeAt":1748779241190,"machine":{"status":"active","states":["order.reviewing"],"visits":[{"at":1748779241168,"step":2}]},"clock":{"at":1748779241108,"lateSteps":0},"timers":[]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e56334d463948354e33455451514237335a504853a8736e617073686f7485a6737461747573a6616374697665a576616c7565a9726576696577696e67a7636f6e7465787483a5746f74616c05a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a672657669657783a66e756d62657202a3737263a6726576696577a8736e617073686f7485a6737461747573a6616374697665a576616c7565a46f70656ea7636f6e7465787481a9617070726f7665727391a3616461ac686973746f727956616c756580a86368696c6472656e80a86d616368696e65739286a66e756d62657200a673746174657391af6f726465722e726576696577696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a6726576696577a57374617465af6f726465722e726576696577696e67a77375626a656374a672657669657786a66e756d62657202a673746174657391ab7265766965772e6f70656eab7374617465486173686573b47958724f5449207635526c746e204c504a486758aa656e7472794f726465729100a661667465727390a7696e766f6b657390a674696d65727390ab696e766f636174696f6e7390aa6c6173744e756d62657202a573746570739486a66e756d62657201a26174cb427972b5d8eb8000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5d8ed0000a56163746f7200a56576656e74a6524556494557ab7472616e736974696f6e739183a26f6ea6524556494557a6736f75726365aa6f726465722e6f70656ea77461726765747391af6f726465722e726576696577696e67a576616c7565a9726576696577696e6786a66e756d62657203a26174cb427972b5d8ee4000a56163746f7200a56576656e74a7415050524f5645ab7472616e736974696f6e739183a26f6ea7415050524f5645a6736f75726365af6f726465722e726576696577696e67a77461726765747390a576616c7565a9726576696577696e6786a66e756d62657204a26174cb427972b5d8ee4000a56163746f7202a56576656e74a7415050524f5645ab7472616e736974696f6e739183a26f6ea7415050524f5645a6736f75726365ab7265766965772e6f70656ea77461726765747390a576616c7565a46f70656ea7656d697474656490a9656d6974436f756e7400'),
	(1748779244543, 8, 'albums', 'album', 'daily', 'albums/01JWNNV6YZEP4058E65ATWAQQM', '{"version":0,"timers":[{"name":"snapshot","id":"albums/01JWNNV6ZN2HYSQHQQYCSFG5D8","dueAt":1748865644512,"message":"add","everyMs":86400000}],"activeAt":0}', NULL, '\x'),
	(1748779244543, 8, 'albums', 'album', 'erased', 'albums/01JWNNV6YWEFVC1Q8KM3FQ533C', '{"version":1,"activeAt":1748779244535,"timers":[]}', '["private"]', NULL),
	(1748779244558, 8, 'albums', 'album', 'large', 'albums/01JWNNV6YN4KRASZNYJH21630V', '{"version":1,"activeAt":1748779244537,"timers":[]}', NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3836616565653562663131386566663033623863316536362f76616c7565732f663765393236306361323436633134363866383137343338222c226279746573223a313130342c22736861323536223a22494165452f5057776b477a6c6c7a437348783633314a79597365652f596d44744b72744267326e6a496e553d222c22666f726d223a2274657874227d');
INSERT INTO holdfast.event VALUES
	(1, 1748779237400, 9, 'created', 'k', NULL, '\x82a56f7264657201a26174d40231', NULL),
	(2, 1748779237400, 9, 'created', 'k', NULL, '\x82a56f7264657202a26174d40232', NULL),
	(3, 1748779237400, 9, 'created', 'k', NULL, '\x82a56f7264657203a26174d40233', NULL),
	(1, 1748779237262, 2, 'dlq', 'default/01JWNNTZPNCMA388WHVF1ZXDW2', '{"id":"default/01JWNNTZPNCMA388WHVF1ZXDW2","lane":"default","type":"order","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779237262}', NULL, NULL),
	(1, 1748779237236, 3, 'completed', 'default/01JWNNTZPPF0Z1MJ3GC3TGTR2Y', '{"id":"default/01JWNNTZPPF0Z1MJ3GC3TGTR2Y","lane":"default","type":"part","state":"completed","attempt":1,"at":1748779237236}', NULL, NULL),
	(1, 1748779237210, 4, 'dlq', 'default/01JWNNTZPQD9YMAGTQ39J14HRR', '{"id":"default/01JWNNTZPQD9YMAGTQ39J14HRR","lane":"default","type":"part","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779237210}', NULL, NULL),
	(1, 1748779237260, 7, 'cancelled', 'default/01JWNNTZQ8FCJGBRZK255PA67V', '{"id":"default/01JWNNTZQ8FCJGBRZK255PA67V","lane":"default","type":"join","state":"cancelled","attempt":0,"at":1748779237260}', NULL, NULL),
	(1, 1748779239351, 10, 'created', NULL, '1', NULL, NULL),
	(2, 1748779239354, 10, 'created', NULL, '2', NULL, NULL),
	(3, 1748779239355, 10, 'created', NULL, '3', NULL, NULL),
	(1, 1748779244423, 11, 'uploaded', NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3836616565653562663131386566663033623863316536362f76616c7565732f633836313436623830303138626464363865346663356231222c226279746573223a313130322c22736861323536223a226f532b792f345a74464a6273342f6f556b6a56373672546a4a474d55646764527a6d694d664a30376e45303d222c22666f726d223a2274657874227d', NULL);
INSERT INTO holdfast.event_waiting OVERRIDING SYSTEM VALUE VALUES
	(5, 1748779240100, 10, 'created', NULL, '4', NULL, NULL);
INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE VALUES
	(1, 1748779235468, 1748779235468, 1748779235468, 0, NULL, NULL, NULL, NULL, NULL, 1, 0, 0, 7, 0, 3, false, false, false, 'acts/01JWNNTY414YEM3NP8T0E352XP', 'acts', 'queued', 'act', NULL, NULL, 'completed', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"in another namespace"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(31, 1748779235894, 1748779235894, 1748779235894, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTYHPDYDNCG64SRBQYC08', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, '"plain text"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(32, 1748779235895, 1748779235895, 1748779235895, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTYHQAQC8ZNQXW8DCETY1', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, '""', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(33, 1748779235896, 1748779235896, 1748779235896, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTYHR7RWX70M0QQHXR58C', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(34, 1748779235898, 1748779235898, 1748779235898, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTYHS2C34TGS5393Z4BT8', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(35, 1748779235899, 1748779235899, 1748779235899, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTYHT9P78E15NQT25BDAM', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, '\xc70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(36, 1748779235900, 1748779235900, 1748779235900, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTYHV2PRBYCDG0Y2HZHJ8', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(37, 1748779235904, 1748779235904, 1748779235904, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTYHZ85N3KEK6RB8KZ1WM', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, '\xd604007f80ff', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(38, 1748779235905, 1748779235905, 1748779235905, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTYJ15FW6YDFN9Q0QZQJE', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(39, 1748779235907, 1748779235907, 1748779235907, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTYJ265JBP77NWWBE1QBX', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(40, 1748779235908, 1748779235908, 1748779235908, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTYJ36NT9X6EB1YYEC46E', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(41, 1748779235909, 1748779235909, 1748779235909, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTYJ4D4WPPSWJWWXE676T', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, '"before\u0000after"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(42, 1748779235910, 1748779235910, 1748779235910, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTYJ5C4KRR95NX3WJVEPY', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, '"half \ud83d a pair"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(43, 1748779235911, 1748779235911, 1748779235911, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTYJ6D8BH2WS659KAX16H', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(44, 1748779235912, 1748779235912, 1748779235912, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTYJ8954BNX8C5G9Z3X2V', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(45, 1748779235913, 1748779235913, 1748779235913, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTYJ999BZS6DQS8QJJA3K', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(46, 1748779235915, 1748779235915, 1748779235915, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTYJA6DC9KSDF0M6YPGK1', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(47, 1748779235916, 1748779235916, 1748779235916, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNNTYJB6C2DC2G2Y8SJ3B35', 'acts-left', 'queued', 'act', NULL, NULL, 'queued', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(48, 1748779235917, 1748779235917, 1748779235917, 0, 32472144000000, 60000, 86400000, NULL, NULL, 2, -5, 0, 3, 0, 2, true, false, false, 'acts-left/01JWNNTYJD0B9CQH5CG0ZZSQ7H', 'acts-left', 'queued', 'act', NULL, NULL, NULL, 'trace-2', NULL, '{"kind":"fixed","attempts":3,"baseMs":2000,"capMs":2000,"jitter":0}', '{"nested":{"list":[1,"two",null]}}', NULL, '{"do":"work"}', NULL, NULL, NULL, 'tenant', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(49, 1748779235918, 1748779235918, 1748779235918, 0, NULL, NULL, NULL, NULL, NULL, 2, 7, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNNTYJE3SHPWW7ZQJX5V02Z', 'acts-left', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(50, 1748779235920, 1748779235920, 1748782835920, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNNTYJFB7KWBQEP00HB14G3', 'later', 'scheduled', 'act', NULL, NULL, 'delayed', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(51, 1748779235923, 1748779235923, 32472144000000, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNNTYJG5HBAA6WTFXVV58ZD', 'later', 'scheduled', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(22, 1748779235601, 1748779235741, 1748782835741, 1748779235732091, NULL, NULL, NULL, NULL, 1748779235732, 2, 0, 1, 4, 0, 3, true, false, true, 'acts/01JWNNTY8G8DNAE941RRB8FVVQ', 'acts', 'retry_wait', 'act', '1748779235732091:first-worker:d2d08886e3dbe5e42636ada1.3', 'first-worker', NULL, NULL, NULL, '{"kind":"exponential","attempts":4,"baseMs":5000,"capMs":60000,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}', '{"do":"later"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(30, 1748779235893, 1748779235893, 1748779235893, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTYHJD79S6G003Z42R8KQ', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(52, 1748779235925, 1748779235925, 1748779235925, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'paused/01JWNNTYJMC1K3VTTKXF2BSM59', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(53, 1748779235925, 1748779235925, 1748779235925, 0, NULL, NULL, NULL, NULL, NULL, 2, 1, 0, 7, 0, 3, false, false, false, 'paused/01JWNNTYJN9YBGQDPTV26NXPVS', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(57, 1748779235959, 1748779235959, 1748779235959, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNTYKNBGPZ0XV8VF805FD6', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(58, 1748779235962, 1748779235962, 1748779235962, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNTYKR1CZ2Q44NX1QR9VVS', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'c', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(55, 1748779235953, 1748779235953, 1748779235953, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNTYKE0W59J64PBCAEDK90', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'a', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(59, 1748779235963, 1748779236364, 1748779235963, 1748779236364361, NULL, NULL, NULL, 1748779266364, 1748779236364, 2, 0, 1, 7, 0, 3, false, false, false, 'lost/01JWNNTYKV25AG2J6MYPTEEHRQ', 'lost', 'running', 'act', '1748779236364361:dead-worker:3b5e6fdb78221f7085fce6ec.0', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779236394,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779236364361}]'),
	(60, 1748779235964, 1748779236364, 1748779235964, 1748779236364361, NULL, NULL, NULL, 1748779266364, 1748779236364, 2, 0, 1, 1, 0, 3, true, false, false, 'lost/01JWNNTYKW6WX6AZ8DF57TKRWF', 'lost', 'running', 'act', '1748779236364361:dead-worker:3b5e6fdb78221f7085fce6ec.1', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779236397,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779236364361}]'),
	(63, 1748779237075, 1748779237269, 2064139237269, 1748779237178038, NULL, NULL, NULL, NULL, 1748779237178, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNTZP81XK68Z8F7XRXT16X', 'default', 'scheduled', 'order', '1748779237178038:first-worker:9a080aac7302d7f7c9209eba.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"signalled"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["paid"]', NULL, NULL, NULL),
	(54, 1748779235946, 1748779236380, 1748779235946, 1748779236380738, NULL, NULL, NULL, 1748779266380, 1748779236380, 2, 0, 1, 7, 0, 3, false, false, false, 'limited/01JWNNTYK27RQ9HYG33SXK1Q9S', 'limited', 'running', 'act', '1748779236380738:dead-worker:3b5e6fdb78221f7085fce6ec.3', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'a', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779236397,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779236380738}]'),
	(56, 1748779235956, 1748779236381, 1748779235956, 1748779236381655, NULL, NULL, NULL, 1748779266381, 1748779236381, 2, 0, 1, 7, 0, 3, false, false, false, 'limited/01JWNNTYKJ91BWTTEK9EB2TWG3', 'limited', 'running', 'act', '1748779236381655:dead-worker:3b5e6fdb78221f7085fce6ec.4', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779236398,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779236381655}]'),
	(61, 1748779235967, 1748779236364, 1748779235967, 1748779236364361, NULL, NULL, NULL, 1748779266364, 1748779236364, 2, 0, 1, 7, 0, 3, false, true, false, 'lost/01JWNNTYKY8EC46SXCPAPM687N', 'lost', 'running', 'act', '1748779236364361:dead-worker:3b5e6fdb78221f7085fce6ec.2', 'dead-worker', NULL, NULL, NULL, NULL, '{"is":"to be cancelled"}', NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779236397,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779236364361}]'),
	(62, 1748779237063, 1748779237269, 2064139237269, 1748779237178038, NULL, NULL, NULL, NULL, 1748779237178, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNTZP35P6N0XWFFDCTKWHV', 'default', 'scheduled', 'order', '1748779237178038:first-worker:9a080aac7302d7f7c9209eba.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"waiting"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["paid"]', NULL, NULL, NULL),
	(64, 1748779237076, 1748779237269, 2064139237260, 1748779237178038, NULL, NULL, NULL, NULL, 1748779237178, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNTZPM2NJDF0DJWC2MPZJF', 'default', 'scheduled', 'order', '1748779237178038:first-worker:9a080aac7302d7f7c9209eba.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"sleeping"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[]', NULL, NULL, NULL),
	(68, 1748779237081, 1748779237081, 1748779237081, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'held/01JWNNTZPRDBKQE4X9GF7M1HA9', 'held', 'queued', 'part', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"paused"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(69, 1748779237092, 1748779237092, 1748779237092, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNTZPSBDAF4NN670ZS60NA', 'default', 'waiting', 'join', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNNTZPPF0Z1MJ3GC3TGTR2Y","held/01JWNNTZPRDBKQE4X9GF7M1HA9"]}}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(71, 1748779237324, 1748779237324, 1748779237324, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNTZY72NBZERPXREEZTEXA', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL, NULL, NULL),
	(72, 1748779237328, 1748779237328, 1748779237328, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNTZYD20CXF2ZAN3KSKMGH', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL, NULL, NULL, NULL),
	(73, 1748779237329, 1748779237329, 1748779237329, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNTZYHE9Y193VCACAJNG5F', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL, NULL, NULL),
	(74, 1748779237331, 1748779237331, 1748779237331, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNTZYJ9A5KZ4DTS0ATMQNH', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL, NULL, NULL, NULL),
	(75, 1748779237332, 1748779237332, 1748779237332, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNTZYK82GFREB3WCGYM8BQ', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a3"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL, NULL, NULL),
	(77, 1748779238099, 1748779238099, 1748779238099, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'hooks/01JWNNV0MWVZQ7JHTSPGBZ0EBZ', 'hooks', 'queued', 'undo', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hookOf":{"id":"default/01JWNNV0HP4AHV1EDXH20AF00K","hook":"onDead"}}}', NULL, '{"id":"default/01JWNNV0HP4AHV1EDXH20AF00K","type":"booking","input":"enqueued","metadata":null,"failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"throttle","key":"default/01JWNNV0HP4AHV1EDXH20AF00K","forMs":86400000}', NULL, NULL),
	(90, 1748779238360, 1748779238360, 1748779238360, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNV0YPAGCXYZ5WRW53WPZJ', 'default', 'waiting', 'reindex', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"follow-up"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"debounce","key":"busy","waitMs":0,"maxWaitMs":null,"sender":"8a45b029","followUpOf":"default/01JWNNV0RD8YE29TAX4604A5TD"}', NULL, NULL),
	(87, 1748779238238, 1748779238307, 2064139238307, 1748779238273557, NULL, NULL, NULL, NULL, 1748779238273, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNV0T6FS7A2W0CTVAH0000', 'default', 'scheduled', 'segment', '1748779238273557:default-worker:deba9fd01d2d52d7712ef27d.1', 'default-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNV0RW5CFJJW0RMQ3BQ7Y9"}}', NULL, '"slow"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL, NULL, NULL),
	(88, 1748779238238, 1748779238238, 1748779238238, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNV0T6FS7A2W0CTVAH0001', 'default', 'waiting', 'segment', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNV0RW5CFJJW0RMQ3BQ7Y9"}}', NULL, '"never"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(86, 1748779238237, 1748779238237, 1748779238237, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNV0T6K5TFVNMJ21NG0002', 'default', 'waiting', 'segment', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNV0RS4JYE9S8EG6DYZQQW"}}', NULL, '"last"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(80, 1748779238167, 1748779238266, 2064139238263, 1748779238181089, NULL, NULL, NULL, NULL, 1748779238181, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNV0RD8YE29TAX4604A5TD', 'default', 'scheduled', 'reindex', '1748779238181089:default-worker:848f8f12e4ca85e2fa661fd5.2', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"started"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', '{"kind":"debounce","key":"busy","waitMs":0,"maxWaitMs":null,"sender":"8a45b029"}', NULL, NULL),
	(83, 1748779238173, 1748779238266, 2064139238266, 1748779238181089, NULL, NULL, NULL, NULL, 1748779238181, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNV0RXC42W82E2KC9WJMAJ', 'default', 'scheduled', 'answer', '1748779238181089:default-worker:848f8f12e4ca85e2fa661fd5.5', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"plain"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL, NULL, NULL),
	(81, 1748779238171, 1748779238269, 2065003238269, 1748779238181089, NULL, NULL, NULL, NULL, 1748779238181, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNV0RS4JYE9S8EG6DYZQQW', 'default', 'scheduled', 'video', '1748779238181089:default-worker:848f8f12e4ca85e2fa661fd5.3', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '["first","slow","last"]', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/default/01JWNNV0T6K5TFVNMJ21NG0"]', NULL, NULL, NULL),
	(82, 1748779238172, 1748779238269, 2065003238269, 1748779238181089, NULL, NULL, NULL, NULL, 1748779238181, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNV0RW5CFJJW0RMQ3BQ7Y9', 'default', 'scheduled', 'video', '1748779238181089:default-worker:848f8f12e4ca85e2fa661fd5.4', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '["slow","never"]', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/default/01JWNNV0T6FS7A2W0CTVAH0"]', NULL, NULL, NULL),
	(85, 1748779238237, 1748779238322, 2064139238322, 1748779238316865, NULL, NULL, NULL, NULL, 1748779238316, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNV0T6K5TFVNMJ21NG0001', 'default', 'scheduled', 'segment', '1748779238316865:default-worker:8756b97caa099fc158cb22ef.0', 'default-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNV0RS4JYE9S8EG6DYZQQW"}}', NULL, '"slow"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL, NULL, NULL),
	(89, 1748779238356, 1748779238356, 1748779238356, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNV0YK3B7ZXGJCVVRYM7FR', 'default', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"unique"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"unique","key":"account"}', NULL, NULL),
	(91, 1748779238367, 1748779238371, 1748782838371, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNV0YW2DRR61632NWY0T6A', 'default', 'scheduled', 'reindex', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"final"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"debounce","key":"idle","waitMs":3600000,"maxWaitMs":null,"sender":"8a45b029"}', NULL, NULL),
	(92, 1748779238375, 1748779238375, 1748779238375, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNV0Z67RZA5VEGNMFDZ473', 'default', 'queued', 'booking', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', NULL, '"failed"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(93, 1748779238377, 1748779238377, 2064139238377, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNV0Z8DWZ468MTB824J2A2', 'default', 'scheduled', 'booking', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', NULL, '"cancelled"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(94, 1748779238407, 1748779238407, 1748779238407, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV106FFQ4AWJN8M3KTFJF', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(95, 1748779238411, 1748779238411, 1748779238411, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV10811WERSXKBX7SCWXX', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(96, 1748779238413, 1748779238413, 1748779238413, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV10CA1F71TV7HF0PQ2FF', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(97, 1748779238414, 1748779238414, 1748779238414, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV10DFNYBW8CK2HCPK08K', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(98, 1748779238415, 1748779238415, 1748779238415, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV10EFAA6MA19Y8VBNE8E', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(99, 1748779238416, 1748779238416, 1748779238416, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV10FCSY0294XDVBM9H26', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(100, 1748779238417, 1748779238417, 1748779238417, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV10H76EPYTG53CEJPP1W', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"small"', NULL, NULL, NULL, 'small', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(101, 1748779238418, 1748779238418, 1748779238418, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV10J92BFJ4F1HS3JB4WW', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"small"', NULL, NULL, NULL, 'small', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(102, 1748779238419, 1748779238419, 1748779238419, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV10KETCRB7M26R1296FJ', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"paused"', NULL, NULL, NULL, 'paused', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(103, 1748779238420, 1748779238420, 1748779238420, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV10MBTD4RM00F57N225Z', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"limited"', NULL, NULL, NULL, 'limited', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(104, 1748779238421, 1748779238421, 1748779238421, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV10NCNZXFG2WRVN11BH9', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"limited"', NULL, NULL, NULL, 'limited', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(106, 1748779238434, 1748779238497, 2064139238497, 1748779238455133, NULL, NULL, NULL, NULL, 1748779238455, 4, 0, 0, 7, 0, 3, false, false, true, 'secrets/01JWNNV10T17YYBKG2KCA6JSRW', 'secrets', 'scheduled', 'answer', '1748779238455133:secrets-worker:4e02f95dce21ecc8f55e4b8d.1', 'secrets-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b31d6f553acd8904c97f544c8909f6a05b6ae4d73e9b3a2e4b19c099124f417944d40d8dfcd927669d6df7155', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["go"]', NULL, NULL, NULL),
	(107, 1748779238530, 1748779238530, 1748779238530, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'secrets/01JWNNV141BYTEJWRA1BVSAPSY', 'secrets', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b3173592523dac1f2b4b97d5da11426a5b261729dfaad740ed5f6dbf2503264c9a7f2f384b7175175f0699698', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(108, 1748779239054, 1748779239054, 1748779239054, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'postponed/01JWNNV1M991RN7A3G0690JAPA', 'postponed', 'queued', 'unhandled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"unhandled"', NULL, NULL, NULL, 'unhandled', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(109, 1748779239063, 1748779239151, 1748782839151, 1748779239137570, NULL, NULL, NULL, NULL, 1748779239137, 5, 0, 0, 1, 0, 3, true, false, true, 'postponed/01JWNNV1MF9PRVR3KX1JR4C15P', 'postponed', 'scheduled', 'quick', '1748779239137570:first-worker:a07fdd2bb94b6f2c34fa67c9.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"snoozed"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(110, 1748779239065, 1748779239181, 1748779239065, 1748779239168472, NULL, NULL, NULL, NULL, 1748779239168, 5, 0, 0, 1, 0, 3, true, false, true, 'postponed/01JWNNV1MS0R25J0QS0H50W9EY', 'postponed', 'queued', 'quick', '1748779239168472:first-worker:ef40f76862dbe478923a1471.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"rate limited"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(111, 1748779239207, 1748779239224, 1748782839224, 0, NULL, NULL, NULL, NULL, NULL, 5, 5, 0, 7, 0, 3, false, false, false, 'postponed/01JWNNV1S66EP4NYZC9HSPYC7S', 'postponed', 'scheduled', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"updated"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(116, 1748779239302, 1748779239932, 1748779239302, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1W56G3PRX5RV0Y3TR96', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.4', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '4', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(117, 1748779239303, 1748779239932, 1748779239303, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1W7C68RGXEWCW7171D7', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.5', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '5', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(118, 1748779239304, 1748779239932, 1748779239304, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1W7C68RGXEWCW7171D8', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.6', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '6', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(119, 1748779239305, 1748779239932, 1748779239305, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1W8AYRMMJHK4EHCAQY0', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.7', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '7', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(120, 1748779239305, 1748779239932, 1748779239305, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1W90T9T8KZ7J7VDYWBG', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.8', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '8', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(121, 1748779239306, 1748779239932, 1748779239306, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WA6V3KFAME5FD9C278', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.9', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '9', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(122, 1748779239307, 1748779239932, 1748779239307, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WBCES8HDY02NB59NJF', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.10', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '10', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(123, 1748779239308, 1748779239932, 1748779239308, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WCAHPRX9WECDXSMG2B', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.11', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '11', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(124, 1748779239309, 1748779239932, 1748779239309, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WD8TFXSB8WD0QE7QYV', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.12', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '12', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(155, 1748779239334, 1748779239852, 1748779239334, 1748779239852472, NULL, NULL, NULL, 1748779839852, 1748779239852, 5, 0, 1, 7, 0, 3, false, false, false, 'ledger/01JWNNV1X341NRD7SVVWZGWWAM', 'ledger', 'running', 'slow', '1748779239852472:ledger-worker:9aa51bfae015fbbd9dc4b0a4~b.0', 'ledger-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 2599555378, NULL, NULL, NULL, NULL, NULL, NULL),
	(131, 1748779239314, 1748779239932, 1748779239314, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WHBTJ51S93123RFR50', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.19', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '19', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(132, 1748779239314, 1748779239932, 1748779239314, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WJA2TGCNW77HPTWS94', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.20', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '20', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(133, 1748779239315, 1748779239932, 1748779239315, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WK2D6J6TNGM0SF83J8', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.21', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '21', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(134, 1748779239316, 1748779239932, 1748779239316, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WMFGF5TQC3M65XPYWA', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.22', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '22', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(135, 1748779239316, 1748779239932, 1748779239316, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WMFGF5TQC3M65XPYWB', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.23', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '23', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(136, 1748779239317, 1748779239932, 1748779239317, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WNFWJ6Y0AGV4T1R2JM', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.24', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '24', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(137, 1748779239318, 1748779239932, 1748779239318, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WP3ZDFF33QSH2SXQVN', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.25', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '25', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(138, 1748779239319, 1748779239932, 1748779239319, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WP3ZDFF33QSH2SXQVP', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.26', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '26', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(139, 1748779239319, 1748779239932, 1748779239319, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WQ3PF29RT3DJ2ZBDBR', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.27', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '27', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(140, 1748779239320, 1748779239932, 1748779239320, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WRFRWX8PSHM5J26KRN', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.28', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '28', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(141, 1748779239320, 1748779239932, 1748779239320, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WRFRWX8PSHM5J26KRP', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.29', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '29', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(142, 1748779239321, 1748779239932, 1748779239321, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WS58BPJ73PD6CFG66A', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.30', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '30', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(143, 1748779239322, 1748779239932, 1748779239322, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WS58BPJ73PD6CFG66B', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.31', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '31', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(152, 1748779239328, 1748779239793, 1748779239328, 1748779239793627, NULL, NULL, NULL, 1748779839972, 1748779239793, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNNV1WZEBH0FGH37PJS6R8J', 'batches', 'running', 'batch', '1748779239793627:batches-worker:893cabefa3bd3e6726d3d773~b.0', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"a"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(153, 1748779239328, 1748779239793, 1748779239328, 1748779239793627, NULL, NULL, NULL, 1748779839972, 1748779239793, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNNV1X0C50HQTSHCZ5DV3P8', 'batches', 'running', 'batch', '1748779239793627:batches-worker:893cabefa3bd3e6726d3d773~b.1', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"b"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE VALUES
	(154, 1748779239330, 1748779239793, 1748779239330, 1748779239793627, NULL, NULL, NULL, 1748779839972, 1748779239793, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNNV1X1369Y04RADD5ESADM', 'batches', 'running', 'batch', '1748779239793627:batches-worker:893cabefa3bd3e6726d3d773~b.2', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"c"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(156, 1748779239337, 1748779239337, 1748779239337, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNV1X71SYSRW0YKCZW2TJ0', 'ledger', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"second"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 2599555378, NULL, NULL, NULL, NULL, NULL, NULL),
	(163, 1748779240692, 1748779240783, 1748782840783, 1748779240755284, NULL, NULL, NULL, NULL, 1748779240755, 6, 0, 1, 7, 0, 3, false, false, true, 'transfers/01JWNNV376E4BB9M5QD96VTJCQ', 'transfers', 'retry_wait', 'transfer', '1748779240755284:first-worker:352011dea31dcb0878967469.0', 'first-worker', NULL, NULL, NULL, '{"kind":"exponential","attempts":7,"baseMs":2000,"capMs":900000,"jitter":0.2}', NULL, '{"code":"HANDLER_ERROR","message":"retry after 1h","name":"RetryAfter","retryAfterMs":3600000}', '"retrying 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'retrying', NULL),
	(158, 1748779239865, 1748779239865, 1748779239865, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNNV2DJCFFE8RD8S0BHDM73', 'idle', 'queued', 'quick', NULL, NULL, 'ehuIgtbbhImunpDS21oMQibKc422ljgOk4pjqJfSXF0:1TXz0KdFGkSMq6QkoeOwC5:1', NULL, NULL, NULL, NULL, NULL, '"from a step"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(170, 1748779240852, 1748779240852, 1748779240852, 0, NULL, NULL, NULL, NULL, NULL, 6, 3, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNV3CKF04BQMBF8QECXDTZ', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"retrying 3"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'retrying', NULL),
	(164, 1748779240713, 1748779240800, 2064139240795, 1748779240755284, NULL, NULL, NULL, NULL, 1748779240755, 6, 0, 0, 7, 0, 3, false, false, true, 'transfers/01JWNNV37W6BFPN2MQQXYTCEZG', 'transfers', 'scheduled', 'transfer', '1748779240755284:first-worker:352011dea31dcb0878967469.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"suspended 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL, 'suspended', NULL),
	(125, 1748779239310, 1748779239932, 1748779239310, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WD8TFXSB8WD0QE7QYW', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.13', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '13', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(126, 1748779239310, 1748779239932, 1748779239310, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WE92D2ETKEWYKYK79S', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.14', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '14', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(127, 1748779239311, 1748779239932, 1748779239311, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WFCM5E20XMC7V0Z7R9', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.15', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '15', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(128, 1748779239312, 1748779239932, 1748779239312, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WFCM5E20XMC7V0Z7RA', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.16', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '16', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(129, 1748779239313, 1748779239932, 1748779239313, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WG786XDAJEFMJJKKFJ', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.17', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '17', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(130, 1748779239313, 1748779239932, 1748779239313, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WHBTJ51S93123RFR4Z', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.18', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '18', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(144, 1748779239322, 1748779239932, 1748779239322, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WT6G3ER0Z0EXJGCW8X', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.32', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '32', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(145, 1748779239323, 1748779239932, 1748779239323, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WVATY3NTDVEQ8JGC6F', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.33', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '33', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(146, 1748779239324, 1748779239932, 1748779239324, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WVATY3NTDVEQ8JGC6G', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.34', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '34', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(147, 1748779239324, 1748779239932, 1748779239324, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WW0Z3C16QVX7PNH3JY', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.35', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '35', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(148, 1748779239325, 1748779239932, 1748779239325, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WX4V52N1Y0X274AE0A', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.36', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '36', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(149, 1748779239326, 1748779239932, 1748779239326, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WX4V52N1Y0X274AE0B', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.37', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '37', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(150, 1748779239326, 1748779239932, 1748779239326, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WYBC0SQ44PRH9K3EFQ', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.38', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '38', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(151, 1748779239327, 1748779239932, 1748779239327, 1748779239932226, NULL, NULL, NULL, 1748779839932, 1748779239932, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNV1WZEBH0FGH37PJS6R8H', 'bulk', 'running', 'slow', '1748779239932226:bulk-worker:4ce9722addf2921bab1ade24~b.39', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '39', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(157, 1748779239339, 1748779239827, 1748779239339, 1748779239827717, NULL, NULL, NULL, 1748779839827, 1748779239827, 5, 0, 1, 7, 0, 3, false, false, true, 'steps/01JWNNV1XAFKBNRXFBRB3XB3K0', 'steps', 'running', 'steps', '1748779239827717:steps-worker:21fb30debbba26226ddc22f1~b.0', 'steps-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"isSql":true}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 2, NULL, NULL, NULL, NULL),
	(159, 1748779240001, 1748779240001, 1748779240001, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNV2J02M026JBVM0V8BZTH', 'ledger', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"third"', NULL, NULL, NULL, NULL, true, NULL, NULL, 258, NULL, 2599555378, NULL, NULL, NULL, NULL, NULL, NULL),
	(160, 1748779240008, 1748779240008, 1748779240008, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNNV2J4FY0RVRR0B2A8HZRJ', 'idle', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"from a transaction"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(161, 1748779240012, 1748779240012, 1748779240012, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNNV2JCAR57M8F8QTH0RCNP', 'idle', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"from SQL"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(167, 1748779240845, 1748779240845, 1748779240845, 0, NULL, NULL, NULL, NULL, NULL, 6, 2, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNV3CB3E4B4A9A65DHK575', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"running 2"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'running', NULL),
	(168, 1748779240848, 1748779240848, 1748779240848, 0, NULL, NULL, NULL, NULL, NULL, 6, 3, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNV3CFDPD9NCDCMZSMNBTS', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"running 3"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'running', NULL),
	(169, 1748779240850, 1748779240850, 1748779240850, 0, NULL, NULL, NULL, NULL, NULL, 6, 2, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNV3CH8R0HYBFEXND69575', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"retrying 2"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'retrying', NULL),
	(171, 1748779240855, 1748779240855, 1748779240855, 0, NULL, NULL, NULL, NULL, NULL, 6, 2, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNV3CP0W85QF8FX02M36NV', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"suspended 2"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'suspended', NULL),
	(172, 1748779240858, 1748779240858, 1748779240858, 0, NULL, NULL, NULL, NULL, NULL, 6, 3, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNV3CR4268F458KBQK5SKF', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"suspended 3"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'suspended', NULL),
	(185, 1748779241017, 1748779241017, 2064139241011, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'accounts/01JWNNV3HJDP5DKFG1ZPMG8VY8', 'accounts', 'scheduled', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"deposit","version":2,"timer":{"name":"fee","id":"accounts/01JWNNV3HJDP5DKFG1ZPMG8VY8"}}}}', NULL, '16', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(166, 1748779240842, 1748779241684, 1748779240842, 1748779241684785, NULL, NULL, NULL, 1748779841684, 1748779241684, 6, 0, 1, 7, 0, 3, false, false, false, 'transfers/01JWNNV3C89XKWGKDSPRC2W5BW', 'transfers', 'running', 'transfer', '1748779241684785:killed:358d112aac2d1608415fb564.0', 'killed', NULL, NULL, NULL, NULL, NULL, NULL, '"running 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'running', NULL),
	(188, 1748779241074, 1748779241684, 1748779241074, 1748779241684785, NULL, NULL, NULL, 1748779841684, 1748779241684, 6, 0, 1, 7, 0, 3, false, false, true, 'accounts/01JWNNV3KH82ZCVDXCS3T7TQTF', 'accounts', 'running', 'account', '1748779241684785:killed:358d112aac2d1608415fb564.1', 'killed', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"payer","message":"pay","version":2}}}', NULL, '{"to":"payee","amount":30}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account/payer', NULL),
	(182, 1748779240962, 1748779240962, 1748786440952, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'accounts/01JWNNV3FQDG79FA019ZRRT6SP', 'accounts', 'scheduled', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"deposit","version":2,"timer":{"name":"interest","id":"accounts/01JWNNV3FQDG79FA019ZRRT6SP"}}}}', NULL, '2', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(187, 1748779241053, 1748779241053, 1748865641051, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'sessions/01JWNNV3JT01JAG1A6DE1J9QS3', 'sessions', 'scheduled', 'session', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"abandoned","message":"$idle","version":1,"timer":{"name":"$idle","id":"sessions/01JWNNV3JT01JAG1A6DE1J9QS3"}}}}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(184, 1748779241005, 1748779241005, 2064139241002, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'accounts/01JWNNV3HAAH3R581S69ZFG5N0', 'accounts', 'scheduled', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"deposit","version":2,"timer":{"name":"bonus","id":"accounts/01JWNNV3HAAH3R581S69ZFG5N0"}}}}', NULL, '8', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(189, 1748779241080, 1748779241080, 1748779241080, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'accounts/01JWNNV3KMF3XRZWCWTY2WBF0S', 'accounts', 'waiting', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"payer","message":"deposit","version":2}}}', NULL, '5', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account/payer', NULL),
	(201, 1748779241139, 1748779241139, 1748782841083, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'orders/01JWNNV3ND9FG4QXSQTQN84XYF', 'orders', 'scheduled', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"expiring","message":"xstate.timer","version":1,"timer":{"name":"1:xstate.after.3600000.order.open","id":"orders/01JWNNV3ND9FG4QXSQTQN84XYF"}}}}', NULL, '"1:xstate.after.3600000.order.open"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(207, 1748779241157, 1748779241157, 2064139241091, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'orders/01JWNNV3P1AQG2CB3VVZMVTX1W', 'orders', 'scheduled', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"held","message":"xstate.timer","version":1,"timer":{"name":"2:xstate.after.315360000000.order.held","id":"orders/01JWNNV3P1AQG2CB3VVZMVTX1W"}}}}', NULL, '"2:xstate.after.315360000000.order.held"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(210, 1748779241200, 1748779241200, 1748779241200, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'shipments/01JWNNV3PVNX615F98QEEBH000', 'shipments', 'queued', 'ship', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"orders/01JWNNV3P1AQG2CB3VVZMVTX1X"}}', NULL, '3', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(208, 1748779241157, 1748779241213, 2065003241213, 1748779241160550, NULL, NULL, NULL, NULL, 1748779241160, 6, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNNV3P1AQG2CB3VVZMVTX1X', 'orders', 'scheduled', 'order', '1748779241160550:first-worker:c0c6c25ed7df6205373eabbe.1', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"shipping","message":"xstate.result","version":1,"task":{"name":"2:ship","id":"orders/01JWNNV3P1AQG2CB3VVZMVTX1X"}}}}', NULL, '{"src":"ship"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/shipments/01JWNNV3PVNX615F98QEEBH"]', NULL, NULL, NULL),
	(209, 1748779241177, 1748779241217, 2065003241217, 1748779241183195, NULL, NULL, NULL, NULL, 1748779241183, 6, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNNV3PJ7ZCSN781E89PMG3M', 'orders', 'scheduled', 'order', '1748779241183195:first-worker:a7e3da59812b75d29a15e075.0', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"recalled","message":"xstate.result","version":1,"task":{"name":"2:ship","id":"orders/01JWNNV3PJ7ZCSN781E89PMG3M"}}}}', NULL, '{"src":"ship"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/shipments/01JWNNV3QHP2RKZNWA731M1"]', NULL, NULL, NULL),
	(214, 1748779241787, 1748779241787, 1748779241787, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'accounts/01JWNNV49S0GQAM42AEWM0HZSS', 'accounts', 'queued', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"closed","message":"$delete","version":2}}}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account/closed', NULL),
	(211, 1748779241211, 1748779241211, 1748779241211, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'shipments/01JWNNV3QHP2RKZNWA731M1000', 'shipments', 'queued', 'ship', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"orders/01JWNNV3PJ7ZCSN781E89PMG3M"}}', NULL, '4', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(213, 1748779241748, 1748779241754, 1748779241748, 1748779241754686, NULL, NULL, NULL, 1748779841754, 1748779241754, 6, 0, 1, 7, 0, 3, false, false, false, 'orders/01JWNNV47T5V0M7V8ZDH8CW5XA', 'orders', 'running', 'order', '1748779241754686:killed:533d5aef9ba441bf8092d9ce.0', 'killed', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"xstate.result","version":1,"task":{"name":"2:charge","id":"orders/01JWNNV47T5V0M7V8ZDH8CW5XA"}}}}', NULL, '{"src":"charge"}', NULL, '{"promiseStartedAt":1748779241763}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(215, 1748779241790, 1748779241791, 1748779241790, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'orders/01JWNNV49XCZ3ZSZWNE1X6DN33', 'orders', 'queued', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"APPROVE","version":1}}}', NULL, '{"by":"bob"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'order/reviewing', NULL),
	(216, 1748779241873, 1748779241873, 1748779241873, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNV4CD06R4D0M7QGYEQB6A', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"committed 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'committed', NULL),
	(217, 1748779242399, 1748779242514, 2064139242517, 1748779242440396, NULL, NULL, NULL, NULL, 1748779242440, 7, 0, 0, 7, 0, 3, false, false, true, 'renders/01JWNNV4WS9T89AA4WQX3W8PYV', 'renders', 'scheduled', 'render', '1748779242440396:first-worker:4d38aff48d54078acaed3497.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~callback/render/01JWNNV4WS9T89AA4WQX3W8PYV"]', NULL, NULL, NULL),
	(228, 1748779244050, 1748779244204, 2064139244203, 1748779244108860, NULL, NULL, NULL, NULL, 1748779244108, 8, 0, 0, 7, 0, 3, false, false, true, 'plain/01JWNNV6GB83CZZZA4A76T551R', 'plain', 'scheduled', 'edit', '1748779244108860:first-worker:20da315105143e2fa1f9f779.1', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"label":"plain edit"}}', NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3836616565653562663131386566663033623863316536362f76616c7565732f623134616236323335343861336237393235313531363862222c226279746573223a313130322c22736861323536223a224657626377775474647472396f335751563342637273706b38364a74394f577566334b6c633171466b79673d222c22666f726d223a2274657874227d', NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3836616565653562663131386566663033623863316536362f76616c7565732f386530346638316537343432626564303032653731383262222c226279746573223a313130322c22736861323536223a22504a66752f62767867664e4d73545469776d4f434a66773071503135462f4b2f332f2f537870525948326f3d222c22666f726d223a2274657874227d', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["go"]', NULL, NULL, NULL),
	(236, 1748779244439, 1748779244439, 1748779244439, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNV6WN5TQZH3MMRG6HKYGN', 'ledger', 'waiting', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"holdsSequence":true}}', NULL, '"blocked"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account', NULL),
	(218, 1748779242550, 1748779242574, 2064139242574, 1748779242564205, NULL, NULL, NULL, NULL, 1748779242564, 7, 0, 0, 7, 0, 3, false, false, true, 'checkouts/01JWNNV51MCPCF1R1RPWN8AH3F', 'checkouts', 'scheduled', 'checkout', '1748779242564205:first-worker:f59a07e7c05ee80eaa50276a.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL, NULL, NULL),
	(222, 1748779242705, 1748779243259, 1748779242705, 1748779243259837, NULL, NULL, NULL, 1748779843434, 1748779243259, 7, 0, 1, 3, 0, 3, true, false, false, 'short-exports/01JWNNV56E8FHTT2X09HC4N9DK', 'short-exports', 'running', 'export', '1748779243259837:short-exports-worker:83b4191ee7d901366ee7d0fd.0', 'short-exports-worker', NULL, NULL, NULL, '{"kind":"onCrash","attempts":3,"baseMs":0,"capMs":0,"jitter":0}', NULL, NULL, '2', NULL, '{"lines":2,"run":1}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779243272,\"level\":\"info\",\"attempt\":1,\"msg\":\"run 1\",\"fields\":{\"line\":1}}", "number": 1, "lease_epoch": 1748779243259837}, {"line": "{\"at\":1748779243272,\"level\":\"info\",\"attempt\":1,\"msg\":\"run 1\",\"fields\":{\"line\":2}}", "number": 2, "lease_epoch": 1748779243259837}]'),
	(219, 1748779242587, 1748779242608, 2064139242608, 1748779242595015, NULL, NULL, NULL, NULL, 1748779242595, 7, 0, 0, 7, 0, 3, false, false, true, 'checkouts/01JWNNV52TCCMYJ7WEA91C93W4', 'checkouts', 'scheduled', 'checkout', '1748779242595015:first-worker:9fc7c872852f648af8351045.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL, NULL, NULL),
	(221, 1748779242701, 1748779243367, 1748779242701, 1748779243367104, NULL, NULL, NULL, 1748779843367, 1748779243367, 7, 0, 1, 7, 0, 3, false, false, true, 'agents/01JWNNV56CCM5NNN2QZ5VSVDW3', 'agents', 'running', 'agent', '1748779243367104:agents-worker:b396d17ff47090e23dacff5f.0', 'agents-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"lookup"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(224, 1748779243478, 1748779243478, 1748779243478, 0, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, 3, 0, 3, true, false, false, 'failures/01JWNNV5YNBY2J4DWWC234Q436', 'failures', 'queued', 'fail', NULL, NULL, NULL, NULL, NULL, '{"kind":"onCrash","attempts":3,"baseMs":0,"capMs":0,"jitter":0}', NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(220, 1748779242617, 1748779242689, 2064139242689, 1748779242623031, NULL, NULL, NULL, NULL, 1748779242623, 7, 0, 0, 7, 0, 3, false, false, true, 'agents/01JWNNV53R2088GDWVE0DNEDRD', 'agents', 'scheduled', 'agent', '1748779242623031:first-worker:331dbf75185fdad93bac7186.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"refund"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~approval/S2M5CyONPU9ZxfNv0ElF51I5vJv5esGVyAokKifLw-I"]', NULL, NULL, NULL),
	(223, 1748779242707, 1748779243334, 1748779242707, 1748779243334709, NULL, NULL, NULL, 1748779843334, 1748779243334, 7, 0, 1, 3, 0, 3, true, false, true, 'long-exports/01JWNNV56K3SSSXCNY7R91KZ1X', 'long-exports', 'running', 'export', '1748779243334709:long-exports-worker:cf349bf6d311f18ea7fe794c.0', 'long-exports-worker', NULL, NULL, NULL, '{"kind":"onCrash","attempts":3,"baseMs":0,"capMs":0,"jitter":0}', NULL, NULL, '12', NULL, '{"lines":12,"run":1}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(225, 1748779243482, 1748779243482, 1748779243482, 0, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, 1, 0, 3, true, false, false, 'timeouts/01JWNNV5YR522Q7AQN4R050DHH', 'timeouts', 'queued', 'hang', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"overrides":["timeout"]}}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(226, 1748779243484, 1748779243484, 1748779243484, 0, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, 1, 0, 3, true, false, false, 'timeouts/01JWNNV5YV0W5A5G6YJ8BX0JCK', 'timeouts', 'queued', 'hang', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(243, 1748779244610, 1748779244613, 1748779244610, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'albums/01JWNNV71NF3FRRQGY7N8KX000', 'albums', 'queued', 'album', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"asked","message":"add","version":1},"invokedBy":"questions/01JWNNV711DGMMRHPHFQ1WJMC3"}}', NULL, '"gift"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'album/asked', NULL),
	(230, 1748779244246, 1748779244246, 1748779244246, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'plain/01JWNNV6PKEX37SC67ZFTM9FF4', 'plain', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3836616565653562663131386566663033623863316536362f76616c7565732f633432613839396436366561313936333734313462626638222c226279746573223a313130322c22736861323536223a2276494b4258416b6e536e766e51514d745071626b687063762f33594437483172386d674a634969563856733d222c22666f726d223a2274657874227d', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(232, 1748779244259, 1748779244371, 2064139244371, 1748779244288583, NULL, NULL, NULL, NULL, 1748779244288, 8, 0, 0, 7, 0, 3, false, false, true, 'encrypted/01JWNNV6PXC6MYHKE55Q7X7JNS', 'encrypted', 'scheduled', 'edit', '1748779244288583:first-worker:b3f5f0669eb578c7d782ad2c.1', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"label":"encrypted edit"}}', NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3836616565653562663131386566663033623863316536362f76616c7565732f336661383261333730333133393231616461306266626364222c226279746573223a313130322c22736861323536223a22565552356d5a786e4f6558646932303444436b524c787566377371776971557a79565a6f445068424c33493d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3836616565653562663131386566663033623863316536362f76616c7565732f613961653962373338393362653136363763383037383233222c226279746573223a313130322c22736861323536223a2273757736736f396639444e78715857755068344c71666e6e7359756237646c447a6b436d574c79573747553d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["go"]', NULL, NULL, NULL),
	(234, 1748779244411, 1748779244411, 1748779244411, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'encrypted/01JWNNV6VQCFEXR2RERYCCB22X', 'encrypted', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3836616565653562663131386566663033623863316536362f76616c7565732f656461646537623830613630643563613938303939346335222c226279746573223a313130322c22736861323536223a226d2f304e626a68476b56375877485a696436375149376f6543725a58637175774f4c655a5a44544d686a6f3d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(240, 1748779244545, 1748779244545, 1748865644512, 0, NULL, NULL, NULL, NULL, NULL, 8, 2147483647, 0, 10000, 0, 10000, true, false, false, 'albums/01JWNNV6ZN2HYSQHQQYCSFG5D8', 'albums', 'scheduled', 'album', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"daily","message":"add","version":1,"timer":{"name":"snapshot","id":"albums/01JWNNV6ZN2HYSQHQQYCSFG5D8"}}}}', NULL, '"tick"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(241, 1748779244575, 1748779244576, 1748779244575, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'albums/01JWNNV70W5B8MDGVZ1DY4VH7T', 'albums', 'queued', 'album', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"erased","message":"$erase","version":9007199254740991}}}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'album/erased', NULL),
	(242, 1748779244578, 1748779244619, 2065003244619, 1748779244583912, NULL, NULL, NULL, NULL, 1748779244583, 8, 0, 0, 7, 0, 3, false, false, true, 'questions/01JWNNV711DGMMRHPHFQ1WJMC3', 'questions', 'scheduled', 'ask', '1748779244583912:first-worker:2c5481ee0fbfac0a66c46a29.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"gift"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/albums/01JWNNV71NF3FRRQGY7N8KX"]', NULL, NULL, NULL),
	(250, 1748779245634, 1748779245707, 2064139245693, 1748779245682747, NULL, NULL, NULL, NULL, 1748779245682, 9, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNNV82130CBA2J3E2RN2J45', 'orders', 'scheduled', 'order', '1748779245682747:first-worker:a45ef0b58540a2b995a6ab03.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"unsent"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~event/paid/unsent"]', NULL, NULL, NULL),
	(245, 1748779245367, 1748779245525, 1748865648478, 1748779245486475, NULL, NULL, NULL, NULL, 1748779245486, 9, 0, 0, 7, 0, 3, false, false, true, 'calls/01JWNNV7SEF4NVVX5C8NP9D5KN', 'calls', 'scheduled', 'call', '1748779245486475:first-worker:7c8f21216655394b32340ed4.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(252, 1748779245700, 1748779245725, 1748779245700, 0, NULL, NULL, NULL, NULL, NULL, 9, 0, 0, 7, 0, 3, false, false, false, 'holdfast.events/01JWNNV840DM1DBZ52D01A3EDN', 'holdfast.events', 'waiting', '$event-waits', NULL, NULL, '~waits/paid/unsent', NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(246, 1748779245369, 1748779245551, 1748865648474, 1748779245534032, NULL, NULL, NULL, NULL, 1748779245534, 9, 0, 0, 7, 0, 3, false, false, true, 'calls/01JWNNV7SRABPT9YA0MNC8ZQY5', 'calls', 'scheduled', 'call', '1748779245534032:first-worker:d7ce3b41c24d51f5eac3da8e.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"second"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(251, 1748779245635, 1748779245732, 2064139245716, 1748779245709139, NULL, NULL, NULL, NULL, 1748779245709, 9, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNNV823FCA78SH882QJ1MJ4', 'orders', 'scheduled', 'order', '1748779245709139:first-worker:3e2c863d22748e2a304d0512.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"unsent"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~event/paid/unsent"]', NULL, NULL, NULL),
	(254, 1748779245846, 1748779245846, 1748779245846, 0, NULL, NULL, NULL, NULL, NULL, 9, 0, 0, 7, 0, 3, false, false, true, 'shipments/01JWNNV865G9EAVJN1Q7GND57Y', 'shipments', 'queued', 'shipment', NULL, NULL, NULL, NULL, 'shipments/01JWNNV85H1ME5SQ8MQE3K8RZE', NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL, NULL, NULL),
	(259, 1748779246177, 1748779246194, 2064139246194, 1748779246180462, NULL, NULL, NULL, NULL, 1748779246180, 9, 0, 0, 7, 0, 3, false, false, true, 'chats/01JWNNV8JP59XZ2AF96ZZY4XYW', 'chats', 'scheduled', 'support', '1748779246180462:first-worker:bb7c5a902975135f50c6d4eb.0', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"approval","message":"approval","version":1,"task":{"name":"Z6DOtI7uFdhyvRPdV51k7RfoOgK9Nh0EaYm2ApYStZY","id":"chats/01JWNNV8JP59XZ2AF96ZZY4XYW"}},"label":"Approval request for refund"}}', NULL, '{"id":"Z6DOtI7uFdhyvRPdV51k7RfoOgK9Nh0EaYm2ApYStZY","toolName":"refund","toolCallId":"call-1","input":{"order":7},"user":"ada","timeoutMs":315360000000}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~approval/Z6DOtI7uFdhyvRPdV51k7RfoOgK9Nh0EaYm2ApYStZY"]', NULL, NULL, NULL),
	(260, 1748779246207, 1748779246208, 1748779246207, 0, NULL, NULL, NULL, NULL, NULL, 9, 0, 0, 10000, 0, 3, true, false, false, 'chats/01JWNNV8KX3HDZKM243F0BV6HB', 'chats', 'queued', 'support', NULL, NULL, '["support/edited","write:a8c35923-d605-44b5-9626-2f3801e5a16b"]', NULL, NULL, '{"kind":"fixed","attempts":10000,"baseMs":2000,"capMs":2000,"jitter":0}', '{"$holdfast":{"entity":{"key":"edited","message":"write","version":1}}}', NULL, '{"turn":"a8c35923-d605-44b5-9626-2f3801e5a16b","remove":["removed"],"append":[{"id":"pending","role":"assistant","parts":[{"type":"text","text":"pending"}]}]}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'support/edited', NULL),
	(265, 1748779246824, 1748779246939, 2064139246824, 1748779246869897, NULL, NULL, NULL, NULL, 1748779246869, 10, 0, 0, 7, 0, 3, false, false, true, 'calls/01JWNNV9737N5W0K142BWM8N6S', 'calls', 'scheduled', 'call', '1748779246869897:first-worker:55d997522040c4366f68a2f3.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(266, 1748779246981, 1748779247035, 2064226999819, 1748779247003536, NULL, NULL, NULL, NULL, 1748779247003, 10, 0, 0, 7, 0, 3, false, false, true, 'calls/01JWNNV9C38D26J5R6D0CWPR9M', 'calls', 'scheduled', 'call', '1748779247003536:first-worker:c68246d40d444aac0dd0c6a8.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"second"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(273, 1748779247266, 1748779247266, 1748779247266, 0, NULL, NULL, NULL, NULL, NULL, 10, 0, 0, 7, 0, 3, false, false, false, 'repairs/01JWNNV9MY4JZNKH4CJR3MEFBQ', 'repairs', 'queued', 'task', NULL, NULL, NULL, NULL, 'repairs/01JWNNV9G520V5F2T1J5Q4NDPF', NULL, NULL, NULL, '"replayed"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(274, 1748779247285, 1748779247285, 1748779247285, 0, NULL, NULL, NULL, NULL, NULL, 10, 0, 0, 7, 0, 3, false, false, false, 'repairs/01JWNNV9NHBQ0MTS4C0MXBEMWT', 'repairs', 'queued', 'caller', NULL, NULL, NULL, NULL, 'repairs/01JWNNV9H60WFVQ57YYMY8GZQZ', NULL, NULL, NULL, '"restarted"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(267, 1748779247046, 1748779247066, 2064139246817, 1748779247052684, NULL, NULL, NULL, NULL, 1748779247052, 10, 5, 0, 7, 0, 3, false, false, true, 'calls/01JWNNV9E485QCD9060TEJ0CHB', 'calls', 'scheduled', 'call', '1748779247052684:first-worker:620a600df0098eb9729fe179.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"urgent"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.job_chunk VALUES
	(83, 2, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a32327d0a22706c61696e220a2167614a68644e51434d413d3d'),
	(83, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a32322c22736861706573223a5b226c4659447150222c22506130516d44225d2c22726573756d654174223a7b22636865636b706f696e74223a312c2270656e64696e67223a5b22676f225d2c22736b6970706564223a5b5d7d2c2276616c7565436f756e74223a327d'),
	(106, 2, false, '\xc10201026b3158e2706b9ff3bc8f5e11f1eca438ee17bba47a8728665db598ba855409a54accb7533f135012550f5100d941060a9f1fb0790bd54d48dce8368c712ea639c5180095e403e531a1997ec23f029fa3bb488bf37fb5570526'),
	(106, 3, false, '\xc10201026b310cff752548996ac1e33b42c9e805dd6ff3c6eb005bc735999982d5edf1ebdf1e612653b7cbc6df4dd84db53171ca6430e59fa33e200ebb196e539d8474743d7771e1bbf265bca260225113586151b75b6fae55c04a8c711ecf5692851d02b86052d144cc318e77036f3bbce385a27f0095876fcf4d9d6c6a8e94f97fd4a65cad424aca4f50bc42d173b3a4d161d20bff11a05accd3753e50db06e8f201ab5806'),
	(220, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3136372c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b226d6f64656c3a30646439653062313539225d7d0a7b2274797065223a2273746172742d73746570227d0a7b2274797065223a22746f6f6c2d696e7075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22746f6f6c4e616d65223a22726566756e64222c22696e707574223a7b226f72646572223a377d7d0a7b2274797065223a2266696e6973682d73746570222c2266696e697368526561736f6e223a22746f6f6c2d63616c6c73227d'),
	(220, 4, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330342c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b22746f6f6c3a726566756e643a63616c6c2d313a72657175657374225d7d0a7b2274797065223a22746f6f6c2d617070726f76616c2d72657175657374222c22617070726f76616c4964223a2253324d3543794f4e5055395a78664e7630456c4635314935764a76356573475679416f6b4b69664c772d49222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22616c6f6e6773696465223a5b2263616c6c2d31225d7d'),
	(220, 5, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330342c22737465707346726f6d223a302c22736861706573223a5b5d2c22726573756d654174223a7b22636865636b706f696e74223a322c2270656e64696e67223a5b22746f6f6c3a726566756e643a63616c6c2d313a617070726f76616c225d2c22736b6970706564223a5b5d7d2c2276616c7565436f756e74223a307d'),
	(221, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3136372c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b226d6f64656c3a66353064383364343661225d7d0a7b2274797065223a2273746172742d73746570227d0a7b2274797065223a22746f6f6c2d696e7075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22746f6f6c4e616d65223a226c6f6f6b7570222c22696e707574223a7b226f72646572223a377d7d0a7b2274797065223a2266696e6973682d73746570222c2266696e697368526561736f6e223a22746f6f6c2d63616c6c73227d'),
	(221, 4, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3234322c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b22746f6f6c3a6c6f6f6b75703a63616c6c2d31225d7d0a7b2274797065223a22746f6f6c2d6f75747075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c226f7574707574223a226c6f6f6b75702037227d'),
	(221, 7, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3334352c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b226d6f64656c3a33373036396638363266225d7d0a7b2274797065223a2273746172742d73746570227d0a7b2274797065223a22746578742d7374617274222c226964223a2230227d0a7b2274797065223a22746578742d64656c7461222c226964223a2230222c2264656c7461223a22526573756c743a20227d'),
	(228, 1, false, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3836616565653562663131386566663033623863316536362f76616c7565732f356366323232663037653536633561666666393732393435222c226279746573223a313133342c22736861323536223a224b46755242474658313138474f6d366e666f68766d2f662f64352b61434d4c337a7356366b332b39676d553d222c22666f726d223a2274657874227d'),
	(228, 2, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a313130332c22736861706573223a5b2239356d55397a225d2c22726573756d654174223a7b22636865636b706f696e74223a312c2270656e64696e67223a5b22676f225d2c22736b6970706564223a5b5d7d2c2276616c7565436f756e74223a317d'),
	(232, 1, false, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3836616565653562663131386566663033623863316536362f76616c7565732f653330633063323165343039626239633761373662643064222c226279746573223a313133342c22736861323536223a2264634c696c2f655751494f594f70586f6e714c35774b6a452f4b2b566a706e66614f374d624b377a7171383d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d'),
	(232, 2, false, '\xc10201026b31fe378c88eb7ba00a0687e3aa9b03d719618477907a97ef0af0459e97530c6a98d410f7ce971f74bdfb0e7c6e099bd47e4e51abec6113eec87644c4f1a1b80ba2e936320190e427a5b1db855672fee50ecea3951ea59228d9c05964cb70eceea22956c90de2b93037bc3197f10bb76b07d79ee28a634fba079a929042750662edce50c2dcfaeabebfc8d54d0a2cef4549b70f6be6bbd7439ba2'),
	(258, 2, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3137342c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b227e636861742d70726576696577225d7d0a7b227e636861742d70726576696577223a7b2274797065223a2272756e2d7374617274222c2266726f6d223a225271565278796c476448664a77335455747a344a642d574e47696a7732534b56576d757963656f576b754d227d7d0a7b227e636861742d70726576696577223a7b2274797065223a227374617274222c226d6573736167654964223a2263686174732f30314a574e4e5638424639423834374d365630304345465a3856227d7d'),
	(258, 4, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3334362c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b227e636861742d70726576696577225d7d0a7b227e636861742d70726576696577223a7b2274797065223a2273746172742d73746570227d7d0a7b227e636861742d70726576696577223a7b2274797065223a22746f6f6c2d696e7075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22746f6f6c4e616d65223a22726566756e64222c22696e707574223a7b226f72646572223a377d2c226973536572766572546f6f6c223a747275657d7d'),
	(258, 8, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3736332c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b227e636861742d70726576696577225d7d0a7b227e636861742d70726576696577223a7b2274797065223a227365727665722d72657175657374222c22746f6f6c43616c6c4964223a2263616c6c2d31222c227472616e7369656e74223a747275657d7d0a7b227e636861742d70726576696577223a7b2274797065223a2266696e6973682d73746570227d7d0a7b227e636861742d70726576696577223a7b2274797065223a2266696e697368222c2266696e697368526561736f6e223a22746f6f6c2d63616c6c73227d7d0a7b227e636861742d70726576696577223a7b2274797065223a2272756e2d656e64222c2266726f6d223a225271565278796c476448664a77335455747a344a642d574e47696a7732534b56576d757963656f576b754d222c2276657273696f6e223a2243545a6d4b626f58436a52306b75494b30626a356a6f42665748502d416d68375371694855596c72703934222c2261776169746564223a5b7b226d6573736167654964223a2263686174732f30314a574e4e5638424639423834374d365630304345465a3856222c22746f6f6c43616c6c4964223a2263616c6c2d31227d5d7d7d'),
	(262, 1, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a31337d0a226c69766520666972737422'),
	(261, 1, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a31327d0a226c697665206c61737422'),
	(263, 1, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330387d0a226c69766520636f6d706c657465642e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e22'),
	(264, 1, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330387d0a226c697665206661696c65642e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e22');
INSERT INTO holdfast.job_emitter VALUES
	(83, 1748782838265, 4, 'default/01JWNNV0RXC42W82E2KC9WJMAJ'),
	(106, 1748782838496, 4, 'secrets/01JWNNV10T17YYBKG2KCA6JSRW'),
	(220, 1748782842663, 7, 'agents/01JWNNV53R2088GDWVE0DNEDRD'),
	(221, 1748782843412, 7, 'agents/01JWNNV56CCM5NNN2QZ5VSVDW3'),
	(228, 1748782844197, 8, 'plain/01JWNNV6GB83CZZZA4A76T551R'),
	(232, 1748782844370, 8, 'encrypted/01JWNNV6PXC6MYHKE55Q7X7JNS'),
	(258, 1748782846014, 9, 'chats/01JWNNV8BF9B847M6V00CEFZ8V'),
	(262, 1748782846241, 9, 'ranked/01JWNNV8MF8CKMETKH2EE63YTG'),
	(261, 1748782846285, 9, 'ranked/01JWNNV8ME2BNJTY3CTD14VSMM'),
	(263, 1748782846315, 9, 'records/01JWNNV8PNCNY100E94W1JBTHE'),
	(264, 1748782846326, 9, 'records/01JWNNV8PR1Y9BV22F999DFKY5');
INSERT INTO holdfast.job_log VALUES
	(223, 1748779243334709, 1, '{"at":1748779243336,"level":"info","attempt":1,"msg":"run 1","fields":{"line":1}}'),
	(223, 1748779243334709, 2, '{"at":1748779243336,"level":"info","attempt":1,"msg":"run 1","fields":{"line":2}}'),
	(223, 1748779243334709, 3, '{"at":1748779243336,"level":"info","attempt":1,"msg":"run 1","fields":{"line":3}}'),
	(223, 1748779243334709, 4, '{"at":1748779243336,"level":"info","attempt":1,"msg":"run 1","fields":{"line":4}}'),
	(223, 1748779243334709, 5, '{"at":1748779243336,"level":"info","attempt":1,"msg":"run 1","fields":{"line":5}}'),
	(223, 1748779243334709, 6, '{"at":1748779243336,"level":"info","attempt":1,"msg":"run 1","fields":{"line":6}}'),
	(223, 1748779243334709, 7, '{"at":1748779243336,"level":"info","attempt":1,"msg":"run 1","fields":{"line":7}}'),
	(223, 1748779243334709, 8, '{"at":1748779243336,"level":"info","attempt":1,"msg":"run 1","fields":{"line":8}}'),
	(223, 1748779243334709, 9, '{"at":1748779243336,"level":"info","attempt":1,"msg":"run 1","fields":{"line":9}}'),
	(223, 1748779243334709, 10, '{"at":1748779243336,"level":"info","attempt":1,"msg":"run 1","fields":{"line":10}}'),
	(223, 1748779243334709, 11, '{"at":1748779243336,"level":"info","attempt":1,"msg":"run 1","fields":{"line":11}}'),
	(223, 1748779243334709, 12, '{"at":1748779243336,"level":"info","attempt":1,"msg":"run 1","fields":{"line":12}}');
INSERT INTO holdfast.job_signal VALUES
	(63, 1748779237317, 1, '=note-1', 'note', '\x81a26174d40230'),
	(106, 1748779238528, 1, ':01JWNNV13X9Y6XEVCRNP3CXF29', 'note', '\xc10201026b3132d717422dfa882f672052539963c44c5fa47b6b81b5fadc2e7af12bab8dea394b6e8390e04c846555b0'),
	(157, 1748779239342, 1, ':01JWNNV1XB3Q4NZ8ZHP1XC7DBD', NULL, NULL),
	(157, 1748779239992, 2, ':01JWNNV2HH3AA6RTS1PAZJS0TE', 'no', '"too late"'),
	(228, 1748779244242, 1, ':01JWNNV6PA01E5R3CZ15G1MD42', 'note', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3836616565653562663131386566663033623863316536362f76616c7565732f346437656463363731303662653039356634626638343061222c226279746573223a313130322c22736861323536223a22613553595a52504d4261504165672f6c7478714e307a58656253387859484654425a7a37376c576b5351633d222c22666f726d223a2274657874227d'),
	(232, 1748779244406, 1, ':01JWNNV6VFFKHPWKRCM0G7GQ31', 'note', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3836616565653562663131386566663033623863316536362f76616c7565732f356539396232626265613965653631623639653134646534222c226279746573223a313130322c22736861323536223a223658502f32664a4459536e6b73763467573070764e695436646f786d335670686f55366a546f4a506f75383d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d'),
	(254, 1748779245851, 1, ':inherited 1', 'address', '"Main Street"');
INSERT INTO holdfast.job_step VALUES
	(62, 1748779237205, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":2,"leaseEpoch":1748779237178038}', '{"name":"charge","input":"waiting"}'),
	(63, 1748779237205, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":1,"leaseEpoch":1748779237178038}', '{"name":"charge","input":"signalled"}'),
	(64, 1748779237205, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":1,"leaseEpoch":1748779237178038}', '{"name":"charge","input":"sleeping"}'),
	(62, 1748779237268, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779237178038}', '\x'),
	(63, 1748779237268, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779237178038}', '\x'),
	(64, 1748779237268, 2, '{"name":"cool down","kind":"sleep","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779237178038}', '\x'),
	(83, 1748779238204, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":1,"leaseEpoch":1748779238181089}', '"plain"'),
	(81, 1748779238219, 1, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNV0T6K5TFVNMJ21NG0","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":3,"startedAt":1748779238214},"leaseEpoch":1748779238181089}', '\x'),
	(82, 1748779238219, 1, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNV0T6FS7A2W0CTVAH0","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":2,"startedAt":1748779238214},"leaseEpoch":1748779238181089}', '\x'),
	(82, 1748779238249, 2, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNV0T6FS7A2W0CTVAH0","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":2,"startedAt":1748779238214},"isEnqueued":true,"leaseEpoch":1748779238181089}', '"u-4AFQX65mbi"'),
	(81, 1748779238255, 2, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNV0T6K5TFVNMJ21NG0","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":3,"startedAt":1748779238214},"isEnqueued":true,"leaseEpoch":1748779238181089}', '"NclDlWwrmHfg"'),
	(80, 1748779238265, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779238181089}', '\x'),
	(83, 1748779238265, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779238181089}', '\x'),
	(87, 1748779238306, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779238273557}', '\x'),
	(85, 1748779238322, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779238316865}', '\x'),
	(106, 1748779238472, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779238455133}', '\xc10201026b3150fd2a030cf6b209938f44ff6cea0eda405e45fe6ce8df76b47908471e94db103e77f42daa519e367dbf84'),
	(106, 1748779238496, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779238455133}', '\x'),
	(157, 1748779239879, 1, '{"name":"notify","kind":"step","outcome":"done","durationMs":19,"leaseEpoch":1748779239827717}', '{"id":"idle/01JWNNV2DJCFFE8RD8S0BHDM73","deduplicated":false}'),
	(157, 1748779239894, 2, '{"name":"book","kind":"transaction","outcome":"done","durationMs":6,"leaseEpoch":1748779239827717}', '"booked"'),
	(157, 1748779239916, 3, '{"name":"no","kind":"signal","outcome":"open","durationMs":null,"spanMs":3600000,"leaseEpoch":1748779239827717}', '\x'),
	(157, 1748779239916, 4, '{"name":"yes","kind":"signal","outcome":"open","durationMs":null,"spanMs":3600000,"leaseEpoch":1748779239827717}', '\x'),
	(157, 1748779239916, 5, '{"name":"yes","kind":"signal","outcome":"done","durationMs":1,"leaseEpoch":1748779239827717}', '"approved"'),
	(157, 1748779239927, 6, '{"name":"no","kind":"signal","outcome":"open","durationMs":null,"lost":true,"leaseEpoch":1748779239827717}', '\x'),
	(164, 1748779240799, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779240755284}', '\x'),
	(208, 1748779241183, 1, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNNV3PVNX615F98QEEBH","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779241179},"leaseEpoch":1748779241160550}', '\x'),
	(209, 1748779241202, 1, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNNV3QHP2RKZNWA731M1","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779241201},"leaseEpoch":1748779241183195}', '\x'),
	(208, 1748779241209, 2, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNNV3PVNX615F98QEEBH","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779241179},"isEnqueued":true,"leaseEpoch":1748779241160550}', '"AwrXvWzLP5dT"'),
	(209, 1748779241214, 2, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNNV3QHP2RKZNWA731M1","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779241201},"isEnqueued":true,"leaseEpoch":1748779241183195}', '"mW3mEqVO3Tds"'),
	(188, 1748779241732, 1, '{"name":"authorize","kind":"step","outcome":"done","durationMs":11,"leaseEpoch":1748779241684785}', '"authorize"'),
	(217, 1748779242493, 1, '{"name":"~callback/render","kind":"step","outcome":"done","durationMs":0,"callback":{"signal":"~callback/render/01JWNNV4WS9T89AA4WQX3W8PYV","until":2064139242496},"leaseEpoch":1748779242440396}', '{"url":"https://example.com/callbacks/WyJyZW5kZXJzLzAxSldOTlY0V1M5VDg5QUE0V1FYM1c4UFlWIiwicmVuZGVyIiwyMDY0MTM5MjQyNDk2XQaaea4fb1da8ef8c2dfb7589d4b464813","signal":"~callback/render/01JWNNV4WS9T89AA4WQX3W8PYV","until":2064139242496}'),
	(217, 1748779242505, 2, '{"name":"submit","kind":"step","outcome":"done","durationMs":1,"leaseEpoch":1748779242440396}', '"https://example.com/callbacks/WyJyZW5kZXJzLzAxSldOTlY0V1M5VDg5QUE0V1FYM1c4UFlWIiwicmVuZGVyIiwyMDY0MTM5MjQyNDk2XQaaea4fb1da8ef8c2dfb7589d4b464813"'),
	(217, 1748779242513, 3, '{"name":"render","kind":"signal","outcome":"open","durationMs":null,"until":2064139242496,"signal":"~callback/render/01JWNNV4WS9T89AA4WQX3W8PYV","leaseEpoch":1748779242440396}', '\x'),
	(218, 1748779242569, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779242564205}', '"charge"'),
	(218, 1748779242573, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779242564205}', '\x'),
	(219, 1748779242600, 1, '{"name":"~patched/fraud-check","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779242595015}', 'true'),
	(219, 1748779242602, 2, '{"name":"check","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779242595015}', '"check"'),
	(219, 1748779242604, 3, '{"name":"charge","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779242595015}', '"charge"'),
	(219, 1748779242608, 4, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779242595015}', '\x'),
	(220, 1748779242663, 1, '{"name":"model:0dd9e0b159","kind":"step","outcome":"done","durationMs":11,"leaseEpoch":1748779242623031}', '{"digest":"825705ac4c","parts":[{"type":"tool-call","toolCallId":"call-1","toolName":"refund","input":"{\"order\":7}"},{"type":"finish","finishReason":{"unified":"tool-calls","raw":"tool-calls"},"usage":{"inputTokens":{"total":3},"outputTokens":{"total":5}}}]}'),
	(220, 1748779242678, 2, '{"name":"tool:refund:call-1:request","kind":"step","outcome":"done","durationMs":2,"leaseEpoch":1748779242623031}', '"S2M5CyONPU9ZxfNv0ElF51I5vJv5esGVyAokKifLw-I"'),
	(220, 1748779242689, 3, '{"name":"tool:refund:call-1:approval","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"signal":"~approval/S2M5CyONPU9ZxfNv0ElF51I5vJv5esGVyAokKifLw-I","leaseEpoch":1748779242623031}', '\x'),
	(221, 1748779243411, 1, '{"name":"model:f50d83d46a","kind":"step","outcome":"done","durationMs":8,"leaseEpoch":1748779243367104}', '{"digest":"a8fd54f75b","parts":[{"type":"tool-call","toolCallId":"call-1","toolName":"lookup","input":"{\"order\":7}"},{"type":"finish","finishReason":{"unified":"tool-calls","raw":"tool-calls"},"usage":{"inputTokens":{"total":3},"outputTokens":{"total":5}}}]}'),
	(221, 1748779243430, 2, '{"name":"tool:lookup:call-1:request","kind":"step","outcome":"done","durationMs":1,"leaseEpoch":1748779243367104}', 'null'),
	(221, 1748779243436, 3, '{"name":"tool:lookup:call-1","kind":"step","outcome":"done","durationMs":1,"leaseEpoch":1748779243367104}', '{"digest":"2f08087e9c","output":"lookup 7"}'),
	(228, 1748779244155, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779244108860}', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3836616565653562663131386566663033623863316536362f76616c7565732f626465336461623466633965333165386433353561346461222c226279746573223a313130322c22736861323536223a222b37672b757639344a5663796d786c444a5862744378763570747a514b6d775a456751474d656e554c55633d222c22666f726d223a2274657874227d'),
	(228, 1748779244203, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779244108860}', '\x'),
	(232, 1748779244332, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779244288583}', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3836616565653562663131386566663033623863316536362f76616c7565732f353738636639313137343139623165313635383463373266222c226279746573223a313130322c22736861323536223a225862504c67483470772f37556e71375344565a714b736a43356b6c57486d484358612f716767644e7357773d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d'),
	(232, 1748779244370, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779244288583}', '\x'),
	(242, 1748779244600, 1, '{"name":"add","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/albums/01JWNNV71NF3FRRQGY7N8KX","subJobs":{"type":"album","queue":"albums","count":1,"startedAt":1748779244597},"leaseEpoch":1748779244583912}', '\x'),
	(242, 1748779244616, 2, '{"name":"add","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/albums/01JWNNV71NF3FRRQGY7N8KX","subJobs":{"type":"album","queue":"albums","count":1,"startedAt":1748779244597},"isEnqueued":true,"leaseEpoch":1748779244583912}', '"gwQ1EeT6mUkO"'),
	(245, 1748779245498, 1, '{"name":"prepare","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779245486475}', '"prepare first"'),
	(245, 1748779245524, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"limitWait":{"id":"api:","cost":1,"rank":[2147483647,1,1]},"limitTickets":[["api:",{"cost":1,"flow":0,"rank":[2147483647,1,1],"epoch":1748779245486475,"group":795511072672}]],"leaseEpoch":1748779245486475}', '[["~limits","[[\"api:\",\"call\",{\"level\":-1,\"listId\":-1,\"from\":0,\"to\":0},{\"ticket\":{\"cost\":1,\"flow\":0,\"rank\":[2147483647,1,1],\"epoch\":1748779245486475,\"group\":795511072672},\"waits\":1,\"since\":1748779245514,\"expectedAt\":1748865648467}]]"],["~limits/tries","[]"]]'),
	(246, 1748779245537, 1, '{"name":"prepare","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779245534032}', '"prepare second"'),
	(246, 1748779245551, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"limitWait":{"id":"api:","cost":1,"rank":[2147483647,2,2]},"limitTickets":[["api:",{"cost":1,"flow":0,"rank":[2147483647,2,2],"epoch":1748779245534032,"group":795511072672}]],"leaseEpoch":1748779245534032}', '[["~limits","[[\"api:\",\"call\",{\"level\":-1,\"listId\":-1,\"from\":0,\"to\":0},{\"ticket\":{\"cost\":1,\"flow\":0,\"rank\":[2147483647,2,2],\"epoch\":1748779245534032,\"group\":795511072672},\"waits\":1,\"since\":1748779245544,\"expectedAt\":1748865648467}]]"],["~limits/tries","[]"]]'),
	(250, 1748779245706, 1, '{"name":"~event/paid/unsent","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779245682747}', '\x'),
	(251, 1748779245731, 1, '{"name":"~event/paid/unsent","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779245709139}', '\x'),
	(254, 1748779245848, 1, '{"name":"pack","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":0}', '"pack"'),
	(254, 1748779245848, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":0,"keysOf":"shipments/01JWNNV85H1ME5SQ8MQE3K8RZE"}', '[]'),
	(259, 1748779246194, 1, '{"name":"tool:refund:call-1:approval","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"signal":"~approval/Z6DOtI7uFdhyvRPdV51k7RfoOgK9Nh0EaYm2ApYStZY","leaseEpoch":1748779246180462}', '\x'),
	(265, 1748779246901, 1, '{"name":"prepare","kind":"step","outcome":"done","durationMs":1,"leaseEpoch":1748779246869897}', '1'),
	(265, 1748779246939, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"limitWait":{"id":"api:7","cost":1,"rank":[2147483647,1,1]},"limitTickets":[["api:7",{"cost":1,"flow":0,"rank":[2147483647,1,1],"epoch":1748779246869897,"group":795511072672}]],"leaseEpoch":1748779246869897}', '[["~limits","[[\"api:7\",\"call\",{\"level\":-1,\"listId\":-1,\"from\":0,\"to\":0},{\"ticket\":{\"cost\":1,\"flow\":0,\"rank\":[2147483647,1,1],\"epoch\":1748779246869897,\"group\":795511072672},\"waits\":1,\"since\":1748779246927,\"expectedAt\":2064139246813}]]"],["~limits/tries","[]"]]'),
	(266, 1748779247008, 1, '{"name":"prepare","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779247003536}', '2'),
	(266, 1748779247035, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"limitWait":{"id":"api:7","cost":1,"rank":[2147483647,2,2]},"limitTickets":[["api:7",{"cost":1,"flow":0,"rank":[2147483647,2,2],"epoch":1748779247003536,"group":795511072672}]],"leaseEpoch":1748779247003536}', '[["~limits","[[\"api:7\",\"call\",{\"level\":-1,\"listId\":-1,\"from\":0,\"to\":0},{\"ticket\":{\"cost\":1,\"flow\":0,\"rank\":[2147483647,2,2],\"epoch\":1748779247003536,\"group\":795511072672},\"waits\":1,\"since\":1748779247029,\"expectedAt\":2064226999813}]]"],["~limits/tries","[]"]]'),
	(267, 1748779247057, 1, '{"name":"prepare","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779247052684}', '3'),
	(267, 1748779247065, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"limitWait":{"id":"api:7","cost":1,"rank":[2147483642,3,3]},"limitTickets":[["api:7",{"cost":1,"flow":0,"rank":[2147483642,3,3],"epoch":1748779247052684,"group":2214321296040}]],"leaseEpoch":1748779247052684}', '[["~limits","[[\"api:7\",\"call\",{\"level\":-1,\"listId\":-1,\"from\":0,\"to\":0},{\"ticket\":{\"cost\":1,\"flow\":0,\"rank\":[2147483642,3,3],\"epoch\":1748779247052684,\"group\":2214321296040},\"waits\":1,\"since\":1748779247062,\"expectedAt\":2064139246813}]]"],["~limits/tries","[]"]]');
INSERT INTO holdfast.key VALUES
	(1, 'acts', 'completed', 'acts/01JWNNTY414YEM3NP8T0E352XP'),
	(2, 'acts', 'dead', 'acts/01JWNNTY8D3YBBC4D6DJCWMSKX'),
	(2, 'acts', 'cancelled', 'acts/01JWNNTY8K2ZZYGNGR260PY8RM'),
	(2, 'acts', 'completed', 'acts/01JWNNTY934GMHYWVBJ81CK7VR'),
	(2, 'brief', 'brief', 'brief/01JWNNTY97069F8VHACPTYHPAK'),
	(2, 'acts-left', 'queued', 'acts-left/01JWNNTYJB6C2DC2G2Y8SJ3B35'),
	(2, 'later', 'delayed', 'later/01JWNNTYJFB7KWBQEP00HB14G3'),
	(5, 'idle', 'ehuIgtbbhImunpDS21oMQibKc422ljgOk4pjqJfSXF0:1TXz0KdFGkSMq6QkoeOwC5:1', 'idle/01JWNNV2DJCFFE8RD8S0BHDM73'),
	(6, 'accounts', '["account/payer","opening"]', 'accounts/01JWNNV3DQ5GHHKMF7YGXTE7XJ'),
	(6, 'accounts', '["account/closed","opening"]', 'accounts/01JWNNV3DV50ZENYNP9256FWG3'),
	(9, 'holdfast.events', 'paid/sent', 'holdfast.events/01JWNNV80J3CF0NQPM587MGZTM'),
	(9, 'holdfast.events', 'viewed/expired', 'holdfast.events/01JWNNV81M3ATQY13CMC3X15W6'),
	(9, 'holdfast.events', '~waits/paid/unsent', 'holdfast.events/01JWNNV840DM1DBZ52D01A3EDN'),
	(9, 'chats', '["support/edited","write:d2ad7f8e-85cb-4b58-b173-023b97d4952a"]', 'chats/01JWNNV89C6CDXR2F0EYPN6XVM'),
	(9, 'chats', '["support/approval","write:f6603921-c02b-4a18-92af-c01192f7e935"]', 'chats/01JWNNV8B7BSJZFTJG0VM1Y1TS'),
	(9, 'chats', '["support/approval","ask:turn-1"]', 'chats/01JWNNV8BB9Q9WQVG4F8FC9D8T'),
	(9, 'chats', '["support/approval","answer:turn-1"]', 'chats/01JWNNV8BF9B847M6V00CEFZ8V'),
	(9, 'chats', '["support/edited","write:a8c35923-d605-44b5-9626-2f3801e5a16b"]', 'chats/01JWNNV8KX3HDZKM243F0BV6HB'),
	(9, 'records', 'completed', 'records/01JWNNV8PNCNY100E94W1JBTHE'),
	(9, 'records', 'failed', 'records/01JWNNV8PR1Y9BV22F999DFKY5');
INSERT INTO holdfast.key_hint VALUES
	(94, 4, 'tenants', 'large'),
	(95, 4, 'tenants', 'large'),
	(96, 4, 'tenants', 'large'),
	(97, 4, 'tenants', 'large'),
	(98, 4, 'tenants', 'large'),
	(99, 4, 'tenants', 'large'),
	(100, 4, 'tenants', 'small'),
	(101, 4, 'tenants', 'small'),
	(102, 4, 'tenants', 'paused'),
	(103, 4, 'tenants', 'limited'),
	(104, 4, 'tenants', 'limited');
INSERT INTO holdfast.key_state VALUES
	(0, 1748779235953, 55, NULL, NULL, NULL, NULL, NULL, 2, 'limited', 'a', NULL, NULL, ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'large', NULL, '{"override":{"maxInFlight":5,"rate":null,"weight":2},"pause":null}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'limited', NULL, '{"override":{"maxInFlight":null,"rate":{"limit":1,"perMs":2592000000,"burst":1},"weight":null},"pause":null}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'paused', NULL, '{"override":null,"pause":{"by":null,"reason":"token expired","since":1748779238404}}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 8, 'holdfast.blob-folders', 'blobs/86aeee5bf118eff03b8c1e66/', NULL, '{"override":{"maxInFlight":1,"rate":null,"weight":null},"pause":null}', ''),
	(NULL, NULL, NULL, NULL, NULL, 1749384044024, NULL, NULL, 8, 'holdfast.blob-folders', 'grace-604800000', NULL, '{"override":null,"pause":{"by":null,"reason":null,"since":1748779243990,"until":1749384044024}}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 8, 'holdfast.blob-folders', '1748779244700-604800000-a984c3f252d7ba47889d299c', NULL, '{"override":{"maxInFlight":1,"rate":null,"weight":null},"pause":null}', '');
INSERT INTO holdfast.limit_waiter VALUES
	(9, 'api:', 'q 795511072672 2147483647 0000000000001 0000000000001 1 0 1748779245486475 calls/01JWNNV7SEF4NVVX5C8NP9D5KN'),
	(9, 'api:', 'q 795511072672 2147483647 0000000000002 0000000000002 1 0 1748779245534032 calls/01JWNNV7SRABPT9YA0MNC8ZQY5'),
	(10, 'api:7', 'q 795511072672 2147483647 0000000000001 0000000000001 1 0 1748779246869897 calls/01JWNNV9737N5W0K142BWM8N6S'),
	(10, 'api:7', 'q 795511072672 2147483647 0000000000002 0000000000002 1 0 1748779247003536 calls/01JWNNV9C38D26J5R6D0CWPR9M'),
	(10, 'api:7', 'q 2214321296040 2147483642 0000000000003 0000000000003 1 0 1748779247052684 calls/01JWNNV9E485QCD9060TEJ0CHB');
INSERT INTO holdfast.member VALUES
	(2, 'first-worker', 1748779235847, 1748779235887, '{"concurrency":6,"queueMarks":"TLtt0BMoX"}'),
	(2, 'dead-worker', 1748779236362, 1748779245862, '{"concurrency":6,"profile":"wyfnE-9wLj","queueMarks":"m4Gp9Q"}'),
	(3, 'first-worker', 1748779237150, 1748779237308, '{"concurrency":6,"queueMarks":"7ZVoGo"}'),
	(7, 'first-worker', 1748779242623, 1748779242699, '{"concurrency":6,"queueMarks":"tIi"}'),
	(7, 'short-exports-worker', 1748779243241, 1748779252741, '{"concurrency":6,"profile":"9tZpkHvOmU","queueMarks":"1C-"}'),
	(4, 'default-worker', 1748779238183, 1748779238329, '{"concurrency":6,"queueMarks":"7ZV"}'),
	(4, 'secrets-worker', 1748779238461, 1748779238521, '{"concurrency":6,"queueMarks":"EnJ"}'),
	(5, 'first-worker', 1748779239098, 1748779239204, '{"concurrency":1,"queueMarks":"k07"}'),
	(5, 'steps-worker', 1748779239773, 1748779249273, '{"concurrency":40,"profile":"5RhsuIRQqa","queueMarks":"VtW"}'),
	(5, 'ledger-worker', 1748779239783, 1748779249283, '{"concurrency":40,"topics":["ledger"],"profile":"nR0GWrQySX","queueMarks":"oGo"}'),
	(5, 'batches-worker', 1748779239784, 1748779249284, '{"concurrency":40,"profile":"72o979p-ZH","queueMarks":"1y0"}'),
	(5, 'fixture-host-11026-572f3fd2@orders/billing', 1748779239830, 1748779249330, '{"concurrency":6,"groups":["orders/billing"]}'),
	(5, 'bulk-worker', 1748779239925, 1748779249425, '{"concurrency":40,"profile":"tcb29bgi4x","queueMarks":"_eP"}'),
	(5, 'unique-worker', 1748779240042, 1748779240094, '{"concurrency":6,"queueMarks":"8Bk"}'),
	(7, 'long-exports-worker', 1748779243330, 1748779252830, '{"concurrency":6,"profile":"HIkOW4e9-A","queueMarks":"g_P"}'),
	(7, 'agents-worker', 1748779243368, 1748779252868, '{"concurrency":6,"profile":"PPo_T1QlLN","queueMarks":"tIi"}'),
	(6, 'first-worker', 1748779241117, 1748779241228, '{"concurrency":4,"queueMarks":"M_e"}'),
	(6, 'killed', 1748779241676, 1748779251176, '{"concurrency":8,"profile":"H2v7R6dbQO","queueMarks":"e_xsSxM_e"}'),
	(10, 'first-worker', 1748779247146, 1748779247252, '{"concurrency":1,"queueMarks":"Td7"}'),
	(8, 'first-worker', 1748779244584, 1748779244630, '{"concurrency":6,"queueMarks":"XTW"}'),
	(9, 'first-worker', 1748779246301, 1748779246344, '{"concurrency":1,"queueMarks":"qUR"}');
INSERT INTO holdfast.migration VALUES
	(1, 'jobs', '8d3fed8ff27e52b6e0606f26cb4b0181ba6da9f15125980abdb4064c394865ea', false, '2025-06-01 12:00:35.351183+00'),
	(2, 'policies', 'a53d3b16aa506f2cb6f6ac800d1c61e9c28edd9557ea21c10d7e4235628c55bd', true, '2025-06-01 12:00:35.351317+00'),
	(3, 'workers', 'd3bd2e815aa3a49345878fc2c64e42f90128c6042e496a1c41dc078dd547ee89', false, '2025-06-01 12:00:35.351338+00'),
	(4, 'job-log', '41720545805566548a51bdf3ad3bbd1a3a2952da78e2536e73d70551c7a179cc', false, '2025-06-01 12:00:35.351353+00'),
	(5, 'archive-by-id', '850891e05a5e0e0f38331449345eb9984389aba9e33afc1caf0a6d91553c866d', false, '2025-06-01 12:00:35.351367+00'),
	(6, 'readable-view', '98ccdb150070193f5e0e55347879a3d4360b3ed77ad21ad943f000cc5d344428', false, '2025-06-01 12:00:35.35138+00'),
	(7, 'types-aside', '9ae15512e02dbe5a485109a7c158db07856086878c81488d2f8a6550f8be12a3', false, '2025-06-01 12:00:35.351394+00'),
	(8, 'left-out', 'e34d1609cf0a2c9c24704c847d0b3aa5592183e7dd9a4a8d1ad471870f3eff91', false, '2025-06-01 12:00:35.351412+00'),
	(9, 'topics', '8b264bdc8f344783cba3544fc259a9b1e7eda744c237cf06aab9e834aa538b0d', false, '2025-06-01 12:00:35.351426+00'),
	(10, 'schedules', 'c3f5cb9f9aced699a125636ef449d151731e6be66736f4ae999f03321c6bc4be', false, '2025-06-01 12:00:35.351439+00'),
	(11, 'links', 'f21522b604da9643d5b8198cafa2e3eb9a503943365d77fa1331e1941886ab9f', false, '2025-06-01 12:00:35.351451+00'),
	(12, 'series', 'cd5e5b57e0f41dd5830313b91e3aa3ce4993a452cedd544156cb981318bb8410', false, '2025-06-01 12:00:35.351464+00'),
	(13, 'pauses', '5e7f655fd6504e7500a0594c8186b2046734b46ebec44c696c0bae6a8099f00f', false, '2025-06-01 12:00:35.351477+00'),
	(14, 'timed', '665768945e18be66c7b1d45073638669877fb6129b4e751a4643a3261490774e', false, '2025-06-01 12:00:35.35149+00'),
	(15, 'streams', 'c36f9fe97408459f3cbb25627a58de4c55fc89acbee9738f9a2e39e23972ae96', false, '2025-06-01 12:00:35.351503+00'),
	(16, 'feed', '35568ccbaf62192f69fe80bd952b5bd3d9cc795499f34f2f0678f97a24fb411f', false, '2025-06-01 12:00:35.351515+00'),
	(17, 'steps', '5b4e580c82085ef7bb81e8f6d5478cb013d8d39d7be0beb290b709a29dd560ef', false, '2025-06-01 12:00:35.351529+00'),
	(18, 'feed-moves', '257a6a6e4b154e77f750735803af776a0855e74d45c9267ecc8a7ea964c167f4', false, '2025-06-01 12:00:35.351542+00'),
	(19, 'event-write', '4fe1b1d03d39442b90480be5c061e901e4d2af6c102c84f53b6d9e3f68121165', false, '2025-06-01 12:00:35.351555+00'),
	(20, 'step-take', '84b391b1c4731179f5d73004854fe36871d4f439e21e94a90056202d51b838c8', false, '2025-06-01 12:00:35.351568+00'),
	(21, 'archived-signals', '9ce48bd5e90afe9f4e74f352dbaf6b9ea362329ca8976affb1b9957e2c14ffff', false, '2025-06-01 12:00:35.351581+00'),
	(22, 'consumers', 'c0fa9bb3ca466b31bc1d8f84f14a2aef700586967a9c3e70aaccdf2faf1dd2f4', false, '2025-06-01 12:00:35.351594+00'),
	(23, 'key-flow', 'aa785cab0c2a383f89ba1d6976d3ac911553006381090856d6237ebb8e6615ab', false, '2025-06-01 12:00:35.351607+00'),
	(24, 'deduplication', 'a6d5e8ce5edf03ce77c66cf438130ec6ffdff7a614ab58fb1042c8c72ad862c9', false, '2025-06-01 12:00:35.35162+00'),
	(25, 'key-types', '99a41ba7f73677a827066fa43ed1453fbe48c550659164bad4899addaa08a5bb', false, '2025-06-01 12:00:35.351633+00'),
	(26, 'live-output', 'bdf7e6bca605a9e2a879f4c0f66bb286b6ebd48ca973ee10ea6ba9d548b4567e', false, '2025-06-01 12:00:35.351646+00'),
	(27, 'enqueue-function', '60a0d16937dbd273580510061953956dcb40e1a85f9da58f227aa1c5ecf4f42f', false, '2025-06-01 12:00:35.351658+00'),
	(28, 'job-insert', 'd0a693d7ffd2b30c21cfa8b06379fecc42fab31317894487e8f171518063e7d7', false, '2025-06-01 12:00:35.351676+00'),
	(29, 'shared-queue', '5ab7ed13c4c5a987bad0e201b1cd02260df2bee4c863434ebfa332b45064193d', false, '2025-06-01 12:00:35.35169+00'),
	(30, 'batch-leases', '636b2f3bc7d80e5867a8241dbca76bf048ed69140fde6a9cf1395b63c0914da5', false, '2025-06-01 12:00:35.351703+00'),
	(31, 'claim-lock', '44ab481ec77829816131da19ad452d4cea15ed656089e0bf1d6b42bb3f10b2e3', false, '2025-06-01 12:00:35.351716+00'),
	(32, 'replica-identity', '97ee6fcec0bf83acff0d0305f1c365a9f04402d247f024ea02d0934bd842dcae', false, '2025-06-01 12:00:35.351729+00'),
	(33, 'enqueue-without-timeout', '444c62bb5ad0aef3b2ce42f50f86b9dbe7b3bb3badd7297662458c1fd5e2307a', false, '2025-06-01 12:00:35.351741+00'),
	(34, 'glossary-names', '264d1e0206ed4e801e092721d612c922053e3aea5a4eb655d7e72c53eba7214e', true, '2025-06-01 12:00:35.351754+00'),
	(35, 'sequences', '99b7d60f2f16e6f26dcd6e9141471173974a31df126e717fb9a36334862e1160', false, '2025-06-01 12:00:35.351768+00'),
	(36, 'short-logs', '8668082528be18bdbab40b613a58e6b3068a9221f22bb558f91c8893b38599a0', false, '2025-06-01 12:00:35.351799+00'),
	(37, 'spill-batch-leases', '97d6d680c3259d109ab18a8482a99ab93fca55cac2b50b51a06efe3136611ba3', false, '2025-06-01 12:00:35.351816+00'),
	(38, 'members', 'b7b97658135796bb5e94b7990e159ba7817fe4d55c48a6a25cf45ecdfb240af6', false, '2025-06-01 12:00:35.351829+00'),
	(39, 'named-limits', 'fc9abf579a78cf7842bb40a6738bca6d147bc16358c9839634566ed9ac4747a9', false, '2025-06-01 12:00:35.351843+00'),
	(40, 'move-mark', '6af1799acc20d6bbf2867d32d3a2d2105a1dc8057fb569e047042054aa667d42', false, '2025-06-01 12:00:35.351855+00'),
	(41, 'replayed-dead-letters', '7fd069f67a4ab1cbb2f2313d858ddf528821af658a8c7d15b0e82886ac77e7dd', false, '2025-06-01 12:00:35.351868+00'),
	(42, 'limit-waiters', '171c48615832fc9d06471462cf6d763087c6e01c0d6813ce7b1cddf275462247', false, '2025-06-01 12:00:35.351881+00'),
	(43, 'retention-owners', '1f08a7578ff7d99b0bfd9150cb58622e54d52a49938418c7a15abd771f548025', false, '2025-06-01 12:00:35.351895+00');
INSERT INTO holdfast.named_limit VALUES
	(9, 'api:', 101748779321000, '{"at":1748779245544,"list":{"dueAt":1748779320544,"round":2,"groups":[{"id":795511072672,"last":[2147483647,2,2],"next":[2147483647,1,1],"holds":[],"woken":0,"holdMs":2000,"misses":0,"passed":[0,0,0],"served":[0,0,0],"movedAt":1748779245514,"waiting":2,"nextCost":1,"wokenFrom":[2147483647,1,1],"sharedRound":2}],"arrival":2,"activeAt":1748779245544,"checkedAt":1748779245514},"lists":[],"windows":[{"log":[[1748779245467,3]],"limit":3,"perMs":86400000,"definedAt":1748779245544}],"offsetMs":0,"lastListId":0,"abandonedAt":0,"pausedUntil":0,"settledPercent":100}'),
	(9, 'api:paused', 102064139246000, '{"at":1748779245579,"lists":[],"windows":[{"log":[],"limit":3,"perMs":86400000,"definedAt":1748779245579}],"offsetMs":0,"lastListId":0,"abandonedAt":0,"pausedUntil":2064139245579,"settledPercent":100}'),
	(10, 'api:7', 101748779323000, '{"at":1748779247062,"list":{"dueAt":1748779322062,"round":3,"groups":[{"id":795511072672,"last":[2147483647,2,2],"next":[2147483647,1,1],"holds":[],"woken":0,"holdMs":2000,"misses":0,"passed":[0,0,0],"served":[0,0,0],"movedAt":1748779246927,"waiting":2,"nextCost":1,"wokenFrom":[2147483647,1,1],"sharedRound":2},{"id":2214321296040,"last":[2147483642,3,3],"next":[2147483642,3,3],"holds":[],"woken":0,"holdMs":2000,"misses":0,"passed":[0,0,0],"served":[0,0,0],"movedAt":1748779247062,"waiting":1,"nextCost":1,"wokenFrom":[2147483642,3,3],"sharedRound":3}],"arrival":3,"activeAt":1748779247062,"checkedAt":1748779246927},"lists":[],"windows":[{"log":[],"limit":1,"perMs":86400000,"definedAt":1748779247062}],"offsetMs":0,"lastListId":0,"abandonedAt":0,"pausedUntil":2064139246813,"settledPercent":100}');
INSERT INTO holdfast.namespace OVERRIDING SYSTEM VALUE VALUES
	(1, 'other', 'a9cc85fc-9904-4858-a90b-c0deccff8979', NULL, false, '{}'),
	(2, 'default', '084a9d3d-cfbe-4ba5-b737-9f4791bd16fe', NULL, false, '{}'),
	(3, 'workflows', '32f95273-a8f0-4e2f-b0b5-e48bb17838c2', NULL, false, '{}'),
	(4, 'features', 'a60951dd-2e44-458f-b823-18c74b74c9f1', NULL, false, '{}'),
	(5, 'crash', 'bc4d20d1-f257-480f-9006-ec4869ff77cc', NULL, false, '{}'),
	(6, 'entities', 'a0388449-708b-4040-a9a9-53b9eae573da', NULL, false, '{}'),
	(7, 'attempts', '22dd6d9a-88af-439f-8afb-14d6de434ff2', NULL, false, '{}'),
	(8, 'blobs', '1c53731e-99a1-42ef-8f2c-b98078d55f21', NULL, false, '{}'),
	(9, 'events', 'b4cdba03-39cc-4b30-b14a-1008627fb4b5', NULL, false, '{}'),
	(10, 'waiters', 'e6def74c-4278-42fb-8890-6d3c37121943', NULL, false, '{}'),
	(11, 'waits', 'e2e1aede-b7b3-4013-98ee-d73b1a67da9c', NULL, false, '{"limited": 60000, "nightly": 21600000}');
INSERT INTO holdfast.parent VALUES
	(NULL, NULL, NULL, NULL, NULL, 3, 0, 0, false, 'held/01JWNNTZPRDBKQE4X9GF7M1HA9', NULL, NULL),
	(66, 1748779237237, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNNTZPPF0Z1MJ3GC3TGTR2Y', 'default', 'completed'),
	(67, 1748779237222, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNNTZPQD9YMAGTQ39J14HRR', 'default', 'dlq'),
	(78, 1748779238226, NULL, NULL, NULL, 4, 1, 0, true, 'default/01JWNNV0R07JQ4RV2RNSAMJGRH', 'default', 'dlq'),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNV0RS4JYE9S8EG6DYZQQW', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNV0RW5CFJJW0RMQ3BQ7Y9', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNV0T6FS7A2W0CTVAH0000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNV0T6FS7A2W0CTVAH0001', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNV0T6K5TFVNMJ21NG0001', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNV0T6K5TFVNMJ21NG0002', NULL, NULL),
	(84, 1748779238300, NULL, NULL, NULL, 4, 1, 0, false, 'default/01JWNNV0T6K5TFVNMJ21NG0000', 'default', 'completed'),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNV0Z67RZA5VEGNMFDZ473', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNV0Z8DWZ468MTB824J2A2', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'orders/01JWNNV3P1AQG2CB3VVZMVTX1X', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'orders/01JWNNV3PJ7ZCSN781E89PMG3M', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'shipments/01JWNNV3PVNX615F98QEEBH000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'shipments/01JWNNV3QHP2RKZNWA731M1000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'orders/01JWNNV47T5V0M7V8ZDH8CW5XA', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 8, 0, 0, false, 'questions/01JWNNV711DGMMRHPHFQ1WJMC3', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 8, 0, 0, false, 'albums/01JWNNV71NF3FRRQGY7N8KX000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 9, 0, 0, false, 'holdfast.events/01JWNNV840DM1DBZ52D01A3EDN', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 9, 0, 0, false, 'chats/01JWNNV8JP59XZ2AF96ZZY4XYW', NULL, NULL),
	(272, 1748779247201, NULL, NULL, NULL, 10, 1, 0, false, 'repairs/01JWNNV9HRXBHPH2TT79N3F000', 'repairs', 'dlq');
INSERT INTO holdfast.publish_receipt VALUES
	(1748779237400, 3, 2, '0dd6a1da80e8b22a2cbeebf2', '[[0, 1]]'),
	(1748779239351, 5, 3, '35f2fe295c72d3184bcf0318', '[[0, 1]]'),
	(1748779239354, 5, 3, 'ca1d93a3ffe8f5c4a0710c1c', '[[0, 2]]'),
	(1748779239355, 5, 3, '415d70659d104ba14cf347aa', '[[0, 3]]'),
	(1748779244423, 8, 4, '50ddd1d1659e6af8ab739bcc', '[[0, 1]]');
INSERT INTO holdfast.queue_policy VALUES
	(2, 'paused', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779235930, NULL, NULL, NULL, false, NULL, NULL, NULL, false, 0, '', false),
	(2, 'limited', false, 2, 1000, 60000, 50, 120000, 1748779236381, 1, true, '', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, true, 0, '', true),
	(3, 'held', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779237115, 'ops', 'migration', NULL, false, NULL, NULL, NULL, false, 0, '', false),
	(4, 'tenants', false, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', NULL, NULL, NULL, NULL, true, 100, 60000, 100, true, 0, '', false),
	(5, 'postponed', true, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', 1748779239174, NULL, 'a handler threw RateLimited', 1748782839174, false, NULL, NULL, NULL, false, 0, '', false),
	(8, 'holdfast.blob-folders', false, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, true, 0, '', false),
	(11, 'limited', false, 2, NULL, NULL, NULL, 0, 0, NULL, true, '', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, false, 0, '', false);
INSERT INTO holdfast.retention_owner VALUES
	(2, 'acts', 'act', NULL, true, NULL, 1751371235655),
	(2, 'acts', 'echo', NULL, true, NULL, 1751371235655),
	(2, 'brief', 'act', NULL, true, NULL, 1751371235655),
	(2, 'brief', 'echo', NULL, true, NULL, 1751371235655),
	(2, 'values', 'act', NULL, true, NULL, 1751371235655),
	(2, 'values', 'echo', NULL, true, NULL, 1751371235655),
	(2, 'limited', 'act', NULL, true, NULL, 1751371236339),
	(2, 'lost', 'act', NULL, true, NULL, 1751371236339),
	(3, 'default', 'entry', NULL, true, NULL, 1751371237148),
	(3, 'default', 'join', NULL, true, NULL, 1751371237148),
	(3, 'default', 'order', NULL, true, NULL, 1751371237148),
	(3, 'default', 'part', NULL, true, NULL, 1751371237148),
	(3, 'default', 'tick', NULL, true, NULL, 1751371237148),
	(3, 'ledger', 'entry', NULL, true, NULL, 1751371237148),
	(3, 'ledger', 'join', NULL, true, NULL, 1751371237148),
	(3, 'ledger', 'order', NULL, true, NULL, 1751371237148),
	(3, 'ledger', 'part', NULL, true, NULL, 1751371237148),
	(3, 'ledger', 'tick', NULL, true, NULL, 1751371237148),
	(4, 'default', 'answer', NULL, true, NULL, 1751371237990),
	(4, 'default', 'booking', NULL, true, NULL, 1751371237990),
	(4, 'default', 'reindex', NULL, true, NULL, 1751371237990),
	(4, 'default', 'segment', NULL, true, NULL, 1751371237990),
	(4, 'default', 'task', NULL, true, NULL, 1751371237990),
	(4, 'default', 'undo', NULL, true, NULL, 1751371237990),
	(4, 'default', 'video', NULL, true, NULL, 1751371237990),
	(4, 'secrets', 'answer', NULL, true, NULL, 1751371238443),
	(4, 'secrets', 'booking', NULL, true, NULL, 1751371238443),
	(4, 'secrets', 'reindex', NULL, true, NULL, 1751371238443),
	(4, 'secrets', 'segment', NULL, true, NULL, 1751371238443),
	(4, 'secrets', 'task', NULL, true, NULL, 1751371238443),
	(4, 'secrets', 'undo', NULL, true, NULL, 1751371238443),
	(4, 'secrets', 'video', NULL, true, NULL, 1751371238443),
	(5, 'postponed', 'quick', 604800000, false, NULL, 1751371239091),
	(5, 'batches', 'batch', 604800000, false, NULL, 1751371239753),
	(5, 'batches', 'quick', 604800000, false, NULL, 1751371239753),
	(5, 'batches', 'slow', 604800000, false, NULL, 1751371239753),
	(5, 'batches', 'steps', 604800000, false, NULL, 1751371239753),
	(5, 'steps', 'batch', 604800000, false, NULL, 1751371239763),
	(5, 'steps', 'quick', 604800000, false, NULL, 1751371239763),
	(5, 'steps', 'slow', 604800000, false, NULL, 1751371239763),
	(5, 'steps', 'steps', 604800000, false, NULL, 1751371239763),
	(5, 'ledger', 'batch', 604800000, false, NULL, 1751371239785),
	(5, 'ledger', 'quick', 604800000, false, NULL, 1751371239785),
	(5, 'ledger', 'slow', 604800000, false, NULL, 1751371239785),
	(5, 'ledger', 'steps', 604800000, false, NULL, 1751371239785),
	(5, 'bulk', 'batch', 604800000, false, NULL, 1751371239922),
	(5, 'bulk', 'quick', 604800000, false, NULL, 1751371239922),
	(5, 'bulk', 'slow', 604800000, false, NULL, 1751371239922),
	(5, 'bulk', 'steps', 604800000, false, NULL, 1751371239922),
	(5, 'unique', 'batch', 604800000, false, NULL, 1751371240040),
	(5, 'unique', 'quick', 604800000, false, NULL, 1751371240040),
	(5, 'unique', 'slow', 604800000, false, NULL, 1751371240040),
	(5, 'unique', 'steps', 604800000, false, NULL, 1751371240040),
	(6, 'transfers', 'account', NULL, true, NULL, 1751371240746),
	(6, 'transfers', 'order', NULL, true, NULL, 1751371240746),
	(6, 'transfers', 'session', NULL, true, NULL, 1751371240746),
	(6, 'transfers', 'ship', NULL, true, NULL, 1751371240746),
	(6, 'transfers', 'transfer', NULL, true, NULL, 1751371240746),
	(6, 'accounts', 'account', NULL, true, NULL, 1751371240917),
	(6, 'accounts', 'order', NULL, true, NULL, 1751371240917),
	(6, 'accounts', 'session', NULL, true, NULL, 1751371240917),
	(6, 'accounts', 'ship', NULL, true, NULL, 1751371240917),
	(6, 'accounts', 'transfer', NULL, true, NULL, 1751371240917),
	(6, 'sessions', 'account', NULL, true, NULL, 1751371241040),
	(6, 'sessions', 'order', NULL, true, NULL, 1751371241040),
	(6, 'sessions', 'session', NULL, true, NULL, 1751371241040),
	(6, 'sessions', 'ship', NULL, true, NULL, 1751371241040),
	(6, 'sessions', 'transfer', NULL, true, NULL, 1751371241040),
	(6, 'orders', 'account', NULL, true, NULL, 1751371241117),
	(6, 'orders', 'order', NULL, true, NULL, 1751371241117),
	(6, 'orders', 'session', NULL, true, NULL, 1751371241117),
	(6, 'orders', 'ship', NULL, true, NULL, 1751371241117),
	(6, 'orders', 'transfer', NULL, true, NULL, 1751371241117),
	(7, 'renders', 'agent', 604800000, false, NULL, 1751371242471),
	(7, 'renders', 'checkout', 604800000, false, NULL, 1751371242471),
	(7, 'renders', 'export', 604800000, false, NULL, 1751371242471),
	(7, 'renders', 'render', 604800000, false, NULL, 1751371242471),
	(7, 'checkouts', 'checkout', 604800000, false, NULL, 1751371242556),
	(7, 'checkouts', 'agent', 604800000, false, NULL, 1751371242591),
	(7, 'checkouts', 'export', 604800000, false, NULL, 1751371242591),
	(7, 'checkouts', 'render', 604800000, false, NULL, 1751371242591),
	(7, 'agents', 'agent', 604800000, false, NULL, 1751371242620),
	(7, 'agents', 'checkout', 604800000, false, NULL, 1751371242620),
	(7, 'agents', 'export', 604800000, false, NULL, 1751371242620),
	(7, 'agents', 'render', 604800000, false, NULL, 1751371242620),
	(7, 'short-exports', 'agent', 604800000, false, NULL, 1751371243217),
	(7, 'short-exports', 'checkout', 604800000, false, NULL, 1751371243217),
	(7, 'short-exports', 'export', 604800000, false, NULL, 1751371243217),
	(7, 'short-exports', 'render', 604800000, false, NULL, 1751371243217),
	(7, 'long-exports', 'agent', 604800000, false, NULL, 1751371243327),
	(7, 'long-exports', 'checkout', 604800000, false, NULL, 1751371243327),
	(7, 'long-exports', 'export', 604800000, false, NULL, 1751371243327),
	(7, 'long-exports', 'render', 604800000, false, NULL, 1751371243327),
	(8, 'plain', 'album', NULL, true, NULL, 1751371244080),
	(8, 'plain', 'ask', NULL, true, NULL, 1751371244080),
	(8, 'plain', 'echo', NULL, true, NULL, 1751371244080),
	(8, 'plain', 'edit', NULL, true, NULL, 1751371244080),
	(8, 'plain', 'entry', NULL, true, NULL, 1751371244080),
	(8, 'plain', 'pay', NULL, true, NULL, 1751371244080),
	(8, 'encrypted', 'album', NULL, true, NULL, 1751371244278);
INSERT INTO holdfast.retention_owner VALUES
	(8, 'encrypted', 'ask', NULL, true, NULL, 1751371244278),
	(8, 'encrypted', 'echo', NULL, true, NULL, 1751371244278),
	(8, 'encrypted', 'edit', NULL, true, NULL, 1751371244278),
	(8, 'encrypted', 'entry', NULL, true, NULL, 1751371244278),
	(8, 'encrypted', 'pay', NULL, true, NULL, 1751371244278),
	(8, 'ledger', 'album', NULL, true, NULL, 1751371244452),
	(8, 'ledger', 'ask', NULL, true, NULL, 1751371244452),
	(8, 'ledger', 'echo', NULL, true, NULL, 1751371244452),
	(8, 'ledger', 'edit', NULL, true, NULL, 1751371244452),
	(8, 'ledger', 'entry', NULL, true, NULL, 1751371244452),
	(8, 'ledger', 'pay', NULL, true, NULL, 1751371244452),
	(8, 'albums', 'album', NULL, true, NULL, 1751371244517),
	(8, 'albums', 'ask', NULL, true, NULL, 1751371244517),
	(8, 'albums', 'echo', NULL, true, NULL, 1751371244517),
	(8, 'albums', 'edit', NULL, true, NULL, 1751371244517),
	(8, 'albums', 'entry', NULL, true, NULL, 1751371244517),
	(8, 'albums', 'pay', NULL, true, NULL, 1751371244517),
	(8, 'questions', 'album', NULL, true, NULL, 1751371244581),
	(8, 'questions', 'ask', NULL, true, NULL, 1751371244581),
	(8, 'questions', 'echo', NULL, true, NULL, 1751371244581),
	(8, 'questions', 'edit', NULL, true, NULL, 1751371244581),
	(8, 'questions', 'entry', NULL, true, NULL, 1751371244581),
	(8, 'questions', 'pay', NULL, true, NULL, 1751371244581),
	(9, 'calls', 'call', NULL, true, NULL, 1751371245397),
	(9, 'calls', 'order', NULL, true, NULL, 1751371245397),
	(9, 'calls', 'record', NULL, true, NULL, 1751371245397),
	(9, 'calls', 'shipment', NULL, true, NULL, 1751371245397),
	(9, 'calls', 'support', NULL, true, NULL, 1751371245397),
	(9, 'calls', 'visit', NULL, true, NULL, 1751371245397),
	(9, 'orders', 'call', NULL, true, NULL, 1751371245641),
	(9, 'orders', 'order', NULL, true, NULL, 1751371245641),
	(9, 'orders', 'record', NULL, true, NULL, 1751371245641),
	(9, 'orders', 'shipment', NULL, true, NULL, 1751371245641),
	(9, 'orders', 'support', NULL, true, NULL, 1751371245641),
	(9, 'orders', 'visit', NULL, true, NULL, 1751371245641),
	(9, 'shipments', 'call', NULL, true, NULL, 1751371245750),
	(9, 'shipments', 'order', NULL, true, NULL, 1751371245750),
	(9, 'shipments', 'record', NULL, true, NULL, 1751371245750),
	(9, 'shipments', 'shipment', NULL, true, NULL, 1751371245750),
	(9, 'shipments', 'support', NULL, true, NULL, 1751371245750),
	(9, 'shipments', 'visit', NULL, true, NULL, 1751371245750),
	(9, 'chats', 'call', NULL, true, NULL, 1751371245884),
	(9, 'chats', 'order', NULL, true, NULL, 1751371245884),
	(9, 'chats', 'record', NULL, true, NULL, 1751371245884),
	(9, 'chats', 'shipment', NULL, true, NULL, 1751371245884),
	(9, 'chats', 'support', NULL, true, NULL, 1751371245884),
	(9, 'chats', 'visit', NULL, true, NULL, 1751371245884),
	(9, 'ranked', 'call', NULL, true, NULL, 1751371246227),
	(9, 'ranked', 'order', NULL, true, NULL, 1751371246227),
	(9, 'ranked', 'record', NULL, true, NULL, 1751371246227),
	(9, 'ranked', 'shipment', NULL, true, NULL, 1751371246227),
	(9, 'ranked', 'support', NULL, true, NULL, 1751371246227),
	(9, 'ranked', 'visit', NULL, true, NULL, 1751371246227),
	(9, 'records', 'call', NULL, true, NULL, 1751371246301),
	(9, 'records', 'order', NULL, true, NULL, 1751371246301),
	(9, 'records', 'record', NULL, true, NULL, 1751371246301),
	(9, 'records', 'shipment', NULL, true, NULL, 1751371246301),
	(9, 'records', 'support', NULL, true, NULL, 1751371246301),
	(9, 'records', 'visit', NULL, true, NULL, 1751371246301),
	(10, 'calls', 'call', 604800000, false, NULL, 1751371246881),
	(10, 'calls', 'caller', 604800000, false, NULL, 1751371246881),
	(10, 'calls', 'task', 604800000, false, NULL, 1751371246881),
	(10, 'repairs', 'call', 604800000, false, NULL, 1751371247081),
	(10, 'repairs', 'caller', 604800000, false, NULL, 1751371247081),
	(10, 'repairs', 'task', 604800000, false, NULL, 1751371247081);
INSERT INTO holdfast.schedule VALUES
	(3, 'hourly', 'fdd0dc7b673c80e705cc54d2', 1748782837335, '{"form":1,"plan":{"rule":{"everyMs":3600000,"from":1748779237335},"startAt":null,"endAt":null,"overlap":"skip","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"hourly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748782837335,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'nightly', 'dc9f9ccc299617d58ba08120', 1748826000000, '{"form":1,"plan":{"rule":{"cron":"0 3 * * *","timeZone":"Europe/Berlin"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"nightly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748826000000,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'paused', '5ac38938fbd5b8f3a5903ff0', NULL, '{"form":1,"plan":{"rule":{"cron":"@daily","timeZone":"UTC"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"paused\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748822400000,"isPaused":true,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(9, 'holdfast.sync:UPMfItQS_E', '8eb2d43733908578833aae89', NULL, '{"form":1,"plan":{"rule":{"everyMs":60000,"from":0},"startAt":null,"endAt":0,"overlap":"allow","catchUp":"none","jitterMs":0,"deadlineMs":null,"job":{"id":"default/01JWNNV8M40G68Z34YT8RAXSQF","type":"holdfast.sync","payload":"\"app:\"","priority":0,"runAt":null,"delayMs":0,"deadlineAt":null,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"replayOf":null,"lane":"default"}},"progress":{"nextAt":null,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0,"sync":{"versions":["4AevkFxQHv"],"current":"4AevkFxQHv","leasedUntil":1748779546212,"forced":0}}}'),
	(9, 'app:kept', '9be5965d400cd68cd3f47909', 2064268800000, '{"form":1,"plan":{"rule":{"everyMs":86400000,"from":2064268800000},"startAt":2064268800000,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"report","payload":"\"kept\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"deduplication":{"kind":"unique","key":"kept"},"lane":"default"}},"progress":{"nextAt":2064268800000,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0,"isSynced":true}}'),
	(9, 'app:dropped', 'b2b4cb43a9ad236a15e76019', 2064268800000, '{"form":1,"plan":{"rule":{"everyMs":86400000,"from":2064268800000},"startAt":2064268800000,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"report","payload":"\"dropped\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"deduplication":{"kind":"unique","key":"dropped"},"lane":"default"}},"progress":{"nextAt":2064268800000,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0,"isSynced":true}}');
INSERT INTO holdfast.sequence VALUES
	(163, 6, 'transfers', 'retrying', NULL),
	(164, 6, 'transfers', 'suspended', NULL),
	(166, 6, 'transfers', 'running', NULL),
	(188, 6, 'accounts', 'account/payer', NULL),
	(214, 6, 'accounts', 'account/closed', NULL),
	(215, 6, 'orders', 'order/reviewing', NULL),
	(235, 8, 'ledger', 'account', 'ledger/01JWNNV6W9AAK4QA096ZJXM1NT'),
	(241, 8, 'albums', 'album/erased', NULL),
	(243, 8, 'albums', 'album/asked', NULL),
	(260, 9, 'chats', 'support/edited', NULL);
INSERT INTO holdfast.sequence_deferred OVERRIDING SYSTEM VALUE VALUES
	(1, 6, 'transfers', 'committed');
INSERT INTO holdfast.series VALUES
	(-60000, 1748779200000, 2, '', '', '{1748779235550,0,0}'),
	(-600000, 1748779200000, 2, '', '', '{1748779235551,0,0}'),
	(60000, 1748779200000, 2, '', 'acts	act', '{0,0,1,0}'),
	(600000, 1748779200000, 2, '', 'acts	act', '{0,0,1,0}'),
	(60000, 1748779200000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 2, 'values', 'echo', '{17,0,0,0,0,0,5,11,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,17}'),
	(600000, 1748779200000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 2, 'values', 'echo', '{17,0,0,0,0,0,5,11,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,17}'),
	(60000, 1748779200000, 2, 'acts', 'act', '{5,4,2,0,10,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,3,0,7}'),
	(600000, 1748779200000, 2, 'acts', 'act', '{5,4,2,0,10,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,3,0,7}'),
	(0, 0, 2, '', '', '{1748779236370,1748779236370}'),
	(60000, 1748779200000, 3, '', '', '{0,0,0,1}'),
	(60000, 1748779200000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 3, '', '', '{1748779237416,1748779237416}'),
	(60000, 1748779200000, 3, 'default', 'part', '{1,0,1,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(600000, 1748779200000, 3, '', '', '{0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'part', '{1,0,1,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(-60000, 1748779200000, 3, '', '', '{1748779237465,0,0}'),
	(-60000, 1748779200000, 3, 'held', '', '{1748779237465,1,0}'),
	(-60000, 1748779200000, 3, 'ledger', '', '{1748779237465,5,0}'),
	(-600000, 1748779200000, 3, '', '', '{1748779237466,0,0}'),
	(-600000, 1748779200000, 3, 'held', '', '{1748779237466,1,0}'),
	(-600000, 1748779200000, 3, 'ledger', '', '{1748779237466,5,0}'),
	(60000, 1748779200000, 4, 'default', 'booking', '{0,0,2,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(60000, 1748779200000, 4, 'default', 'segment', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 4, 'default', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'default', 'booking', '{0,0,2,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(0, 0, 4, '', '', '{1748779238471,1748779238471}'),
	(600000, 1748779200000, 4, 'default', 'segment', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'default', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 4, 'secrets', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'secrets', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(-60000, 1748779200000, 5, '', '', '{1748779239295,0,0}'),
	(-60000, 1748779200000, 5, 'postponed', '', '{1748779239295,2,0}'),
	(-600000, 1748779200000, 5, '', '', '{1748779239296,0,0}'),
	(-600000, 1748779200000, 5, 'postponed', '', '{1748779239296,2,0}'),
	(0, 0, 5, '', '', '{1748779240047,1748779240047}'),
	(60000, 1748779200000, 5, 'unique', 'quick', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 5, 'unique', 'quick', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 6, 'transfers', 'transfer', '{0,1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 6, 'transfers', 'transfer', '{0,1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 6, '', '', '{1748779241687,1748779241687}'),
	(60000, 1748779200000, 6, 'accounts', 'account', '{8,0,0,0,0,1,3,1,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,2,1,0,0,3}'),
	(600000, 1748779200000, 6, 'accounts', 'account', '{8,0,0,0,0,1,3,1,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,2,1,0,0,3}'),
	(60000, 1748779200000, 6, 'sessions', 'session', '{1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 6, 'sessions', 'session', '{1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 6, 'orders', 'order', '{11,0,0,0,0,0,1,2,8,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,3,0,0,1,6}'),
	(600000, 1748779200000, 6, 'orders', 'order', '{11,0,0,0,0,0,1,2,8,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,3,0,0,1,6}'),
	(0, 0, 8, '', '', '{1748779244635,1748779244635}'),
	(0, 0, 7, '', '', '{1748779243370,1748779243370}'),
	(60000, 1748779200000, 8, 'plain', 'echo', '{1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 8, 'plain', 'pay', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'plain', 'echo', '{1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'plain', 'pay', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 8, 'encrypted', 'echo', '{1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 8, 'encrypted', 'pay', '{0,0,1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'encrypted', 'echo', '{1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'encrypted', 'pay', '{0,0,1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 8, 'ledger', 'entry', '{0,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'ledger', 'entry', '{0,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 8, 'albums', 'album', '{3,0,0,0,0,0,0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,1}'),
	(600000, 1748779200000, 8, 'albums', 'album', '{3,0,0,0,0,0,0,1,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,1}'),
	(-60000, 1748779200000, 8, '', '', '{1748779244686,0,0}'),
	(-60000, 1748779200000, 8, 'albums', '', '{1748779244686,2,0}'),
	(-60000, 1748779200000, 8, 'encrypted', '', '{1748779244686,1,0}'),
	(-60000, 1748779200000, 8, 'plain', '', '{1748779244686,1,0}'),
	(-600000, 1748779200000, 8, '', '', '{1748779244687,0,0}'),
	(-600000, 1748779200000, 8, 'albums', '', '{1748779244687,2,0}'),
	(-600000, 1748779200000, 8, 'encrypted', '', '{1748779244687,1,0}'),
	(-600000, 1748779200000, 8, 'plain', '', '{1748779244687,1,0}'),
	(60000, 1748779200000, 9, 'calls', 'call', '{1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 9, '', '', '{1748779246303,1748779246303}'),
	(600000, 1748779200000, 9, 'calls', 'call', '{1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 9, 'orders', 'order', '{1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 9, 'orders', 'order', '{1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 9, 'shipments', 'shipment', '{0,0,1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 9, 'shipments', 'shipment', '{0,0,1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 9, 'chats', 'support', '{4,0,0,0,0,1,0,2,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,1,1,0,2}'),
	(600000, 1748779200000, 9, 'chats', 'support', '{4,0,0,0,0,1,0,2,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,1,1,0,2}'),
	(60000, 1748779200000, 9, 'ranked', 'record', '{2,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(600000, 1748779200000, 9, 'ranked', 'record', '{2,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(60000, 1748779200000, 9, 'records', 'record', '{1,0,1,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,1}'),
	(600000, 1748779200000, 9, 'records', 'record', '{1,0,1,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,1}'),
	(0, 0, 10, '', '', '{1748779247147,1748779247147}'),
	(60000, 1748779200000, 10, 'repairs', 'caller', '{0,0,1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 10, 'repairs', 'task', '{0,0,4,0,2,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,4}'),
	(600000, 1748779200000, 10, 'repairs', 'caller', '{0,0,1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 10, 'repairs', 'task', '{0,0,4,0,2,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,4}');
INSERT INTO holdfast.stream OVERRIDING SYSTEM VALUE VALUES
	(315360000000, 125000, 3, 1, 8, '$jobs', true, NULL),
	(NULL, NULL, 3, 2, 1, 'orders', NULL, NULL),
	(NULL, NULL, 5, 3, 1, 'orders', NULL, NULL),
	(NULL, NULL, 8, 4, 1, 'uploads', NULL, NULL);
INSERT INTO holdfast.stream_group VALUES
	(1, 0, 0, 3, 2, 0, 'billing', NULL, NULL),
	(0, 0, 0, 3, 1, 0, 'audit', NULL, NULL),
	(0, 0, 0, 3, 1, 1, 'audit', NULL, NULL),
	(0, 0, 0, 3, 1, 2, 'audit', NULL, NULL),
	(0, 0, 0, 3, 1, 3, 'audit', NULL, NULL),
	(0, 0, 0, 3, 1, 4, 'audit', NULL, NULL),
	(0, 0, 0, 3, 1, 5, 'audit', NULL, NULL),
	(0, 0, 0, 3, 1, 6, 'audit', NULL, NULL),
	(0, 0, 0, 3, 1, 7, 'audit', NULL, NULL),
	(1, 1748779239851000, 1748779269851, 5, 3, 0, 'billing', 'fixture-host-11026-572f3fd2', '{"heldBy":1748779239851000,"crashes":0,"through":0,"suspect":null}');
INSERT INTO holdfast.stream_partition OVERRIDING SYSTEM VALUE VALUES
	(1, 0, 3, 1, 0, 1),
	(1, 0, 3, 1, 4, 5),
	(1, 0, 3, 1, 5, 6),
	(1, 0, 3, 1, 7, 8),
	(1, 3, 3, 2, 0, 9),
	(1, 1, 3, 1, 3, 4),
	(1, 1, 3, 1, 2, 3),
	(1, 1, 3, 1, 6, 7),
	(1, 1, 3, 1, 1, 2),
	(1, 3, 5, 3, 0, 10),
	(1, 1, 8, 4, 0, 11);
INSERT INTO holdfast.task_lock VALUES
	(2, 'backlog:', 'dead-worker', 1748779242862),
	(2, 'clock:', 'dead-worker', 1748779242862),
	(2, 'maintain:WGWsTS1NNo', 'dead-worker', 1748779242862),
	(2, 'poll:wyfnE-9wLj', 'dead-worker', 1748779242862),
	(2, 'reap:otZ83q82AE', 'dead-worker', 1748779242862),
	(2, 'schedules:u9zWZpSJWY', 'dead-worker', 1748779242862),
	(5, 'backlog:', 'steps-worker', 1748779246273),
	(5, 'clock:', 'steps-worker', 1748779246273),
	(5, 'maintain:JKzykS7MHf', 'steps-worker', 1748779246273),
	(5, 'poll:5RhsuIRQqa', 'steps-worker', 1748779246273),
	(5, 'reap:29K8aR0diL', 'steps-worker', 1748779246273),
	(5, 'schedules:u9zWZpSJWY', 'steps-worker', 1748779246273),
	(5, 'poll:nR0GWrQySX', 'ledger-worker', 1748779246283),
	(5, 'reap:mjOQnjRtLg', 'ledger-worker', 1748779246283),
	(5, 'poll:72o979p-ZH', 'batches-worker', 1748779246284),
	(5, 'poll:tcb29bgi4x', 'bulk-worker', 1748779246425),
	(6, 'backlog:', 'killed', 1748779248176),
	(6, 'clock:', 'killed', 1748779248176),
	(6, 'maintain:cVW_TsX-iw', 'killed', 1748779248176),
	(6, 'poll:H2v7R6dbQO', 'killed', 1748779248176),
	(6, 'reap:7b6OuKjvA3', 'killed', 1748779248176),
	(6, 'schedules:u9zWZpSJWY', 'killed', 1748779248176),
	(7, 'backlog:', 'short-exports-worker', 1748779249741),
	(7, 'clock:', 'short-exports-worker', 1748779249741),
	(7, 'maintain:hmWuXwYEFV', 'short-exports-worker', 1748779249741),
	(7, 'poll:9tZpkHvOmU', 'short-exports-worker', 1748779249741),
	(7, 'reap:LM2T7nJ9VO', 'short-exports-worker', 1748779249741),
	(7, 'schedules:u9zWZpSJWY', 'short-exports-worker', 1748779249741),
	(7, 'poll:HIkOW4e9-A', 'long-exports-worker', 1748779249830),
	(7, 'poll:PPo_T1QlLN', 'agents-worker', 1748779249868);
INSERT INTO holdfast.throttle VALUES
	(2, 'limited', 'IN_FLIGHT_EXCEEDED', 1, 1748779236375, 1748779236375),
	(4, 'hooks', 'ENQUEUE_RATE_EXCEEDED', 1, 1748779238298, 1748779238298);
INSERT INTO holdfast.topic VALUES
	(3, 'ledger', 2, NULL, 0, 0, 1, 0, 0),
	(5, 'ledger', 4, 1, 256, 0, 1, 0, 0);
INSERT INTO holdfast.unknown_type VALUES
	(5, 'postponed', 'unhandled', 1748779239270, 1748779239270);
INSERT INTO holdfast.worker VALUES
	(2, 'dead-worker', 1748779236362, '{"lanes":["lost","limited"],"moreLanes":0,"leaseMs":30000,"retentionMs":[{"completed":null,"cancelled":null,"dlq":null}],"host":"fixture-host","pid":10951,"nodeVersion":"20.20.2","version":"1.1.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":74,"childMemoryMb":0,"types":["act"],"moreTypes":0,"upMs":7}'),
	(5, 'steps-worker', 1748779239773, '{"lanes":["steps"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":11026,"nodeVersion":"20.20.2","version":"1.1.0","concurrency":40,"running":0,"isStopping":false,"memoryMb":79,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":1}'),
	(5, 'ledger-worker', 1748779239783, '{"lanes":["ledger"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":11026,"nodeVersion":"20.20.2","version":"1.1.0","concurrency":40,"running":0,"isStopping":false,"topics":["ledger"],"memoryMb":78,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":1}'),
	(5, 'batches-worker', 1748779239784, '{"lanes":["batches"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":11026,"nodeVersion":"20.20.2","version":"1.1.0","concurrency":40,"running":0,"isStopping":false,"memoryMb":76,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":6}'),
	(5, 'fixture-host-11026-572f3fd2@orders/billing', 1748779239830, '{"lanes":[],"moreLanes":0,"leaseMs":30000,"host":"fixture-host","pid":11026,"nodeVersion":"20.20.2","version":"1.1.0","concurrency":6,"running":0,"isStopping":false,"groups":["orders/billing"],"types":[],"moreTypes":0,"upMs":9}'),
	(5, 'bulk-worker', 1748779239925, '{"lanes":["bulk"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":11026,"nodeVersion":"20.20.2","version":"1.1.0","concurrency":40,"running":0,"isStopping":false,"memoryMb":92,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":2}'),
	(6, 'killed', 1748779241676, '{"lanes":["transfers","accounts","orders"],"moreLanes":0,"definitions":[{"type":"account","entity":{"queue":"accounts","version":2,"messageTypes":["deposit","pay","plan","unplan"],"hasConcurrencyKey":false}},{"type":"session","entity":{"queue":"sessions","version":1,"messageTypes":["open"],"hasConcurrencyKey":false,"idleMs":86400000}},{"type":"order","entity":{"queue":"orders","version":1,"messageTypes":["xstate.init","HOLD","PAY","SHIP","REVIEW","CANCEL","APPROVE"],"hasConcurrencyKey":false,"chart":"eJy1lVFLwzAQx7+K3HMpiuhD34YOHIgOBUWkD7E5t2BMQprNlbHvLkmTNtW2ypx7GXf993/3u1zb5y1oKQ1kW2AUMpCaooYE3rCKIlMphAwK+a7kSlBIgIm1fMMSsuc8AaOJKJlhUvhEaYhxF2PXVCoUrXUdeGdi5DsrrG85E8wwwiEzeoWjhbYgBWRwdXt9aZ2IXqCxeV9uiZxCvku8bD556lMpUjGxiHT3V7N5n7BcMqW60rvpw2z62CfWuGb40VVv3FRS8mpQp6fnx/aXdiZDkZMKMn+txxY3imm0VPGQXYlozg48zNkH3+b841gvJjcX0+s+uIKIAjlHOgh3cuYZGkLfRiCMBHtj+pMLoE04jArF0paCIWQPQaXAlBRG6tTfkAAnL8jtI+ASR1bSNxqXH2+72aPQeJQYad2qBhvf66wiTGfeQtrwL4jt9gfGODMCWcsGMSfz+d3tw7TT1RiWt2vB6sRf0MJqBrA29livTBD++xfkV//2vEKFOHOYGh6/tg+z2NM53yVQLBmnGoU7qFIXzaCdEcUNZCc710TnU9No4hU5wMemNvqvr834Dka7RvgHqcrumvnWiFJaru0zmcBiRbTtuv4f2L2v9wWsKHGgA8x3+ScEa7Gl"}}],"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":null,"dlq":null}],"host":"fixture-host","pid":11062,"nodeVersion":"20.20.2","version":"1.1.0","concurrency":8,"running":0,"isStopping":false,"memoryMb":83,"childMemoryMb":0,"types":["transfer","account","session","order","ship"],"moreTypes":0,"upMs":7}'),
	(7, 'short-exports-worker', 1748779243241, '{"lanes":["short-exports"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":11097,"nodeVersion":"20.20.2","version":"1.1.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":88,"childMemoryMb":0,"types":["agent","render","checkout","export"],"moreTypes":0,"upMs":7}'),
	(7, 'long-exports-worker', 1748779243330, '{"lanes":["long-exports"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":11097,"nodeVersion":"20.20.2","version":"1.1.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":103,"childMemoryMb":0,"types":["agent","render","checkout","export"],"moreTypes":0,"upMs":1}'),
	(7, 'agents-worker', 1748779243368, '{"lanes":["agents"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":11097,"nodeVersion":"20.20.2","version":"1.1.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":103,"childMemoryMb":0,"types":["agent","render","checkout","export"],"moreTypes":0,"upMs":1}');
SELECT pg_catalog.setval('holdfast.deduplication_deferred_seq_seq', 1, true);
SELECT pg_catalog.setval('holdfast.event_waiting_seq_seq', 5, true);
SELECT pg_catalog.setval('holdfast.job_seq_seq', 275, true);
SELECT pg_catalog.setval('holdfast.namespace_namespace_id_seq', 11, true);
SELECT pg_catalog.setval('holdfast.sequence_deferred_seq_seq', 1, true);
SELECT pg_catalog.setval('holdfast.stream_partition_partition_id_seq', 11, true);
SELECT pg_catalog.setval('holdfast.stream_stream_id_seq', 4, true);
ALTER TABLE ONLY holdfast.archive
    ADD CONSTRAINT archive_pkey PRIMARY KEY (id, seq, expiry_day);
ALTER TABLE ONLY holdfast.archive_d20240
    ADD CONSTRAINT archive_d20240_pkey PRIMARY KEY (id, seq, expiry_day);
ALTER TABLE ONLY holdfast.archive_d20241
    ADD CONSTRAINT archive_d20241_pkey PRIMARY KEY (id, seq, expiry_day);
ALTER TABLE ONLY holdfast.archive_d20242
    ADD CONSTRAINT archive_d20242_pkey PRIMARY KEY (id, seq, expiry_day);
ALTER TABLE ONLY holdfast.archive_d20243
    ADD CONSTRAINT archive_d20243_pkey PRIMARY KEY (id, seq, expiry_day);
ALTER TABLE ONLY holdfast.archive_d20244
    ADD CONSTRAINT archive_d20244_pkey PRIMARY KEY (id, seq, expiry_day);
ALTER TABLE ONLY holdfast.archive_d20245
    ADD CONSTRAINT archive_d20245_pkey PRIMARY KEY (id, seq, expiry_day);
ALTER TABLE ONLY holdfast.archive_d20246
    ADD CONSTRAINT archive_d20246_pkey PRIMARY KEY (id, seq, expiry_day);
ALTER TABLE ONLY holdfast.archive_d20247
    ADD CONSTRAINT archive_d20247_pkey PRIMARY KEY (id, seq, expiry_day);
ALTER TABLE ONLY holdfast.archive_d20248
    ADD CONSTRAINT archive_d20248_pkey PRIMARY KEY (id, seq, expiry_day);
ALTER TABLE ONLY holdfast.archive_d20249
    ADD CONSTRAINT archive_d20249_pkey PRIMARY KEY (id, seq, expiry_day);
ALTER TABLE ONLY holdfast.archive_rest
    ADD CONSTRAINT archive_rest_pkey PRIMARY KEY (id, seq, expiry_day);
ALTER TABLE ONLY holdfast.archive_undated
    ADD CONSTRAINT archive_undated_pkey PRIMARY KEY (id, seq, expiry_day);
ALTER TABLE ONLY holdfast.attempt
    ADD CONSTRAINT attempt_pkey PRIMARY KEY (job_seq, lease_epoch);
ALTER TABLE ONLY holdfast.batch_lease
    ADD CONSTRAINT batch_lease_pkey PRIMARY KEY (namespace_id, token);
ALTER TABLE ONLY holdfast.child
    ADD CONSTRAINT child_pkey PRIMARY KEY (id, namespace_id);
ALTER TABLE ONLY holdfast.counter
    ADD CONSTRAINT counter_pkey PRIMARY KEY (entry);
ALTER TABLE ONLY holdfast.deduplication_deferred
    ADD CONSTRAINT deduplication_deferred_pkey PRIMARY KEY (namespace_id, seq);
ALTER TABLE ONLY holdfast.deduplication
    ADD CONSTRAINT deduplication_pkey PRIMARY KEY (name, namespace_id);
ALTER TABLE ONLY holdfast.dependency
    ADD CONSTRAINT dependency_pkey PRIMARY KEY (parent, child, namespace_id);
ALTER TABLE ONLY holdfast.enqueue_limiter
    ADD CONSTRAINT enqueue_limiter_pkey PRIMARY KEY (namespace_id, queue);
ALTER TABLE ONLY holdfast.enqueue_receipt
    ADD CONSTRAINT enqueue_receipt_pkey PRIMARY KEY (sender, queue, namespace_id);
ALTER TABLE ONLY holdfast.entity
    ADD CONSTRAINT entity_pkey PRIMARY KEY (namespace_id, queue, name, key);
ALTER TABLE ONLY holdfast.event
    ADD CONSTRAINT event_pkey PRIMARY KEY (partition_id, event_offset);
ALTER TABLE ONLY holdfast.event_waiting
    ADD CONSTRAINT event_waiting_pkey PRIMARY KEY (partition_id, seq);
ALTER TABLE ONLY holdfast.job_chunk
    ADD CONSTRAINT job_chunk_pkey PRIMARY KEY (job_seq, last_number);
ALTER TABLE ONLY holdfast.job_emitter
    ADD CONSTRAINT job_emitter_pkey PRIMARY KEY (job_seq);
ALTER TABLE ONLY holdfast.job_log
    ADD CONSTRAINT job_log_pkey PRIMARY KEY (job_seq, lease_epoch, number);
ALTER TABLE ONLY holdfast.job
    ADD CONSTRAINT job_pkey PRIMARY KEY (seq);
ALTER TABLE ONLY holdfast.job_signal
    ADD CONSTRAINT job_signal_job_seq_key_key UNIQUE (job_seq, key);
ALTER TABLE ONLY holdfast.job_signal
    ADD CONSTRAINT job_signal_pkey PRIMARY KEY (job_seq, number);
ALTER TABLE ONLY holdfast.job_step
    ADD CONSTRAINT job_step_pkey PRIMARY KEY (job_seq, number);
ALTER TABLE ONLY holdfast.key_hint
    ADD CONSTRAINT key_hint_pkey PRIMARY KEY (namespace_id, queue, key, seq);
ALTER TABLE ONLY holdfast.key
    ADD CONSTRAINT key_pkey PRIMARY KEY (namespace_id, queue, key);
ALTER TABLE ONLY holdfast.key_state
    ADD CONSTRAINT key_state_pkey PRIMARY KEY (namespace_id, queue, key);
ALTER TABLE ONLY holdfast.limit_waiter
    ADD CONSTRAINT limit_waiter_pkey PRIMARY KEY (namespace_id, id, entry);
ALTER TABLE ONLY holdfast.member
    ADD CONSTRAINT member_pkey PRIMARY KEY (namespace_id, id);
ALTER TABLE ONLY holdfast.migration
    ADD CONSTRAINT migration_pkey PRIMARY KEY (version);
ALTER TABLE ONLY holdfast.named_limit
    ADD CONSTRAINT named_limit_pkey PRIMARY KEY (namespace_id, id);
ALTER TABLE ONLY holdfast.namespace
    ADD CONSTRAINT namespace_mark_key UNIQUE (mark);
ALTER TABLE ONLY holdfast.namespace
    ADD CONSTRAINT namespace_name_key UNIQUE (name);
ALTER TABLE ONLY holdfast.namespace
    ADD CONSTRAINT namespace_pkey PRIMARY KEY (namespace_id);
ALTER TABLE ONLY holdfast.parent
    ADD CONSTRAINT parent_pkey PRIMARY KEY (id, namespace_id);
ALTER TABLE ONLY holdfast.publish_receipt
    ADD CONSTRAINT publish_receipt_pkey PRIMARY KEY (namespace_id, stream_id, nonce);
ALTER TABLE ONLY holdfast.queue_policy
    ADD CONSTRAINT queue_policy_pkey PRIMARY KEY (namespace_id, queue);
ALTER TABLE ONLY holdfast.retention_owner
    ADD CONSTRAINT retention_owner_pkey PRIMARY KEY (namespace_id, queue, type);
ALTER TABLE ONLY holdfast.schedule
    ADD CONSTRAINT schedule_pkey PRIMARY KEY (namespace_id, id);
ALTER TABLE ONLY holdfast.sequence_deferred
    ADD CONSTRAINT sequence_deferred_pkey PRIMARY KEY (namespace_id, queue, seq);
ALTER TABLE ONLY holdfast.sequence
    ADD CONSTRAINT sequence_pkey PRIMARY KEY (namespace_id, queue, key);
ALTER TABLE ONLY holdfast.series
    ADD CONSTRAINT series_pkey PRIMARY KEY (namespace_id, every_ms, at, queue, type);
ALTER TABLE ONLY holdfast.stream_group
    ADD CONSTRAINT stream_group_pkey PRIMARY KEY (stream_id, name, partition);
ALTER TABLE ONLY holdfast.stream_partition
    ADD CONSTRAINT stream_partition_pkey PRIMARY KEY (partition_id);
ALTER TABLE ONLY holdfast.stream_partition
    ADD CONSTRAINT stream_partition_stream_id_partition_key UNIQUE (stream_id, partition);
ALTER TABLE ONLY holdfast.stream
    ADD CONSTRAINT stream_pkey PRIMARY KEY (namespace_id, stream);
ALTER TABLE ONLY holdfast.task_lock
    ADD CONSTRAINT task_lock_pkey PRIMARY KEY (namespace_id, name);
ALTER TABLE ONLY holdfast.throttle
    ADD CONSTRAINT throttle_pkey PRIMARY KEY (namespace_id, queue, reason);
ALTER TABLE ONLY holdfast.topic
    ADD CONSTRAINT topic_pkey PRIMARY KEY (namespace_id, queue);
ALTER TABLE ONLY holdfast.unknown_type
    ADD CONSTRAINT unknown_type_pkey PRIMARY KEY (namespace_id, queue, type);
ALTER TABLE ONLY holdfast.worker
    ADD CONSTRAINT worker_pkey PRIMARY KEY (namespace_id, id);
CREATE INDEX archive_by_queue ON ONLY holdfast.archive USING btree (namespace_id, queue, seq);
CREATE INDEX archive_output ON ONLY holdfast.archive USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20240_namespace_id_output_until_idx ON holdfast.archive_d20240 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_replayed ON ONLY holdfast.archive USING btree (namespace_id, queue) WHERE ((state = 'dlq'::text) AND ((steps)::text ~~ ANY (ARRAY['%"key":">%'::text, '%"key": ">%'::text, '%"key" : ">%'::text])));
CREATE INDEX archive_d20240_namespace_id_queue_idx ON holdfast.archive_d20240 USING btree (namespace_id, queue) WHERE ((state = 'dlq'::text) AND ((steps)::text ~~ ANY (ARRAY['%"key":">%'::text, '%"key": ">%'::text, '%"key" : ">%'::text])));
CREATE INDEX archive_d20240_namespace_id_queue_seq_idx ON holdfast.archive_d20240 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_unsuccessful ON ONLY holdfast.archive USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20240_namespace_id_state_seq_idx ON holdfast.archive_d20240 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_sequence ON ONLY holdfast.archive USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20240_sequence_seq_idx ON holdfast.archive_d20240 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20241_namespace_id_output_until_idx ON holdfast.archive_d20241 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20241_namespace_id_queue_idx ON holdfast.archive_d20241 USING btree (namespace_id, queue) WHERE ((state = 'dlq'::text) AND ((steps)::text ~~ ANY (ARRAY['%"key":">%'::text, '%"key": ">%'::text, '%"key" : ">%'::text])));
CREATE INDEX archive_d20241_namespace_id_queue_seq_idx ON holdfast.archive_d20241 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20241_namespace_id_state_seq_idx ON holdfast.archive_d20241 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20241_sequence_seq_idx ON holdfast.archive_d20241 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20242_namespace_id_output_until_idx ON holdfast.archive_d20242 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20242_namespace_id_queue_idx ON holdfast.archive_d20242 USING btree (namespace_id, queue) WHERE ((state = 'dlq'::text) AND ((steps)::text ~~ ANY (ARRAY['%"key":">%'::text, '%"key": ">%'::text, '%"key" : ">%'::text])));
CREATE INDEX archive_d20242_namespace_id_queue_seq_idx ON holdfast.archive_d20242 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20242_namespace_id_state_seq_idx ON holdfast.archive_d20242 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20242_sequence_seq_idx ON holdfast.archive_d20242 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20243_namespace_id_output_until_idx ON holdfast.archive_d20243 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20243_namespace_id_queue_idx ON holdfast.archive_d20243 USING btree (namespace_id, queue) WHERE ((state = 'dlq'::text) AND ((steps)::text ~~ ANY (ARRAY['%"key":">%'::text, '%"key": ">%'::text, '%"key" : ">%'::text])));
CREATE INDEX archive_d20243_namespace_id_queue_seq_idx ON holdfast.archive_d20243 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20243_namespace_id_state_seq_idx ON holdfast.archive_d20243 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20243_sequence_seq_idx ON holdfast.archive_d20243 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20244_namespace_id_output_until_idx ON holdfast.archive_d20244 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20244_namespace_id_queue_idx ON holdfast.archive_d20244 USING btree (namespace_id, queue) WHERE ((state = 'dlq'::text) AND ((steps)::text ~~ ANY (ARRAY['%"key":">%'::text, '%"key": ">%'::text, '%"key" : ">%'::text])));
CREATE INDEX archive_d20244_namespace_id_queue_seq_idx ON holdfast.archive_d20244 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20244_namespace_id_state_seq_idx ON holdfast.archive_d20244 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20244_sequence_seq_idx ON holdfast.archive_d20244 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20245_namespace_id_output_until_idx ON holdfast.archive_d20245 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20245_namespace_id_queue_idx ON holdfast.archive_d20245 USING btree (namespace_id, queue) WHERE ((state = 'dlq'::text) AND ((steps)::text ~~ ANY (ARRAY['%"key":">%'::text, '%"key": ">%'::text, '%"key" : ">%'::text])));
CREATE INDEX archive_d20245_namespace_id_queue_seq_idx ON holdfast.archive_d20245 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20245_namespace_id_state_seq_idx ON holdfast.archive_d20245 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20245_sequence_seq_idx ON holdfast.archive_d20245 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20246_namespace_id_output_until_idx ON holdfast.archive_d20246 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20246_namespace_id_queue_idx ON holdfast.archive_d20246 USING btree (namespace_id, queue) WHERE ((state = 'dlq'::text) AND ((steps)::text ~~ ANY (ARRAY['%"key":">%'::text, '%"key": ">%'::text, '%"key" : ">%'::text])));
CREATE INDEX archive_d20246_namespace_id_queue_seq_idx ON holdfast.archive_d20246 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20246_namespace_id_state_seq_idx ON holdfast.archive_d20246 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20246_sequence_seq_idx ON holdfast.archive_d20246 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20247_namespace_id_output_until_idx ON holdfast.archive_d20247 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20247_namespace_id_queue_idx ON holdfast.archive_d20247 USING btree (namespace_id, queue) WHERE ((state = 'dlq'::text) AND ((steps)::text ~~ ANY (ARRAY['%"key":">%'::text, '%"key": ">%'::text, '%"key" : ">%'::text])));
CREATE INDEX archive_d20247_namespace_id_queue_seq_idx ON holdfast.archive_d20247 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20247_namespace_id_state_seq_idx ON holdfast.archive_d20247 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20247_sequence_seq_idx ON holdfast.archive_d20247 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20248_namespace_id_output_until_idx ON holdfast.archive_d20248 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20248_namespace_id_queue_idx ON holdfast.archive_d20248 USING btree (namespace_id, queue) WHERE ((state = 'dlq'::text) AND ((steps)::text ~~ ANY (ARRAY['%"key":">%'::text, '%"key": ">%'::text, '%"key" : ">%'::text])));
CREATE INDEX archive_d20248_namespace_id_queue_seq_idx ON holdfast.archive_d20248 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20248_namespace_id_state_seq_idx ON holdfast.archive_d20248 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20248_sequence_seq_idx ON holdfast.archive_d20248 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20249_namespace_id_output_until_idx ON holdfast.archive_d20249 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20249_namespace_id_queue_idx ON holdfast.archive_d20249 USING btree (namespace_id, queue) WHERE ((state = 'dlq'::text) AND ((steps)::text ~~ ANY (ARRAY['%"key":">%'::text, '%"key": ">%'::text, '%"key" : ">%'::text])));
CREATE INDEX archive_d20249_namespace_id_queue_seq_idx ON holdfast.archive_d20249 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20249_namespace_id_state_seq_idx ON holdfast.archive_d20249 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20249_sequence_seq_idx ON holdfast.archive_d20249 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_rest_keep ON holdfast.archive_rest USING btree (namespace_id, keep_until) WHERE (keep_until IS NOT NULL);
CREATE INDEX archive_rest_namespace_id_output_until_idx ON holdfast.archive_rest USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_rest_namespace_id_queue_idx ON holdfast.archive_rest USING btree (namespace_id, queue) WHERE ((state = 'dlq'::text) AND ((steps)::text ~~ ANY (ARRAY['%"key":">%'::text, '%"key": ">%'::text, '%"key" : ">%'::text])));
CREATE INDEX archive_rest_namespace_id_queue_seq_idx ON holdfast.archive_rest USING btree (namespace_id, queue, seq);
CREATE INDEX archive_rest_namespace_id_state_seq_idx ON holdfast.archive_rest USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_rest_sequence_seq_idx ON holdfast.archive_rest USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_undated_keep ON holdfast.archive_undated USING btree (namespace_id, keep_until) WHERE (keep_until IS NOT NULL);
CREATE INDEX archive_undated_namespace_id_output_until_idx ON holdfast.archive_undated USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_undated_namespace_id_queue_idx ON holdfast.archive_undated USING btree (namespace_id, queue) WHERE ((state = 'dlq'::text) AND ((steps)::text ~~ ANY (ARRAY['%"key":">%'::text, '%"key": ">%'::text, '%"key" : ">%'::text])));
CREATE INDEX archive_undated_namespace_id_queue_seq_idx ON holdfast.archive_undated USING btree (namespace_id, queue, seq);
CREATE INDEX archive_undated_namespace_id_state_seq_idx ON holdfast.archive_undated USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_undated_sequence_seq_idx ON holdfast.archive_undated USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX child_poll ON holdfast.child USING btree (namespace_id, poll_at);
CREATE INDEX child_queue ON holdfast.child USING btree (namespace_id, queue);
CREATE INDEX counter_queue ON holdfast.counter USING btree (namespace_id, queue, state) INCLUDE (jobs);
CREATE INDEX deduplication_expiry ON holdfast.deduplication USING btree (namespace_id, expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX enqueue_receipt_age ON holdfast.enqueue_receipt USING btree (namespace_id, updated_at);
CREATE INDEX job_deadline ON holdfast.job USING btree (namespace_id, queue, deadline_at) WHERE ((deadline_at IS NOT NULL) AND (state <> 'running'::text));
CREATE INDEX job_due ON holdfast.job USING btree (namespace_id, queue, run_at) WHERE (state = ANY (ARRAY['scheduled'::text, 'retry_wait'::text]));
CREATE INDEX job_emitter_check ON holdfast.job_emitter USING btree (namespace_id, check_at);
CREATE UNIQUE INDEX job_id ON holdfast.job USING btree (namespace_id, id);
CREATE INDEX job_lease ON holdfast.job USING btree (namespace_id, lease_expires_at) WHERE (state = 'running'::text);
CREATE INDEX job_parked ON holdfast.job USING btree (namespace_id, queue, concurrency_key, priority DESC, run_at, seq) WHERE ((state = 'queued'::text) AND parked);
CREATE INDEX job_partition_queue ON holdfast.job USING btree (namespace_id, queue, partition_queue, ((lease_epoch = 0)), COALESCE("position", seq), seq) WHERE (partition_queue IS NOT NULL);
CREATE INDEX job_ready ON holdfast.job USING btree (namespace_id, queue, priority DESC, run_at, seq) WHERE ((state = 'queued'::text) AND (NOT parked));
CREATE INDEX job_sequence ON holdfast.job USING btree (namespace_id, queue, sequence, seq) WHERE ((sequence IS NOT NULL) AND (state = 'waiting'::text));
CREATE INDEX job_sequence_moved ON holdfast.job USING btree (namespace_id, queue, sequence, "position") WHERE ("position" < 0);
CREATE UNIQUE INDEX job_started ON holdfast.job USING btree (namespace_id, queue, partition_queue) WHERE ((partition_queue IS NOT NULL) AND (lease_epoch > 0));
CREATE INDEX job_timed ON holdfast.job USING btree (namespace_id, state, queue) WHERE (state = ANY (ARRAY['scheduled'::text, 'retry_wait'::text]));
CREATE INDEX key_state_limited ON holdfast.key_state USING btree (namespace_id, queue, limited_until) WHERE (limited_until IS NOT NULL);
CREATE INDEX key_state_next ON holdfast.key_state USING btree (namespace_id, queue, type, rank_priority, rank_at, rank_seq) WHERE ((rank_seq IS NOT NULL) AND (wake_at IS NULL));
CREATE INDEX key_state_wake ON holdfast.key_state USING btree (namespace_id, queue, wake_at) WHERE (wake_at IS NOT NULL);
CREATE INDEX named_limit_expiry ON holdfast.named_limit USING btree (namespace_id, expires_at);
CREATE INDEX parent_check ON holdfast.parent USING btree (namespace_id, check_at) WHERE (check_at IS NOT NULL);
CREATE INDEX parent_notifying ON holdfast.parent USING btree (namespace_id, id) WHERE is_notifying;
CREATE INDEX parent_record ON holdfast.parent USING btree (namespace_id, queue, state, seq) WHERE (seq IS NOT NULL);
CREATE INDEX publish_receipt_at ON holdfast.publish_receipt USING btree (namespace_id, at);
CREATE INDEX schedule_check ON holdfast.schedule USING btree (namespace_id, check_at) WHERE (check_at IS NOT NULL);
CREATE INDEX sequence_held_by ON holdfast.sequence USING btree (namespace_id, held_by) WHERE (held_by IS NOT NULL);
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20240_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_replayed ATTACH PARTITION holdfast.archive_d20240_namespace_id_queue_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20240_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20240_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20240_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20240_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20241_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_replayed ATTACH PARTITION holdfast.archive_d20241_namespace_id_queue_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20241_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20241_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20241_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20241_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20242_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_replayed ATTACH PARTITION holdfast.archive_d20242_namespace_id_queue_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20242_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20242_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20242_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20242_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20243_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_replayed ATTACH PARTITION holdfast.archive_d20243_namespace_id_queue_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20243_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20243_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20243_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20243_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20244_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_replayed ATTACH PARTITION holdfast.archive_d20244_namespace_id_queue_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20244_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20244_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20244_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20244_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20245_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_replayed ATTACH PARTITION holdfast.archive_d20245_namespace_id_queue_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20245_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20245_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20245_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20245_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20246_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_replayed ATTACH PARTITION holdfast.archive_d20246_namespace_id_queue_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20246_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20246_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20246_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20246_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20247_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_replayed ATTACH PARTITION holdfast.archive_d20247_namespace_id_queue_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20247_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20247_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20247_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20247_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20248_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_replayed ATTACH PARTITION holdfast.archive_d20248_namespace_id_queue_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20248_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20248_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20248_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20248_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20249_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_replayed ATTACH PARTITION holdfast.archive_d20249_namespace_id_queue_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20249_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20249_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20249_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20249_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_rest_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_replayed ATTACH PARTITION holdfast.archive_rest_namespace_id_queue_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_rest_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_rest_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_rest_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_rest_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_undated_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_replayed ATTACH PARTITION holdfast.archive_undated_namespace_id_queue_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_undated_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_undated_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_undated_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_undated_sequence_seq_idx;
CREATE TRIGGER batch_lease_guard AFTER INSERT ON holdfast.batch_lease FOR EACH ROW EXECUTE FUNCTION holdfast.batch_lease_guard();
CREATE TRIGGER batch_lease_limit AFTER INSERT ON holdfast.queue_policy FOR EACH ROW WHEN (false) EXECUTE FUNCTION holdfast.batch_lease_limit();
CREATE TRIGGER feed_watch AFTER UPDATE OF is_feed_enabled, has_all_changes ON holdfast.stream FOR EACH ROW WHEN ((((new.is_feed_enabled AND new.has_all_changes) IS TRUE) <> ((old.is_feed_enabled AND old.has_all_changes) IS TRUE))) EXECUTE FUNCTION holdfast.feed_watch();
REVOKE ALL ON FUNCTION holdfast.batch_lease_guard() FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.batch_lease_limit() FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.enqueue(type text, input jsonb, queue text, priority integer, delay interval, run_at timestamp with time zone, deadline timestamp with time zone, timeout interval, max_attempts integer, idempotency_key text, concurrency_key text, metadata jsonb, trace_id text, namespace text, notify boolean, sequence text) FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.enqueue_check_name(field text, value text) FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.enqueue_check_text(field text, value text, max_chars integer) FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.enqueue_duration_ms(field text, value interval) FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.enqueue_instant_ms(field text, value timestamp with time zone) FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.enqueue_is_text(value text, max_chars integer) FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.enqueue_json(field text, value jsonb, max_bytes integer) FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.enqueue_namespace(in_name text) FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.enqueue_notify(namespace text, queue text) FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.enqueue_reject(field text, problem text, code text) FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.enqueue_sha1(message bytea) FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.enqueue_show(value text) FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.enqueue_take_key(space integer, in_queue text, in_key text, new_id text) FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.enqueue_trace_id(metadata jsonb, input jsonb) FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.enqueue_ulid(time_us bigint) FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.feed_move() FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.feed_watch() FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.reject_closed() FROM PUBLIC;
