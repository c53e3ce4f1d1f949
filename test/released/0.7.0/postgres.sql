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
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    AS $$
DECLARE
  lease "holdfast".batch_lease;
  merged "holdfast".job := OLD;
BEGIN
  SELECT * INTO lease FROM "holdfast".batch_lease
  WHERE namespace_id = OLD.namespace_id AND epoch > OLD.lease_epoch AND max_seq >= OLD.seq AND OLD.seq = ANY (seqs);
  -- Case 1: the job is not a member, so the statement proceeds.
  IF NOT FOUND THEN
    IF TG_OP = 'DELETE' THEN RETURN OLD; END IF;
    RETURN NEW;
  END IF;

  -- Case 2: the statement claims the job, finishes it or sets it aside (`parked`). Returning NULL makes it skip the
  -- job, as if another worker had just claimed it. The update changes nothing itself, but calls this trigger again,
  -- which spills the lease in case 3.
  IF TG_OP = 'DELETE' OR NEW.state = 'running' OR NEW.parked THEN
    UPDATE "holdfast".job SET state = state WHERE seq = OLD.seq;
    RETURN NULL;
  END IF;

  -- Case 3: any other update. The job is running, so only these columns may change. `merged` is the old row with the
  -- allowed changes, and differs from NEW if the statement changed anything else.
  merged.cancel_requested := NEW.cancel_requested;
  merged.has_dependencies := NEW.has_dependencies;
  merged.has_history := NEW.has_history;
  merged.signals := NEW.signals;
  merged.trimmed_attempts := NEW.trimmed_attempts;
  merged.token := NEW.token;
  -- `*=` compares the rows byte by byte, because `json` columns have no equality operator.
  IF NOT merged *= NEW THEN
    RAISE serialization_failure USING MESSAGE = format('could not change job %s because it is running', OLD.id);
  END IF;

  -- Spill the lease. Its token replaces any that the statement set, and ends with the job's 0-based index in `seqs`.
  merged.state := 'running';
  merged.attempts := OLD.attempts + 1;
  merged.worker_id := lease.worker_id;
  merged.started_at := lease.started_at;
  merged.updated_at := lease.started_at;
  merged.lease_expires_at := lease.expires_at;
  merged.lease_epoch := lease.epoch;
  merged.token := lease.token || (array_position(lease.seqs, OLD.seq) - 1);
  RETURN merged;
END
$$;
CREATE FUNCTION holdfast.batch_lease_holds(in_ns integer, in_seq bigint, in_epoch bigint) RETURNS boolean
    LANGUAGE plpgsql STABLE SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
  PERFORM FROM "holdfast".batch_leases(in_ns) WHERE epoch > in_epoch AND max_seq >= in_seq AND in_seq = ANY (seqs);
  RETURN FOUND;
END
$$;
CREATE FUNCTION holdfast.batch_lease_is_allowed(in_ns integer, in_queues text[], jobs bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF jobs = 0 OR NOT pg_try_advisory_xact_lock_shared('"holdfast".batch_lease'::regclass::oid::integer, in_ns) THEN
    RETURN false;
  END IF;
  RETURN NOT EXISTS (
    SELECT FROM "holdfast".queue_policy WHERE namespace_id = in_ns AND queue = ANY (in_queues) AND limited
  );
END
$$;
CREATE FUNCTION holdfast.batch_lease_limit() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
  PERFORM pg_advisory_xact_lock('"holdfast".batch_lease'::regclass::oid::integer, NEW.namespace_id);
  -- NULL selects all members. Spilling locks a batch, so the batches are sorted to prevent deadlocks.
  PERFORM "holdfast".batch_lease_spill(NEW.namespace_id, lease.token, NULL)
  FROM (
    SELECT token FROM "holdfast".batch_leases(NEW.namespace_id) WHERE NEW.queue = ANY (queues) ORDER BY epoch, token
  ) AS lease;
  RETURN NULL;
END
$$;
CREATE FUNCTION holdfast.batch_lease_may_list(in_ns integer, in_queue text, in_seq bigint) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    AS $$
BEGIN
  PERFORM FROM "holdfast".batch_lease
  WHERE namespace_id OPERATOR(pg_catalog.=) in_ns
    AND max_seq OPERATOR(pg_catalog.>=) in_seq
    AND in_queue OPERATOR(pg_catalog.=) ANY (queues)
  -- Makes the planner read the primary key instead of the table, which has many dead rows.
  ORDER BY namespace_id, token
  LIMIT 1;
  RETURN FOUND;
END
$$;
CREATE FUNCTION holdfast.batch_lease_spill(in_ns integer, in_token text, ordinals integer[]) RETURNS void
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
DECLARE
  lease "holdfast".batch_lease;
  remaining bigint[];
  previous_setting text := coalesce(current_setting('holdfast_batch.checked', true), '');
BEGIN
  SELECT * INTO lease FROM "holdfast".batch_lease WHERE namespace_id = in_ns AND token = in_token FOR UPDATE;
  IF NOT FOUND THEN RETURN; END IF;

  -- Replace the requested members with gaps.
  remaining := ARRAY(
    SELECT CASE WHEN ordinals IS NULL OR member.i - 1 = ANY (ordinals) THEN 0 ELSE member.seq END
    FROM unnest(lease.seqs) WITH ORDINALITY AS member (seq, i)
  );
  IF remaining = lease.seqs THEN RETURN; END IF;

  -- Write their leases. The setting turns off the trigger `batch_lease_guard`, which would try to spill them too.
  PERFORM set_config('holdfast_batch.checked', 'on', true);
  UPDATE "holdfast".job AS job
  SET
    state = 'running',
    attempts = job.attempts + 1,
    worker_id = lease.worker_id,
    started_at = lease.started_at,
    updated_at = lease.started_at,
    lease_expires_at = lease.expires_at,
    lease_epoch = lease.epoch,
    token = lease.token || (member.i - 1)
  FROM unnest(lease.seqs, remaining) WITH ORDINALITY AS member (seq, remaining_seq, i)
  -- The two arrays differ at the requested members. `= ANY (ARRAY[…])` forces one index lookup per member.
  WHERE member.seq <> member.remaining_seq AND job.seq = ANY (ARRAY[member.seq]) AND job.lease_epoch < lease.epoch;
  PERFORM set_config('holdfast_batch.checked', previous_setting, true);

  -- Delete the batch if only gaps remain.
  IF 0 = ALL (remaining) THEN
    DELETE FROM "holdfast".batch_lease WHERE namespace_id = in_ns AND token = in_token;
  ELSE
    UPDATE "holdfast".batch_lease SET seqs = remaining WHERE namespace_id = in_ns AND token = in_token;
  END IF;
END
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
    LANGUAGE plpgsql STABLE ROWS 10
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    AS $$
BEGIN
  RETURN QUERY SELECT * FROM "holdfast".batch_lease WHERE namespace_id = in_ns;
  IF FOUND THEN RETURN; END IF;
  -- The table also looks empty if maintenance has truncated and refilled it since the snapshot was taken. Its file
  -- (`relfilenode`) then differs from the one that the snapshot shows.
  PERFORM FROM pg_catalog.pg_class
  WHERE oid = '"holdfast".batch_lease'::regclass AND relfilenode <> pg_relation_filenode(oid);
  IF FOUND THEN RETURN QUERY SELECT * FROM "holdfast".batch_leases_after_rewrite(in_ns); END IF;
END
$$;
CREATE FUNCTION holdfast.batch_leases_after_rewrite(in_ns integer) RETURNS SETOF holdfast.batch_lease
    LANGUAGE plpgsql
    AS $$
BEGIN
  RETURN QUERY SELECT * FROM "holdfast".batch_lease WHERE namespace_id = in_ns;
END
$$;
CREATE FUNCTION holdfast.batch_leases_now(in_ns integer, in_queues text[], known text[], after bigint) RETURNS SETOF holdfast.batch_lease
    LANGUAGE plpgsql ROWS 10
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    AS $$
BEGIN
  RETURN QUERY SELECT * FROM "holdfast".batch_lease WHERE namespace_id = in_ns AND queues && in_queues
    AND token <> ALL (known);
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
  max_input_bytes CONSTANT integer := 1048576;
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
      CASE WHEN left(payloads[i], 2) = E'\\x' THEN decode(substr(payloads[i], 3), 'hex') END,
      traces[i]
    );
    -- The JSON array `[partition, offset]`. The offset is not known yet.
    RETURN NEXT '[' || hashes[i] % target.partitions || ',null]';
  END LOOP;
END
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
    CASE WHEN left(in_payload, 2) = E'\\x' THEN decode(substr(in_payload, 3), 'hex') END,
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
CREATE FUNCTION holdfast.key_hint_add(in_ns integer, in_queue text, in_key text, in_seq bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
BEGIN
  INSERT INTO "holdfast".key_hint (namespace_id, queue, key, seq) VALUES (in_ns, in_queue, in_key, in_seq);
  RETURN true;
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

  RETURN QUERY
  -- Each sequence, with the `id` and `state` of its head. They are NULL if it has finished, or if there never was one.
  WITH locked AS MATERIALIZED (
    SELECT input.queue, input.key, stored.row_id, stored.head_seq IS NULL AS is_new, head.id, head.state
    FROM unnest(queues, keys) AS input (queue, key)
    CROSS JOIN LATERAL (
      SELECT ctid AS row_id, head_seq FROM "holdfast".sequence
      WHERE namespace_id = in_ns AND queue = input.queue AND key = input.key
      LIMIT 1
    ) AS stored
    LEFT JOIN LATERAL (SELECT job.id, job.state FROM "holdfast".job WHERE seq = stored.head_seq LIMIT 1) AS head ON true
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
      SELECT job.seq, job.id FROM "holdfast".job
      WHERE namespace_id = in_ns AND queue = locked.queue AND job.state = 'waiting'
        -- With `=`, the planner could get the order from the primary key, and scan all jobs.
        AND sequence BETWEEN locked.key AND locked.key
      ORDER BY sequence, seq
      LIMIT 1
    ) AS next_job ON true
    WHERE locked.id IS NULL
  ),
  -- Case B: release the job, and record it as the head.
  released AS (
    UPDATE "holdfast".job AS job
    SET
      -- `now_ms` was read before the wait for the locks, so the job can be newer.
      state = CASE WHEN job.run_at > greatest(job.updated_at, now_ms) THEN 'scheduled' ELSE 'queued' END,
      -- The first job of a sequence has not waited for another job, so it keeps its place in the queue.
      run_at = CASE WHEN headless.is_new THEN job.run_at ELSE greatest(job.run_at, now_ms) END,
      updated_at = greatest(job.updated_at, now_ms)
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
        AND (deduplication IS NULL OR "holdfast".job_try_lock(seq, xmin))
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
          AND (deduplication IS NULL OR "holdfast".job_try_lock(seq, xmin))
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
    mark uuid DEFAULT gen_random_uuid() NOT NULL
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
                CASE
                    WHEN (lease.seq IS NULL) THEN job.state
                    ELSE 'running'::text
                END AS state,
            job.priority,
            (job.attempts + ((lease.seq IS NOT NULL))::integer) AS attempts,
            job.max_attempts,
            job.created_at,
            job.run_at,
            COALESCE(lease.started_at, job.started_at) AS started_at,
            NULL::bigint AS finished_at,
            COALESCE(lease.expires_at, job.lease_expires_at) AS lease_expires_at,
            job.deadline_at,
            COALESCE(lease.worker_id, job.worker_id) AS worker_id,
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
           FROM ((holdfast.job
             JOIN holdfast.namespace ON ((namespace.namespace_id = job.namespace_id)))
             LEFT JOIN ( SELECT unnest(batch_lease.seqs) AS seq,
                    batch_lease.epoch,
                    batch_lease.started_at,
                    batch_lease.expires_at,
                    batch_lease.worker_id
                   FROM holdfast.batch_lease) lease ON (((lease.seq = job.seq) AND (lease.epoch > job.lease_epoch))))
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
CREATE TABLE holdfast.migration (
    version integer NOT NULL,
    name text NOT NULL,
    checksum text NOT NULL,
    breaking boolean NOT NULL,
    applied_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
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
    key text NOT NULL COLLATE pg_catalog."C"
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
CREATE TABLE holdfast.throttle (
    namespace_id integer NOT NULL,
    queue text NOT NULL COLLATE pg_catalog."C",
    reason text NOT NULL COLLATE pg_catalog."C",
    count bigint NOT NULL,
    first_at bigint NOT NULL,
    last_at bigint NOT NULL
);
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
	(28, 1748779304548, 1748779304958, 1748779304548, 1748779304921841, 1748779304958, NULL, NULL, NULL, 1748779304921, 1749038504958, NULL, 0.2521489999999176, 20243, 2, 0, 1, 7, 0, 3, false, false, 'brief/01JWNNX1K3EY4AV7A9Y8KW6ZQA', 'brief', 'completed', 'act', '1748779304921841:first-worker:327192085986fb519a3b5780.0', 'first-worker', 'brief', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.archive_undated VALUES
	(24, 1748779304496, 1748779304530, 1748779304496, 0, 1748779304530, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNNX1HFF8NV9XCC0BQQ3C3E', 'acts', 'cancelled', 'act', NULL, NULL, 'cancelled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(23, 1748779304485, 1748779304721, 1748779304485, 0, 1748779304721, 1748779304482, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNNX1H31R2MZ1H1DXV0NRHV', 'acts', 'dlq', 'act', NULL, NULL, NULL, NULL, NULL, 'DEADLINE_EXCEEDED', NULL, NULL, '{"code":"DEADLINE_EXCEEDED","message":"the deadline passed while the job was waiting to start or resume"}', NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1748779304339, 1748779304849, 1748779304339, 1748779304726210, 1748779304849, NULL, NULL, NULL, 1748779304726, NULL, NULL, 44.04230800000005, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNX1CF7G7YWE3DG3MXSGHM', 'values', 'completed', 'echo', '1748779304726210:first-worker:7915700993555ca1c3a6de0e.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, '[{"line": "{\"at\":1748779304784,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"text\":\"é 漢字 👩‍🚀\",\"list\":[1,2.5,true,false,null],\"empty\":{},\"none\":[]}}}", "number": 1, "lease_epoch": 1748779304726210}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 1748779304377, 1748779304849, 1748779304377, 1748779304726210, 1748779304849, NULL, NULL, NULL, 1748779304726, NULL, NULL, 30.846763999999894, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNX1CVC2VS5D7KQY4MFY10', 'values', 'completed', 'echo', '1748779304726210:first-worker:7915700993555ca1c3a6de0e.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, NULL, '"plain text"', NULL, '"plain text"', NULL, '"plain text"', NULL, NULL, '[{"line": "{\"at\":1748779304785,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"plain text\"}}", "number": 1, "lease_epoch": 1748779304726210}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 1748779304389, 1748779304849, 1748779304389, 1748779304726210, 1748779304849, NULL, NULL, NULL, 1748779304726, NULL, NULL, 30.580713999999716, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNX1E34XBQWMZ97VMZ0FD7', 'values', 'completed', 'echo', '1748779304726210:first-worker:7915700993555ca1c3a6de0e.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, NULL, '""', NULL, '""', NULL, '""', NULL, NULL, '[{"line": "{\"at\":1748779304786,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"\"}}", "number": 1, "lease_epoch": 1748779304726210}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 1748779304391, 1748779304849, 1748779304391, 1748779304726210, 1748779304849, NULL, NULL, NULL, 1748779304726, NULL, NULL, 30.32034399999975, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNX1E62CVCS1MD0T5PCR8A', 'values', 'completed', 'echo', '1748779304726210:first-worker:7915700993555ca1c3a6de0e.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, NULL, 'null', NULL, 'null', NULL, 'null', NULL, NULL, '[{"line": "{\"at\":1748779304786,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":null}}", "number": 1, "lease_epoch": 1748779304726210}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(6, 1748779304395, 1748779304849, 1748779304395, 1748779304726210, 1748779304849, NULL, NULL, NULL, 1748779304726, NULL, NULL, 30.176547000000028, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNX1E99MSVXHZQRAARQY38', 'values', 'completed', 'echo', '1748779304726210:first-worker:7915700993555ca1c3a6de0e.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, NULL, '\x', NULL, '\x', NULL, '\x', NULL, '[{"line": "{\"at\":1748779304786,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{}}", "number": 1, "lease_epoch": 1748779304726210}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(7, 1748779304404, 1748779304849, 1748779304404, 1748779304726210, 1748779304849, NULL, NULL, NULL, 1748779304726, NULL, NULL, 30.348055000000386, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNX1EC4DZWTNBEMQ01R7A6', 'values', 'completed', 'echo', '1748779304726210:first-worker:7915700993555ca1c3a6de0e.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '[{"line": "{\"at\":1748779304795,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"2024-02-29T12:34:56.789Z\"}}", "number": 1, "lease_epoch": 1748779304726210}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(25, 1748779304536, 1748779304891, 1748779304536, 1748779304849088, 1748779304891, NULL, NULL, NULL, 1748779304849, NULL, NULL, 0.20022700000026816, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNX1JQETC138DCZJSGK6TF', 'acts', 'completed', 'act', '1748779304849088:first-worker:d18b72026594bf7a6da0bdde.4', 'first-worker', 'completed', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(26, 1748779304540, 1748779304891, 1748779304540, 1748779304849088, 1748779304891, NULL, NULL, 3600000, 1748779304849, NULL, 1748782904891, 0.05884700000024168, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNX1JV8VMVP90KKTNXC2ZJ', 'acts', 'completed', 'act', '1748779304849088:first-worker:d18b72026594bf7a6da0bdde.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(8, 1748779304408, 1748779304952, 1748779304408, 1748779304921841, 1748779304952, NULL, NULL, NULL, 1748779304921, NULL, NULL, 16.606283000000076, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNX1EP2WE03BT0XYMFK6A3', 'values', 'completed', 'echo', '1748779304921841:first-worker:327192085986fb519a3b5780.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '[{"line": "{\"at\":1748779304931,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[\"1208925819614629174706176\",\"-1\",\"0\"]}}", "number": 1, "lease_epoch": 1748779304921841}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9, 1748779304412, 1748779304952, 1748779304412, 1748779304921841, 1748779304952, NULL, NULL, NULL, 1748779304921, NULL, NULL, 15.966571999999815, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNX1EVESQZWAXMEK4YGJZ4', 'values', 'completed', 'echo', '1748779304921841:first-worker:327192085986fb519a3b5780.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '[{"line": "{\"at\":1748779304932,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[4 bytes]\"}}", "number": 1, "lease_epoch": 1748779304921841}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(10, 1748779304416, 1748779304952, 1748779304416, 1748779304921841, 1748779304952, NULL, NULL, NULL, 1748779304921, NULL, NULL, 15.623833999999988, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNX1EZ4FG4PNS5VGQ6DV7P', 'values', 'completed', 'echo', '1748779304921841:first-worker:327192085986fb519a3b5780.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '[{"line": "{\"at\":1748779304932,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[13 bytes]\"}}", "number": 1, "lease_epoch": 1748779304921841}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(11, 1748779304420, 1748779304952, 1748779304420, 1748779304921841, 1748779304952, NULL, NULL, NULL, 1748779304921, NULL, NULL, 15.230367999999999, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNX1F32D6XWPD98GSJMSKN', 'values', 'completed', 'echo', '1748779304921841:first-worker:327192085986fb519a3b5780.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '[{"line": "{\"at\":1748779304933,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[0,\"NaN\",\"Infinity\",\"-Infinity\"]}}", "number": 1, "lease_epoch": 1748779304921841}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(12, 1748779304424, 1748779304952, 1748779304424, 1748779304921841, 1748779304952, NULL, NULL, NULL, 1748779304921, NULL, NULL, 14.88100200000008, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNX1F77F3S9T1EPGNMT0C0', 'values', 'completed', 'echo', '1748779304921841:first-worker:327192085986fb519a3b5780.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '[{"line": "{\"at\":1748779304934,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"in\":[null,null]}}}", "number": 1, "lease_epoch": 1748779304921841}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(84, 1748779311285, 1748779311488, 1748779311285, 1748779311403631, 1748779311488, NULL, NULL, NULL, 1748779311403, NULL, NULL, 0.8026579999998376, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNX82AWSAS7STK93RRX000', 'default', 'completed', 'segment', '1748779311403631:default-worker:b147cbd2af956fdad5d042aa.0', 'default-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNX7Z6ADY2A9DATGCHRCCK"}}', NULL, NULL, '"first"', NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(195, 1748779318957, 1748779319075, 1748779318957, 1748779319018576, 1748779319075, NULL, NULL, NULL, 1748779319018, NULL, NULL, 41.22832800000015, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNXFNB5VQRP45AVP1DXH9X', 'orders', 'completed', 'order', '1748779319018576:first-worker:606cd211dfcba786236b35eb.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"recalled","message":"xstate.init","version":1}}}', NULL, NULL, '4', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/recalled'),
	(197, 1748779318972, 1748779319141, 1748779318972, 1748779319091848, 1748779319141, NULL, NULL, NULL, 1748779319091, NULL, NULL, 27.564654999999902, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNXFNV7SA75R7M5XNPYRPN', 'orders', 'completed', 'order', '1748779319091848:first-worker:62ef38b31a4dab9c53206249.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"xstate.init","version":1}}}', NULL, NULL, '5', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/reviewing'),
	(13, 1748779304427, 1748779304977, 1748779304427, 1748779304958931, 1748779304977, NULL, NULL, NULL, 1748779304958, NULL, NULL, 8.520696999999927, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNX1FA71X72ZDSCY95DXNN', 'values', 'completed', 'echo', '1748779304958931:first-worker:8171630d5def764398cac764.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, NULL, '[{"line": "{\"at\":1748779304965,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"before\\u0000after\"}}", "number": 1, "lease_epoch": 1748779304958931}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(20, 1748779304472, 1748779305005, 1748779304873, 1748779304971934, 1748779305005, NULL, NULL, NULL, 1748779304971, NULL, NULL, NULL, -1, 2, 0, 2, 2, 0, 3, true, false, 'acts/01JWNNX1GQ58W05DBBVRAT7301', 'acts', 'dlq', 'act', '1748779304971934:first-worker:0ae9f28ac801e90f49202bfb.2', 'first-worker', NULL, NULL, NULL, 'MAX_ATTEMPTS_EXCEEDED', '{"kind":"immediate","attempts":2,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}', '[{"job_seq":20,"lease_epoch":1748779304849088,"started_at":1748779304849,"finished_at":1748779304873,"duration_ms":0.2537889999998697,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}, 
 {"job_seq":20,"lease_epoch":1748779304971934,"started_at":1748779304971,"finished_at":1748779305005,"duration_ms":0.07895700000017314,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}]', '{"do":"fail"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(27, 1748779304542, 1748779305023, 1748779304542, 1748779304971934, 1748779305023, NULL, NULL, 0, 1748779304971, NULL, NULL, 0.14706500000011147, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNX1JX0AGS46X4X6KAJJ42', 'acts', 'completed', 'act', '1748779304971934:first-worker:0ae9f28ac801e90f49202bfb.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(16, 1748779304441, 1748779305084, 1748779304441, 1748779305043542, 1748779305084, NULL, NULL, NULL, 1748779305043, NULL, NULL, 26.561200999999983, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNX1FQ70ZSYSRJ6KBRM1CH', 'values', 'completed', 'echo', '1748779305043542:first-worker:2ec91f9bd346fb781b484665.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '[{"lease_epoch" : 1748779305043542, "number" : 1, "line" : "{\"at\":1748779305050,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"integers\":[127,128,-128,-129,255,256,-256,-257,32767,32768,-32768,-32769,65535,65536,-65536,-65537,2147483647,2147483648,-2147483648,-2147483649,4294967295,4294967296,-4294967296,-4294967297,4503599627370495,4503599627370496,-4503599627370496,-4503599627370497],\"fractions\":[0.5,0.1,1e-300,-1.5],\"flags\":[true,false,null]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(17, 1748779304454, 1748779305084, 1748779304454, 1748779305043542, 1748779305084, NULL, NULL, NULL, 1748779305043, NULL, NULL, 25.807329999999638, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNX1G337BYT1WXSYKM2YA1', 'values', 'completed', 'echo', '1748779305043542:first-worker:2ec91f9bd346fb781b484665.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '[{"lease_epoch" : 1748779305043542, "number" : 1, "line" : "{\"at\":1748779305051,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"texts\":[\"\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"],\"bytes\":[\"[0 bytes]\",\"[1 bytes]\",\"[2 bytes]\",\"[4 bytes]\",\"[8 bytes]\",\"[16 bytes]\",\"[17 bytes]\",\"[255 bytes]\",\"[256 bytes]\"],\"list\":[0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16],\"keys\":{\"key 0\":0,\"key 1\":1,\"key 2\":2,\"key 3\":3,\"key 4\":4,\"key 5\":5,\"key 6\":6,\"key 7\":7,\"key 8\":8,\"key 9\":9,\"key 10\":10,\"key 11\":11,\"key 12\":12,\"key 13\":13,\"key 14\":14,\"key 15\":15,\"key 16\":16}}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(18, 1748779304462, 1748779305084, 1748779304462, 1748779305043542, 1748779305084, NULL, NULL, NULL, 1748779305043, NULL, NULL, 25.112479999999778, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNX1GB5TJGSCYCMPWDTD8V', 'values', 'completed', 'echo', '1748779305043542:first-worker:2ec91f9bd346fb781b484665.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '[{"lease_epoch" : 1748779305043542, "number" : 1, "line" : "{\"at\":1748779305052,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"inner\":[{\"inner\":\"[array]\"}]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(14, 1748779304432, 1748779304995, 1748779304432, 1748779304971934, 1748779304995, NULL, NULL, NULL, 1748779304971, NULL, NULL, 8.622643000000153, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNX1FF8ETWD6FJNTZ3JKFH', 'values', 'completed', 'echo', '1748779304971934:first-worker:0ae9f28ac801e90f49202bfb.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, NULL, '[{"line": "{\"at\":1748779304985,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"half � a pair\"}}", "number": 1, "lease_epoch": 1748779304971934}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(15, 1748779304437, 1748779304995, 1748779304437, 1748779304971934, 1748779304995, NULL, NULL, NULL, 1748779304971, NULL, NULL, 8.613444999999956, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNX1FK7EBSJNQ9XMBASWDD', 'values', 'completed', 'echo', '1748779304971934:first-worker:0ae9f28ac801e90f49202bfb.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '[{"line": "{\"at\":1748779304985,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"nul\":\"before\\u0000after\",\"surrogate\":\"half � a pair\",\"emoji\":\"👩‍🚀\"}}}", "number": 1, "lease_epoch": 1748779304971934}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(19, 1748779304468, 1748779305087, 1748779304989, 1748779305043542, 1748779305087, NULL, NULL, NULL, 1748779305043, NULL, NULL, 0.13777600000003076, -1, 2, 0, 3, 5, 0, 3, true, false, 'acts/01JWNNX1GKB0CB905CFE1M55V8', 'acts', 'completed', 'act', '1748779305043542:first-worker:2ec91f9bd346fb781b484665.3', 'first-worker', NULL, 'trace-1', NULL, NULL, '{"kind":"immediate","attempts":5,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}', '[{"job_seq":19,"lease_epoch":1748779304849088,"started_at":1748779304849,"finished_at":1748779304873,"duration_ms":1.6104580000001079,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 1","name":"Error","stack":"Error: failure 1","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}, 
 {"job_seq":19,"lease_epoch":1748779304971934,"started_at":1748779304971,"finished_at":1748779304989,"duration_ms":0.1899399999997513,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}]', '{"do":"failTwice"}', NULL, NULL, NULL, '"at last"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(29, 1748779305157, 1748779305223, 1748779305157, 1748779305186950, 1748779305223, NULL, NULL, NULL, 1748779305186, NULL, NULL, 0.15300399999978254, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNX25SBY52QVFABBQ7RT32', 'acts', 'completed', 'act', '1748779305186950:first-worker:4451f1d5f0413142c851bccc.0', 'first-worker', NULL, NULL, 'acts/01JWNNX1GSF5ESRPE119P0DHD3', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"replayed"}', NULL, NULL, NULL, '{"did":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(21, 1748779304474, 1748779304887, 1748779304474, 1748779304849088, 1748779304887, NULL, NULL, NULL, 1748779304849, NULL, NULL, NULL, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNX1GSF5ESRPE119P0DHD3', 'acts', 'dlq', 'act', '1748779304849088:first-worker:d18b72026594bf7a6da0bdde.2', 'first-worker', 'dead', NULL, NULL, 'CARD_DECLINED', NULL, NULL, '{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}', '[{"job_seq":21,"lease_epoch":1748779304849088,"started_at":1748779304849,"finished_at":1748779304887,"duration_ms":0.41756400000031135,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}}]', '{"do":"refuse"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'acts/01JWNNX25SBY52QVFABBQ7RT32', NULL, NULL, NULL),
	(67, 1748779308324, 1748779308665, 1748779308324, 1748779308543443, 1748779308665, NULL, NULL, NULL, 1748779308543, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNX5921T4BQ7ZAPSVXQDZ6', 'default', 'dlq', 'part', '1748779308543443:first-worker:3beaaf731f6687d9d4a41f1f.5', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}', '[{"job_seq":67,"lease_epoch":1748779308543443,"started_at":1748779308543,"finished_at":1748779308665,"duration_ms":1.0841299999999592,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(65, 1748779308317, 1748779308708, 1748779308317, 1748779308543443, 1748779308708, NULL, NULL, NULL, 1748779308543, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNX58WAND8CVR80G0JQPB1', 'default', 'dlq', 'order', '1748779308543443:first-worker:3beaaf731f6687d9d4a41f1f.3', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}', '[{"job_seq":65,"lease_epoch":1748779308543443,"started_at":1748779308543,"finished_at":1748779308708,"duration_ms":51.93582399999991,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779308635, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779308543443}", "value" : "{\"name\":\"charge\",\"input\":\"dead\"}"}]', NULL, NULL),
	(66, 1748779308319, 1748779308728, 1748779308319, 1748779308543443, 1748779308728, NULL, NULL, NULL, 1748779308543, NULL, NULL, 0.6071039999999357, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNX58Z29SPBY6MMZ1YSK6D', 'default', 'completed', 'part', '1748779308543443:first-worker:3beaaf731f6687d9d4a41f1f.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"done"', NULL, NULL, NULL, '{"name":"part","input":"done"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(70, 1748779308409, 1748779308785, 1748779308409, 0, 1748779308785, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 3, 0, 0, 7, 0, 3, false, false, 'default/01JWNNX5AK3NJYBDZZ8CHB1A32', 'default', 'cancelled', 'join', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNNX5921T4BQ7ZAPSVXQDZ6"]}}', '{"code":"PARENT_FAILED","message":"parent job default/01JWNNX5921T4BQ7ZAPSVXQDZ6 was dead-lettered"}', NULL, 'null', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(76, 1748779310508, 1748779310762, 1748779310508, 1748779310673388, 1748779310762, NULL, NULL, NULL, 1748779310673, NULL, NULL, NULL, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNX7C4CX0ATSFH69T5Q09R', 'default', 'dlq', 'booking', '1748779310673388:default-worker:985eaf6d6f1e21bb6faaf0e9.0', 'default-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', '{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}', '[{"job_seq":76,"lease_epoch":1748779310673388,"started_at":1748779310673,"finished_at":1748779310762,"duration_ms":11.201709000000164,"attempt":1,"outcome":"failed","worker_id":"default-worker","failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}]', '"enqueued"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(78, 1748779311025, 1748779311190, 1748779311025, 1748779311102386, 1748779311190, NULL, NULL, NULL, 1748779311102, NULL, NULL, NULL, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNX7XDEP5XRY69DQVSYCBG', 'default', 'dlq', 'booking', '1748779311102386:default-worker:8f39accf9454e5b95a0aca77.0', 'default-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', '{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}', '[{"job_seq":78,"lease_epoch":1748779311102386,"started_at":1748779311102,"finished_at":1748779311190,"duration_ms":0.31212200000004486,"attempt":1,"outcome":"failed","worker_id":"default-worker","failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}]', '"pending"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(79, 1748779311051, 1748779311277, 1748779311051, 1748779311102386, 1748779311277, NULL, NULL, NULL, 1748779311102, NULL, NULL, 0.8988480000000436, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNX7XN64KTPDYBZJP9A4EB', 'default', 'completed', 'task', '1748779311102386:default-worker:8f39accf9454e5b95a0aca77.1', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"throttled"', NULL, NULL, NULL, '"throttled"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"kind":"throttle","key":"period","forMs":315360000000}', NULL),
	(105, 1748779312027, 1748779312257, 1748779312027, 1748779312204420, 1748779312257, NULL, NULL, NULL, 1748779312204, NULL, NULL, 0.19289600000001883, -1, 4, 0, 1, 7, 0, 3, false, false, 'secrets/01JWNNX8WQ7BM0MNC807MKSMNS', 'secrets', 'completed', 'task', '1748779312204420:secrets-worker:85d55adb4e9065463903f0ad.0', 'secrets-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b3187deeac8c8eae0656f864f8bd11fbb3504bcc4204badcfced81c6f9ddec53761d8dd9f0b0d3177c6678f3616', NULL, NULL, NULL, '\xc10201026b31929cbcc56954421144fc7e23b4d8f7d73a462c887bcd94288a3d2421c2966de796fef65acf2e6e0955bc9dd1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(112, 1748779314349, 1748779316475, 1748779314349, 1748779316431824, 1748779316475, NULL, NULL, NULL, 1748779316431, NULL, NULL, 0.6381119999998646, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNXB5B2PSXJ0ZEV39T223T', 'bulk', 'completed', 'quick', '1748779316431824:bulk-worker:4b23f49a90afebc18c61afc7~b.b.0', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '0', NULL, NULL, NULL, '0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(113, 1748779314357, 1748779316475, 1748779314357, 1748779316431824, 1748779316475, NULL, NULL, NULL, 1748779316431, NULL, NULL, 0.10500000000001819, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNXB5K26ZFJSNZFYRNTSBS', 'bulk', 'completed', 'quick', '1748779316431824:bulk-worker:4b23f49a90afebc18c61afc7~b.b.1', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '1', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(114, 1748779314368, 1748779316475, 1748779314368, 1748779316431824, 1748779316475, NULL, NULL, NULL, 1748779316431, NULL, NULL, 0.0491629999999077, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNXB5ZBESNTCDQR0EZ3VHV', 'bulk', 'completed', 'quick', '1748779316431824:bulk-worker:4b23f49a90afebc18c61afc7~b.b.2', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2', NULL, NULL, NULL, '2', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(115, 1748779314372, 1748779316475, 1748779314372, 1748779316431824, 1748779316475, NULL, NULL, NULL, 1748779316431, NULL, NULL, 0.05413100000009763, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNXB6300A4WXJESDV02SXR', 'bulk', 'completed', 'quick', '1748779316431824:bulk-worker:4b23f49a90afebc18c61afc7~b.b.3', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '3', NULL, NULL, NULL, '3', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(162, 1748779316621, 1748779316730, 1748779316621, 1748779316681415, 1748779316730, NULL, NULL, NULL, 1748779316681, NULL, NULL, 0.6662019999998847, -1, 5, 0, 1, 7, 0, 3, false, false, 'unique/01JWNNXDBY966K0CJZRRF4AQFG', 'unique', 'completed', 'quick', '1748779316681415:unique-worker:1a100edfc6aa6de381e38c5b~b.0', 'unique-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"owner"', NULL, NULL, NULL, '"owner"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"kind":"unique","key":"locked"}', NULL),
	(165, 1748779318346, 1748779318491, 1748779318346, 0, 1748779318491, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 6, 0, 0, 7, 0, 3, false, false, 'transfers/01JWNNXF1S3509SPZZ0GQT9PDQ', 'transfers', 'cancelled', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"suspended cancelled"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'suspended'),
	(173, 1748779318516, 1748779318647, 1748779318516, 1748779318608097, 1748779318647, NULL, NULL, NULL, 1748779318608, NULL, NULL, 19.178899, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNXF7HCW7NS09F0EPWW4VG', 'accounts', 'completed', 'account', '1748779318608097:first-worker:6efc6bef78b918015d204cd3.0', 'first-worker', '["account/payer","opening"]', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"payer","message":"deposit","version":2}}}', NULL, NULL, '100', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/payer'),
	(174, 1748779318525, 1748779318647, 1748779318525, 1748779318608097, 1748779318647, NULL, NULL, NULL, 1748779318608, NULL, NULL, 18.877332000000024, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNXF7S24SPC282GWE6WJH4', 'accounts', 'completed', 'account', '1748779318608097:first-worker:6efc6bef78b918015d204cd3.1', 'first-worker', '["account/closed","opening"]', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"closed","message":"deposit","version":2}}}', NULL, NULL, '100', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/closed'),
	(175, 1748779318531, 1748779318647, 1748779318531, 1748779318608097, 1748779318647, NULL, NULL, NULL, 1748779318608, NULL, NULL, 18.878001999999924, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNXF819V2TRWVV1ST57BC8', 'accounts', 'completed', 'account', '1748779318608097:first-worker:6efc6bef78b918015d204cd3.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"interest","due":"1h","amount":1}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(176, 1748779318540, 1748779318691, 1748779318654, 1748779318666650, 1748779318691, NULL, NULL, NULL, 1748779318666, NULL, NULL, 4.957908999999972, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNXF879KQ66PC7ZP6QX4KX', 'accounts', 'completed', 'account', '1748779318666650:first-worker:f69ef1b98e59488c052ed96c.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"interest","due":"2h","amount":2}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(177, 1748779318547, 1748779318717, 1748779318695, 1748779318700829, 1748779318717, NULL, NULL, NULL, 1748779318700, NULL, NULL, 8.223205999999891, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNXF8HCAXTFKGFZMVK8Z4G', 'accounts', 'completed', 'account', '1748779318700829:first-worker:26d9278b10d548d065145f22.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"cleared","due":"1h","amount":4}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(178, 1748779318557, 1748779318740, 1748779318723, 1748779318728779, 1748779318740, NULL, NULL, NULL, 1748779318728, NULL, NULL, 2.013998999999785, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNXF8VBWZWJ697BT32R706', 'accounts', 'completed', 'account', '1748779318728779:first-worker:a9e5924bd281234fd35ab3d7.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"unplan","version":2}}}', NULL, NULL, '"cleared"', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(179, 1748779318572, 1748779318767, 1748779318742, 1748779318748065, 1748779318767, NULL, NULL, NULL, 1748779318748, NULL, NULL, 4.353047999999944, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNXF9745F6PEDSZ92AJXVX', 'accounts', 'completed', 'account', '1748779318748065:first-worker:702f87498336f1ce873c3126.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"bonus","due":"3650d","amount":8}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(180, 1748779318577, 1748779318808, 1748779318776, 1748779318785691, 1748779318808, NULL, NULL, NULL, 1748779318785, NULL, NULL, 8.013385000000198, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNXF9F9VRJCSVRRPWJDG1T', 'accounts', 'completed', 'account', '1748779318785691:first-worker:5be4311917e739e6f1d54d6a.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"fee","due":"3650d","amount":16}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(186, 1748779318838, 1748779318870, 1748779318838, 1748779318850498, 1748779318870, NULL, NULL, NULL, 1748779318850, NULL, NULL, 3.509030000000166, -1, 6, 0, 1, 7, 0, 3, false, false, 'sessions/01JWNNXFHMDV4WFS4MHVCRG146', 'sessions', 'completed', 'session', '1748779318850498:first-worker:880ba90d585fdec3d5152809.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"abandoned","message":"open","version":1}}}', NULL, NULL, '"ada"', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'session/abandoned'),
	(190, 1748779318916, 1748779319075, 1748779318916, 1748779319018576, 1748779319075, NULL, NULL, NULL, 1748779319018, NULL, NULL, 41.250249999999824, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNXFM1B38PKM3K15WJMF2R', 'orders', 'completed', 'order', '1748779319018576:first-worker:606cd211dfcba786236b35eb.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"expiring","message":"xstate.init","version":1}}}', NULL, NULL, '1', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/expiring'),
	(191, 1748779318925, 1748779319075, 1748779318925, 1748779319018576, 1748779319075, NULL, NULL, NULL, 1748779319018, NULL, NULL, 41.284186999999974, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNXFMB7651TJ5VA7GNB1SD', 'orders', 'completed', 'order', '1748779319018576:first-worker:606cd211dfcba786236b35eb.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"held","message":"xstate.init","version":1}}}', NULL, NULL, '2', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/held'),
	(193, 1748779318941, 1748779319075, 1748779318941, 1748779319018576, 1748779319075, NULL, NULL, NULL, 1748779319018, NULL, NULL, 41.220370999999886, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNXFMT2EH9CR5QCCKWT75C', 'orders', 'completed', 'order', '1748779319018576:first-worker:606cd211dfcba786236b35eb.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"shipping","message":"xstate.init","version":1}}}', NULL, NULL, '3', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/shipping'),
	(200, 1748779319001, 1748779319141, 1748779319001, 1748779319091848, 1748779319141, NULL, NULL, NULL, 1748779319091, NULL, NULL, 27.589760999999953, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNXFPPA8CC35230MVKWT7B', 'orders', 'completed', 'order', '1748779319091848:first-worker:62ef38b31a4dab9c53206249.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"xstate.init","version":1}}}', NULL, NULL, '6', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/paying'),
	(192, 1748779318933, 1748779319141, 1748779319081, 1748779319091848, 1748779319141, NULL, NULL, NULL, 1748779319091, NULL, NULL, 28.815355999999838, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNXFMK0XCKBRDSYT075542', 'orders', 'completed', 'order', '1748779319091848:first-worker:62ef38b31a4dab9c53206249.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"held","message":"HOLD","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"held","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/held'),
	(194, 1748779318949, 1748779319141, 1748779319081, 1748779319091848, 1748779319141, NULL, NULL, NULL, 1748779319091, NULL, NULL, 28.850599999999986, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNXFN1FPWNMS99YWRH4J7W', 'orders', 'completed', 'order', '1748779319091848:first-worker:62ef38b31a4dab9c53206249.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"shipping","message":"SHIP","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"shipping","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/shipping'),
	(196, 1748779318965, 1748779319245, 1748779319081, 1748779319167905, 1748779319245, NULL, NULL, NULL, 1748779319167, NULL, NULL, 51.494913000000224, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNXFNK646T79K3C2QXWX36', 'orders', 'completed', 'order', '1748779319167905:first-worker:74bb230c4d609756128aa54e.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"recalled","message":"SHIP","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"shipping","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/recalled'),
	(198, 1748779318985, 1748779319245, 1748779319154, 1748779319167905, 1748779319245, NULL, NULL, NULL, 1748779319167, NULL, NULL, 50.825327000000016, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNXFP58HY1WKK456QH346F', 'orders', 'completed', 'order', '1748779319167905:first-worker:74bb230c4d609756128aa54e.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"REVIEW","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"reviewing","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/reviewing'),
	(199, 1748779318994, 1748779319302, 1748779319253, 1748779319267761, 1748779319302, NULL, NULL, NULL, 1748779319267, NULL, NULL, 10.471258999999918, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNXFPF87QSF4482YRAR189', 'orders', 'completed', 'order', '1748779319267761:first-worker:69dfaca97e5ab12ac7b65ce0.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"APPROVE","version":1}}}', NULL, NULL, '{"by":"ada"}', NULL, NULL, NULL, '{"isHandled":true,"value":"reviewing","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/reviewing'),
	(212, 1748779319454, 1748779320878, 1748779319454, 1748779320725658, 1748779320878, NULL, NULL, NULL, 1748779320725, NULL, NULL, 79.91462699999988, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNXG4R81YGC1DA61VB144T', 'orders', 'completed', 'order', '1748779320725658:killed:05cf88328092088df362b4d8.2', 'killed', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"PAY","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"paying","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/paying');
INSERT INTO holdfast.attempt VALUES
	(22, 1748779304849088, 1748779304849, 1748779304873, 1.0332409999996344, 1, 'failed', 'first-worker', '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}'),
	(109, 1748779313951814, 1748779313951, 1748779314012, 11.24614900000006, 1, 'released', 'first-worker', NULL),
	(110, 1748779314057615, 1748779314057, 1748779314104, 0.5200689999999213, 1, 'released', 'first-worker', NULL),
	(163, 1748779318212506, 1748779318212, 1748779318265, 12.318461999999954, 1, 'failed', 'first-worker', '{"code":"HANDLER_ERROR","message":"retry after 1h","name":"RetryAfter","retryAfterMs":3600000}');
INSERT INTO holdfast.batch_lease VALUES
	(1748779316431824, 1748779316431, 1748779916431, 151, 1748779314520, 151, 0, 5, 'bulk', '1748779316431824:bulk-worker:4b23f49a90afebc18c61afc7~b.b.', 'bulk-worker', '{bulk}', '{0,0,0,0,116,117,118,119,120,121,122,123,124,125,126,127,128,129,130,131,132,133,134,135,136,137,138,139,140,141,142,143,144,145,146,147,148,149,150,151}', '{"(4,25)","(4,26)","(4,27)","(4,28)","(4,29)","(4,30)","(4,31)","(4,32)","(4,33)","(4,34)","(4,35)","(4,36)","(1,5)","(1,6)","(1,7)","(1,8)","(1,28)","(1,29)","(1,30)","(1,31)","(1,32)","(1,33)","(1,34)","(1,35)","(1,36)","(1,37)","(1,38)","(1,39)","(1,40)","(1,41)","(1,42)","(1,43)","(1,44)","(1,45)","(1,46)","(1,47)","(1,48)","(1,49)","(1,50)","(1,51)"}');
INSERT INTO holdfast.child VALUES
	(1748779310364, 3, 0, 'default/01JWNNX59B1WJZBZBX5E0KJ67G', 'default', '{"parents":["held/01JWNNX597EW0SQR72H12R4PY9"],"onFailure":"cancel","delayMs":0}'),
	(1748779313294, 4, 0, 'default/01JWNNX82AWSAS7STK93RRX002', 'default', '{"parents":["~subjob/default/01JWNNX7Z6ADY2A9DATGCHRCCK:default/01JWNNX82AWSAS7STK93RRX:3:1:0:0"],"onFailure":"run","delayMs":0}'),
	(1748779313332, 4, 0, 'default/01JWNNX82CSFTD07CTKE4PX001', 'default', '{"parents":["~subjob/default/01JWNNX7ZCCHJZ20WAJPQW5E4R:default/01JWNNX82CSFTD07CTKE4PX:2:1:0:0"],"onFailure":"run","delayMs":0}'),
	(4505348406682182, 4, 0, 'default/01JWNNX8HF883X18FM6ZBBEAW3', 'default', '{"parents":[],"onFailure":"run","delayMs":null}');
INSERT INTO holdfast.counter VALUES
	(2, 'values', 'completed', 17, '7ddc6c62-3adc-450e-b1e1-6ae2173727e3'),
	(2, 'acts', 'completed', 5, 'bfc1bc32-344a-4443-a576-3c70c1b5d2dd'),
	(4, 'default', 'completed', 2, 'e04586e2-f9b5-47f9-9c19-e1190af203d0'),
	(2, 'brief', 'completed', 1, '7f3826e0-9888-46c7-b0df-ff5b96885b3f'),
	(2, 'acts', 'dlq', 3, 'fe439766-eb71-4e77-93f8-2e088d2663ec'),
	(2, 'acts', 'cancelled', 1, '09ed8d9c-c249-43e7-b909-b884ae7a58df'),
	(4, 'default', 'dlq', 2, '4193a8f1-6d43-4bd3-8f9d-c074d199fb7d'),
	(4, 'secrets', 'completed', 1, 'd73aeace-2dbf-445b-8482-dcd98751f647'),
	(3, 'default', 'completed', 1, '8784bb91-d2bf-46a6-81c6-f1e4dbcacf51'),
	(3, 'default', 'dlq', 2, '90d4d5b6-2661-4f97-af51-c750271000bf'),
	(3, 'default', 'cancelled', 1, '73735327-797b-4438-809a-b78b1c70360b'),
	(5, 'bulk', 'completed', 4, '078557c2-84e5-46f4-805f-86f044804279'),
	(5, 'unique', 'completed', 1, '29a87500-6834-4da3-9171-f5164b59a0f0'),
	(6, 'transfers', 'cancelled', 1, 'ee4f60cb-7b35-4b00-830f-043d9de88249'),
	(6, 'accounts', 'completed', 3, '5d9e5189-87e3-4f51-9142-69c83b09ca58'),
	(6, 'accounts', 'completed', 1, '94c64732-c14b-477c-af10-735a0ada2bb3'),
	(6, 'accounts', 'completed', 1, '97775f88-e0e9-4b66-997a-e72ce2597907'),
	(6, 'accounts', 'completed', 1, '7b7727a6-8874-4981-b1d6-12d08ab94a74'),
	(6, 'accounts', 'completed', 1, 'dd5391bd-f4e8-4265-a43c-78214b0f201c'),
	(6, 'accounts', 'completed', 1, '991d042d-cb96-409d-8f6b-b22e451e8dd7'),
	(6, 'sessions', 'completed', 1, '301481f9-0ca7-4cda-8aa0-d6da703568f2'),
	(6, 'orders', 'completed', 4, 'be310c1e-d054-405b-b6ec-10143a5a5c9f'),
	(6, 'orders', 'completed', 4, '7d5f2627-5d91-458c-a6af-2bb18bd833fc'),
	(6, 'orders', 'completed', 2, 'f56bd6df-9c70-4916-9b5e-1827c696f1ef'),
	(6, 'orders', 'completed', 1, '33110057-d22d-450b-a6d3-e8cde887827a'),
	(6, 'orders', 'completed', 1, 'c2174468-6fbe-4804-96a1-091c2a159c45');
INSERT INTO holdfast.deduplication VALUES
	(1748865710888, 4, 'throttle["hooks","undo","default/01JWNNX7C4CX0ATSFH69T5Q09R"]', 'hooks/01JWNNX7NANX30JKXGSXBFG505', NULL, NULL, NULL),
	(2064139311046, 4, 'throttle["default","task","period"]', 'default/01JWNNX7XN64KTPDYBZJP9A4EB', NULL, NULL, NULL),
	(NULL, 4, '["default","task","account"]', 'default/01JWNNX8GVC5RE02QKXX1ZDXGC', NULL, NULL, NULL),
	(NULL, 4, '["default","reindex","busy"]', 'default/01JWNNX7YJE5V2WW7ARQ412F0C', 'default/01JWNNX8HF883X18FM6ZBBEAW3', 'default/01JWNNX8HF883X18FM6ZBBEAW3', '[["047ecd06","default/01JWNNX8HF883X18FM6ZBBEAW3"]]'),
	(NULL, 4, '["default","reindex","idle"]', 'default/01JWNNX8JB3HBX3VY0HZJTV8TR', NULL, 'default/01JWNNX8JB3HBX3VY0HZJTV8TR', '[["047ecd06","default/01JWNNX8K6CHXJT03JNG90MABC"]]'),
	(NULL, 5, '["unique","quick","locked"]', 'unique/01JWNNXDBY966K0CJZRRF4AQFG', NULL, NULL, NULL);
INSERT INTO holdfast.deduplication_deferred OVERRIDING SYSTEM VALUE VALUES
	(1, 5, '["unique","quick","locked"]');
INSERT INTO holdfast.dependency VALUES
	(3, 0, 'held/01JWNNX597EW0SQR72H12R4PY9', 'default/01JWNNX59B1WJZBZBX5E0KJ67G'),
	(3, 1, 'default/01JWNNX58Z29SPBY6MMZ1YSK6D', 'default/01JWNNX59B1WJZBZBX5E0KJ67G'),
	(3, 1, 'default/01JWNNX5921T4BQ7ZAPSVXQDZ6', 'default/01JWNNX5AK3NJYBDZZ8CHB1A32'),
	(4, 0, 'default/01JWNNX7XDEP5XRY69DQVSYCBG', '~hook/'),
	(4, 0, 'default/01JWNNX7Z6ADY2A9DATGCHRCCK', '~caller/default/01JWNNX7Z6ADY2A9DATGCHRCCK:default/01JWNNX82AWSAS7STK93RRX:3:1:0:0'),
	(4, 0, 'default/01JWNNX7ZCCHJZ20WAJPQW5E4R', '~caller/default/01JWNNX7ZCCHJZ20WAJPQW5E4R:default/01JWNNX82CSFTD07CTKE4PX:2:1:0:0'),
	(4, 0, 'default/01JWNNX82AWSAS7STK93RRX001', '~subjob/default/01JWNNX7Z6ADY2A9DATGCHRCCK:default/01JWNNX82AWSAS7STK93RRX:3:1:0:0'),
	(4, 0, 'default/01JWNNX82AWSAS7STK93RRX002', '~subjob/default/01JWNNX7Z6ADY2A9DATGCHRCCK:default/01JWNNX82AWSAS7STK93RRX:3:1:0:0'),
	(4, 0, 'default/01JWNNX82CSFTD07CTKE4PX000', '~subjob/default/01JWNNX7ZCCHJZ20WAJPQW5E4R:default/01JWNNX82CSFTD07CTKE4PX:2:1:0:0'),
	(4, 0, 'default/01JWNNX82CSFTD07CTKE4PX001', '~subjob/default/01JWNNX7ZCCHJZ20WAJPQW5E4R:default/01JWNNX82CSFTD07CTKE4PX:2:1:0:0'),
	(4, 1, 'default/01JWNNX82AWSAS7STK93RRX000', '~subjob/default/01JWNNX7Z6ADY2A9DATGCHRCCK:default/01JWNNX82AWSAS7STK93RRX:3:1:0:0'),
	(4, 0, 'default/01JWNNX8KR2QX7AD6SRCPRAN9A', '~hook/'),
	(4, 0, 'default/01JWNNX8MBBAVD4PVKQDRSX23C', '~hook/'),
	(6, 0, 'orders/01JWNNXFTN0VHR8HWM92C1T58W', '~task/eyJuYW1lIjoib3JkZXIiLCJhZGRyZXNzIjp7ImtleSI6InNoaXBwaW5nIiwibWVzc2FnZSI6InhzdGF0ZS5yZXN1bHQiLCJ2ZXJzaW9uIjoxLCJ0YXNrIjp7Im5hbWUiOiIyOnNoaXAiLCJpZCI6Im9yZGVycy8wMUpXTk5YRlROMFZIUjhIV005MkMxVDU4VyJ9fX0'),
	(6, 0, 'orders/01JWNNXFXR6Z2EN7Y82CWTEHBJ', '~task/eyJuYW1lIjoib3JkZXIiLCJhZGRyZXNzIjp7ImtleSI6InJlY2FsbGVkIiwibWVzc2FnZSI6InhzdGF0ZS5yZXN1bHQiLCJ2ZXJzaW9uIjoxLCJ0YXNrIjp7Im5hbWUiOiIyOnNoaXAiLCJpZCI6Im9yZGVycy8wMUpXTk5YRlhSNloyRU43WTgyQ1dURUhCSiJ9fX0'),
	(6, 0, 'orders/01JWNNXFTN0VHR8HWM92C1T58W', '~caller/orders/01JWNNXFTN0VHR8HWM92C1T58W:shipments/01JWNNXFYS2WFZ83P5XJ3ZM:1:1:1:0'),
	(6, 0, 'shipments/01JWNNXFYS2WFZ83P5XJ3ZM000', '~subjob/orders/01JWNNXFTN0VHR8HWM92C1T58W:shipments/01JWNNXFYS2WFZ83P5XJ3ZM:1:1:1:0'),
	(6, 0, 'orders/01JWNNXFXR6Z2EN7Y82CWTEHBJ', '~caller/orders/01JWNNXFXR6Z2EN7Y82CWTEHBJ:shipments/01JWNNXG0KJ0931T09MRNQ6:1:1:1:0'),
	(6, 0, 'shipments/01JWNNXG0KJ0931T09MRNQ6000', '~subjob/orders/01JWNNXFXR6Z2EN7Y82CWTEHBJ:shipments/01JWNNXG0KJ0931T09MRNQ6:1:1:1:0'),
	(6, 0, 'orders/01JWNNXHFPA8C9N2TZPSEMWM0S', '~task/eyJuYW1lIjoib3JkZXIiLCJhZGRyZXNzIjp7ImtleSI6InBheWluZyIsIm1lc3NhZ2UiOiJ4c3RhdGUucmVzdWx0IiwidmVyc2lvbiI6MSwidGFzayI6eyJuYW1lIjoiMjpjaGFyZ2UiLCJpZCI6Im9yZGVycy8wMUpXTk5YSEZQQThDOU4yVFpQU0VNV00wUyJ9fX0');
INSERT INTO holdfast.enqueue_limiter VALUES
	(2, 'limited', 6, 2592000000, 12959999658, 1748779305477, NULL, NULL),
	(3, 'ledger', 1, 3600000, 3600000, 8640000000000000, true, NULL),
	(4, 'hooks', 1, 3600000, 3600000, 1748779310931, NULL, NULL),
	(4, 'tenants', 0, 1, 0, 0, NULL, true),
	(5, 'ledger', 1, 3600000, 3600000, 8640000000000000, true, NULL);
INSERT INTO holdfast.enqueue_receipt VALUES
	(10, 1748779318454, 6, 'transfers', 'ebe3d0bd11e95dca08ecd8b9'),
	(19, 1748779318839, 6, 'sessions', 'ebe3d0bd11e95dca08ecd8b9'),
	(34, 1748779320997, 6, 'accounts', 'ebe3d0bd11e95dca08ecd8b9'),
	(35, 1748779321015, 6, 'orders', 'ebe3d0bd11e95dca08ecd8b9');
INSERT INTO holdfast.entity VALUES
	(1748779318649, 6, 'accounts', 'account', 'payer', 'accounts/01JWNNXF7HCW7NS09F0EPWW4VG', '{"version":2,"activeAt":1748779318633,"timers":[]}', NULL, '\x83a86f70656e65644174d40230a762616c616e6365c70303313030a7656e74726965739164'),
	(1748779318650, 6, 'accounts', 'account', 'closed', 'accounts/01JWNNXF7S24SPC282GWE6WJH4', '{"version":2,"activeAt":1748779318633,"timers":[]}', NULL, '\x83a86f70656e65644174d40230a762616c616e6365c70303313030a7656e74726965739164'),
	(1748779318809, 6, 'accounts', 'account', 'saver', 'accounts/01JWNNXF9F9VRJCSVRRPWJDG1T', '{"version":2,"activeAt":1748779318804,"timers":[{"name":"interest","id":"accounts/01JWNNXFCN8Q8QWGJQRABKB2NN","dueAt":1748786518678,"message":"deposit"},{"name":"bonus","id":"accounts/01JWNNXFF43YY455KKNFHF7SG2","dueAt":2064139318757,"message":"deposit"},{"name":"fee","id":"accounts/01JWNNXFGM7V5WNWJ6R6YKCX7Y","dueAt":2064139318804,"message":"deposit"}]}', NULL, '\x83a86f70656e65644174d40230a762616c616e6365d40330a7656e747269657390'),
	(1748779318871, 6, 'sessions', 'session', 'abandoned', 'sessions/01JWNNXFHMDV4WFS4MHVCRG146', '{"version":1,"activeAt":1748779318868,"timers":[{"name":"$idle","id":"sessions/01JWNNXFJKE5QQKDKPM02N026H","dueAt":1748865718868,"message":"$idle"}]}', '"ada"', NULL),
	(1748779319077, 6, 'orders', 'order', 'expiring', 'orders/01JWNNXFM1B38PKM3K15WJMF2R', '{"version":1,"activeAt":1748779319070,"machine":{"status":"active","states":["order.open"]},"timers":[{"name":"1:xstate.after.3600000.order.open","id":"orders/01JWNNXFRX32SVPFVMEAFSS1YR","dueAt":1748782919039,"message":"xstate.timer"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e58464d31423338504b4d334b3135574a4d463252a8736e617073686f7485a6737461747573a6616374697665a576616c7565a46f70656ea7636f6e7465787483a5746f74616c01a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e80a86d616368696e65739186a66e756d62657200a673746174657391aa6f726465722e6f70656eab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a66166746572739184a26964bf7873746174652e61667465722e333630303030302e6f726465722e6f70656ea57374617465aa6f726465722e6f70656ea77375626a656374a733363030303030a6746172676574ad6f726465722e65787069726564a7696e766f6b657390a674696d6572739186a46e616d65d921313a7873746174652e61667465722e333630303030302e6f726465722e6f70656ea26964bf7873746174652e61667465722e333630303030302e6f726465722e6f70656ea6736f7572636500a674617267657400a56576656e7481a474797065bf7873746174652e61667465722e333630303030302e6f726465722e6f70656ea56475654174cb427972b95ad7f000ab696e766f636174696f6e7390aa6c6173744e756d62657201a573746570739186a66e756d62657201a26174cb427972b5ebeff000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656ea7656d697474656490a9656d6974436f756e7400'),
	(1748779319149, 6, 'orders', 'order', 'held', 'orders/01JWNNXFMK0XCKBRDSYT075542', '{"version":1,"activeAt":1748779319125,"machine":{"status":"active","states":["order.held"]},"timers":[{"name":"2:xstate.after.315360000000.order.held","id":"orders/01JWNNXFTM0FE2SF05MNM9WF7C","dueAt":2064139319105,"message":"xstate.timer"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e58464d4237363531544a35564137474e42315344a8736e617073686f7485a6737461747573a6616374697665a576616c7565a468656c64a7636f6e7465787483a5746f74616c02a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e80a86d616368696e65739186a66e756d62657200a673746174657391aa6f726465722e68656c64ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a66166746572739184a26964d9247873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a57374617465aa6f726465722e68656c64a77375626a656374ac333135333630303030303030a6746172676574ad6f726465722e65787069726564a7696e766f6b657390a674696d6572739186a46e616d65d926323a7873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a26964d9247873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a6736f7572636500a674617267657400a56576656e7481a474797065d9247873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a56475654174cb427e0984a7741000ab696e766f636174696f6e7390aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b5ebf0b000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5ebf41000a56163746f7200a56576656e74a4484f4c44ab7472616e736974696f6e739183a26f6ea4484f4c44a6736f75726365aa6f726465722e6f70656ea77461726765747391aa6f726465722e68656c64a576616c7565a468656c64a7656d697474656490a9656d6974436f756e7400'),
	(1748779319149, 6, 'orders', 'order', 'shipping', 'orders/01JWNNXFN1FPWNMS99YWRH4J7W', '{"version":1,"activeAt":1748779319126,"machine":{"status":"active","states":["order.shipping"]},"timers":[],"tasks":[{"name":"2:ship","id":"orders/01JWNNXFTN0VHR8HWM92C1T58W"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e58464d54324548394352355143434b5754373543a8736e617073686f7485a6737461747573a6616374697665a576616c7565a87368697070696e67a7636f6e7465787483a5746f74616c03a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a47368697083a66e756d62657202a3737263a473686970a8736e617073686f7482a6737461747573a6616374697665a5696e70757403a86d616368696e65739186a66e756d62657200a673746174657391ae6f726465722e7368697070696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a473686970a57374617465ae6f726465722e7368697070696e67a77375626a656374a473686970a674696d65727390ab696e766f636174696f6e739184a46e616d65a6323a73686970a9737461727465644174cb427972b5ebf49000a56163746f7202a3737263a473686970aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b5ebf0d000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5ebf49000a56163746f7200a56576656e74a453484950ab7472616e736974696f6e739183a26f6ea453484950a6736f75726365aa6f726465722e6f70656ea77461726765747391ae6f726465722e7368697070696e67a576616c7565a87368697070696e67a7656d697474656490a9656d6974436f756e7400'),
	(1748779319249, 6, 'orders', 'order', 'recalled', 'orders/01JWNNXFNK646T79K3C2QXWX36', '{"version":1,"activeAt":1748779319225,"machine":{"status":"active","states":["order.shipping"]},"timers":[],"tasks":[{"name":"2:ship","id":"orders/01JWNNXFXR6Z2EN7Y82CWTEHBJ"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e58464e4235565152503435415650314458483958a8736e617073686f7485a6737461747573a6616374697665a576616c7565a87368697070696e67a7636f6e7465787483a5746f74616c04a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a47368697083a66e756d62657202a3737263a473686970a8736e617073686f7482a6737461747573a6616374697665a5696e70757404a86d616368696e65739186a66e756d62657200a673746174657391ae6f726465722e7368697070696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a473686970a57374617465ae6f726465722e7368697070696e67a77375626a656374a473686970a674696d65727390ab696e766f636174696f6e739184a46e616d65a6323a73686970a9737461727465644174cb427972b5ebfac000a56163746f7202a3737263a473686970aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b5ebf0e000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5ebfac000a56163746f7200a56576656e74a453484950ab7472616e736974696f6e739183a26f6ea453484950a6736f75726365aa6f726465722e6f70656ea77461726765747391ae6f726465722e7368697070696e67a576616c7565a87368697070696e67a7656d697474656490a9656d6974436f756e7400'),
	(1748779319303, 6, 'orders', 'order', 'reviewing', 'orders/01JWNNXFPF87QSF4482YRAR189', '{"version":1,"activeAt":1748779319284,"machine":{"status":"active","states":["order.reviewing"]},"timers":[]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e58464e56375341373552374d35584e505952504ea8736e617073686f7485a6737461747573a6616374697665a576616c7565a9726576696577696e67a7636f6e7465787483a5746f74616c05a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a672657669657783a66e756d62657202a3737263a6726576696577a8736e617073686f7485a6737461747573a6616374697665a576616c7565a46f70656ea7636f6e7465787481a9617070726f7665727391a3616461ac686973746f727956616c756580a86368696c6472656e80a86d616368696e65739286a66e756d62657200a673746174657391af6f726465722e726576696577696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a6726576696577a57374617465af6f726465722e726576696577696e67a77375626a656374a672657669657786a66e756d62657202a673746174657391ab7265766965772e6f70656eab7374617465486173686573b47958724f5449207635526c746e204c504a486758aa656e7472794f726465729100a661667465727390a7696e766f6b657390a674696d65727390ab696e766f636174696f6e7390aa6c6173744e756d62657202a573746570739486a66e756d62657201a26174cb427972b5ebf3d000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5ebfad000a56163746f7200a56576656e74a6524556494557ab7472616e736974696f6e739183a26f6ea6524556494557a6736f75726365aa6f726465722e6f70656ea77461726765747391af6f726465722e726576696577696e67a576616c7565a9726576696577696e6786a66e756d62657203a26174cb427972b5ebfee000a56163746f7200a56576656e74a7415050524f5645ab7472616e736974696f6e739183a26f6ea7415050524f5645a6736f75726365af6f726465722e726576696577696e67a77461726765747390a576616c7565a9726576696577696e6786a66e756d62657204a26174cb427972b5ebfee000a56163746f7202a56576656e74a7415050524f5645ab7472616e736974696f6e739183a26f6ea7415050524f5645a6736f75726365ab7265766965772e6f70656ea77461726765747390a576616c7565a46f70656ea7656d697474656490a9656d6974436f756e7400'),
	(1748779320886, 6, 'orders', 'order', 'paying', 'orders/01JWNNXG4R81YGC1DA61VB144T', '{"version":1,"activeAt":1748779320828,"machine":{"status":"active","states":["order.paying"]},"timers":[],"tasks":[{"name":"2:charge","id":"orders/01JWNNXHFPA8C9N2TZPSEMWM0S"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e584650504138434333353233304d564b57543742a8736e617073686f7485a6737461747573a6616374697665a576616c7565a6706179696e67a7636f6e7465787483a5746f74616c06a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a663686172676583a66e756d62657202a3737263a6636861726765a8736e617073686f7482a6737461747573a6616374697665a5696e70757406a86d616368696e65739186a66e756d62657200a673746174657391ac6f726465722e706179696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a6636861726765a57374617465ac6f726465722e706179696e67a77375626a656374a6636861726765a674696d65727390ab696e766f636174696f6e739184a46e616d65a8323a636861726765a9737461727465644174cb427972b5ec5d4000a56163746f7202a3737263a6636861726765aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b5ebf3e000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5ec5d4000a56163746f7200a56576656e74a3504159ab7472616e736974696f6e739183a26f6ea3504159a6736f75726365aa6f726465722e6f70656ea77461726765747391ac6f726465722e706179696e67a576616c7565a6706179696e67a7656d697474656490a9656d6974436f756e7400');
INSERT INTO holdfast.event VALUES
	(1, 1748779309103, 9, 'created', 'k', NULL, '\x82a56f7264657201a26174d40231', NULL),
	(2, 1748779309103, 9, 'created', 'k', NULL, '\x82a56f7264657202a26174d40232', NULL),
	(3, 1748779309103, 9, 'created', 'k', NULL, '\x82a56f7264657203a26174d40233', NULL),
	(1, 1748779308708, 2, 'dlq', 'default/01JWNNX58WAND8CVR80G0JQPB1', '{"id":"default/01JWNNX58WAND8CVR80G0JQPB1","lane":"default","type":"order","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779308708}', NULL, NULL),
	(1, 1748779308728, 3, 'completed', 'default/01JWNNX58Z29SPBY6MMZ1YSK6D', '{"id":"default/01JWNNX58Z29SPBY6MMZ1YSK6D","lane":"default","type":"part","state":"completed","attempt":1,"at":1748779308728}', NULL, NULL),
	(1, 1748779308665, 4, 'dlq', 'default/01JWNNX5921T4BQ7ZAPSVXQDZ6', '{"id":"default/01JWNNX5921T4BQ7ZAPSVXQDZ6","lane":"default","type":"part","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779308665}', NULL, NULL),
	(1, 1748779308785, 7, 'cancelled', 'default/01JWNNX5AK3NJYBDZZ8CHB1A32', '{"id":"default/01JWNNX5AK3NJYBDZZ8CHB1A32","lane":"default","type":"join","state":"cancelled","attempt":0,"at":1748779308785}', NULL, NULL),
	(1, 1748779314620, 10, 'created', NULL, '1', NULL, NULL),
	(2, 1748779314631, 10, 'created', NULL, '2', NULL, NULL),
	(3, 1748779314636, 10, 'created', NULL, '3', NULL, NULL);
INSERT INTO holdfast.event_waiting OVERRIDING SYSTEM VALUE VALUES
	(5, 1748779316760, 10, 'created', NULL, '4', NULL, NULL);
INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE VALUES
	(1, 1748779304176, 1748779304176, 1748779304176, 0, NULL, NULL, NULL, NULL, NULL, 1, 0, 0, 7, 0, 3, false, false, false, 'acts/01JWNNX17195GN5A6XTQQDPV1P', 'acts', 'queued', 'act', NULL, NULL, 'completed', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"in another namespace"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(30, 1748779305253, 1748779305253, 1748779305253, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNX29313V48BR6YFCZ822Y', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(42, 1748779305309, 1748779305309, 1748779305309, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNX2ANAXJWXRFVE1PXX0BP', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, '"half \ud83d a pair"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(43, 1748779305316, 1748779305316, 1748779305316, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNX2B3E215XPXP2C1PSX6J', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(44, 1748779305318, 1748779305318, 1748779305318, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNX2B5AEW0351ZCRAHEWQV', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(45, 1748779305321, 1748779305321, 1748779305321, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNX2B7CDSMPJ0Q1JMGSPX1', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(46, 1748779305332, 1748779305332, 1748779305332, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNX2BK12S888CQVMG1W0CZ', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(47, 1748779305337, 1748779305337, 1748779305337, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNNX2BR55PTQZC4XR5P45J2', 'acts-left', 'queued', 'act', NULL, NULL, 'queued', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(48, 1748779305340, 1748779305340, 1748779305340, 0, 32472144000000, 60000, 86400000, NULL, NULL, 2, -5, 0, 3, 0, 2, true, false, false, 'acts-left/01JWNNX2BV87PJM55PW9V2JFYS', 'acts-left', 'queued', 'act', NULL, NULL, NULL, 'trace-2', NULL, '{"kind":"fixed","attempts":3,"baseMs":2000,"capMs":2000,"jitter":0}', '{"nested":{"list":[1,"two",null]}}', NULL, '{"do":"work"}', NULL, NULL, NULL, 'tenant', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(49, 1748779305345, 1748779305345, 1748779305345, 0, NULL, NULL, NULL, NULL, NULL, 2, 7, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNNX2C07Y3DWMTASMVRWYMB', 'acts-left', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(50, 1748779305347, 1748779305347, 1748782905347, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNNX2C3FBW42XDB342S55YN', 'later', 'scheduled', 'act', NULL, NULL, 'delayed', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(51, 1748779305349, 1748779305349, 32472144000000, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNNX2C4F5HKMASHG3R1PGE8', 'later', 'scheduled', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(52, 1748779305350, 1748779305350, 1748779305350, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'paused/01JWNNX2C69GRB4T529QSQR1PV', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(53, 1748779305357, 1748779305357, 1748779305357, 0, NULL, NULL, NULL, NULL, NULL, 2, 1, 0, 7, 0, 3, false, false, false, 'paused/01JWNNX2CCF01BNTR32MP2HEJH', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(57, 1748779305464, 1748779305464, 1748779305464, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNX2FJCMEC8P978BECZ0RM', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(58, 1748779305478, 1748779305478, 1748779305478, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNX2FY1QEWN959N4KNE2Q3', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'c', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(55, 1748779305445, 1748779305445, 1748779305445, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNX2EK6MYPSE1V2TQCM1S9', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'a', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(59, 1748779305483, 1748779306771, 1748779305483, 1748779306771654, NULL, NULL, NULL, 1748779336771, 1748779306771, 2, 0, 1, 7, 0, 3, false, false, false, 'lost/01JWNNX2GA0VBKGSBJE92EQ1D1', 'lost', 'running', 'act', '1748779306771654:dead-worker:40afa75e8a3c633efbfbe84d.0', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779306844,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779306771654}]'),
	(60, 1748779305486, 1748779306771, 1748779305486, 1748779306771654, NULL, NULL, NULL, 1748779336771, 1748779306771, 2, 0, 1, 1, 0, 3, true, false, false, 'lost/01JWNNX2GE1E7CJPY6N8VJ08J5', 'lost', 'running', 'act', '1748779306771654:dead-worker:40afa75e8a3c633efbfbe84d.1', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779306855,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779306771654}]'),
	(85, 1748779311285, 1748779311544, 2064139311544, 1748779311514860, NULL, NULL, NULL, NULL, 1748779311514, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNX82AWSAS7STK93RRX001', 'default', 'scheduled', 'segment', '1748779311514860:default-worker:2d287735e46682a98dbdffdc.0', 'default-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNX7Z6ADY2A9DATGCHRCCK"}}', NULL, '"slow"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL, NULL, NULL),
	(124, 1748779314412, 1748779314412, 1748779314412, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB7B6NWTSK9DVTCXF1G2', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '12', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(125, 1748779314420, 1748779314420, 1748779314420, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB7K9WBT5NT57BFYN8ZG', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '13', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(126, 1748779314423, 1748779314423, 1748779314423, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB7Q5JFCW2ETWJDWH5CV', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '14', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(127, 1748779314428, 1748779314428, 1748779314428, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB7V9YDSSE6HJNKTAHJ1', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '15', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(22, 1748779304478, 1748779304873, 1748782904873, 1748779304849088, NULL, NULL, NULL, NULL, 1748779304849, 2, 0, 1, 4, 0, 3, true, false, true, 'acts/01JWNNX1GWFS8JYGN4CSNCJDEW', 'acts', 'retry_wait', 'act', '1748779304849088:first-worker:d18b72026594bf7a6da0bdde.3', 'first-worker', NULL, NULL, NULL, '{"kind":"exponential","attempts":4,"baseMs":5000,"capMs":60000,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}', '{"do":"later"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(31, 1748779305260, 1748779305260, 1748779305260, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNX297F5KKCEHRZ2CE02SR', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, '"plain text"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(32, 1748779305264, 1748779305264, 1748779305264, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNX29FE6EP6ZCVHRKW8P18', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, '""', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(33, 1748779305266, 1748779305266, 1748779305266, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNX29HA19NWYNZEYVE9KS2', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(34, 1748779305272, 1748779305272, 1748779305272, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNX29PD9Z42MEV9C7ZBVSR', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(35, 1748779305280, 1748779305280, 1748779305280, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNX29ZF8JDPQSSTARXY3EN', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, '\xc70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(36, 1748779305282, 1748779305282, 1748779305282, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNX2A1CKDN7WN6NCDYZV1P', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(37, 1748779305288, 1748779305288, 1748779305288, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNX2A724JZAA0QTMV53D5Y', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, '\xd604007f80ff', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(38, 1748779305291, 1748779305291, 1748779305291, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNX2AA1AS26VFPQXZZ20S2', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(39, 1748779305293, 1748779305293, 1748779305293, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNX2AC5N8M06VHR7CY70NQ', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(40, 1748779305296, 1748779305296, 1748779305296, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNX2AF1TQFZK7NH6ZKZYVS', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(41, 1748779305300, 1748779305300, 1748779305300, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNX2AKAE70BJ9C07RWSAF5', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, '"before\u0000after"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(128, 1748779314432, 1748779314432, 1748779314432, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB7Z08EFAWJBYK05TD6R', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '16', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(129, 1748779314433, 1748779314433, 1748779314433, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB81FE4MXCX42630HCQH', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '17', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(130, 1748779314435, 1748779314435, 1748779314435, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB83EDHR5PPQMDHH8AJM', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '18', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(131, 1748779314439, 1748779314439, 1748779314439, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB87FFM7QDVC5YSD95ZV', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '19', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(132, 1748779314441, 1748779314441, 1748779314441, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB8941GND2Q6TDPFZNX3', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '20', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(133, 1748779314447, 1748779314447, 1748779314447, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB8FAHANWXPZMX6Y27AY', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '21', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(134, 1748779314451, 1748779314451, 1748779314451, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB8K3QGVHXR88E4F3DKD', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '22', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(135, 1748779314455, 1748779314455, 1748779314455, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB8PBQDWHMSEEZ6STCJG', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '23', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(136, 1748779314464, 1748779314464, 1748779314464, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB8ZA6YR45M7Q1KYW02P', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '24', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(137, 1748779314465, 1748779314465, 1748779314465, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB91ENSK5H3QPGR3HMS5', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '25', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(138, 1748779314469, 1748779314469, 1748779314469, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB949CYFEVMW5KZY90KQ', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '26', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(139, 1748779314471, 1748779314471, 1748779314471, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB9760WDR0VKVHBKCQ6E', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '27', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(140, 1748779314481, 1748779314481, 1748779314481, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB9F6H8W5Z0S386N4XMQ', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '28', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(141, 1748779314490, 1748779314490, 1748779314490, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB9Q076PPKQQ75PQ4PQF', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '29', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(142, 1748779314491, 1748779314491, 1748779314491, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB9V9215SG9TV0KJDK8R', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '30', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(143, 1748779314493, 1748779314493, 1748779314493, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB9WBG1SJG2YX2AEJ58B', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '31', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(144, 1748779314495, 1748779314495, 1748779314495, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB9Z6KYPKE326C98HNXX', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '32', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(145, 1748779314496, 1748779314496, 1748779314496, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXBA02Y89SYJ5WN2919WH', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '33', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(146, 1748779314499, 1748779314499, 1748779314499, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXBA38Q05DJMTPXCAXHMT', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '34', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(147, 1748779314503, 1748779314503, 1748779314503, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXBA72DNVAP2BZFJERH6C', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '35', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(148, 1748779314506, 1748779314506, 1748779314506, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXBA9609ZSQD172A1JZX7', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '36', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(149, 1748779314512, 1748779314512, 1748779314512, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXBAF9T92Z5QQTB2CGHYZ', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '37', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(150, 1748779314515, 1748779314515, 1748779314515, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXBAKCY3B1AGT1EW8HA4B', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '38', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(151, 1748779314520, 1748779314520, 1748779314520, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXBAQ480Y0WP4KQ6MEEMZ', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '39', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(155, 1748779314544, 1748779316284, 1748779314544, 1748779316284550, NULL, NULL, NULL, 1748779916284, 1748779316284, 5, 0, 1, 7, 0, 3, false, false, false, 'ledger/01JWNNXBB7CX1989RF4ZVXH2JP', 'ledger', 'running', 'slow', '1748779316284550:ledger-worker:b9cb5e4f81ee31d4e6c5dd0f~b.0', 'ledger-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 2599555378, NULL, NULL, NULL, NULL, NULL, NULL),
	(159, 1748779316557, 1748779316557, 1748779316557, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNXDACC1NT70D87A62VWVG', 'ledger', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"third"', NULL, NULL, NULL, NULL, true, NULL, NULL, 258, NULL, 2599555378, NULL, NULL, NULL, NULL, NULL, NULL),
	(157, 1748779314568, 1748779316223, 1748779314568, 1748779316223683, NULL, NULL, NULL, 1748779916223, 1748779316223, 5, 0, 1, 7, 0, 3, false, false, true, 'steps/01JWNNXBC7AXEC9XSAAT7MEYYF', 'steps', 'running', 'steps', '1748779316223683:steps-worker:78f1456315e4d9c4be2d8836~b.0', 'steps-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"isSql":true}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 2, NULL, NULL, NULL, NULL),
	(69, 1748779308361, 1748779308361, 1748779308361, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNX59B1WJZBZBX5E0KJ67G', 'default', 'waiting', 'join', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNNX58Z29SPBY6MMZ1YSK6D","held/01JWNNX597EW0SQR72H12R4PY9"]}}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(54, 1748779305422, 1748779306816, 1748779305422, 1748779306816704, NULL, NULL, NULL, 1748779336816, 1748779306816, 2, 0, 1, 7, 0, 3, false, false, false, 'limited/01JWNNX2DRDR8WXD1EH8TK62K3', 'limited', 'running', 'act', '1748779306816704:dead-worker:40afa75e8a3c633efbfbe84d.3', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'a', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779306855,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779306816704}]'),
	(56, 1748779305454, 1748779306816, 1748779305454, 1748779306816704, NULL, NULL, NULL, 1748779336816, 1748779306816, 2, 0, 1, 7, 0, 3, false, false, false, 'limited/01JWNNX2F88EBADJGQ62636H2D', 'limited', 'running', 'act', '1748779306816704:dead-worker:40afa75e8a3c633efbfbe84d.4', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779306856,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779306816704}]'),
	(61, 1748779305492, 1748779306771, 1748779305492, 1748779306771654, NULL, NULL, NULL, 1748779336771, 1748779306771, 2, 0, 1, 7, 0, 3, false, true, false, 'lost/01JWNNX2GK44TP9GYRVH17BKD1', 'lost', 'running', 'act', '1748779306771654:dead-worker:40afa75e8a3c633efbfbe84d.2', 'dead-worker', NULL, NULL, NULL, NULL, '{"is":"to be cancelled"}', NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779306855,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779306771654}]'),
	(63, 1748779308303, 1748779308730, 2064139308730, 1748779308543443, NULL, NULL, NULL, NULL, 1748779308543, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNX5809FBHHFC8QND7CXT9', 'default', 'scheduled', 'order', '1748779308543443:first-worker:3beaaf731f6687d9d4a41f1f.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"signalled"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["paid"]', NULL, NULL, NULL),
	(68, 1748779308328, 1748779308328, 1748779308328, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'held/01JWNNX597EW0SQR72H12R4PY9', 'held', 'queued', 'part', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"paused"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(71, 1748779308873, 1748779308873, 1748779308873, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNX5T30A0ENY53CD3TF4AV', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL, NULL, NULL),
	(72, 1748779308905, 1748779308905, 1748779308905, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNX5TJ07ERVYR2BGFFJMJF', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL, NULL, NULL, NULL),
	(91, 1748779311711, 1748779311724, 1748782911724, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNX8JB3HBX3VY0HZJTV8TR', 'default', 'scheduled', 'reindex', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"final"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"debounce","key":"idle","waitMs":3600000,"maxWaitMs":null,"sender":"047ecd06"}', NULL, NULL),
	(92, 1748779311739, 1748779311739, 1748779311739, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNX8KR2QX7AD6SRCPRAN9A', 'default', 'queued', 'booking', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', NULL, '"failed"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(62, 1748779308283, 1748779308730, 2064139308729, 1748779308543443, NULL, NULL, NULL, NULL, 1748779308543, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNX57Q3HJEBD5RGESDFJPP', 'default', 'scheduled', 'order', '1748779308543443:first-worker:3beaaf731f6687d9d4a41f1f.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"waiting"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["paid"]', NULL, NULL, NULL),
	(64, 1748779308314, 1748779308730, 2064139308723, 1748779308543443, NULL, NULL, NULL, NULL, 1748779308543, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNX58S30Q90E9Z7ZH4699D', 'default', 'scheduled', 'order', '1748779308543443:first-worker:3beaaf731f6687d9d4a41f1f.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"sleeping"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[]', NULL, NULL, NULL),
	(73, 1748779308908, 1748779308908, 1748779308908, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNX5VB27999000XMCQV2C1', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL, NULL, NULL),
	(74, 1748779308912, 1748779308912, 1748779308912, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNX5VFCZQN9HTJTYDDRAC4', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL, NULL, NULL, NULL),
	(75, 1748779308917, 1748779308917, 1748779308917, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNX5VMFFEWRX7YXJG23XDS', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a3"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL, NULL, NULL),
	(77, 1748779310933, 1748779310933, 1748779310933, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'hooks/01JWNNX7NANX30JKXGSXBFG505', 'hooks', 'queued', 'undo', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hookOf":{"id":"default/01JWNNX7C4CX0ATSFH69T5Q09R","hook":"onDead"}}}', NULL, '{"id":"default/01JWNNX7C4CX0ATSFH69T5Q09R","type":"booking","input":"enqueued","metadata":null,"failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"throttle","key":"default/01JWNNX7C4CX0ATSFH69T5Q09R","forMs":86400000}', NULL, NULL),
	(88, 1748779311329, 1748779311329, 1748779311329, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNX82CSFTD07CTKE4PX001', 'default', 'waiting', 'segment', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNX7ZCCHJZ20WAJPQW5E4R"}}', NULL, '"never"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(94, 1748779311892, 1748779311892, 1748779311892, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX8RA0NVHMMDK4G3PQ9TT', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(87, 1748779311329, 1748779311457, 2064139311457, 1748779311403631, NULL, NULL, NULL, NULL, 1748779311403, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNX82CSFTD07CTKE4PX000', 'default', 'scheduled', 'segment', '1748779311403631:default-worker:b147cbd2af956fdad5d042aa.1', 'default-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNX7ZCCHJZ20WAJPQW5E4R"}}', NULL, '"slow"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL, NULL, NULL),
	(82, 1748779311086, 1748779311472, 2065003311472, 1748779311102386, NULL, NULL, NULL, NULL, 1748779311102, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNX7ZCCHJZ20WAJPQW5E4R', 'default', 'scheduled', 'video', '1748779311102386:default-worker:8f39accf9454e5b95a0aca77.4', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '["slow","never"]', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/default/01JWNNX82CSFTD07CTKE4PX"]', NULL, NULL, NULL),
	(89, 1748779311657, 1748779311657, 1748779311657, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNX8GVC5RE02QKXX1ZDXGC', 'default', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"unique"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"unique","key":"account"}', NULL, NULL),
	(90, 1748779311680, 1748779311680, 1748779311680, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNX8HF883X18FM6ZBBEAW3', 'default', 'waiting', 'reindex', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"follow-up"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"debounce","key":"busy","waitMs":0,"maxWaitMs":null,"sender":"047ecd06","followUpOf":"default/01JWNNX7YJE5V2WW7ARQ412F0C"}', NULL, NULL),
	(100, 1748779311944, 1748779311944, 1748779311944, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX8T7007SD8E1KH2A1562', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"small"', NULL, NULL, NULL, 'small', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(102, 1748779312000, 1748779312000, 1748779312000, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX8V713FR9PS53Y2Z9YT4', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"paused"', NULL, NULL, NULL, 'paused', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(86, 1748779311285, 1748779311285, 1748779311285, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNX82AWSAS7STK93RRX002', 'default', 'waiting', 'segment', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNX7Z6ADY2A9DATGCHRCCK"}}', NULL, '"last"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(81, 1748779311081, 1748779311427, 2065003311427, 1748779311102386, NULL, NULL, NULL, NULL, 1748779311102, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNX7Z6ADY2A9DATGCHRCCK', 'default', 'scheduled', 'video', '1748779311102386:default-worker:8f39accf9454e5b95a0aca77.3', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '["first","slow","last"]', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/default/01JWNNX82AWSAS7STK93RRX"]', NULL, NULL, NULL),
	(93, 1748779311758, 1748779311758, 2064139311758, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNX8MBBAVD4PVKQDRSX23C', 'default', 'scheduled', 'booking', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', NULL, '"cancelled"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(95, 1748779311897, 1748779311897, 1748779311897, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX8RQ0MAH6J8CXFNY2Q24', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(96, 1748779311904, 1748779311904, 1748779311904, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX8RZ0RSX3HN2CE0WN1M3', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(97, 1748779311911, 1748779311911, 1748779311911, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX8S57ZF2DWP8VC9HVR35', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(98, 1748779311922, 1748779311922, 1748779311922, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX8SH1SB62DDJ72HENENZ', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(99, 1748779311935, 1748779311935, 1748779311935, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX8SV1R16JMKQXRZ6T47Q', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(101, 1748779311964, 1748779311964, 1748779311964, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX8TV94QXKMY467C2G0M3', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"small"', NULL, NULL, NULL, 'small', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(103, 1748779312004, 1748779312004, 1748779312004, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX8W3E0ZG6XR804P9D13D', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"limited"', NULL, NULL, NULL, 'limited', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(104, 1748779312015, 1748779312015, 1748779312015, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNX8WB9YPAYS5HW8N59DAT', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"limited"', NULL, NULL, NULL, 'limited', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(80, 1748779311068, 1748779311363, 2064139311356, 1748779311102386, NULL, NULL, NULL, NULL, 1748779311102, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNX7YJE5V2WW7ARQ412F0C', 'default', 'scheduled', 'reindex', '1748779311102386:default-worker:8f39accf9454e5b95a0aca77.2', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"started"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', '{"kind":"debounce","key":"busy","waitMs":0,"maxWaitMs":null,"sender":"047ecd06"}', NULL, NULL),
	(83, 1748779311090, 1748779311363, 2064139311363, 1748779311102386, NULL, NULL, NULL, NULL, 1748779311102, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNX7ZH4FBMBSRBK1BP5M6F', 'default', 'scheduled', 'answer', '1748779311102386:default-worker:8f39accf9454e5b95a0aca77.5', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"plain"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL, NULL, NULL);
INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE VALUES
	(106, 1748779312078, 1748779312366, 2064139312366, 1748779312204420, NULL, NULL, NULL, NULL, 1748779312204, 4, 0, 0, 7, 0, 3, false, false, true, 'secrets/01JWNNX8X751RCPGVWHQRJSZD0', 'secrets', 'scheduled', 'answer', '1748779312204420:secrets-worker:85d55adb4e9065463903f0ad.1', 'secrets-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b3184c7c47ca051a3a5b879e50b36dd5dbd4f454e960e1644cc827503e3b095362e221435f656fa80ed47bab2', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["go"]', NULL, NULL, NULL),
	(107, 1748779312452, 1748779312452, 1748779312452, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'secrets/01JWNNX99Y0WSHGA6Y55245BPJ', 'secrets', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b314c3b72db6bda30e6424f7c479bf41f264d98feea56b0dbbfe2bad538877ebb9e50a194a79b6e702e877ca3', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(108, 1748779313784, 1748779313784, 1748779313784, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'postponed/01JWNNXAKK6ECEKEADGFR9F8QS', 'postponed', 'queued', 'unhandled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"unhandled"', NULL, NULL, NULL, 'unhandled', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(109, 1748779313802, 1748779314012, 1748782914012, 1748779313951814, NULL, NULL, NULL, NULL, 1748779313951, 5, 0, 0, 1, 0, 3, true, false, true, 'postponed/01JWNNXAKTETA6ZZG9X07B5KJJ', 'postponed', 'scheduled', 'quick', '1748779313951814:first-worker:f4fb8128accbdd0d7b82980a.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"snoozed"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(110, 1748779313812, 1748779314104, 1748779313812, 1748779314057615, NULL, NULL, NULL, NULL, 1748779314057, 5, 0, 0, 1, 0, 3, true, false, true, 'postponed/01JWNNXAMK895MJBBPW38E1E9N', 'postponed', 'queued', 'quick', '1748779314057615:first-worker:3e607c6f0973c2d98a53842d.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"rate limited"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(111, 1748779314131, 1748779314170, 1748782914170, 0, NULL, NULL, NULL, NULL, NULL, 5, 5, 0, 7, 0, 3, false, false, false, 'postponed/01JWNNXAYGEZXK15CAFG1HAAHY', 'postponed', 'scheduled', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"updated"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(116, 1748779314379, 1748779314379, 1748779314379, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB6A4K00YM0JTFT99ST4', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '4', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(117, 1748779314384, 1748779314384, 1748779314384, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB6FA9WZTSH4TBS7CC3N', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '5', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(118, 1748779314388, 1748779314388, 1748779314388, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB6KE46F1CQA0EJE7AAN', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '6', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(119, 1748779314391, 1748779314391, 1748779314391, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB6QEFW3MJ049VDXJMVB', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '7', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(120, 1748779314394, 1748779314394, 1748779314394, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB6SDS1F6W68JPSRMWQB', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '8', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(121, 1748779314399, 1748779314399, 1748779314399, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB6V34F8C6JP6NKETNN0', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '9', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(122, 1748779314404, 1748779314404, 1748779314404, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB73B2M0EW5Z7GMWT03C', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '10', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(123, 1748779314406, 1748779314406, 1748779314406, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNXB758CF6DVARSFQHFXW1', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '11', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(156, 1748779314563, 1748779314563, 1748779314563, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNXBBR8MPCH0ND3533YRR8', 'ledger', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"second"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 2599555378, NULL, NULL, NULL, NULL, NULL, NULL),
	(152, 1748779314524, 1748779316146, 1748779314524, 1748779316146524, NULL, NULL, NULL, 1748779916146, 1748779316146, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNNXBAVET186VQTFKPKWXX9', 'batches', 'running', 'batch', '1748779316146524:batches-worker:7640029feb2786dbbe551842~b.0', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"a"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(153, 1748779314528, 1748779316146, 1748779314528, 1748779316146524, NULL, NULL, NULL, 1748779916146, 1748779316146, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNNXBB0DKTF6G9DEFG2TXM0', 'batches', 'running', 'batch', '1748779316146524:batches-worker:7640029feb2786dbbe551842~b.1', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"b"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(154, 1748779314531, 1748779316146, 1748779314531, 1748779316146524, NULL, NULL, NULL, 1748779916146, 1748779316146, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNNXBB3CP6C46M9M875ZKCQ', 'batches', 'running', 'batch', '1748779316146524:batches-worker:7640029feb2786dbbe551842~b.2', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"c"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(158, 1748779316325, 1748779316325, 1748779316325, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNNXD2R40JY3MQGYKY637T6', 'idle', 'queued', 'quick', NULL, NULL, 'pPegv2ZDN7jzNfEg1471YJu4lcXq4VR2Lp-YW_kIw7Q:1TXz0KdFGkSMq6QkoeOwC5:1', NULL, NULL, NULL, NULL, NULL, '"from a step"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(160, 1748779316578, 1748779316578, 1748779316578, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNNXDAJ28ZCCD2GKJJX77RC', 'idle', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"from a transaction"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(161, 1748779316585, 1748779316585, 1748779316585, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNNXDB9C0R38AEH5QX4CS8Y', 'idle', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"from SQL"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(163, 1748779318011, 1748779318265, 1748782918265, 1748779318212506, NULL, NULL, NULL, NULL, 1748779318212, 6, 0, 1, 7, 0, 3, false, false, true, 'transfers/01JWNNXEQBEE64672DMM01JRE4', 'transfers', 'retry_wait', 'transfer', '1748779318212506:first-worker:cd7115d5ede722c91c84b937.0', 'first-worker', NULL, NULL, NULL, '{"kind":"exponential","attempts":7,"baseMs":2000,"capMs":900000,"jitter":0.2}', NULL, '{"code":"HANDLER_ERROR","message":"retry after 1h","name":"RetryAfter","retryAfterMs":3600000}', '"retrying 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'retrying', NULL),
	(164, 1748779318070, 1748779318284, 2064139318280, 1748779318212506, NULL, NULL, NULL, NULL, 1748779318212, 6, 0, 0, 7, 0, 3, false, false, true, 'transfers/01JWNNXERDCZSAD7P0SZR2QVQS', 'transfers', 'scheduled', 'transfer', '1748779318212506:first-worker:cd7115d5ede722c91c84b937.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"suspended 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL, 'suspended', NULL),
	(167, 1748779318384, 1748779318384, 1748779318384, 0, NULL, NULL, NULL, NULL, NULL, 6, 2, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNXF335F7WHXCPKKX639JQ', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"running 2"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'running', NULL),
	(168, 1748779318401, 1748779318401, 1748779318401, 0, NULL, NULL, NULL, NULL, NULL, 6, 3, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNXF3ZDSCMPPBC5YXMNRP2', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"running 3"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'running', NULL),
	(169, 1748779318425, 1748779318425, 1748779318425, 0, NULL, NULL, NULL, NULL, NULL, 6, 2, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNXF4Q2D8RXMTA1H1263D0', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"retrying 2"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'retrying', NULL),
	(170, 1748779318436, 1748779318436, 1748779318436, 0, NULL, NULL, NULL, NULL, NULL, 6, 3, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNXF4Y0FC5TPFHXP1VXSY0', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"retrying 3"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'retrying', NULL),
	(171, 1748779318445, 1748779318445, 1748779318445, 0, NULL, NULL, NULL, NULL, NULL, 6, 2, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNXF5B5KSJJVNZQP4NKF5J', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"suspended 2"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'suspended', NULL),
	(172, 1748779318453, 1748779318453, 1748779318453, 0, NULL, NULL, NULL, NULL, NULL, 6, 3, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNXF5K6Z1QQD384J0XKT48', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"suspended 3"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'suspended', NULL),
	(182, 1748779318694, 1748779318694, 1748786518678, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 10000, 0, 10000, true, false, false, 'accounts/01JWNNXFCN8Q8QWGJQRABKB2NN', 'accounts', 'scheduled', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"deposit","version":2,"timer":{"name":"interest","id":"accounts/01JWNNXFCN8Q8QWGJQRABKB2NN"}}}}', NULL, '2', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(184, 1748779318773, 1748779318773, 2064139318757, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 10000, 0, 10000, true, false, false, 'accounts/01JWNNXFF43YY455KKNFHF7SG2', 'accounts', 'scheduled', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"deposit","version":2,"timer":{"name":"bonus","id":"accounts/01JWNNXFF43YY455KKNFHF7SG2"}}}}', NULL, '8', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(185, 1748779318810, 1748779318810, 2064139318804, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 10000, 0, 10000, true, false, false, 'accounts/01JWNNXFGM7V5WNWJ6R6YKCX7Y', 'accounts', 'scheduled', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"deposit","version":2,"timer":{"name":"fee","id":"accounts/01JWNNXFGM7V5WNWJ6R6YKCX7Y"}}}}', NULL, '16', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(187, 1748779318872, 1748779318872, 1748865718868, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 10000, 0, 10000, true, false, false, 'sessions/01JWNNXFJKE5QQKDKPM02N026H', 'sessions', 'scheduled', 'session', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"abandoned","message":"$idle","version":1,"timer":{"name":"$idle","id":"sessions/01JWNNXFJKE5QQKDKPM02N026H"}}}}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(189, 1748779318907, 1748779318907, 1748779318907, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'accounts/01JWNNXFKQ9F2XQNFR5P1W8JSN', 'accounts', 'waiting', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"payer","message":"deposit","version":2}}}', NULL, '5', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account/payer', NULL),
	(201, 1748779319079, 1748779319079, 1748782919039, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 10000, 0, 10000, true, false, false, 'orders/01JWNNXFRX32SVPFVMEAFSS1YR', 'orders', 'scheduled', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"expiring","message":"xstate.timer","version":1,"timer":{"name":"1:xstate.after.3600000.order.open","id":"orders/01JWNNXFRX32SVPFVMEAFSS1YR"}}}}', NULL, '"1:xstate.after.3600000.order.open"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(210, 1748779319328, 1748779319328, 1748779319328, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'shipments/01JWNNXFYS2WFZ83P5XJ3ZM000', 'shipments', 'queued', 'ship', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"orders/01JWNNXFTN0VHR8HWM92C1T58W"}}', NULL, '3', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(166, 1748779318361, 1748779320725, 1748779318361, 1748779320725658, NULL, NULL, NULL, 1748779920725, 1748779320725, 6, 0, 1, 7, 0, 3, false, false, false, 'transfers/01JWNNXF2Q6HW5FM9YNWMH329F', 'transfers', 'running', 'transfer', '1748779320725658:killed:05cf88328092088df362b4d8.0', 'killed', NULL, NULL, NULL, NULL, NULL, NULL, '"running 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'running', NULL),
	(188, 1748779318896, 1748779320725, 1748779318896, 1748779320725658, NULL, NULL, NULL, 1748779920725, 1748779320725, 6, 0, 1, 7, 0, 3, false, false, true, 'accounts/01JWNNXFKC1S7QX2NVVEC29CZP', 'accounts', 'running', 'account', '1748779320725658:killed:05cf88328092088df362b4d8.1', 'killed', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"payer","message":"pay","version":2}}}', NULL, '{"to":"payee","amount":30}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account/payer', NULL),
	(209, 1748779319250, 1748779319427, 2065003319427, 1748779319267761, NULL, NULL, NULL, NULL, 1748779319267, 6, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNNXFXR6Z2EN7Y82CWTEHBJ', 'orders', 'scheduled', 'order', '1748779319267761:first-worker:69dfaca97e5ab12ac7b65ce0.0', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"recalled","message":"xstate.result","version":1,"task":{"name":"2:ship","id":"orders/01JWNNXFXR6Z2EN7Y82CWTEHBJ"}}}}', NULL, '{"src":"ship"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/shipments/01JWNNXG0KJ0931T09MRNQ6"]', NULL, NULL, NULL),
	(206, 1748779319150, 1748779319150, 1748782919102, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 10000, 0, 10000, true, false, false, 'orders/01JWNNXFTM0FE2SF05MNM9WF7B', 'orders', 'scheduled', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"xstate.timer","version":1,"timer":{"name":"1:xstate.after.3600000.order.open","id":"orders/01JWNNXFTM0FE2SF05MNM9WF7B"}}}}', NULL, '"1:xstate.after.3600000.order.open"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(207, 1748779319150, 1748779319150, 2064139319105, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 10000, 0, 10000, true, false, false, 'orders/01JWNNXFTM0FE2SF05MNM9WF7C', 'orders', 'scheduled', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"held","message":"xstate.timer","version":1,"timer":{"name":"2:xstate.after.315360000000.order.held","id":"orders/01JWNNXFTM0FE2SF05MNM9WF7C"}}}}', NULL, '"2:xstate.after.315360000000.order.held"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(208, 1748779319150, 1748779319374, 2065003319369, 1748779319167905, NULL, NULL, NULL, NULL, 1748779319167, 6, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNNXFTN0VHR8HWM92C1T58W', 'orders', 'scheduled', 'order', '1748779319167905:first-worker:74bb230c4d609756128aa54e.1', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"shipping","message":"xstate.result","version":1,"task":{"name":"2:ship","id":"orders/01JWNNXFTN0VHR8HWM92C1T58W"}}}}', NULL, '{"src":"ship"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/shipments/01JWNNXFYS2WFZ83P5XJ3ZM"]', NULL, NULL, NULL),
	(211, 1748779319377, 1748779319377, 1748779319377, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'shipments/01JWNNXG0KJ0931T09MRNQ6000', 'shipments', 'queued', 'ship', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"orders/01JWNNXFXR6Z2EN7Y82CWTEHBJ"}}', NULL, '4', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(215, 1748779321004, 1748779321016, 1748779321004, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'orders/01JWNNXHN92AQ07T6G2ZZ65XYK', 'orders', 'queued', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"APPROVE","version":1}}}', NULL, '{"by":"bob"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'order/reviewing', NULL),
	(213, 1748779320895, 1748779320909, 1748779320895, 1748779320909800, NULL, NULL, NULL, 1748779920909, 1748779320909, 6, 0, 1, 7, 0, 3, false, false, false, 'orders/01JWNNXHFPA8C9N2TZPSEMWM0S', 'orders', 'running', 'order', '1748779320909800:killed:6470647c99ec3f736d05fda4.0', 'killed', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"xstate.result","version":1,"task":{"name":"2:charge","id":"orders/01JWNNXHFPA8C9N2TZPSEMWM0S"}}}}', NULL, '{"src":"charge"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(214, 1748779320996, 1748779320998, 1748779320996, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'accounts/01JWNNXHMYD8V2Q0J9W3N0TPAZ', 'accounts', 'queued', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"closed","message":"$delete","version":2}}}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account/closed', NULL),
	(216, 1748779321252, 1748779321252, 1748779321252, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNXHWMCQPAADDEB07ZNWAE', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"committed 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'committed', NULL),
	(217, 1748779322476, 1748779322712, 2064139322688, 1748779322583589, NULL, NULL, NULL, NULL, 1748779322583, 7, 0, 0, 7, 0, 3, false, false, true, 'renders/01JWNNXK32A73CQ4BWDRSG2DRK', 'renders', 'scheduled', 'render', '1748779322583589:first-worker:734803be57b98258b8375ce0.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~callback/render/01JWNNXK32A73CQ4BWDRSG2DRK"]', NULL, NULL, NULL),
	(221, 1748779323132, 1748779324782, 1748779323132, 1748779324782006, NULL, NULL, NULL, 1748779924782, 1748779324782, 7, 0, 1, 7, 0, 3, false, false, true, 'agents/01JWNNXKQT48C3FAPYWA89KD50', 'agents', 'running', 'agent', '1748779324782006:agents-worker:c91961c152d31044b47bf749.0', 'agents-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"lookup"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(219, 1748779322874, 1748779322961, 2064139322961, 1748779322885714, NULL, NULL, NULL, NULL, 1748779322885, 7, 0, 0, 7, 0, 3, false, false, true, 'checkouts/01JWNNXKFSDS649SBJR1VE0NC3', 'checkouts', 'scheduled', 'checkout', '1748779322885714:first-worker:5090bd90b52d8bf71e20a5c1.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL, NULL, NULL),
	(218, 1748779322737, 1748779322845, 2064139322845, 1748779322775483, NULL, NULL, NULL, NULL, 1748779322775, 7, 0, 0, 7, 0, 3, false, false, true, 'checkouts/01JWNNXKBE67T60ASDV0RVPCT0', 'checkouts', 'scheduled', 'checkout', '1748779322775483:first-worker:1804b5dcab9f48d992a8c50c.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL, NULL, NULL),
	(224, 1748779325081, 1748779325081, 1748779325081, 0, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, 3, 0, 3, true, false, false, 'failures/01JWNNXNMP05MA4MGZZ0P7N1E0', 'failures', 'queued', 'fail', NULL, NULL, NULL, NULL, NULL, '{"kind":"onCrash","attempts":3,"baseMs":0,"capMs":0,"jitter":0}', NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(225, 1748779325097, 1748779325097, 1748779325097, 0, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, 1, 0, 3, true, false, false, 'timeouts/01JWNNXNN7DZVHAK9NXS4P7M58', 'timeouts', 'queued', 'hang', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"overrides":["timeout"]}}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(226, 1748779325104, 1748779325104, 1748779325104, 0, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, 1, 0, 3, true, false, false, 'timeouts/01JWNNXNNFFRN01PFC9FRAKQXA', 'timeouts', 'queued', 'hang', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(220, 1748779322976, 1748779323114, 2064139323114, 1748779322985494, NULL, NULL, NULL, NULL, 1748779322985, 7, 0, 0, 7, 0, 3, false, false, true, 'agents/01JWNNXKJYEPWJ2NRGP2MRNBA7', 'agents', 'scheduled', 'agent', '1748779322985494:first-worker:04492fffc244b372581da10a.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"refund"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~approval/2R0tuNZzMMhdk1E5kpcChzOpivYj6-qEnXUHOSe0g-8"]', NULL, NULL, NULL),
	(223, 1748779323159, 1748779324690, 1748779323159, 1748779324690154, NULL, NULL, NULL, 1748779924690, 1748779324690, 7, 0, 1, 3, 0, 3, true, false, true, 'long-exports/01JWNNXKRH4HM3R4VF1G1ZZJH4', 'long-exports', 'running', 'export', '1748779324690154:long-exports-worker:1e33b53bac0e1e3a4d05131d.0', 'long-exports-worker', NULL, NULL, NULL, '{"kind":"onCrash","attempts":3,"baseMs":0,"capMs":0,"jitter":0}', NULL, NULL, '12', NULL, '{"lines":12,"run":1}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(222, 1748779323145, 1748779324527, 1748779323145, 1748779324527172, NULL, NULL, NULL, 1748779924900, 1748779324527, 7, 0, 1, 3, 0, 3, true, false, false, 'short-exports/01JWNNXKR3960008999Y198C0S', 'short-exports', 'running', 'export', '1748779324527172:short-exports-worker:a9fcc1ab343baa66daf40295.0', 'short-exports-worker', NULL, NULL, NULL, '{"kind":"onCrash","attempts":3,"baseMs":0,"capMs":0,"jitter":0}', NULL, NULL, '2', NULL, '{"lines":2,"run":1}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779324553,\"level\":\"info\",\"attempt\":1,\"msg\":\"run 1\",\"fields\":{\"line\":1}}", "number": 1, "lease_epoch": 1748779324527172}, {"line": "{\"at\":1748779324559,\"level\":\"info\",\"attempt\":1,\"msg\":\"run 1\",\"fields\":{\"line\":2}}", "number": 2, "lease_epoch": 1748779324527172}]');
INSERT INTO holdfast.job_chunk VALUES
	(83, 2, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a32327d0a22706c61696e220a2167614a68644e51434d413d3d'),
	(83, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a32322c22736861706573223a5b226c4659447150222c22506130516d44225d2c22726573756d654174223a7b22636865636b706f696e74223a312c2270656e64696e67223a5b22676f225d2c22736b6970706564223a5b5d7d2c2276616c7565436f756e74223a322c2273757370656e6465644166746572223a317d'),
	(106, 2, false, '\xc10201026b3125e7faaffaecf459534ce2bca3fee96855b37d9df1e2acf857034429da9fe1984197e7b3901158d14628357c338c71f874a440edfc85b429e9753682237b348ce55803ee88e3a6586a12018ee9ad5a9dce85014a86ce5d'),
	(106, 3, false, '\xc10201026b31187143d6b0d60cb0baa3bb633eb60897266b2b3875cdd0b5dbb7f012321934f2d3c419512ca4d28cb80d551122a34f47781fec74039089634285c387435ede7b0a97ec3287216af4da302d2513a49cfe83099dd456e9d16d512f090ea0d91ffc78fc96a115ee43489cf9fcc53155c10d2d95f3a7d7959ab469b51d4936b65cb32ccb20a5aa2d2a552466e8cbe9cb339e928e41d3b76d71f2912cda703ba65eea9ec6f875513ea480c51a7efc5ae197e57f10ce'),
	(220, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3136372c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b226d6f64656c3a30646439653062313539225d7d0a7b2274797065223a2273746172742d73746570227d0a7b2274797065223a22746f6f6c2d696e7075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22746f6f6c4e616d65223a22726566756e64222c22696e707574223a7b226f72646572223a377d7d0a7b2274797065223a2266696e6973682d73746570222c2266696e697368526561736f6e223a22746f6f6c2d63616c6c73227d'),
	(220, 4, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330342c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b22746f6f6c3a726566756e643a63616c6c2d313a72657175657374225d7d0a7b2274797065223a22746f6f6c2d617070726f76616c2d72657175657374222c22617070726f76616c4964223a2232523074754e5a7a4d4d68646b3145356b706343687a4f706976596a362d71456e5855484f536530672d38222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22616c6f6e6773696465223a5b2263616c6c2d31225d7d'),
	(220, 5, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330342c22737465707346726f6d223a302c22736861706573223a5b5d2c22726573756d654174223a7b22636865636b706f696e74223a322c2270656e64696e67223a5b22746f6f6c3a726566756e643a63616c6c2d313a617070726f76616c225d2c22736b6970706564223a5b5d7d2c2276616c7565436f756e74223a302c2273757370656e6465644166746572223a327d'),
	(221, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3136372c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b226d6f64656c3a66353064383364343661225d7d0a7b2274797065223a2273746172742d73746570227d0a7b2274797065223a22746f6f6c2d696e7075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22746f6f6c4e616d65223a226c6f6f6b7570222c22696e707574223a7b226f72646572223a377d7d0a7b2274797065223a2266696e6973682d73746570222c2266696e697368526561736f6e223a22746f6f6c2d63616c6c73227d'),
	(221, 4, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3234322c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b22746f6f6c3a6c6f6f6b75703a63616c6c2d31225d7d0a7b2274797065223a22746f6f6c2d6f75747075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c226f7574707574223a226c6f6f6b75702037227d'),
	(221, 7, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3334352c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b226d6f64656c3a33373036396638363266225d7d0a7b2274797065223a2273746172742d73746570227d0a7b2274797065223a22746578742d7374617274222c226964223a2230227d0a7b2274797065223a22746578742d64656c7461222c226964223a2230222c2264656c7461223a22526573756c743a20227d');
INSERT INTO holdfast.job_emitter VALUES
	(83, 1748782911348, 4, 'default/01JWNNX7ZH4FBMBSRBK1BP5M6F'),
	(106, 1748782912323, 4, 'secrets/01JWNNX8X751RCPGVWHQRJSZD0'),
	(220, 1748782923060, 7, 'agents/01JWNNXKJYEPWJ2NRGP2MRNBA7'),
	(221, 1748782924927, 7, 'agents/01JWNNXKQT48C3FAPYWA89KD50');
INSERT INTO holdfast.job_log VALUES
	(223, 1748779324690154, 1, '{"at":1748779324699,"level":"info","attempt":1,"msg":"run 1","fields":{"line":1}}'),
	(223, 1748779324690154, 2, '{"at":1748779324699,"level":"info","attempt":1,"msg":"run 1","fields":{"line":2}}'),
	(223, 1748779324690154, 3, '{"at":1748779324699,"level":"info","attempt":1,"msg":"run 1","fields":{"line":3}}'),
	(223, 1748779324690154, 4, '{"at":1748779324699,"level":"info","attempt":1,"msg":"run 1","fields":{"line":4}}'),
	(223, 1748779324690154, 5, '{"at":1748779324699,"level":"info","attempt":1,"msg":"run 1","fields":{"line":5}}'),
	(223, 1748779324690154, 6, '{"at":1748779324699,"level":"info","attempt":1,"msg":"run 1","fields":{"line":6}}'),
	(223, 1748779324690154, 7, '{"at":1748779324700,"level":"info","attempt":1,"msg":"run 1","fields":{"line":7}}'),
	(223, 1748779324690154, 8, '{"at":1748779324700,"level":"info","attempt":1,"msg":"run 1","fields":{"line":8}}'),
	(223, 1748779324690154, 9, '{"at":1748779324700,"level":"info","attempt":1,"msg":"run 1","fields":{"line":9}}'),
	(223, 1748779324690154, 10, '{"at":1748779324700,"level":"info","attempt":1,"msg":"run 1","fields":{"line":10}}'),
	(223, 1748779324690154, 11, '{"at":1748779324700,"level":"info","attempt":1,"msg":"run 1","fields":{"line":11}}'),
	(223, 1748779324690154, 12, '{"at":1748779324700,"level":"info","attempt":1,"msg":"run 1","fields":{"line":12}}');
INSERT INTO holdfast.job_signal VALUES
	(63, 1748779308860, 1, '=note-1', 'note', '\x81a26174d40230'),
	(106, 1748779312444, 1, ':01JWNNX997611QJKQH4AW85WAR', 'note', '\xc10201026b31ad94087c25b6a260581f4d182434a7cd70f5c417ce21d0310a491331162151e587e176c254a105159fc6'),
	(157, 1748779314583, 1, ':01JWNNXBCB8954B1Z83670T84X', NULL, NULL),
	(157, 1748779316539, 2, ':01JWNNXD980QQDK6KK8NNP72HP', 'no', '"too late"');
INSERT INTO holdfast.job_step VALUES
	(62, 1748779308635, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":3,"leaseEpoch":1748779308543443}', '{"name":"charge","input":"waiting"}'),
	(63, 1748779308635, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":9,"leaseEpoch":1748779308543443}', '{"name":"charge","input":"signalled"}'),
	(64, 1748779308635, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":9,"leaseEpoch":1748779308543443}', '{"name":"charge","input":"sleeping"}'),
	(62, 1748779308727, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779308543443}', '\x'),
	(63, 1748779308727, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779308543443}', '\x'),
	(64, 1748779308727, 2, '{"name":"cool down","kind":"sleep","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779308543443}', '\x'),
	(83, 1748779311171, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":3,"leaseEpoch":1748779311102386}', '"plain"'),
	(81, 1748779311211, 1, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNX82AWSAS7STK93RRX","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":3,"startedAt":1748779311178},"leaseEpoch":1748779311102386}', '\x'),
	(82, 1748779311211, 1, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNX82CSFTD07CTKE4PX","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":2,"startedAt":1748779311180},"leaseEpoch":1748779311102386}', '\x'),
	(80, 1748779311333, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779311102386}', '\x'),
	(83, 1748779311333, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779311102386}', '\x'),
	(81, 1748779311370, 2, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNX82AWSAS7STK93RRX","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":3,"startedAt":1748779311178},"isEnqueued":true,"leaseEpoch":1748779311102386}', '"NclDlWwrmHfg"'),
	(82, 1748779311415, 2, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNX82CSFTD07CTKE4PX","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":2,"startedAt":1748779311180},"isEnqueued":true,"leaseEpoch":1748779311102386}', '"u-4AFQX65mbi"'),
	(87, 1748779311454, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779311403631}', '\x'),
	(85, 1748779311543, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779311514860}', '\x'),
	(106, 1748779312257, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779312204420}', '\xc10201026b312cb842acc0c0c7b3d41ac9188aea07fbcb6deada812724b673e7e76714424163c6899aacfa6d8447bd50a1'),
	(106, 1748779312354, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779312204420}', '\x'),
	(157, 1748779316346, 1, '{"name":"notify","kind":"step","outcome":"done","durationMs":34,"leaseEpoch":1748779316223683}', '{"id":"idle/01JWNNXD2R40JY3MQGYKY637T6","deduplicated":false}'),
	(157, 1748779316364, 2, '{"name":"book","kind":"transaction","outcome":"done","durationMs":4,"leaseEpoch":1748779316223683}', '"booked"'),
	(157, 1748779316395, 3, '{"name":"no","kind":"signal","outcome":"open","durationMs":null,"spanMs":3600000,"leaseEpoch":1748779316223683}', '\x'),
	(157, 1748779316395, 4, '{"name":"yes","kind":"signal","outcome":"open","durationMs":null,"spanMs":3600000,"leaseEpoch":1748779316223683}', '\x'),
	(157, 1748779316395, 5, '{"name":"yes","kind":"signal","outcome":"done","durationMs":1,"leaseEpoch":1748779316223683}', '"approved"'),
	(157, 1748779316419, 6, '{"name":"no","kind":"signal","signal":"no","outcome":"open","durationMs":null,"spanMs":3599991,"lost":true,"leaseEpoch":1748779316223683}', '\x'),
	(164, 1748779318282, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779318212506}', '\x'),
	(208, 1748779319271, 1, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNNXFYS2WFZ83P5XJ3ZM","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779319257},"leaseEpoch":1748779319167905}', '\x'),
	(209, 1748779319330, 1, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNNXG0KJ0931T09MRNQ6","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779319315},"leaseEpoch":1748779319267761}', '\x'),
	(208, 1748779319352, 2, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNNXFYS2WFZ83P5XJ3ZM","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779319257},"isEnqueued":true,"leaseEpoch":1748779319167905}', '"AwrXvWzLP5dT"'),
	(209, 1748779319411, 2, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNNXG0KJ0931T09MRNQ6","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779319315},"isEnqueued":true,"leaseEpoch":1748779319267761}', '"mW3mEqVO3Tds"'),
	(188, 1748779320859, 1, '{"name":"authorize","kind":"step","outcome":"done","durationMs":18,"leaseEpoch":1748779320725658}', '"authorize"'),
	(217, 1748779322670, 1, '{"name":"~callback/render","kind":"step","outcome":"done","durationMs":0,"callback":{"signal":"~callback/render/01JWNNXK32A73CQ4BWDRSG2DRK","until":2064139322665},"leaseEpoch":1748779322583589}', '{"url":"https://example.com/callbacks/WyJyZW5kZXJzLzAxSldOTlhLMzJBNzNDUTRCV0RSU0cyRFJLIiwicmVuZGVyIiwyMDY0MTM5MzIyNjY1XQ4126aa837bfde705ea251aff4c7ff52a","signal":"~callback/render/01JWNNXK32A73CQ4BWDRSG2DRK","until":2064139322665}'),
	(217, 1748779322687, 2, '{"name":"submit","kind":"step","outcome":"done","durationMs":6,"leaseEpoch":1748779322583589}', '"https://example.com/callbacks/WyJyZW5kZXJzLzAxSldOTlhLMzJBNzNDUTRCV0RSU0cyRFJLIiwicmVuZGVyIiwyMDY0MTM5MzIyNjY1XQ4126aa837bfde705ea251aff4c7ff52a"'),
	(217, 1748779322707, 3, '{"name":"render","kind":"signal","outcome":"open","durationMs":null,"until":2064139322665,"signal":"~callback/render/01JWNNXK32A73CQ4BWDRSG2DRK","leaseEpoch":1748779322583589}', '\x'),
	(218, 1748779322802, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779322775483}', '"charge"'),
	(218, 1748779322844, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779322775483}', '\x'),
	(219, 1748779322902, 1, '{"name":"~patched/fraud-check","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779322885714}', 'true'),
	(219, 1748779322910, 2, '{"name":"check","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779322885714}', '"check"'),
	(219, 1748779322929, 3, '{"name":"charge","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779322885714}', '"charge"'),
	(219, 1748779322960, 4, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779322885714}', '\x'),
	(220, 1748779323058, 1, '{"name":"model:0dd9e0b159","kind":"step","outcome":"done","durationMs":10,"leaseEpoch":1748779322985494}', '{"digest":"825705ac4c","parts":[{"type":"tool-call","toolCallId":"call-1","toolName":"refund","input":"{\"order\":7}"},{"type":"finish","finishReason":{"unified":"tool-calls","raw":"tool-calls"},"usage":{"inputTokens":{"total":3},"outputTokens":{"total":5}}}]}'),
	(220, 1748779323100, 2, '{"name":"tool:refund:call-1:request","kind":"step","outcome":"done","durationMs":2,"leaseEpoch":1748779322985494}', '"2R0tuNZzMMhdk1E5kpcChzOpivYj6-qEnXUHOSe0g-8"'),
	(220, 1748779323109, 3, '{"name":"tool:refund:call-1:approval","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"signal":"~approval/2R0tuNZzMMhdk1E5kpcChzOpivYj6-qEnXUHOSe0g-8","leaseEpoch":1748779322985494}', '\x'),
	(221, 1748779324924, 1, '{"name":"model:f50d83d46a","kind":"step","outcome":"done","durationMs":14,"leaseEpoch":1748779324782006}', '{"digest":"a8fd54f75b","parts":[{"type":"tool-call","toolCallId":"call-1","toolName":"lookup","input":"{\"order\":7}"},{"type":"finish","finishReason":{"unified":"tool-calls","raw":"tool-calls"},"usage":{"inputTokens":{"total":3},"outputTokens":{"total":5}}}]}'),
	(221, 1748779324971, 2, '{"name":"tool:lookup:call-1:request","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779324782006}', 'null'),
	(221, 1748779324983, 3, '{"name":"tool:lookup:call-1","kind":"step","outcome":"done","durationMs":1,"leaseEpoch":1748779324782006}', '{"digest":"2f08087e9c","output":"lookup 7"}');
INSERT INTO holdfast.key VALUES
	(1, 'acts', 'completed', 'acts/01JWNNX17195GN5A6XTQQDPV1P'),
	(2, 'acts', 'dead', 'acts/01JWNNX1GSF5ESRPE119P0DHD3'),
	(2, 'acts', 'cancelled', 'acts/01JWNNX1HFF8NV9XCC0BQQ3C3E'),
	(2, 'acts', 'completed', 'acts/01JWNNX1JQETC138DCZJSGK6TF'),
	(2, 'brief', 'brief', 'brief/01JWNNX1K3EY4AV7A9Y8KW6ZQA'),
	(2, 'acts-left', 'queued', 'acts-left/01JWNNX2BR55PTQZC4XR5P45J2'),
	(2, 'later', 'delayed', 'later/01JWNNX2C3FBW42XDB342S55YN'),
	(5, 'idle', 'pPegv2ZDN7jzNfEg1471YJu4lcXq4VR2Lp-YW_kIw7Q:1TXz0KdFGkSMq6QkoeOwC5:1', 'idle/01JWNNXD2R40JY3MQGYKY637T6'),
	(6, 'accounts', '["account/payer","opening"]', 'accounts/01JWNNXF7HCW7NS09F0EPWW4VG'),
	(6, 'accounts', '["account/closed","opening"]', 'accounts/01JWNNXF7S24SPC282GWE6WJH4');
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
	(0, 1748779305445, 55, NULL, NULL, NULL, NULL, NULL, 2, 'limited', 'a', NULL, NULL, ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'large', NULL, '{"override":{"maxInFlight":5,"rate":null,"weight":2},"pause":null}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'limited', NULL, '{"override":{"maxInFlight":null,"rate":{"limit":1,"perMs":2592000000,"burst":1},"weight":null},"pause":null}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'paused', NULL, '{"override":null,"pause":{"by":null,"reason":"token expired","since":1748779311868}}', '');
INSERT INTO holdfast.migration VALUES
	(1, 'jobs', '8d3fed8ff27e52b6e0606f26cb4b0181ba6da9f15125980abdb4064c394865ea', false, '2025-06-01 12:01:43.811502+00'),
	(2, 'policies', 'a53d3b16aa506f2cb6f6ac800d1c61e9c28edd9557ea21c10d7e4235628c55bd', true, '2025-06-01 12:01:43.811685+00'),
	(3, 'workers', 'd3bd2e815aa3a49345878fc2c64e42f90128c6042e496a1c41dc078dd547ee89', false, '2025-06-01 12:01:43.81172+00'),
	(4, 'job-log', '41720545805566548a51bdf3ad3bbd1a3a2952da78e2536e73d70551c7a179cc', false, '2025-06-01 12:01:43.811744+00'),
	(5, 'archive-by-id', '850891e05a5e0e0f38331449345eb9984389aba9e33afc1caf0a6d91553c866d', false, '2025-06-01 12:01:43.811768+00'),
	(6, 'readable-view', '98ccdb150070193f5e0e55347879a3d4360b3ed77ad21ad943f000cc5d344428', false, '2025-06-01 12:01:43.81179+00'),
	(7, 'types-aside', '9ae15512e02dbe5a485109a7c158db07856086878c81488d2f8a6550f8be12a3', false, '2025-06-01 12:01:43.811813+00'),
	(8, 'left-out', 'e34d1609cf0a2c9c24704c847d0b3aa5592183e7dd9a4a8d1ad471870f3eff91', false, '2025-06-01 12:01:43.811836+00'),
	(9, 'topics', '8b264bdc8f344783cba3544fc259a9b1e7eda744c237cf06aab9e834aa538b0d', false, '2025-06-01 12:01:43.811858+00'),
	(10, 'schedules', 'c3f5cb9f9aced699a125636ef449d151731e6be66736f4ae999f03321c6bc4be', false, '2025-06-01 12:01:43.811881+00'),
	(11, 'links', 'f21522b604da9643d5b8198cafa2e3eb9a503943365d77fa1331e1941886ab9f', false, '2025-06-01 12:01:43.811904+00'),
	(12, 'series', 'cd5e5b57e0f41dd5830313b91e3aa3ce4993a452cedd544156cb981318bb8410', false, '2025-06-01 12:01:43.811927+00'),
	(13, 'pauses', '5e7f655fd6504e7500a0594c8186b2046734b46ebec44c696c0bae6a8099f00f', false, '2025-06-01 12:01:43.811949+00'),
	(14, 'timed', '665768945e18be66c7b1d45073638669877fb6129b4e751a4643a3261490774e', false, '2025-06-01 12:01:43.811993+00'),
	(15, 'streams', 'c36f9fe97408459f3cbb25627a58de4c55fc89acbee9738f9a2e39e23972ae96', false, '2025-06-01 12:01:43.812017+00'),
	(16, 'feed', '35568ccbaf62192f69fe80bd952b5bd3d9cc795499f34f2f0678f97a24fb411f', false, '2025-06-01 12:01:43.812039+00'),
	(17, 'steps', '5b4e580c82085ef7bb81e8f6d5478cb013d8d39d7be0beb290b709a29dd560ef', false, '2025-06-01 12:01:43.812063+00'),
	(18, 'feed-moves', '257a6a6e4b154e77f750735803af776a0855e74d45c9267ecc8a7ea964c167f4', false, '2025-06-01 12:01:43.812085+00'),
	(19, 'event-write', '4fe1b1d03d39442b90480be5c061e901e4d2af6c102c84f53b6d9e3f68121165', false, '2025-06-01 12:01:43.812108+00'),
	(20, 'step-take', '84b391b1c4731179f5d73004854fe36871d4f439e21e94a90056202d51b838c8', false, '2025-06-01 12:01:43.81213+00'),
	(21, 'archived-signals', '9ce48bd5e90afe9f4e74f352dbaf6b9ea362329ca8976affb1b9957e2c14ffff', false, '2025-06-01 12:01:43.812152+00'),
	(22, 'consumers', 'c0fa9bb3ca466b31bc1d8f84f14a2aef700586967a9c3e70aaccdf2faf1dd2f4', false, '2025-06-01 12:01:43.812179+00'),
	(23, 'key-flow', 'aa785cab0c2a383f89ba1d6976d3ac911553006381090856d6237ebb8e6615ab', false, '2025-06-01 12:01:43.812202+00'),
	(24, 'deduplication', 'a6d5e8ce5edf03ce77c66cf438130ec6ffdff7a614ab58fb1042c8c72ad862c9', false, '2025-06-01 12:01:43.812225+00'),
	(25, 'key-types', '99a41ba7f73677a827066fa43ed1453fbe48c550659164bad4899addaa08a5bb', false, '2025-06-01 12:01:43.812247+00'),
	(26, 'live-output', 'bdf7e6bca605a9e2a879f4c0f66bb286b6ebd48ca973ee10ea6ba9d548b4567e', false, '2025-06-01 12:01:43.812269+00'),
	(27, 'enqueue-function', '60a0d16937dbd273580510061953956dcb40e1a85f9da58f227aa1c5ecf4f42f', false, '2025-06-01 12:01:43.812292+00'),
	(28, 'job-insert', 'd0a693d7ffd2b30c21cfa8b06379fecc42fab31317894487e8f171518063e7d7', false, '2025-06-01 12:01:43.812314+00'),
	(29, 'shared-queue', '5ab7ed13c4c5a987bad0e201b1cd02260df2bee4c863434ebfa332b45064193d', false, '2025-06-01 12:01:43.812337+00'),
	(30, 'batch-leases', '636b2f3bc7d80e5867a8241dbca76bf048ed69140fde6a9cf1395b63c0914da5', false, '2025-06-01 12:01:43.812359+00'),
	(31, 'claim-lock', '44ab481ec77829816131da19ad452d4cea15ed656089e0bf1d6b42bb3f10b2e3', false, '2025-06-01 12:01:43.812381+00'),
	(32, 'replica-identity', '97ee6fcec0bf83acff0d0305f1c365a9f04402d247f024ea02d0934bd842dcae', false, '2025-06-01 12:01:43.812404+00'),
	(33, 'enqueue-without-timeout', '444c62bb5ad0aef3b2ce42f50f86b9dbe7b3bb3badd7297662458c1fd5e2307a', false, '2025-06-01 12:01:43.812426+00'),
	(34, 'glossary-names', '264d1e0206ed4e801e092721d612c922053e3aea5a4eb655d7e72c53eba7214e', true, '2025-06-01 12:01:43.812449+00'),
	(35, 'sequences', '99b7d60f2f16e6f26dcd6e9141471173974a31df126e717fb9a36334862e1160', false, '2025-06-01 12:01:43.812471+00'),
	(36, 'short-logs', '8668082528be18bdbab40b613a58e6b3068a9221f22bb558f91c8893b38599a0', false, '2025-06-01 12:01:43.812495+00');
INSERT INTO holdfast.namespace OVERRIDING SYSTEM VALUE VALUES
	(1, 'other', '2cabe107-ee40-430b-8c74-82fb55ddca18'),
	(2, 'default', 'ffe1780c-e474-4e52-a9f3-cdfe95b0a680'),
	(3, 'workflows', '325a3664-b577-49d7-8b62-35586b54b6d4'),
	(4, 'features', 'c4e28848-da49-4bd6-95c9-3e10cb4afe74'),
	(5, 'crash', 'e3af4c82-14bc-43d9-b07c-165ee828728c'),
	(6, 'entities', '3175a6f4-497b-4e1d-9e42-f0d7bd12a806'),
	(7, 'attempts', '2779b5f2-c03c-486b-8e6c-65d3b26832eb');
INSERT INTO holdfast.parent VALUES
	(NULL, NULL, NULL, NULL, NULL, 3, 0, 0, false, 'held/01JWNNX597EW0SQR72H12R4PY9', NULL, NULL),
	(66, 1748779308730, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNNX58Z29SPBY6MMZ1YSK6D', 'default', 'completed'),
	(67, 1748779308678, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNNX5921T4BQ7ZAPSVXQDZ6', 'default', 'dlq'),
	(78, 1748779311210, NULL, NULL, NULL, 4, 1, 0, true, 'default/01JWNNX7XDEP5XRY69DQVSYCBG', 'default', 'dlq'),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNX7Z6ADY2A9DATGCHRCCK', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNX7ZCCHJZ20WAJPQW5E4R', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNX82AWSAS7STK93RRX001', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNX82AWSAS7STK93RRX002', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNX82CSFTD07CTKE4PX000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNX82CSFTD07CTKE4PX001', NULL, NULL),
	(84, 1748779311489, NULL, NULL, NULL, 4, 1, 0, false, 'default/01JWNNX82AWSAS7STK93RRX000', 'default', 'completed'),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNX8KR2QX7AD6SRCPRAN9A', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNX8MBBAVD4PVKQDRSX23C', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'orders/01JWNNXFTN0VHR8HWM92C1T58W', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'orders/01JWNNXFXR6Z2EN7Y82CWTEHBJ', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'shipments/01JWNNXFYS2WFZ83P5XJ3ZM000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'shipments/01JWNNXG0KJ0931T09MRNQ6000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'orders/01JWNNXHFPA8C9N2TZPSEMWM0S', NULL, NULL);
INSERT INTO holdfast.publish_receipt VALUES
	(1748779309103, 3, 2, 'fffd3a2af0d82ee8b3481522', '[[0, 1]]'),
	(1748779314620, 5, 3, 'c24dd9eec3fbe85f66a2f544', '[[0, 1]]'),
	(1748779314631, 5, 3, '821282790337c915582d3925', '[[0, 2]]'),
	(1748779314636, 5, 3, 'cdd40a6c141dd80cd244aea0', '[[0, 3]]');
INSERT INTO holdfast.queue_policy VALUES
	(2, 'paused', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779305377, NULL, NULL, NULL, false, NULL, NULL, NULL, false, 0, '', false),
	(2, 'limited', false, 2, 1000, 60000, 50, 120000, 1748779306788, 1, true, '', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, true, 0, '', true),
	(3, 'held', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779308433, 'ops', 'migration', NULL, false, NULL, NULL, NULL, false, 0, '', false),
	(4, 'tenants', false, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', NULL, NULL, NULL, NULL, true, 100, 60000, 100, true, 0, '', false),
	(5, 'postponed', true, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', 1748779314083, NULL, 'a handler threw RateLimited', 1748782914083, false, NULL, NULL, NULL, false, 0, '', false);
INSERT INTO holdfast.schedule VALUES
	(3, 'hourly', '1f883447dfa4010d93fdc3fc', 1748782908921, '{"form":1,"plan":{"rule":{"everyMs":3600000,"from":1748779308921},"startAt":null,"endAt":null,"overlap":"skip","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"hourly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748782908921,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'nightly', '3cec9d63db94551ae6595c33', 1748826000000, '{"form":1,"plan":{"rule":{"cron":"0 3 * * *","timeZone":"Europe/Berlin"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"nightly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748826000000,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'paused', 'db4f0468dded3148030947ac', NULL, '{"form":1,"plan":{"rule":{"cron":"@daily","timeZone":"UTC"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"paused\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748822400000,"isPaused":true,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}');
INSERT INTO holdfast.sequence VALUES
	(163, 6, 'transfers', 'retrying'),
	(164, 6, 'transfers', 'suspended'),
	(166, 6, 'transfers', 'running'),
	(188, 6, 'accounts', 'account/payer'),
	(214, 6, 'accounts', 'account/closed'),
	(215, 6, 'orders', 'order/reviewing');
INSERT INTO holdfast.sequence_deferred OVERRIDING SYSTEM VALUE VALUES
	(1, 6, 'transfers', 'committed');
INSERT INTO holdfast.series VALUES
	(60000, 1748779260000, 2, '', '', '{0,0,1}'),
	(60000, 1748779260000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 2, 'values', 'echo', '{17,0,0,0,0,0,0,3,5,9,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,7,10}'),
	(600000, 1748779200000, 2, '', '', '{0,0,1}'),
	(600000, 1748779200000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 2, 'values', 'echo', '{17,0,0,0,0,0,0,3,5,9,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,7,10}'),
	(60000, 1748779260000, 2, 'acts', 'act', '{5,4,2,0,9,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,3,0,7}'),
	(600000, 1748779200000, 2, 'acts', 'act', '{5,4,2,0,9,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,3,0,7}'),
	(60000, 1748779260000, 3, '', '', '{0,0,0,1}'),
	(60000, 1748779260000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 3, 'default', 'part', '{1,0,1,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(600000, 1748779200000, 3, '', '', '{0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'part', '{1,0,1,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(60000, 1748779260000, 4, 'default', 'booking', '{0,0,2,0,1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}'),
	(60000, 1748779260000, 4, 'default', 'segment', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 4, 'default', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'default', 'booking', '{0,0,2,0,1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}'),
	(600000, 1748779200000, 4, 'default', 'segment', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'default', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 4, 'secrets', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'secrets', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 5, 'unique', 'quick', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 5, 'unique', 'quick', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 6, 'transfers', 'transfer', '{0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 6, 'transfers', 'transfer', '{0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 6, 'accounts', 'account', '{8,0,0,0,0,0,3,2,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,2,1,0,3}'),
	(600000, 1748779200000, 6, 'accounts', 'account', '{8,0,0,0,0,0,3,2,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,2,1,0,3}'),
	(60000, 1748779260000, 6, 'sessions', 'session', '{1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 6, 'sessions', 'session', '{1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 6, 'orders', 'order', '{11,0,0,0,0,0,0,0,1,8,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,2,0,5,2}'),
	(600000, 1748779200000, 6, 'orders', 'order', '{11,0,0,0,0,0,0,0,1,8,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,2,0,5,2}');
INSERT INTO holdfast.stream OVERRIDING SYSTEM VALUE VALUES
	(315360000000, 125000, 3, 1, 8, '$jobs', true, NULL),
	(NULL, NULL, 3, 2, 1, 'orders', NULL, NULL),
	(NULL, NULL, 5, 3, 1, 'orders', NULL, NULL);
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
	(1, 1748779316257000, 1748779346257, 5, 3, 0, 'billing', 'fixture-host-12355-ae599648', '{"heldBy":1748779316257000,"crashes":0,"through":0,"suspect":null}');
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
	(1, 3, 5, 3, 0, 10);
INSERT INTO holdfast.throttle VALUES
	(2, 'limited', 'IN_FLIGHT_EXCEEDED', 1, 1748779306830, 1748779306830),
	(4, 'hooks', 'ENQUEUE_RATE_EXCEEDED', 1, 1748779311444, 1748779311444);
INSERT INTO holdfast.topic VALUES
	(3, 'ledger', 2, NULL, 0, 0, 1, 0, 0),
	(5, 'ledger', 4, 1, 256, 0, 1, 0, 0);
INSERT INTO holdfast.unknown_type VALUES
	(5, 'postponed', 'unhandled', 1748779314296, 1748779314296);
INSERT INTO holdfast.worker VALUES
	(2, 'dead-worker', 1748779306709, '{"lanes":["lost","limited"],"moreLanes":0,"leaseMs":30000,"host":"fixture-host","pid":12192,"nodeVersion":"20.20.2","version":"0.7.0","concurrency":6,"running":0,"isStopping":false,"types":["act"],"moreTypes":0,"upMs":1}'),
	(5, 'batches-worker', 1748779316065, '{"lanes":["batches"],"moreLanes":0,"leaseMs":600000,"host":"fixture-host","pid":12355,"nodeVersion":"20.20.2","version":"0.7.0","concurrency":40,"running":0,"isStopping":false,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":1}'),
	(5, 'steps-worker', 1748779316111, '{"lanes":["steps"],"moreLanes":0,"leaseMs":600000,"host":"fixture-host","pid":12355,"nodeVersion":"20.20.2","version":"0.7.0","concurrency":40,"running":0,"isStopping":false,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":0}'),
	(5, 'ledger-worker', 1748779316117, '{"lanes":["ledger"],"moreLanes":0,"leaseMs":600000,"host":"fixture-host","pid":12355,"nodeVersion":"20.20.2","version":"0.7.0","concurrency":40,"running":0,"isStopping":false,"topics":["ledger"],"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":0}'),
	(5, 'fixture-host-12355-ae599648@orders/billing', 1748779316163, '{"lanes":[],"moreLanes":0,"leaseMs":30000,"host":"fixture-host","pid":12355,"nodeVersion":"20.20.2","version":"0.7.0","concurrency":6,"running":0,"isStopping":false,"groups":["orders/billing"],"types":[],"moreTypes":0,"upMs":20}'),
	(5, 'bulk-worker', 1748779316401, '{"lanes":["bulk"],"moreLanes":0,"leaseMs":600000,"host":"fixture-host","pid":12355,"nodeVersion":"20.20.2","version":"0.7.0","concurrency":40,"running":0,"isStopping":false,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":0}'),
	(7, 'short-exports-worker', 1748779324445, '{"lanes":["short-exports"],"moreLanes":0,"leaseMs":600000,"host":"fixture-host","pid":12519,"nodeVersion":"20.20.2","version":"0.7.0","concurrency":6,"running":0,"isStopping":false,"types":["agent","render","checkout","export"],"moreTypes":0,"upMs":1}'),
	(7, 'long-exports-worker', 1748779324691, '{"lanes":["long-exports"],"moreLanes":0,"leaseMs":600000,"host":"fixture-host","pid":12519,"nodeVersion":"20.20.2","version":"0.7.0","concurrency":6,"running":0,"isStopping":false,"types":["agent","render","checkout","export"],"moreTypes":0,"upMs":0}'),
	(7, 'agents-worker', 1748779324779, '{"lanes":["agents"],"moreLanes":0,"leaseMs":600000,"host":"fixture-host","pid":12519,"nodeVersion":"20.20.2","version":"0.7.0","concurrency":6,"running":0,"isStopping":false,"types":["agent","render","checkout","export"],"moreTypes":0,"upMs":0}'),
	(6, 'killed', 1748779320658, '{"lanes":["transfers","accounts","orders"],"moreLanes":0,"definitions":[{"type":"account","entity":{"queue":"accounts","version":2,"messageTypes":["deposit","pay","plan","unplan"],"hasConcurrencyKey":false}},{"type":"session","entity":{"queue":"sessions","version":1,"messageTypes":["open"],"hasConcurrencyKey":false}},{"type":"order","entity":{"queue":"orders","version":1,"messageTypes":["xstate.init","HOLD","PAY","SHIP","REVIEW","CANCEL","APPROVE"],"hasConcurrencyKey":false,"chart":"eJy1lVFLwzAQx7+K3HMpiuhD34YOHIgOBUWkD7E5t2BMQprNlbHvLkmTNtW2ypx7GXf993/3u1zb5y1oKQ1kW2AUMpCaooYE3rCKIlMphAwK+a7kSlBIgIm1fMMSsuc8AaOJKJlhUvhEaYhxF2PXVCoUrXUdeGdi5DsrrG85E8wwwiEzeoWjhbYgBWRwdXt9aZ2IXqCxeV9uiZxCvku8bD556lMpUjGxiHT3V7N5n7BcMqW60rvpw2z62CfWuGb40VVv3FRS8mpQp6fnx/aXdiZDkZMKMn+txxY3imm0VPGQXYlozg48zNkH3+b841gvJjcX0+s+uIKIAjlHOgh3cuYZGkLfRiCMBHtj+pMLoE04jArF0paCIWQPQaXAlBRG6tTfkAAnL8jtI+ASR1bSNxqXH2+72aPQeJQYad2qBhvf66wiTGfeQtrwL4jt9gfGODMCWcsGMSfz+d3tw7TT1RiWt2vB6sRf0MJqBrA29livTBD++xfkV//2vEKFOHOYGh6/tg+z2NM53yVQLBmnGoU7qFIXzaCdEcUNZCc710TnU9No4hU5wMemNvqvr834Dka7RvgHqcrumvnWiFJaru0zmcBiRbTtuv4f2L2v9wWsKHGgA8x3+ScEa7Gl"}}],"leaseMs":600000,"host":"fixture-host","pid":12456,"nodeVersion":"20.20.2","version":"0.7.0","concurrency":8,"running":0,"isStopping":false,"types":["transfer","account","session","order","ship"],"moreTypes":0,"upMs":1}');
SELECT pg_catalog.setval('holdfast.deduplication_deferred_seq_seq', 1, true);
SELECT pg_catalog.setval('holdfast.event_waiting_seq_seq', 5, true);
SELECT pg_catalog.setval('holdfast.job_seq_seq', 226, true);
SELECT pg_catalog.setval('holdfast.namespace_namespace_id_seq', 7, true);
SELECT pg_catalog.setval('holdfast.sequence_deferred_seq_seq', 1, true);
SELECT pg_catalog.setval('holdfast.stream_partition_partition_id_seq', 10, true);
SELECT pg_catalog.setval('holdfast.stream_stream_id_seq', 3, true);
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
ALTER TABLE ONLY holdfast.migration
    ADD CONSTRAINT migration_pkey PRIMARY KEY (version);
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
CREATE INDEX archive_d20240_namespace_id_queue_seq_idx ON holdfast.archive_d20240 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_unsuccessful ON ONLY holdfast.archive USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20240_namespace_id_state_seq_idx ON holdfast.archive_d20240 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20241_namespace_id_output_until_idx ON holdfast.archive_d20241 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20241_namespace_id_queue_seq_idx ON holdfast.archive_d20241 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20241_namespace_id_state_seq_idx ON holdfast.archive_d20241 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20242_namespace_id_output_until_idx ON holdfast.archive_d20242 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20242_namespace_id_queue_seq_idx ON holdfast.archive_d20242 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20242_namespace_id_state_seq_idx ON holdfast.archive_d20242 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20243_namespace_id_output_until_idx ON holdfast.archive_d20243 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20243_namespace_id_queue_seq_idx ON holdfast.archive_d20243 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20243_namespace_id_state_seq_idx ON holdfast.archive_d20243 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20244_namespace_id_output_until_idx ON holdfast.archive_d20244 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20244_namespace_id_queue_seq_idx ON holdfast.archive_d20244 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20244_namespace_id_state_seq_idx ON holdfast.archive_d20244 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20245_namespace_id_output_until_idx ON holdfast.archive_d20245 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20245_namespace_id_queue_seq_idx ON holdfast.archive_d20245 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20245_namespace_id_state_seq_idx ON holdfast.archive_d20245 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20246_namespace_id_output_until_idx ON holdfast.archive_d20246 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20246_namespace_id_queue_seq_idx ON holdfast.archive_d20246 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20246_namespace_id_state_seq_idx ON holdfast.archive_d20246 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20247_namespace_id_output_until_idx ON holdfast.archive_d20247 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20247_namespace_id_queue_seq_idx ON holdfast.archive_d20247 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20247_namespace_id_state_seq_idx ON holdfast.archive_d20247 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20248_namespace_id_output_until_idx ON holdfast.archive_d20248 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20248_namespace_id_queue_seq_idx ON holdfast.archive_d20248 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20248_namespace_id_state_seq_idx ON holdfast.archive_d20248 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20249_namespace_id_output_until_idx ON holdfast.archive_d20249 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20249_namespace_id_queue_seq_idx ON holdfast.archive_d20249 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20249_namespace_id_state_seq_idx ON holdfast.archive_d20249 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_rest_keep ON holdfast.archive_rest USING btree (namespace_id, keep_until) WHERE (keep_until IS NOT NULL);
CREATE INDEX archive_rest_namespace_id_output_until_idx ON holdfast.archive_rest USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_rest_namespace_id_queue_seq_idx ON holdfast.archive_rest USING btree (namespace_id, queue, seq);
CREATE INDEX archive_rest_namespace_id_state_seq_idx ON holdfast.archive_rest USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_undated_keep ON holdfast.archive_undated USING btree (namespace_id, keep_until) WHERE (keep_until IS NOT NULL);
CREATE INDEX archive_undated_namespace_id_output_until_idx ON holdfast.archive_undated USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_undated_namespace_id_queue_seq_idx ON holdfast.archive_undated USING btree (namespace_id, queue, seq);
CREATE INDEX archive_undated_namespace_id_state_seq_idx ON holdfast.archive_undated USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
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
CREATE UNIQUE INDEX job_started ON holdfast.job USING btree (namespace_id, queue, partition_queue) WHERE ((partition_queue IS NOT NULL) AND (lease_epoch > 0));
CREATE INDEX job_timed ON holdfast.job USING btree (namespace_id, state, queue) WHERE (state = ANY (ARRAY['scheduled'::text, 'retry_wait'::text]));
CREATE INDEX key_state_limited ON holdfast.key_state USING btree (namespace_id, queue, limited_until) WHERE (limited_until IS NOT NULL);
CREATE INDEX key_state_next ON holdfast.key_state USING btree (namespace_id, queue, type, rank_priority, rank_at, rank_seq) WHERE ((rank_seq IS NOT NULL) AND (wake_at IS NULL));
CREATE INDEX key_state_wake ON holdfast.key_state USING btree (namespace_id, queue, wake_at) WHERE (wake_at IS NOT NULL);
CREATE INDEX parent_check ON holdfast.parent USING btree (namespace_id, check_at) WHERE (check_at IS NOT NULL);
CREATE INDEX parent_notifying ON holdfast.parent USING btree (namespace_id, id) WHERE is_notifying;
CREATE INDEX parent_record ON holdfast.parent USING btree (namespace_id, queue, state, seq) WHERE (seq IS NOT NULL);
CREATE INDEX publish_receipt_at ON holdfast.publish_receipt USING btree (namespace_id, at);
CREATE INDEX schedule_check ON holdfast.schedule USING btree (namespace_id, check_at) WHERE (check_at IS NOT NULL);
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20240_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20240_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20240_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20240_pkey;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20241_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20241_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20241_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20241_pkey;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20242_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20242_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20242_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20242_pkey;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20243_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20243_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20243_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20243_pkey;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20244_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20244_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20244_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20244_pkey;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20245_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20245_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20245_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20245_pkey;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20246_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20246_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20246_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20246_pkey;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20247_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20247_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20247_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20247_pkey;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20248_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20248_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20248_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20248_pkey;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20249_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20249_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20249_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20249_pkey;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_rest_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_rest_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_rest_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_rest_pkey;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_undated_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_undated_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_undated_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_undated_pkey;
CREATE TRIGGER batch_lease_guard BEFORE DELETE OR UPDATE ON holdfast.job FOR EACH ROW WHEN (((old.state = 'queued'::text) AND (NOT old.parked) AND (current_setting('holdfast_batch.checked'::text, true) IS DISTINCT FROM 'on'::text) AND holdfast.batch_lease_may_list(old.namespace_id, old.queue, old.seq))) EXECUTE FUNCTION holdfast.batch_lease_guard();
CREATE TRIGGER batch_lease_limit AFTER INSERT OR UPDATE OF limited ON holdfast.queue_policy FOR EACH ROW WHEN (new.limited) EXECUTE FUNCTION holdfast.batch_lease_limit();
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
