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
CREATE FUNCTION holdfast.batch_lease_holds(integer, bigint, bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$BEGIN END$$;
CREATE FUNCTION holdfast.batch_lease_is_allowed(integer, text[], bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$BEGIN END$$;
CREATE FUNCTION holdfast.batch_lease_limit() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN RETURN NULL; END
$$;
CREATE FUNCTION holdfast.batch_lease_may_list(integer, text, bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$BEGIN END$$;
CREATE FUNCTION holdfast.batch_lease_spill(integer, text, integer[]) RETURNS void
    LANGUAGE plpgsql
    AS $$BEGIN END$$;
CREATE FUNCTION holdfast.batch_leases(integer) RETURNS void
    LANGUAGE plpgsql
    AS $$BEGIN END$$;
CREATE FUNCTION holdfast.batch_leases_after_rewrite(integer) RETURNS void
    LANGUAGE plpgsql
    AS $$BEGIN END$$;
CREATE FUNCTION holdfast.batch_leases_now(integer, text[], text[], bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$BEGIN END$$;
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


SET default_tablespace = '';

SET default_table_access_method = heap;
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
CREATE FUNCTION holdfast.claim_lock_wait(bigint, bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$BEGIN END$$;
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
    -- Stored jobs can be parked under keys that `key_state` does not list.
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
  key_conflict CONSTANT text := '23505'; -- The SQLSTATE `unique_violation`.
  -- The type of a job that stands for the key of a deleted job. The name is split, like that of the queue below.
  deleted_type CONSTANT text := 'holdfast' || '.deleted';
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
  owner_type text;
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
    IF owner_id <> job_id THEN
      -- One statement reads both tables, as in `enqueue_take_key`.
      owner_type := coalesce(
        (SELECT job.type FROM "holdfast".job AS job WHERE job.namespace_id = ns_id AND job.id = owner_id),
        (SELECT done.type FROM "holdfast".archive AS done WHERE done.namespace_id + 0 = ns_id AND done.id = owner_id LIMIT 1)
      );
      IF owner_type NOT IN (type, deleted_type) THEN
        PERFORM "holdfast".enqueue_reject('idempotency_key', format(
          'the job %s of the type %L holds this key, so %L was not enqueued. Include the type in the key',
          owner_id, owner_type, type
        ), key_conflict);
      END IF;
      RETURN owner_id;
    END IF;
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
CREATE FUNCTION holdfast.job_ack_a596c49a(integer, text[], text[], bigint[], double precision[], text[], bytea[], bigint[], text[], jsonb[]) RETURNS TABLE(c1 integer, c2 text, c3 text, c4 text)
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET enable_seqscan TO 'off'
    SET enable_sort TO 'off'
    AS $_$
BEGIN
RETURN QUERY WITH clock AS MATERIALIZED (
  SELECT us / 1000 AS now, us AS now_us
  FROM (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000000)::bigint AS us) AS tick
),
fence AS MATERIALIZED (
  SELECT 1
  FROM "holdfast".queue_policy AS policy
  WHERE policy.namespace_id = $1 AND policy.queue = ''
  FOR KEY SHARE
),
feed AS MATERIALIZED (
  SELECT stream.stream_id, stream.partitions
  FROM "holdfast".stream AS stream
  WHERE stream.namespace_id = $1
    AND stream.stream = '$jobs'
    AND stream.is_feed_enabled
    AND NOT EXISTS (SELECT FROM fence)
),
finished AS (
  DELETE FROM "holdfast".job AS job
  USING clock, unnest($2::text[], $3::text[], $4::bigint[], $5::float8[], $6::text[], $7::bytea[], $8::bigint[], $9::text[], $10::jsonb[]) WITH ORDINALITY AS input ("id", "token", "keep_ms", "duration_ms", "output", "output_bytes", "keep_output_ms", "progress", "lines", i)
  WHERE job.state || '' = 'running'
    AND job.token = input.token
    AND NOT job.has_history AND job.has_dependencies IS NULL AND job.replay_of IS NULL
    AND (
  job.short_log #> '{-1,lease_epoch}' = input.lines #> '{0,lease_epoch}'
  AND job.short_log #> '{-1,number}' < input.lines #> '{0,number}'
) IS NOT FALSE
    AND NOT EXISTS (SELECT FROM feed)
    AND job.namespace_id = ANY (ARRAY[$1 + 0 * input.i::integer]) AND job.id = input.id
  RETURNING
    input.keep_ms, input.i, job.*, clock.now, 'completed'::text AS "to", input.duration_ms, input.output,
    input.output_bytes, input.keep_output_ms, input.progress AS last_progress, coalesce(job.short_log || input.lines, job.short_log, input.lines) AS log
),
archived AS (
  INSERT INTO "holdfast".archive (
    seq, namespace_id, id, queue, type, priority, created_at, run_at, max_attempts, max_attempts_fixed, max_crashes, deadline_at, timeout_ms, retry, metadata, trace_id, keep_result_ms, sequence, attempts, idempotency_key,
replay_of, lease_epoch, worker_id, started_at, cancel_requested, payload, payload_bytes, trimmed_attempts,
partition_queue, position, key_hash, deduplication,
    state, updated_at, finished_at, output, output_bytes, keep_until, output_until, expiry_day, concurrency_key,
    duration_ms, crashes, token, last_failure, log, progress, progress_bytes
  )
  SELECT
    seq, namespace_id, id, queue, type, priority, created_at, run_at, max_attempts, max_attempts_fixed, max_crashes, deadline_at, timeout_ms, retry, metadata, trace_id, keep_result_ms, sequence, attempts, idempotency_key,
replay_of, lease_epoch, worker_id, started_at, cancel_requested, payload, payload_bytes, trimmed_attempts,
partition_queue, position, key_hash, deduplication,
    "to" AS state, now AS updated_at, now AS finished_at,
    output::json, output_bytes,
    now + keep_ms AS keep_until,
    CASE WHEN output IS NOT NULL OR output_bytes IS NOT NULL THEN now + keep_output_ms END AS output_until,
    CASE WHEN keep_ms >= 2 * 86400000 THEN (now + keep_ms) / 86400000 ELSE (SELECT CASE WHEN to_regclass('"holdfast".archive_undated') IS NULL THEN 0 ELSE -1 END) END AS expiry_day,
    CASE WHEN concurrency_key >= E'\x02' THEN concurrency_key ELSE own_key END AS concurrency_key,
    duration_ms, crashes, token, last_failure, log::json,
    CASE WHEN last_progress IS NULL THEN progress ELSE CASE WHEN left(last_progress, 2) <> E'\\x' THEN last_progress::json END END AS progress,
    CASE WHEN last_progress IS NULL THEN progress_bytes ELSE CASE WHEN left(last_progress, 2) = E'\\x' THEN last_progress::bytea END END AS progress_bytes
  FROM finished
  WHERE (keep_ms IS NULL OR keep_ms > 0)
),
counter_changes AS (
  INSERT INTO "holdfast".counter (namespace_id, queue, state, jobs)
  SELECT namespace_id, queue, "to", count(*)
  FROM finished
  WHERE (keep_ms IS NULL OR keep_ms > 0)
  GROUP BY namespace_id, queue, "to"
),
freed_keys AS (
  DELETE FROM "holdfast".key AS key
  USING finished
  WHERE finished.idempotency_key IS NOT NULL
    AND finished.keep_ms <= 0
    AND key.namespace_id = ANY (ARRAY[finished.namespace_id])
    AND key.queue = finished.queue
    AND key.key = finished.idempotency_key
    AND key.id = finished.id
)
SELECT 0 AS kind, NULL AS i, NULL AS seq, string_agg(finished.i::text, '/') AS finished_positions
FROM finished;
END
$_$;
CREATE FUNCTION holdfast.job_ack_and_claim_c3a8220b(integer, text[], bigint, bigint, text[], text, text, bigint, bigint, integer, jsonb, boolean, text[], text[], bigint[], double precision[], text[], bytea[], bigint[], text[], jsonb[]) RETURNS TABLE(c1 integer, c2 bigint, c3 bigint, c4 text, c5 text, c6 text, c7 text, c8 integer, c9 integer, c10 bigint, c11 text, c12 bigint, c13 integer, c14 text, c15 bigint, c16 integer, c17 integer, c18 integer, c19 bigint, c20 bigint, c21 text, c22 text, c23 text, c24 bigint, c25 text, c26 bigint, c27 bytea)
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET enable_seqscan TO 'off'
    SET enable_sort TO 'off'
    AS $_$
BEGIN
RETURN QUERY WITH clock AS MATERIALIZED (
  SELECT us / 1000 AS now, us AS now_us
  FROM (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000000)::bigint AS us) AS tick
),
fence AS MATERIALIZED (
  SELECT 1
  FROM "holdfast".queue_policy AS policy
  WHERE policy.namespace_id = $1 AND policy.queue = ''
  FOR KEY SHARE
),
feed AS MATERIALIZED (
  SELECT stream.stream_id, stream.partitions
  FROM "holdfast".stream AS stream
  WHERE stream.namespace_id = $1
    AND stream.stream = '$jobs'
    AND stream.is_feed_enabled
    AND NOT EXISTS (SELECT FROM fence)
),
finished AS (
  DELETE FROM "holdfast".job AS job
  USING clock, unnest($13::text[], $14::text[], $15::bigint[], $16::float8[], $17::text[], $18::bytea[], $19::bigint[], $20::text[], $21::jsonb[]) WITH ORDINALITY AS input ("id", "token", "keep_ms", "duration_ms", "output", "output_bytes", "keep_output_ms", "progress", "lines", i)
  WHERE job.state || '' = 'running'
    AND job.token = input.token
    AND NOT job.has_history AND job.has_dependencies IS NULL AND job.replay_of IS NULL
    AND (
  job.short_log #> '{-1,lease_epoch}' = input.lines #> '{0,lease_epoch}'
  AND job.short_log #> '{-1,number}' < input.lines #> '{0,number}'
) IS NOT FALSE
    AND NOT EXISTS (SELECT FROM feed)
    AND job.namespace_id = ANY (ARRAY[$1 + 0 * input.i::integer]) AND job.id = input.id
  RETURNING
    input.keep_ms, input.i, job.*, clock.now, 'completed'::text AS "to", input.duration_ms, input.output,
    input.output_bytes, input.keep_output_ms, input.progress AS last_progress, coalesce(job.short_log || input.lines, job.short_log, input.lines) AS log
),
archived AS (
  INSERT INTO "holdfast".archive (
    seq, namespace_id, id, queue, type, priority, created_at, run_at, max_attempts, max_attempts_fixed, max_crashes, deadline_at, timeout_ms, retry, metadata, trace_id, keep_result_ms, sequence, attempts, idempotency_key,
replay_of, lease_epoch, worker_id, started_at, cancel_requested, payload, payload_bytes, trimmed_attempts,
partition_queue, position, key_hash, deduplication,
    state, updated_at, finished_at, output, output_bytes, keep_until, output_until, expiry_day, concurrency_key,
    duration_ms, crashes, token, last_failure, log, progress, progress_bytes
  )
  SELECT
    seq, namespace_id, id, queue, type, priority, created_at, run_at, max_attempts, max_attempts_fixed, max_crashes, deadline_at, timeout_ms, retry, metadata, trace_id, keep_result_ms, sequence, attempts, idempotency_key,
replay_of, lease_epoch, worker_id, started_at, cancel_requested, payload, payload_bytes, trimmed_attempts,
partition_queue, position, key_hash, deduplication,
    "to" AS state, now AS updated_at, now AS finished_at,
    output::json, output_bytes,
    now + keep_ms AS keep_until,
    CASE WHEN output IS NOT NULL OR output_bytes IS NOT NULL THEN now + keep_output_ms END AS output_until,
    CASE WHEN keep_ms >= 2 * 86400000 THEN (now + keep_ms) / 86400000 ELSE (SELECT CASE WHEN to_regclass('"holdfast".archive_undated') IS NULL THEN 0 ELSE -1 END) END AS expiry_day,
    CASE WHEN concurrency_key >= E'\x02' THEN concurrency_key ELSE own_key END AS concurrency_key,
    duration_ms, crashes, token, last_failure, log::json,
    CASE WHEN last_progress IS NULL THEN progress ELSE CASE WHEN left(last_progress, 2) <> E'\\x' THEN last_progress::json END END AS progress,
    CASE WHEN last_progress IS NULL THEN progress_bytes ELSE CASE WHEN left(last_progress, 2) = E'\\x' THEN last_progress::bytea END END AS progress_bytes
  FROM finished
  WHERE (keep_ms IS NULL OR keep_ms > 0)
),
counter_changes AS (
  INSERT INTO "holdfast".counter (namespace_id, queue, state, jobs)
  SELECT namespace_id, queue, "to", count(*)
  FROM finished
  WHERE (keep_ms IS NULL OR keep_ms > 0)
  GROUP BY namespace_id, queue, "to"
),
freed_keys AS (
  DELETE FROM "holdfast".key AS key
  USING finished
  WHERE finished.idempotency_key IS NOT NULL
    AND finished.keep_ms <= 0
    AND key.namespace_id = ANY (ARRAY[finished.namespace_id])
    AND key.queue = finished.queue
    AND key.key = finished.idempotency_key
    AND key.id = finished.id
),
acked AS MATERIALIZED (SELECT count(*) = cardinality($13::text[]) AS is_complete, array_agg(queue) AS queues FROM finished),
policy AS MATERIALIZED (
  SELECT queue, paused, pause_until, has_limits, throttle, may_be_full, NOT paused AND throttle IS NULL AND (
    NOT has_limits
    OR (
      SELECT seq FROM "holdfast".job WHERE namespace_id = $1 AND queue = policy.queue AND state = 'queued' AND NOT parked
      ORDER BY priority DESC, run_at, seq LIMIT 1
    ) IS NOT NULL
    OR (
      SELECT concurrency_key FROM "holdfast".job
      WHERE namespace_id = $1 AND queue = policy.queue AND state = 'queued' AND parked ORDER BY 1 LIMIT 1
    ) IS NOT NULL
  ) AS needs_separate_claim
  FROM "holdfast".queue_policy AS policy, LATERAL (
    SELECT
      num_nonnulls(max_in_flight, rate_limit, max_per_key) > 0 AS has_limits, NOT is_complete AS may_be_full,
      CASE WHEN $12::boolean AND is_complete AND (policy.queue = ANY (acked.queues)) IS NOT TRUE
        THEN "holdfast".queue_throttle(policy, $5::text[], NULL, clock.now) END AS throttle
    FROM acked, clock
    OFFSET 0
  ) AS limits
  WHERE namespace_id = $1 AND queue = ANY ($2::text[]) AND (paused OR limited) AND NOT EXISTS (SELECT FROM fence)
),
unpaused AS MATERIALIZED (
  SELECT
    queue, i, queue IN (SELECT queue FROM policy WHERE needs_separate_claim) AS needs_separate_claim,
    (
      SELECT run_at FROM "holdfast".job
      WHERE namespace_id = $1 AND queue = input.queue AND state IN ('scheduled', 'retry_wait') ORDER BY 1 LIMIT 1
    ) AS due_at,
    (
      SELECT deadline_at FROM "holdfast".job
      WHERE namespace_id = $1 AND queue = input.queue AND deadline_at IS NOT NULL AND state <> 'running'
      ORDER BY 1 LIMIT 1
    ) AS deadline_at,
    (
      SELECT seq FROM "holdfast".sequence_deferred WHERE namespace_id = $1 AND queue = input.queue ORDER BY 1 LIMIT 1
    ) IS NOT NULL AS has_deferred_job
  FROM unnest($2::text[]) WITH ORDINALITY AS input (queue, i)
  WHERE queue NOT IN (SELECT queue FROM policy WHERE paused)
),
claimable AS MATERIALIZED (
  SELECT queue, i FROM unpaused
  WHERE queue NOT IN (SELECT queue FROM policy)
    AND (i > (SELECT min(i) FROM unpaused WHERE needs_separate_claim)) IS NOT TRUE
),
status AS MATERIALIZED (
  SELECT
    due_at - now AS due_in_ms, $10::integer = 0 AND (least(due_at, deadline_at) <= now) IS TRUE AS is_blocked,
    pg_stat_get_xact_tuples_returned('"holdfast".job_ready'::regclass)
  - pg_stat_get_xact_tuples_fetched('"holdfast".job_ready'::regclass) AS dead_rows, now, separate_i
  FROM clock, LATERAL (
    SELECT min(i) FILTER (WHERE needs_separate_claim) AS separate_i, min(deadline_at) AS deadline_at, least(
      min(CASE WHEN has_deferred_job THEN least(due_at, now) ELSE due_at END),
      (SELECT min(pause_until) FROM policy WHERE paused)
    ) AS due_at
    FROM unpaused
  ) AS earliest
),
locked AS MATERIALIZED (
  SELECT
    ready.*, i, $5::text[] IS NULL OR type = ANY ($5::text[]) OR ready.queue || chr(10) || type = ANY ($5::text[]) AS has_handler
  FROM claimable
  LEFT JOIN LATERAL jsonb_to_recordset($11::jsonb -> claimable.queue) AS range (
    min_priority bigint, max_priority bigint, after_at bigint, after_seq bigint, until_at bigint, until_seq bigint
  ) ON true
  CROSS JOIN LATERAL (
    SELECT queue, priority, run_at, seq, type, coalesce(pg_column_size(payload), octet_length(payload_bytes)) AS bytes
    FROM "holdfast".job
    WHERE namespace_id = $1 AND queue = claimable.queue AND state = 'queued' AND NOT parked
      AND priority BETWEEN coalesce(min_priority, -9e18::bigint) AND coalesce(max_priority, 9e18::bigint)
      AND (run_at, seq) > (coalesce(after_at, -9e18::bigint), coalesce(after_seq, 0))
      AND (run_at, seq) <= (coalesce(until_at, 9e18::bigint), coalesce(until_seq, 0))
    ORDER BY priority DESC, run_at, seq
    LIMIT $3::bigint
    FOR UPDATE SKIP LOCKED
  ) AS ready
  WHERE NOT (SELECT is_blocked FROM status)
  LIMIT $3::bigint
),
picked AS MATERIALIZED (
  SELECT
    array_agg(seq) FILTER (WHERE has_handler AND fits) AS seqs,
    array_agg(concat_ws('/', queue, priority, run_at, seq))
      FILTER (WHERE has_handler AND fits AND $11::jsonb IS NOT NULL) AS positions,
    (array_agg(queue) FILTER (WHERE NOT has_handler))[1] AS other_types_queue,
    least(
      min(i) FILTER (WHERE NOT (has_handler AND fits)), CASE WHEN count(*) >= $3::bigint THEN coalesce(max(i), 0) END
    ) AS last_i,
    bool_or(NOT fits) AS is_over_bytes, count(*) >= $3::bigint AS is_full, pg_stat_get_xact_tuples_returned('"holdfast".job_ready'::regclass)
  - pg_stat_get_xact_tuples_fetched('"holdfast".job_ready'::regclass) AS dead_rows
  FROM (
    SELECT *, (sum(bytes) OVER (ROWS UNBOUNDED PRECEDING) - bytes >= $4::bigint) IS NOT TRUE AS fits FROM locked
  ) AS sized
),
claimed AS (
  UPDATE "holdfast".job AS job
  SET
    state = 'running', attempts = job.attempts + 1, worker_id = $6::text, started_at = clock.now, updated_at = clock.now,
lease_expires_at = clock.now + $9::bigint, lease_epoch = greatest(job.lease_epoch + 1, clock.now_us),
token = greatest(job.lease_epoch + 1, clock.now_us) || ':' || $6::text || ':' || $7::text || '.' || (input.i - 1 + $8::bigint),
    concurrency_key = CASE WHEN concurrency_key < E'\x02' THEN own_key ELSE concurrency_key END, own_key = NULL
  FROM clock, unnest((SELECT seqs FROM picked)) WITH ORDINALITY AS input (seq, i)
  WHERE job.seq = ANY (ARRAY[input.seq]) AND job.state || '' = 'queued'
  RETURNING input.i - 1 + $8::bigint AS ordinal, job.*
)
SELECT 0 AS kind, NULL AS i, NULL AS seq, string_agg(finished.i::text, '/') AS finished_positions, NULL AS type, NULL AS queue, NULL AS payload, NULL AS attempts, NULL AS crashes, NULL AS lease_epoch, NULL AS token,
NULL AS run_at, NULL AS flags, NULL AS key, NULL AS sequenced_at, NULL AS max_attempts, NULL AS max_attempts_fixed, NULL AS max_crashes, NULL AS deadline_at, NULL AS timeout_ms, NULL AS retry, NULL AS metadata, NULL AS trace_id, NULL AS keep_result_ms, NULL AS sequence, NULL AS now,
NULL AS payload_bytes
FROM finished
UNION ALL
SELECT 1 AS kind, ordinal AS i, seq, id, type, queue, payload::text AS payload,
attempts, crashes, lease_epoch, token, run_at AS run_at,
has_history::integer + 2 * (progress IS NOT NULL OR progress_bytes IS NOT NULL)::integer AS flags,
CASE WHEN concurrency_key >= E'\x02' THEN concurrency_key ELSE own_key END AS key,
CASE WHEN sequence IS NOT NULL THEN created_at END AS sequenced_at, max_attempts::integer, max_attempts_fixed::integer, max_crashes::integer, deadline_at::bigint, timeout_ms::bigint, retry::text, metadata::text, trace_id::text, keep_result_ms::bigint, sequence::text, clock.now, payload_bytes
FROM clock, claimed
UNION ALL
SELECT 2, NULL, NULL, json_build_object(
  'isBlocked', is_blocked,
  'dueInMs', due_in_ms,
  'policies', (SELECT json_agg(policy) FROM policy WHERE NOT paused),
  'counted', (
    SELECT json_object_agg(queue, "holdfast".throttle_try_count($1, queue, throttle ->> 'reason', now))
    FROM policy
    WHERE throttle IS NOT NULL AND NOT is_blocked
      AND (array_position($2::text[], queue) > least(last_i, separate_i)) IS NOT TRUE
  ),
  'deferred', ARRAY(SELECT queue FROM unpaused WHERE has_deferred_job),
  'mixed', other_types_queue,
  'deadRows', picked.dead_rows - status.dead_rows,
  'position', positions[cardinality(positions)],
  'more', is_over_bytes OR is_full AND EXISTS (
    SELECT FROM claimable, LATERAL (
      SELECT seq FROM "holdfast".job
      WHERE namespace_id = $1 AND queue = claimable.queue AND state = 'queued' AND NOT parked
        AND seq <> ALL (ARRAY(SELECT seq FROM locked))
      ORDER BY priority, run_at DESC, seq DESC LIMIT 1
    ) AS remaining
  )
)::text, NULL AS type, NULL AS queue, NULL AS payload, NULL AS attempts, NULL AS crashes, NULL AS lease_epoch, NULL AS token,
NULL AS run_at, NULL AS flags, NULL AS key, NULL AS sequenced_at, NULL AS max_attempts, NULL AS max_attempts_fixed, NULL AS max_crashes, NULL AS deadline_at, NULL AS timeout_ms, NULL AS retry, NULL AS metadata, NULL AS trace_id, NULL AS keep_result_ms, NULL AS sequence, NULL AS now,
NULL AS payload_bytes
FROM status, picked;
END
$_$;
CREATE FUNCTION holdfast.job_claim_2a1369e4(integer, text[], bigint, bigint, text[], text, text, bigint, bigint, integer, jsonb, boolean) RETURNS TABLE(c1 integer, c2 bigint, c3 bigint, c4 text, c5 text, c6 text, c7 text, c8 integer, c9 integer, c10 bigint, c11 text, c12 bigint, c13 integer, c14 text, c15 bigint, c16 integer, c17 integer, c18 integer, c19 bigint, c20 bigint, c21 text, c22 text, c23 text, c24 bigint, c25 text, c26 bigint, c27 bytea)
    LANGUAGE plpgsql
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET enable_seqscan TO 'off'
    SET enable_sort TO 'off'
    AS $_$
BEGIN
RETURN QUERY WITH clock AS MATERIALIZED (
  SELECT us / 1000 AS now, us AS now_us
  FROM (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000000)::bigint AS us) AS tick
),
fence AS MATERIALIZED (SELECT FROM "holdfast".queue_policy WHERE namespace_id = $1 AND queue = '' FOR KEY SHARE),
acked AS (SELECT true AS is_complete, NULL::text[] AS queues),
policy AS MATERIALIZED (
  SELECT queue, paused, pause_until, has_limits, throttle, may_be_full, NOT paused AND throttle IS NULL AND (
    NOT has_limits
    OR (
      SELECT seq FROM "holdfast".job WHERE namespace_id = $1 AND queue = policy.queue AND state = 'queued' AND NOT parked
      ORDER BY priority DESC, run_at, seq LIMIT 1
    ) IS NOT NULL
    OR (
      SELECT concurrency_key FROM "holdfast".job
      WHERE namespace_id = $1 AND queue = policy.queue AND state = 'queued' AND parked ORDER BY 1 LIMIT 1
    ) IS NOT NULL
  ) AS needs_separate_claim
  FROM "holdfast".queue_policy AS policy, LATERAL (
    SELECT
      num_nonnulls(max_in_flight, rate_limit, max_per_key) > 0 AS has_limits, NOT is_complete AS may_be_full,
      CASE WHEN $12::boolean AND is_complete AND (policy.queue = ANY (acked.queues)) IS NOT TRUE
        THEN "holdfast".queue_throttle(policy, $5::text[], NULL, clock.now) END AS throttle
    FROM acked, clock
    OFFSET 0
  ) AS limits
  WHERE namespace_id = $1 AND queue = ANY ($2::text[]) AND (paused OR limited) AND NOT EXISTS (SELECT FROM fence)
),
unpaused AS MATERIALIZED (
  SELECT
    queue, i, queue IN (SELECT queue FROM policy WHERE needs_separate_claim) AS needs_separate_claim,
    (
      SELECT run_at FROM "holdfast".job
      WHERE namespace_id = $1 AND queue = input.queue AND state IN ('scheduled', 'retry_wait') ORDER BY 1 LIMIT 1
    ) AS due_at,
    (
      SELECT deadline_at FROM "holdfast".job
      WHERE namespace_id = $1 AND queue = input.queue AND deadline_at IS NOT NULL AND state <> 'running'
      ORDER BY 1 LIMIT 1
    ) AS deadline_at,
    (
      SELECT seq FROM "holdfast".sequence_deferred WHERE namespace_id = $1 AND queue = input.queue ORDER BY 1 LIMIT 1
    ) IS NOT NULL AS has_deferred_job
  FROM unnest($2::text[]) WITH ORDINALITY AS input (queue, i)
  WHERE queue NOT IN (SELECT queue FROM policy WHERE paused)
),
claimable AS MATERIALIZED (
  SELECT queue, i FROM unpaused
  WHERE queue NOT IN (SELECT queue FROM policy)
    AND (i > (SELECT min(i) FROM unpaused WHERE needs_separate_claim)) IS NOT TRUE
),
status AS MATERIALIZED (
  SELECT
    due_at - now AS due_in_ms, $10::integer = 0 AND (least(due_at, deadline_at) <= now) IS TRUE AS is_blocked,
    pg_stat_get_xact_tuples_returned('"holdfast".job_ready'::regclass)
  - pg_stat_get_xact_tuples_fetched('"holdfast".job_ready'::regclass) AS dead_rows, now, separate_i
  FROM clock, LATERAL (
    SELECT min(i) FILTER (WHERE needs_separate_claim) AS separate_i, min(deadline_at) AS deadline_at, least(
      min(CASE WHEN has_deferred_job THEN least(due_at, now) ELSE due_at END),
      (SELECT min(pause_until) FROM policy WHERE paused)
    ) AS due_at
    FROM unpaused
  ) AS earliest
),
locked AS MATERIALIZED (
  SELECT
    ready.*, i, $5::text[] IS NULL OR type = ANY ($5::text[]) OR ready.queue || chr(10) || type = ANY ($5::text[]) AS has_handler
  FROM claimable
  LEFT JOIN LATERAL jsonb_to_recordset($11::jsonb -> claimable.queue) AS range (
    min_priority bigint, max_priority bigint, after_at bigint, after_seq bigint, until_at bigint, until_seq bigint
  ) ON true
  CROSS JOIN LATERAL (
    SELECT queue, priority, run_at, seq, type, coalesce(pg_column_size(payload), octet_length(payload_bytes)) AS bytes
    FROM "holdfast".job
    WHERE namespace_id = $1 AND queue = claimable.queue AND state = 'queued' AND NOT parked
      AND priority BETWEEN coalesce(min_priority, -9e18::bigint) AND coalesce(max_priority, 9e18::bigint)
      AND (run_at, seq) > (coalesce(after_at, -9e18::bigint), coalesce(after_seq, 0))
      AND (run_at, seq) <= (coalesce(until_at, 9e18::bigint), coalesce(until_seq, 0))
    ORDER BY priority DESC, run_at, seq
    LIMIT $3::bigint
    FOR UPDATE SKIP LOCKED
  ) AS ready
  WHERE NOT (SELECT is_blocked FROM status)
  LIMIT $3::bigint
),
picked AS MATERIALIZED (
  SELECT
    array_agg(seq) FILTER (WHERE has_handler AND fits) AS seqs,
    array_agg(concat_ws('/', queue, priority, run_at, seq))
      FILTER (WHERE has_handler AND fits AND $11::jsonb IS NOT NULL) AS positions,
    (array_agg(queue) FILTER (WHERE NOT has_handler))[1] AS other_types_queue,
    least(
      min(i) FILTER (WHERE NOT (has_handler AND fits)), CASE WHEN count(*) >= $3::bigint THEN coalesce(max(i), 0) END
    ) AS last_i,
    bool_or(NOT fits) AS is_over_bytes, count(*) >= $3::bigint AS is_full, pg_stat_get_xact_tuples_returned('"holdfast".job_ready'::regclass)
  - pg_stat_get_xact_tuples_fetched('"holdfast".job_ready'::regclass) AS dead_rows
  FROM (
    SELECT *, (sum(bytes) OVER (ROWS UNBOUNDED PRECEDING) - bytes >= $4::bigint) IS NOT TRUE AS fits FROM locked
  ) AS sized
),
claimed AS (
  UPDATE "holdfast".job AS job
  SET
    state = 'running', attempts = job.attempts + 1, worker_id = $6::text, started_at = clock.now, updated_at = clock.now,
lease_expires_at = clock.now + $9::bigint, lease_epoch = greatest(job.lease_epoch + 1, clock.now_us),
token = greatest(job.lease_epoch + 1, clock.now_us) || ':' || $6::text || ':' || $7::text || '.' || (input.i - 1 + $8::bigint),
    concurrency_key = CASE WHEN concurrency_key < E'\x02' THEN own_key ELSE concurrency_key END, own_key = NULL
  FROM clock, unnest((SELECT seqs FROM picked)) WITH ORDINALITY AS input (seq, i)
  WHERE job.seq = ANY (ARRAY[input.seq]) AND job.state || '' = 'queued'
  RETURNING input.i - 1 + $8::bigint AS ordinal, job.*
)
SELECT 1 AS kind, ordinal AS i, seq, id, type, queue, payload::text AS payload,
attempts, crashes, lease_epoch, token, run_at AS run_at,
has_history::integer + 2 * (progress IS NOT NULL OR progress_bytes IS NOT NULL)::integer AS flags,
CASE WHEN concurrency_key >= E'\x02' THEN concurrency_key ELSE own_key END AS key,
CASE WHEN sequence IS NOT NULL THEN created_at END AS sequenced_at, max_attempts::integer, max_attempts_fixed::integer, max_crashes::integer, deadline_at::bigint, timeout_ms::bigint, retry::text, metadata::text, trace_id::text, keep_result_ms::bigint, sequence::text, clock.now, payload_bytes
FROM clock, claimed
UNION ALL
SELECT 2, NULL, NULL, json_build_object(
  'isBlocked', is_blocked,
  'dueInMs', due_in_ms,
  'policies', (SELECT json_agg(policy) FROM policy WHERE NOT paused),
  'counted', (
    SELECT json_object_agg(queue, "holdfast".throttle_try_count($1, queue, throttle ->> 'reason', now))
    FROM policy
    WHERE throttle IS NOT NULL AND NOT is_blocked
      AND (array_position($2::text[], queue) > least(last_i, separate_i)) IS NOT TRUE
  ),
  'deferred', ARRAY(SELECT queue FROM unpaused WHERE has_deferred_job),
  'mixed', other_types_queue,
  'deadRows', picked.dead_rows - status.dead_rows,
  'position', positions[cardinality(positions)],
  'more', is_over_bytes OR is_full AND EXISTS (
    SELECT FROM claimable, LATERAL (
      SELECT seq FROM "holdfast".job
      WHERE namespace_id = $1 AND queue = claimable.queue AND state = 'queued' AND NOT parked
        AND seq <> ALL (ARRAY(SELECT seq FROM locked))
      ORDER BY priority, run_at DESC, seq DESC LIMIT 1
    ) AS remaining
  )
)::text, NULL AS type, NULL AS queue, NULL AS payload, NULL AS attempts, NULL AS crashes, NULL AS lease_epoch, NULL AS token,
NULL AS run_at, NULL AS flags, NULL AS key, NULL AS sequenced_at, NULL AS max_attempts, NULL AS max_attempts_fixed, NULL AS max_crashes, NULL AS deadline_at, NULL AS timeout_ms, NULL AS retry, NULL AS metadata, NULL AS trace_id, NULL AS keep_result_ms, NULL AS sequence, NULL AS now,
NULL AS payload_bytes
FROM status, picked;
END
$_$;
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

      -- Entries can remain from an earlier record that has expired.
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
CREATE FUNCTION holdfast.shared_queue_lock(integer, text) RETURNS void
    LANGUAGE plpgsql
    AS $$BEGIN END$$;
CREATE FUNCTION holdfast.shared_queue_park(bigint[]) RETURNS void
    LANGUAGE plpgsql
    AS $$BEGIN END$$;
CREATE FUNCTION holdfast.shared_queue_pick(integer, text, text[], bigint, bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$BEGIN END$$;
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
CREATE FUNCTION holdfast.shared_queue_scan(integer, text, text[], bigint, bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$BEGIN END$$;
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
	(28, 1748779296073, 1748779296432, 1748779296073, 1748779296403036, 1748779296432, NULL, NULL, NULL, 1748779296403, 1749038496432, NULL, 0.19234200000028068, 20243, 2, 0, 1, 7, 0, 3, false, false, 'brief/01JWNNWSA8B37ECNPKTK66X66P', 'brief', 'completed', 'act', '1748779296403036:first-worker:e600579a15261ce900198f3f.0', 'first-worker', 'brief', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.archive_rest VALUES
	(247, 1748779325920, 1748779325991, 1748779325920, 0, 1748779325991, NULL, NULL, NULL, NULL, 2064139325991, NULL, NULL, 23890, 9, 0, 0, 7, 0, 3, false, false, 'holdfast.events/01JWNNXPEF9C3WSH3Z9EDWK9FE', 'holdfast.events', 'cancelled', '$event', NULL, NULL, 'paid/sent', NULL, NULL, NULL, NULL, '{"keepMs":315360000000}', NULL, NULL, NULL, '\x81a26174d40230', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.archive_undated VALUES
	(24, 1748779296029, 1748779296063, 1748779296029, 0, 1748779296063, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNNWS8WAM7859P2Z97QAQJG', 'acts', 'cancelled', 'act', NULL, NULL, 'cancelled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(23, 1748779296027, 1748779296244, 1748779296027, 0, 1748779296244, 1748779296024, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNNWS8SDM5PXS9PV2HHP1CW', 'acts', 'dlq', 'act', NULL, NULL, NULL, NULL, NULL, 'DEADLINE_EXCEEDED', NULL, NULL, '{"code":"DEADLINE_EXCEEDED","message":"the deadline passed while the job was waiting to start or resume"}', NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1748779295946, 1748779296352, 1748779295946, 1748779296251513, 1748779296352, NULL, NULL, NULL, 1748779296251, NULL, NULL, 49.69212100000004, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNWS648VXQPZTW154AQTWD', 'values', 'completed', 'echo', '1748779296251513:first-worker:969ef9aa9cb3bde0e1b91b5d.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, '[{"line": "{\"at\":1748779296286,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"text\":\"é 漢字 👩‍🚀\",\"list\":[1,2.5,true,false,null],\"empty\":{},\"none\":[]}}}", "number": 1, "lease_epoch": 1748779296251513}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 1748779295965, 1748779296352, 1748779295965, 1748779296251513, 1748779296352, NULL, NULL, NULL, 1748779296251, NULL, NULL, 20.753891000000294, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNWS6B31WMBQ5AGCFRVPFS', 'values', 'completed', 'echo', '1748779296251513:first-worker:969ef9aa9cb3bde0e1b91b5d.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, NULL, '"plain text"', NULL, '"plain text"', NULL, '"plain text"', NULL, NULL, '[{"line": "{\"at\":1748779296305,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"plain text\"}}", "number": 1, "lease_epoch": 1748779296251513}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 1748779295969, 1748779296352, 1748779295969, 1748779296251513, 1748779296352, NULL, NULL, NULL, 1748779296251, NULL, NULL, 23.934178999999858, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNWS6Z6EJ7TQE1X65VGXKS', 'values', 'completed', 'echo', '1748779296251513:first-worker:969ef9aa9cb3bde0e1b91b5d.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, NULL, '""', NULL, '""', NULL, '""', NULL, NULL, '[{"line": "{\"at\":1748779296306,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"\"}}", "number": 1, "lease_epoch": 1748779296251513}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 1748779295971, 1748779296352, 1748779295971, 1748779296251513, 1748779296352, NULL, NULL, NULL, 1748779296251, NULL, NULL, 23.691753999999946, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNWS72BNPP29J1HYWB39CK', 'values', 'completed', 'echo', '1748779296251513:first-worker:969ef9aa9cb3bde0e1b91b5d.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, NULL, 'null', NULL, 'null', NULL, 'null', NULL, NULL, '[{"line": "{\"at\":1748779296306,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":null}}", "number": 1, "lease_epoch": 1748779296251513}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(6, 1748779295974, 1748779296352, 1748779295974, 1748779296251513, 1748779296352, NULL, NULL, NULL, 1748779296251, NULL, NULL, 23.52180300000009, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNWS75FCM8XAH0PYV03HB9', 'values', 'completed', 'echo', '1748779296251513:first-worker:969ef9aa9cb3bde0e1b91b5d.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, NULL, '\x', NULL, '\x', NULL, '\x', NULL, '[{"line": "{\"at\":1748779296306,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{}}", "number": 1, "lease_epoch": 1748779296251513}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(7, 1748779295979, 1748779296352, 1748779295979, 1748779296251513, 1748779296352, NULL, NULL, NULL, 1748779296251, NULL, NULL, 23.335759000000053, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNWS7703B5YJ7C9R61JV77', 'values', 'completed', 'echo', '1748779296251513:first-worker:969ef9aa9cb3bde0e1b91b5d.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '[{"line": "{\"at\":1748779296307,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"2024-02-29T12:34:56.789Z\"}}", "number": 1, "lease_epoch": 1748779296251513}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(25, 1748779296067, 1748779296388, 1748779296067, 1748779296352624, 1748779296388, NULL, NULL, NULL, 1748779296352, NULL, NULL, 0.20223399999986214, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNWSA245BVE1519R7M9X3S', 'acts', 'completed', 'act', '1748779296352624:first-worker:f8e3da4dad8214aa4d6db941.4', 'first-worker', 'completed', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(26, 1748779296069, 1748779296388, 1748779296069, 1748779296352624, 1748779296388, NULL, NULL, 3600000, 1748779296352, NULL, 1748782896388, 0.11351399999966816, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNWSA40MKAV0D8250VJP7K', 'acts', 'completed', 'act', '1748779296352624:first-worker:f8e3da4dad8214aa4d6db941.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(8, 1748779295982, 1748779296456, 1748779295982, 1748779296403036, 1748779296456, NULL, NULL, NULL, 1748779296403, NULL, NULL, 17.549793000000136, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNWS7D3WA8WG65YRZS7C17', 'values', 'completed', 'echo', '1748779296403036:first-worker:e600579a15261ce900198f3f.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '[{"line": "{\"at\":1748779296413,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[\"1208925819614629174706176\",\"-1\",\"0\"]}}", "number": 1, "lease_epoch": 1748779296403036}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9, 1748779295985, 1748779296456, 1748779295985, 1748779296403036, 1748779296456, NULL, NULL, NULL, 1748779296403, NULL, NULL, 17.04034499999989, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNWS7GARF00W5520E4NC3E', 'values', 'completed', 'echo', '1748779296403036:first-worker:e600579a15261ce900198f3f.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '[{"line": "{\"at\":1748779296414,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[4 bytes]\"}}", "number": 1, "lease_epoch": 1748779296403036}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(10, 1748779295988, 1748779296456, 1748779295988, 1748779296403036, 1748779296456, NULL, NULL, NULL, 1748779296403, NULL, NULL, 16.4516779999999, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNWS7KE6GHQ042G9PYNS19', 'values', 'completed', 'echo', '1748779296403036:first-worker:e600579a15261ce900198f3f.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '[{"line": "{\"at\":1748779296415,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[13 bytes]\"}}", "number": 1, "lease_epoch": 1748779296403036}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(11, 1748779295990, 1748779296456, 1748779295990, 1748779296403036, 1748779296456, NULL, NULL, NULL, 1748779296403, NULL, NULL, 18.38541299999997, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNWS7N48C2Q55FQPSEZVC8', 'values', 'completed', 'echo', '1748779296403036:first-worker:e600579a15261ce900198f3f.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '[{"line": "{\"at\":1748779296416,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[0,\"NaN\",\"Infinity\",\"-Infinity\"]}}", "number": 1, "lease_epoch": 1748779296403036}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(12, 1748779295993, 1748779296456, 1748779295993, 1748779296403036, 1748779296456, NULL, NULL, NULL, 1748779296403, NULL, NULL, 17.50438299999996, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNWS7RDZZNN0MGCXJB5437', 'values', 'completed', 'echo', '1748779296403036:first-worker:e600579a15261ce900198f3f.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '[{"line": "{\"at\":1748779296417,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"in\":[null,null]}}}", "number": 1, "lease_epoch": 1748779296403036}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(66, 1748779299925, 1748779300355, 1748779299925, 1748779300132181, 1748779300355, NULL, NULL, NULL, 1748779300132, NULL, NULL, 1.147952000000032, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNWX2MCF15QEX7GM4VP5GK', 'default', 'completed', 'part', '1748779300132181:first-worker:70ee1120e3ba53535be2bcd8.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"done"', NULL, NULL, NULL, '{"name":"part","input":"done"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(70, 1748779299998, 1748779300428, 1748779299998, 0, 1748779300428, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 3, 0, 0, 7, 0, 3, false, false, 'default/01JWNNWX3XB0ZSP51WG3652TSQ', 'default', 'cancelled', 'join', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNNWX2P0KEWMG2QZKRC63WZ"]}}', '{"code":"PARENT_FAILED","message":"parent job default/01JWNNWX2P0KEWMG2QZKRC63WZ was dead-lettered"}', NULL, 'null', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(177, 1748779311612, 1748779311779, 1748779311748, 1748779311751160, 1748779311779, NULL, NULL, NULL, 1748779311751, NULL, NULL, 7.524801000000025, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNX8FSEQ651QVWGNAKR2WH', 'accounts', 'completed', 'account', '1748779311751160:first-worker:4aaa512a249416d8ed385fe7.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"cleared","due":"1h","amount":4}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(20, 1748779296015, 1748779296472, 1748779296378, 1748779296456029, 1748779296472, NULL, NULL, NULL, 1748779296456, NULL, NULL, NULL, -1, 2, 0, 2, 2, 0, 3, true, false, 'acts/01JWNNWS8EDNB81PWQ6Q90MQYV', 'acts', 'dlq', 'act', '1748779296456029:first-worker:3257622931bd39d2d208fa14.2', 'first-worker', NULL, NULL, NULL, 'MAX_ATTEMPTS_EXCEEDED', '{"kind":"immediate","attempts":2,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}', '[{"job_seq":20,"lease_epoch":1748779296352624,"started_at":1748779296352,"finished_at":1748779296378,"duration_ms":0.34340300000030766,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}, 
 {"job_seq":20,"lease_epoch":1748779296456029,"started_at":1748779296456,"finished_at":1748779296472,"duration_ms":0.09560299999975541,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}]', '{"do":"fail"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(13, 1748779295996, 1748779296477, 1748779295996, 1748779296432567, 1748779296477, NULL, NULL, NULL, 1748779296432, NULL, NULL, 11.201441000000159, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNWS7V8BVVS4JN7AYYEP33', 'values', 'completed', 'echo', '1748779296432567:first-worker:b48b276d22ad830b697c2a39.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, NULL, '[{"line": "{\"at\":1748779296436,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"before\\u0000after\"}}", "number": 1, "lease_epoch": 1748779296432567}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(27, 1748779296071, 1748779296477, 1748779296071, 1748779296456029, 1748779296477, NULL, NULL, 0, 1748779296456, NULL, NULL, 0.12825299999985873, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNWSA62RSE8TFF22HFZHN5', 'acts', 'completed', 'act', '1748779296456029:first-worker:3257622931bd39d2d208fa14.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(21, 1748779296020, 1748779296383, 1748779296020, 1748779296352624, 1748779296383, NULL, NULL, NULL, 1748779296352, NULL, NULL, NULL, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNWS8GD989K8N2BPT5FD9R', 'acts', 'dlq', 'act', '1748779296352624:first-worker:f8e3da4dad8214aa4d6db941.2', 'first-worker', 'dead', NULL, NULL, 'CARD_DECLINED', NULL, NULL, '{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}', '[{"job_seq":21,"lease_epoch":1748779296352624,"started_at":1748779296352,"finished_at":1748779296383,"duration_ms":0.37885499999993044,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}}]', '{"do":"refuse"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'acts/01JWNNWSWN5XDT90E4R07TYAH3', '[{"key": ">acts/01JWNNWSWN5XDT90E4R07TYAH3"}]', NULL, NULL),
	(14, 1748779295998, 1748779296505, 1748779295998, 1748779296456029, 1748779296505, NULL, NULL, NULL, 1748779296456, NULL, NULL, 5.372845999999754, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNWS7XBY1RQBTXFAWTX2EE', 'values', 'completed', 'echo', '1748779296456029:first-worker:3257622931bd39d2d208fa14.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, NULL, '[{"line": "{\"at\":1748779296460,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"half � a pair\"}}", "number": 1, "lease_epoch": 1748779296456029}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(15, 1748779296000, 1748779296505, 1748779296000, 1748779296456029, 1748779296505, NULL, NULL, NULL, 1748779296456, NULL, NULL, 5.647216000000299, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNWS7Z7KC7KJ2HW80ZG5T9', 'values', 'completed', 'echo', '1748779296456029:first-worker:3257622931bd39d2d208fa14.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '[{"line": "{\"at\":1748779296460,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"nul\":\"before\\u0000after\",\"surrogate\":\"half � a pair\",\"emoji\":\"👩‍🚀\"}}}", "number": 1, "lease_epoch": 1748779296456029}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(19, 1748779296013, 1748779296525, 1748779296464, 1748779296485056, 1748779296525, NULL, NULL, NULL, 1748779296485, NULL, NULL, 0.14158799999995608, -1, 2, 0, 3, 5, 0, 3, true, false, 'acts/01JWNNWS8B7YG452X363N8PJGS', 'acts', 'completed', 'act', '1748779296485056:first-worker:61319ee1a4445bfaf7a4d174.3', 'first-worker', NULL, 'trace-1', NULL, NULL, '{"kind":"immediate","attempts":5,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}', '[{"job_seq":19,"lease_epoch":1748779296352624,"started_at":1748779296352,"finished_at":1748779296378,"duration_ms":2.1453639999999723,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 1","name":"Error","stack":"Error: failure 1","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}, 
 {"job_seq":19,"lease_epoch":1748779296456029,"started_at":1748779296456,"finished_at":1748779296464,"duration_ms":0.3934469999999237,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}]', '{"do":"failTwice"}', NULL, NULL, NULL, '"at last"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(16, 1748779296003, 1748779296538, 1748779296003, 1748779296485056, 1748779296538, NULL, NULL, NULL, 1748779296485, NULL, NULL, 24.20917899999995, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNWS81476VFGG3Z5F4VH0T', 'values', 'completed', 'echo', '1748779296485056:first-worker:61319ee1a4445bfaf7a4d174.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '[{"lease_epoch" : 1748779296485056, "number" : 1, "line" : "{\"at\":1748779296496,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"integers\":[127,128,-128,-129,255,256,-256,-257,32767,32768,-32768,-32769,65535,65536,-65536,-65537,2147483647,2147483648,-2147483648,-2147483649,4294967295,4294967296,-4294967296,-4294967297,4503599627370495,4503599627370496,-4503599627370496,-4503599627370497],\"fractions\":[0.5,0.1,1e-300,-1.5],\"flags\":[true,false,null]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(17, 1748779296006, 1748779296538, 1748779296006, 1748779296485056, 1748779296538, NULL, NULL, NULL, 1748779296485, NULL, NULL, 23.608009999999922, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNWS847CAKGGGDXD6KW663', 'values', 'completed', 'echo', '1748779296485056:first-worker:61319ee1a4445bfaf7a4d174.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '[{"lease_epoch" : 1748779296485056, "number" : 1, "line" : "{\"at\":1748779296497,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"texts\":[\"\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"],\"bytes\":[\"[0 bytes]\",\"[1 bytes]\",\"[2 bytes]\",\"[4 bytes]\",\"[8 bytes]\",\"[16 bytes]\",\"[17 bytes]\",\"[255 bytes]\",\"[256 bytes]\"],\"list\":[0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16],\"keys\":{\"key 0\":0,\"key 1\":1,\"key 2\":2,\"key 3\":3,\"key 4\":4,\"key 5\":5,\"key 6\":6,\"key 7\":7,\"key 8\":8,\"key 9\":9,\"key 10\":10,\"key 11\":11,\"key 12\":12,\"key 13\":13,\"key 14\":14,\"key 15\":15,\"key 16\":16}}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(18, 1748779296010, 1748779296538, 1748779296010, 1748779296485056, 1748779296538, NULL, NULL, NULL, 1748779296485, NULL, NULL, 23.059526000000005, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNWS881WY7Y9GTW7J8TZ4A', 'values', 'completed', 'echo', '1748779296485056:first-worker:61319ee1a4445bfaf7a4d174.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '[{"lease_epoch" : 1748779296485056, "number" : 1, "line" : "{\"at\":1748779296498,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"inner\":[{\"inner\":\"[array]\"}]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(29, 1748779296667, 1748779296753, 1748779296667, 1748779296714997, 1748779296753, NULL, NULL, NULL, 1748779296714, NULL, NULL, 0.23253600000043662, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNWSWN5XDT90E4R07TYAH3', 'acts', 'completed', 'act', '1748779296714997:first-worker:66141b0a2b6bce37226269d4.0', 'first-worker', NULL, NULL, 'acts/01JWNNWS8GD989K8N2BPT5FD9R', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"replayed"}', NULL, NULL, NULL, '{"did":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(67, 1748779299927, 1748779300244, 1748779299927, 1748779300132181, 1748779300244, NULL, NULL, NULL, 1748779300132, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNWX2P0KEWMG2QZKRC63WZ', 'default', 'dlq', 'part', '1748779300132181:first-worker:70ee1120e3ba53535be2bcd8.5', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}', '[{"job_seq":67,"lease_epoch":1748779300132181,"started_at":1748779300132,"finished_at":1748779300244,"duration_ms":7.078506000000061,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(65, 1748779299919, 1748779300401, 1748779299919, 1748779300132181, 1748779300401, NULL, NULL, NULL, 1748779300132, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNWX2E4YASB7SSTTX5ZQTZ', 'default', 'dlq', 'order', '1748779300132181:first-worker:70ee1120e3ba53535be2bcd8.3', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}', '[{"job_seq":65,"lease_epoch":1748779300132181,"started_at":1748779300132,"finished_at":1748779300401,"duration_ms":104.869869,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779300237, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":7,\"leaseEpoch\":1748779300132181}", "value" : "{\"name\":\"charge\",\"input\":\"dead\"}"}]', NULL, NULL),
	(76, 1748779302966, 1748779303374, 1748779302966, 1748779303166192, 1748779303374, NULL, NULL, NULL, 1748779303166, NULL, NULL, NULL, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNWZZP1R9BDT5RK3RSEHB7', 'default', 'dlq', 'booking', '1748779303166192:default-worker:019283732df536b499584e4c.0', 'default-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', '{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}', '[{"job_seq":76,"lease_epoch":1748779303166192,"started_at":1748779303166,"finished_at":1748779303374,"duration_ms":23.272421000000122,"attempt":1,"outcome":"failed","worker_id":"default-worker","failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}]', '"enqueued"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(78, 1748779303661, 1748779303908, 1748779303661, 1748779303788855, 1748779303908, NULL, NULL, NULL, 1748779303788, NULL, NULL, NULL, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNX0Q5AFT0NEAHPJTCY387', 'default', 'dlq', 'booking', '1748779303788855:default-worker:039805681806ba3f00a3c1ca.0', 'default-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', '{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}', '[{"job_seq":78,"lease_epoch":1748779303788855,"started_at":1748779303788,"finished_at":1748779303908,"duration_ms":0.478284999999687,"attempt":1,"outcome":"failed","worker_id":"default-worker","failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}]', '"pending"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(79, 1748779303696, 1748779304071, 1748779303696, 1748779303788855, 1748779304071, NULL, NULL, NULL, 1748779303788, NULL, NULL, 1.2917160000001786, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNX0QJ15200W9QRKEYK3KV', 'default', 'completed', 'task', '1748779303788855:default-worker:039805681806ba3f00a3c1ca.1', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"throttled"', NULL, NULL, NULL, '"throttled"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"kind":"throttle","key":"period","forMs":315360000000}', NULL),
	(84, 1748779304046, 1748779304242, 1748779304046, 1748779304149381, 1748779304242, NULL, NULL, NULL, 1748779304149, NULL, NULL, 3.7607990000001337, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNX107935881YWJA058000', 'default', 'completed', 'segment', '1748779304149381:default-worker:4da3765cb1a34fef3d5a3a79.0', 'default-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNX0S5EQJA97DQGXJVH316"}}', NULL, NULL, '"first"', NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(105, 1748779304847, 1748779305008, 1748779304847, 1748779304926753, 1748779305008, NULL, NULL, NULL, 1748779304926, NULL, NULL, 0.24039099999981772, -1, 4, 0, 1, 7, 0, 3, false, false, 'secrets/01JWNNX1W6EDREKJPMXMX2CYSP', 'secrets', 'completed', 'task', '1748779304926753:secrets-worker:88382eb6d3a5c19daf3a358a.0', 'secrets-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b31a2b1ab1c927360582f846803762d96e0413894f242cd953e1909e273fb1da142db83f9b73f80f124a85ab796', NULL, NULL, NULL, '\xc10201026b31272eb9ee4a6549ddca3fc7ac377576b14c5333c26d2074a4a98ab71ce6864acd6265562724dcc7189faa5a98', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(112, 1748779307810, 1748779309650, 1748779307810, 1748779309613210, 1748779309650, NULL, NULL, NULL, 1748779309613, NULL, NULL, 0.8143739999998161, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNX4S1EWP1GHSTAA8S503P', 'bulk', 'completed', 'quick', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.0', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '0', NULL, NULL, NULL, '0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(113, 1748779307814, 1748779309650, 1748779307814, 1748779309613210, 1748779309650, NULL, NULL, NULL, 1748779309613, NULL, NULL, 0.12317400000006273, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNX4S336GQ7A6GMBFXM8KF', 'bulk', 'completed', 'quick', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.1', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '1', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(114, 1748779307816, 1748779309650, 1748779307816, 1748779309613210, 1748779309650, NULL, NULL, NULL, 1748779309613, NULL, NULL, 0.050064000000020314, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNX4S8AGS5QTP1YDXGQF56', 'bulk', 'completed', 'quick', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.2', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2', NULL, NULL, NULL, '2', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(115, 1748779307819, 1748779309650, 1748779307819, 1748779309613210, 1748779309650, NULL, NULL, NULL, 1748779309613, NULL, NULL, 0.2103030000000672, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNX4SA1V062F5YT8WJNKC9', 'bulk', 'completed', 'quick', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.3', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '3', NULL, NULL, NULL, '3', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(162, 1748779309910, 1748779309984, 1748779309910, 1748779309947014, 1748779309984, NULL, NULL, NULL, 1748779309947, NULL, NULL, 0.7785770000000412, -1, 5, 0, 1, 7, 0, 3, false, false, 'unique/01JWNNX6T40Q40QE4359A4N6KR', 'unique', 'completed', 'quick', '1748779309947014:unique-worker:3305ca8217e3c04f887d9596~b.0', 'unique-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"owner"', NULL, NULL, NULL, '"owner"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"kind":"unique","key":"locked"}', NULL),
	(165, 1748779311439, 1748779311563, 1748779311439, 0, 1748779311563, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 6, 0, 0, 7, 0, 3, false, false, 'transfers/01JWNNX8A96DCFXNXWNR0DCCYF', 'transfers', 'cancelled', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"suspended cancelled"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'suspended'),
	(173, 1748779311580, 1748779311710, 1748779311580, 1748779311663631, 1748779311710, NULL, NULL, NULL, 1748779311663, NULL, NULL, 27.37117000000012, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNX8EQ3Y95W88Q1HNHC0VB', 'accounts', 'completed', 'account', '1748779311663631:first-worker:f20f7650aa6d1b401a680dae.0', 'first-worker', '["account/payer","opening"]', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"payer","message":"deposit","version":2}}}', NULL, NULL, '100', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/payer'),
	(174, 1748779311588, 1748779311710, 1748779311588, 1748779311663631, 1748779311710, NULL, NULL, NULL, 1748779311663, NULL, NULL, 26.514306999999917, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNX8F1518TZQJ9HKNM6XW2', 'accounts', 'completed', 'account', '1748779311663631:first-worker:f20f7650aa6d1b401a680dae.1', 'first-worker', '["account/closed","opening"]', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"closed","message":"deposit","version":2}}}', NULL, NULL, '100', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/closed'),
	(175, 1748779311598, 1748779311710, 1748779311598, 1748779311663631, 1748779311710, NULL, NULL, NULL, 1748779311663, NULL, NULL, 26.45080199999984, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNX8F93ACBF7KVVFB7BSXM', 'accounts', 'completed', 'account', '1748779311663631:first-worker:f20f7650aa6d1b401a680dae.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"interest","due":"1h","amount":1}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(176, 1748779311606, 1748779311742, 1748779311720, 1748779311723155, 1748779311742, NULL, NULL, NULL, 1748779311723, NULL, NULL, 6.781039000000192, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNX8FJ3DQJY1V9JT15RH3C', 'accounts', 'completed', 'account', '1748779311723155:first-worker:19f62bd49aac8ebe1a7925f7.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"interest","due":"2h","amount":2}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(190, 1748779312202, 1748779312424, 1748779312202, 1748779312334233, 1748779312424, NULL, NULL, NULL, 1748779312334, NULL, NULL, 40.46248199999991, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNX9231CX44XVJSRDS7YAX', 'orders', 'completed', 'order', '1748779312334233:first-worker:4f973c1b655794133fa3949a.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"expiring","message":"xstate.init","version":1}}}', NULL, NULL, '1', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/expiring'),
	(191, 1748779312222, 1748779312424, 1748779312222, 1748779312334233, 1748779312424, NULL, NULL, NULL, 1748779312334, NULL, NULL, 40.226558000000296, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNX92KBZ7MN1AQJDBRF6T7', 'orders', 'completed', 'order', '1748779312334233:first-worker:4f973c1b655794133fa3949a.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"held","message":"xstate.init","version":1}}}', NULL, NULL, '2', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/held'),
	(178, 1748779311617, 1748779311804, 1748779311786, 1748779311790485, 1748779311804, NULL, NULL, NULL, 1748779311790, NULL, NULL, 5.619948999999906, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNX8FZCW1NMC9X6HSDE50F', 'accounts', 'completed', 'account', '1748779311790485:first-worker:3883cbbd01e1982052da938c.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"unplan","version":2}}}', NULL, NULL, '"cleared"', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(179, 1748779311623, 1748779311957, 1748779311807, 1748779311932097, 1748779311957, NULL, NULL, NULL, 1748779311932, NULL, NULL, 5.28632400000015, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNX8G4BVJX3H4E8J5EXYTQ', 'accounts', 'completed', 'account', '1748779311932097:first-worker:8825c3db6d4175b9923f2b2c.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"bonus","due":"3650d","amount":8}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(186, 1748779312062, 1748779312100, 1748779312062, 1748779312081720, 1748779312100, NULL, NULL, NULL, 1748779312081, NULL, NULL, 5.7228959999999915, -1, 6, 0, 1, 7, 0, 3, false, false, 'sessions/01JWNNX8XN7AB8P6V9E1C17YNC', 'sessions', 'completed', 'session', '1748779312081720:first-worker:444826af1a48e505a59b2752.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"abandoned","message":"open","version":1}}}', NULL, NULL, '"ada"', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'session/abandoned'),
	(196, 1748779312264, 1748779312583, 1748779312437, 1748779312518689, 1748779312583, NULL, NULL, NULL, 1748779312518, NULL, NULL, 41.276386999999886, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNX945C4EP4DV1BM7F0MMC', 'orders', 'completed', 'order', '1748779312518689:first-worker:f73904b3d1fdc96212226f39.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"recalled","message":"SHIP","version":1,"isDeclared":true}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"shipping","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/recalled'),
	(198, 1748779312278, 1748779312583, 1748779312512, 1748779312518689, 1748779312583, NULL, NULL, NULL, 1748779312518, NULL, NULL, 40.789316999999755, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNX94KEYB8HR5GNMWMG2HJ', 'orders', 'completed', 'order', '1748779312518689:first-worker:f73904b3d1fdc96212226f39.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"REVIEW","version":1,"isDeclared":true}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"reviewing","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/reviewing'),
	(180, 1748779311629, 1748779311999, 1748779311963, 1748779311966960, 1748779311999, NULL, NULL, NULL, 1748779311966, NULL, NULL, 5.784167000000025, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNX8GA5SS879FRFHP965E3', 'accounts', 'completed', 'account', '1748779311966960:first-worker:c44abfaa7e1e8ceafe49d5e7.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"fee","due":"3650d","amount":16}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(197, 1748779312270, 1748779312500, 1748779312270, 1748779312452707, 1748779312500, NULL, NULL, NULL, 1748779312452, NULL, NULL, 34.42285800000036, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNX94BB37W9F29G3JNMCMK', 'orders', 'completed', 'order', '1748779312452707:first-worker:ef36bdbd1d90f0edb6610d6d.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"xstate.init","version":1}}}', NULL, NULL, '5', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/reviewing'),
	(200, 1748779312294, 1748779312500, 1748779312294, 1748779312452707, 1748779312500, NULL, NULL, NULL, 1748779312452, NULL, NULL, 34.389995, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNX95344HJPNQ43WX77K3R', 'orders', 'completed', 'order', '1748779312452707:first-worker:ef36bdbd1d90f0edb6610d6d.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"xstate.init","version":1}}}', NULL, NULL, '6', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/paying'),
	(192, 1748779312236, 1748779312500, 1748779312437, 1748779312452707, 1748779312500, NULL, NULL, NULL, 1748779312452, NULL, NULL, 35.819870999999694, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNX9395T6VV3VE76YM21GS', 'orders', 'completed', 'order', '1748779312452707:first-worker:ef36bdbd1d90f0edb6610d6d.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"held","message":"HOLD","version":1,"isDeclared":true}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"held","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/held'),
	(194, 1748779312250, 1748779312500, 1748779312437, 1748779312452707, 1748779312500, NULL, NULL, NULL, 1748779312452, NULL, NULL, 35.90940999999975, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNX93Q6VFFYQ8H7NWJ173T', 'orders', 'completed', 'order', '1748779312452707:first-worker:ef36bdbd1d90f0edb6610d6d.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"shipping","message":"SHIP","version":1,"isDeclared":true}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"shipping","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/shipping'),
	(193, 1748779312243, 1748779312424, 1748779312243, 1748779312334233, 1748779312424, NULL, NULL, NULL, 1748779312334, NULL, NULL, 40.24479999999994, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNX93G4W81594945A4QBPE', 'orders', 'completed', 'order', '1748779312334233:first-worker:4f973c1b655794133fa3949a.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"shipping","message":"xstate.init","version":1}}}', NULL, NULL, '3', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/shipping'),
	(195, 1748779312257, 1748779312424, 1748779312257, 1748779312334233, 1748779312424, NULL, NULL, NULL, 1748779312334, NULL, NULL, 40.29050099999995, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNX93Y4NQYH85868RH9JFP', 'orders', 'completed', 'order', '1748779312334233:first-worker:4f973c1b655794133fa3949a.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"recalled","message":"xstate.init","version":1}}}', NULL, NULL, '4', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/recalled'),
	(199, 1748779312287, 1748779312624, 1748779312588, 1748779312591627, 1748779312624, NULL, NULL, NULL, 1748779312591, NULL, NULL, 17.38703300000043, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNX94TB5147QF2V2163BYQ', 'orders', 'completed', 'order', '1748779312591627:first-worker:34ad3911cfbaa8cbbccbb088.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"APPROVE","version":1,"isDeclared":true}}}', NULL, NULL, '{"by":"ada"}', NULL, NULL, NULL, '{"isHandled":true,"value":"reviewing","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/reviewing'),
	(212, 1748779312701, 1748779314190, 1748779312701, 1748779313821361, 1748779314190, NULL, NULL, NULL, 1748779313821, NULL, NULL, 202.25947400000018, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNX9HVEQ1WBX3CRH8QN2KQ', 'orders', 'completed', 'order', '1748779313821361:killed:924fd6df514b035bb1a6d5b3.2', 'killed', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"PAY","version":1,"isDeclared":true}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"paying","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/paying'),
	(229, 1748779320711, 1748779320940, 1748779320711, 1748779320776295, 1748779320940, NULL, NULL, NULL, 1748779320776, NULL, NULL, NULL, -1, 8, 0, 1, 7, 0, 3, false, false, 'plain/01JWNNXHC46A4XRYXBX44KY22P', 'plain', 'dlq', 'pay', '1748779320776295:first-worker:5052acb0b14dd86f2d88ba50.2', 'first-worker', NULL, NULL, NULL, 'STEP_FAILED', NULL, NULL, '{"code":"STEP_FAILED","message":"the step ''charge'' failed for good: secret reason","name":"HoldfastError","stack":"HoldfastError: the step ''charge'' failed for good: secret reason","cause":{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true},"step":"charge"}', '[{"job_seq":229,"lease_epoch":1748779320776295,"started_at":1748779320776,"finished_at":1748779320940,"duration_ms":104.3125970000001,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"STEP_FAILED","message":"the step ''charge'' failed for good: secret reason","name":"HoldfastError","stack":"HoldfastError: the step ''charge'' failed for good: secret reason","cause":{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true},"step":"charge"}}]', 'null', NULL, NULL, NULL, NULL, NULL, NULL, '[{"lease_epoch" : 1748779320776295, "number" : 1, "line" : "{\"at\":1748779320813,\"level\":\"warn\",\"attempt\":1,\"msg\":\"secret line\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779320847, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"failed\",\"durationMs\":5,\"failure\":{\"code\":\"DECLINED\",\"message\":\"secret reason\",\"name\":\"PermanentError\",\"stack\":\"PermanentError: secret reason\",\"permanent\":true},\"tries\":1,\"leaseEpoch\":1748779320776295,\"isTracked\":true}", "value" : "\\x"}]', NULL, NULL),
	(227, 1748779320692, 1748779321062, 1748779320692, 1748779320776295, 1748779321062, NULL, NULL, NULL, 1748779320776, NULL, NULL, 145.4943639999999, -1, 8, 0, 1, 7, 0, 3, false, false, 'plain/01JWNNXHB1D4ADQTJAJ030D2JQ', 'plain', 'completed', 'echo', '1748779320776295:first-worker:5052acb0b14dd86f2d88ba50.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3234356164346539373061656465353065346631626663362f76616c7565732f393639353934366636633663333765316139663832643331222c226279746573223a313130322c22736861323536223a22687873505347584a425558664a375370457242546434615a4743342b6f51704f6c366956304b486f2b376f3d222c22666f726d223a2274657874227d', NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3234356164346539373061656465353065346631626663362f76616c7565732f393832646432626261663939316430643937353065356539222c226279746573223a313130322c22736861323536223a22687873505347584a425558664a375370457242546434615a4743342b6f51704f6c366956304b486f2b376f3d222c22666f726d223a2274657874227d', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(233, 1748779321395, 1748779321584, 1748779321395, 1748779321508542, 1748779321584, NULL, NULL, NULL, 1748779321508, NULL, NULL, NULL, -1, 8, 0, 1, 7, 0, 3, false, false, 'encrypted/01JWNNXJ0XDT1M5N0YRMFV67HP', 'encrypted', 'dlq', 'pay', '1748779321508542:first-worker:a8d8cdd6ed781a67c58b8c57.2', 'first-worker', NULL, NULL, NULL, 'STEP_FAILED', NULL, NULL, '{"code":"STEP_FAILED","message":"[encrypted]","step":"charge","encoded":"wQIBAmsxN98vBV7ZCc/I9lluFZk9PZl5r32jK6HcMkoqd6G1mpN80egAgEWW+6rts2JMjW3YOv57qHC3zizpB5yJyfqZfDkCF0uOyAAsw0hBZeHWA/27uFGMN/6ivlzPGM2v/Q4WyuhcfpWB319dwMCrO5c4v1cEY3Ch44uWrGHi0qKU52VbuY1d9pL8bVNgBMqbC/fTLe1lCmZJ29jiauIJZlPn0PhwxQUTAtLaVLeCLnLO6avvdSacNxjIvUV0CICcgl6Nk5PvOZn6XcPAHDyeecof3j11dH5RHLnz3/OUGlIIEOWyIocOlwYzYnUVgLoXWTarQ/YhwPcX/eIGjJsae5BD5Rv3iFI2w+lodsRvydregAK+f/vTKL5dqVEY43q/Hitg5Bk3jaJeabC/fMJMD6rCbFWVaNi0weCCmdj87hM2nWAnhuCLMxU0iFr+GH4pLcF5HuyLSrN13WwfRfcM5f2fYkJ9ESRX9hIc"}', '[{"job_seq":233,"lease_epoch":1748779321508542,"started_at":1748779321508,"finished_at":1748779321584,"duration_ms":30.907723000000033,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"STEP_FAILED","message":"[encrypted]","step":"charge","encoded":"wQIBAmsxN98vBV7ZCc/I9lluFZk9PZl5r32jK6HcMkoqd6G1mpN80egAgEWW+6rts2JMjW3YOv57qHC3zizpB5yJyfqZfDkCF0uOyAAsw0hBZeHWA/27uFGMN/6ivlzPGM2v/Q4WyuhcfpWB319dwMCrO5c4v1cEY3Ch44uWrGHi0qKU52VbuY1d9pL8bVNgBMqbC/fTLe1lCmZJ29jiauIJZlPn0PhwxQUTAtLaVLeCLnLO6avvdSacNxjIvUV0CICcgl6Nk5PvOZn6XcPAHDyeecof3j11dH5RHLnz3/OUGlIIEOWyIocOlwYzYnUVgLoXWTarQ/YhwPcX/eIGjJsae5BD5Rv3iFI2w+lodsRvydregAK+f/vTKL5dqVEY43q/Hitg5Bk3jaJeabC/fMJMD6rCbFWVaNi0weCCmdj87hM2nWAnhuCLMxU0iFr+GH4pLcF5HuyLSrN13WwfRfcM5f2fYkJ9ESRX9hIc"}}]', NULL, '\xc10201026b316bfac11e24c5f2ef6c2eab0dc03131c85afccdb02a56585588f6524b6d7127592a', NULL, NULL, NULL, NULL, NULL, '[{"lease_epoch" : 1748779321508542, "number" : 1, "line" : "{\"at\":1748779321521,\"level\":\"warn\",\"attempt\":1,\"msg\":\"[encrypted]\",\"fields\":{},\"encoded\":\"wQIBAmsxMqqfmqEg0mqFLvgRYyDE1Ndwy9VcKL+0n2pJWAw/TA2zp0/YUDORPgiKhUmBecwWL755jLbsc6IEnHZkCxWsxJQFhKfzNK0BuPyZB/Yi37rAlItwCvMBcgFNOvlAUCis6fMeU9BDTZdqWcvt\"}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779321543, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"failed\",\"durationMs\":1,\"failure\":{\"code\":\"DECLINED\",\"message\":\"[encrypted]\",\"permanent\":true},\"tries\":1,\"leaseEpoch\":1748779321508542,\"isTracked\":true}", "value" : "\\xc10201026b31db6addfe848e883e8cb32f5610fdf5a6f342b0640496f1463cce40ed04cca25ad5a65dfc94943d5acade24d19c01d6f2281e56ed16487287df1a692de735ab7ff969bdb4303fbae853b1bc4a16af75045ab97adba30041538ab74639c7b37d5def1715173bb1ebe59c6b961bdbc56bfb6bf738f0e6ed653ef2ae99d686bdd69dd3f5af9898dd30c4805e3de40412e31342c631e9b98892ae6d8e65"}]', NULL, NULL),
	(231, 1748779321347, 1748779321636, 1748779321347, 1748779321508542, 1748779321636, NULL, NULL, NULL, 1748779321508, NULL, NULL, 16.256373999999823, -1, 8, 0, 1, 7, 0, 3, false, false, 'encrypted/01JWNNXHZF5677ED1Y2MTSWM2X', 'encrypted', 'completed', 'echo', '1748779321508542:first-worker:a8d8cdd6ed781a67c58b8c57.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3234356164346539373061656465353065346631626663362f76616c7565732f663635353837336131633934313535303537393962613235222c226279746573223a313130322c22736861323536223a2258665751704163376a6e73547542675738445132377461332b31526d50766361624531416d4b4f684c35673d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3234356164346539373061656465353065346631626663362f76616c7565732f393364326639303030373331373534643135633935343831222c226279746573223a313130322c22736861323536223a222b5268306b79684a4b502f5270663430674f4867436647525a4978304d48485a4a343675792b6e3048746f3d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(235, 1748779321920, 1748779322042, 1748779321920, 1748779321982947, 1748779322042, NULL, NULL, NULL, 1748779321982, NULL, NULL, NULL, -1, 8, 0, 1, 7, 0, 3, false, false, 'ledger/01JWNNXJHF1XBSEDMTA1TG9BBQ', 'ledger', 'dlq', 'entry', '1748779321982947:first-worker:598e5446bd312361fc758b0e.0', 'first-worker', NULL, NULL, NULL, 'DECLINED', NULL, '{"$holdfast":{"holdsSequence":true}}', '{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true}', '[{"job_seq":235,"lease_epoch":1748779321982947,"started_at":1748779321982,"finished_at":1748779322042,"duration_ms":1.1465080000002672,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true}}]', '"declined"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account'),
	(238, 1748779322136, 1748779322292, 1748779322136, 1748779322203148, 1748779322292, NULL, NULL, NULL, 1748779322203, NULL, NULL, 34.22168899999997, -1, 8, 0, 1, 7, 0, 3, false, false, 'albums/01JWNNXJRJ28G49DE51DDPWBP3', 'albums', 'completed', 'album', '1748779322203148:first-worker:444f9b3adbaa4b335be3ab2b.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"erased","message":"add","version":1}}}', NULL, NULL, '"private"', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'album/erased'),
	(239, 1748779322159, 1748779322292, 1748779322159, 1748779322203148, 1748779322292, NULL, NULL, NULL, 1748779322203, NULL, NULL, 32.18914399999994, -1, 8, 0, 1, 7, 0, 3, false, false, 'albums/01JWNNXJS83Y3AKVGAF0YK6Y0H', 'albums', 'completed', 'album', '1748779322203148:first-worker:444f9b3adbaa4b335be3ab2b.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"daily","message":"$timer","version":1,"timerChange":{"name":"snapshot","set":{"due":{"spanMs":86400000},"everyMs":86400000,"type":"add"}}}}}', NULL, NULL, '"tick"', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'album/daily'),
	(237, 1748779322120, 1748779322345, 1748779322120, 1748779322203148, 1748779322345, NULL, NULL, NULL, 1748779322203, NULL, NULL, 65.02691999999979, -1, 8, 0, 1, 7, 0, 3, false, false, 'albums/01JWNNXJQP0RRX5JFJDPRD99MX', 'albums', 'completed', 'album', '1748779322203148:first-worker:444f9b3adbaa4b335be3ab2b.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"large","message":"add","version":1}}}', NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3234356164346539373061656465353065346631626663362f76616c7565732f626539643063626361306432646535653334373837383263222c226279746573223a313130322c22736861323536223a22377851706148556c47327453696e6b6d6a76536d637450396c346d6e47534d5737793039563949746369303d222c22666f726d223a2274657874227d', NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'album/large'),
	(244, 1748779325151, 1748779325632, 1748779325151, 1748779325415458, 1748779325632, NULL, NULL, NULL, 1748779325415, NULL, NULL, 138.60566400000016, -1, 9, 0, 1, 7, 0, 3, false, false, 'calls/01JWNNXNPH7D8RG95W3VTCKQ0M', 'calls', 'completed', 'call', '1748779325415458:first-worker:685f33a072c8c2ec85a8b7b9.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"granted"', NULL, NULL, NULL, '"call granted"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779325506, "head" : "{\"name\":\"prepare\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":9,\"leaseEpoch\":1748779325415458}", "value" : "\"prepare granted\""},{"number" : 2, "at" : 1748779325577, "head" : "{\"name\":\"call\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":30,\"leaseEpoch\":1748779325415458}", "value" : "\"call granted\""}]', NULL, NULL),
	(248, 1748779326002, 1748779326017, 1748779326002, 0, 1748779326017, NULL, NULL, NULL, NULL, 1748782926017, NULL, NULL, -1, 9, 0, 0, 7, 0, 3, false, false, 'holdfast.events/01JWNNXPHFDHSQ8AA36CEC0TAB', 'holdfast.events', 'cancelled', '$event', NULL, NULL, 'viewed/expired', NULL, NULL, NULL, NULL, '{"keepMs":3600000}', NULL, NULL, 'true', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(249, 1748779326022, 1748779326220, 1748779326022, 1748779326055714, 1748779326220, NULL, NULL, NULL, 1748779326055, NULL, NULL, 117.40021700000034, -1, 9, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNXPJ47PJPT25571HR0NVG', 'orders', 'completed', 'order', '1748779326055714:first-worker:359e2f0c4d4f97f7ee2403d9.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"sent"', NULL, NULL, NULL, NULL, '\x81a26174d40230', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779326175, "head" : "{\"name\":\"~event/paid/sent\",\"kind\":\"signal\",\"outcome\":\"open\",\"durationMs\":null,\"spanMs\":315360000000,\"leaseEpoch\":1748779326055714}", "value" : "\\x"},{"number" : 2, "at" : 1748779326175, "head" : "{\"name\":\"~event/paid/sent\",\"kind\":\"signal\",\"outcome\":\"done\",\"durationMs\":5,\"leaseEpoch\":1748779326055714}", "value" : "\\x81a26174d40230"}]', NULL, NULL),
	(253, 1748779326395, 1748779326463, 1748779326395, 1748779326412468, 1748779326463, NULL, NULL, NULL, 1748779326412, NULL, NULL, NULL, -1, 9, 0, 1, 7, 0, 3, false, false, 'shipments/01JWNNXPXS7G64RF4512WNPJM4', 'shipments', 'dlq', 'shipment', '1748779326412468:first-worker:7f47826062f882b6f6e5c9d4.0', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","step":"ship","permanent":true}', '[{"job_seq":253,"lease_epoch":1748779326412468,"started_at":1748779326412,"finished_at":1748779326463,"duration_ms":24.921644000000015,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","step":"ship","permanent":true}}]', 'null', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"at": 1748779326425, "head": "{\"name\":\"pack\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779326412468}", "value": "\"pack\"", "number": 1}, {"at": 1748779326576, "key": ":01JWNNXQ1J2V2SXB5H88SNHSHP", "name": "address", "value": "\"Main Street\"", "signal": 1}, {"key": ">shipments/01JWNNXPZZFAKEYH2ET6AN1WVG"}]', NULL, NULL),
	(255, 1748779326837, 1748779326991, 1748779326837, 1748779326951808, 1748779326991, NULL, NULL, NULL, 1748779326951, NULL, NULL, 14.752484000000095, -1, 9, 0, 1, 10000, 0, 3, true, false, 'chats/01JWNNXQBB6FD10GJEMTK2C5R2', 'chats', 'completed', 'support', '1748779326951808:first-worker:f382fcf307394db35c8aa102.0', 'first-worker', '["support/edited","write:915113c2-1ade-414d-a03b-45ea18c5829b"]', NULL, NULL, NULL, '{"kind":"fixed","attempts":10000,"baseMs":2000,"capMs":2000,"jitter":0}', '{"$holdfast":{"entity":{"key":"edited","message":"write","version":1}}}', NULL, NULL, '{"turn":"915113c2-1ade-414d-a03b-45ea18c5829b","version":"T1PNoYwrqgwDVLtfmj7L5e0Sq02OEbqHPC8RFhICuUU","messages":[{"id":"imported edited","role":"user","parts":[{"type":"text","text":"imported edited"}]},{"id":"kept","role":"assistant","parts":[{"type":"text","text":"kept"}]},{"id":"removed","role":"assistant","parts":[{"type":"text","text":"removed"}]}]}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'support/edited'),
	(256, 1748779327050, 1748779327167, 1748779327050, 1748779327102197, 1748779327167, NULL, NULL, NULL, 1748779327102, NULL, NULL, 5.76381100000026, -1, 9, 0, 1, 10000, 0, 3, true, false, 'chats/01JWNNXQJ58T2T4TP6QWEDEEM5', 'chats', 'completed', 'support', '1748779327102197:first-worker:ba3e2887877c98cc8f07c63c.0', 'first-worker', '["support/approval","write:77c4ef79-a2b8-4d5f-ad62-dba87f7a25db"]', NULL, NULL, NULL, '{"kind":"fixed","attempts":10000,"baseMs":2000,"capMs":2000,"jitter":0}', '{"$holdfast":{"entity":{"key":"approval","message":"write","version":1}}}', NULL, NULL, '{"turn":"77c4ef79-a2b8-4d5f-ad62-dba87f7a25db","version":"T1PNoYwrqgwDVLtfmj7L5e0Sq02OEbqHPC8RFhICuUU","messages":[{"id":"imported approval","role":"user","parts":[{"type":"text","text":"imported approval"}]}]}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'support/approval'),
	(257, 1748779327069, 1748779327188, 1748779327170, 1748779327177402, 1748779327188, NULL, NULL, NULL, 1748779327177, NULL, NULL, 4.516630999999961, -1, 9, 0, 1, 7, 0, 3, false, false, 'chats/01JWNNXQJEAKTBGQ245ESNGZ37', 'chats', 'completed', 'support', '1748779327177402:first-worker:218862005fed2c353a0721a2.0', 'first-worker', '["support/approval","ask:turn-1"]', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"approval","message":"ask","version":1}}}', NULL, NULL, '{"turn":"turn-1","message":{"id":"Refund","role":"user","parts":[{"type":"text","text":"Refund"}]},"changes":{"remove":[],"edited":[],"results":[]},"at":1748779327038}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'support/approval'),
	(258, 1748779327083, 1748779327793, 1748779327190, 1748779327193391, 1748779327793, NULL, NULL, NULL, 1748779327193, NULL, NULL, 582.7958579999995, -1, 9, 0, 1, 7, 0, 3, false, false, 'chats/01JWNNXQK4BXY5N3ZG99YXAWE4', 'chats', 'completed', 'support', '1748779327193391:first-worker:0bf58ac4ca692e42fd8386eb.0', 'first-worker', '["support/approval","answer:turn-1"]', NULL, NULL, NULL, NULL, '{"chatTurn":"turn-1","$holdfast":{"entity":{"key":"approval","message":"answer","version":1}}}', NULL, NULL, '{"turn":"turn-1","body":{},"user":"ada"}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779327273, "head" : "{\"name\":\"model:bd851ada1e\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":9,\"leaseEpoch\":1748779327193391}", "value" : "{\"digest\":\"b89aecb51d\",\"parts\":[{\"type\":\"tool-call\",\"toolCallId\":\"call-1\",\"toolName\":\"refund\",\"input\":\"{\\\"order\\\":7}\"},{\"type\":\"finish\",\"finishReason\":{\"unified\":\"tool-calls\",\"raw\":\"tool-calls\"},\"usage\":{\"inputTokens\":{\"total\":3},\"outputTokens\":{\"total\":5}}}]}"},{"number" : 2, "at" : 1748779327322, "head" : "{\"name\":\"tool:refund:call-1:request\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":5,\"leaseEpoch\":1748779327193391}", "value" : "{\"type\":\"user-approval\",\"deadline\":2064139327296}"}]', NULL, 'support/approval'),
	(262, 1748779327943, 1748779328021, 1748779327943, 1748779327966864, 1748779328021, NULL, NULL, NULL, 1748779327966, NULL, NULL, 17.565504999999575, -1, 9, 0, 1, 7, 0, 3, false, false, 'ranked/01JWNNXRE57C8P86JQTH4QECNJ', 'ranked', 'completed', 'record', '1748779327966864:first-worker:a054b9b2c1fe542c0f002252.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"first"', NULL, '"progress first"', NULL, '"output first"', NULL, NULL, '[{"lease_epoch" : 1748779327966864, "number" : 1, "line" : "{\"at\":1748779328003,\"level\":\"info\",\"attempt\":1,\"msg\":\"first\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779327994, "head" : "{\"name\":\"step\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779327966864}", "value" : "\"step first\""}]', NULL, NULL),
	(261, 1748779327939, 1748779328229, 1748779328111, 1748779328163250, 1748779328229, NULL, NULL, NULL, 1748779328163, NULL, NULL, 24.623144999999568, -1, 9, 0, 1, 7, 0, 3, false, false, 'ranked/01JWNNXRE0CQQPM5QV117B58CW', 'ranked', 'completed', 'record', '1748779328163250:first-worker:79c17b421c694a173bacffdd.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"last"', NULL, '"progress last"', NULL, '"output last"', NULL, NULL, '[{"lease_epoch" : 1748779328163250, "number" : 1, "line" : "{\"at\":1748779328207,\"level\":\"info\",\"attempt\":1,\"msg\":\"last\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779328199, "head" : "{\"name\":\"step\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779328163250}", "value" : "\"step last\""}]', NULL, NULL),
	(264, 1748779328295, 1748779328442, 1748779328295, 1748779328423351, 1748779328442, NULL, NULL, NULL, 1748779328423, NULL, NULL, NULL, -1, 9, 0, 1, 7, 0, 3, false, false, 'records/01JWNNXRS01APTP72AZZGMN21F', 'records', 'dlq', 'record', '1748779328423351:first-worker:072a7931287980e4a17627b6~s.0', 'first-worker', 'failed', NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"failed","name":"PermanentError","stack":"PermanentError: failed","permanent":true}', '[{"job_seq":264,"lease_epoch":1748779328423351,"started_at":1748779328423,"finished_at":1748779328442,"duration_ms":8.828950999999506,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"failed","name":"PermanentError","stack":"PermanentError: failed","permanent":true}}]', '"failed......................................................................................................................................................................................................................................................................................................"', NULL, '"progress failed......................................................................................................................................................................................................................................................................................................"', NULL, NULL, NULL, NULL, '[{"lease_epoch" : 1748779328423351, "number" : 1, "line" : "{\"at\":1748779328435,\"level\":\"info\",\"attempt\":1,\"msg\":\"failed..............\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779328432, "head" : "{\"name\":\"step\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779328423351}", "value" : "\"step failed......................................................................................................................................................................................................................................................................................................\""}]', NULL, NULL),
	(263, 1748779328285, 1748779328409, 1748779328285, 1748779328327987, 1748779328409, NULL, NULL, NULL, 1748779328327, NULL, NULL, 23.955348999999842, -1, 9, 0, 1, 7, 0, 3, false, false, 'records/01JWNNXRRF1044J6QRF3B7FNWD', 'records', 'completed', 'record', '1748779328327987:first-worker:879e2fd20f5f419bd5cf5465.0', 'first-worker', 'completed', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"completed..................................................................................................................................................................................................................................................................................................."', NULL, '"progress completed..................................................................................................................................................................................................................................................................................................."', NULL, '"output completed..................................................................................................................................................................................................................................................................................................."', NULL, NULL, '[{"lease_epoch" : 1748779328327987, "number" : 1, "line" : "{\"at\":1748779328362,\"level\":\"info\",\"attempt\":1,\"msg\":\"completed...........\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779328348, "head" : "{\"name\":\"step\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779328327987}", "value" : "\"step completed...................................................................................................................................................................................................................................................................................................\""}]', NULL, NULL),
	(268, 1748779330140, 1748779330187, 1748779330140, 1748779330166928, 1748779330187, NULL, NULL, NULL, 1748779330166, NULL, NULL, NULL, -1, 10, 0, 1, 7, 0, 3, false, false, 'repairs/01JWNNXTJVFY8CTR7HGSC3JMPV', 'repairs', 'dlq', 'task', '1748779330166928:first-worker:f828e69285cdd9c88236a1a1.0', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}', '[{"job_seq":268,"lease_epoch":1748779330166928,"started_at":1748779330166,"finished_at":1748779330187,"duration_ms":3.0494710000000396,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}}]', '"open"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(269, 1748779330238, 1748779330275, 1748779330238, 1748779330249958, 1748779330275, NULL, NULL, NULL, 1748779330249, NULL, NULL, NULL, -1, 10, 0, 1, 7, 0, 3, false, false, 'repairs/01JWNNXTNVFTSSZZDCCCXQFDQC', 'repairs', 'dlq', 'task', '1748779330249958:first-worker:dde7dab6ea426f6c4a673a90.0', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}', '[{"job_seq":269,"lease_epoch":1748779330249958,"started_at":1748779330249,"finished_at":1748779330275,"duration_ms":0.4540349999999762,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}}]', '"replayed"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"key": ">repairs/01JWNNXV3C70VV43J70AHE6JFC"}]', NULL, NULL),
	(272, 1748779330447, 1748779330492, 1748779330447, 1748779330471896, 1748779330492, NULL, NULL, NULL, 1748779330471, NULL, NULL, NULL, -1, 10, 0, 1, 7, 0, 3, false, false, 'repairs/01JWNNXTVESHFGSNPGWV3EA000', 'repairs', 'dlq', 'task', '1748779330471896:first-worker:7bfeed4989b989feb491c013.0', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, '{"$holdfast":{"invokedBy":"repairs/01JWNNXTTJ5W9PSD53FSQSWEEX"}}', '{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}', '[{"job_seq":272,"lease_epoch":1748779330471896,"started_at":1748779330471,"finished_at":1748779330492,"duration_ms":1.7997579999998834,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}}]', '"restarted"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"key": ">caller"}]', NULL, NULL),
	(270, 1748779330330, 1748779330372, 1748779330330, 1748779330358276, 1748779330372, NULL, NULL, NULL, 1748779330358, NULL, NULL, NULL, -1, 10, 0, 1, 7, 0, 3, false, false, 'repairs/01JWNNXTRP1VYN4ZBM3PDX2MPZ', 'repairs', 'dlq', 'task', '1748779330358276:first-worker:0bb0b1769e489a654a746336.0', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}', '[{"job_seq":270,"lease_epoch":1748779330358276,"started_at":1748779330358,"finished_at":1748779330372,"duration_ms":0.3072950000000674,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}}]', '"replay removed"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"key": ">repairs/01JWNNXV5VAX934BAMZ1H35E2Q"}]', NULL, NULL),
	(271, 1748779330388, 1748779330612, 1748779330531, 1748779330543226, 1748779330612, NULL, NULL, NULL, 1748779330543, NULL, NULL, NULL, -1, 10, 0, 1, 7, 0, 3, false, false, 'repairs/01JWNNXTTJ5W9PSD53FSQSWEEX', 'repairs', 'dlq', 'caller', '1748779330543226:first-worker:e474fa460ad8028be12a4a43.0', 'first-worker', NULL, NULL, NULL, 'INVOKE_FAILED', NULL, NULL, '{"code":"INVOKE_FAILED","message":"the sub-job repairs/01JWNNXTVESHFGSNPGWV3EA000 of ''task'' failed: down","name":"HoldfastError","stack":"HoldfastError: the sub-job repairs/01JWNNXTVESHFGSNPGWV3EA000 of ''task'' failed: down","cause":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true},"step":"task"}', '[{"job_seq":271,"lease_epoch":1748779330543226,"started_at":1748779330543,"finished_at":1748779330612,"duration_ms":50.63562300000012,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"INVOKE_FAILED","message":"the sub-job repairs/01JWNNXTVESHFGSNPGWV3EA000 of ''task'' failed: down","name":"HoldfastError","stack":"HoldfastError: the sub-job repairs/01JWNNXTVESHFGSNPGWV3EA000 of ''task'' failed: down","cause":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true},"step":"task"}}]', '"restarted"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"at": 1748779330421, "head": "{\"name\":\"task\",\"kind\":\"invoke\",\"outcome\":\"open\",\"durationMs\":null,\"spanMs\":316224000000,\"signal\":\"~invoke/repairs/01JWNNXTVESHFGSNPGWV3EA\",\"subJobs\":{\"type\":\"task\",\"queue\":\"repairs\",\"count\":1,\"startedAt\":1748779330414},\"leaseEpoch\":1748779330398851}", "value": "\\x", "number": 1}, {"at": 1748779330459, "head": "{\"name\":\"task\",\"kind\":\"invoke\",\"outcome\":\"open\",\"durationMs\":null,\"spanMs\":316224000000,\"signal\":\"~invoke/repairs/01JWNNXTVESHFGSNPGWV3EA\",\"subJobs\":{\"type\":\"task\",\"queue\":\"repairs\",\"count\":1,\"startedAt\":1748779330414},\"isEnqueued\":true,\"leaseEpoch\":1748779330398851}", "value": "\"gCSJtXjv_bot\"", "number": 2}, {"at": 1748779330590, "head": "{\"name\":\"task\",\"kind\":\"invoke\",\"outcome\":\"failed\",\"durationMs\":null,\"subJobs\":{\"type\":\"task\",\"queue\":\"repairs\",\"count\":1,\"startedAt\":1748779330414},\"failure\":{\"code\":\"PERMANENT_ERROR\",\"message\":\"down\",\"name\":\"PermanentError\",\"stack\":\"PermanentError: down\",\"permanent\":true},\"failedSubJob\":{\"id\":\"repairs/01JWNNXTVESHFGSNPGWV3EA000\",\"index\":0},\"leaseEpoch\":1748779330543226,\"isTracked\":true}", "value": "\\x", "number": 3}, {"at": 1748779330531, "key": ":~invoke/repairs/01JWNNXTVESHFGSNPGWV3EA", "name": null, "value": null, "signal": 1}, {"key": ">repairs/01JWNNXV4Z19MN8TXFAT70MF42"}]', NULL, NULL),
	(278, 1748779333635, 1748779333712, 1748779333635, 1748779333658154, 1748779333712, NULL, NULL, NULL, 1748779333658, NULL, NULL, NULL, -1, 12, 0, 1, 7, 0, 3, false, false, 'fallback/01JWNNXY009A5BSA9Y04MPFWE6', 'fallback', 'dlq', 'fallback', '1748779333658154:first-worker:0dd43ee84b97718c3e78d386.0', 'first-worker', NULL, NULL, NULL, 'STEP_FAILED', NULL, NULL, '{"code":"STEP_FAILED","message":"the step ''ship'' failed for good: down","name":"HoldfastError","stack":"HoldfastError: the step ''ship'' failed for good: down","cause":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true},"step":"ship"}', '[{"job_seq":278,"lease_epoch":1748779333658154,"started_at":1748779333658,"finished_at":1748779333712,"duration_ms":31.645790000000034,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"STEP_FAILED","message":"the step ''ship'' failed for good: down","name":"HoldfastError","stack":"HoldfastError: the step ''ship'' failed for good: down","cause":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true},"step":"ship"}}]', 'null', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779333684, "head" : "{\"name\":\"card\",\"kind\":\"step\",\"outcome\":\"failed\",\"durationMs\":1,\"failure\":{\"code\":\"PERMANENT_ERROR\",\"message\":\"down\",\"name\":\"PermanentError\",\"stack\":\"PermanentError: down\",\"permanent\":true},\"tries\":1,\"leaseEpoch\":1748779333658154,\"isTracked\":true}", "value" : "\\x"},{"number" : 2, "at" : 1748779333690, "head" : "{\"name\":\"\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"effect\":\"invoice\",\"afterFailure\":\"card\",\"leaseEpoch\":1748779333658154}", "value" : "[]"},{"number" : 3, "at" : 1748779333697, "head" : "{\"name\":\"invoice\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779333658154,\"afterFailure\":\"card\"}", "value" : "\"invoice\""},{"number" : 4, "at" : 1748779333701, "head" : "{\"name\":\"ship\",\"kind\":\"step\",\"outcome\":\"failed\",\"durationMs\":1,\"failure\":{\"code\":\"PERMANENT_ERROR\",\"message\":\"down\",\"name\":\"PermanentError\",\"stack\":\"PermanentError: down\",\"permanent\":true},\"tries\":1,\"leaseEpoch\":1748779333658154,\"afterFailure\":\"card\",\"isTracked\":true}", "value" : "\\x"}]', NULL, NULL),
	(279, 1748779333740, 1748779333795, 1748779333740, 1748779333751821, 1748779333795, NULL, NULL, NULL, 1748779333751, NULL, NULL, NULL, -1, 12, 0, 1, 7, 0, 3, false, false, 'undone/01JWNNXY3AEJ2FTJYPS3RDBA38', 'undone', 'dlq', 'undo', '1748779333751821:first-worker:99eec4261d2298b762802e02.0', 'first-worker', NULL, NULL, NULL, 'STEP_FAILED', NULL, NULL, '{"code":"STEP_FAILED","message":"the step ''book'' failed for good: down","name":"HoldfastError","stack":"HoldfastError: the step ''book'' failed for good: down","cause":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true},"step":"book"}', '[{"job_seq":279,"lease_epoch":1748779333751821,"started_at":1748779333751,"finished_at":1748779333795,"duration_ms":29.494936999999936,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"STEP_FAILED","message":"the step ''book'' failed for good: down","name":"HoldfastError","stack":"HoldfastError: the step ''book'' failed for good: down","cause":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true},"step":"book"}}]', 'null', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779333771, "head" : "{\"name\":\"book\",\"kind\":\"step\",\"outcome\":\"failed\",\"durationMs\":1,\"failure\":{\"code\":\"PERMANENT_ERROR\",\"message\":\"down\",\"name\":\"PermanentError\",\"stack\":\"PermanentError: down\",\"permanent\":true},\"tries\":1,\"leaseEpoch\":1748779333751821,\"isTracked\":true}", "value" : "\\x"},{"number" : 2, "at" : 1748779333783, "head" : "{\"name\":\"\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"effect\":\"refund\",\"afterFailure\":\"book\",\"leaseEpoch\":1748779333751821}", "value" : "[]"},{"number" : 3, "at" : 1748779333789, "head" : "{\"name\":\"refund\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":1,\"leaseEpoch\":1748779333751821,\"afterFailure\":\"book\"}", "value" : "\"refund\""}]', NULL, NULL),
	(277, 1748779333481, 1748779333556, 1748779333481, 1748779333521922, 1748779333556, NULL, NULL, NULL, 1748779333521, NULL, NULL, NULL, -1, 12, 0, 1, 7, 0, 3, false, false, 'redriven/01JWNNXXV44AB0HP8C8XM7QXRC', 'redriven', 'dlq', 'order', '1748779333521922:first-worker:f7ad0307bbced2cbcd7cf145.0', 'first-worker', NULL, NULL, NULL, 'STEP_FAILED', NULL, NULL, '{"code":"STEP_FAILED","message":"the step ''charge'' failed for good: down","name":"HoldfastError","stack":"HoldfastError: the step ''charge'' failed for good: down","cause":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true},"step":"charge"}', '[{"job_seq":277,"lease_epoch":1748779333521922,"started_at":1748779333521,"finished_at":1748779333556,"duration_ms":17.183031999999912,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"STEP_FAILED","message":"the step ''charge'' failed for good: down","name":"HoldfastError","stack":"HoldfastError: the step ''charge'' failed for good: down","cause":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true},"step":"charge"}}]', 'true', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"at": 1748779333531, "head": "{\"name\":\"reserve\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779333521922}", "value": "\"reserve\"", "number": 1}, {"at": 1748779333538, "head": "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"failed\",\"durationMs\":1,\"failure\":{\"code\":\"PERMANENT_ERROR\",\"message\":\"down\",\"name\":\"PermanentError\",\"stack\":\"PermanentError: down\",\"permanent\":true},\"tries\":1,\"leaseEpoch\":1748779333521922,\"isTracked\":true}", "value": "\\x", "number": 2}, {"key": ">redriven/01JWNNXXXMMSDWYH7HWSB4S6D1"}]', NULL, NULL),
	(285, 1748779335012, 1748779335448, 1748779335012, 1748779335152242, 1748779335448, NULL, NULL, NULL, 1748779335152, NULL, NULL, NULL, -1, 13, 0, 1, 7, 0, 3, false, false, 'order/01JWNNXZB3C9YT2NWFNSPRVF2V', 'order', 'dlq', 'order', '1748779335152242:first-worker:ad68357a13b671c14ff34544.3', 'first-worker', NULL, NULL, NULL, 'STEP_FAILED', NULL, NULL, '{"code":"STEP_FAILED","message":"the step ''ship'' failed for good: down","name":"HoldfastError","stack":"HoldfastError: the step ''ship'' failed for good: down","cause":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true},"step":"ship"}', '[{"job_seq":285,"lease_epoch":1748779335152242,"started_at":1748779335152,"finished_at":1748779335448,"duration_ms":194.55018699999982,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"STEP_FAILED","message":"the step ''ship'' failed for good: down","name":"HoldfastError","stack":"HoldfastError: the step ''ship'' failed for good: down","cause":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true},"step":"ship"}}]', 'null', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"at": 1748779335315, "head": "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":5,\"leaseEpoch\":1748779335152242}", "value": "\\x", "number": 1}, {"at": 1748779335388, "head": "{\"name\":\"ship\",\"kind\":\"step\",\"outcome\":\"failed\",\"durationMs\":5,\"failure\":{\"code\":\"PERMANENT_ERROR\",\"message\":\"down\",\"name\":\"PermanentError\",\"stack\":\"PermanentError: down\",\"permanent\":true},\"tries\":1,\"leaseEpoch\":1748779335152242,\"isTracked\":true}", "value": "\\x", "number": 2}, {"key": ">caller"}]', NULL, NULL),
	(286, 1748779335022, 1748779335448, 1748779335022, 1748779335152242, 1748779335448, NULL, NULL, NULL, 1748779335152, NULL, NULL, NULL, -1, 13, 0, 1, 7, 0, 3, false, false, 'order/01JWNNXZB6C6DNNS60FCA0A4BK', 'order', 'dlq', 'order', '1748779335152242:first-worker:ad68357a13b671c14ff34544.4', 'first-worker', 'order-1', NULL, NULL, 'STEP_FAILED', NULL, NULL, '{"code":"STEP_FAILED","message":"the step ''ship'' failed for good: down","name":"HoldfastError","stack":"HoldfastError: the step ''ship'' failed for good: down","cause":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true},"step":"ship"}', '[{"job_seq":286,"lease_epoch":1748779335152242,"started_at":1748779335152,"finished_at":1748779335448,"duration_ms":194.408136,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"STEP_FAILED","message":"the step ''ship'' failed for good: down","name":"HoldfastError","stack":"HoldfastError: the step ''ship'' failed for good: down","cause":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true},"step":"ship"}}]', 'null', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"at": 1748779335315, "head": "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":3,\"leaseEpoch\":1748779335152242}", "value": "\\x", "number": 1}, {"at": 1748779335388, "head": "{\"name\":\"ship\",\"kind\":\"step\",\"outcome\":\"failed\",\"durationMs\":0,\"failure\":{\"code\":\"PERMANENT_ERROR\",\"message\":\"down\",\"name\":\"PermanentError\",\"stack\":\"PermanentError: down\",\"permanent\":true},\"tries\":1,\"leaseEpoch\":1748779335152242,\"isTracked\":true}", "value": "\\x", "number": 2}, {"key": ">order/01JWNNXZRRTAZFG27B681EBQ6E"}]', NULL, NULL);
INSERT INTO holdfast.attempt VALUES
	(22, 1748779296352624, 1748779296352, 1748779296378, 5.4962109999996756, 1, 'failed', 'first-worker', '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}'),
	(109, 1748779307267520, 1748779307267, 1748779307328, 17.51577099999986, 1, 'released', 'first-worker', NULL),
	(110, 1748779307363955, 1748779307363, 1748779307391, 0.5868399999999383, 1, 'released', 'first-worker', NULL),
	(163, 1748779311268036, 1748779311268, 1748779311325, 19.598193000000038, 1, 'failed', 'first-worker', '{"code":"HANDLER_ERROR","message":"retry after 1h","name":"RetryAfter","retryAfterMs":3600000}'),
	(245, 1748779325617572, 1748779325617, 1748779325728, 67.42635500000006, 1, 'released', 'first-worker', NULL),
	(246, 1748779325748564, 1748779325748, 1748779325791, 32.54773900000009, 1, 'released', 'first-worker', NULL),
	(265, 1748779329728343, 1748779329728, 1748779329913, 150.40161799999987, 1, 'released', 'first-worker', NULL),
	(266, 1748779330007109, 1748779330007, 1748779330067, 52.414563000000044, 1, 'released', 'first-worker', NULL),
	(267, 1748779330098163, 1748779330098, 1748779330126, 16.82608099999993, 1, 'released', 'first-worker', NULL);
INSERT INTO holdfast.child VALUES
	(1748779301960, 3, 0, 'default/01JWNNWX2VADP2B94QDGT6GCPY', 'default', '{"parents":["held/01JWNNWX2S0N46C10CYFYZY044"],"onFailure":"cancel","delayMs":0}'),
	(1748779306056, 4, 0, 'default/01JWNNX107935881YWJA058002', 'default', '{"parents":["~subjob/default/01JWNNX0S5EQJA97DQGXJVH316:default/01JWNNX107935881YWJA058:3:1:0:0"],"onFailure":"run","delayMs":0}'),
	(1748779306071, 4, 0, 'default/01JWNNX10EXTT3K6E0F4AGF001', 'default', '{"parents":["~subjob/default/01JWNNX0SD2WZFYGAFDY8R79M1:default/01JWNNX10EXTT3K6E0F4AGF:2:1:0:0"],"onFailure":"run","delayMs":0}'),
	(4505348406675031, 4, 0, 'default/01JWNNX1J2BKQDPYVM9357WNJN', 'default', '{"parents":[],"onFailure":"run","delayMs":null}'),
	(1748779328257, 9, 0, 'holdfast.events/01JWNNXPS01SKJ9RG8JG3RD4D0', 'holdfast.events', '{"parents":["~event/list"],"onFailure":"run","delayMs":0}');
INSERT INTO holdfast.counter VALUES
	(3, 'default', 'dlq', 2, '981940d4-e47e-45fb-bcac-4318055037d1'),
	(8, 'plain', 'dlq', 1, '2fa654ee-5168-45d8-ae36-312d889cfda8'),
	(3, 'default', 'cancelled', 1, '1c9c1209-2c25-4cd6-aeab-131463673d4e'),
	(8, 'albums', 'completed', 3, '4f72eafe-34e3-4b69-a4a6-61ed224b71f2'),
	(6, 'orders', 'completed', 12, '2fd21081-91d6-4051-a1dc-0d6a6663a3b6'),
	(5, 'bulk', 'completed', 4, '931e33c1-939b-49ad-9ee6-a9573279e40b'),
	(8, 'encrypted', 'completed', 1, 'd27a97c0-be2b-4cd4-b510-873acbccf6fd'),
	(6, 'sessions', 'completed', 1, '8cb34427-9cd2-465b-b632-31d6cc847f34'),
	(8, 'plain', 'completed', 1, 'dec09906-d55c-40f1-83ab-dda2f7bfccf3'),
	(2, 'acts', 'completed', 5, '6ed4e47a-a159-471e-b08a-118b3805e827'),
	(4, 'default', 'completed', 2, '477cce92-7bc3-4a59-aace-6002adf21075'),
	(2, 'values', 'completed', 17, 'e826c21f-ec43-4457-8ddf-bcdf1706a3a4'),
	(6, 'transfers', 'cancelled', 1, '97ab9fb3-e3eb-42f2-a8e2-a77779bdfbda'),
	(3, 'default', 'completed', 1, 'ad0cdee3-5506-44ce-83c6-86c9b65f9963'),
	(4, 'secrets', 'completed', 1, 'e67d0a74-7e30-4602-adf1-6566a72369f3'),
	(2, 'brief', 'completed', 1, '3dac54a5-8c0c-4711-aabd-eeed0f0294e5'),
	(6, 'accounts', 'completed', 8, '0b5609b1-2be1-49a2-bdce-bdca719032ef'),
	(2, 'acts', 'dlq', 3, '955f02de-d772-44cf-acb8-f036fc9cf008'),
	(8, 'encrypted', 'dlq', 1, 'bafc80e9-f228-4427-8533-afbcd054bd3a'),
	(4, 'default', 'dlq', 2, 'e144d4e4-9a94-4537-a187-5e66da3d7d5e'),
	(2, 'acts', 'cancelled', 1, '2ebb4575-c800-4ce1-87d8-770c8c09ec75'),
	(8, 'ledger', 'dlq', 1, 'bcf9a3ae-638c-4b1c-b810-85362d410c91'),
	(5, 'unique', 'completed', 1, '95b91517-66d5-4a63-90a1-39afbcdfaf41'),
	(9, 'calls', 'completed', 1, '36265c3b-c8ac-4c19-a85d-87a27c6e484f'),
	(9, 'holdfast.events', 'cancelled', 1, '38a167d1-74b4-481c-a2aa-dd00a115a6a3'),
	(9, 'holdfast.events', 'cancelled', 1, 'd67d5919-4f58-4760-964c-bcc3dffbc484'),
	(9, 'orders', 'completed', 1, 'f3978324-a511-4bb9-a5a9-b73781cb70cc'),
	(9, 'shipments', 'dlq', 1, 'bc2202b1-52cd-4a98-af2e-aece2d5e49ea'),
	(9, 'chats', 'completed', 1, '5bcfadec-b974-453a-8f62-4bbe49a55b7d'),
	(9, 'chats', 'completed', 1, '078c26b1-de26-4f35-839b-409e009bbc32'),
	(9, 'chats', 'completed', 1, '0237b2df-b754-4db8-a238-d23b320fa5c8'),
	(9, 'chats', 'completed', 1, 'c5cbb702-c24c-4f53-9c8e-9d28920ef2f4'),
	(9, 'ranked', 'completed', 1, 'f77156ea-f27f-4e8b-a4e3-2cbd24e44c0f'),
	(9, 'ranked', 'completed', 1, 'e3f9537d-4778-4a84-9f4a-247e174f7b02'),
	(9, 'records', 'completed', 1, '4178a6b6-0970-4843-abdd-2856eb357f1f'),
	(9, 'records', 'dlq', 1, 'd2cf8ff5-d6c0-43ce-933a-0837da5910f3'),
	(10, 'repairs', 'dlq', 1, '562ace41-6c74-497f-a2e2-6b0e68477d8f'),
	(10, 'repairs', 'dlq', 1, '03979c29-5207-4cd9-876d-671933528312'),
	(10, 'repairs', 'dlq', 1, '043ef3e1-ec99-4957-b533-64640a55e75f'),
	(10, 'repairs', 'dlq', 1, 'f27a7e2b-24ad-4654-8fc9-1a8e22a716ee'),
	(10, 'repairs', 'dlq', 1, '1ff1ee41-a976-4272-9d8e-d29499674e12'),
	(10, 'repairs', 'cancelled', 1, '0e680c5f-88fa-4a81-ae11-822f497df0d6'),
	(10, 'repairs', 'cancelled', -1, '21cf97bf-d86e-46ac-97f8-f3d698bf2a91'),
	(12, 'redriven', 'dlq', 1, '7011a318-6d3c-44a2-aded-4e79a47dd9dd'),
	(12, 'fallback', 'dlq', 1, '2b22aad9-8ee5-4504-a237-787e472eb858'),
	(12, 'undone', 'dlq', 1, '2e98def2-faab-4a98-9fd5-0222cbfd17f6'),
	(13, 'order', 'dlq', 2, '27bf33bc-6922-4cc3-82c9-558d9070ec04');
INSERT INTO holdfast.deduplication VALUES
	(1748865703483, 4, 'throttle["hooks","undo","default/01JWNNWZZP1R9BDT5RK3RSEHB7"]', 'hooks/01JWNNX0EEN8E02QYVE64A9293', NULL, NULL, NULL),
	(2064139303685, 4, 'throttle["default","task","period"]', 'default/01JWNNX0QJ15200W9QRKEYK3KV', NULL, NULL, NULL),
	(NULL, 4, '["default","task","account"]', 'default/01JWNNX1HE7DA39AHAC8H7HF20', NULL, NULL, NULL),
	(NULL, 4, '["default","reindex","busy"]', 'default/01JWNNX0RN94A174KYM35XG8HN', 'default/01JWNNX1J2BKQDPYVM9357WNJN', 'default/01JWNNX1J2BKQDPYVM9357WNJN', '[["85264858","default/01JWNNX1J2BKQDPYVM9357WNJN"]]'),
	(NULL, 4, '["default","reindex","idle"]', 'default/01JWNNX1K25SRWNE7PYRVTDMFV', NULL, 'default/01JWNNX1K25SRWNE7PYRVTDMFV', '[["85264858","default/01JWNNX1MR3WGENVMK5ZF7RNFK"]]'),
	(NULL, 5, '["unique","quick","locked"]', 'unique/01JWNNX6T40Q40QE4359A4N6KR', NULL, NULL, NULL);
INSERT INTO holdfast.deduplication_deferred OVERRIDING SYSTEM VALUE VALUES
	(1, 5, '["unique","quick","locked"]');
INSERT INTO holdfast.dependency VALUES
	(3, 0, 'held/01JWNNWX2S0N46C10CYFYZY044', 'default/01JWNNWX2VADP2B94QDGT6GCPY'),
	(3, 1, 'default/01JWNNWX2MCF15QEX7GM4VP5GK', 'default/01JWNNWX2VADP2B94QDGT6GCPY'),
	(3, 1, 'default/01JWNNWX2P0KEWMG2QZKRC63WZ', 'default/01JWNNWX3XB0ZSP51WG3652TSQ'),
	(4, 0, 'default/01JWNNX0Q5AFT0NEAHPJTCY387', '~hook/'),
	(4, 0, 'default/01JWNNX0S5EQJA97DQGXJVH316', '~caller/default/01JWNNX0S5EQJA97DQGXJVH316:default/01JWNNX107935881YWJA058:3:1:0:0'),
	(4, 0, 'default/01JWNNX0SD2WZFYGAFDY8R79M1', '~caller/default/01JWNNX0SD2WZFYGAFDY8R79M1:default/01JWNNX10EXTT3K6E0F4AGF:2:1:0:0'),
	(4, 0, 'default/01JWNNX107935881YWJA058001', '~subjob/default/01JWNNX0S5EQJA97DQGXJVH316:default/01JWNNX107935881YWJA058:3:1:0:0'),
	(4, 0, 'default/01JWNNX107935881YWJA058002', '~subjob/default/01JWNNX0S5EQJA97DQGXJVH316:default/01JWNNX107935881YWJA058:3:1:0:0'),
	(4, 0, 'default/01JWNNX10EXTT3K6E0F4AGF000', '~subjob/default/01JWNNX0SD2WZFYGAFDY8R79M1:default/01JWNNX10EXTT3K6E0F4AGF:2:1:0:0'),
	(4, 0, 'default/01JWNNX10EXTT3K6E0F4AGF001', '~subjob/default/01JWNNX0SD2WZFYGAFDY8R79M1:default/01JWNNX10EXTT3K6E0F4AGF:2:1:0:0'),
	(4, 1, 'default/01JWNNX107935881YWJA058000', '~subjob/default/01JWNNX0S5EQJA97DQGXJVH316:default/01JWNNX107935881YWJA058:3:1:0:0'),
	(4, 0, 'default/01JWNNX1NE89KBD9X989D87DMH', '~hook/'),
	(4, 0, 'default/01JWNNX1P65KS39F4QPR32D40P', '~hook/'),
	(6, 0, 'orders/01JWNNX9BC6G3F4X4D6X0WSZ9B', '~task/eyJuYW1lIjoib3JkZXIiLCJhZGRyZXNzIjp7ImtleSI6InNoaXBwaW5nIiwibWVzc2FnZSI6InhzdGF0ZS5yZXN1bHQiLCJ2ZXJzaW9uIjoxLCJ0YXNrIjp7Im5hbWUiOiIyOnNoaXAiLCJpZCI6Im9yZGVycy8wMUpXTk5YOUJDNkczRjRYNEQ2WDBXU1o5QiJ9fX0'),
	(6, 0, 'orders/01JWNNX9DK84MX2KSHP0A23QF0', '~task/eyJuYW1lIjoib3JkZXIiLCJhZGRyZXNzIjp7ImtleSI6InJlY2FsbGVkIiwibWVzc2FnZSI6InhzdGF0ZS5yZXN1bHQiLCJ2ZXJzaW9uIjoxLCJ0YXNrIjp7Im5hbWUiOiIyOnNoaXAiLCJpZCI6Im9yZGVycy8wMUpXTk5YOURLODRNWDJLU0hQMEEyM1FGMCJ9fX0'),
	(6, 0, 'orders/01JWNNX9BC6G3F4X4D6X0WSZ9B', '~caller/orders/01JWNNX9BC6G3F4X4D6X0WSZ9B:shipments/01JWNNX9ESF1EJEEGGHSWH0:1:1:1:0'),
	(6, 0, 'shipments/01JWNNX9ESF1EJEEGGHSWH0000', '~subjob/orders/01JWNNX9BC6G3F4X4D6X0WSZ9B:shipments/01JWNNX9ESF1EJEEGGHSWH0:1:1:1:0'),
	(6, 0, 'orders/01JWNNX9DK84MX2KSHP0A23QF0', '~caller/orders/01JWNNX9DK84MX2KSHP0A23QF0:shipments/01JWNNX9FF37JH2BHMEX37N:1:1:1:0'),
	(6, 0, 'shipments/01JWNNX9FF37JH2BHMEX37N000', '~subjob/orders/01JWNNX9DK84MX2KSHP0A23QF0:shipments/01JWNNX9FF37JH2BHMEX37N:1:1:1:0'),
	(6, 0, 'orders/01JWNNXAWM4ZHH5N2F0ME6E3YH', '~task/eyJuYW1lIjoib3JkZXIiLCJhZGRyZXNzIjp7ImtleSI6InBheWluZyIsIm1lc3NhZ2UiOiJ4c3RhdGUucmVzdWx0IiwidmVyc2lvbiI6MSwidGFzayI6eyJuYW1lIjoiMjpjaGFyZ2UiLCJpZCI6Im9yZGVycy8wMUpXTk5YQVdNNFpISDVOMkYwTUU2RTNZSCJ9fX0'),
	(8, 0, 'questions/01JWNNXK0XBH1TN8VMHK1PYC7G', '~caller/questions/01JWNNXK0XBH1TN8VMHK1PYC7G:albums/01JWNNXK3RPFRWWCV3TRMK1:1:1:0:0'),
	(8, 0, 'albums/01JWNNXK3RPFRWWCV3TRMK1000', '~subjob/questions/01JWNNXK0XBH1TN8VMHK1PYC7G:albums/01JWNNXK3RPFRWWCV3TRMK1:1:1:0:0'),
	(9, 0, 'holdfast.events/01JWNNXPS01SKJ9RG8JG3RD4D0', '~event/orders/01JWNNXPJ7FVY90X6WHTKE9DS5:2064139326234:fmV2ZW50L3BhaWQvdW5zZW50'),
	(9, 0, 'holdfast.events/01JWNNXPS01SKJ9RG8JG3RD4D0', '~event/orders/01JWNNXPJBF4N91YXAZGMDCBJ2:2064139326290:fmV2ZW50L3BhaWQvdW5zZW50'),
	(9, 1, 'shipments/01JWNNXPXS7G64RF4512WNPJM4', '~subjob/shipments/01JWNNXPZZFAKEYH2ET6AN1WVG:shipments/01JWNNXPZZFAKEYH2ET6AN1WVG:0:0:1:1'),
	(9, 0, 'chats/01JWNNXR91CHHZJZJB1ZZEDD0S', '~task/eyJuYW1lIjoic3VwcG9ydCIsImFkZHJlc3MiOnsia2V5IjoiYXBwcm92YWwiLCJtZXNzYWdlIjoiYXBwcm92YWwiLCJ2ZXJzaW9uIjoxLCJ0YXNrIjp7Im5hbWUiOiJKVHNmREtQZ3pBUkcxMV9LQlVVQThmY2ZkNjlhc1Q3NUZhcXU0cjdqYm1FIiwiaWQiOiJjaGF0cy8wMUpXTk5YUjkxQ0hIWkpaSkIxWlpFREQwUyJ9fX0'),
	(10, 1, 'repairs/01JWNNXTVESHFGSNPGWV3EA000', '~subjob/repairs/01JWNNXTTJ5W9PSD53FSQSWEEX:repairs/01JWNNXTVESHFGSNPGWV3EA:1:1:0:0'),
	(12, 1, 'redriven/01JWNNXXV44AB0HP8C8XM7QXRC', '~subjob/redriven/01JWNNXXXMMSDWYH7HWSB4S6D1:redriven/01JWNNXXXMMSDWYH7HWSB4S6D1:0:0:1:1'),
	(13, 0, 'book/01JWNNXZAV9820DKH87RG512S0', '~caller/book/01JWNNXZAV9820DKH87RG512S0:page/01JWNNXZMVSC8MWKPNZ9CDH:2:2:0:0'),
	(13, 0, 'reordered/01JWNNXZB0EP6YAV69GZWJH7KT', '~caller/reordered/01JWNNXZB0EP6YAV69GZWJH7KT:page/01JWNNXZN737GCFRM0NQPTT:2:2:0:0'),
	(13, 0, 'page/01JWNNXZMVSC8MWKPNZ9CDH000', '~subjob/book/01JWNNXZAV9820DKH87RG512S0:page/01JWNNXZMVSC8MWKPNZ9CDH:2:2:0:0'),
	(13, 0, 'page/01JWNNXZMVSC8MWKPNZ9CDH001', '~subjob/book/01JWNNXZAV9820DKH87RG512S0:page/01JWNNXZMVSC8MWKPNZ9CDH:2:2:0:0'),
	(13, 0, 'page/01JWNNXZN737GCFRM0NQPTT000', '~subjob/reordered/01JWNNXZB0EP6YAV69GZWJH7KT:page/01JWNNXZN737GCFRM0NQPTT:2:2:0:0'),
	(13, 0, 'page/01JWNNXZN737GCFRM0NQPTT001', '~subjob/reordered/01JWNNXZB0EP6YAV69GZWJH7KT:page/01JWNNXZN737GCFRM0NQPTT:2:2:0:0'),
	(13, 1, 'order/01JWNNXZB6C6DNNS60FCA0A4BK', '~subjob/order/01JWNNXZRRTAZFG27B681EBQ6E:order/01JWNNXZRRTAZFG27B681EBQ6E:0:0:1:1');
INSERT INTO holdfast.enqueue_limiter VALUES
	(2, 'limited', 6, 2592000000, 12959999496, 1748779297030, NULL, NULL),
	(3, 'ledger', 1, 3600000, 3600000, 8640000000000000, true, NULL),
	(4, 'hooks', 1, 3600000, 3600000, 1748779303514, NULL, NULL),
	(4, 'tenants', 0, 1, 0, 0, NULL, true),
	(5, 'ledger', 1, 3600000, 3600000, 8640000000000000, true, NULL);
INSERT INTO holdfast.enqueue_receipt VALUES
	(5, 1748779327882, 9, 'chats', 'f4c0e728cee75d01fb0b1c84'),
	(10, 1748779311507, 6, 'transfers', '51012913bf5c11cc6db19834'),
	(19, 1748779312063, 6, 'sessions', '51012913bf5c11cc6db19834'),
	(34, 1748779314357, 6, 'accounts', '51012913bf5c11cc6db19834'),
	(35, 1748779314370, 6, 'orders', '51012913bf5c11cc6db19834'),
	(2, 1748779321947, 8, 'ledger', '8f5fe33b8e1d0444af891866'),
	(7, 1748779322513, 8, 'albums', '8f5fe33b8e1d0444af891866');
INSERT INTO holdfast.entity VALUES
	(1748779311715, 6, 'accounts', 'account', 'payer', 'accounts/01JWNNX8EQ3Y95W88Q1HNHC0VB', '{"version":2,"activeAt":1748779311695,"timers":[]}', NULL, '\x83a86f70656e65644174d40230a762616c616e6365c70303313030a7656e74726965739164'),
	(1748779311715, 6, 'accounts', 'account', 'closed', 'accounts/01JWNNX8F1518TZQJ9HKNM6XW2', '{"version":2,"activeAt":1748779311696,"timers":[]}', NULL, '\x83a86f70656e65644174d40230a762616c616e6365c70303313030a7656e74726965739164'),
	(1748779326998, 9, 'chats', 'support', 'edited', 'chats/01JWNNXQBB6FD10GJEMTK2C5R2', '{"version":1,"activeAt":1748779326978,"timers":[]}', '{"messages":[{"id":"imported edited","role":"user","parts":[{"type":"text","text":"imported edited"}]},{"id":"kept","role":"assistant","parts":[{"type":"text","text":"kept"}]},{"id":"removed","role":"assistant","parts":[{"type":"text","text":"removed"}]}],"turns":["915113c2-1ade-414d-a03b-45ea18c5829b"],"open":null,"deadlines":[]}', NULL),
	(1748779327797, 9, 'chats', 'support', 'approval', 'chats/01JWNNXQK4BXY5N3ZG99YXAWE4', '{"version":1,"activeAt":1748779327777,"timers":[],"tasks":[{"name":"JTsfDKPgzARG11_KBUUA8fcfd69asT75Faqu4r7jbmE","id":"chats/01JWNNXR91CHHZJZJB1ZZEDD0S"}]}', '{"messages":[{"id":"imported approval","role":"user","parts":[{"type":"text","text":"imported approval"}]},{"id":"Refund","role":"user","parts":[{"type":"text","text":"Refund"}]},{"id":"chats/01JWNNXQK4BXY5N3ZG99YXAWE4","role":"assistant","parts":[{"type":"step-start"},{"type":"tool-refund","toolCallId":"call-1","state":"input-available","input":{"order":7}}]}],"turns":["77c4ef79-a2b8-4d5f-ad62-dba87f7a25db","turn-1"],"open":null,"deadlines":[["call-1",2064139327296]],"approvals":[{"body":{},"user":"ada","contexts":{"messageId":"chats/01JWNNXQK4BXY5N3ZG99YXAWE4","byTool":[],"offers":[["refund",true]]},"id":"JTsfDKPgzARG11_KBUUA8fcfd69asT75Faqu4r7jbmE","messageId":"chats/01JWNNXQK4BXY5N3ZG99YXAWE4","toolCallId":"call-1","request":{"id":"aitxt-e4DNCMTWQ0Ewg5bPiNqTIzfC"}}],"contexts":{"messageId":"chats/01JWNNXQK4BXY5N3ZG99YXAWE4","byTool":[],"offers":[["refund",true]]},"serverTools":["refund"]}', NULL),
	(1748779312002, 6, 'accounts', 'account', 'saver', 'accounts/01JWNNX8GA5SS879FRFHP965E3', '{"version":2,"activeAt":1748779311977,"timers":[{"name":"interest","id":"accounts/01JWNNX8KM7ZWWNGHWZ9GNXWY8","dueAt":1748786511735,"message":"deposit"},{"name":"bonus","id":"accounts/01JWNNX8T46W9THYSVST2P7V70","dueAt":2064139311942,"message":"deposit"},{"name":"fee","id":"accounts/01JWNNX8V8A76E770R5NS0J9ZW","dueAt":2064139311977,"message":"deposit"}]}', NULL, '\x83a86f70656e65644174d40230a762616c616e6365d40330a7656e747269657390'),
	(1748779312105, 6, 'sessions', 'session', 'abandoned', 'sessions/01JWNNX8XN7AB8P6V9E1C17YNC', '{"version":1,"activeAt":1748779312096,"timers":[{"name":"$idle","id":"sessions/01JWNNX8YY8ASK44VJZM3QWYR7","dueAt":1748865712096,"message":"$idle"}]}', '"ada"', NULL),
	(1748779312429, 6, 'orders', 'order', 'expiring', 'orders/01JWNNX9231CX44XVJSRDS7YAX', '{"version":1,"activeAt":1748779312407,"machine":{"status":"active","states":["order.open"],"visits":[{"at":1748779312376,"step":1}]},"clock":{"at":1748779312202,"lateSteps":0},"timers":[{"name":"1:xstate.after.3600000.order.open","id":"orders/01JWNNX98N6HC4YX6033E7P0BZ","dueAt":1748782912202,"message":"xstate.timer"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e58393233314358343458564a5352445337594158a8736e617073686f7485a6737461747573a6616374697665a576616c7565a46f70656ea7636f6e7465787483a5746f74616c01a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e80a86d616368696e65739186a66e756d62657200a673746174657391aa6f726465722e6f70656eab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a66166746572739184a26964bf7873746174652e61667465722e333630303030302e6f726465722e6f70656ea57374617465aa6f726465722e6f70656ea77375626a656374a733363030303030a6746172676574ad6f726465722e65787069726564a7696e766f6b657390a674696d6572739186a46e616d65d921313a7873746174652e61667465722e333630303030302e6f726465722e6f70656ea26964bf7873746174652e61667465722e333630303030302e6f726465722e6f70656ea6736f7572636500a674617267657400a56576656e7481a474797065bf7873746174652e61667465722e333630303030302e6f726465722e6f70656ea56475654174cb427972b9592ca000ab696e766f636174696f6e7390aa6c6173744e756d62657201a573746570739186a66e756d62657201a26174cb427972b5ea4f8000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656ea7656d697474656490a9656d6974436f756e7400'),
	(1748779312505, 6, 'orders', 'order', 'held', 'orders/01JWNNX9395T6VV3VE76YM21GS', '{"version":1,"activeAt":1748779312493,"machine":{"status":"active","states":["order.held"],"visits":[{"at":1748779312464,"step":2}]},"clock":{"at":1748779312236,"lateSteps":0},"timers":[{"name":"2:xstate.after.315360000000.order.held","id":"orders/01JWNNX9BB8QBWN242J3EMX061","dueAt":2064139312236,"message":"xstate.timer"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e5839324b425a374d4e3141514a44425246365437a8736e617073686f7485a6737461747573a6616374697665a576616c7565a468656c64a7636f6e7465787483a5746f74616c02a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e80a86d616368696e65739186a66e756d62657200a673746174657391aa6f726465722e68656c64ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a66166746572739184a26964d9247873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a57374617465aa6f726465722e68656c64a77375626a656374ac333135333630303030303030a6746172676574ad6f726465722e65787069726564a7696e766f6b657390a674696d6572739186a46e616d65d926323a7873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a26964d9247873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a6736f7572636500a674617267657400a56576656e7481a474797065d9247873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a56475654174cb427e0984a5c6c000ab696e766f636174696f6e7390aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b5ea4fa000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5ea550000a56163746f7200a56576656e74a4484f4c44ab7472616e736974696f6e739183a26f6ea4484f4c44a6736f75726365aa6f726465722e6f70656ea77461726765747391aa6f726465722e68656c64a576616c7565a468656c64a7656d697474656490a9656d6974436f756e7400'),
	(1748779312505, 6, 'orders', 'order', 'shipping', 'orders/01JWNNX93Q6VFFYQ8H7NWJ173T', '{"version":1,"activeAt":1748779312494,"machine":{"status":"active","states":["order.shipping"],"visits":[{"at":1748779312466,"step":2}]},"clock":{"at":1748779312250,"lateSteps":0},"timers":[],"tasks":[{"name":"2:ship","id":"orders/01JWNNX9BC6G3F4X4D6X0WSZ9B"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e5839334734573831353934393435413451425045a8736e617073686f7485a6737461747573a6616374697665a576616c7565a87368697070696e67a7636f6e7465787483a5746f74616c03a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a47368697083a66e756d62657202a3737263a473686970a8736e617073686f7482a6737461747573a6616374697665a5696e70757403a86d616368696e65739186a66e756d62657200a673746174657391ae6f726465722e7368697070696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a473686970a57374617465ae6f726465722e7368697070696e67a77375626a656374a473686970a674696d65727390ab696e766f636174696f6e739185a46e616d65a6323a73686970a9737461727465644174cb427972b5ea552000a56163746f7202a3737263a473686970a569734a6f62c3aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b5ea4fa000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5ea552000a56163746f7200a56576656e74a453484950ab7472616e736974696f6e739183a26f6ea453484950a6736f75726365aa6f726465722e6f70656ea77461726765747391ae6f726465722e7368697070696e67a576616c7565a87368697070696e67a7656d697474656490a9656d6974436f756e7400'),
	(1748779312585, 6, 'orders', 'order', 'recalled', 'orders/01JWNNX945C4EP4DV1BM7F0MMC', '{"version":1,"activeAt":1748779312565,"machine":{"status":"active","states":["order.shipping"],"visits":[{"at":1748779312556,"step":2}]},"clock":{"at":1748779312264,"lateSteps":0},"timers":[],"tasks":[{"name":"2:ship","id":"orders/01JWNNX9DK84MX2KSHP0A23QF0"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e58393359344e51594838353836385248394a4650a8736e617073686f7485a6737461747573a6616374697665a576616c7565a87368697070696e67a7636f6e7465787483a5746f74616c04a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a47368697083a66e756d62657202a3737263a473686970a8736e617073686f7482a6737461747573a6616374697665a5696e70757404a86d616368696e65739186a66e756d62657200a673746174657391ae6f726465722e7368697070696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a473686970a57374617465ae6f726465722e7368697070696e67a77375626a656374a473686970a674696d65727390ab696e766f636174696f6e739185a46e616d65a6323a73686970a9737461727465644174cb427972b5ea5ac000a56163746f7202a3737263a473686970a569734a6f62c3aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b5ea4fa000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5ea5ac000a56163746f7200a56576656e74a453484950ab7472616e736974696f6e739183a26f6ea453484950a6736f75726365aa6f726465722e6f70656ea77461726765747391ae6f726465722e7368697070696e67a576616c7565a87368697070696e67a7656d697474656490a9656d6974436f756e7400'),
	(1748779314215, 6, 'orders', 'order', 'paying', 'orders/01JWNNX9HVEQ1WBX3CRH8QN2KQ', '{"version":1,"activeAt":1748779314076,"machine":{"status":"active","states":["order.paying"],"visits":[{"at":1748779313940,"step":2}]},"clock":{"at":1748779312701,"lateSteps":0},"timers":[],"tasks":[{"name":"2:charge","id":"orders/01JWNNXAWM4ZHH5N2F0ME6E3YH","at":1748779312701}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e583935333434484a504e513433575837374b3352a8736e617073686f7485a6737461747573a6616374697665a576616c7565a6706179696e67a7636f6e7465787483a5746f74616c06a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a663686172676583a66e756d62657202a3737263a6636861726765a8736e617073686f7482a6737461747573a6616374697665a5696e70757406a86d616368696e65739186a66e756d62657200a673746174657391ac6f726465722e706179696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a6636861726765a57374617465ac6f726465722e706179696e67a77375626a656374a6636861726765a674696d65727390ab696e766f636174696f6e739184a46e616d65a8323a636861726765a9737461727465644174cb427972b5eab14000a56163746f7202a3737263a6636861726765aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b5ea550000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5eab14000a56163746f7200a56576656e74a3504159ab7472616e736974696f6e739183a26f6ea3504159a6736f75726365aa6f726465722e6f70656ea77461726765747391ac6f726465722e706179696e67a576616c7565a6706179696e67a7656d697474656490a9656d6974436f756e7400'),
	(1748779312626, 6, 'orders', 'order', 'reviewing', 'orders/01JWNNX94TB5147QF2V2163BYQ', '{"version":1,"activeAt":1748779312612,"machine":{"status":"active","states":["order.reviewing"],"visits":[{"at":1748779312557,"step":2}]},"clock":{"at":1748779312287,"lateSteps":0},"timers":[]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e58393442423337573946323947334a4e4d434d4ba8736e617073686f7485a6737461747573a6616374697665a576616c7565a9726576696577696e67a7636f6e7465787483a5746f74616c05a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a672657669657783a66e756d62657202a3737263a6726576696577a8736e617073686f7485a6737461747573a6616374697665a576616c7565a46f70656ea7636f6e7465787481a9617070726f7665727391a3616461ac686973746f727956616c756580a86368696c6472656e80a86d616368696e65739286a66e756d62657200a673746174657391af6f726465722e726576696577696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a6726576696577a57374617465af6f726465722e726576696577696e67a77375626a656374a672657669657786a66e756d62657202a673746174657391ab7265766965772e6f70656eab7374617465486173686573b47958724f5449207635526c746e204c504a486758aa656e7472794f726465729100a661667465727390a7696e766f6b657390a674696d65727390ab696e766f636174696f6e7390aa6c6173744e756d62657202a573746570739486a66e756d62657201a26174cb427972b5ea550000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5ea5ad000a56163746f7200a56576656e74a6524556494557ab7472616e736974696f6e739183a26f6ea6524556494557a6736f75726365aa6f726465722e6f70656ea77461726765747391af6f726465722e726576696577696e67a576616c7565a9726576696577696e6786a66e756d62657203a26174cb427972b5ea5df000a56163746f7200a56576656e74a7415050524f5645ab7472616e736974696f6e739183a26f6ea7415050524f5645a6736f75726365af6f726465722e726576696577696e67a77461726765747390a576616c7565a9726576696577696e6786a66e756d62657204a26174cb427972b5ea5df000a56163746f7202a56576656e74a7415050524f5645ab7472616e736974696f6e739183a26f6ea7415050524f5645a6736f75726365ab7265766965772e6f70656ea77461726765747390a576616c7565a46f70656ea7656d697474656490a9656d6974436f756e7400'),
	(1748779322295, 8, 'albums', 'album', 'daily', 'albums/01JWNNXJS83Y3AKVGAF0YK6Y0H', '{"version":0,"timers":[{"name":"snapshot","id":"albums/01JWNNXJW58R18NHWRJF5DSNGC","dueAt":1748865722159,"message":"add","everyMs":86400000}],"activeAt":0}', NULL, '\x'),
	(1748779322295, 8, 'albums', 'album', 'erased', 'albums/01JWNNXJRJ28G49DE51DDPWBP3', '{"version":1,"activeAt":1748779322253,"timers":[]}', '["private"]', NULL),
	(1748779322347, 8, 'albums', 'album', 'large', 'albums/01JWNNXJQP0RRX5JFJDPRD99MX', '{"version":1,"activeAt":1748779322284,"timers":[]}', NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3234356164346539373061656465353065346631626663362f76616c7565732f653036363266613631303166313662326363396138303235222c226279746573223a313130342c22736861323536223a22494165452f5057776b477a6c6c7a437348783633314a79597365652f596d44744b72744267326e6a496e553d222c22666f726d223a2274657874227d');
INSERT INTO holdfast.event VALUES
	(1, 1748779300705, 9, 'created', 'k', NULL, '\x82a56f7264657201a26174d40231', NULL),
	(2, 1748779300705, 9, 'created', 'k', NULL, '\x82a56f7264657202a26174d40232', NULL),
	(3, 1748779300705, 9, 'created', 'k', NULL, '\x82a56f7264657203a26174d40233', NULL),
	(1, 1748779300401, 2, 'dlq', 'default/01JWNNWX2E4YASB7SSTTX5ZQTZ', '{"id":"default/01JWNNWX2E4YASB7SSTTX5ZQTZ","lane":"default","type":"order","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779300401}', NULL, NULL),
	(1, 1748779300355, 3, 'completed', 'default/01JWNNWX2MCF15QEX7GM4VP5GK', '{"id":"default/01JWNNWX2MCF15QEX7GM4VP5GK","lane":"default","type":"part","state":"completed","attempt":1,"at":1748779300355}', NULL, NULL),
	(1, 1748779300244, 4, 'dlq', 'default/01JWNNWX2P0KEWMG2QZKRC63WZ', '{"id":"default/01JWNNWX2P0KEWMG2QZKRC63WZ","lane":"default","type":"part","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779300244}', NULL, NULL),
	(1, 1748779300428, 7, 'cancelled', 'default/01JWNNWX3XB0ZSP51WG3652TSQ', '{"id":"default/01JWNNWX3XB0ZSP51WG3652TSQ","lane":"default","type":"join","state":"cancelled","attempt":0,"at":1748779300428}', NULL, NULL),
	(1, 1748779308000, 10, 'created', NULL, '1', NULL, NULL),
	(2, 1748779308009, 10, 'created', NULL, '2', NULL, NULL),
	(3, 1748779308012, 10, 'created', NULL, '3', NULL, NULL),
	(1, 1748779321893, 11, 'uploaded', NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3234356164346539373061656465353065346631626663362f76616c7565732f653063323738323136323963626135643734333365303861222c226279746573223a313130322c22736861323536223a226f532b792f345a74464a6273342f6f556b6a56373672546a4a474d55646764527a6d694d664a30376e45303d222c22666f726d223a2274657874227d', NULL);
INSERT INTO holdfast.event_waiting OVERRIDING SYSTEM VALUE VALUES
	(5, 1748779310037, 10, 'created', NULL, '4', NULL, NULL);
INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE VALUES
	(1, 1748779295752, 1748779295752, 1748779295752, 0, NULL, NULL, NULL, NULL, NULL, 1, 0, 0, 7, 0, 3, false, false, false, 'acts/01JWNNWRZA12ATR2N4FN5VD55Y', 'acts', 'queued', 'act', NULL, NULL, 'completed', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"in another namespace"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(31, 1748779296792, 1748779296792, 1748779296792, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNWT0NCB067KD8F4WYB48F', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, '"plain text"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(33, 1748779296811, 1748779296811, 1748779296811, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNWT1A99GD9KW56QJHVC8S', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(34, 1748779296815, 1748779296815, 1748779296815, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNWT1E1EW6NPG1J6NPK28G', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(35, 1748779296818, 1748779296818, 1748779296818, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNWT1G6YQ3D8HW205233V0', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, '\xc70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(36, 1748779296820, 1748779296820, 1748779296820, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNWT1K54TMRS7Q9SZB1XBT', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(37, 1748779296824, 1748779296824, 1748779296824, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNWT1Q0SEY6SZ8SSCAE37E', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, '\xd604007f80ff', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(38, 1748779296826, 1748779296826, 1748779296826, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNWT1S83E6PHFAFZ1TXBAW', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(39, 1748779296828, 1748779296828, 1748779296828, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNWT1V6FVJB521EC7B67QH', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(40, 1748779296835, 1748779296835, 1748779296835, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNWT224Y1FE2AT4AQ8TKE7', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(41, 1748779296840, 1748779296840, 1748779296840, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNWT255TNG7X7MNZ893DYC', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, '"before\u0000after"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(42, 1748779296843, 1748779296843, 1748779296843, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNWT2A134Z4AJ0738RFNCW', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, '"half \ud83d a pair"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(288, 1748779335416, 1748779335416, 1748779335416, 0, NULL, NULL, NULL, NULL, NULL, 13, 0, 0, 7, 0, 3, false, false, false, 'page/01JWNNXZMVSC8MWKPNZ9CDH000', 'page', 'queued', 'page', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"book/01JWNNXZAV9820DKH87RG512S0"}}', NULL, '"a"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(289, 1748779335416, 1748779335416, 1748779335416, 0, NULL, NULL, NULL, NULL, NULL, 13, 0, 0, 7, 0, 3, false, false, false, 'page/01JWNNXZMVSC8MWKPNZ9CDH001', 'page', 'queued', 'page', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"book/01JWNNXZAV9820DKH87RG512S0"}}', NULL, '"b"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(55, 1748779296973, 1748779296973, 1748779296973, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNWT5W75EEDMWFX4WCNDBS', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'a', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(59, 1748779297038, 1748779298358, 1748779297038, 1748779298358392, NULL, NULL, NULL, 1748779328358, 1748779298358, 2, 0, 1, 7, 0, 3, false, false, false, 'lost/01JWNNWT8CDY2YPVR3XT291D5Z', 'lost', 'running', 'act', '1748779298358392:dead-worker:30109db492fb30896da446ca.0', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779298501,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779298358392}]'),
	(60, 1748779297041, 1748779298358, 1748779297041, 1748779298358392, NULL, NULL, NULL, 1748779328358, 1748779298358, 2, 0, 1, 1, 0, 3, true, false, false, 'lost/01JWNNWT8GF5T7XM22WZESR07N', 'lost', 'running', 'act', '1748779298358392:dead-worker:30109db492fb30896da446ca.1', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779298511,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779298358392}]'),
	(61, 1748779297043, 1748779298358, 1748779297043, 1748779298358392, NULL, NULL, NULL, 1748779328358, 1748779298358, 2, 0, 1, 7, 0, 3, false, true, false, 'lost/01JWNNWT8J7X4ZVP1A63NSD1MT', 'lost', 'running', 'act', '1748779298358392:dead-worker:30109db492fb30896da446ca.2', 'dead-worker', NULL, NULL, NULL, NULL, '{"is":"to be cancelled"}', NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779298513,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779298358392}]'),
	(30, 1748779296788, 1748779296788, 1748779296788, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNWT0FBR65Y8VYS07S0Z7F', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(32, 1748779296802, 1748779296802, 1748779296802, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNWT102WG13RKXFXQCTQP4', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, '""', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(52, 1748779296885, 1748779296885, 1748779296885, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'paused/01JWNNWT3KBAXH4KSAFDPNXECZ', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(53, 1748779296891, 1748779296891, 1748779296891, 0, NULL, NULL, NULL, NULL, NULL, 2, 1, 0, 7, 0, 3, false, false, false, 'paused/01JWNNWT3T0E4HXGKRS3M7YCDB', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(57, 1748779297022, 1748779297022, 1748779297022, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNWT7QFR2GR5RPG0P14BPS', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(22, 1748779296024, 1748779296378, 1748782896378, 1748779296352624, NULL, NULL, NULL, NULL, 1748779296352, 2, 0, 1, 4, 0, 3, true, false, true, 'acts/01JWNNWS8PDH9806D8MC16P5GA', 'acts', 'retry_wait', 'act', '1748779296352624:first-worker:f8e3da4dad8214aa4d6db941.3', 'first-worker', NULL, NULL, NULL, '{"kind":"exponential","attempts":4,"baseMs":5000,"capMs":60000,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}', '{"do":"later"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(43, 1748779296847, 1748779296847, 1748779296847, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNWT2EE394Y5XBNYEZKSGK', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(44, 1748779296851, 1748779296851, 1748779296851, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNWT2J0QFC0VYYSGHKX39Y', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(45, 1748779296854, 1748779296854, 1748779296854, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNWT2N4MF8Z4HCZ8QTYPK9', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(46, 1748779296857, 1748779296857, 1748779296857, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNWT2R60QZ21MAYSM4R37R', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(47, 1748779296863, 1748779296863, 1748779296863, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNNWT2W4G0J3W2WF7EDPZJ5', 'acts-left', 'queued', 'act', NULL, NULL, 'queued', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(48, 1748779296875, 1748779296875, 1748779296875, 0, 32472144000000, 60000, 86400000, NULL, NULL, 2, -5, 0, 3, 0, 2, true, false, false, 'acts-left/01JWNNWT32DPCRADS90705BEK9', 'acts-left', 'queued', 'act', NULL, NULL, NULL, 'trace-2', NULL, '{"kind":"fixed","attempts":3,"baseMs":2000,"capMs":2000,"jitter":0}', '{"nested":{"list":[1,"two",null]}}', NULL, '{"do":"work"}', NULL, NULL, NULL, 'tenant', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(49, 1748779296878, 1748779296878, 1748779296878, 0, NULL, NULL, NULL, NULL, NULL, 2, 7, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNNWT3CAHJ0YGFB61NXEVXB', 'acts-left', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(50, 1748779296880, 1748779296880, 1748782896880, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNNWT3F79X5ZS5B0W5S1N6D', 'later', 'scheduled', 'act', NULL, NULL, 'delayed', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(51, 1748779296882, 1748779296882, 32472144000000, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNNWT3H5F4SXB4GK79K70PB', 'later', 'scheduled', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(58, 1748779297030, 1748779297030, 1748779297030, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNWT816G4T7XD2HD4R9PV7', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'c', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(54, 1748779296949, 1748779298438, 1748779296949, 1748779298438124, NULL, NULL, NULL, 1748779328438, 1748779298438, 2, 0, 1, 7, 0, 3, false, false, false, 'limited/01JWNNWT4S3XM7Z9JZQA0QGCK2', 'limited', 'running', 'act', '1748779298438124:dead-worker:30109db492fb30896da446ca.3', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'a', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779298513,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779298438124}]'),
	(56, 1748779296998, 1748779298440, 1748779296998, 1748779298440292, NULL, NULL, NULL, 1748779328440, 1748779298440, 2, 0, 1, 7, 0, 3, false, false, false, 'limited/01JWNNWT6P3RBNN8MZ0YAQC25N', 'limited', 'running', 'act', '1748779298440292:dead-worker:30109db492fb30896da446ca.4', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779298516,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779298440292}]'),
	(62, 1748779299907, 1748779300420, 2064139300419, 1748779300132181, NULL, NULL, NULL, NULL, 1748779300132, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNWX1W2D6RANMEQ7M77AKZ', 'default', 'scheduled', 'order', '1748779300132181:first-worker:70ee1120e3ba53535be2bcd8.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"waiting"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["paid"]', NULL, NULL, NULL),
	(68, 1748779299929, 1748779299929, 1748779299929, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'held/01JWNNWX2S0N46C10CYFYZY044', 'held', 'queued', 'part', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"paused"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(69, 1748779299955, 1748779299955, 1748779299955, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNWX2VADP2B94QDGT6GCPY', 'default', 'waiting', 'join', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNNWX2MCF15QEX7GM4VP5GK","held/01JWNNWX2S0N46C10CYFYZY044"]}}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(64, 1748779299915, 1748779300420, 2064139300381, 1748779300132181, NULL, NULL, NULL, NULL, 1748779300132, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNWX2AFKNV0AWWNSAWC28Q', 'default', 'scheduled', 'order', '1748779300132181:first-worker:70ee1120e3ba53535be2bcd8.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"sleeping"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[]', NULL, NULL, NULL),
	(63, 1748779299912, 1748779300420, 2064139300420, 1748779300132181, NULL, NULL, NULL, NULL, 1748779300132, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNWX26732XA1BHP7Y3ASBT', 'default', 'scheduled', 'order', '1748779300132181:first-worker:70ee1120e3ba53535be2bcd8.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"signalled"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["paid"]', NULL, NULL, NULL),
	(71, 1748779300561, 1748779300561, 1748779300561, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNWXP8895RFHY7B14Y7VG2', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL, NULL, NULL),
	(73, 1748779300579, 1748779300579, 1748779300579, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNWXQ0AW41BTQ7EAVR5ACK', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL, NULL, NULL),
	(74, 1748779300583, 1748779300583, 1748779300583, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNWXQ55MYC5S9C17HS4BW4', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL, NULL, NULL, NULL),
	(75, 1748779300585, 1748779300585, 1748779300585, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNWXQ86HCHS5KBXQZCV41P', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a3"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL, NULL, NULL),
	(72, 1748779300574, 1748779300574, 1748779300574, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNWXPP0VTGNAQV68ZARY06', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL, NULL, NULL, NULL),
	(77, 1748779303516, 1748779303516, 1748779303516, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'hooks/01JWNNX0EEN8E02QYVE64A9293', 'hooks', 'queued', 'undo', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hookOf":{"id":"default/01JWNNWZZP1R9BDT5RK3RSEHB7","hook":"onDead"}}}', NULL, '{"id":"default/01JWNNWZZP1R9BDT5RK3RSEHB7","type":"booking","input":"enqueued","metadata":null,"failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"throttle","key":"default/01JWNNWZZP1R9BDT5RK3RSEHB7","forMs":86400000}', NULL, NULL),
	(81, 1748779303722, 1748779304171, 2065003304170, 1748779303788855, NULL, NULL, NULL, NULL, 1748779303788, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNX0S5EQJA97DQGXJVH316', 'default', 'scheduled', 'video', '1748779303788855:default-worker:039805681806ba3f00a3c1ca.3', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '["first","slow","last"]', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/default/01JWNNX107935881YWJA058"]', NULL, NULL, NULL),
	(82, 1748779303726, 1748779304266, 2065003304246, 1748779303788855, NULL, NULL, NULL, NULL, 1748779303788, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNX0SD2WZFYGAFDY8R79M1', 'default', 'scheduled', 'video', '1748779303788855:default-worker:039805681806ba3f00a3c1ca.4', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '["slow","never"]', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/default/01JWNNX10EXTT3K6E0F4AGF"]', NULL, NULL, NULL),
	(91, 1748779304572, 1748779304608, 1748782904608, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNX1K25SRWNE7PYRVTDMFV', 'default', 'scheduled', 'reindex', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"final"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"debounce","key":"idle","waitMs":3600000,"maxWaitMs":null,"sender":"85264858"}', NULL, NULL),
	(86, 1748779304046, 1748779304046, 1748779304046, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNX107935881YWJA058002', 'default', 'waiting', 'segment', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNX0S5EQJA97DQGXJVH316"}}', NULL, '"last"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(88, 1748779304063, 1748779304063, 1748779304063, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNX10EXTT3K6E0F4AGF001', 'default', 'waiting', 'segment', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNX0SD2WZFYGAFDY8R79M1"}}', NULL, '"never"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(92, 1748779304629, 1748779304629, 1748779304629, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNX1NE89KBD9X989D87DMH', 'default', 'queued', 'booking', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', NULL, '"failed"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(93, 1748779304650, 1748779304650, 2064139304650, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNX1P65KS39F4QPR32D40P', 'default', 'scheduled', 'booking', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', NULL, '"cancelled"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(87, 1748779304063, 1748779304277, 2064139304277, 1748779304149381, NULL, NULL, NULL, NULL, 1748779304149, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNX10EXTT3K6E0F4AGF000', 'default', 'scheduled', 'segment', '1748779304149381:default-worker:4da3765cb1a34fef3d5a3a79.1', 'default-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNX0SD2WZFYGAFDY8R79M1"}}', NULL, '"slow"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL, NULL, NULL),
	(80, 1748779303712, 1748779304117, 2064139304085, 1748779303788855, NULL, NULL, NULL, NULL, 1748779303788, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNX0RN94A174KYM35XG8HN', 'default', 'scheduled', 'reindex', '1748779303788855:default-worker:039805681806ba3f00a3c1ca.2', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"started"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', '{"kind":"debounce","key":"busy","waitMs":0,"maxWaitMs":null,"sender":"85264858"}', NULL, NULL),
	(83, 1748779303729, 1748779304117, 2064139304110, 1748779303788855, NULL, NULL, NULL, NULL, 1748779303788, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNX0SG0JT49CZBSWSRR927', 'default', 'scheduled', 'answer', '1748779303788855:default-worker:039805681806ba3f00a3c1ca.5', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"plain"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL, NULL, NULL),
	(94, 1748779304765, 1748779304765, 1748779304765, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX1STAMGZC2W0HXBACVBK', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(95, 1748779304777, 1748779304777, 1748779304777, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX1T7BJJXPBSQKB28HVKJ', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(85, 1748779304046, 1748779304341, 2064139304339, 1748779304318165, NULL, NULL, NULL, NULL, 1748779304318, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNX107935881YWJA058001', 'default', 'scheduled', 'segment', '1748779304318165:default-worker:5b27b4fc129ca2294c94bb23.0', 'default-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNX0S5EQJA97DQGXJVH316"}}', NULL, '"slow"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL, NULL, NULL),
	(89, 1748779304506, 1748779304506, 1748779304506, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNX1HE7DA39AHAC8H7HF20', 'default', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"unique"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"unique","key":"account"}', NULL, NULL),
	(90, 1748779304527, 1748779304527, 1748779304527, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNX1J2BKQDPYVM9357WNJN', 'default', 'waiting', 'reindex', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"follow-up"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"debounce","key":"busy","waitMs":0,"maxWaitMs":null,"sender":"85264858","followUpOf":"default/01JWNNX0RN94A174KYM35XG8HN"}', NULL, NULL),
	(96, 1748779304791, 1748779304791, 1748779304791, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX1TJ1B5EKR2VC1KJVCJ6', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(97, 1748779304797, 1748779304797, 1748779304797, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX1TV3MK5ZCWS5VK8PHVE', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(98, 1748779304802, 1748779304802, 1748779304802, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX1V08GWVAXD4G90W4EQQ', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(99, 1748779304806, 1748779304806, 1748779304806, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX1V4290G67E920TTC487', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(100, 1748779304813, 1748779304813, 1748779304813, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX1V79N5XAHW7M2NQHSMW', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"small"', NULL, NULL, NULL, 'small', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(101, 1748779304818, 1748779304818, 1748779304818, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX1VG294GDAX3Y2493VHB', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"small"', NULL, NULL, NULL, 'small', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(102, 1748779304822, 1748779304822, 1748779304822, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX1VN3VJZCXD7ZZF2JX59', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"paused"', NULL, NULL, NULL, 'paused', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(103, 1748779304830, 1748779304830, 1748779304830, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX1VR5FD6H9RZPV9QQ506', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"limited"', NULL, NULL, NULL, 'limited', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(104, 1748779304836, 1748779304836, 1748779304836, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX1W2AZCHBSWRP4HHT264', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"limited"', NULL, NULL, NULL, 'limited', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(106, 1748779304869, 1748779305212, 2064139305210, 1748779304926753, NULL, NULL, NULL, NULL, 1748779304926, 4, 0, 0, 7, 0, 3, false, false, true, 'secrets/01JWNNX1WJ32MB55DAXCTYDJ5R', 'secrets', 'scheduled', 'answer', '1748779304926753:secrets-worker:88382eb6d3a5c19daf3a358a.1', 'secrets-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b31f3b1596a228b903ea662a8f2bad2d4f8f3912bb5e5ce8a39e22eb7b0a3b93eb521943fd31ccb56d7ed63ea', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["go"]', NULL, NULL, NULL),
	(107, 1748779305478, 1748779305478, 1748779305478, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'secrets/01JWNNX2G16P6A863E13YVX222', 'secrets', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b315785b4ec44a84bd75effce933d42ec024cf7d9dff86aaddf2d043b5b88a07336cdde1598521a7a2ed3c311', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(108, 1748779306929, 1748779306929, 1748779306929, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'postponed/01JWNNX3X83ZJJY0Q7N3P83RN7', 'postponed', 'queued', 'unhandled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"unhandled"', NULL, NULL, NULL, 'unhandled', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(110, 1748779306959, 1748779307391, 1748779306959, 1748779307363955, NULL, NULL, NULL, NULL, 1748779307363, 5, 0, 0, 1, 0, 3, true, false, true, 'postponed/01JWNNX3YDCDCQA1RDBWPVFV03', 'postponed', 'queued', 'quick', '1748779307363955:first-worker:9ddba6c2ccc0c2729c2db568.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"rate limited"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(109, 1748779306952, 1748779307328, 1748782907328, 1748779307267520, NULL, NULL, NULL, NULL, 1748779307267, 5, 0, 0, 1, 0, 3, true, false, true, 'postponed/01JWNNX3XNEN1KP55JXKRRAGQ8', 'postponed', 'scheduled', 'quick', '1748779307267520:first-worker:d714d909f85a5e67e5664e26.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"snoozed"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(111, 1748779307459, 1748779307662, 1748782907662, 0, NULL, NULL, NULL, NULL, NULL, 5, 5, 0, 7, 0, 3, false, false, false, 'postponed/01JWNNX4E08XJ9WS5108FG87NX', 'postponed', 'scheduled', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"updated"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(156, 1748779307957, 1748779307957, 1748779307957, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNX4XAC1Y0H258GA03TRGY', 'ledger', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"second"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 2599555378, NULL, NULL, NULL, NULL, NULL, NULL),
	(152, 1748779307924, 1748779309326, 1748779307924, 1748779309326814, NULL, NULL, NULL, 1748779909681, 1748779309326, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNNX4WK02VHJBDBJWWQKF50', 'batches', 'running', 'batch', '1748779309326814:batches-worker:04270248d107a0ce92327218~b.0', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"a"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(155, 1748779307941, 1748779309404, 1748779307941, 1748779309404356, NULL, NULL, NULL, 1748779909683, 1748779309404, 5, 0, 1, 7, 0, 3, false, false, false, 'ledger/01JWNNX4WV9WWN0ZW1XVVB797G', 'ledger', 'running', 'slow', '1748779309404356:ledger-worker:9c0e9dde96dcd841f62f14be~b.0', 'ledger-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 2599555378, NULL, NULL, NULL, NULL, NULL, NULL),
	(157, 1748779307960, 1748779309375, 1748779307960, 1748779309375866, NULL, NULL, NULL, 1748779909705, 1748779309375, 5, 0, 1, 7, 0, 3, false, false, true, 'steps/01JWNNX4XP5787PHYSXQ7GR4ZN', 'steps', 'running', 'steps', '1748779309375866:steps-worker:c24c36e0e5684637777659a4~b.0', 'steps-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"isSql":true}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 2, NULL, NULL, NULL, NULL),
	(159, 1748779309858, 1748779309858, 1748779309858, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNX6S0C9R587MNGWWS5NZG', 'ledger', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"third"', NULL, NULL, NULL, NULL, true, NULL, NULL, 258, NULL, 2599555378, NULL, NULL, NULL, NULL, NULL, NULL),
	(158, 1748779309462, 1748779309462, 1748779309462, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNNX6CADAK6ZC5J5DR8H02G', 'idle', 'queued', 'quick', NULL, NULL, 'CH7ewmzdcM4QReFfZbNaMzED1CN2bwBGeSTyhrkWvEo:1TXz0KdFGkSMq6QkoeOwC5:1', NULL, NULL, NULL, NULL, NULL, '"from a step"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(116, 1748779307823, 1748779309613, 1748779307823, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4SDEG28MDCE6CCSQG05', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.4', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '4', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(117, 1748779307827, 1748779309613, 1748779307827, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4SJ4E1AFQECCHHXJGRM', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.5', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '5', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(118, 1748779307835, 1748779309613, 1748779307835, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4STDS080T79PBNR6D71', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.6', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '6', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(119, 1748779307838, 1748779309613, 1748779307838, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4SX8FKMYABMS2GNE795', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.7', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '7', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(120, 1748779307843, 1748779309613, 1748779307843, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4T2FJZE0EEW2YMGGS1C', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.8', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '8', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(121, 1748779307848, 1748779309613, 1748779307848, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4T66BWRQKZ0HW2F4SW3', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.9', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '9', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(122, 1748779307855, 1748779309613, 1748779307855, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4TECYKFGD28MADD42W5', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.10', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '10', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(123, 1748779307860, 1748779309613, 1748779307860, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4TJ3FT05TGZ5WB106ZV', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.11', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '11', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(124, 1748779307867, 1748779309613, 1748779307867, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4TT4VCWZ3ZYKV851NCY', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.12', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '12', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(125, 1748779307869, 1748779309613, 1748779307869, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4TW0GCCAT7HWT9SM1QG', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.13', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '13', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(126, 1748779307871, 1748779309613, 1748779307871, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4TZ16VHJYANK74GB023', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.14', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '14', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(127, 1748779307874, 1748779309613, 1748779307874, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4V114J70W8PDN98P93K', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.15', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '15', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(128, 1748779307876, 1748779309613, 1748779307876, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4V322Z5BJYGNE100GGZ', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.16', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '16', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(129, 1748779307878, 1748779309613, 1748779307878, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4V55MTYAV9Z9Z7HNPYX', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.17', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '17', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(130, 1748779307880, 1748779309613, 1748779307880, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4V7DJVTY7D2VXKGNR90', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.18', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '18', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(131, 1748779307882, 1748779309613, 1748779307882, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4V9DDKB8NY5MBVSC64X', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.19', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '19', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(132, 1748779307883, 1748779309613, 1748779307883, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4VAA65MWGBYZWBD1GSV', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.20', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '20', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE VALUES
	(133, 1748779307885, 1748779309613, 1748779307885, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4VC9VFQNR2EM3ZDEEFB', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.21', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '21', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(134, 1748779307886, 1748779309613, 1748779307886, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4VE53CSZV90Z180ZW5S', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.22', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '22', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(135, 1748779307888, 1748779309613, 1748779307888, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4VF9EFH27Q7F9SZR1M9', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.23', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '23', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(136, 1748779307889, 1748779309613, 1748779307889, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4VH7D6CQH7DAGBGPK0J', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.24', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '24', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(137, 1748779307891, 1748779309613, 1748779307891, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4VJ7PNCVCQMC3XJECWW', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.25', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '25', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(138, 1748779307893, 1748779309613, 1748779307893, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4VM5615DZYFHBR0QKW9', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.26', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '26', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(139, 1748779307894, 1748779309613, 1748779307894, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4VP1SJS1VJ2P6V6X1PW', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.27', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '27', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(140, 1748779307896, 1748779309613, 1748779307896, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4VQDS0SXQFA7AQ8X5NP', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.28', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '28', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(141, 1748779307898, 1748779309613, 1748779307898, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4VS8W9VMYW0Q55VYYT6', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.29', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '29', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(142, 1748779307900, 1748779309613, 1748779307900, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4VV7241B0WM42PRJRJP', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.30', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '30', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(143, 1748779307903, 1748779309613, 1748779307903, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4VY9CPAB2CW08NTMBNQ', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.31', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '31', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(144, 1748779307905, 1748779309613, 1748779307905, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4W00HV6TYYT6K8W43ZA', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.32', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '32', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(145, 1748779307906, 1748779309613, 1748779307906, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4W1A0HZWM72AEHFY1DP', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.33', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '33', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(146, 1748779307908, 1748779309613, 1748779307908, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4W33K651638M2MCJGK1', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.34', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '34', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(147, 1748779307909, 1748779309613, 1748779307909, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4W59W6ZSNX140A0BZ5B', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.35', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '35', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(148, 1748779307914, 1748779309613, 1748779307914, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4W9FRGGXS485H553DCX', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.36', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '36', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(149, 1748779307917, 1748779309613, 1748779307917, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4WC6XSP4NHB7C59CBF5', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.37', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '37', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(150, 1748779307919, 1748779309613, 1748779307919, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4WE6TJKT7Y9KMNVD0CT', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.38', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '38', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(151, 1748779307921, 1748779309613, 1748779307921, 1748779309613210, NULL, NULL, NULL, 1748779909613, 1748779309613, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNX4WGCK1FZMDH8FK1QC67', 'bulk', 'running', 'slow', '1748779309613210:bulk-worker:b09cebd085669d3c15a592c6~b.39', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '39', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(153, 1748779307927, 1748779309326, 1748779307927, 1748779309326814, NULL, NULL, NULL, 1748779909681, 1748779309326, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNNX4WPC89EC3D5QRH6TGM6', 'batches', 'running', 'batch', '1748779309326814:batches-worker:04270248d107a0ce92327218~b.1', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"b"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(154, 1748779307929, 1748779309326, 1748779307929, 1748779309326814, NULL, NULL, NULL, 1748779909681, 1748779309326, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNNX4WR0WZ62NFM4ZVVGPKF', 'batches', 'running', 'batch', '1748779309326814:batches-worker:04270248d107a0ce92327218~b.2', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"c"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(160, 1748779309871, 1748779309871, 1748779309871, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNNX6S78D2CWBDWV20VEH4P', 'idle', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"from a transaction"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(161, 1748779309881, 1748779309881, 1748779309881, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNNX6SSYYKFDZSCKVKKSPYN', 'idle', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"from SQL"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(163, 1748779311060, 1748779311325, 1748782911325, 1748779311268036, NULL, NULL, NULL, NULL, 1748779311268, 6, 0, 1, 7, 0, 3, false, false, true, 'transfers/01JWNNX7XM58KJZFFRVK3XY7B7', 'transfers', 'retry_wait', 'transfer', '1748779311268036:first-worker:ea1db7f3b66cd6896fae6626.0', 'first-worker', NULL, NULL, NULL, '{"kind":"exponential","attempts":7,"baseMs":2000,"capMs":900000,"jitter":0.2}', NULL, '{"code":"HANDLER_ERROR","message":"retry after 1h","name":"RetryAfter","retryAfterMs":3600000}', '"retrying 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'retrying', NULL),
	(164, 1748779311112, 1748779311363, 2064139311360, 1748779311268036, NULL, NULL, NULL, NULL, 1748779311268, 6, 0, 0, 7, 0, 3, false, false, true, 'transfers/01JWNNX7Z85ZPSPQ5C4SSGQD4E', 'transfers', 'scheduled', 'transfer', '1748779311268036:first-worker:ea1db7f3b66cd6896fae6626.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"suspended 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL, 'suspended', NULL),
	(167, 1748779311463, 1748779311463, 1748779311463, 0, NULL, NULL, NULL, NULL, NULL, 6, 2, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNX8B0BMJVJKKG5HDMFSM9', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"running 2"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'running', NULL),
	(168, 1748779311475, 1748779311475, 1748779311475, 0, NULL, NULL, NULL, NULL, NULL, 6, 3, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNX8BFFYJ6ND7YRY0MVZBZ', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"running 3"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'running', NULL),
	(169, 1748779311482, 1748779311482, 1748779311482, 0, NULL, NULL, NULL, NULL, NULL, 6, 2, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNX8BQDYXPR8RC349TAS55', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"retrying 2"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'retrying', NULL),
	(170, 1748779311492, 1748779311492, 1748779311492, 0, NULL, NULL, NULL, NULL, NULL, 6, 3, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNX8C1DXAETK7XG02X2DPE', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"retrying 3"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'retrying', NULL),
	(171, 1748779311499, 1748779311499, 1748779311499, 0, NULL, NULL, NULL, NULL, NULL, 6, 2, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNX8C7E0S5A1SV6HN3GM7A', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"suspended 2"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'suspended', NULL),
	(172, 1748779311505, 1748779311505, 1748779311505, 0, NULL, NULL, NULL, NULL, NULL, 6, 3, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNX8CE9773KTRQB1CSD3C0', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"suspended 3"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'suspended', NULL),
	(182, 1748779311747, 1748779311747, 1748786511735, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'accounts/01JWNNX8KM7ZWWNGHWZ9GNXWY8', 'accounts', 'scheduled', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"deposit","version":2,"timer":{"name":"interest","id":"accounts/01JWNNX8KM7ZWWNGHWZ9GNXWY8"}}}}', NULL, '2', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(184, 1748779311961, 1748779311961, 2064139311942, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'accounts/01JWNNX8T46W9THYSVST2P7V70', 'accounts', 'scheduled', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"deposit","version":2,"timer":{"name":"bonus","id":"accounts/01JWNNX8T46W9THYSVST2P7V70"}}}}', NULL, '8', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(185, 1748779312006, 1748779312006, 2064139311977, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'accounts/01JWNNX8V8A76E770R5NS0J9ZW', 'accounts', 'scheduled', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"deposit","version":2,"timer":{"name":"fee","id":"accounts/01JWNNX8V8A76E770R5NS0J9ZW"}}}}', NULL, '16', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(187, 1748779312106, 1748779312106, 1748865712096, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'sessions/01JWNNX8YY8ASK44VJZM3QWYR7', 'sessions', 'scheduled', 'session', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"abandoned","message":"$idle","version":1,"timer":{"name":"$idle","id":"sessions/01JWNNX8YY8ASK44VJZM3QWYR7"}}}}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(189, 1748779312189, 1748779312189, 1748779312189, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'accounts/01JWNNX91S3NQ33MYPG7YJQNFF', 'accounts', 'waiting', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"payer","message":"deposit","version":2}}}', NULL, '5', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account/payer', NULL),
	(201, 1748779312434, 1748779312434, 1748782912202, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'orders/01JWNNX98N6HC4YX6033E7P0BZ', 'orders', 'scheduled', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"expiring","message":"xstate.timer","version":1,"timer":{"name":"1:xstate.after.3600000.order.open","id":"orders/01JWNNX98N6HC4YX6033E7P0BZ"}}}}', NULL, '"1:xstate.after.3600000.order.open"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(166, 1748779311451, 1748779313821, 1748779311451, 1748779313821361, NULL, NULL, NULL, 1748779914107, 1748779313821, 6, 0, 1, 7, 0, 3, false, false, false, 'transfers/01JWNNX8ARD594H7XV1DFSCBT2', 'transfers', 'running', 'transfer', '1748779313821361:killed:924fd6df514b035bb1a6d5b3.0', 'killed', NULL, NULL, NULL, NULL, NULL, NULL, '"running 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'running', NULL),
	(211, 1748779312655, 1748779312655, 1748779312655, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'shipments/01JWNNX9FF37JH2BHMEX37N000', 'shipments', 'queued', 'ship', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"orders/01JWNNX9DK84MX2KSHP0A23QF0"}}', NULL, '4', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(188, 1748779312181, 1748779313821, 1748779312181, 1748779313821361, NULL, NULL, NULL, 1748779914107, 1748779313821, 6, 0, 1, 7, 0, 3, false, false, true, 'accounts/01JWNNX91J910AW5JSAHZDDA7S', 'accounts', 'running', 'account', '1748779313821361:killed:924fd6df514b035bb1a6d5b3.1', 'killed', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"payer","message":"pay","version":2}}}', NULL, '{"to":"payee","amount":30}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account/payer', NULL),
	(209, 1748779312586, 1748779312671, 2065003312671, 1748779312591627, NULL, NULL, NULL, NULL, 1748779312591, 6, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNNX9DK84MX2KSHP0A23QF0', 'orders', 'scheduled', 'order', '1748779312591627:first-worker:34ad3911cfbaa8cbbccbb088.0', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"recalled","message":"xstate.result","version":1,"task":{"name":"2:ship","id":"orders/01JWNNX9DK84MX2KSHP0A23QF0"}}}}', NULL, '{"src":"ship"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/shipments/01JWNNX9FF37JH2BHMEX37N"]', NULL, NULL, NULL),
	(214, 1748779314355, 1748779314358, 1748779314355, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'accounts/01JWNNXB5E76SD53W54A8XE7WD', 'accounts', 'queued', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"closed","message":"$delete","version":2}}}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account/closed', NULL),
	(206, 1748779312506, 1748779312506, 1748782912294, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'orders/01JWNNX9BB8QBWN242J3EMX060', 'orders', 'scheduled', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"xstate.timer","version":1,"timer":{"name":"1:xstate.after.3600000.order.open","id":"orders/01JWNNX9BB8QBWN242J3EMX060"}}}}', NULL, '"1:xstate.after.3600000.order.open"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(207, 1748779312506, 1748779312506, 2064139312236, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'orders/01JWNNX9BB8QBWN242J3EMX061', 'orders', 'scheduled', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"held","message":"xstate.timer","version":1,"timer":{"name":"2:xstate.after.315360000000.order.held","id":"orders/01JWNNX9BB8QBWN242J3EMX061"}}}}', NULL, '"2:xstate.after.315360000000.order.held"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(218, 1748779316329, 1748779316496, 2064139316496, 1748779316362472, NULL, NULL, NULL, NULL, 1748779316362, 7, 0, 0, 7, 0, 3, false, false, true, 'checkouts/01JWNNXD357HCXHTWMDW6Y80PR', 'checkouts', 'scheduled', 'checkout', '1748779316362472:first-worker:e54bf40cf24eff33cea2e95e.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL, NULL, NULL),
	(210, 1748779312641, 1748779312641, 1748779312641, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'shipments/01JWNNX9ESF1EJEEGGHSWH0000', 'shipments', 'queued', 'ship', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"orders/01JWNNX9BC6G3F4X4D6X0WSZ9B"}}', NULL, '3', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(208, 1748779312506, 1748779312666, 2065003312666, 1748779312518689, NULL, NULL, NULL, NULL, 1748779312518, 6, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNNX9BC6G3F4X4D6X0WSZ9B', 'orders', 'scheduled', 'order', '1748779312518689:first-worker:f73904b3d1fdc96212226f39.1', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"shipping","message":"xstate.result","version":1,"task":{"name":"2:ship","id":"orders/01JWNNX9BC6G3F4X4D6X0WSZ9B"}}}}', NULL, '{"src":"ship"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/shipments/01JWNNX9ESF1EJEEGGHSWH0"]', NULL, NULL, NULL),
	(213, 1748779314226, 1748779314251, 1748779314226, 1748779314251615, NULL, NULL, NULL, 1748779914251, 1748779314251, 6, 0, 1, 7, 0, 3, false, false, false, 'orders/01JWNNXAWM4ZHH5N2F0ME6E3YH', 'orders', 'running', 'order', '1748779314251615:killed:0dc5b6d2fb56a55d3bf00df1.0', 'killed', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"xstate.result","version":1,"task":{"name":"2:charge","id":"orders/01JWNNXAWM4ZHH5N2F0ME6E3YH"}}}}', NULL, '{"src":"charge"}', NULL, '{"promiseStartedAt":1748779314287}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(215, 1748779314368, 1748779314371, 1748779314368, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'orders/01JWNNXB5VCNXEXNZE18P78SYW', 'orders', 'queued', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"APPROVE","version":1,"isDeclared":true}}}', NULL, '{"by":"bob"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'order/reviewing', NULL),
	(216, 1748779314552, 1748779314552, 1748779314552, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNXBBDFPP4SBNFVATC81RX', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"committed 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'committed', NULL),
	(217, 1748779315879, 1748779316226, 2064139316259, 1748779316085451, NULL, NULL, NULL, NULL, 1748779316085, 7, 0, 0, 7, 0, 3, false, false, true, 'renders/01JWNNXCMSFQ8QDSTAXKRS9ND7', 'renders', 'scheduled', 'render', '1748779316085451:first-worker:56566572c78ac2d5fed7c444.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~callback/render/01JWNNXCMSFQ8QDSTAXKRS9ND7"]', NULL, NULL, NULL),
	(223, 1748779316899, 1748779318802, 1748779316899, 1748779318802405, NULL, NULL, NULL, 1748779918802, 1748779318802, 7, 0, 1, 3, 0, 3, true, false, true, 'long-exports/01JWNNXDMX10YZ72J5WX9G2HYA', 'long-exports', 'running', 'export', '1748779318802405:long-exports-worker:1a739d8ecb285b4e364a34d5.0', 'long-exports-worker', NULL, NULL, NULL, '{"kind":"onCrash","attempts":3,"baseMs":0,"capMs":0,"jitter":0}', NULL, NULL, '12', NULL, '{"lines":12,"run":1}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(222, 1748779316889, 1748779318461, 1748779316889, 1748779318461494, NULL, NULL, NULL, 1748779918856, 1748779318461, 7, 0, 1, 3, 0, 3, true, false, false, 'short-exports/01JWNNXDMJ3XHYE7CYXF03YH3R', 'short-exports', 'running', 'export', '1748779318461494:short-exports-worker:2b21edb5991e6b9be2c87324.0', 'short-exports-worker', NULL, NULL, NULL, '{"kind":"onCrash","attempts":3,"baseMs":0,"capMs":0,"jitter":0}', NULL, NULL, '2', NULL, '{"lines":2,"run":1}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779318528,\"level\":\"info\",\"attempt\":1,\"msg\":\"run 1\",\"fields\":{\"line\":1}}", "number": 1, "lease_epoch": 1748779318461494}, {"line": "{\"at\":1748779318537,\"level\":\"info\",\"attempt\":1,\"msg\":\"run 1\",\"fields\":{\"line\":2}}", "number": 2, "lease_epoch": 1748779318461494}]'),
	(219, 1748779316560, 1748779316615, 2064139316615, 1748779316580940, NULL, NULL, NULL, NULL, 1748779316580, 7, 0, 0, 7, 0, 3, false, false, true, 'checkouts/01JWNNXDAFE6AE8DRC306ZB936', 'checkouts', 'scheduled', 'checkout', '1748779316580940:first-worker:169761d96483bc3108cb501b.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL, NULL, NULL),
	(221, 1748779316879, 1748779318926, 1748779316879, 1748779318926052, NULL, NULL, NULL, 1748779918926, 1748779318926, 7, 0, 1, 7, 0, 3, false, false, true, 'agents/01JWNNXDMD8J27FRR6EMBR94CD', 'agents', 'running', 'agent', '1748779318926052:agents-worker:b82237525ee7aaad0c57c955.0', 'agents-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"lookup"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(220, 1748779316635, 1748779316829, 2064139316829, 1748779316653565, NULL, NULL, NULL, NULL, 1748779316653, 7, 0, 0, 7, 0, 3, false, false, true, 'agents/01JWNNXDCQ8XRWD7FR906QD39H', 'agents', 'scheduled', 'agent', '1748779316653565:first-worker:929e3ee7cca2e074379be84b.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"refund"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~approval/JVPfGCuqeOJfUcE-WxpjqaOiDNYP8asJeru-vSm8HC4"]', NULL, NULL, NULL),
	(224, 1748779319286, 1748779319286, 1748779319286, 0, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, 3, 0, 3, true, false, false, 'failures/01JWNNXFZG26W2XYDTSE4T8VGN', 'failures', 'queued', 'fail', NULL, NULL, NULL, NULL, NULL, '{"kind":"onCrash","attempts":3,"baseMs":0,"capMs":0,"jitter":0}', NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(225, 1748779319300, 1748779319300, 1748779319300, 0, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, 1, 0, 3, true, false, false, 'timeouts/01JWNNXG006A1Z9CPNCVQT134Y', 'timeouts', 'queued', 'hang', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"overrides":["timeout"]}}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(226, 1748779319308, 1748779319308, 1748779319308, 0, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, 1, 0, 3, true, false, false, 'timeouts/01JWNNXG0B20MJ2GBP804KW0BJ', 'timeouts', 'queued', 'hang', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(228, 1748779320706, 1748779321202, 2064139321192, 1748779320776295, NULL, NULL, NULL, NULL, 1748779320776, 8, 0, 0, 7, 0, 3, false, false, true, 'plain/01JWNNXHBPDS5G6K9PZXZNQ16R', 'plain', 'scheduled', 'edit', '1748779320776295:first-worker:5052acb0b14dd86f2d88ba50.1', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"label":"plain edit"}}', NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3234356164346539373061656465353065346631626663362f76616c7565732f626264376338323130653531663334616537653631396334222c226279746573223a313130322c22736861323536223a224657626377775474647472396f335751563342637273706b38364a74394f577566334b6c633171466b79673d222c22666f726d223a2274657874227d', NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3234356164346539373061656465353065346631626663362f76616c7565732f396238646266666163346635633664396436326262396163222c226279746573223a313130322c22736861323536223a22504a66752f62767867664e4d73545469776d4f434a66773071503135462f4b2f332f2f537870525948326f3d222c22666f726d223a2274657874227d', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["go"]', NULL, NULL, NULL),
	(242, 1748779322400, 1748779322525, 2065003322525, 1748779322434918, NULL, NULL, NULL, NULL, 1748779322434, 8, 0, 0, 7, 0, 3, false, false, true, 'questions/01JWNNXK0XBH1TN8VMHK1PYC7G', 'questions', 'scheduled', 'ask', '1748779322434918:first-worker:bb1e3071eb96878c6453b99d.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"gift"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/albums/01JWNNXK3RPFRWWCV3TRMK1"]', NULL, NULL, NULL),
	(230, 1748779321325, 1748779321325, 1748779321325, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'plain/01JWNNXHYSA9V88MX3SNHVXFMN', 'plain', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3234356164346539373061656465353065346631626663362f76616c7565732f663937633063383163633463633762653266303930396361222c226279746573223a313130322c22736861323536223a2276494b4258416b6e536e766e51514d745071626b687063762f33594437483172386d674a634969563856733d222c22666f726d223a2274657874227d', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(240, 1748779322301, 1748779322301, 1748865722159, 0, NULL, NULL, NULL, NULL, NULL, 8, 2147483647, 0, 10000, 0, 10000, true, false, false, 'albums/01JWNNXJW58R18NHWRJF5DSNGC', 'albums', 'scheduled', 'album', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"daily","message":"add","version":1,"timer":{"name":"snapshot","id":"albums/01JWNNXJW58R18NHWRJF5DSNGC"}}}}', NULL, '"tick"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(232, 1748779321371, 1748779321734, 2064139321733, 1748779321508542, NULL, NULL, NULL, NULL, 1748779321508, 8, 0, 0, 7, 0, 3, false, false, true, 'encrypted/01JWNNXJ0572WKN5V8XANK8YCH', 'encrypted', 'scheduled', 'edit', '1748779321508542:first-worker:a8d8cdd6ed781a67c58b8c57.1', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"label":"encrypted edit"}}', NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3234356164346539373061656465353065346631626663362f76616c7565732f336336653936646265303839353166613539323962333562222c226279746573223a313130322c22736861323536223a22537257785a4b446170696c306a4376792f417668786a44673767656963674a3273643548327177704761453d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3234356164346539373061656465353065346631626663362f76616c7565732f396666623962373066313266663833386239386165626537222c226279746573223a313130322c22736861323536223a22555756486d696d724e7534506e6a6745636b30703966526157767755726f46626239456d774668554279343d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["go"]', NULL, NULL, NULL),
	(234, 1748779321855, 1748779321855, 1748779321855, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'encrypted/01JWNNXJFQ4TM4RBTDJC4ZR86X', 'encrypted', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3234356164346539373061656465353065346631626663362f76616c7565732f353635666365653333343163666433363932626337656435222c226279746573223a313130322c22736861323536223a226c387035593973724c5a634b434e4b763930756b6c47497a5a6d6b3633696f656835774d5868366d5272673d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(236, 1748779321944, 1748779321944, 1748779321944, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNXJJHANGACXQHDM22KSP1', 'ledger', 'waiting', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"holdsSequence":true}}', NULL, '"blocked"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account', NULL),
	(241, 1748779322386, 1748779322392, 1748779322386, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'albums/01JWNNXK0DFQ4PZC97E8VHH01M', 'albums', 'queued', 'album', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"erased","message":"$erase","version":1}}}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'album/erased', NULL),
	(243, 1748779322508, 1748779322513, 1748779322508, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'albums/01JWNNXK3RPFRWWCV3TRMK1000', 'albums', 'queued', 'album', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"asked","message":"add","version":1},"invokedBy":"questions/01JWNNXK0XBH1TN8VMHK1PYC7G"}}', NULL, '"gift"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'album/asked', NULL),
	(246, 1748779325204, 1748779325791, 1748865728567, 1748779325748564, NULL, NULL, NULL, NULL, 1748779325748, 9, 0, 0, 7, 0, 3, false, false, true, 'calls/01JWNNXNRJCEQZV4N0F6ZQM689', 'calls', 'scheduled', 'call', '1748779325748564:first-worker:1fc7143af083b7b62487db62.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"second"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(245, 1748779325195, 1748779325728, 1748865728586, 1748779325617572, NULL, NULL, NULL, NULL, 1748779325617, 9, 0, 0, 7, 0, 3, false, false, true, 'calls/01JWNNXNQ4FH3WFTCXANMGC9NS', 'calls', 'scheduled', 'call', '1748779325617572:first-worker:624dacbce6ee1caf5caa2a40.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(251, 1748779326028, 1748779326333, 2064139326292, 1748779326280094, NULL, NULL, NULL, NULL, 1748779326280, 9, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNNXPJBF4N91YXAZGMDCBJ2', 'orders', 'scheduled', 'order', '1748779326280094:first-worker:1ddc428090038e63edf0e5b0.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"unsent"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~event/paid/unsent"]', NULL, NULL, NULL),
	(250, 1748779326026, 1748779326275, 2064139326243, 1748779326205969, NULL, NULL, NULL, NULL, 1748779326205, 9, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNNXPJ7FVY90X6WHTKE9DS5', 'orders', 'scheduled', 'order', '1748779326205969:first-worker:7c2913a4a93240bf9cf8f296.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"unsent"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~event/paid/unsent"]', NULL, NULL, NULL),
	(252, 1748779326252, 1748779326324, 1748779326252, 0, NULL, NULL, NULL, NULL, NULL, 9, 0, 0, 7, 0, 3, false, false, false, 'holdfast.events/01JWNNXPS01SKJ9RG8JG3RD4D0', 'holdfast.events', 'waiting', '$event-waits', NULL, NULL, '~waits/paid/unsent', NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(254, 1748779326728, 1748779326728, 1748779326728, 0, NULL, NULL, NULL, NULL, NULL, 9, 0, 0, 7, 0, 3, false, false, true, 'shipments/01JWNNXPZZFAKEYH2ET6AN1WVG', 'shipments', 'queued', 'shipment', NULL, NULL, NULL, NULL, 'shipments/01JWNNXPXS7G64RF4512WNPJM4', NULL, '{"$holdfast":{"continues":{"id":"shipments/01JWNNXPZZFAKEYH2ET6AN1WVG","firstId":"shipments/01JWNNXPXS7G64RF4512WNPJM4"}}}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL, NULL, NULL),
	(260, 1748779327876, 1748779327882, 1748779327876, 0, NULL, NULL, NULL, NULL, NULL, 9, 0, 0, 10000, 0, 3, true, false, false, 'chats/01JWNNXRBYEZXJPSCKRJRP1542', 'chats', 'queued', 'support', NULL, NULL, '["support/edited","write:5dcb4366-2ce1-4275-bf10-f04768be093d"]', NULL, NULL, '{"kind":"fixed","attempts":10000,"baseMs":2000,"capMs":2000,"jitter":0}', '{"$holdfast":{"entity":{"key":"edited","message":"write","version":1}}}', NULL, '{"turn":"5dcb4366-2ce1-4275-bf10-f04768be093d","remove":["removed"],"append":[{"id":"pending","role":"assistant","parts":[{"type":"text","text":"pending"}]}]}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'support/edited', NULL),
	(259, 1748779327802, 1748779327831, 2064139327831, 1748779327809238, NULL, NULL, NULL, NULL, 1748779327809, 9, 0, 0, 7, 0, 3, false, false, true, 'chats/01JWNNXR91CHHZJZJB1ZZEDD0S', 'chats', 'scheduled', 'support', '1748779327809238:first-worker:1694c5f3190f719952d7cb1d.0', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"approval","message":"approval","version":1,"task":{"name":"JTsfDKPgzARG11_KBUUA8fcfd69asT75Faqu4r7jbmE","id":"chats/01JWNNXR91CHHZJZJB1ZZEDD0S"}},"label":"Approval request for refund"}}', NULL, '{"id":"JTsfDKPgzARG11_KBUUA8fcfd69asT75Faqu4r7jbmE","toolName":"refund","toolCallId":"call-1","input":{"order":7},"user":"ada","timeoutMs":315360000000}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~approval/JTsfDKPgzARG11_KBUUA8fcfd69asT75Faqu4r7jbmE"]', NULL, NULL, NULL),
	(266, 1748779329978, 1748779330067, 2064227082603, 1748779330007109, NULL, NULL, NULL, NULL, 1748779330007, 10, 0, 0, 7, 0, 3, false, false, true, 'calls/01JWNNXTDP0JAA7QR30Q8TR8ZK', 'calls', 'scheduled', 'call', '1748779330007109:first-worker:2b2073a103bf484ffd80fb22.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"second"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(265, 1748779329614, 1748779329913, 2064139329613, 1748779329728343, NULL, NULL, NULL, NULL, 1748779329728, 10, 0, 0, 7, 0, 3, false, false, true, 'calls/01JWNNXT225QPEPNGA79MDZE14', 'calls', 'scheduled', 'call', '1748779329728343:first-worker:3da1bf015f2041cd7438ea16.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(267, 1748779330087, 1748779330126, 2064139329595, 1748779330098163, NULL, NULL, NULL, NULL, 1748779330098, 10, 5, 0, 7, 0, 3, false, false, true, 'calls/01JWNNXTH57C334NH2AZF5P86T', 'calls', 'scheduled', 'call', '1748779330098163:first-worker:97a6c7e4209fb80ea1c88c88.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"urgent"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(273, 1748779330673, 1748779330673, 1748779330673, 0, NULL, NULL, NULL, NULL, NULL, 10, 0, 0, 7, 0, 3, false, false, false, 'repairs/01JWNNXV3C70VV43J70AHE6JFC', 'repairs', 'queued', 'task', NULL, NULL, NULL, NULL, 'repairs/01JWNNXTNVFTSSZZDCCCXQFDQC', NULL, NULL, NULL, '"replayed"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(274, 1748779330724, 1748779330724, 1748779330724, 0, NULL, NULL, NULL, NULL, NULL, 10, 0, 0, 7, 0, 3, false, false, false, 'repairs/01JWNNXV4Z19MN8TXFAT70MF42', 'repairs', 'queued', 'caller', NULL, NULL, NULL, NULL, 'repairs/01JWNNXTTJ5W9PSD53FSQSWEEX', NULL, NULL, NULL, '"restarted"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(276, 1748779332780, 1748779333362, 2064139333359, 1748779332907679, NULL, NULL, NULL, NULL, 1748779332907, 12, 0, 0, 7, 0, 3, false, false, true, 'backoff/01JWNNXX4W4EDM9Y5WYNEB8XDC', 'backoff', 'scheduled', 'order', '1748779332907679:first-worker:437c4e9b76acfacbce0edb30.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'false', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~backoff"]', NULL, NULL, NULL),
	(280, 1748779333931, 1748779333931, 1748779333931, 0, NULL, NULL, NULL, NULL, NULL, 12, 0, 0, 7, 0, 3, false, false, true, 'redriven/01JWNNXXXMMSDWYH7HWSB4S6D1', 'redriven', 'queued', 'order', NULL, NULL, NULL, NULL, 'redriven/01JWNNXXV44AB0HP8C8XM7QXRC', NULL, '{"$holdfast":{"continues":{"id":"redriven/01JWNNXXXMMSDWYH7HWSB4S6D1","firstId":"redriven/01JWNNXXV44AB0HP8C8XM7QXRC"}}}', NULL, 'true', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(281, 1748779334968, 1748779334968, 1748779334968, 0, NULL, NULL, NULL, NULL, NULL, 13, 0, 0, 7, 0, 3, false, false, false, 'mail/01JWNNXZ8V3PK338RH0777KN24', 'mail', 'queued', 'mail', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"v":1,"isEmpty":true}}', NULL, '{"to":"ada"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(287, 1748779335205, 1748779335205, 1748779335205, 0, NULL, NULL, NULL, NULL, NULL, 13, 0, 0, 7, 0, 3, false, false, false, 'mail/01JWNNXZGG08050S1RDCSFYG26', 'mail', 'queued', 'mail', NULL, NULL, 'ULTuhlYdxzbqFnVs8Xi9A-Stgy_Uq8MQT0BqWOuO2s0:NB4V1YKzSCukVIdk7HmPDj:1', NULL, NULL, NULL, '{"$holdfast":{"v":1}}', NULL, '{"to":"grace"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(282, 1748779334999, 1748779335367, 2064139335360, 1748779335152242, NULL, NULL, NULL, NULL, 1748779335152, 13, 0, 0, 7, 0, 3, false, false, true, 'signup/01JWNNXZ9Y92FZEXXWZHQWE1PD', 'signup', 'scheduled', 'signup', '1748779335152242:first-worker:ad68357a13b671c14ff34544.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"grace"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["confirmed"]', NULL, NULL, NULL),
	(290, 1748779335446, 1748779335446, 1748779335446, 0, NULL, NULL, NULL, NULL, NULL, 13, 0, 0, 7, 0, 3, false, false, false, 'page/01JWNNXZN737GCFRM0NQPTT000', 'page', 'queued', 'page', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"reordered/01JWNNXZB0EP6YAV69GZWJH7KT"}}', NULL, '"a"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(291, 1748779335446, 1748779335446, 1748779335446, 0, NULL, NULL, NULL, NULL, NULL, 13, 0, 0, 7, 0, 3, false, false, false, 'page/01JWNNXZN737GCFRM0NQPTT001', 'page', 'queued', 'page', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"reordered/01JWNNXZB0EP6YAV69GZWJH7KT"}}', NULL, '"b"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(283, 1748779335006, 1748779335467, 2065003335467, 1748779335152242, NULL, NULL, NULL, NULL, 1748779335152, 13, 0, 0, 7, 0, 3, false, false, true, 'book/01JWNNXZAV9820DKH87RG512S0', 'book', 'scheduled', 'book', '1748779335152242:first-worker:ad68357a13b671c14ff34544.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/page/01JWNNXZMVSC8MWKPNZ9CDH"]', NULL, NULL, NULL),
	(284, 1748779335009, 1748779335473, 2065003335473, 1748779335152242, NULL, NULL, NULL, NULL, 1748779335152, 13, 0, 0, 7, 0, 3, false, false, true, 'reordered/01JWNNXZB0EP6YAV69GZWJH7KT', 'reordered', 'scheduled', 'book', '1748779335152242:first-worker:ad68357a13b671c14ff34544.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/page/01JWNNXZN737GCFRM0NQPTT"]', NULL, NULL, NULL),
	(292, 1748779335706, 1748779335706, 1748779335706, 0, NULL, NULL, NULL, NULL, NULL, 13, 0, 0, 7, 0, 3, false, false, true, 'order/01JWNNXZRRTAZFG27B681EBQ6E', 'order', 'queued', 'order', NULL, NULL, NULL, NULL, 'order/01JWNNXZB6C6DNNS60FCA0A4BK', NULL, '{"$holdfast":{"continues":{"id":"order/01JWNNXZRRTAZFG27B681EBQ6E","firstId":"order/01JWNNXZB6C6DNNS60FCA0A4BK"}}}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.job_chunk VALUES
	(83, 2, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a32327d0a22706c61696e220a2167614a68644e51434d413d3d'),
	(83, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a32322c22736861706573223a5b226c4659447150222c22506130516d44225d2c22726573756d654174223a7b22636865636b706f696e74223a312c2270656e64696e67223a5b22676f225d2c22736b6970706564223a5b5d7d2c2276616c7565436f756e74223a327d'),
	(106, 2, false, '\xc10201026b31f7775ec898e36ddd8b45081303b35ad06a6eafb1dc9ee73b877c72a4e8de34741646cab5390d8878496f16043c9c18b334f6e7e84a069bd7b2e4b0881fa89bf591e928898f161fd9c4c5d566668ec81778b148fc023aac'),
	(106, 3, false, '\xc10201026b3142c3785d3f5a1b031b035cee30293b09e23cb9814d667ead9de191e6ebfbd56d85e580820101dd3b08e22234c45cc046f04afe3dea0bf8b3e3cff4b5bab78c8c0ed08b5b11fe4449e6ab5dba4452db591364d2d85c4e8a3c54220811d515a7987692f84503203d1c551153f665ed1636b6d754df0fd50bc79ea601021c48af1dd988cf751ba30b24c2d501183e593b8cd8a9d96e4466298ac922052c2b3299dc'),
	(220, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3136372c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b226d6f64656c3a30646439653062313539225d7d0a7b2274797065223a2273746172742d73746570227d0a7b2274797065223a22746f6f6c2d696e7075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22746f6f6c4e616d65223a22726566756e64222c22696e707574223a7b226f72646572223a377d7d0a7b2274797065223a2266696e6973682d73746570222c2266696e697368526561736f6e223a22746f6f6c2d63616c6c73227d'),
	(220, 4, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330342c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b22746f6f6c3a726566756e643a63616c6c2d313a72657175657374225d7d0a7b2274797065223a22746f6f6c2d617070726f76616c2d72657175657374222c22617070726f76616c4964223a224a56506647437571654f4a665563452d5778706a71614f69444e59503861734a6572752d76536d38484334222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22616c6f6e6773696465223a5b2263616c6c2d31225d7d'),
	(220, 5, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330342c22737465707346726f6d223a302c22736861706573223a5b5d2c22726573756d654174223a7b22636865636b706f696e74223a322c2270656e64696e67223a5b22746f6f6c3a726566756e643a63616c6c2d313a617070726f76616c225d2c22736b6970706564223a5b5d7d2c2276616c7565436f756e74223a307d'),
	(221, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3136372c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b226d6f64656c3a66353064383364343661225d7d0a7b2274797065223a2273746172742d73746570227d0a7b2274797065223a22746f6f6c2d696e7075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22746f6f6c4e616d65223a226c6f6f6b7570222c22696e707574223a7b226f72646572223a377d7d0a7b2274797065223a2266696e6973682d73746570222c2266696e697368526561736f6e223a22746f6f6c2d63616c6c73227d'),
	(221, 4, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3234322c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b22746f6f6c3a6c6f6f6b75703a63616c6c2d31225d7d0a7b2274797065223a22746f6f6c2d6f75747075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c226f7574707574223a226c6f6f6b75702037227d'),
	(221, 7, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3334352c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b226d6f64656c3a33373036396638363266225d7d0a7b2274797065223a2273746172742d73746570227d0a7b2274797065223a22746578742d7374617274222c226964223a2230227d0a7b2274797065223a22746578742d64656c7461222c226964223a2230222c2264656c7461223a22526573756c743a20227d'),
	(228, 1, false, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3234356164346539373061656465353065346631626663362f76616c7565732f653331303636373538373238653962346561643433316430222c226279746573223a313133342c22736861323536223a224b46755242474658313138474f6d366e666f68766d2f662f64352b61434d4c337a7356366b332b39676d553d222c22666f726d223a2274657874227d'),
	(228, 2, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a313130332c22736861706573223a5b2239356d55397a225d2c22726573756d654174223a7b22636865636b706f696e74223a312c2270656e64696e67223a5b22676f225d2c22736b6970706564223a5b5d7d2c2276616c7565436f756e74223a317d'),
	(232, 1, false, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3234356164346539373061656465353065346631626663362f76616c7565732f383233663932643538366637656163303033323137333136222c226279746573223a313133342c22736861323536223a22744561776739643870427173345a2b59714e775243475a4b524a56306f696f6c2b634e56516c48612b31413d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d'),
	(232, 2, false, '\xc10201026b315a05bec77c817bdeb96761b6f2d8fb8a4f4c2c3171f7d94f1f53889fe380f38705bdc3fcaf7997e7ebfc00c483e1c6fc232da01c60bafce39c5705457a98cd4f5bb06ca781607ccd913daa0fa8fb7b6bb258374e97ed9b8dc642519b4511005a4f9988e7b220c0bc885bae0a2d3b43a5eb0278c2215c785a715b996bae7f7beec8325a25c433b4353a954ebe8253f34999c14c322fb3e64e62'),
	(258, 2, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3137342c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b227e636861742d70726576696577225d7d0a7b227e636861742d70726576696577223a7b2274797065223a2272756e2d7374617274222c2266726f6d223a225271565278796c476448664a77335455747a344a642d574e47696a7732534b56576d757963656f576b754d227d7d0a7b227e636861742d70726576696577223a7b2274797065223a227374617274222c226d6573736167654964223a2263686174732f30314a574e4e58514b34425859354e335a473939595841574534227d7d'),
	(258, 4, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3334362c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b227e636861742d70726576696577225d7d0a7b227e636861742d70726576696577223a7b2274797065223a2273746172742d73746570227d7d0a7b227e636861742d70726576696577223a7b2274797065223a22746f6f6c2d696e7075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22746f6f6c4e616d65223a22726566756e64222c22696e707574223a7b226f72646572223a377d2c226973536572766572546f6f6c223a747275657d7d'),
	(258, 8, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3736332c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b227e636861742d70726576696577225d7d0a7b227e636861742d70726576696577223a7b2274797065223a227365727665722d72657175657374222c22746f6f6c43616c6c4964223a2263616c6c2d31222c227472616e7369656e74223a747275657d7d0a7b227e636861742d70726576696577223a7b2274797065223a2266696e6973682d73746570227d7d0a7b227e636861742d70726576696577223a7b2274797065223a2266696e697368222c2266696e697368526561736f6e223a22746f6f6c2d63616c6c73227d7d0a7b227e636861742d70726576696577223a7b2274797065223a2272756e2d656e64222c2266726f6d223a225271565278796c476448664a77335455747a344a642d574e47696a7732534b56576d757963656f576b754d222c2276657273696f6e223a227a41596d474779395a69514334614d6964486c6d58523649342d6f77546f453838707778746a67726a4241222c2261776169746564223a5b7b226d6573736167654964223a2263686174732f30314a574e4e58514b34425859354e335a473939595841574534222c22746f6f6c43616c6c4964223a2263616c6c2d31227d5d7d7d'),
	(262, 1, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a31337d0a226c69766520666972737422'),
	(261, 1, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a31327d0a226c697665206c61737422'),
	(263, 1, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330387d0a226c69766520636f6d706c657465642e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e22'),
	(264, 1, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330387d0a226c697665206661696c65642e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e22');
INSERT INTO holdfast.job_emitter VALUES
	(83, 1748782904113, 4, 'default/01JWNNX0SG0JT49CZBSWSRR927'),
	(106, 1748782905163, 4, 'secrets/01JWNNX1WJ32MB55DAXCTYDJ5R'),
	(220, 1748782916752, 7, 'agents/01JWNNXDCQ8XRWD7FR906QD39H'),
	(221, 1748782919033, 7, 'agents/01JWNNXDMD8J27FRR6EMBR94CD'),
	(228, 1748782921201, 8, 'plain/01JWNNXHBPDS5G6K9PZXZNQ16R'),
	(232, 1748782921728, 8, 'encrypted/01JWNNXJ0572WKN5V8XANK8YCH'),
	(258, 1748782927275, 9, 'chats/01JWNNXQK4BXY5N3ZG99YXAWE4'),
	(262, 1748782928015, 9, 'ranked/01JWNNXRE57C8P86JQTH4QECNJ'),
	(261, 1748782928221, 9, 'ranked/01JWNNXRE0CQQPM5QV117B58CW'),
	(263, 1748782928400, 9, 'records/01JWNNXRRF1044J6QRF3B7FNWD'),
	(264, 1748782928441, 9, 'records/01JWNNXRS01APTP72AZZGMN21F');
INSERT INTO holdfast.job_log VALUES
	(223, 1748779318802405, 1, '{"at":1748779318806,"level":"info","attempt":1,"msg":"run 1","fields":{"line":1}}'),
	(223, 1748779318802405, 2, '{"at":1748779318807,"level":"info","attempt":1,"msg":"run 1","fields":{"line":2}}'),
	(223, 1748779318802405, 3, '{"at":1748779318807,"level":"info","attempt":1,"msg":"run 1","fields":{"line":3}}'),
	(223, 1748779318802405, 4, '{"at":1748779318807,"level":"info","attempt":1,"msg":"run 1","fields":{"line":4}}'),
	(223, 1748779318802405, 5, '{"at":1748779318807,"level":"info","attempt":1,"msg":"run 1","fields":{"line":5}}'),
	(223, 1748779318802405, 6, '{"at":1748779318807,"level":"info","attempt":1,"msg":"run 1","fields":{"line":6}}'),
	(223, 1748779318802405, 7, '{"at":1748779318807,"level":"info","attempt":1,"msg":"run 1","fields":{"line":7}}'),
	(223, 1748779318802405, 8, '{"at":1748779318807,"level":"info","attempt":1,"msg":"run 1","fields":{"line":8}}'),
	(223, 1748779318802405, 9, '{"at":1748779318808,"level":"info","attempt":1,"msg":"run 1","fields":{"line":9}}'),
	(223, 1748779318802405, 10, '{"at":1748779318808,"level":"info","attempt":1,"msg":"run 1","fields":{"line":10}}'),
	(223, 1748779318802405, 11, '{"at":1748779318808,"level":"info","attempt":1,"msg":"run 1","fields":{"line":11}}'),
	(223, 1748779318802405, 12, '{"at":1748779318808,"level":"info","attempt":1,"msg":"run 1","fields":{"line":12}}');
INSERT INTO holdfast.job_signal VALUES
	(63, 1748779300550, 1, '=note-1', 'note', '\x81a26174d40230'),
	(106, 1748779305471, 1, ':01JWNNX2F9CG8C57HVNC51JDDD', 'note', '\xc10201026b31f672ef6d335154ebb2a0e80f3e23c1cbf0310ee4ac417d303d2033ad5a185baff151d3275bad3181a0a2'),
	(157, 1748779307973, 1, ':01JWNNX4XS0GXSGXY474JY6KFC', NULL, NULL),
	(157, 1748779309838, 2, ':01JWNNX6QZ0CHRGSASRHYC65NB', 'no', '"too late"'),
	(228, 1748779321302, 1, ':01JWNNXHXYFVX2BSEH4QEG9V8Y', 'note', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3234356164346539373061656465353065346631626663362f76616c7565732f636536613836633833353839666435303263373934336164222c226279746573223a313130322c22736861323536223a22613553595a52504d4261504165672f6c7478714e307a58656253387859484654425a7a37376c576b5351633d222c22666f726d223a2274657874227d'),
	(232, 1748779321844, 1, ':01JWNNXJF8DTD1S8SAHBMHE37N', 'note', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3234356164346539373061656465353065346631626663362f76616c7565732f386330393863376631366662376436666163646338333161222c226279746573223a313130322c22736861323536223a22354e7a616f704577764f53554242754c4567662f33354c6175624b457049426153476a6c5a6c64504e7a553d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d'),
	(254, 1748779326740, 1, ':inherited 1', 'address', '"Main Street"');
INSERT INTO holdfast.job_step VALUES
	(62, 1748779300237, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":8,"leaseEpoch":1748779300132181}', '{"name":"charge","input":"waiting"}'),
	(63, 1748779300237, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":7,"leaseEpoch":1748779300132181}', '{"name":"charge","input":"signalled"}'),
	(64, 1748779300237, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":7,"leaseEpoch":1748779300132181}', '{"name":"charge","input":"sleeping"}'),
	(62, 1748779300419, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779300132181}', '\x'),
	(63, 1748779300419, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779300132181}', '\x'),
	(64, 1748779300419, 2, '{"name":"cool down","kind":"sleep","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779300132181}', '\x'),
	(83, 1748779303863, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":5,"leaseEpoch":1748779303788855}', '"plain"'),
	(81, 1748779303989, 1, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNX107935881YWJA058","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":3,"startedAt":1748779303943},"leaseEpoch":1748779303788855}', '\x'),
	(81, 1748779303989, 2, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNX107935881YWJA058","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":3,"startedAt":1748779303943},"lost":false,"holdsInputs":true,"leaseEpoch":1748779303788855}', '["3l8sv0wQ","-xiq2YIt","rqQX19p3"]'),
	(82, 1748779303989, 1, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNX10EXTT3K6E0F4AGF","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":2,"startedAt":1748779303950},"leaseEpoch":1748779303788855}', '\x'),
	(82, 1748779303989, 2, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNX10EXTT3K6E0F4AGF","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":2,"startedAt":1748779303950},"lost":false,"holdsInputs":true,"leaseEpoch":1748779303788855}', '["-xiq2YIt","SMTujxc5"]'),
	(81, 1748779304079, 3, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNX107935881YWJA058","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":3,"startedAt":1748779303943},"isEnqueued":true,"leaseEpoch":1748779303788855}', '"NclDlWwrmHfg"'),
	(80, 1748779304110, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779303788855}', '\x'),
	(83, 1748779304110, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779303788855}', '\x'),
	(82, 1748779304142, 3, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNX10EXTT3K6E0F4AGF","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":2,"startedAt":1748779303950},"isEnqueued":true,"leaseEpoch":1748779303788855}', '"u-4AFQX65mbi"'),
	(87, 1748779304276, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779304149381}', '\x'),
	(85, 1748779304341, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779304318165}', '\x'),
	(106, 1748779305005, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779304926753}', '\xc10201026b31091b2c4efd742cd51ea057b3f021d180f845eb01436448c21c409a075a7bc6dbf03982539d91f2e081a6b5'),
	(106, 1748779305204, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779304926753}', '\x'),
	(157, 1748779309481, 1, '{"name":"notify","kind":"step","outcome":"done","durationMs":28,"leaseEpoch":1748779309375866}', '{"id":"idle/01JWNNX6CADAK6ZC5J5DR8H02G","deduplicated":false}'),
	(157, 1748779309520, 2, '{"name":"book","kind":"transaction","outcome":"done","durationMs":19,"leaseEpoch":1748779309375866}', '"booked"'),
	(157, 1748779309549, 3, '{"name":"no","kind":"signal","outcome":"open","durationMs":null,"spanMs":3600000,"leaseEpoch":1748779309375866}', '\x'),
	(157, 1748779309549, 4, '{"name":"yes","kind":"signal","outcome":"open","durationMs":null,"spanMs":3600000,"leaseEpoch":1748779309375866}', '\x'),
	(157, 1748779309549, 5, '{"name":"yes","kind":"signal","outcome":"done","durationMs":2,"leaseEpoch":1748779309375866}', '"approved"'),
	(157, 1748779309564, 6, '{"name":"no","kind":"signal","outcome":"open","durationMs":null,"lost":true,"leaseEpoch":1748779309375866}', '\x'),
	(164, 1748779311362, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779311268036}', '\x'),
	(208, 1748779312617, 1, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNNX9ESF1EJEEGGHSWH0","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779312601},"leaseEpoch":1748779312518689}', '\x'),
	(209, 1748779312637, 1, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNNX9FF37JH2BHMEX37N","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779312623},"leaseEpoch":1748779312591627}', '\x'),
	(208, 1748779312651, 2, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNNX9ESF1EJEEGGHSWH0","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779312601},"isEnqueued":true,"leaseEpoch":1748779312518689}', '"AwrXvWzLP5dT"'),
	(209, 1748779312660, 2, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNNX9FF37JH2BHMEX37N","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779312623},"isEnqueued":true,"leaseEpoch":1748779312591627}', '"mW3mEqVO3Tds"'),
	(188, 1748779314099, 1, '{"name":"authorize","kind":"step","outcome":"done","durationMs":64,"leaseEpoch":1748779313821361}', '"authorize"'),
	(217, 1748779316193, 1, '{"name":"~callback/render","kind":"step","outcome":"done","durationMs":0,"callback":{"signal":"~callback/render/01JWNNXCMSFQ8QDSTAXKRS9ND7","until":2064139316225},"leaseEpoch":1748779316085451}', '{"url":"https://example.com/callbacks/WyJyZW5kZXJzLzAxSldOTlhDTVNGUThRRFNUQVhLUlM5TkQ3IiwicmVuZGVyIiwyMDY0MTM5MzE2MjI1XQe153af56d1f3d399cfb8ec82c625a9f6","signal":"~callback/render/01JWNNXCMSFQ8QDSTAXKRS9ND7","until":2064139316225}'),
	(217, 1748779316205, 2, '{"name":"submit","kind":"step","outcome":"done","durationMs":2,"leaseEpoch":1748779316085451}', '"https://example.com/callbacks/WyJyZW5kZXJzLzAxSldOTlhDTVNGUThRRFNUQVhLUlM5TkQ3IiwicmVuZGVyIiwyMDY0MTM5MzE2MjI1XQe153af56d1f3d399cfb8ec82c625a9f6"'),
	(217, 1748779316224, 3, '{"name":"render","kind":"signal","outcome":"open","durationMs":null,"until":2064139316225,"signal":"~callback/render/01JWNNXCMSFQ8QDSTAXKRS9ND7","leaseEpoch":1748779316085451}', '\x'),
	(218, 1748779316415, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779316362472}', '"charge"'),
	(218, 1748779316494, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779316362472}', '\x'),
	(219, 1748779316595, 1, '{"name":"~patched/fraud-check","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779316580940}', 'true'),
	(219, 1748779316601, 2, '{"name":"check","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779316580940}', '"check"'),
	(219, 1748779316608, 3, '{"name":"charge","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779316580940}', '"charge"'),
	(219, 1748779316615, 4, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779316580940}', '\x'),
	(220, 1748779316749, 1, '{"name":"model:0dd9e0b159","kind":"step","outcome":"done","durationMs":20,"leaseEpoch":1748779316653565}', '{"digest":"825705ac4c","parts":[{"type":"tool-call","toolCallId":"call-1","toolName":"refund","input":"{\"order\":7}"},{"type":"finish","finishReason":{"unified":"tool-calls","raw":"tool-calls"},"usage":{"inputTokens":{"total":3},"outputTokens":{"total":5}}}]}'),
	(220, 1748779316807, 2, '{"name":"tool:refund:call-1:request","kind":"step","outcome":"done","durationMs":6,"leaseEpoch":1748779316653565}', '"JVPfGCuqeOJfUcE-WxpjqaOiDNYP8asJeru-vSm8HC4"'),
	(220, 1748779316828, 3, '{"name":"tool:refund:call-1:approval","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"signal":"~approval/JVPfGCuqeOJfUcE-WxpjqaOiDNYP8asJeru-vSm8HC4","leaseEpoch":1748779316653565}', '\x'),
	(221, 1748779319032, 1, '{"name":"model:f50d83d46a","kind":"step","outcome":"done","durationMs":20,"leaseEpoch":1748779318926052}', '{"digest":"a8fd54f75b","parts":[{"type":"tool-call","toolCallId":"call-1","toolName":"lookup","input":"{\"order\":7}"},{"type":"finish","finishReason":{"unified":"tool-calls","raw":"tool-calls"},"usage":{"inputTokens":{"total":3},"outputTokens":{"total":5}}}]}'),
	(221, 1748779319118, 2, '{"name":"tool:lookup:call-1:request","kind":"step","outcome":"done","durationMs":7,"leaseEpoch":1748779318926052}', 'null'),
	(221, 1748779319137, 3, '{"name":"tool:lookup:call-1","kind":"step","outcome":"done","durationMs":7,"leaseEpoch":1748779318926052}', '{"digest":"2f08087e9c","output":"lookup 7"}'),
	(228, 1748779321030, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":1,"leaseEpoch":1748779320776295}', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3234356164346539373061656465353065346631626663362f76616c7565732f333464643837396263303464343364303563666635326537222c226279746573223a313130322c22736861323536223a222b37672b757639344a5663796d786c444a5862744378763570747a514b6d775a456751474d656e554c55633d222c22666f726d223a2274657874227d'),
	(228, 1748779321196, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779320776295}', '\x'),
	(232, 1748779321627, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779321508542}', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3234356164346539373061656465353065346631626663362f76616c7565732f316432323736353266623830646661373066316235643934222c226279746573223a313130322c22736861323536223a224b5739566d53456d586b5a513839615665524d4d447a526d6d425a637941374b6564447449337251645a513d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d'),
	(232, 1748779321726, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779321508542}', '\x'),
	(242, 1748779322492, 1, '{"name":"add","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/albums/01JWNNXK3RPFRWWCV3TRMK1","subJobs":{"type":"album","queue":"albums","count":1,"startedAt":1748779322488},"leaseEpoch":1748779322434918}', '\x'),
	(242, 1748779322520, 2, '{"name":"add","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/albums/01JWNNXK3RPFRWWCV3TRMK1","subJobs":{"type":"album","queue":"albums","count":1,"startedAt":1748779322488},"isEnqueued":true,"leaseEpoch":1748779322434918}', '"gwQ1EeT6mUkO"'),
	(245, 1748779325648, 1, '{"name":"prepare","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779325617572}', '"prepare first"'),
	(245, 1748779325727, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"limitWait":{"id":"api:","cost":1,"rank":[2147483647,1,1]},"limitTickets":[["api:",{"cost":1,"flow":0,"rank":[2147483647,1,1],"epoch":1748779325617572,"group":795511072672}]],"leaseEpoch":1748779325617572}', '[["~limits","[[\"api:\",\"call\",null,{\"ticket\":{\"cost\":1,\"flow\":0,\"rank\":[2147483647,1,1],\"epoch\":1748779325617572,\"group\":795511072672},\"waits\":1,\"since\":1748779325692,\"expectedAt\":1748865728552}]]"],["~limits/tries","[]"]]'),
	(246, 1748779325758, 1, '{"name":"prepare","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779325748564}', '"prepare second"'),
	(246, 1748779325791, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"limitWait":{"id":"api:","cost":1,"rank":[2147483647,2,2]},"limitTickets":[["api:",{"cost":1,"flow":0,"rank":[2147483647,2,2],"epoch":1748779325748564,"group":795511072672}]],"leaseEpoch":1748779325748564}', '[["~limits","[[\"api:\",\"call\",null,{\"ticket\":{\"cost\":1,\"flow\":0,\"rank\":[2147483647,2,2],\"epoch\":1748779325748564,\"group\":795511072672},\"waits\":1,\"since\":1748779325776,\"expectedAt\":1748865728552}]]"],["~limits/tries","[]"]]'),
	(250, 1748779326274, 1, '{"name":"~event/paid/unsent","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779326205969}', '\x'),
	(251, 1748779326332, 1, '{"name":"~event/paid/unsent","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779326280094}', '\x'),
	(254, 1748779326731, 1, '{"name":"pack","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":0}', '"pack"'),
	(254, 1748779326731, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":0,"mustReach":"pack"}', '[]'),
	(254, 1748779326731, 3, '{"name":"","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":0,"keysOf":"shipments/01JWNNXPXS7G64RF4512WNPJM4"}', '[]'),
	(259, 1748779327830, 1, '{"name":"tool:refund:call-1:approval","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"signal":"~approval/JTsfDKPgzARG11_KBUUA8fcfd69asT75Faqu4r7jbmE","leaseEpoch":1748779327809238}', '\x'),
	(265, 1748779329784, 1, '{"name":"prepare","kind":"step","outcome":"done","durationMs":2,"leaseEpoch":1748779329728343}', '1'),
	(265, 1748779329911, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"limitWait":{"id":"api:7","cost":1,"rank":[2147483647,1,1]},"limitTickets":[["api:7",{"cost":1,"flow":0,"rank":[2147483647,1,1],"epoch":1748779329728343,"group":795511072672}]],"leaseEpoch":1748779329728343}', '[["~limits","[[\"api:7\",\"call\",null,{\"ticket\":{\"cost\":1,\"flow\":0,\"rank\":[2147483647,1,1],\"epoch\":1748779329728343,\"group\":795511072672},\"waits\":1,\"since\":1748779329886,\"expectedAt\":2064139329588}]]"],["~limits/tries","[]"]]'),
	(266, 1748779330013, 1, '{"name":"prepare","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779330007109}', '2'),
	(266, 1748779330066, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"limitWait":{"id":"api:7","cost":1,"rank":[2147483647,2,2]},"limitTickets":[["api:7",{"cost":1,"flow":0,"rank":[2147483647,2,2],"epoch":1748779330007109,"group":795511072672}]],"leaseEpoch":1748779330007109}', '[["~limits","[[\"api:7\",\"call\",null,{\"ticket\":{\"cost\":1,\"flow\":0,\"rank\":[2147483647,2,2],\"epoch\":1748779330007109,\"group\":795511072672},\"waits\":1,\"since\":1748779330052,\"expectedAt\":2064227082588}]]"],["~limits/tries","[]"]]'),
	(267, 1748779330109, 1, '{"name":"prepare","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779330098163}', '3'),
	(267, 1748779330126, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"limitWait":{"id":"api:7","cost":1,"rank":[2147483642,3,3]},"limitTickets":[["api:7",{"cost":1,"flow":0,"rank":[2147483642,3,3],"epoch":1748779330098163,"group":2214321296040}]],"leaseEpoch":1748779330098163}', '[["~limits","[[\"api:7\",\"call\",null,{\"ticket\":{\"cost\":1,\"flow\":0,\"rank\":[2147483642,3,3],\"epoch\":1748779330098163,\"group\":2214321296040},\"waits\":1,\"since\":1748779330119,\"expectedAt\":2064139329588}]]"],["~limits/tries","[]"]]'),
	(276, 1748779333283, 1, '{"name":"reserve","kind":"step","outcome":"done","durationMs":3,"leaseEpoch":1748779332907679}', '"reserve"'),
	(276, 1748779333348, 2, '{"name":"charge","kind":"step","outcome":"open","durationMs":5,"failure":{"code":"HANDLER_ERROR","message":"down","name":"Error","stack":"Error: down"},"tries":1,"spanMs":315360000000,"signal":null,"leaseEpoch":1748779332907679}', '\x'),
	(280, 1748779333935, 1, '{"name":"reserve","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":0}', '"reserve"'),
	(280, 1748779333935, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":0,"mustReach":"reserve"}', '[]'),
	(280, 1748779333935, 3, '{"name":"","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":0,"keysOf":"redriven/01JWNNXXV44AB0HP8C8XM7QXRC"}', '[]'),
	(283, 1748779335348, 1, '{"name":"pages","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/page/01JWNNXZMVSC8MWKPNZ9CDH","subJobs":{"type":"page","queue":"page","count":2,"startedAt":1748779335323},"leaseEpoch":1748779335152242}', '\x'),
	(283, 1748779335348, 2, '{"name":"pages","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/page/01JWNNXZMVSC8MWKPNZ9CDH","subJobs":{"type":"page","queue":"page","count":2,"startedAt":1748779335323},"lost":false,"holdsInputs":true,"leaseEpoch":1748779335152242}', '["rI2DQruy","wQD5XBkT"]'),
	(284, 1748779335348, 1, '{"name":"pages","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/page/01JWNNXZN737GCFRM0NQPTT","subJobs":{"type":"page","queue":"page","count":2,"startedAt":1748779335335},"leaseEpoch":1748779335152242}', '\x'),
	(284, 1748779335348, 2, '{"name":"pages","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/page/01JWNNXZN737GCFRM0NQPTT","subJobs":{"type":"page","queue":"page","count":2,"startedAt":1748779335335},"lost":false,"holdsInputs":true,"leaseEpoch":1748779335152242}', '["rI2DQruy","wQD5XBkT"]'),
	(282, 1748779335366, 1, '{"name":"confirmed","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779335152242}', '\x'),
	(282, 1748779335366, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779335152242}', '[["ULTuhlYdxzbqFnVs8Xi9A-Stgy_Uq8MQT0BqWOuO2s0:NB4V1YKzSCukVIdk7HmPDj:1","mail/01JWNNXZGG08050S1RDCSFYG26"]]'),
	(283, 1748779335446, 3, '{"name":"pages","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/page/01JWNNXZMVSC8MWKPNZ9CDH","subJobs":{"type":"page","queue":"page","count":2,"startedAt":1748779335323},"isEnqueued":true,"leaseEpoch":1748779335152242}', '"1hReUA6_zNcv"'),
	(284, 1748779335463, 3, '{"name":"pages","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/page/01JWNNXZN737GCFRM0NQPTT","subJobs":{"type":"page","queue":"page","count":2,"startedAt":1748779335335},"isEnqueued":true,"leaseEpoch":1748779335152242}', '"1hReUA6_zNcv"'),
	(292, 1748779335708, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":3,"leaseEpoch":0}', '\x'),
	(292, 1748779335708, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":0,"mustReach":"charge"}', '[]'),
	(292, 1748779335708, 3, '{"name":"","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":0,"keysOf":"order/01JWNNXZB6C6DNNS60FCA0A4BK"}', '[]');
INSERT INTO holdfast.key VALUES
	(1, 'acts', 'completed', 'acts/01JWNNWRZA12ATR2N4FN5VD55Y'),
	(2, 'acts', 'dead', 'acts/01JWNNWS8GD989K8N2BPT5FD9R'),
	(2, 'acts', 'cancelled', 'acts/01JWNNWS8WAM7859P2Z97QAQJG'),
	(2, 'acts', 'completed', 'acts/01JWNNWSA245BVE1519R7M9X3S'),
	(2, 'brief', 'brief', 'brief/01JWNNWSA8B37ECNPKTK66X66P'),
	(2, 'acts-left', 'queued', 'acts-left/01JWNNWT2W4G0J3W2WF7EDPZJ5'),
	(2, 'later', 'delayed', 'later/01JWNNWT3F79X5ZS5B0W5S1N6D'),
	(5, 'idle', 'CH7ewmzdcM4QReFfZbNaMzED1CN2bwBGeSTyhrkWvEo:1TXz0KdFGkSMq6QkoeOwC5:1', 'idle/01JWNNX6CADAK6ZC5J5DR8H02G'),
	(6, 'accounts', '["account/payer","opening"]', 'accounts/01JWNNX8EQ3Y95W88Q1HNHC0VB'),
	(6, 'accounts', '["account/closed","opening"]', 'accounts/01JWNNX8F1518TZQJ9HKNM6XW2'),
	(9, 'holdfast.events', 'paid/sent', 'holdfast.events/01JWNNXPEF9C3WSH3Z9EDWK9FE'),
	(9, 'holdfast.events', 'viewed/expired', 'holdfast.events/01JWNNXPHFDHSQ8AA36CEC0TAB'),
	(9, 'holdfast.events', '~waits/paid/unsent', 'holdfast.events/01JWNNXPS01SKJ9RG8JG3RD4D0'),
	(9, 'chats', '["support/edited","write:915113c2-1ade-414d-a03b-45ea18c5829b"]', 'chats/01JWNNXQBB6FD10GJEMTK2C5R2'),
	(9, 'chats', '["support/approval","write:77c4ef79-a2b8-4d5f-ad62-dba87f7a25db"]', 'chats/01JWNNXQJ58T2T4TP6QWEDEEM5'),
	(9, 'chats', '["support/approval","ask:turn-1"]', 'chats/01JWNNXQJEAKTBGQ245ESNGZ37'),
	(9, 'chats', '["support/approval","answer:turn-1"]', 'chats/01JWNNXQK4BXY5N3ZG99YXAWE4'),
	(9, 'chats', '["support/edited","write:5dcb4366-2ce1-4275-bf10-f04768be093d"]', 'chats/01JWNNXRBYEZXJPSCKRJRP1542'),
	(9, 'records', 'completed', 'records/01JWNNXRRF1044J6QRF3B7FNWD'),
	(9, 'records', 'failed', 'records/01JWNNXRS01APTP72AZZGMN21F'),
	(13, 'order', 'order-1', 'order/01JWNNXZB6C6DNNS60FCA0A4BK'),
	(13, 'mail', 'ULTuhlYdxzbqFnVs8Xi9A-Stgy_Uq8MQT0BqWOuO2s0:NB4V1YKzSCukVIdk7HmPDj:1', 'mail/01JWNNXZGG08050S1RDCSFYG26');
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
	(0, 1748779296973, 55, NULL, NULL, NULL, NULL, NULL, 2, 'limited', 'a', NULL, NULL, ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'large', NULL, '{"override":{"maxInFlight":5,"rate":null,"weight":2},"pause":null}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'limited', NULL, '{"override":{"maxInFlight":null,"rate":{"limit":1,"perMs":2592000000,"burst":1},"weight":null},"pause":null}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'paused', NULL, '{"override":null,"pause":{"by":null,"reason":"token expired","since":1748779304749}}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 8, 'holdfast.blob-folders', 'blobs/245ad4e970aede50e4f1bfc6/', NULL, '{"override":{"maxInFlight":1,"rate":null,"weight":null},"pause":null}', ''),
	(NULL, NULL, NULL, NULL, NULL, 1749384120665, NULL, NULL, 8, 'holdfast.blob-folders', 'grace-604800000', NULL, '{"override":null,"pause":{"by":null,"reason":null,"since":1748779320583,"until":1749384120665}}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 8, 'holdfast.blob-folders', '1748779322694-604800000-c463b8b5295e1201fa8ef0da', NULL, '{"override":{"maxInFlight":1,"rate":null,"weight":null},"pause":null}', '');
INSERT INTO holdfast.limit_waiter VALUES
	(9, 'api:', 'q 795511072672 2147483647 0000000000001 0000000000001 1 0 1748779325617572 calls/01JWNNXNQ4FH3WFTCXANMGC9NS'),
	(9, 'api:', 'q 795511072672 2147483647 0000000000002 0000000000002 1 0 1748779325748564 calls/01JWNNXNRJCEQZV4N0F6ZQM689'),
	(10, 'api:7', 'q 795511072672 2147483647 0000000000001 0000000000001 1 0 1748779329728343 calls/01JWNNXT225QPEPNGA79MDZE14'),
	(10, 'api:7', 'q 795511072672 2147483647 0000000000002 0000000000002 1 0 1748779330007109 calls/01JWNNXTDP0JAA7QR30Q8TR8ZK'),
	(10, 'api:7', 'q 2214321296040 2147483642 0000000000003 0000000000003 1 0 1748779330098163 calls/01JWNNXTH57C334NH2AZF5P86T');
INSERT INTO holdfast.member VALUES
	(2, 'first-worker', 1748779296700, 1748779296772, '{"concurrency":6,"queueMarks":"TLtt0BMoX"}'),
	(2, 'dead-worker', 1748779298357, 1748779307857, '{"concurrency":6,"profile":"wyfnE-9wLj","startedAt":1748779298207,"queueMarks":"m4Gp9Q"}'),
	(3, 'first-worker', 1748779300069, 1748779300534, '{"concurrency":6,"queueMarks":"7ZVoGo"}'),
	(7, 'first-worker', 1748779316652, 1748779316874, '{"concurrency":6,"queueMarks":"tIi"}'),
	(4, 'default-worker', 1748779303755, 1748779304375, '{"concurrency":6,"queueMarks":"7ZV"}'),
	(4, 'secrets-worker', 1748779304989, 1748779305372, '{"concurrency":6,"queueMarks":"EnJ"}'),
	(5, 'first-worker', 1748779307056, 1748779307453, '{"concurrency":1,"queueMarks":"k07"}'),
	(5, 'steps-worker', 1748779309271, 1748779318771, '{"concurrency":40,"profile":"5RhsuIRQqa","startedAt":1748779309199,"queueMarks":"VtW"}'),
	(5, 'batches-worker', 1748779309305, 1748779318805, '{"concurrency":40,"profile":"72o979p-ZH","startedAt":1748779309140,"queueMarks":"1y0"}'),
	(5, 'ledger-worker', 1748779309324, 1748779318824, '{"concurrency":40,"topics":["ledger"],"profile":"nR0GWrQySX","startedAt":1748779309191,"queueMarks":"oGo"}'),
	(5, 'fixture-host-16459-6f34f8fd@orders/billing', 1748779309438, 1748779318938, '{"concurrency":6,"groups":["orders/billing"]}'),
	(5, 'bulk-worker', 1748779309585, 1748779319085, '{"concurrency":40,"profile":"tcb29bgi4x","startedAt":1748779309575,"queueMarks":"_eP"}'),
	(5, 'unique-worker', 1748779309946, 1748779310028, '{"concurrency":6,"queueMarks":"8Bk"}'),
	(7, 'short-exports-worker', 1748779318437, 1748779327937, '{"concurrency":6,"profile":"9tZpkHvOmU","startedAt":1748779318307,"queueMarks":"1C-"}'),
	(7, 'long-exports-worker', 1748779318772, 1748779328272, '{"concurrency":6,"profile":"HIkOW4e9-A","startedAt":1748779318748,"queueMarks":"g_P"}'),
	(7, 'agents-worker', 1748779318897, 1748779328397, '{"concurrency":6,"profile":"PPo_T1QlLN","startedAt":1748779318878,"queueMarks":"tIi"}'),
	(6, 'first-worker', 1748779312313, 1748779312694, '{"concurrency":4,"queueMarks":"M_e"}'),
	(6, 'killed', 1748779313783, 1748779323283, '{"concurrency":8,"profile":"H2v7R6dbQO","startedAt":1748779313617,"queueMarks":"e_xsSxM_e"}'),
	(8, 'first-worker', 1748779322429, 1748779322539, '{"concurrency":6,"queueMarks":"XTW"}'),
	(9, 'first-worker', 1748779328321, 1748779328477, '{"concurrency":1,"queueMarks":"qUR"}'),
	(10, 'first-worker', 1748779330396, 1748779330652, '{"concurrency":1,"queueMarks":"Td7"}'),
	(12, 'first-worker', 1748779333747, 1748779333816, '{"concurrency":6,"queueMarks":"2N-"}'),
	(13, 'first-worker', 1748779335103, 1748779335556, '{"concurrency":6,"queueMarks":"DTBlIIYZWOjE"}');
INSERT INTO holdfast.migration VALUES
	(1, 'jobs', '8d3fed8ff27e52b6e0606f26cb4b0181ba6da9f15125980abdb4064c394865ea', false, '2025-06-01 12:01:35.424372+00'),
	(2, 'policies', 'a53d3b16aa506f2cb6f6ac800d1c61e9c28edd9557ea21c10d7e4235628c55bd', true, '2025-06-01 12:01:35.42461+00'),
	(3, 'workers', 'd3bd2e815aa3a49345878fc2c64e42f90128c6042e496a1c41dc078dd547ee89', false, '2025-06-01 12:01:35.424657+00'),
	(4, 'job-log', '41720545805566548a51bdf3ad3bbd1a3a2952da78e2536e73d70551c7a179cc', false, '2025-06-01 12:01:35.424694+00'),
	(5, 'archive-by-id', '850891e05a5e0e0f38331449345eb9984389aba9e33afc1caf0a6d91553c866d', false, '2025-06-01 12:01:35.42473+00'),
	(6, 'readable-view', '98ccdb150070193f5e0e55347879a3d4360b3ed77ad21ad943f000cc5d344428', false, '2025-06-01 12:01:35.424765+00'),
	(7, 'types-aside', '9ae15512e02dbe5a485109a7c158db07856086878c81488d2f8a6550f8be12a3', false, '2025-06-01 12:01:35.424806+00'),
	(8, 'left-out', 'e34d1609cf0a2c9c24704c847d0b3aa5592183e7dd9a4a8d1ad471870f3eff91', false, '2025-06-01 12:01:35.424841+00'),
	(9, 'topics', '8b264bdc8f344783cba3544fc259a9b1e7eda744c237cf06aab9e834aa538b0d', false, '2025-06-01 12:01:35.424884+00'),
	(10, 'schedules', 'c3f5cb9f9aced699a125636ef449d151731e6be66736f4ae999f03321c6bc4be', false, '2025-06-01 12:01:35.424922+00'),
	(11, 'links', 'f21522b604da9643d5b8198cafa2e3eb9a503943365d77fa1331e1941886ab9f', false, '2025-06-01 12:01:35.424953+00'),
	(12, 'series', 'cd5e5b57e0f41dd5830313b91e3aa3ce4993a452cedd544156cb981318bb8410', false, '2025-06-01 12:01:35.425013+00'),
	(13, 'pauses', '5e7f655fd6504e7500a0594c8186b2046734b46ebec44c696c0bae6a8099f00f', false, '2025-06-01 12:01:35.42505+00'),
	(14, 'timed', '665768945e18be66c7b1d45073638669877fb6129b4e751a4643a3261490774e', false, '2025-06-01 12:01:35.425085+00'),
	(15, 'streams', 'c36f9fe97408459f3cbb25627a58de4c55fc89acbee9738f9a2e39e23972ae96', false, '2025-06-01 12:01:35.425116+00'),
	(16, 'feed', '35568ccbaf62192f69fe80bd952b5bd3d9cc795499f34f2f0678f97a24fb411f', false, '2025-06-01 12:01:35.42515+00'),
	(17, 'steps', '5b4e580c82085ef7bb81e8f6d5478cb013d8d39d7be0beb290b709a29dd560ef', false, '2025-06-01 12:01:35.425184+00'),
	(18, 'feed-moves', '257a6a6e4b154e77f750735803af776a0855e74d45c9267ecc8a7ea964c167f4', false, '2025-06-01 12:01:35.425222+00'),
	(19, 'event-write', '4fe1b1d03d39442b90480be5c061e901e4d2af6c102c84f53b6d9e3f68121165', false, '2025-06-01 12:01:35.425257+00'),
	(20, 'step-take', '84b391b1c4731179f5d73004854fe36871d4f439e21e94a90056202d51b838c8', false, '2025-06-01 12:01:35.425292+00'),
	(21, 'archived-signals', '9ce48bd5e90afe9f4e74f352dbaf6b9ea362329ca8976affb1b9957e2c14ffff', false, '2025-06-01 12:01:35.425332+00'),
	(22, 'consumers', 'c0fa9bb3ca466b31bc1d8f84f14a2aef700586967a9c3e70aaccdf2faf1dd2f4', false, '2025-06-01 12:01:35.425366+00'),
	(23, 'key-flow', 'aa785cab0c2a383f89ba1d6976d3ac911553006381090856d6237ebb8e6615ab', false, '2025-06-01 12:01:35.425401+00'),
	(24, 'deduplication', 'a6d5e8ce5edf03ce77c66cf438130ec6ffdff7a614ab58fb1042c8c72ad862c9', false, '2025-06-01 12:01:35.425439+00'),
	(25, 'key-types', '99a41ba7f73677a827066fa43ed1453fbe48c550659164bad4899addaa08a5bb', false, '2025-06-01 12:01:35.425481+00'),
	(26, 'live-output', 'bdf7e6bca605a9e2a879f4c0f66bb286b6ebd48ca973ee10ea6ba9d548b4567e', false, '2025-06-01 12:01:35.425516+00'),
	(27, 'enqueue-function', '60a0d16937dbd273580510061953956dcb40e1a85f9da58f227aa1c5ecf4f42f', false, '2025-06-01 12:01:35.425548+00'),
	(28, 'job-insert', 'd0a693d7ffd2b30c21cfa8b06379fecc42fab31317894487e8f171518063e7d7', false, '2025-06-01 12:01:35.425579+00'),
	(29, 'shared-queue', '5ab7ed13c4c5a987bad0e201b1cd02260df2bee4c863434ebfa332b45064193d', false, '2025-06-01 12:01:35.425615+00'),
	(30, 'batch-leases', '636b2f3bc7d80e5867a8241dbca76bf048ed69140fde6a9cf1395b63c0914da5', false, '2025-06-01 12:01:35.425645+00'),
	(31, 'claim-lock', '44ab481ec77829816131da19ad452d4cea15ed656089e0bf1d6b42bb3f10b2e3', false, '2025-06-01 12:01:35.425675+00'),
	(32, 'replica-identity', '97ee6fcec0bf83acff0d0305f1c365a9f04402d247f024ea02d0934bd842dcae', false, '2025-06-01 12:01:35.425705+00'),
	(33, 'enqueue-without-timeout', '444c62bb5ad0aef3b2ce42f50f86b9dbe7b3bb3badd7297662458c1fd5e2307a', false, '2025-06-01 12:01:35.425738+00'),
	(34, 'glossary-names', '264d1e0206ed4e801e092721d612c922053e3aea5a4eb655d7e72c53eba7214e', true, '2025-06-01 12:01:35.425808+00'),
	(35, 'sequences', '99b7d60f2f16e6f26dcd6e9141471173974a31df126e717fb9a36334862e1160', false, '2025-06-01 12:01:35.425844+00'),
	(36, 'short-logs', '8668082528be18bdbab40b613a58e6b3068a9221f22bb558f91c8893b38599a0', false, '2025-06-01 12:01:35.425877+00'),
	(37, 'spill-batch-leases', '97d6d680c3259d109ab18a8482a99ab93fca55cac2b50b51a06efe3136611ba3', false, '2025-06-01 12:01:35.425908+00'),
	(38, 'members', 'b7b97658135796bb5e94b7990e159ba7817fe4d55c48a6a25cf45ecdfb240af6', false, '2025-06-01 12:01:35.425943+00'),
	(39, 'named-limits', 'fc9abf579a78cf7842bb40a6738bca6d147bc16358c9839634566ed9ac4747a9', false, '2025-06-01 12:01:35.426002+00'),
	(40, 'move-mark', '6af1799acc20d6bbf2867d32d3a2d2105a1dc8057fb569e047042054aa667d42', false, '2025-06-01 12:01:35.426037+00'),
	(41, 'replayed-dead-letters', '7fd069f67a4ab1cbb2f2313d858ddf528821af658a8c7d15b0e82886ac77e7dd', false, '2025-06-01 12:01:35.426073+00'),
	(42, 'limit-waiters', '171c48615832fc9d06471462cf6d763087c6e01c0d6813ce7b1cddf275462247', false, '2025-06-01 12:01:35.426107+00'),
	(43, 'retention-owners', '1f08a7578ff7d99b0bfd9150cb58622e54d52a49938418c7a15abd771f548025', false, '2025-06-01 12:01:35.426142+00'),
	(44, 'statement-functions', '9976bef479791761b8bcafd015624dc25ae6a1a2044e594ccbeeb34483a9fac2', false, '2025-06-01 12:01:35.426174+00'),
	(45, 'key-conflict', '7b7ea8674457fa74a06e8e4c6ade4c2ea1e3280cb4f5e4bc2897b0a17c78db5b', false, '2025-06-01 12:01:35.426208+00');
INSERT INTO holdfast.named_limit VALUES
	(9, 'api:', 101748779401000, '{"at":1748779325776,"list":{"dueAt":1748779400776,"round":2,"groups":[{"id":795511072672,"last":[2147483647,2,2],"next":[2147483647,1,1],"holds":[],"woken":0,"holdMs":2000,"misses":0,"passed":[0,0,0],"served":[0,0,0],"movedAt":1748779325692,"waiting":2,"nextCost":1,"wokenFrom":[2147483647,1,1],"sharedRound":2}],"arrival":2,"activeAt":1748779325776,"checkedAt":1748779325692},"lists":[],"windows":[{"log":[[1748779325552,3]],"limit":3,"perMs":86400000,"definedAt":1748779325776}],"offsetMs":0,"lastListId":0,"abandonedAt":0,"pausedUntil":0,"settledPercent":100}'),
	(9, 'api:paused', 102064139326000, '{"at":1748779325888,"lists":[],"windows":[{"log":[],"limit":3,"perMs":86400000,"definedAt":1748779325888}],"offsetMs":0,"lastListId":0,"abandonedAt":0,"pausedUntil":2064139325888,"settledPercent":100}'),
	(10, 'api:7', 101748779406000, '{"at":1748779330119,"list":{"dueAt":1748779405119,"round":3,"groups":[{"id":795511072672,"last":[2147483647,2,2],"next":[2147483647,1,1],"holds":[],"woken":0,"holdMs":2000,"misses":0,"passed":[0,0,0],"served":[0,0,0],"movedAt":1748779329886,"waiting":2,"nextCost":1,"wokenFrom":[2147483647,1,1],"sharedRound":2},{"id":2214321296040,"last":[2147483642,3,3],"next":[2147483642,3,3],"holds":[],"woken":0,"holdMs":2000,"misses":0,"passed":[0,0,0],"served":[0,0,0],"movedAt":1748779330119,"waiting":1,"nextCost":1,"wokenFrom":[2147483642,3,3],"sharedRound":3}],"arrival":3,"activeAt":1748779330119,"checkedAt":1748779329886},"lists":[],"windows":[{"log":[],"limit":1,"perMs":86400000,"definedAt":1748779330119}],"offsetMs":0,"lastListId":0,"abandonedAt":0,"pausedUntil":2064139329588,"settledPercent":100}');
INSERT INTO holdfast.namespace OVERRIDING SYSTEM VALUE VALUES
	(1, 'other', 'e4fa5956-c24a-4a1d-b221-59e1e78d0a22', NULL, false, '{}'),
	(2, 'default', '46da5051-87f3-41b1-b71b-e87bf674fc9e', NULL, false, '{}'),
	(3, 'workflows', '0b70dcb7-99ac-4564-985f-e33bb94b6740', NULL, false, '{}'),
	(4, 'features', 'eca0a2ac-299c-4d89-8c93-8ae8fbc9b713', NULL, false, '{}'),
	(5, 'crash', '02cb7c6e-22aa-460a-9fee-3fef80087d80', NULL, false, '{}'),
	(6, 'entities', '579f1c41-b411-4673-a2eb-ee3855ec5b78', NULL, false, '{}'),
	(7, 'attempts', 'b8ca6f7b-9918-4596-b228-05b81f9405b1', NULL, false, '{}'),
	(8, 'blobs', '01f10023-b626-454e-9aca-3c1bdc3259f9', NULL, false, '{}'),
	(9, 'events', '597cb7f4-690e-422f-b4e0-e45170dd1c9f', NULL, false, '{}'),
	(10, 'waiters', '40ce44cf-4457-42bf-b906-9770511b1fee', NULL, false, '{}'),
	(11, 'waits', '7d1cee06-885e-48bb-a846-8aae7db0f66d', NULL, false, '{"limited": 60000, "nightly": 21600000}'),
	(12, 'redrives', 'ec298d06-f515-4fde-9651-3e027d53c88b', NULL, false, '{}'),
	(13, 'marks', '21a434a2-4a09-4db8-87e2-363b245f5b4a', NULL, false, '{}');
INSERT INTO holdfast.parent VALUES
	(NULL, NULL, NULL, NULL, NULL, 3, 0, 0, false, 'held/01JWNNWX2S0N46C10CYFYZY044', NULL, NULL),
	(66, 1748779300356, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNNWX2MCF15QEX7GM4VP5GK', 'default', 'completed'),
	(67, 1748779300305, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNNWX2P0KEWMG2QZKRC63WZ', 'default', 'dlq'),
	(78, 1748779303993, NULL, NULL, NULL, 4, 1, 0, true, 'default/01JWNNX0Q5AFT0NEAHPJTCY387', 'default', 'dlq'),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNX0S5EQJA97DQGXJVH316', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNX0SD2WZFYGAFDY8R79M1', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNX107935881YWJA058001', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNX107935881YWJA058002', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNX10EXTT3K6E0F4AGF000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNX10EXTT3K6E0F4AGF001', NULL, NULL),
	(84, 1748779304246, NULL, NULL, NULL, 4, 1, 0, false, 'default/01JWNNX107935881YWJA058000', 'default', 'completed'),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNX1NE89KBD9X989D87DMH', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNX1P65KS39F4QPR32D40P', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'orders/01JWNNX9BC6G3F4X4D6X0WSZ9B', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'orders/01JWNNX9DK84MX2KSHP0A23QF0', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'shipments/01JWNNX9ESF1EJEEGGHSWH0000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'shipments/01JWNNX9FF37JH2BHMEX37N000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'orders/01JWNNXAWM4ZHH5N2F0ME6E3YH', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 8, 0, 0, false, 'questions/01JWNNXK0XBH1TN8VMHK1PYC7G', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 8, 0, 0, false, 'albums/01JWNNXK3RPFRWWCV3TRMK1000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 9, 0, 0, false, 'holdfast.events/01JWNNXPS01SKJ9RG8JG3RD4D0', NULL, NULL),
	(253, 1748779326463, NULL, NULL, NULL, 9, 1, 0, false, 'shipments/01JWNNXPXS7G64RF4512WNPJM4', 'shipments', 'dlq'),
	(NULL, NULL, NULL, NULL, NULL, 9, 0, 0, false, 'chats/01JWNNXR91CHHZJZJB1ZZEDD0S', NULL, NULL),
	(272, 1748779330499, NULL, NULL, NULL, 10, 1, 0, false, 'repairs/01JWNNXTVESHFGSNPGWV3EA000', 'repairs', 'dlq'),
	(277, 1748779333556, NULL, NULL, NULL, 12, 1, 0, false, 'redriven/01JWNNXXV44AB0HP8C8XM7QXRC', 'redriven', 'dlq'),
	(NULL, NULL, NULL, NULL, NULL, 13, 0, 0, false, 'book/01JWNNXZAV9820DKH87RG512S0', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 13, 0, 0, false, 'reordered/01JWNNXZB0EP6YAV69GZWJH7KT', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 13, 0, 0, false, 'page/01JWNNXZMVSC8MWKPNZ9CDH000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 13, 0, 0, false, 'page/01JWNNXZMVSC8MWKPNZ9CDH001', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 13, 0, 0, false, 'page/01JWNNXZN737GCFRM0NQPTT000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 13, 0, 0, false, 'page/01JWNNXZN737GCFRM0NQPTT001', NULL, NULL),
	(286, 1748779335448, NULL, NULL, NULL, 13, 1, 0, false, 'order/01JWNNXZB6C6DNNS60FCA0A4BK', 'order', 'dlq');
INSERT INTO holdfast.publish_receipt VALUES
	(1748779300705, 3, 2, 'bb7fc72c4de7af7e7030aebf', '[[0, 1]]'),
	(1748779308000, 5, 3, 'c3ca70ef5357973fc4c050ea', '[[0, 1]]'),
	(1748779308009, 5, 3, '75fa90c9bbdb23ad6c1c7d07', '[[0, 2]]'),
	(1748779308012, 5, 3, '61681d91c13f930b30ecffaf', '[[0, 3]]'),
	(1748779321893, 8, 4, '642e19616fd3f80d7d8b6b9d', '[[0, 1]]');
INSERT INTO holdfast.queue_policy VALUES
	(2, 'paused', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779296902, NULL, NULL, NULL, false, NULL, NULL, NULL, false, 0, '', false),
	(2, 'limited', false, 2, 1000, 60000, 50, 120000, 1748779298440, 1, true, '', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, true, 0, '', false),
	(3, 'held', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779300010, 'ops', 'migration', NULL, false, NULL, NULL, NULL, false, 0, '', false),
	(4, 'tenants', false, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', NULL, NULL, NULL, NULL, true, 100, 60000, 100, true, 0, '', false),
	(5, 'postponed', true, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', 1748779307375, NULL, 'a handler threw RateLimited', 1748782907375, false, NULL, NULL, NULL, false, 0, '', false),
	(8, 'holdfast.blob-folders', false, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, true, 0, '', false),
	(11, 'limited', false, 2, NULL, NULL, NULL, 0, 0, NULL, true, '', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, false, 0, '', false);
INSERT INTO holdfast.retention_owner VALUES
	(2, 'acts', 'act', NULL, true, NULL, 1751371296120),
	(2, 'acts', 'echo', NULL, true, NULL, 1751371296120),
	(2, 'brief', 'act', NULL, true, NULL, 1751371296120),
	(2, 'brief', 'echo', NULL, true, NULL, 1751371296120),
	(2, 'values', 'act', NULL, true, NULL, 1751371296120),
	(2, 'values', 'echo', NULL, true, NULL, 1751371296120),
	(2, 'limited', 'act', NULL, true, NULL, 1751371298278),
	(2, 'lost', 'act', NULL, true, NULL, 1751371298278),
	(3, 'default', 'entry', NULL, true, NULL, 1751371300057),
	(3, 'default', 'join', NULL, true, NULL, 1751371300057),
	(3, 'default', 'order', NULL, true, NULL, 1751371300057),
	(3, 'default', 'part', NULL, true, NULL, 1751371300057),
	(3, 'default', 'tick', NULL, true, NULL, 1751371300057),
	(3, 'ledger', 'entry', NULL, true, NULL, 1751371300057),
	(3, 'ledger', 'join', NULL, true, NULL, 1751371300057),
	(3, 'ledger', 'order', NULL, true, NULL, 1751371300057),
	(3, 'ledger', 'part', NULL, true, NULL, 1751371300057),
	(3, 'ledger', 'tick', NULL, true, NULL, 1751371300057),
	(4, 'default', 'answer', NULL, true, NULL, 1751371303079),
	(4, 'default', 'booking', NULL, true, NULL, 1751371303079),
	(4, 'default', 'reindex', NULL, true, NULL, 1751371303079),
	(4, 'default', 'segment', NULL, true, NULL, 1751371303079),
	(4, 'default', 'task', NULL, true, NULL, 1751371303079),
	(4, 'default', 'undo', NULL, true, NULL, 1751371303079),
	(4, 'default', 'video', NULL, true, NULL, 1751371303079),
	(4, 'secrets', 'answer', NULL, true, NULL, 1751371304898),
	(4, 'secrets', 'booking', NULL, true, NULL, 1751371304898),
	(4, 'secrets', 'reindex', NULL, true, NULL, 1751371304898),
	(4, 'secrets', 'segment', NULL, true, NULL, 1751371304898),
	(4, 'secrets', 'task', NULL, true, NULL, 1751371304898),
	(4, 'secrets', 'undo', NULL, true, NULL, 1751371304898),
	(4, 'secrets', 'video', NULL, true, NULL, 1751371304898),
	(5, 'postponed', 'quick', 604800000, false, NULL, 1751371307037),
	(5, 'batches', 'batch', 604800000, false, NULL, 1751371309219),
	(5, 'batches', 'quick', 604800000, false, NULL, 1751371309219),
	(5, 'batches', 'slow', 604800000, false, NULL, 1751371309219),
	(5, 'batches', 'steps', 604800000, false, NULL, 1751371309219),
	(5, 'steps', 'batch', 604800000, false, NULL, 1751371309249),
	(5, 'steps', 'quick', 604800000, false, NULL, 1751371309249),
	(5, 'steps', 'slow', 604800000, false, NULL, 1751371309249),
	(5, 'steps', 'steps', 604800000, false, NULL, 1751371309249),
	(5, 'ledger', 'batch', 604800000, false, NULL, 1751371309293),
	(5, 'ledger', 'quick', 604800000, false, NULL, 1751371309293),
	(5, 'ledger', 'slow', 604800000, false, NULL, 1751371309293),
	(5, 'ledger', 'steps', 604800000, false, NULL, 1751371309293),
	(5, 'bulk', 'batch', 604800000, false, NULL, 1751371309584),
	(5, 'bulk', 'quick', 604800000, false, NULL, 1751371309584),
	(5, 'bulk', 'slow', 604800000, false, NULL, 1751371309584),
	(5, 'bulk', 'steps', 604800000, false, NULL, 1751371309584),
	(5, 'unique', 'batch', 604800000, false, NULL, 1751371309938),
	(5, 'unique', 'quick', 604800000, false, NULL, 1751371309938),
	(5, 'unique', 'slow', 604800000, false, NULL, 1751371309938),
	(5, 'unique', 'steps', 604800000, false, NULL, 1751371309938),
	(6, 'transfers', 'account', NULL, true, NULL, 1751371311181),
	(6, 'transfers', 'order', NULL, true, NULL, 1751371311181),
	(6, 'transfers', 'session', NULL, true, NULL, 1751371311181),
	(6, 'transfers', 'ship', NULL, true, NULL, 1751371311181),
	(6, 'transfers', 'transfer', NULL, true, NULL, 1751371311181),
	(6, 'accounts', 'account', NULL, true, NULL, 1751371311647),
	(6, 'accounts', 'order', NULL, true, NULL, 1751371311647),
	(6, 'accounts', 'session', NULL, true, NULL, 1751371311647),
	(6, 'accounts', 'ship', NULL, true, NULL, 1751371311647),
	(6, 'accounts', 'transfer', NULL, true, NULL, 1751371311647),
	(6, 'sessions', 'account', NULL, true, NULL, 1751371312080),
	(6, 'sessions', 'order', NULL, true, NULL, 1751371312080),
	(6, 'sessions', 'session', NULL, true, NULL, 1751371312080),
	(6, 'sessions', 'ship', NULL, true, NULL, 1751371312080),
	(6, 'sessions', 'transfer', NULL, true, NULL, 1751371312080),
	(6, 'orders', 'account', NULL, true, NULL, 1751371312313),
	(6, 'orders', 'order', NULL, true, NULL, 1751371312313),
	(6, 'orders', 'session', NULL, true, NULL, 1751371312313),
	(6, 'orders', 'ship', NULL, true, NULL, 1751371312313),
	(6, 'orders', 'transfer', NULL, true, NULL, 1751371312313),
	(7, 'renders', 'agent', 604800000, false, NULL, 1751371315971),
	(7, 'renders', 'checkout', 604800000, false, NULL, 1751371315971),
	(7, 'renders', 'export', 604800000, false, NULL, 1751371315971),
	(7, 'renders', 'render', 604800000, false, NULL, 1751371315971),
	(7, 'checkouts', 'checkout', 604800000, false, NULL, 1751371316350),
	(7, 'checkouts', 'agent', 604800000, false, NULL, 1751371316576),
	(7, 'checkouts', 'export', 604800000, false, NULL, 1751371316576),
	(7, 'checkouts', 'render', 604800000, false, NULL, 1751371316576),
	(7, 'agents', 'agent', 604800000, false, NULL, 1751371316649),
	(7, 'agents', 'checkout', 604800000, false, NULL, 1751371316649),
	(7, 'agents', 'export', 604800000, false, NULL, 1751371316649),
	(7, 'agents', 'render', 604800000, false, NULL, 1751371316649),
	(7, 'short-exports', 'agent', 604800000, false, NULL, 1751371318370),
	(7, 'short-exports', 'checkout', 604800000, false, NULL, 1751371318370),
	(7, 'short-exports', 'export', 604800000, false, NULL, 1751371318370),
	(7, 'short-exports', 'render', 604800000, false, NULL, 1751371318370),
	(7, 'long-exports', 'agent', 604800000, false, NULL, 1751371318760),
	(7, 'long-exports', 'checkout', 604800000, false, NULL, 1751371318760),
	(7, 'long-exports', 'export', 604800000, false, NULL, 1751371318760),
	(7, 'long-exports', 'render', 604800000, false, NULL, 1751371318760),
	(8, 'plain', 'album', NULL, true, NULL, 1751371320761),
	(8, 'plain', 'ask', NULL, true, NULL, 1751371320761),
	(8, 'plain', 'echo', NULL, true, NULL, 1751371320761),
	(8, 'plain', 'edit', NULL, true, NULL, 1751371320761),
	(8, 'plain', 'entry', NULL, true, NULL, 1751371320761),
	(8, 'plain', 'pay', NULL, true, NULL, 1751371320761),
	(8, 'encrypted', 'album', NULL, true, NULL, 1751371321423);
INSERT INTO holdfast.retention_owner VALUES
	(8, 'encrypted', 'ask', NULL, true, NULL, 1751371321423),
	(8, 'encrypted', 'echo', NULL, true, NULL, 1751371321423),
	(8, 'encrypted', 'edit', NULL, true, NULL, 1751371321423),
	(8, 'encrypted', 'entry', NULL, true, NULL, 1751371321423),
	(8, 'encrypted', 'pay', NULL, true, NULL, 1751371321423),
	(8, 'ledger', 'album', NULL, true, NULL, 1751371321984),
	(8, 'ledger', 'ask', NULL, true, NULL, 1751371321984),
	(8, 'ledger', 'echo', NULL, true, NULL, 1751371321984),
	(8, 'ledger', 'edit', NULL, true, NULL, 1751371321984),
	(8, 'ledger', 'entry', NULL, true, NULL, 1751371321984),
	(8, 'ledger', 'pay', NULL, true, NULL, 1751371321984),
	(8, 'albums', 'album', NULL, true, NULL, 1751371322199),
	(8, 'albums', 'ask', NULL, true, NULL, 1751371322199),
	(8, 'albums', 'echo', NULL, true, NULL, 1751371322199),
	(8, 'albums', 'edit', NULL, true, NULL, 1751371322199),
	(8, 'albums', 'entry', NULL, true, NULL, 1751371322199),
	(8, 'albums', 'pay', NULL, true, NULL, 1751371322199),
	(8, 'questions', 'album', NULL, true, NULL, 1751371322412),
	(8, 'questions', 'ask', NULL, true, NULL, 1751371322412),
	(8, 'questions', 'echo', NULL, true, NULL, 1751371322412),
	(8, 'questions', 'edit', NULL, true, NULL, 1751371322412),
	(8, 'questions', 'entry', NULL, true, NULL, 1751371322412),
	(8, 'questions', 'pay', NULL, true, NULL, 1751371322412),
	(9, 'calls', 'call', NULL, true, NULL, 1751371325351),
	(9, 'calls', 'order', NULL, true, NULL, 1751371325351),
	(9, 'calls', 'record', NULL, true, NULL, 1751371325351),
	(9, 'calls', 'shipment', NULL, true, NULL, 1751371325351),
	(9, 'calls', 'support', NULL, true, NULL, 1751371325351),
	(9, 'calls', 'visit', NULL, true, NULL, 1751371325351),
	(9, 'orders', 'call', NULL, true, NULL, 1751371326042),
	(9, 'orders', 'order', NULL, true, NULL, 1751371326042),
	(9, 'orders', 'record', NULL, true, NULL, 1751371326042),
	(9, 'orders', 'shipment', NULL, true, NULL, 1751371326042),
	(9, 'orders', 'support', NULL, true, NULL, 1751371326042),
	(9, 'orders', 'visit', NULL, true, NULL, 1751371326042),
	(9, 'shipments', 'call', NULL, true, NULL, 1751371326414),
	(9, 'shipments', 'order', NULL, true, NULL, 1751371326414),
	(9, 'shipments', 'record', NULL, true, NULL, 1751371326414),
	(9, 'shipments', 'shipment', NULL, true, NULL, 1751371326414),
	(9, 'shipments', 'support', NULL, true, NULL, 1751371326414),
	(9, 'shipments', 'visit', NULL, true, NULL, 1751371326414),
	(9, 'chats', 'call', NULL, true, NULL, 1751371326926),
	(9, 'chats', 'order', NULL, true, NULL, 1751371326926),
	(9, 'chats', 'record', NULL, true, NULL, 1751371326926),
	(9, 'chats', 'shipment', NULL, true, NULL, 1751371326926),
	(9, 'chats', 'support', NULL, true, NULL, 1751371326926),
	(9, 'chats', 'visit', NULL, true, NULL, 1751371326926),
	(9, 'ranked', 'call', NULL, true, NULL, 1751371327958),
	(9, 'ranked', 'order', NULL, true, NULL, 1751371327958),
	(9, 'ranked', 'record', NULL, true, NULL, 1751371327958),
	(9, 'ranked', 'shipment', NULL, true, NULL, 1751371327958),
	(9, 'ranked', 'support', NULL, true, NULL, 1751371327958),
	(9, 'ranked', 'visit', NULL, true, NULL, 1751371327958),
	(9, 'records', 'call', NULL, true, NULL, 1751371328322),
	(9, 'records', 'order', NULL, true, NULL, 1751371328322),
	(9, 'records', 'record', NULL, true, NULL, 1751371328322),
	(9, 'records', 'shipment', NULL, true, NULL, 1751371328322),
	(9, 'records', 'support', NULL, true, NULL, 1751371328322),
	(9, 'records', 'visit', NULL, true, NULL, 1751371328322),
	(10, 'calls', 'call', 604800000, false, NULL, 1751371329741),
	(10, 'calls', 'caller', 604800000, false, NULL, 1751371329741),
	(10, 'calls', 'task', 604800000, false, NULL, 1751371329741),
	(10, 'repairs', 'call', 604800000, false, NULL, 1751371330152),
	(10, 'repairs', 'caller', 604800000, false, NULL, 1751371330152),
	(10, 'repairs', 'task', 604800000, false, NULL, 1751371330152),
	(12, 'backoff', 'fallback', 604800000, false, NULL, 1751371332923),
	(12, 'backoff', 'order', 604800000, false, NULL, 1751371332923),
	(12, 'backoff', 'undo', 604800000, false, NULL, 1751371332923),
	(12, 'redriven', 'fallback', 604800000, false, NULL, 1751371333510),
	(12, 'redriven', 'order', 604800000, false, NULL, 1751371333510),
	(12, 'redriven', 'undo', 604800000, false, NULL, 1751371333510),
	(12, 'fallback', 'fallback', 604800000, false, NULL, 1751371333649),
	(12, 'fallback', 'order', 604800000, false, NULL, 1751371333649),
	(12, 'fallback', 'undo', 604800000, false, NULL, 1751371333649),
	(12, 'undone', 'fallback', 604800000, false, NULL, 1751371333747),
	(12, 'undone', 'order', 604800000, false, NULL, 1751371333747),
	(12, 'undone', 'undo', 604800000, false, NULL, 1751371333747),
	(13, 'book', 'book', 604800000, false, NULL, 1751371335087),
	(13, 'book', 'mail', 604800000, false, NULL, 1751371335087),
	(13, 'book', 'order', 604800000, false, NULL, 1751371335087),
	(13, 'book', 'page', 604800000, false, NULL, 1751371335087),
	(13, 'book', 'signup', 604800000, false, NULL, 1751371335087),
	(13, 'order', 'book', 604800000, false, NULL, 1751371335087),
	(13, 'order', 'mail', 604800000, false, NULL, 1751371335087),
	(13, 'order', 'order', 604800000, false, NULL, 1751371335087),
	(13, 'order', 'page', 604800000, false, NULL, 1751371335087),
	(13, 'order', 'signup', 604800000, false, NULL, 1751371335087),
	(13, 'reordered', 'book', 604800000, false, NULL, 1751371335087),
	(13, 'reordered', 'mail', 604800000, false, NULL, 1751371335087),
	(13, 'reordered', 'order', 604800000, false, NULL, 1751371335087),
	(13, 'reordered', 'page', 604800000, false, NULL, 1751371335087),
	(13, 'reordered', 'signup', 604800000, false, NULL, 1751371335087),
	(13, 'signup', 'book', 604800000, false, NULL, 1751371335087),
	(13, 'signup', 'mail', 604800000, false, NULL, 1751371335087),
	(13, 'signup', 'order', 604800000, false, NULL, 1751371335087),
	(13, 'signup', 'page', 604800000, false, NULL, 1751371335087),
	(13, 'signup', 'signup', 604800000, false, NULL, 1751371335087);
INSERT INTO holdfast.schedule VALUES
	(3, 'hourly', '137aae32dee19523a9c8715d', 1748782900590, '{"form":1,"plan":{"rule":{"everyMs":3600000,"from":1748779300590},"startAt":null,"endAt":null,"overlap":"skip","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"hourly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748782900590,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'nightly', '33768bcc2677229f8fb5da0a', 1748826000000, '{"form":1,"plan":{"rule":{"cron":"0 3 * * *","timeZone":"Europe/Berlin"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"nightly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748826000000,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'paused', '9abb03077b0b5d98027b4619', NULL, '{"form":1,"plan":{"rule":{"cron":"@daily","timeZone":"UTC"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"paused\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748822400000,"isPaused":true,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(9, 'holdfast.sync:UPMfItQS_E', 'bf9b5f00b6c664e8700dd6f9', NULL, '{"form":1,"plan":{"rule":{"everyMs":60000,"from":0},"startAt":null,"endAt":0,"overlap":"allow","catchUp":"none","jitterMs":0,"deadlineMs":null,"job":{"id":"default/01JWNNXRCR1332PG30K40388RF","type":"holdfast.sync","payload":"\"app:\"","priority":0,"runAt":null,"delayMs":0,"deadlineAt":null,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"replayOf":null,"lane":"default"}},"progress":{"nextAt":null,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0,"sync":{"versions":["4AevkFxQHv"],"current":"4AevkFxQHv","leasedUntil":1748779627894,"forced":0}}}'),
	(9, 'app:kept', 'decf481cac00c458629307f8', 2064268800000, '{"form":1,"plan":{"rule":{"everyMs":86400000,"from":2064268800000},"startAt":2064268800000,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"report","payload":"\"kept\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"deduplication":{"kind":"unique","key":"kept"},"lane":"default"}},"progress":{"nextAt":2064268800000,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0,"isSynced":true}}'),
	(9, 'app:dropped', '5eec3e0154b1dcd7ca714916', 2064268800000, '{"form":1,"plan":{"rule":{"everyMs":86400000,"from":2064268800000},"startAt":2064268800000,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"report","payload":"\"dropped\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"deduplication":{"kind":"unique","key":"dropped"},"lane":"default"}},"progress":{"nextAt":2064268800000,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0,"isSynced":true}}');
INSERT INTO holdfast.sequence VALUES
	(163, 6, 'transfers', 'retrying', NULL),
	(164, 6, 'transfers', 'suspended', NULL),
	(166, 6, 'transfers', 'running', NULL),
	(188, 6, 'accounts', 'account/payer', NULL),
	(214, 6, 'accounts', 'account/closed', NULL),
	(215, 6, 'orders', 'order/reviewing', NULL),
	(235, 8, 'ledger', 'account', 'ledger/01JWNNXJHF1XBSEDMTA1TG9BBQ'),
	(241, 8, 'albums', 'album/erased', NULL),
	(243, 8, 'albums', 'album/asked', NULL),
	(260, 9, 'chats', 'support/edited', NULL);
INSERT INTO holdfast.sequence_deferred OVERRIDING SYSTEM VALUE VALUES
	(1, 6, 'transfers', 'committed');
INSERT INTO holdfast.series VALUES
	(-60000, 1748779260000, 2, '', '', '{1748779295937,0,0}'),
	(-600000, 1748779200000, 2, '', '', '{1748779295939,0,0}'),
	(60000, 1748779260000, 2, '', 'acts	act', '{0,0,1,0}'),
	(600000, 1748779200000, 2, '', 'acts	act', '{0,0,1,0}'),
	(60000, 1748779260000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 2, 'values', 'echo', '{17,0,0,0,0,0,0,2,6,9,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,17}'),
	(600000, 1748779200000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 2, 'values', 'echo', '{17,0,0,0,0,0,0,2,6,9,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,17}'),
	(60000, 1748779260000, 2, 'acts', 'act', '{5,4,2,0,9,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,2,0,7}'),
	(600000, 1748779200000, 2, 'acts', 'act', '{5,4,2,0,9,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,2,0,7}'),
	(0, 0, 2, '', '', '{1748779298475,1748779298475}'),
	(60000, 1748779260000, 3, '', '', '{0,0,0,1}'),
	(60000, 1748779260000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 3, '', '', '{1748779300738,1748779300738}'),
	(60000, 1748779260000, 3, 'default', 'part', '{1,0,1,0,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(600000, 1748779200000, 3, '', '', '{0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'part', '{1,0,1,0,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(-60000, 1748779260000, 3, '', '', '{1748779300852,0,0}'),
	(-60000, 1748779260000, 3, 'held', '', '{1748779300852,1,0}'),
	(-60000, 1748779260000, 3, 'ledger', '', '{1748779300852,5,0}'),
	(-600000, 1748779200000, 3, '', '', '{1748779300854,0,0}'),
	(-600000, 1748779200000, 3, 'held', '', '{1748779300854,1,0}'),
	(-600000, 1748779200000, 3, 'ledger', '', '{1748779300854,5,0}'),
	(60000, 1748779260000, 4, 'default', 'booking', '{0,0,2,0,1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(60000, 1748779260000, 4, 'default', 'segment', '{1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 4, 'default', 'task', '{1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'default', 'booking', '{0,0,2,0,1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(0, 0, 4, '', '', '{1748779305020,1748779305020}'),
	(600000, 1748779200000, 4, 'default', 'segment', '{1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'default', 'task', '{1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 4, 'secrets', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'secrets', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 12, '', '', '{1748779333757,1748779333757}'),
	(-60000, 1748779260000, 5, '', '', '{1748779307805,0,0}'),
	(-60000, 1748779260000, 5, 'postponed', '', '{1748779307805,2,0}'),
	(-600000, 1748779200000, 5, '', '', '{1748779307808,0,0}'),
	(-600000, 1748779200000, 5, 'postponed', '', '{1748779307808,2,0}'),
	(60000, 1748779260000, 6, 'orders', 'order', '{11,0,0,0,0,0,0,0,1,10,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,2,0,3,4}'),
	(0, 0, 6, '', '', '{1748779314112,1748779314112}'),
	(0, 0, 5, '', '', '{1748779309952,1748779309952}'),
	(60000, 1748779260000, 5, 'unique', 'quick', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 5, 'unique', 'quick', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 6, 'transfers', 'transfer', '{0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 6, 'transfers', 'transfer', '{0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 6, 'accounts', 'account', '{8,0,0,0,0,0,0,5,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,4,0,0,0,3,1}'),
	(600000, 1748779200000, 6, 'accounts', 'account', '{8,0,0,0,0,0,0,5,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,4,0,0,0,3,1}'),
	(60000, 1748779260000, 6, 'sessions', 'session', '{1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 6, 'sessions', 'session', '{1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 6, 'orders', 'order', '{11,0,0,0,0,0,0,0,1,10,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,2,0,3,4}'),
	(0, 0, 8, '', '', '{1748779322545,1748779322545}'),
	(0, 0, 7, '', '', '{1748779318914,1748779318914}'),
	(60000, 1748779320000, 8, 'plain', 'echo', '{1,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779320000, 8, 'plain', 'pay', '{0,0,1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'plain', 'echo', '{1,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'plain', 'pay', '{0,0,1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779320000, 8, 'encrypted', 'echo', '{1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779320000, 8, 'encrypted', 'pay', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'encrypted', 'echo', '{1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'encrypted', 'pay', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779320000, 8, 'ledger', 'entry', '{0,0,1,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'ledger', 'entry', '{0,0,1,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779320000, 8, 'albums', 'album', '{3,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,2}'),
	(600000, 1748779200000, 8, 'albums', 'album', '{3,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,2}'),
	(-60000, 1748779320000, 8, '', '', '{1748779322665,0,0}'),
	(-60000, 1748779320000, 8, 'albums', '', '{1748779322665,2,0}'),
	(-60000, 1748779320000, 8, 'encrypted', '', '{1748779322665,1,0}'),
	(-60000, 1748779320000, 8, 'plain', '', '{1748779322665,1,0}'),
	(-600000, 1748779200000, 8, '', '', '{1748779322667,0,0}'),
	(-600000, 1748779200000, 8, 'albums', '', '{1748779322667,2,0}'),
	(-600000, 1748779200000, 8, 'encrypted', '', '{1748779322667,1,0}'),
	(-600000, 1748779200000, 8, 'plain', '', '{1748779322667,1,0}'),
	(60000, 1748779320000, 9, 'calls', 'call', '{1,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 9, 'calls', 'call', '{1,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 9, '', '', '{1748779328333,1748779328333}'),
	(60000, 1748779320000, 9, 'orders', 'order', '{1,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 9, 'orders', 'order', '{1,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779320000, 9, 'records', 'record', '{1,0,1,0,0,0,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,1}'),
	(60000, 1748779320000, 9, 'shipments', 'shipment', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 9, 'shipments', 'shipment', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779320000, 9, 'chats', 'support', '{4,0,0,0,0,0,1,1,1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,1,1,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 9, 'chats', 'support', '{4,0,0,0,0,0,1,1,1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,1,1,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779320000, 9, 'ranked', 'record', '{2,0,0,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}'),
	(600000, 1748779200000, 9, 'ranked', 'record', '{2,0,0,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}'),
	(600000, 1748779200000, 9, 'records', 'record', '{1,0,1,0,0,0,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,1}'),
	(0, 0, 10, '', '', '{1748779330401,1748779330401}'),
	(60000, 1748779320000, 10, 'repairs', 'caller', '{0,0,1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779320000, 10, 'repairs', 'task', '{0,0,4,0,2,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,3}'),
	(600000, 1748779200000, 10, 'repairs', 'caller', '{0,0,1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 10, 'repairs', 'task', '{0,0,4,0,2,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,3}'),
	(60000, 1748779320000, 12, 'backoff', 'order', '{0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 12, 'backoff', 'order', '{0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779320000, 12, 'fallback', 'fallback', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 12, 'fallback', 'fallback', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779320000, 12, 'undone', 'undo', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 12, 'undone', 'undo', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779320000, 12, 'redriven', 'order', '{0,0,1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 12, 'redriven', 'order', '{0,0,1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 13, '', '', '{1748779335125,1748779335125}'),
	(60000, 1748779320000, 13, 'order', 'order', '{0,0,2,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}');
INSERT INTO holdfast.series VALUES
	(600000, 1748779200000, 13, 'order', 'order', '{0,0,2,0,0,0,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}');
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
	(1, 1748779309486000, 1748779339486, 5, 3, 0, 'billing', 'fixture-host-16459-6f34f8fd', '{"heldBy":1748779309486000,"crashes":0,"through":0,"suspect":null}');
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
	(2, 'backlog:', 'dead-worker', 1748779304857),
	(2, 'callers:', 'dead-worker', 1748779304857),
	(2, 'clock:', 'dead-worker', 1748779304857),
	(2, 'maintain:9OByOnMBff', 'dead-worker', 1748779304857),
	(2, 'poll:wyfnE-9wLj', 'dead-worker', 1748779304857),
	(2, 'reap:cw_M0P8qvr', 'dead-worker', 1748779304857),
	(2, 'schedules:RfOFlw8X7t', 'dead-worker', 1748779304857),
	(5, 'backlog:', 'steps-worker', 1748779315771),
	(5, 'callers:', 'steps-worker', 1748779315771),
	(5, 'clock:', 'steps-worker', 1748779315771),
	(5, 'maintain:Bd7AJT77ku', 'steps-worker', 1748779315771),
	(5, 'poll:5RhsuIRQqa', 'steps-worker', 1748779315771),
	(5, 'reap:aA0HWA1ARr', 'steps-worker', 1748779315771),
	(5, 'schedules:RfOFlw8X7t', 'steps-worker', 1748779315771),
	(5, 'poll:72o979p-ZH', 'batches-worker', 1748779315805),
	(5, 'poll:nR0GWrQySX', 'ledger-worker', 1748779315824),
	(5, 'reap:or5dPweDoj', 'ledger-worker', 1748779315824),
	(5, 'poll:tcb29bgi4x', 'bulk-worker', 1748779316085),
	(6, 'backlog:', 'killed', 1748779320283),
	(6, 'callers:', 'killed', 1748779320283),
	(6, 'clock:', 'killed', 1748779320283),
	(6, 'maintain:hksi7e_bPC', 'killed', 1748779320283),
	(6, 'poll:H2v7R6dbQO', 'killed', 1748779320283),
	(6, 'reap:pusCkxmgKa', 'killed', 1748779320283),
	(6, 'schedules:RfOFlw8X7t', 'killed', 1748779320283),
	(7, 'backlog:', 'short-exports-worker', 1748779324937),
	(7, 'callers:', 'short-exports-worker', 1748779324937),
	(7, 'clock:', 'short-exports-worker', 1748779324937),
	(7, 'maintain:uhGnj_ISbo', 'short-exports-worker', 1748779324937),
	(7, 'poll:9tZpkHvOmU', 'short-exports-worker', 1748779324937),
	(7, 'reap:8-aXaGEIjc', 'short-exports-worker', 1748779324937),
	(7, 'schedules:RfOFlw8X7t', 'short-exports-worker', 1748779324937),
	(7, 'poll:HIkOW4e9-A', 'long-exports-worker', 1748779325272),
	(7, 'poll:PPo_T1QlLN', 'agents-worker', 1748779325397);
INSERT INTO holdfast.throttle VALUES
	(2, 'limited', 'IN_FLIGHT_EXCEEDED', 2, 1748779298418, 1748779298564),
	(4, 'hooks', 'ENQUEUE_RATE_EXCEEDED', 1, 1748779304228, 1748779304228);
INSERT INTO holdfast.topic VALUES
	(3, 'ledger', 2, NULL, 0, 0, 1, 0, 0),
	(5, 'ledger', 4, 1, 256, 0, 1, 0, 0);
INSERT INTO holdfast.unknown_type VALUES
	(5, 'postponed', 'unhandled', 1748779307765, 1748779307765);
INSERT INTO holdfast.worker VALUES
	(2, 'dead-worker', 1748779298357, '{"lanes":["lost","limited"],"moreLanes":0,"leaseMs":30000,"retentionMs":[{"completed":null,"cancelled":null,"dlq":null}],"host":"fixture-host","pid":15345,"nodeVersion":"20.20.2","version":"2.0.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":71,"childMemoryMb":0,"types":["act"],"moreTypes":0,"upMs":16}'),
	(5, 'steps-worker', 1748779309271, '{"lanes":["steps"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":16459,"nodeVersion":"20.20.2","version":"2.0.0","concurrency":40,"running":0,"isStopping":false,"memoryMb":82,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":3}'),
	(5, 'batches-worker', 1748779309305, '{"lanes":["batches"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":16459,"nodeVersion":"20.20.2","version":"2.0.0","concurrency":40,"running":0,"isStopping":false,"memoryMb":77,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":16}'),
	(5, 'ledger-worker', 1748779309324, '{"lanes":["ledger"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":16459,"nodeVersion":"20.20.2","version":"2.0.0","concurrency":40,"running":0,"isStopping":false,"topics":["ledger"],"memoryMb":80,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":3}'),
	(5, 'fixture-host-16459-6f34f8fd@orders/billing', 1748779309438, '{"lanes":[],"moreLanes":0,"leaseMs":30000,"host":"fixture-host","pid":16459,"nodeVersion":"20.20.2","version":"2.0.0","concurrency":6,"running":0,"isStopping":false,"groups":["orders/billing"],"types":[],"moreTypes":0,"upMs":53}'),
	(5, 'bulk-worker', 1748779309585, '{"lanes":["bulk"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":16459,"nodeVersion":"20.20.2","version":"2.0.0","concurrency":40,"running":0,"isStopping":false,"memoryMb":95,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":3}'),
	(7, 'agents-worker', 1748779318897, '{"lanes":["agents"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":16644,"nodeVersion":"20.20.2","version":"2.0.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":105,"childMemoryMb":0,"types":["agent","render","checkout","export"],"moreTypes":0,"upMs":6}'),
	(6, 'killed', 1748779313783, '{"lanes":["transfers","accounts","orders"],"moreLanes":0,"definitions":[{"type":"account","entity":{"queue":"accounts","version":2,"messageTypes":["deposit","pay","plan","unplan"],"hasConcurrencyKey":false}},{"type":"session","entity":{"queue":"sessions","version":1,"messageTypes":["open"],"hasConcurrencyKey":false,"idleMs":86400000}},{"type":"order","entity":{"queue":"orders","version":1,"messageTypes":["xstate.init","HOLD","PAY","SHIP","REVIEW","CANCEL","APPROVE"],"hasConcurrencyKey":false,"chart":"eJy1lVFLwzAQx7+K3HMpiuhD34YOHIgOBUWkD7E5t2BMQprNlbHvLkmTNtW2ypx7GXf993/3u1zb5y1oKQ1kW2AUMpCaooYE3rCKIlMphAwK+a7kSlBIgIm1fMMSsuc8AaOJKJlhUvhEaYhxF2PXVCoUrXUdeGdi5DsrrG85E8wwwiEzeoWjhbYgBWRwdXt9aZ2IXqCxeV9uiZxCvku8bD556lMpUjGxiHT3V7N5n7BcMqW60rvpw2z62CfWuGb40VVv3FRS8mpQp6fnx/aXdiZDkZMKMn+txxY3imm0VPGQXYlozg48zNkH3+b841gvJjcX0+s+uIKIAjlHOgh3cuYZGkLfRiCMBHtj+pMLoE04jArF0paCIWQPQaXAlBRG6tTfkAAnL8jtI+ASR1bSNxqXH2+72aPQeJQYad2qBhvf66wiTGfeQtrwL4jt9gfGODMCWcsGMSfz+d3tw7TT1RiWt2vB6sRf0MJqBrA29livTBD++xfkV//2vEKFOHOYGh6/tg+z2NM53yVQLBmnGoU7qFIXzaCdEcUNZCc710TnU9No4hU5wMemNvqvr834Dka7RvgHqcrumvnWiFJaru0zmcBiRbTtuv4f2L2v9wWsKHGgA8x3+ScEa7Gl"}}],"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":null,"dlq":null}],"host":"fixture-host","pid":16535,"nodeVersion":"20.20.2","version":"2.0.0","concurrency":8,"running":0,"isStopping":false,"memoryMb":84,"childMemoryMb":0,"types":["transfer","account","session","order","ship"],"moreTypes":0,"upMs":18}'),
	(7, 'short-exports-worker', 1748779318437, '{"lanes":["short-exports"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":16644,"nodeVersion":"20.20.2","version":"2.0.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":92,"childMemoryMb":0,"types":["agent","render","checkout","export"],"moreTypes":0,"upMs":18}'),
	(7, 'long-exports-worker', 1748779318772, '{"lanes":["long-exports"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":16644,"nodeVersion":"20.20.2","version":"2.0.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":105,"childMemoryMb":0,"types":["agent","render","checkout","export"],"moreTypes":0,"upMs":3}');
SELECT pg_catalog.setval('holdfast.deduplication_deferred_seq_seq', 1, true);
SELECT pg_catalog.setval('holdfast.event_waiting_seq_seq', 5, true);
SELECT pg_catalog.setval('holdfast.job_seq_seq', 292, true);
SELECT pg_catalog.setval('holdfast.namespace_namespace_id_seq', 13, true);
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
CREATE TRIGGER feed_watch AFTER UPDATE OF is_feed_enabled, has_all_changes ON holdfast.stream FOR EACH ROW WHEN ((((new.is_feed_enabled AND new.has_all_changes) IS TRUE) <> ((old.is_feed_enabled AND old.has_all_changes) IS TRUE))) EXECUTE FUNCTION holdfast.feed_watch();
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
