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
	(28, 1748779258075, 1748779258279, 1748779258075, 1748779258257867, 1748779258279, NULL, NULL, NULL, 1748779258257, 1749038458279, NULL, 0.1792760000000726, 20243, 2, 0, 1, 7, 0, 3, false, false, 'brief/01JWNNVM6Q598X2Q3Z5ZYHC5VG', 'brief', 'completed', 'act', '1748779258257867:first-worker:3dbe3244d6dab5b8c92fc34f.0', 'first-worker', 'brief', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.archive_undated VALUES
	(24, 1748779258035, 1748779258062, 1748779258035, 0, 1748779258062, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNNVM5JCH3STNNPBK101PT2', 'acts', 'cancelled', 'act', NULL, NULL, 'cancelled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(23, 1748779258033, 1748779258163, 1748779258033, 0, 1748779258163, 1748779258030, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNNVM5F5KP2Y9SPRZXZW9DJ', 'acts', 'dlq', 'act', NULL, NULL, NULL, NULL, NULL, 'DEADLINE_EXCEEDED', NULL, NULL, '{"code":"DEADLINE_EXCEEDED","message":"the deadline passed while the job was waiting to start or resume"}', NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1748779257953, 1748779258215, 1748779257953, 1748779258168940, 1748779258215, NULL, NULL, NULL, 1748779258168, NULL, NULL, 17.01525400000014, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNVM2W6TTCZGDRSV31JS8Q', 'values', 'completed', 'echo', '1748779258168940:first-worker:5df94b6ff48ef6686d393499.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, '[{"line": "{\"at\":1748779258182,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"text\":\"é 漢字 👩‍🚀\",\"list\":[1,2.5,true,false,null],\"empty\":{},\"none\":[]}}}", "number": 1, "lease_epoch": 1748779258168940}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 1748779257972, 1748779258215, 1748779257972, 1748779258168940, 1748779258215, NULL, NULL, NULL, 1748779258168, NULL, NULL, 13.073060999999825, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNVM33DM0T2G68AXKVE20P', 'values', 'completed', 'echo', '1748779258168940:first-worker:5df94b6ff48ef6686d393499.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, NULL, '"plain text"', NULL, '"plain text"', NULL, '"plain text"', NULL, NULL, '[{"line": "{\"at\":1748779258184,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"plain text\"}}", "number": 1, "lease_epoch": 1748779258168940}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 1748779257976, 1748779258215, 1748779257976, 1748779258168940, 1748779258215, NULL, NULL, NULL, 1748779258168, NULL, NULL, 12.832640999999967, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNVM3P1KENMGDGBYD3BAG0', 'values', 'completed', 'echo', '1748779258168940:first-worker:5df94b6ff48ef6686d393499.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, NULL, '""', NULL, '""', NULL, '""', NULL, NULL, '[{"line": "{\"at\":1748779258184,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"\"}}", "number": 1, "lease_epoch": 1748779258168940}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 1748779257978, 1748779258215, 1748779257978, 1748779258168940, 1748779258215, NULL, NULL, NULL, 1748779258168, NULL, NULL, 12.67236099999991, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNVM3SCE3W101Z9FD3ETQF', 'values', 'completed', 'echo', '1748779258168940:first-worker:5df94b6ff48ef6686d393499.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, NULL, 'null', NULL, 'null', NULL, 'null', NULL, NULL, '[{"line": "{\"at\":1748779258184,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":null}}", "number": 1, "lease_epoch": 1748779258168940}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(6, 1748779257980, 1748779258215, 1748779257980, 1748779258168940, 1748779258215, NULL, NULL, NULL, 1748779258168, NULL, NULL, 12.376205999999911, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNVM3VBTCW2XDJ0SQ9DDHP', 'values', 'completed', 'echo', '1748779258168940:first-worker:5df94b6ff48ef6686d393499.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, NULL, '\x', NULL, '\x', NULL, '\x', NULL, '[{"line": "{\"at\":1748779258185,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{}}", "number": 1, "lease_epoch": 1748779258168940}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(7, 1748779257983, 1748779258215, 1748779257983, 1748779258168940, 1748779258215, NULL, NULL, NULL, 1748779258168, NULL, NULL, 12.303058999999848, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNVM3X9QZTGK1K5AB68FB3', 'values', 'completed', 'echo', '1748779258168940:first-worker:5df94b6ff48ef6686d393499.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '[{"line": "{\"at\":1748779258185,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"2024-02-29T12:34:56.789Z\"}}", "number": 1, "lease_epoch": 1748779258168940}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(25, 1748779258065, 1748779258244, 1748779258065, 1748779258215522, 1748779258244, NULL, NULL, NULL, 1748779258215, NULL, NULL, 0.2774689999998827, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNVM6GCHAMV98016WFG8BS', 'acts', 'completed', 'act', '1748779258215522:first-worker:43ff071df9e780e18fcd79af.4', 'first-worker', 'completed', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(26, 1748779258069, 1748779258244, 1748779258069, 1748779258215522, 1748779258244, NULL, NULL, 3600000, 1748779258215, NULL, 1748782858244, 0.0609740000002148, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNVM6K820W4TAC75QQWJ3T', 'acts', 'completed', 'act', '1748779258215522:first-worker:43ff071df9e780e18fcd79af.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(8, 1748779257986, 1748779258279, 1748779257986, 1748779258257867, 1748779258279, NULL, NULL, NULL, 1748779258257, NULL, NULL, 8.102262999999994, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNVM4130NH6W0AFFE7SG7C', 'values', 'completed', 'echo', '1748779258257867:first-worker:3dbe3244d6dab5b8c92fc34f.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '[{"line": "{\"at\":1748779258261,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[\"1208925819614629174706176\",\"-1\",\"0\"]}}", "number": 1, "lease_epoch": 1748779258257867}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9, 1748779257988, 1748779258279, 1748779257988, 1748779258257867, 1748779258279, NULL, NULL, NULL, 1748779258257, NULL, NULL, 7.5166659999999865, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNVM4323MN9CFKHWAB1Y67', 'values', 'completed', 'echo', '1748779258257867:first-worker:3dbe3244d6dab5b8c92fc34f.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '[{"line": "{\"at\":1748779258262,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[4 bytes]\"}}", "number": 1, "lease_epoch": 1748779258257867}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(10, 1748779257991, 1748779258279, 1748779257991, 1748779258257867, 1748779258279, NULL, NULL, NULL, 1748779258257, NULL, NULL, 7.3004309999998895, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNVM46E8VK9W2P1SZDK3Q2', 'values', 'completed', 'echo', '1748779258257867:first-worker:3dbe3244d6dab5b8c92fc34f.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '[{"line": "{\"at\":1748779258262,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[13 bytes]\"}}", "number": 1, "lease_epoch": 1748779258257867}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(11, 1748779257993, 1748779258279, 1748779257993, 1748779258257867, 1748779258279, NULL, NULL, NULL, 1748779258257, NULL, NULL, 5.835307999999941, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNVM4870RF9R2P7EKNT565', 'values', 'completed', 'echo', '1748779258257867:first-worker:3dbe3244d6dab5b8c92fc34f.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '[{"line": "{\"at\":1748779258264,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[0,\"NaN\",\"Infinity\",\"-Infinity\"]}}", "number": 1, "lease_epoch": 1748779258257867}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(12, 1748779257996, 1748779258279, 1748779257996, 1748779258257867, 1748779258279, NULL, NULL, NULL, 1748779258257, NULL, NULL, 5.487956999999824, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNVM4AANQFRQ5WZQE4B67C', 'values', 'completed', 'echo', '1748779258257867:first-worker:3dbe3244d6dab5b8c92fc34f.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '[{"line": "{\"at\":1748779258264,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"in\":[null,null]}}}", "number": 1, "lease_epoch": 1748779258257867}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(113, 1748779264353, 1748779265071, 1748779264353, 1748779265053530, 1748779265071, NULL, NULL, NULL, 1748779265053, NULL, NULL, 0.07808599999998478, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNVTB09DFQXN5W3YRX5FRA', 'bulk', 'completed', 'quick', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.1', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '1', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(114, 1748779264355, 1748779265071, 1748779264355, 1748779265053530, 1748779265071, NULL, NULL, NULL, 1748779265053, NULL, NULL, 0.04157799999995859, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNVTB2D4BPC80S8PY63BY6', 'bulk', 'completed', 'quick', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.2', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2', NULL, NULL, NULL, '2', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(115, 1748779264356, 1748779265071, 1748779264356, 1748779265053530, 1748779265071, NULL, NULL, NULL, 1748779265053, NULL, NULL, 0.11499499999990803, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNVTB3B14ESTTVA2JFEYAV', 'bulk', 'completed', 'quick', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.3', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '3', NULL, NULL, NULL, '3', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(165, 1748779266478, 1748779266584, 1748779266478, 0, 1748779266584, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 6, 0, 0, 7, 0, 3, false, false, 'transfers/01JWNNVWD7CFJ7P8MCKY9SE80B', 'transfers', 'cancelled', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"suspended cancelled"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'suspended'),
	(13, 1748779257998, 1748779258310, 1748779257998, 1748779258279933, 1748779258310, NULL, NULL, NULL, 1748779258279, NULL, NULL, 11.784778999999844, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNVM4D1BFP2E7HVP70W0JP', 'values', 'completed', 'echo', '1748779258279933:first-worker:77a9af249b7d099f583bfd99.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, NULL, '[{"lease_epoch" : 1748779258279933, "number" : 1, "line" : "{\"at\":1748779258284,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"before\\u0000after\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(14, 1748779258000, 1748779258310, 1748779258000, 1748779258279933, 1748779258310, NULL, NULL, NULL, 1748779258279, NULL, NULL, 11.525504000000183, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNVM4FDVP48SWAJA98QDTW', 'values', 'completed', 'echo', '1748779258279933:first-worker:77a9af249b7d099f583bfd99.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, NULL, '[{"lease_epoch" : 1748779258279933, "number" : 1, "line" : "{\"at\":1748779258285,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"half � a pair\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(15, 1748779258003, 1748779258310, 1748779258003, 1748779258279933, 1748779258310, NULL, NULL, NULL, 1748779258279, NULL, NULL, 11.573493000000099, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNVM4H220RKAF7DF2NVG5V', 'values', 'completed', 'echo', '1748779258279933:first-worker:77a9af249b7d099f583bfd99.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '[{"lease_epoch" : 1748779258279933, "number" : 1, "line" : "{\"at\":1748779258285,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"nul\":\"before\\u0000after\",\"surrogate\":\"half � a pair\",\"emoji\":\"👩‍🚀\"}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(16, 1748779258005, 1748779258310, 1748779258005, 1748779258279933, 1748779258310, NULL, NULL, NULL, 1748779258279, NULL, NULL, 11.156963000000133, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNVM4M6804AMF433DA6X2D', 'values', 'completed', 'echo', '1748779258279933:first-worker:77a9af249b7d099f583bfd99.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '[{"lease_epoch" : 1748779258279933, "number" : 1, "line" : "{\"at\":1748779258286,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"integers\":[127,128,-128,-129,255,256,-256,-257,32767,32768,-32768,-32769,65535,65536,-65536,-65537,2147483647,2147483648,-2147483648,-2147483649,4294967295,4294967296,-4294967296,-4294967297,4503599627370495,4503599627370496,-4503599627370496,-4503599627370497],\"fractions\":[0.5,0.1,1e-300,-1.5],\"flags\":[true,false,null]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(17, 1748779258010, 1748779258310, 1748779258010, 1748779258279933, 1748779258310, NULL, NULL, NULL, 1748779258279, NULL, NULL, 10.75011100000006, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNVM4QFC7QJHBA86DGT14Q', 'values', 'completed', 'echo', '1748779258279933:first-worker:77a9af249b7d099f583bfd99.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '[{"lease_epoch" : 1748779258279933, "number" : 1, "line" : "{\"at\":1748779258286,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"texts\":[\"\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"],\"bytes\":[\"[0 bytes]\",\"[1 bytes]\",\"[2 bytes]\",\"[4 bytes]\",\"[8 bytes]\",\"[16 bytes]\",\"[17 bytes]\",\"[255 bytes]\",\"[256 bytes]\"],\"list\":[0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16],\"keys\":{\"key 0\":0,\"key 1\":1,\"key 2\":2,\"key 3\":3,\"key 4\":4,\"key 5\":5,\"key 6\":6,\"key 7\":7,\"key 8\":8,\"key 9\":9,\"key 10\":10,\"key 11\":11,\"key 12\":12,\"key 13\":13,\"key 14\":14,\"key 15\":15,\"key 16\":16}}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(18, 1748779258015, 1748779258310, 1748779258015, 1748779258279933, 1748779258310, NULL, NULL, NULL, 1748779258279, NULL, NULL, 10.26551399999994, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNVM4WDCY1BPC905AJ9DYZ', 'values', 'completed', 'echo', '1748779258279933:first-worker:77a9af249b7d099f583bfd99.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '[{"lease_epoch" : 1748779258279933, "number" : 1, "line" : "{\"at\":1748779258287,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"inner\":[{\"inner\":\"[array]\"}]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(20, 1748779258019, 1748779258323, 1748779258230, 1748779258299655, 1748779258323, NULL, NULL, NULL, 1748779258299, NULL, NULL, NULL, -1, 2, 0, 2, 2, 0, 3, true, false, 'acts/01JWNNVM531QAT45ZEMZRTS77C', 'acts', 'dlq', 'act', '1748779258299655:first-worker:3e7549553cc9ced29dc65359.2', 'first-worker', NULL, NULL, NULL, 'MAX_ATTEMPTS_EXCEEDED', '{"kind":"immediate","attempts":2,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}', '[{"job_seq":20,"lease_epoch":1748779258215522,"started_at":1748779258215,"finished_at":1748779258230,"duration_ms":0.2305309999999281,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}, 
 {"job_seq":20,"lease_epoch":1748779258299655,"started_at":1748779258299,"finished_at":1748779258323,"duration_ms":0.122820000000047,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}]', '{"do":"fail"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(27, 1748779258070, 1748779258326, 1748779258070, 1748779258299655, 1748779258326, NULL, NULL, 0, 1748779258299, NULL, NULL, 0.15273500000012064, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNVM6P31GARFJX3SDJSG72', 'acts', 'completed', 'act', '1748779258299655:first-worker:3e7549553cc9ced29dc65359.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(162, 1748779265154, 1748779265202, 1748779265154, 1748779265174693, 1748779265202, NULL, NULL, NULL, 1748779265174, NULL, NULL, 0.6922059999999419, -1, 5, 0, 1, 7, 0, 3, false, false, 'unique/01JWNNVV3H8ZWWDN3F56Z3P7TE', 'unique', 'completed', 'quick', '1748779265174693:unique-worker:a7f717f1ca8bb2cdf84652cb~b.0', 'unique-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"owner"', NULL, NULL, NULL, '"owner"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"kind":"unique","key":"locked"}', NULL),
	(19, 1748779258018, 1748779258339, 1748779258321, 1748779258333501, 1748779258339, NULL, NULL, NULL, 1748779258333, NULL, NULL, 0.18774100000018734, -1, 2, 0, 3, 5, 0, 3, true, false, 'acts/01JWNNVM51B6Q8K32ARQXCTSHV', 'acts', 'completed', 'act', '1748779258333501:first-worker:f81269f4dc1cb5a6c7886070.0', 'first-worker', NULL, 'trace-1', NULL, NULL, '{"kind":"immediate","attempts":5,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}', '[{"job_seq":19,"lease_epoch":1748779258215522,"started_at":1748779258215,"finished_at":1748779258230,"duration_ms":1.9954470000000128,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 1","name":"Error","stack":"Error: failure 1","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}, 
 {"job_seq":19,"lease_epoch":1748779258299655,"started_at":1748779258299,"finished_at":1748779258321,"duration_ms":0.30841800000007424,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}]', '{"do":"failTwice"}', NULL, NULL, NULL, '"at last"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(29, 1748779258383, 1748779258437, 1748779258383, 1748779258404919, 1748779258437, NULL, NULL, NULL, 1748779258404, NULL, NULL, 0.14293700000007448, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNVMG1FJG0JY9219376BMZ', 'acts', 'completed', 'act', '1748779258404919:first-worker:ecf6c481c96ab244ab3fdf70.0', 'first-worker', NULL, NULL, 'acts/01JWNNVM54BSA3GG2W4VSYJAYS', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"replayed"}', NULL, NULL, NULL, '{"did":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(21, 1748779258023, 1748779258240, 1748779258023, 1748779258215522, 1748779258240, NULL, NULL, NULL, 1748779258215, NULL, NULL, NULL, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNVM54BSA3GG2W4VSYJAYS', 'acts', 'dlq', 'act', '1748779258215522:first-worker:43ff071df9e780e18fcd79af.2', 'first-worker', 'dead', NULL, NULL, 'CARD_DECLINED', NULL, NULL, '{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}', '[{"job_seq":21,"lease_epoch":1748779258215522,"started_at":1748779258215,"finished_at":1748779258240,"duration_ms":0.3775069999999232,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}}]', '{"do":"refuse"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'acts/01JWNNVMG1FJG0JY9219376BMZ', NULL, NULL, NULL),
	(67, 1748779260890, 1748779261186, 1748779260890, 1748779261087880, 1748779261186, NULL, NULL, NULL, 1748779261087, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNVPYSASKE90E5ER8GH642', 'default', 'dlq', 'part', '1748779261087880:first-worker:cc005b2452beea37d8acd323.5', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}', '[{"job_seq":67,"lease_epoch":1748779261087880,"started_at":1748779261087,"finished_at":1748779261186,"duration_ms":1.2503809999998339,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(66, 1748779260889, 1748779261232, 1748779260889, 1748779261087880, 1748779261232, NULL, NULL, NULL, 1748779261087, NULL, NULL, 5.111012000000073, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNVPYRAZJ0GZ36TTGTWRXX', 'default', 'completed', 'part', '1748779261087880:first-worker:cc005b2452beea37d8acd323.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"done"', NULL, NULL, NULL, '{"name":"part","input":"done"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(70, 1748779260940, 1748779261287, 1748779260940, 0, 1748779261287, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 3, 0, 0, 7, 0, 3, false, false, 'default/01JWNNVPZQ0Z91DB6YDBQ320HZ', 'default', 'cancelled', 'join', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNNVPYSASKE90E5ER8GH642"]}}', '{"code":"PARENT_FAILED","message":"parent job default/01JWNNVPYSASKE90E5ER8GH642 was dead-lettered"}', NULL, 'null', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(65, 1748779260887, 1748779261285, 1748779260887, 1748779261087880, 1748779261285, NULL, NULL, NULL, 1748779261087, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNVPYPBTH024PHPXC8C41Y', 'default', 'dlq', 'order', '1748779261087880:first-worker:cc005b2452beea37d8acd323.3', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}', '[{"job_seq":65,"lease_epoch":1748779261087880,"started_at":1748779261087,"finished_at":1748779261285,"duration_ms":60.57632899999999,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779261144, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":2,\"leaseEpoch\":1748779261087880}", "value" : "{\"name\":\"charge\",\"input\":\"dead\"}"}]', NULL, NULL),
	(76, 1748779262585, 1748779262701, 1748779262585, 1748779262675115, 1748779262701, NULL, NULL, NULL, 1748779262675, NULL, NULL, NULL, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNVRJXEFPX2TWYM3S8K8TK', 'default', 'dlq', 'booking', '1748779262675115:default-worker:7726b793fbfce1c3d67e7a2d.0', 'default-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', '{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}', '[{"job_seq":76,"lease_epoch":1748779262675115,"started_at":1748779262675,"finished_at":1748779262701,"duration_ms":2.035641999999939,"attempt":1,"outcome":"failed","worker_id":"default-worker","failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}]', '"enqueued"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(78, 1748779262813, 1748779262910, 1748779262813, 1748779262860100, 1748779262910, NULL, NULL, NULL, 1748779262860, NULL, NULL, NULL, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNVRTR4E49BFGP0PRWZ4VZ', 'default', 'dlq', 'booking', '1748779262860100:default-worker:e767d3a03815ea55e2117cc2.0', 'default-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', '{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}', '[{"job_seq":78,"lease_epoch":1748779262860100,"started_at":1748779262860,"finished_at":1748779262910,"duration_ms":0.3223539999999048,"attempt":1,"outcome":"failed","worker_id":"default-worker","failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}]', '"pending"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(79, 1748779262823, 1748779262954, 1748779262823, 1748779262860100, 1748779262954, NULL, NULL, NULL, 1748779262860, NULL, NULL, 1.0078379999999925, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNVRV177DX05K0G81N8HEK', 'default', 'completed', 'task', '1748779262860100:default-worker:e767d3a03815ea55e2117cc2.1', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"throttled"', NULL, NULL, NULL, '"throttled"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"kind":"throttle","key":"period","forMs":315360000000}', NULL),
	(84, 1748779262970, 1748779263025, 1748779262970, 1748779262989085, 1748779263025, NULL, NULL, NULL, 1748779262989, NULL, NULL, 0.5466440000000148, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNVRYKB2A5GKBD4Z001000', 'default', 'completed', 'segment', '1748779262989085:default-worker:f663a1627405782fc8aaa78d.0', 'default-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNVRVW3NDJQRSBWXEHASVJ"}}', NULL, NULL, '"first"', NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(105, 1748779263213, 1748779263271, 1748779263213, 1748779263256190, 1748779263271, NULL, NULL, NULL, 1748779263256, NULL, NULL, 0.1238220000000183, -1, 4, 0, 1, 7, 0, 3, false, false, 'secrets/01JWNNVS7BDEAD0YQ8XMSJ55EV', 'secrets', 'completed', 'task', '1748779263256190:secrets-worker:092a13414445b3f6fdba827c.0', 'secrets-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b31a7fc2bccf7b0f055d8279f1302b4f817e725930dd1665988761dcdc1530b1ec573eb19f0b114ed75b0007a19', NULL, NULL, NULL, '\xc10201026b31f116e5c6e2081f14ef7eb97962d26a455884cd4ab19bee65df73dd1a4dacb8b4f7cc87d8a90e4ff6a0aa10d3', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(112, 1748779264351, 1748779265071, 1748779264351, 1748779265053530, 1748779265071, NULL, NULL, NULL, 1748779265053, NULL, NULL, 0.5547690000000784, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNVTAZ2RFRAVJE1PZ8WTM6', 'bulk', 'completed', 'quick', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.0', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '0', NULL, NULL, NULL, '0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(173, 1748779266595, 1748779266729, 1748779266595, 1748779266694142, 1748779266729, NULL, NULL, NULL, 1748779266694, NULL, NULL, 17.646534999999858, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNVWH1DJQKQRZ8Q9XVXKD3', 'accounts', 'completed', 'account', '1748779266694142:first-worker:fc089af4a7d8dcb236f245b6.0', 'first-worker', '["account/payer","opening"]', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"payer","message":"deposit","version":2}}}', NULL, NULL, '100', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/payer'),
	(174, 1748779266608, 1748779266729, 1748779266608, 1748779266694142, 1748779266729, NULL, NULL, NULL, 1748779266694, NULL, NULL, 17.267196000000013, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNVWHC754ZXXX1RPJ3YNN3', 'accounts', 'completed', 'account', '1748779266694142:first-worker:fc089af4a7d8dcb236f245b6.1', 'first-worker', '["account/closed","opening"]', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"closed","message":"deposit","version":2}}}', NULL, NULL, '100', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/closed'),
	(175, 1748779266622, 1748779266729, 1748779266622, 1748779266694142, 1748779266729, NULL, NULL, NULL, 1748779266694, NULL, NULL, 17.30221100000017, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNVWHV7CA8CD82ACDBEHXZ', 'accounts', 'completed', 'account', '1748779266694142:first-worker:fc089af4a7d8dcb236f245b6.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"interest","due":"1h","amount":1}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(176, 1748779266629, 1748779266765, 1748779266735, 1748779266738174, 1748779266765, NULL, NULL, NULL, 1748779266738, NULL, NULL, 7.7275110000000495, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNVWJ30Y3ZDFJV8AGEENJM', 'accounts', 'completed', 'account', '1748779266738174:first-worker:51b8d9e30e4317d11aeda32d.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"interest","due":"2h","amount":2}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(177, 1748779266637, 1748779266793, 1748779266769, 1748779266772799, 1748779266793, NULL, NULL, NULL, 1748779266772, NULL, NULL, 4.970146999999997, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNVWJB0C74XKZT0KM6RVRE', 'accounts', 'completed', 'account', '1748779266772799:first-worker:0c6f672f49455f24e0de28cb.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"cleared","due":"1h","amount":4}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(178, 1748779266652, 1748779266805, 1748779266796, 1748779266798497, 1748779266805, NULL, NULL, NULL, 1748779266798, NULL, NULL, 2.7960860000000594, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNVWJPDETWG9R6YE80AEYN', 'accounts', 'completed', 'account', '1748779266798497:first-worker:844a7f213a429a41a1e655ab.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"unplan","version":2}}}', NULL, NULL, '"cleared"', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(179, 1748779266657, 1748779266821, 1748779266806, 1748779266809009, 1748779266821, NULL, NULL, NULL, 1748779266809, NULL, NULL, 5.445497999999816, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNVWJZ71SXEPT697BMF0HC', 'accounts', 'completed', 'account', '1748779266809009:first-worker:f031fb2e153b41c8ae05a4a9.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"bonus","due":"3650d","amount":8}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(180, 1748779266665, 1748779266836, 1748779266824, 1748779266826403, 1748779266836, NULL, NULL, NULL, 1748779266826, NULL, NULL, 4.139341999999942, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNNVWK7A0VAB5V0WY2492YJ', 'accounts', 'completed', 'account', '1748779266826403:first-worker:0b50a3fd80e86b7584ba70c5.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"fee","due":"3650d","amount":16}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(186, 1748779266872, 1748779266894, 1748779266872, 1748779266884520, 1748779266894, NULL, NULL, NULL, 1748779266884, NULL, NULL, 4.23768599999994, -1, 6, 0, 1, 7, 0, 3, false, false, 'sessions/01JWNNVWSM4Y75MR48AWEBS8RR', 'sessions', 'completed', 'session', '1748779266884520:first-worker:14e915f4fb788a60aba3bd21.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"abandoned","message":"open","version":1}}}', NULL, NULL, '"ada"', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'session/abandoned'),
	(190, 1748779266928, 1748779267034, 1748779266928, 1748779266991547, 1748779267034, NULL, NULL, NULL, 1748779266991, NULL, NULL, 28.361380999999938, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNVWVBANRVMCAYSKGHV49H', 'orders', 'completed', 'order', '1748779266991547:first-worker:c7fdfd043b2a0e2a0b7e0322.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"expiring","message":"xstate.init","version":1}}}', NULL, NULL, '1', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/expiring'),
	(191, 1748779266935, 1748779267034, 1748779266935, 1748779266991547, 1748779267034, NULL, NULL, NULL, 1748779266991, NULL, NULL, 28.40301999999997, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNVWVM7B22M6D4ZYZCVYN2', 'orders', 'completed', 'order', '1748779266991547:first-worker:c7fdfd043b2a0e2a0b7e0322.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"held","message":"xstate.init","version":1}}}', NULL, NULL, '2', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/held'),
	(193, 1748779266950, 1748779267034, 1748779266950, 1748779266991547, 1748779267034, NULL, NULL, NULL, 1748779266991, NULL, NULL, 28.426493000000164, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNVWW22G89WCJZWBZ8JJHC', 'orders', 'completed', 'order', '1748779266991547:first-worker:c7fdfd043b2a0e2a0b7e0322.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"shipping","message":"xstate.init","version":1}}}', NULL, NULL, '3', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/shipping'),
	(195, 1748779266962, 1748779267034, 1748779266962, 1748779266991547, 1748779267034, NULL, NULL, NULL, 1748779266991, NULL, NULL, 28.435079000000087, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNVWWG14FSM8RHVMJTN3A9', 'orders', 'completed', 'order', '1748779266991547:first-worker:c7fdfd043b2a0e2a0b7e0322.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"recalled","message":"xstate.init","version":1}}}', NULL, NULL, '4', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/recalled'),
	(197, 1748779266969, 1748779267070, 1748779266969, 1748779267048733, 1748779267070, NULL, NULL, NULL, 1748779267048, NULL, NULL, 15.083235000000059, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNVWWR2WH4940TDN192JQN', 'orders', 'completed', 'order', '1748779267048733:first-worker:d888aca5e84a05a9cb2ff084.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"xstate.init","version":1}}}', NULL, NULL, '5', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/reviewing'),
	(200, 1748779266983, 1748779267070, 1748779266983, 1748779267048733, 1748779267070, NULL, NULL, NULL, 1748779267048, NULL, NULL, 15.101689999999962, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNVWX5CGQ3K0ET0SPGF5S0', 'orders', 'completed', 'order', '1748779267048733:first-worker:d888aca5e84a05a9cb2ff084.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"xstate.init","version":1}}}', NULL, NULL, '6', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/paying'),
	(192, 1748779266941, 1748779267070, 1748779267042, 1748779267048733, 1748779267070, NULL, NULL, NULL, 1748779267048, NULL, NULL, 15.75376099999994, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNVWVV1REWHH9KP7AFQ904', 'orders', 'completed', 'order', '1748779267048733:first-worker:d888aca5e84a05a9cb2ff084.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"held","message":"HOLD","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"held","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/held'),
	(194, 1748779266958, 1748779267070, 1748779267042, 1748779267048733, 1748779267070, NULL, NULL, NULL, 1748779267048, NULL, NULL, 15.872344000000112, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNVWWC457C5ARZ8730088H', 'orders', 'completed', 'order', '1748779267048733:first-worker:d888aca5e84a05a9cb2ff084.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"shipping","message":"SHIP","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"shipping","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/shipping'),
	(196, 1748779266966, 1748779267097, 1748779267042, 1748779267078520, 1748779267097, NULL, NULL, NULL, 1748779267078, NULL, NULL, 12.270578999999998, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNVWWMFKKYVVT6B1SQHD8E', 'orders', 'completed', 'order', '1748779267078520:first-worker:03ada309f7c1571af4da0c72.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"recalled","message":"SHIP","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"shipping","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/recalled'),
	(198, 1748779266974, 1748779267097, 1748779267075, 1748779267078520, 1748779267097, NULL, NULL, NULL, 1748779267078, NULL, NULL, 11.863104999999905, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNVWWW1QK0PPS0TFSGH8EQ', 'orders', 'completed', 'order', '1748779267078520:first-worker:03ada309f7c1571af4da0c72.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"REVIEW","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"reviewing","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/reviewing'),
	(199, 1748779266979, 1748779267123, 1748779267105, 1748779267107872, 1748779267123, NULL, NULL, NULL, 1748779267107, NULL, NULL, 6.1946100000000115, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNVWX238X14B4G7TN8HS83', 'orders', 'completed', 'order', '1748779267107872:first-worker:4ca1a8623511bd50dad93932.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"APPROVE","version":1}}}', NULL, NULL, '{"by":"ada"}', NULL, NULL, NULL, '{"isHandled":true,"value":"reviewing","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/reviewing'),
	(212, 1748779267174, 1748779267856, 1748779267174, 1748779267786672, 1748779267856, NULL, NULL, NULL, 1748779267786, NULL, NULL, 40.8148020000001, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNNVX3506E15YT2WCHHDTKG', 'orders', 'completed', 'order', '1748779267786672:killed:b23d537ca000483e6f8515c9.2', 'killed', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"PAY","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"paying","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/paying'),
	(229, 1748779271078, 1748779271215, 1748779271078, 1748779271142301, 1748779271215, NULL, NULL, NULL, 1748779271142, NULL, NULL, NULL, -1, 8, 0, 1, 7, 0, 3, false, false, 'plain/01JWNNW0WVBCPBSDA3RF3H8FH9', 'plain', 'dlq', 'pay', '1748779271142301:first-worker:d5a803f9dd0c4de33e1dff47.2', 'first-worker', NULL, NULL, NULL, 'STEP_FAILED', NULL, NULL, '{"code":"STEP_FAILED","message":"the step ''charge'' failed for good: secret reason","name":"HoldfastError","stack":"HoldfastError: the step ''charge'' failed for good: secret reason","cause":{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true},"step":"charge"}', '[{"job_seq":229,"lease_epoch":1748779271142301,"started_at":1748779271142,"finished_at":1748779271215,"duration_ms":41.845672000000036,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"STEP_FAILED","message":"the step ''charge'' failed for good: secret reason","name":"HoldfastError","stack":"HoldfastError: the step ''charge'' failed for good: secret reason","cause":{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true},"step":"charge"}}]', 'null', NULL, NULL, NULL, NULL, NULL, NULL, '[{"lease_epoch" : 1748779271142301, "number" : 1, "line" : "{\"at\":1748779271156,\"level\":\"warn\",\"attempt\":1,\"msg\":\"secret line\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779271185, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"failed\",\"durationMs\":3,\"failure\":{\"code\":\"DECLINED\",\"message\":\"secret reason\",\"name\":\"PermanentError\",\"stack\":\"PermanentError: secret reason\",\"permanent\":true},\"tries\":1,\"leaseEpoch\":1748779271142301}", "value" : "\\x"}]', NULL, NULL),
	(227, 1748779271054, 1748779271256, 1748779271054, 1748779271142301, 1748779271256, NULL, NULL, NULL, 1748779271142, NULL, NULL, 35.00492200000008, -1, 8, 0, 1, 7, 0, 3, false, false, 'plain/01JWNNW0VZ84TGAFBDNAH6N849', 'plain', 'completed', 'echo', '1748779271142301:first-worker:d5a803f9dd0c4de33e1dff47.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3165396463633533646236633261646631393534346132332f76616c7565732f303966316631326565386334313039373435623834306366222c226279746573223a313130322c22736861323536223a22687873505347584a425558664a375370457242546434615a4743342b6f51704f6c366956304b486f2b376f3d222c22666f726d223a2274657874227d', NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3165396463633533646236633261646631393534346132332f76616c7565732f633561336562396163326465653235363165653134373163222c226279746573223a313130322c22736861323536223a22687873505347584a425558664a375370457242546434615a4743342b6f51704f6c366956304b486f2b376f3d222c22666f726d223a2274657874227d', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(231, 1748779271335, 1748779271455, 1748779271335, 1748779271418227, 1748779271455, NULL, NULL, NULL, 1748779271418, NULL, NULL, 6.536360000000059, -1, 8, 0, 1, 7, 0, 3, false, false, 'encrypted/01JWNNW15131A970SCNP61H3NP', 'encrypted', 'completed', 'echo', '1748779271418227:first-worker:7b7398538c2c5ba1d289dd66.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3165396463633533646236633261646631393534346132332f76616c7565732f356564623561313438323433336662356633613365356438222c226279746573223a313130322c22736861323536223a223536324c47676946666f526c7965715441337375514430632f486364584c6e4b644e5157307657333458513d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3165396463633533646236633261646631393534346132332f76616c7565732f303035353739343937653161326661323562313430333665222c226279746573223a313130322c22736861323536223a226337506d4a546679764d44476f6547586c2f4d3245797665592b6b4e675a4d49764b396c46525a68774b383d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(233, 1748779271361, 1748779271466, 1748779271361, 1748779271418227, 1748779271466, NULL, NULL, NULL, 1748779271418, NULL, NULL, NULL, -1, 8, 0, 1, 7, 0, 3, false, false, 'encrypted/01JWNNW15N7GKQNABTE2DR8CAM', 'encrypted', 'dlq', 'pay', '1748779271418227:first-worker:7b7398538c2c5ba1d289dd66.2', 'first-worker', NULL, NULL, NULL, 'STEP_FAILED', NULL, NULL, '{"code":"STEP_FAILED","message":"[encrypted]","step":"charge","encoded":"wQIBAmsxOoLctAKSnoq/sTHF4EmleOXUNtRGe2vCAtSdu5zToxPAAbRN+N9QZruJcswZHEgpKuRGQyEsZykCy2Q355f7I9GbdUmJrL1oNHUHhNPLjVg/tZhJVpi2vM/UjMQ5Lo660woC9qKTtjbqIoSlvUFlVH8Istd+AUWEomVd2iP8X543J+clxBDl+3Wefhl5EY4lq4Euehca6hpxSIhTIkI5iYTrbQqGFQOAvHfKquzOGsxtVPRa42Xgr8hfIrWI6k5UBdUoNANQEwDXneKyrRkalC2RB1jPB8uPlmamOdqIJYNM2HQ30Q4Rnp9HS8SHqpFwDBJ3LR+DWs0+4P/olmFi0eUbfLorjJLy7lKvHZDkG3pmb8ozvEQQbHCTE5wtmSWU0UqkF8r4VQOrZ2K/Tpvg1TbP94+a4ZcKnhWPcpJc+WKE5Pkva1ka/1W2XxaJvGewZ02gNnvtTRx4tV1vXtsHqMcvgOBly6ug"}', '[{"job_seq":233,"lease_epoch":1748779271418227,"started_at":1748779271418,"finished_at":1748779271466,"duration_ms":32.54837199999997,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"STEP_FAILED","message":"[encrypted]","step":"charge","encoded":"wQIBAmsxOoLctAKSnoq/sTHF4EmleOXUNtRGe2vCAtSdu5zToxPAAbRN+N9QZruJcswZHEgpKuRGQyEsZykCy2Q355f7I9GbdUmJrL1oNHUHhNPLjVg/tZhJVpi2vM/UjMQ5Lo660woC9qKTtjbqIoSlvUFlVH8Istd+AUWEomVd2iP8X543J+clxBDl+3Wefhl5EY4lq4Euehca6hpxSIhTIkI5iYTrbQqGFQOAvHfKquzOGsxtVPRa42Xgr8hfIrWI6k5UBdUoNANQEwDXneKyrRkalC2RB1jPB8uPlmamOdqIJYNM2HQ30Q4Rnp9HS8SHqpFwDBJ3LR+DWs0+4P/olmFi0eUbfLorjJLy7lKvHZDkG3pmb8ozvEQQbHCTE5wtmSWU0UqkF8r4VQOrZ2K/Tpvg1TbP94+a4ZcKnhWPcpJc+WKE5Pkva1ka/1W2XxaJvGewZ02gNnvtTRx4tV1vXtsHqMcvgOBly6ug"}}]', NULL, '\xc10201026b313fbed55b22a7c1af58e5bba5b127ab5e448e58b09f1b75d5216ad2dbf3281edf38', NULL, NULL, NULL, NULL, NULL, '[{"lease_epoch" : 1748779271418227, "number" : 1, "line" : "{\"at\":1748779271425,\"level\":\"warn\",\"attempt\":1,\"msg\":\"[encrypted]\",\"fields\":{},\"encoded\":\"wQIBAmsx6fvOwLO6gWLdszH7wHzFKjcyHihouGqL2daY9ha0OL+UWr9fEy25Re5fIZCR2PHnXJ4SEtgzSe8umn045lMFhTx3AZMe5ON/2V+Ryx5EzlGtDmnoyTIEWXHDb5N2u+5Mi/01C/SzIxYqUxaJ\"}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779271453, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"failed\",\"durationMs\":0,\"failure\":{\"code\":\"DECLINED\",\"message\":\"[encrypted]\",\"permanent\":true},\"tries\":1,\"leaseEpoch\":1748779271418227}", "value" : "\\xc10201026b31c02bfcbc751bee1a79708ec49b7cc63ba554605b9aaeafa9ae80051d4e088f4f3d5f7e7c9af66ad9599305b7fb928afc0d3b19386f4181a53da7665a7ddbe0b232b7cf3568ec61501ab2666e121926d1f2a566870b661aa6797a0866db5aa189f342f01c086154f2043f6509c9db86ba9827713aad7c4181beadde8f293e8069d8618fd94869bac05ee177780da5afc4c416f23980fbaa67d36ed1"}]', NULL, NULL),
	(235, 1748779271553, 1748779271603, 1748779271553, 1748779271580511, 1748779271603, NULL, NULL, NULL, 1748779271580, NULL, NULL, NULL, -1, 8, 0, 1, 7, 0, 3, false, false, 'ledger/01JWNNW1BT5MRKEPGNZP05KGYF', 'ledger', 'dlq', 'entry', '1748779271580511:first-worker:bff55464d998ae3a20620dc2.0', 'first-worker', NULL, NULL, NULL, 'DECLINED', NULL, '{"$holdfast":{"holdsSequence":true}}', '{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true}', '[{"job_seq":235,"lease_epoch":1748779271580511,"started_at":1748779271580,"finished_at":1748779271603,"duration_ms":0.34155900000018846,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true}}]', '"declined"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account'),
	(238, 1748779271632, 1748779271696, 1748779271632, 1748779271647003, 1748779271696, NULL, NULL, NULL, 1748779271647, NULL, NULL, 25.390106999999944, -1, 8, 0, 1, 7, 0, 3, false, false, 'albums/01JWNNW1EDDT4CMCN79CMHP93C', 'albums', 'completed', 'album', '1748779271647003:first-worker:9b7da2c20042a489de943e71.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"erased","message":"add","version":1}}}', NULL, NULL, '"private"', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'album/erased'),
	(239, 1748779271637, 1748779271696, 1748779271637, 1748779271647003, 1748779271696, NULL, NULL, NULL, 1748779271647, NULL, NULL, 23.170208999999886, -1, 8, 0, 1, 7, 0, 3, false, false, 'albums/01JWNNW1EK3FVGYSMJV3J4NTDW', 'albums', 'completed', 'album', '1748779271647003:first-worker:9b7da2c20042a489de943e71.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"daily","message":"$timer","version":1,"timerChange":{"name":"snapshot","set":{"due":{"spanMs":86400000},"everyMs":86400000,"type":"add"}}}}}', NULL, NULL, '"tick"', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'album/daily'),
	(237, 1748779271625, 1748779271726, 1748779271625, 1748779271647003, 1748779271726, NULL, NULL, NULL, 1748779271647, NULL, NULL, 29.389797000000044, -1, 8, 0, 1, 7, 0, 3, false, false, 'albums/01JWNNW1E41AN6NFQY7ZPY3B52', 'albums', 'completed', 'album', '1748779271647003:first-worker:9b7da2c20042a489de943e71.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"large","message":"add","version":1}}}', NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3165396463633533646236633261646631393534346132332f76616c7565732f303132646564653764356463666263653161363734633736222c226279746573223a313130322c22736861323536223a22377851706148556c47327453696e6b6d6a76536d637450396c346d6e47534d5737793039563949746369303d222c22666f726d223a2274657874227d', NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'album/large');
INSERT INTO holdfast.attempt VALUES
	(22, 1748779258215522, 1748779258215, 1748779258230, 0.5654689999998936, 1, 'failed', 'first-worker', '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}'),
	(109, 1748779264196034, 1748779264196, 1748779264215, 4.582802000000015, 1, 'released', 'first-worker', NULL),
	(110, 1748779264226865, 1748779264226, 1748779264244, 0.42620799999997416, 1, 'released', 'first-worker', NULL),
	(163, 1748779266344521, 1748779266344, 1748779266408, 19.832408999999984, 1, 'failed', 'first-worker', '{"code":"HANDLER_ERROR","message":"retry after 1h","name":"RetryAfter","retryAfterMs":3600000}');
INSERT INTO holdfast.child VALUES
	(1748779262916, 3, 0, 'default/01JWNNVPYWDC5ZSSJYS456KDKR', 'default', '{"parents":["held/01JWNNVPYVDAWFRD3T9XWFH2VP"],"onFailure":"cancel","delayMs":0}'),
	(1748779264975, 4, 0, 'default/01JWNNVRYKB2A5GKBD4Z001002', 'default', '{"parents":["~subjob/default/01JWNNVRVW3NDJQRSBWXEHASVJ:default/01JWNNVRYKB2A5GKBD4Z001:3:1:0:0"],"onFailure":"run","delayMs":0}'),
	(1748779264985, 4, 0, 'default/01JWNNVRYMKSX08ZQGYGRWB001', 'default', '{"parents":["~subjob/default/01JWNNVRW16Z48MVWCS94TVSHM:default/01JWNNVRYMKSX08ZQGYGRWB:2:1:0:0"],"onFailure":"run","delayMs":0}'),
	(4505348406633620, 4, 0, 'default/01JWNNVS4D3M2S2BYEZQGMY7GZ', 'default', '{"parents":[],"onFailure":"run","delayMs":null}');
INSERT INTO holdfast.counter VALUES
	(3, 'default', 'dlq', 2, '28763ad8-755d-488a-83f9-bade2583695d'),
	(8, 'plain', 'dlq', 1, '3f2b0228-4ab6-496e-b97c-624d29753f86'),
	(3, 'default', 'cancelled', 1, '1cc6c645-fb76-4a7b-9ec9-56f8413492f6'),
	(8, 'albums', 'completed', 3, 'ae4caa02-3593-4a40-99ae-1619e61484f4'),
	(6, 'orders', 'completed', 12, 'a919221f-cc3f-4cb9-a782-84a65382eb4f'),
	(5, 'bulk', 'completed', 4, '95de04c1-e6aa-4b16-82c1-b5e26c1b7070'),
	(8, 'encrypted', 'completed', 1, '5c6f8b34-361b-412f-8edb-1729263fcdc2'),
	(6, 'sessions', 'completed', 1, '397a6a14-c103-4ba2-bb96-357f6bb3c5c1'),
	(8, 'plain', 'completed', 1, 'a932abce-0d68-4a26-8102-b8d1ed9e88cf'),
	(2, 'acts', 'completed', 5, '1cde1da3-c2bc-4f99-8ec8-498dbfab6633'),
	(4, 'default', 'completed', 2, '7abbab44-98e3-40ef-be63-eaccc547566d'),
	(2, 'values', 'completed', 17, 'bd8665c2-579f-4df8-9d3b-71578abacd0e'),
	(6, 'transfers', 'cancelled', 1, '798bdb3d-cd8e-4114-81cb-5a2d162dad7e'),
	(3, 'default', 'completed', 1, '0df9cf0a-d4b7-4662-8eca-c2f5d074c474'),
	(4, 'secrets', 'completed', 1, '994df339-d83f-452c-b2f1-e330acd01b44'),
	(2, 'brief', 'completed', 1, '146cf86d-6dc7-4097-9d0e-dda5b7f0c152'),
	(6, 'accounts', 'completed', 8, 'a1740810-4531-4337-9dd2-d50322aae7ae'),
	(2, 'acts', 'dlq', 3, '9a7a5355-be22-476a-a584-05727805f7d2'),
	(8, 'encrypted', 'dlq', 1, 'a585c812-a23f-40ab-b95e-32f44f60ce05'),
	(4, 'default', 'dlq', 2, 'bab9882b-9bd4-4b4b-a208-40b956f5f293'),
	(2, 'acts', 'cancelled', 1, '61ea223a-5f56-4ba7-afcc-63f5f8768ec7'),
	(8, 'ledger', 'dlq', 1, '477f9bac-c7ec-4543-8176-3196a3ed0eb5'),
	(5, 'unique', 'completed', 1, 'db1fb7e2-0320-47e7-bcc1-d2e91c3ba193');
INSERT INTO holdfast.deduplication VALUES
	(1748865662742, 4, 'throttle["hooks","undo","default/01JWNNVRJXEFPX2TWYM3S8K8TK"]', 'hooks/01JWNNVRQDT23ZV0FFHBGKMBMF', NULL, NULL, NULL),
	(2064139262822, 4, 'throttle["default","task","period"]', 'default/01JWNNVRV177DX05K0G81N8HEK', NULL, NULL, NULL),
	(NULL, 4, '["default","task","account"]', 'default/01JWNNVS433ZT19GAG32NSZEPA', NULL, NULL, NULL),
	(NULL, 4, '["default","reindex","busy"]', 'default/01JWNNVRVAFZAHZRP0P8BVKR3V', 'default/01JWNNVS4D3M2S2BYEZQGMY7GZ', 'default/01JWNNVS4D3M2S2BYEZQGMY7GZ', '[["591d990c","default/01JWNNVS4D3M2S2BYEZQGMY7GZ"]]'),
	(NULL, 4, '["default","reindex","idle"]', 'default/01JWNNVS4P50TZZ4Q0D7N0RXGM', NULL, 'default/01JWNNVS4P50TZZ4Q0D7N0RXGM', '[["591d990c","default/01JWNNVS50EWQ3MBWT4JPMV4DN"]]'),
	(NULL, 5, '["unique","quick","locked"]', 'unique/01JWNNVV3H8ZWWDN3F56Z3P7TE', NULL, NULL, NULL);
INSERT INTO holdfast.deduplication_deferred OVERRIDING SYSTEM VALUE VALUES
	(1, 5, '["unique","quick","locked"]');
INSERT INTO holdfast.dependency VALUES
	(3, 0, 'held/01JWNNVPYVDAWFRD3T9XWFH2VP', 'default/01JWNNVPYWDC5ZSSJYS456KDKR'),
	(3, 1, 'default/01JWNNVPYRAZJ0GZ36TTGTWRXX', 'default/01JWNNVPYWDC5ZSSJYS456KDKR'),
	(3, 1, 'default/01JWNNVPYSASKE90E5ER8GH642', 'default/01JWNNVPZQ0Z91DB6YDBQ320HZ'),
	(4, 0, 'default/01JWNNVRTR4E49BFGP0PRWZ4VZ', '~hook/'),
	(4, 0, 'default/01JWNNVRVW3NDJQRSBWXEHASVJ', '~caller/default/01JWNNVRVW3NDJQRSBWXEHASVJ:default/01JWNNVRYKB2A5GKBD4Z001:3:1:0:0'),
	(4, 0, 'default/01JWNNVRW16Z48MVWCS94TVSHM', '~caller/default/01JWNNVRW16Z48MVWCS94TVSHM:default/01JWNNVRYMKSX08ZQGYGRWB:2:1:0:0'),
	(4, 0, 'default/01JWNNVRYKB2A5GKBD4Z001001', '~subjob/default/01JWNNVRVW3NDJQRSBWXEHASVJ:default/01JWNNVRYKB2A5GKBD4Z001:3:1:0:0'),
	(4, 0, 'default/01JWNNVRYKB2A5GKBD4Z001002', '~subjob/default/01JWNNVRVW3NDJQRSBWXEHASVJ:default/01JWNNVRYKB2A5GKBD4Z001:3:1:0:0'),
	(4, 0, 'default/01JWNNVRYMKSX08ZQGYGRWB000', '~subjob/default/01JWNNVRW16Z48MVWCS94TVSHM:default/01JWNNVRYMKSX08ZQGYGRWB:2:1:0:0'),
	(4, 0, 'default/01JWNNVRYMKSX08ZQGYGRWB001', '~subjob/default/01JWNNVRW16Z48MVWCS94TVSHM:default/01JWNNVRYMKSX08ZQGYGRWB:2:1:0:0'),
	(4, 1, 'default/01JWNNVRYKB2A5GKBD4Z001000', '~subjob/default/01JWNNVRVW3NDJQRSBWXEHASVJ:default/01JWNNVRYKB2A5GKBD4Z001:3:1:0:0'),
	(4, 0, 'default/01JWNNVS589KTE5RKEWNBMFBJD', '~hook/'),
	(4, 0, 'default/01JWNNVS5C2VYZD4JX8P33BQ97', '~hook/'),
	(6, 0, 'orders/01JWNNVWZV2MDNBN1WQXNTBEY0', '~task/eyJuYW1lIjoib3JkZXIiLCJhZGRyZXNzIjp7ImtleSI6InNoaXBwaW5nIiwibWVzc2FnZSI6InhzdGF0ZS5yZXN1bHQiLCJ2ZXJzaW9uIjoxLCJ0YXNrIjp7Im5hbWUiOiIyOnNoaXAiLCJpZCI6Im9yZGVycy8wMUpXTk5WV1pWMk1ETkJOMVdRWE5UQkVZMCJ9fX0'),
	(6, 0, 'orders/01JWNNVX0MFMCK1H4F1HEY0XV2', '~task/eyJuYW1lIjoib3JkZXIiLCJhZGRyZXNzIjp7ImtleSI6InJlY2FsbGVkIiwibWVzc2FnZSI6InhzdGF0ZS5yZXN1bHQiLCJ2ZXJzaW9uIjoxLCJ0YXNrIjp7Im5hbWUiOiIyOnNoaXAiLCJpZCI6Im9yZGVycy8wMUpXTk5WWDBNRk1DSzFINEYxSEVZMFhWMiJ9fX0'),
	(6, 0, 'orders/01JWNNVWZV2MDNBN1WQXNTBEY0', '~caller/orders/01JWNNVWZV2MDNBN1WQXNTBEY0:shipments/01JWNNVX0ZY2TQN02RZV4ZJ:1:1:1:0'),
	(6, 0, 'shipments/01JWNNVX0ZY2TQN02RZV4ZJ000', '~subjob/orders/01JWNNVWZV2MDNBN1WQXNTBEY0:shipments/01JWNNVX0ZY2TQN02RZV4ZJ:1:1:1:0'),
	(6, 0, 'orders/01JWNNVX0MFMCK1H4F1HEY0XV2', '~caller/orders/01JWNNVX0MFMCK1H4F1HEY0XV2:shipments/01JWNNVX25GHZAHJ3ZBZNT5:1:1:1:0'),
	(6, 0, 'shipments/01JWNNVX25GHZAHJ3ZBZNT5000', '~subjob/orders/01JWNNVX0MFMCK1H4F1HEY0XV2:shipments/01JWNNVX25GHZAHJ3ZBZNT5:1:1:1:0'),
	(6, 0, 'orders/01JWNNVXQW11RPSPF68KAYFTKP', '~task/eyJuYW1lIjoib3JkZXIiLCJhZGRyZXNzIjp7ImtleSI6InBheWluZyIsIm1lc3NhZ2UiOiJ4c3RhdGUucmVzdWx0IiwidmVyc2lvbiI6MSwidGFzayI6eyJuYW1lIjoiMjpjaGFyZ2UiLCJpZCI6Im9yZGVycy8wMUpXTk5WWFFXMTFSUFNQRjY4S0FZRlRLUCJ9fX0'),
	(8, 0, 'questions/01JWNNW1J304QKDPFRGCWXZ1SS', '~caller/questions/01JWNNW1J304QKDPFRGCWXZ1SS:albums/01JWNNW1K56PR11CC1PDQNK:1:1:0:0'),
	(8, 0, 'albums/01JWNNW1K56PR11CC1PDQNK000', '~subjob/questions/01JWNNW1J304QKDPFRGCWXZ1SS:albums/01JWNNW1K56PR11CC1PDQNK:1:1:0:0');
INSERT INTO holdfast.enqueue_limiter VALUES
	(2, 'limited', 6, 2592000000, 12959999772, 1748779258597, NULL, NULL),
	(3, 'ledger', 1, 3600000, 3600000, 8640000000000000, true, NULL),
	(4, 'hooks', 1, 3600000, 3600000, 1748779262759, NULL, NULL),
	(4, 'tenants', 0, 1, 0, 0, NULL, true),
	(5, 'ledger', 1, 3600000, 3600000, 8640000000000000, true, NULL);
INSERT INTO holdfast.enqueue_receipt VALUES
	(10, 1748779266541, 6, 'transfers', '74f490a009b3213757553a9b'),
	(19, 1748779266872, 6, 'sessions', '74f490a009b3213757553a9b'),
	(34, 1748779267921, 6, 'accounts', '74f490a009b3213757553a9b'),
	(35, 1748779267928, 6, 'orders', '74f490a009b3213757553a9b'),
	(2, 1748779271566, 8, 'ledger', '10d3c50dca20ca66c6379244'),
	(7, 1748779271811, 8, 'albums', '10d3c50dca20ca66c6379244');
INSERT INTO holdfast.entity VALUES
	(1748779266732, 6, 'accounts', 'account', 'payer', 'accounts/01JWNNVWH1DJQKQRZ8Q9XVXKD3', '{"version":2,"activeAt":1748779266714,"timers":[]}', NULL, '\x83a86f70656e65644174d40230a762616c616e6365c70303313030a7656e74726965739164'),
	(1748779266732, 6, 'accounts', 'account', 'closed', 'accounts/01JWNNVWHC754ZXXX1RPJ3YNN3', '{"version":2,"activeAt":1748779266715,"timers":[]}', NULL, '\x83a86f70656e65644174d40230a762616c616e6365c70303313030a7656e74726965739164'),
	(1748779266837, 6, 'accounts', 'account', 'saver', 'accounts/01JWNNVWK7A0VAB5V0WY2492YJ', '{"version":2,"activeAt":1748779266833,"timers":[{"name":"interest","id":"accounts/01JWNNVWNW2NP4AFH9H76C5M3G","dueAt":1748786466750,"message":"deposit"},{"name":"bonus","id":"accounts/01JWNNVWR0DZ23RCBSBVVG5SZ2","dueAt":2064139266817,"message":"deposit"},{"name":"fee","id":"accounts/01JWNNVWRG188V85ZHMYQKJWCG","dueAt":2064139266833,"message":"deposit"}]}', NULL, '\x83a86f70656e65644174d40230a762616c616e6365d40330a7656e747269657390'),
	(1748779266895, 6, 'sessions', 'session', 'abandoned', 'sessions/01JWNNVWSM4Y75MR48AWEBS8RR', '{"version":1,"activeAt":1748779266892,"timers":[{"name":"$idle","id":"sessions/01JWNNVWTB3MXRHYVAJJ4VMJ4J","dueAt":1748865666892,"message":"$idle"}]}', '"ada"', NULL),
	(1748779267039, 6, 'orders', 'order', 'expiring', 'orders/01JWNNVWVBANRVMCAYSKGHV49H', '{"version":1,"activeAt":1748779267025,"machine":{"status":"active","states":["order.open"],"visits":[{"at":1748779267003,"step":1}]},"clock":{"at":1748779266928,"lateSteps":0},"timers":[{"name":"1:xstate.after.3600000.order.open","id":"orders/01JWNNVWYGA7PPPQP4XKZGJ4NM","dueAt":1748782866928,"message":"xstate.timer"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e56575642414e52564d434159534b474856343948a8736e617073686f7485a6737461747573a6616374697665a576616c7565a46f70656ea7636f6e7465787483a5746f74616c01a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e80a86d616368696e65739186a66e756d62657200a673746174657391aa6f726465722e6f70656eab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a66166746572739184a26964bf7873746174652e61667465722e333630303030302e6f726465722e6f70656ea57374617465aa6f726465722e6f70656ea77375626a656374a733363030303030a6746172676574ad6f726465722e65787069726564a7696e766f6b657390a674696d6572739186a46e616d65d921313a7873746174652e61667465722e333630303030302e6f726465722e6f70656ea26964bf7873746174652e61667465722e333630303030302e6f726465722e6f70656ea6736f7572636500a674617267657400a56576656e7481a474797065bf7873746174652e61667465722e333630303030302e6f726465722e6f70656ea56475654174cb427972b94e1f0000ab696e766f636174696f6e7390aa6c6173744e756d62657201a573746570739186a66e756d62657201a26174cb427972b5df3bb000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656ea7656d697474656490a9656d6974436f756e7400'),
	(1748779267072, 6, 'orders', 'order', 'held', 'orders/01JWNNVWVV1REWHH9KP7AFQ904', '{"version":1,"activeAt":1748779267067,"machine":{"status":"active","states":["order.held"],"visits":[{"at":1748779267055,"step":2}]},"clock":{"at":1748779266941,"lateSteps":0},"timers":[{"name":"2:xstate.after.315360000000.order.held","id":"orders/01JWNNVWZT8ZEKZMQ9E213TGBR","dueAt":2064139266941,"message":"xstate.timer"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e5657564d374232324d3644345a595a4356594e32a8736e617073686f7485a6737461747573a6616374697665a576616c7565a468656c64a7636f6e7465787483a5746f74616c02a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e80a86d616368696e65739186a66e756d62657200a673746174657391aa6f726465722e68656c64ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a66166746572739184a26964d9247873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a57374617465aa6f726465722e68656c64a77375626a656374ac333135333630303030303030a6746172676574ad6f726465722e65787069726564a7696e766f6b657390a674696d6572739186a46e616d65d926323a7873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a26964d9247873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a6736f7572636500a674617267657400a56576656e7481a474797065d9247873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a56475654174cb427e09849ab7d000ab696e766f636174696f6e7390aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b5df3bc000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5df3ef000a56163746f7200a56576656e74a4484f4c44ab7472616e736974696f6e739183a26f6ea4484f4c44a6736f75726365aa6f726465722e6f70656ea77461726765747391aa6f726465722e68656c64a576616c7565a468656c64a7656d697474656490a9656d6974436f756e7400'),
	(1748779267072, 6, 'orders', 'order', 'shipping', 'orders/01JWNNVWWC457C5ARZ8730088H', '{"version":1,"activeAt":1748779267068,"machine":{"status":"active","states":["order.shipping"],"visits":[{"at":1748779267055,"step":2}]},"clock":{"at":1748779266958,"lateSteps":0},"timers":[],"tasks":[{"name":"2:ship","id":"orders/01JWNNVWZV2MDNBN1WQXNTBEY0"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e565757323247383957434a5a57425a384a4a4843a8736e617073686f7485a6737461747573a6616374697665a576616c7565a87368697070696e67a7636f6e7465787483a5746f74616c03a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a47368697083a66e756d62657202a3737263a473686970a8736e617073686f7482a6737461747573a6616374697665a5696e70757403a86d616368696e65739186a66e756d62657200a673746174657391ae6f726465722e7368697070696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a473686970a57374617465ae6f726465722e7368697070696e67a77375626a656374a473686970a674696d65727390ab696e766f636174696f6e739185a46e616d65a6323a73686970a9737461727465644174cb427972b5df3ef000a56163746f7202a3737263a473686970a569734a6f62c3aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b5df3bc000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5df3ef000a56163746f7200a56576656e74a453484950ab7472616e736974696f6e739183a26f6ea453484950a6736f75726365aa6f726465722e6f70656ea77461726765747391ae6f726465722e7368697070696e67a576616c7565a87368697070696e67a7656d697474656490a9656d6974436f756e7400'),
	(1748779267099, 6, 'orders', 'order', 'recalled', 'orders/01JWNNVWWMFKKYVVT6B1SQHD8E', '{"version":1,"activeAt":1748779267093,"machine":{"status":"active","states":["order.shipping"],"visits":[{"at":1748779267088,"step":2}]},"clock":{"at":1748779266966,"lateSteps":0},"timers":[],"tasks":[{"name":"2:ship","id":"orders/01JWNNVX0MFMCK1H4F1HEY0XV2"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e56575747313446534d385248564d4a544e334139a8736e617073686f7485a6737461747573a6616374697665a576616c7565a87368697070696e67a7636f6e7465787483a5746f74616c04a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a47368697083a66e756d62657202a3737263a473686970a8736e617073686f7482a6737461747573a6616374697665a5696e70757404a86d616368696e65739186a66e756d62657200a673746174657391ae6f726465722e7368697070696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a473686970a57374617465ae6f726465722e7368697070696e67a77375626a656374a473686970a674696d65727390ab696e766f636174696f6e739185a46e616d65a6323a73686970a9737461727465644174cb427972b5df410000a56163746f7202a3737263a473686970a569734a6f62c3aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b5df3bc000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5df410000a56163746f7200a56576656e74a453484950ab7472616e736974696f6e739183a26f6ea453484950a6736f75726365aa6f726465722e6f70656ea77461726765747391ae6f726465722e7368697070696e67a576616c7565a87368697070696e67a7656d697474656490a9656d6974436f756e7400'),
	(1748779267860, 6, 'orders', 'order', 'paying', 'orders/01JWNNVX3506E15YT2WCHHDTKG', '{"version":1,"activeAt":1748779267837,"machine":{"status":"active","states":["order.paying"],"visits":[{"at":1748779267812,"step":2}]},"clock":{"at":1748779267174,"lateSteps":0},"timers":[],"tasks":[{"name":"2:charge","id":"orders/01JWNNVXQW11RPSPF68KAYFTKP","at":1748779267174}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e56575835434751334b3045543053504746355330a8736e617073686f7485a6737461747573a6616374697665a576616c7565a6706179696e67a7636f6e7465787483a5746f74616c06a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a663686172676583a66e756d62657202a3737263a6636861726765a8736e617073686f7482a6737461747573a6616374697665a5696e70757406a86d616368696e65739186a66e756d62657200a673746174657391ac6f726465722e706179696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a6636861726765a57374617465ac6f726465722e706179696e67a77375626a656374a6636861726765a674696d65727390ab696e766f636174696f6e739184a46e616d65a8323a636861726765a9737461727465644174cb427972b5df6e4000a56163746f7202a3737263a6636861726765aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b5df3ef000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5df6e4000a56163746f7200a56576656e74a3504159ab7472616e736974696f6e739183a26f6ea3504159a6736f75726365aa6f726465722e6f70656ea77461726765747391ac6f726465722e706179696e67a576616c7565a6706179696e67a7656d697474656490a9656d6974436f756e7400'),
	(1748779267124, 6, 'orders', 'order', 'reviewing', 'orders/01JWNNVWX238X14B4G7TN8HS83', '{"version":1,"activeAt":1748779267116,"machine":{"status":"active","states":["order.reviewing"],"visits":[{"at":1748779267089,"step":2}]},"clock":{"at":1748779266979,"lateSteps":0},"timers":[]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e4e565757523257483439343054444e3139324a514ea8736e617073686f7485a6737461747573a6616374697665a576616c7565a9726576696577696e67a7636f6e7465787483a5746f74616c05a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a672657669657783a66e756d62657202a3737263a6726576696577a8736e617073686f7485a6737461747573a6616374697665a576616c7565a46f70656ea7636f6e7465787481a9617070726f7665727391a3616461ac686973746f727956616c756580a86368696c6472656e80a86d616368696e65739286a66e756d62657200a673746174657391af6f726465722e726576696577696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a6726576696577a57374617465af6f726465722e726576696577696e67a77375626a656374a672657669657786a66e756d62657202a673746174657391ab7265766965772e6f70656eab7374617465486173686573b47958724f5449207635526c746e204c504a486758aa656e7472794f726465729100a661667465727390a7696e766f6b657390a674696d65727390ab696e766f636174696f6e7390aa6c6173744e756d62657202a573746570739486a66e756d62657201a26174cb427972b5df3ef000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b5df411000a56163746f7200a56576656e74a6524556494557ab7472616e736974696f6e739183a26f6ea6524556494557a6736f75726365aa6f726465722e6f70656ea77461726765747391af6f726465722e726576696577696e67a576616c7565a9726576696577696e6786a66e756d62657203a26174cb427972b5df429000a56163746f7200a56576656e74a7415050524f5645ab7472616e736974696f6e739183a26f6ea7415050524f5645a6736f75726365af6f726465722e726576696577696e67a77461726765747390a576616c7565a9726576696577696e6786a66e756d62657204a26174cb427972b5df429000a56163746f7202a56576656e74a7415050524f5645ab7472616e736974696f6e739183a26f6ea7415050524f5645a6736f75726365ab7265766965772e6f70656ea77461726765747390a576616c7565a46f70656ea7656d697474656490a9656d6974436f756e7400'),
	(1748779271702, 8, 'albums', 'album', 'daily', 'albums/01JWNNW1EK3FVGYSMJV3J4NTDW', '{"version":0,"timers":[{"name":"snapshot","id":"albums/01JWNNW1FYCCKATYJJCJF29VWX","dueAt":1748865671637,"message":"add","everyMs":86400000}],"activeAt":0}', NULL, '\x'),
	(1748779271702, 8, 'albums', 'album', 'erased', 'albums/01JWNNW1EDDT4CMCN79CMHP93C', '{"version":1,"activeAt":1748779271682,"timers":[]}', '["private"]', NULL),
	(1748779271728, 8, 'albums', 'album', 'large', 'albums/01JWNNW1E41AN6NFQY7ZPY3B52', '{"version":1,"activeAt":1748779271686,"timers":[]}', NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3165396463633533646236633261646631393534346132332f76616c7565732f323930373166613637306134653162313235393439303735222c226279746573223a313130342c22736861323536223a22494165452f5057776b477a6c6c7a437348783633314a79597365652f596d44744b72744267326e6a496e553d222c22666f726d223a2274657874227d');
INSERT INTO holdfast.event VALUES
	(1, 1748779261567, 9, 'created', 'k', NULL, '\x82a56f7264657201a26174d40231', NULL),
	(2, 1748779261567, 9, 'created', 'k', NULL, '\x82a56f7264657202a26174d40232', NULL),
	(3, 1748779261567, 9, 'created', 'k', NULL, '\x82a56f7264657203a26174d40233', NULL),
	(1, 1748779261285, 2, 'dlq', 'default/01JWNNVPYPBTH024PHPXC8C41Y', '{"id":"default/01JWNNVPYPBTH024PHPXC8C41Y","lane":"default","type":"order","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779261285}', NULL, NULL),
	(1, 1748779261232, 3, 'completed', 'default/01JWNNVPYRAZJ0GZ36TTGTWRXX', '{"id":"default/01JWNNVPYRAZJ0GZ36TTGTWRXX","lane":"default","type":"part","state":"completed","attempt":1,"at":1748779261232}', NULL, NULL),
	(1, 1748779261186, 4, 'dlq', 'default/01JWNNVPYSASKE90E5ER8GH642', '{"id":"default/01JWNNVPYSASKE90E5ER8GH642","lane":"default","type":"part","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779261186}', NULL, NULL),
	(1, 1748779261287, 7, 'cancelled', 'default/01JWNNVPZQ0Z91DB6YDBQ320HZ', '{"id":"default/01JWNNVPZQ0Z91DB6YDBQ320HZ","lane":"default","type":"join","state":"cancelled","attempt":0,"at":1748779261287}', NULL, NULL),
	(1, 1748779264407, 10, 'created', NULL, '1', NULL, NULL),
	(2, 1748779264410, 10, 'created', NULL, '2', NULL, NULL),
	(3, 1748779264411, 10, 'created', NULL, '3', NULL, NULL),
	(1, 1748779271543, 11, 'uploaded', NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3165396463633533646236633261646631393534346132332f76616c7565732f366335376234333133643836663966396336353033656530222c226279746573223a313130322c22736861323536223a226f532b792f345a74464a6273342f6f556b6a56373672546a4a474d55646764527a6d694d664a30376e45303d222c22666f726d223a2274657874227d', NULL);
INSERT INTO holdfast.event_waiting OVERRIDING SYSTEM VALUE VALUES
	(5, 1748779265226, 10, 'created', NULL, '4', NULL, NULL);
INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE VALUES
	(1, 1748779257827, 1748779257827, 1748779257827, 0, NULL, NULL, NULL, NULL, NULL, 1, 0, 0, 7, 0, 3, false, false, false, 'acts/01JWNNVKYEBV2EZ6QJP494PFX7', 'acts', 'queued', 'act', NULL, NULL, 'completed', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"in another namespace"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(30, 1748779258465, 1748779258465, 1748779258465, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNVMK05V32T7FTXEVPB4WT', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(42, 1748779258494, 1748779258494, 1748779258494, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNVMKY4D1RAESXQSG331Q1', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, '"half \ud83d a pair"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(43, 1748779258496, 1748779258496, 1748779258496, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNVMKZ6HPEMP443A8C0CF4', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(44, 1748779258498, 1748779258498, 1748779258498, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNVMM1F0SEPZHY7R8623A5', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(45, 1748779258504, 1748779258504, 1748779258504, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNVMM70XWKRG063847JAEV', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(46, 1748779258507, 1748779258507, 1748779258507, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNVMMAE97HHX58DCH3M06E', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(47, 1748779258511, 1748779258511, 1748779258511, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNNVMMC0E9T7Q60MTJ7WW7Y', 'acts-left', 'queued', 'act', NULL, NULL, 'queued', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(48, 1748779258514, 1748779258514, 1748779258514, 0, 32472144000000, 60000, 86400000, NULL, NULL, 2, -5, 0, 3, 0, 2, true, false, false, 'acts-left/01JWNNVMMHANTH42B94MR2TVJ7', 'acts-left', 'queued', 'act', NULL, NULL, NULL, 'trace-2', NULL, '{"kind":"fixed","attempts":3,"baseMs":2000,"capMs":2000,"jitter":0}', '{"nested":{"list":[1,"two",null]}}', NULL, '{"do":"work"}', NULL, NULL, NULL, 'tenant', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(49, 1748779258516, 1748779258516, 1748779258516, 0, NULL, NULL, NULL, NULL, NULL, 2, 7, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNNVMMK59H0XXHQGFZCK5XT', 'acts-left', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(50, 1748779258518, 1748779258518, 1748782858518, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNNVMMN5AX5M8NJWKQABB80', 'later', 'scheduled', 'act', NULL, NULL, 'delayed', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(51, 1748779258520, 1748779258520, 32472144000000, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNNVMMRFZAX0M5WGF9ZSVMJ', 'later', 'scheduled', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(52, 1748779258521, 1748779258521, 1748779258521, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'paused/01JWNNVMMSCZV91428VPHY1H14', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(53, 1748779258523, 1748779258523, 1748779258523, 0, NULL, NULL, NULL, NULL, NULL, 2, 1, 0, 7, 0, 3, false, false, false, 'paused/01JWNNVMMT4312YXP62SJCK214', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(57, 1748779258591, 1748779258591, 1748779258591, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNVMPV4JH2QNKMZGTXS3K7', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(58, 1748779258597, 1748779258597, 1748779258597, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNVMQ1EX73YM9GERX7PVT3', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'c', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(55, 1748779258577, 1748779258577, 1748779258577, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNVMP47NRJWED87M0AQQ9H', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'a', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(59, 1748779258600, 1748779259485, 1748779258600, 1748779259485649, NULL, NULL, NULL, 1748779289485, 1748779259485, 2, 0, 1, 7, 0, 3, false, false, false, 'lost/01JWNNVMQ80J4TGJRHG4F2X7G4', 'lost', 'running', 'act', '1748779259485649:dead-worker:8a248c2221574b29378155c0.0', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779259515,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779259485649}]'),
	(60, 1748779258602, 1748779259485, 1748779258602, 1748779259485649, NULL, NULL, NULL, 1748779289485, 1748779259485, 2, 0, 1, 1, 0, 3, true, false, false, 'lost/01JWNNVMQ9BR438QQH8NTQZQ54', 'lost', 'running', 'act', '1748779259485649:dead-worker:8a248c2221574b29378155c0.1', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779259519,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779259485649}]'),
	(101, 1748779263206, 1748779263206, 1748779263206, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNVS769JSEH2M6TJ80XSRR', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"small"', NULL, NULL, NULL, 'small', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(102, 1748779263208, 1748779263208, 1748779263208, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNVS7776JP26P5DHRM8EV3', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"paused"', NULL, NULL, NULL, 'paused', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(103, 1748779263209, 1748779263209, 1748779263209, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNVS7966DX7BZ3X0H5W4FP', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"limited"', NULL, NULL, NULL, 'limited', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(104, 1748779263210, 1748779263210, 1748779263210, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNVS7ACM5FZMERAZ3SDPHH', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"limited"', NULL, NULL, NULL, 'limited', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(107, 1748779263337, 1748779263337, 1748779263337, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'secrets/01JWNNVSB825RJNWY7N8NCQS90', 'secrets', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b316c738e02bbb700c9f6906f24323fa484dd7ec5ea6966019a8c55eae28e904e8002eab16cce162626b4dc60', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(54, 1748779258560, 1748779259504, 1748779258560, 1748779259504563, NULL, NULL, NULL, 1748779289504, 1748779259504, 2, 0, 1, 7, 0, 3, false, false, false, 'limited/01JWNNVMNFAPJND6DNNFYQKH00', 'limited', 'running', 'act', '1748779259504563:dead-worker:8a248c2221574b29378155c0.3', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'a', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779259519,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779259504563}]'),
	(22, 1748779258029, 1748779258230, 1748782858230, 1748779258215522, NULL, NULL, NULL, NULL, 1748779258215, 2, 0, 1, 4, 0, 3, true, false, true, 'acts/01JWNNVM5C0P86652TWXDGAZVF', 'acts', 'retry_wait', 'act', '1748779258215522:first-worker:43ff071df9e780e18fcd79af.3', 'first-worker', NULL, NULL, NULL, '{"kind":"exponential","attempts":4,"baseMs":5000,"capMs":60000,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}', '{"do":"later"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(31, 1748779258473, 1748779258473, 1748779258473, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNVMK2DZE0576S8REN1YTD', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, '"plain text"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(32, 1748779258476, 1748779258476, 1748779258476, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNVMKBCDSPA4PR72W31ZH6', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, '""', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(33, 1748779258479, 1748779258479, 1748779258479, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNVMKE0T7HT0NHNTBHKR5J', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(34, 1748779258481, 1748779258481, 1748779258481, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNVMKG8BZ6WR67X4YPXK9E', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(35, 1748779258483, 1748779258483, 1748779258483, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNVMKJ9ZN1QWFG5A0FXSPF', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, '\xc70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(36, 1748779258485, 1748779258485, 1748779258485, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNVMKM42G3E17YY0D8JVZ6', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(37, 1748779258487, 1748779258487, 1748779258487, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNVMKP8M7B0AM171DTZA4H', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, '\xd604007f80ff', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(38, 1748779258488, 1748779258488, 1748779258488, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNVMKQ3DCCD9S36TM4F3Y4', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(39, 1748779258490, 1748779258490, 1748779258490, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNVMKS5YAMR4XWKZJPWWJC', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(40, 1748779258491, 1748779258491, 1748779258491, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNVMKV36M6B6G1P0M911RD', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(41, 1748779258493, 1748779258493, 1748779258493, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNVMKW1Y1FFKYSXG6FKADC', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, '"before\u0000after"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(56, 1748779258584, 1748779259504, 1748779258584, 1748779259504563, NULL, NULL, NULL, 1748779289504, 1748779259504, 2, 0, 1, 7, 0, 3, false, false, false, 'limited/01JWNNVMPM4AGQ3Z5R3FVQN54T', 'limited', 'running', 'act', '1748779259504563:dead-worker:8a248c2221574b29378155c0.4', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779259520,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779259504563}]'),
	(61, 1748779258604, 1748779259485, 1748779258604, 1748779259485649, NULL, NULL, NULL, 1748779289485, 1748779259485, 2, 0, 1, 7, 0, 3, false, true, false, 'lost/01JWNNVMQBB30HAM59N833G7B1', 'lost', 'running', 'act', '1748779259485649:dead-worker:8a248c2221574b29378155c0.2', 'dead-worker', NULL, NULL, NULL, NULL, '{"is":"to be cancelled"}', NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779259519,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779259485649}]'),
	(63, 1748779260881, 1748779261302, 2064139261302, 1748779261087880, NULL, NULL, NULL, NULL, 1748779261087, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNVPY562V1D2K8P6EYZ84V', 'default', 'scheduled', 'order', '1748779261087880:first-worker:cc005b2452beea37d8acd323.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"signalled"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["paid"]', NULL, NULL, NULL),
	(68, 1748779260891, 1748779260891, 1748779260891, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'held/01JWNNVPYVDAWFRD3T9XWFH2VP', 'held', 'queued', 'part', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"paused"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(69, 1748779260913, 1748779260913, 1748779260913, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNVPYWDC5ZSSJYS456KDKR', 'default', 'waiting', 'join', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNNVPYRAZJ0GZ36TTGTWRXX","held/01JWNNVPYVDAWFRD3T9XWFH2VP"]}}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(71, 1748779261394, 1748779261394, 1748779261394, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNVQEC6F4A3VNW8MM9HESM', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL, NULL, NULL),
	(72, 1748779261397, 1748779261397, 1748779261397, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNVQEM2S3WF2CNWAWWRTAD', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL, NULL, NULL, NULL),
	(73, 1748779261401, 1748779261401, 1748779261401, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNVQERFAZ1CFMBEV5N1F3S', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL, NULL, NULL),
	(74, 1748779261409, 1748779261409, 1748779261409, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNVQEZ3R87ZQ1TKG6B4AWV', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL, NULL, NULL, NULL),
	(75, 1748779261412, 1748779261412, 1748779261412, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNVQF3EM8T2TKH45QRFVDE', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a3"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL, NULL, NULL),
	(62, 1748779260867, 1748779261302, 2064139261302, 1748779261087880, NULL, NULL, NULL, NULL, 1748779261087, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNVPXX7NEH4J11Z3Z7PE5C', 'default', 'scheduled', 'order', '1748779261087880:first-worker:cc005b2452beea37d8acd323.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"waiting"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["paid"]', NULL, NULL, NULL),
	(64, 1748779260885, 1748779261302, 2064139261292, 1748779261087880, NULL, NULL, NULL, NULL, 1748779261087, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNVPYM6DBM5Q5SQS8SCEWF', 'default', 'scheduled', 'order', '1748779261087880:first-worker:cc005b2452beea37d8acd323.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"sleeping"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[]', NULL, NULL, NULL),
	(87, 1748779262983, 1748779263049, 2064139263049, 1748779263007323, NULL, NULL, NULL, NULL, 1748779263007, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNVRYMKSX08ZQGYGRWB000', 'default', 'scheduled', 'segment', '1748779263007323:default-worker:f2a4ed0013cf66559c2f52a5.0', 'default-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNVRW16Z48MVWCS94TVSHM"}}', NULL, '"slow"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL, NULL, NULL),
	(77, 1748779262761, 1748779262761, 1748779262761, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'hooks/01JWNNVRQDT23ZV0FFHBGKMBMF', 'hooks', 'queued', 'undo', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hookOf":{"id":"default/01JWNNVRJXEFPX2TWYM3S8K8TK","hook":"onDead"}}}', NULL, '{"id":"default/01JWNNVRJXEFPX2TWYM3S8K8TK","type":"booking","input":"enqueued","metadata":null,"failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"throttle","key":"default/01JWNNVRJXEFPX2TWYM3S8K8TK","forMs":86400000}', NULL, NULL),
	(85, 1748779262970, 1748779263063, 2064139263063, 1748779263056412, NULL, NULL, NULL, NULL, 1748779263056, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNVRYKB2A5GKBD4Z001001', 'default', 'scheduled', 'segment', '1748779263056412:default-worker:d4f2dbb6c3d8e4fa4533eb0f.0', 'default-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNVRVW3NDJQRSBWXEHASVJ"}}', NULL, '"slow"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL, NULL, NULL),
	(89, 1748779263115, 1748779263115, 1748779263115, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNVS433ZT19GAG32NSZEPA', 'default', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"unique"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"unique","key":"account"}', NULL, NULL),
	(80, 1748779262840, 1748779262973, 2064139262970, 1748779262860100, NULL, NULL, NULL, NULL, 1748779262860, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNVRVAFZAHZRP0P8BVKR3V', 'default', 'scheduled', 'reindex', '1748779262860100:default-worker:e767d3a03815ea55e2117cc2.2', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"started"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', '{"kind":"debounce","key":"busy","waitMs":0,"maxWaitMs":null,"sender":"591d990c"}', NULL, NULL),
	(83, 1748779262851, 1748779262973, 2064139262969, 1748779262860100, NULL, NULL, NULL, NULL, 1748779262860, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNVRW2FQVD20JTXRG1WS38', 'default', 'scheduled', 'answer', '1748779262860100:default-worker:e767d3a03815ea55e2117cc2.5', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"plain"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL, NULL, NULL),
	(86, 1748779262970, 1748779262970, 1748779262970, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNVRYKB2A5GKBD4Z001002', 'default', 'waiting', 'segment', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNVRVW3NDJQRSBWXEHASVJ"}}', NULL, '"last"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(88, 1748779262983, 1748779262983, 1748779262983, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNVRYMKSX08ZQGYGRWB001', 'default', 'waiting', 'segment', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNVRW16Z48MVWCS94TVSHM"}}', NULL, '"never"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(90, 1748779263123, 1748779263123, 1748779263123, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNVS4D3M2S2BYEZQGMY7GZ', 'default', 'waiting', 'reindex', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"follow-up"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"debounce","key":"busy","waitMs":0,"maxWaitMs":null,"sender":"591d990c","followUpOf":"default/01JWNNVRVAFZAHZRP0P8BVKR3V"}', NULL, NULL),
	(81, 1748779262847, 1748779263035, 2065003263034, 1748779262860100, NULL, NULL, NULL, NULL, 1748779262860, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNVRVW3NDJQRSBWXEHASVJ', 'default', 'scheduled', 'video', '1748779262860100:default-worker:e767d3a03815ea55e2117cc2.3', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '["first","slow","last"]', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/default/01JWNNVRYKB2A5GKBD4Z001"]', NULL, NULL, NULL),
	(82, 1748779262850, 1748779263035, 2065003263034, 1748779262860100, NULL, NULL, NULL, NULL, 1748779262860, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNVRW16Z48MVWCS94TVSHM', 'default', 'scheduled', 'video', '1748779262860100:default-worker:e767d3a03815ea55e2117cc2.4', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '["slow","never"]', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/default/01JWNNVRYMKSX08ZQGYGRWB"]', NULL, NULL, NULL),
	(91, 1748779263133, 1748779263139, 1748782863139, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNVS4P50TZZ4Q0D7N0RXGM', 'default', 'scheduled', 'reindex', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"final"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"debounce","key":"idle","waitMs":3600000,"maxWaitMs":null,"sender":"591d990c"}', NULL, NULL),
	(92, 1748779263146, 1748779263146, 1748779263146, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNVS589KTE5RKEWNBMFBJD', 'default', 'queued', 'booking', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', NULL, '"failed"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(93, 1748779263149, 1748779263149, 2064139263149, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNVS5C2VYZD4JX8P33BQ97', 'default', 'scheduled', 'booking', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', NULL, '"cancelled"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(94, 1748779263190, 1748779263190, 1748779263190, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNVS6P6Y0ZEGX0SVHMJHMR', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(95, 1748779263194, 1748779263194, 1748779263194, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNVS6R1WZKVNCSV6ACCPGJ', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(96, 1748779263196, 1748779263196, 1748779263196, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNVS6V0V3P3S0G8SBFETKC', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(97, 1748779263197, 1748779263197, 1748779263197, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNVS6X8TFYW97BX0WFH728', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(98, 1748779263199, 1748779263199, 1748779263199, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNVS6YCS8N5FABYJAP6M6A', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(99, 1748779263202, 1748779263202, 1748779263202, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNVS6Z22J39WJYEVERPYRS', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(100, 1748779263205, 1748779263205, 1748779263205, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNVS75DTXES98H3CG4W76N', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"small"', NULL, NULL, NULL, 'small', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(106, 1748779263223, 1748779263314, 2064139263314, 1748779263256190, NULL, NULL, NULL, NULL, 1748779263256, 4, 0, 0, 7, 0, 3, false, false, true, 'secrets/01JWNNVS7F32WGG0MPA0P84MBZ', 'secrets', 'scheduled', 'answer', '1748779263256190:secrets-worker:092a13414445b3f6fdba827c.1', 'secrets-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b311831c6dc79b36cf333ba0dcfc9dbe31fa6528f8ec667dc3e48f58806ae33fc4aa8ea7658a327cd59da9358', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["go"]', NULL, NULL, NULL),
	(108, 1748779264079, 1748779264079, 1748779264079, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'postponed/01JWNNVT2C8T2CBTZSN8BFDTVS', 'postponed', 'queued', 'unhandled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"unhandled"', NULL, NULL, NULL, 'unhandled', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(109, 1748779264095, 1748779264215, 1748782864215, 1748779264196034, NULL, NULL, NULL, NULL, 1748779264196, 5, 0, 0, 1, 0, 3, true, false, true, 'postponed/01JWNNVT2HE0BST9BKMAE95NZ9', 'postponed', 'scheduled', 'quick', '1748779264196034:first-worker:d2ce31442dfd518c4ede3d80.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"snoozed"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(110, 1748779264097, 1748779264244, 1748779264097, 1748779264226865, NULL, NULL, NULL, NULL, 1748779264226, 5, 0, 0, 1, 0, 3, true, false, true, 'postponed/01JWNNVT301F4T0SJFQTKC6C25', 'postponed', 'queued', 'quick', '1748779264226865:first-worker:d580d43aab4b59bfe3739d63.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"rate limited"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(111, 1748779264257, 1748779264278, 1748782864278, 0, NULL, NULL, NULL, NULL, NULL, 5, 5, 0, 7, 0, 3, false, false, false, 'postponed/01JWNNVT81CT8G7F6YSFR1M2AG', 'postponed', 'scheduled', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"updated"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(116, 1748779264357, 1748779265053, 1748779264357, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTB469230AXWX1F05194', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.4', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '4', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(117, 1748779264358, 1748779265053, 1748779264358, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTB54T9N5R43S765Z5HA', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.5', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '5', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(118, 1748779264359, 1748779265053, 1748779264359, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTB6EJQ6X71RY501DV27', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.6', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '6', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(119, 1748779264360, 1748779265053, 1748779264360, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTB70PBPTQD1368JJN4Q', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.7', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '7', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(120, 1748779264361, 1748779265053, 1748779264361, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTB82PGP8HYM751RGNZ2', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.8', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '8', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(121, 1748779264362, 1748779265053, 1748779264362, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTB98FB7HSM6ZKKY4ZF3', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.9', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '9', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(156, 1748779264394, 1748779264394, 1748779264394, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNVTC9BZMJN9KQ28CT34SH', 'ledger', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"second"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 2599555378, NULL, NULL, NULL, NULL, NULL, NULL),
	(157, 1748779264395, 1748779264921, 1748779264395, 1748779264921955, NULL, NULL, NULL, 1748779864921, 1748779264921, 5, 0, 1, 7, 0, 3, false, false, true, 'steps/01JWNNVTCA9PY43RSSPNKZZE4K', 'steps', 'running', 'steps', '1748779264921955:steps-worker:23f36cbd2b3fccaf2187c085~b.0', 'steps-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"isSql":true}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 2, NULL, NULL, NULL, NULL),
	(152, 1748779264387, 1748779264899, 1748779264387, 1748779264899159, NULL, NULL, NULL, 1748779864899, 1748779264899, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNNVTC3A3J7S264XHQTXAKH', 'batches', 'running', 'batch', '1748779264899159:batches-worker:07ecee5011e7890f4ed8701d~b.0', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"a"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(153, 1748779264388, 1748779264899, 1748779264388, 1748779264899159, NULL, NULL, NULL, 1748779864899, 1748779264899, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNNVTC3A3J7S264XHQTXAKJ', 'batches', 'running', 'batch', '1748779264899159:batches-worker:07ecee5011e7890f4ed8701d~b.1', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"b"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(154, 1748779264388, 1748779264899, 1748779264388, 1748779264899159, NULL, NULL, NULL, 1748779864899, 1748779264899, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNNVTC4FG27QXZ1MBZSJ7SH', 'batches', 'running', 'batch', '1748779264899159:batches-worker:07ecee5011e7890f4ed8701d~b.2', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"c"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(155, 1748779264392, 1748779264948, 1748779264392, 1748779264948122, NULL, NULL, NULL, 1748779864948, 1748779264948, 5, 0, 1, 7, 0, 3, false, false, false, 'ledger/01JWNNVTC51WQJP1RR0E36YWMZ', 'ledger', 'running', 'slow', '1748779264948122:ledger-worker:14a83cdd4d3bcbb82ade49a2~b.0', 'ledger-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 2599555378, NULL, NULL, NULL, NULL, NULL, NULL),
	(158, 1748779264978, 1748779264978, 1748779264978, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNNVTY9A0VQ38HCNTWJ6SSE', 'idle', 'queued', 'quick', NULL, NULL, 'wBnPCSIJPzC-xQ5Eg7uTuSd1UfrQT45ueyw0URRliuA:1TXz0KdFGkSMq6QkoeOwC5:1', NULL, NULL, NULL, NULL, NULL, '"from a step"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(159, 1748779265115, 1748779265115, 1748779265115, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNVV2T705YDFTT28Q4356H', 'ledger', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"third"', NULL, NULL, NULL, NULL, true, NULL, NULL, 258, NULL, 2599555378, NULL, NULL, NULL, NULL, NULL, NULL),
	(122, 1748779264363, 1748779265053, 1748779264363, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBA6C2HTRVBMVZSWTJ9', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.10', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '10', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(123, 1748779264363, 1748779265053, 1748779264363, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBB84MNY310ZPJTNDF2', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.11', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '11', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(124, 1748779264364, 1748779265053, 1748779264364, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBC8B71AXARNBT65TP9', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.12', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '12', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(125, 1748779264365, 1748779265053, 1748779264365, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBDEFVB24AXY8A3BWM3', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.13', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '13', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(126, 1748779264366, 1748779265053, 1748779264366, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBE62JXYB0JWSX798ZV', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.14', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '14', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(127, 1748779264367, 1748779265053, 1748779264367, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBE62JXYB0JWSX798ZW', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.15', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '15', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(128, 1748779264368, 1748779265053, 1748779264368, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBF2RJJZ7CPG6TFPC41', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.16', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '16', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(129, 1748779264369, 1748779265053, 1748779264369, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBG805V2VS8N0KW3W42', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.17', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '17', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(130, 1748779264369, 1748779265053, 1748779264369, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBH6Y1CVVKXCDP1HTEE', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.18', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '18', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(131, 1748779264370, 1748779265053, 1748779264370, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBJ0Q9BVQ5THK4B804M', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.19', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '19', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(132, 1748779264371, 1748779265053, 1748779264371, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBKEK2N1AQ3XPS1YNH4', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.20', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '20', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE VALUES
	(133, 1748779264372, 1748779265053, 1748779264372, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBM21A8EPBDZ9RXV3GZ', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.21', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '21', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(134, 1748779264373, 1748779265053, 1748779264373, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBNEG24BD5KKRWSZMEB', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.22', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '22', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(135, 1748779264374, 1748779265053, 1748779264374, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBNEG24BD5KKRWSZMEC', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.23', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '23', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(136, 1748779264375, 1748779265053, 1748779264375, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBPDZQ930N7Q6GP4792', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.24', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '24', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(137, 1748779264375, 1748779265053, 1748779264375, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBQ4WY9SYGFMJQGPJ00', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.25', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '25', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(138, 1748779264376, 1748779265053, 1748779264376, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBR36VPNJ4YB7898134', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.26', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '26', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(139, 1748779264377, 1748779265053, 1748779264377, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBS2DQCCZZ346B0YW6R', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.27', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '27', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(140, 1748779264378, 1748779265053, 1748779264378, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBS2DQCCZZ346B0YW6S', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.28', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '28', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(141, 1748779264379, 1748779265053, 1748779264379, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBV3EPQEDCD40AVAAGF', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.29', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '29', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(142, 1748779264380, 1748779265053, 1748779264380, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBV3EPQEDCD40AVAAGG', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.30', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '30', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(143, 1748779264380, 1748779265053, 1748779264380, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBW08ZSPV2CTFE06JDW', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.31', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '31', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(144, 1748779264381, 1748779265053, 1748779264381, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBX485B5EKY66A0G722', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.32', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '32', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(145, 1748779264382, 1748779265053, 1748779264382, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBY4DYSTP5NDXX4FS19', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.33', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '33', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(146, 1748779264383, 1748779265053, 1748779264383, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBY4DYSTP5NDXX4FS1A', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.34', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '34', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(147, 1748779264383, 1748779265053, 1748779264383, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTBZ12XZ5ABWFZCE2WJX', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.35', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '35', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(148, 1748779264384, 1748779265053, 1748779264384, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTC00TFE5Q6E3JCKXHM6', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.36', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '36', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(149, 1748779264385, 1748779265053, 1748779264385, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTC00TFE5Q6E3JCKXHM7', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.37', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '37', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(150, 1748779264386, 1748779265053, 1748779264386, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTC13CY488A3ZZ0TACEN', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.38', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '38', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(151, 1748779264386, 1748779265053, 1748779264386, 1748779265053530, NULL, NULL, NULL, 1748779865053, 1748779265053, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNNVTC2FGT1XMRF39PFQFHG', 'bulk', 'running', 'slow', '1748779265053530:bulk-worker:ba2894471ed9d3949c9e34c2~b.39', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '39', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(160, 1748779265125, 1748779265125, 1748779265125, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNNVV2ZB1KEAYS36NJ7YW5S', 'idle', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"from a transaction"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(161, 1748779265130, 1748779265130, 1748779265130, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNNVV3AD3SZDBH4FP90JVRW', 'idle', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"from SQL"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(163, 1748779266197, 1748779266408, 1748782866408, 1748779266344521, NULL, NULL, NULL, NULL, 1748779266344, 6, 0, 1, 7, 0, 3, false, false, true, 'transfers/01JWNNVW3Y43DWJDCQPQQY17B9', 'transfers', 'retry_wait', 'transfer', '1748779266344521:first-worker:895e7b7138c9b013a8805684.0', 'first-worker', NULL, NULL, NULL, '{"kind":"exponential","attempts":7,"baseMs":2000,"capMs":900000,"jitter":0.2}', NULL, '{"code":"HANDLER_ERROR","message":"retry after 1h","name":"RetryAfter","retryAfterMs":3600000}', '"retrying 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'retrying', NULL),
	(164, 1748779266240, 1748779266454, 2064139266451, 1748779266344521, NULL, NULL, NULL, NULL, 1748779266344, 6, 0, 0, 7, 0, 3, false, false, true, 'transfers/01JWNNVW585Q3H7YTD1AFRFG3E', 'transfers', 'scheduled', 'transfer', '1748779266344521:first-worker:895e7b7138c9b013a8805684.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"suspended 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL, 'suspended', NULL),
	(167, 1748779266500, 1748779266500, 1748779266500, 0, NULL, NULL, NULL, NULL, NULL, 6, 2, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNVWDW4T12KPMVJCWJN52H', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"running 2"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'running', NULL),
	(168, 1748779266510, 1748779266510, 1748779266510, 0, NULL, NULL, NULL, NULL, NULL, 6, 3, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNVWEC5YZ28NCKCD6Z1XPQ', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"running 3"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'running', NULL),
	(169, 1748779266515, 1748779266515, 1748779266515, 0, NULL, NULL, NULL, NULL, NULL, 6, 2, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNVWEHAH7CPDFFMNQEETRQ', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"retrying 2"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'retrying', NULL),
	(170, 1748779266524, 1748779266524, 1748779266524, 0, NULL, NULL, NULL, NULL, NULL, 6, 3, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNVWEPFFEZCYSVQWB7CBYF', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"retrying 3"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'retrying', NULL),
	(171, 1748779266531, 1748779266531, 1748779266531, 0, NULL, NULL, NULL, NULL, NULL, 6, 2, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNVWF0CZC36JWE7JA6RFQ4', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"suspended 2"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'suspended', NULL),
	(172, 1748779266540, 1748779266540, 1748779266540, 0, NULL, NULL, NULL, NULL, NULL, 6, 3, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNVWF822KBC0P9M9FMY6N3', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"suspended 3"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'suspended', NULL),
	(184, 1748779266823, 1748779266823, 2064139266817, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'accounts/01JWNNVWR0DZ23RCBSBVVG5SZ2', 'accounts', 'scheduled', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"deposit","version":2,"timer":{"name":"bonus","id":"accounts/01JWNNVWR0DZ23RCBSBVVG5SZ2"}}}}', NULL, '8', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(187, 1748779266896, 1748779266896, 1748865666892, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'sessions/01JWNNVWTB3MXRHYVAJJ4VMJ4J', 'sessions', 'scheduled', 'session', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"abandoned","message":"$idle","version":1,"timer":{"name":"$idle","id":"sessions/01JWNNVWTB3MXRHYVAJJ4VMJ4J"}}}}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(210, 1748779267141, 1748779267141, 1748779267141, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'shipments/01JWNNVX0ZY2TQN02RZV4ZJ000', 'shipments', 'queued', 'ship', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"orders/01JWNNVWZV2MDNBN1WQXNTBEY0"}}', NULL, '3', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(166, 1748779266488, 1748779267786, 1748779266488, 1748779267786672, NULL, NULL, NULL, 1748779867786, 1748779267786, 6, 0, 1, 7, 0, 3, false, false, false, 'transfers/01JWNNVWDP7M13AS3NEN0XQ3MN', 'transfers', 'running', 'transfer', '1748779267786672:killed:b23d537ca000483e6f8515c9.0', 'killed', NULL, NULL, NULL, NULL, NULL, NULL, '"running 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'running', NULL),
	(182, 1748779266768, 1748779266768, 1748786466750, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'accounts/01JWNNVWNW2NP4AFH9H76C5M3G', 'accounts', 'scheduled', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"deposit","version":2,"timer":{"name":"interest","id":"accounts/01JWNNVWNW2NP4AFH9H76C5M3G"}}}}', NULL, '2', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(185, 1748779266838, 1748779266838, 2064139266833, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'accounts/01JWNNVWRG188V85ZHMYQKJWCG', 'accounts', 'scheduled', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"deposit","version":2,"timer":{"name":"fee","id":"accounts/01JWNNVWRG188V85ZHMYQKJWCG"}}}}', NULL, '16', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(189, 1748779266919, 1748779266919, 1748779266919, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'accounts/01JWNNVWV572PC4DH8A3NDSC42', 'accounts', 'waiting', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"payer","message":"deposit","version":2}}}', NULL, '5', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account/payer', NULL),
	(207, 1748779267073, 1748779267073, 2064139266941, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'orders/01JWNNVWZT8ZEKZMQ9E213TGBR', 'orders', 'scheduled', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"held","message":"xstate.timer","version":1,"timer":{"name":"2:xstate.after.315360000000.order.held","id":"orders/01JWNNVWZT8ZEKZMQ9E213TGBR"}}}}', NULL, '"2:xstate.after.315360000000.order.held"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(209, 1748779267100, 1748779267166, 2065003267166, 1748779267107872, NULL, NULL, NULL, NULL, 1748779267107, 6, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNNVX0MFMCK1H4F1HEY0XV2', 'orders', 'scheduled', 'order', '1748779267107872:first-worker:4ca1a8623511bd50dad93932.0', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"recalled","message":"xstate.result","version":1,"task":{"name":"2:ship","id":"orders/01JWNNVX0MFMCK1H4F1HEY0XV2"}}}}', NULL, '{"src":"ship"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/shipments/01JWNNVX25GHZAHJ3ZBZNT5"]', NULL, NULL, NULL),
	(208, 1748779267073, 1748779267154, 2065003267154, 1748779267078520, NULL, NULL, NULL, NULL, 1748779267078, 6, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNNVWZV2MDNBN1WQXNTBEY0', 'orders', 'scheduled', 'order', '1748779267078520:first-worker:03ada309f7c1571af4da0c72.1', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"shipping","message":"xstate.result","version":1,"task":{"name":"2:ship","id":"orders/01JWNNVWZV2MDNBN1WQXNTBEY0"}}}}', NULL, '{"src":"ship"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/shipments/01JWNNVX0ZY2TQN02RZV4ZJ"]', NULL, NULL, NULL),
	(211, 1748779267159, 1748779267159, 1748779267159, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'shipments/01JWNNVX25GHZAHJ3ZBZNT5000', 'shipments', 'queued', 'ship', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"orders/01JWNNVX0MFMCK1H4F1HEY0XV2"}}', NULL, '4', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(215, 1748779267927, 1748779267928, 1748779267927, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'orders/01JWNNVXTN1WMGHX24ZP7FP2FA', 'orders', 'queued', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"APPROVE","version":1}}}', NULL, '{"by":"bob"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'order/reviewing', NULL),
	(201, 1748779267041, 1748779267041, 1748782866928, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'orders/01JWNNVWYGA7PPPQP4XKZGJ4NM', 'orders', 'scheduled', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"expiring","message":"xstate.timer","version":1,"timer":{"name":"1:xstate.after.3600000.order.open","id":"orders/01JWNNVWYGA7PPPQP4XKZGJ4NM"}}}}', NULL, '"1:xstate.after.3600000.order.open"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(188, 1748779266914, 1748779267786, 1748779266914, 1748779267786672, NULL, NULL, NULL, 1748779867786, 1748779267786, 6, 0, 1, 7, 0, 3, false, false, true, 'accounts/01JWNNVWV15XXT3S4CJ1895RPF', 'accounts', 'running', 'account', '1748779267786672:killed:b23d537ca000483e6f8515c9.1', 'killed', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"payer","message":"pay","version":2}}}', NULL, '{"to":"payee","amount":30}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account/payer', NULL),
	(213, 1748779267864, 1748779267873, 1748779267864, 1748779267873621, NULL, NULL, NULL, 1748779867873, 1748779267873, 6, 0, 1, 7, 0, 3, false, false, false, 'orders/01JWNNVXQW11RPSPF68KAYFTKP', 'orders', 'running', 'order', '1748779267873621:killed:58197436f21cdf40e16f373b.0', 'killed', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"xstate.result","version":1,"task":{"name":"2:charge","id":"orders/01JWNNVXQW11RPSPF68KAYFTKP"}}}}', NULL, '{"src":"charge"}', NULL, '{"promiseStartedAt":1748779267886}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(214, 1748779267920, 1748779267923, 1748779267920, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'accounts/01JWNNVXTC6K7WEZKV7BJPMEF4', 'accounts', 'queued', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"closed","message":"$delete","version":2}}}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account/closed', NULL),
	(216, 1748779268030, 1748779268030, 1748779268030, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'transfers/01JWNNVXXQ479NPZHMJWXK0TVV', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"committed 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'committed', NULL),
	(223, 1748779269071, 1748779269994, 1748779269071, 1748779269994638, NULL, NULL, NULL, 1748779869994, 1748779269994, 7, 0, 1, 3, 0, 3, true, false, true, 'long-exports/01JWNNVYYD1GDHTN6F5EH6RJ2X', 'long-exports', 'running', 'export', '1748779269994638:long-exports-worker:6aaa4b87ee2b544c8e756f7a.0', 'long-exports-worker', NULL, NULL, NULL, '{"kind":"onCrash","attempts":3,"baseMs":0,"capMs":0,"jitter":0}', NULL, NULL, '12', NULL, '{"lines":12,"run":1}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(217, 1748779268702, 1748779268818, 2064139268817, 1748779268762661, NULL, NULL, NULL, NULL, 1748779268762, 7, 0, 0, 7, 0, 3, false, false, true, 'renders/01JWNNVYJS1QM6Y8NBBKAC0YBH', 'renders', 'scheduled', 'render', '1748779268762661:first-worker:4e83836e82ee1e60a2b7a5d6.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~callback/render/01JWNNVYJS1QM6Y8NBBKAC0YBH"]', NULL, NULL, NULL),
	(222, 1748779269067, 1748779269910, 1748779269067, 1748779269910187, NULL, NULL, NULL, 1748779870126, 1748779269910, 7, 0, 1, 3, 0, 3, true, false, false, 'short-exports/01JWNNVYY652GVR2F156TMC5PB', 'short-exports', 'running', 'export', '1748779269910187:short-exports-worker:010b2f8d18d496c64451f83d.0', 'short-exports-worker', NULL, NULL, NULL, '{"kind":"onCrash","attempts":3,"baseMs":0,"capMs":0,"jitter":0}', NULL, NULL, '2', NULL, '{"lines":2,"run":1}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779269929,\"level\":\"info\",\"attempt\":1,\"msg\":\"run 1\",\"fields\":{\"line\":1}}", "number": 1, "lease_epoch": 1748779269910187}, {"line": "{\"at\":1748779269929,\"level\":\"info\",\"attempt\":1,\"msg\":\"run 1\",\"fields\":{\"line\":2}}", "number": 2, "lease_epoch": 1748779269910187}]'),
	(218, 1748779268832, 1748779268885, 2064139268885, 1748779268854907, NULL, NULL, NULL, NULL, 1748779268854, 7, 0, 0, 7, 0, 3, false, false, true, 'checkouts/01JWNNVYPZDQE692XYZEM5VDXW', 'checkouts', 'scheduled', 'checkout', '1748779268854907:first-worker:551e0e8da0c592bde863490d.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL, NULL, NULL),
	(240, 1748779271706, 1748779271706, 1748865671637, 0, NULL, NULL, NULL, NULL, NULL, 8, 2147483647, 0, 10000, 0, 10000, true, false, false, 'albums/01JWNNW1FYCCKATYJJCJF29VWX', 'albums', 'scheduled', 'album', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"daily","message":"add","version":1,"timer":{"name":"snapshot","id":"albums/01JWNNW1FYCCKATYJJCJF29VWX"}}}}', NULL, '"tick"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(221, 1748779269060, 1748779270062, 1748779269060, 1748779270062913, NULL, NULL, NULL, 1748779870062, 1748779270062, 7, 0, 1, 7, 0, 3, false, false, true, 'agents/01JWNNVYY3E7QNNGKWS2KJD5Z2', 'agents', 'running', 'agent', '1748779270062913:agents-worker:89523fccff4bdf95ce94d2a9.0', 'agents-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"lookup"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(219, 1748779268899, 1748779268950, 2064139268950, 1748779268905708, NULL, NULL, NULL, NULL, 1748779268905, 7, 0, 0, 7, 0, 3, false, false, true, 'checkouts/01JWNNVYS10SA5T7T5R5KDZYQK', 'checkouts', 'scheduled', 'checkout', '1748779268905708:first-worker:64deb8635b767736dcca2d14.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL, NULL, NULL),
	(224, 1748779270239, 1748779270239, 1748779270239, 0, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, 3, 0, 3, true, false, false, 'failures/01JWNNW02X6W8NZXBYTJKZC718', 'failures', 'queued', 'fail', NULL, NULL, NULL, NULL, NULL, '{"kind":"onCrash","attempts":3,"baseMs":0,"capMs":0,"jitter":0}', NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(225, 1748779270247, 1748779270247, 1748779270247, 0, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, 1, 0, 3, true, false, false, 'timeouts/01JWNNW033DB4B1SV8D7F4MEYM', 'timeouts', 'queued', 'hang', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"overrides":["timeout"]}}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(226, 1748779270250, 1748779270250, 1748779270250, 0, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, 1, 0, 3, true, false, false, 'timeouts/01JWNNW039CWCPRGQF6S5JXKYF', 'timeouts', 'queued', 'hang', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(220, 1748779268967, 1748779269052, 2064139269052, 1748779268975816, NULL, NULL, NULL, NULL, 1748779268975, 7, 0, 0, 7, 0, 3, false, false, true, 'agents/01JWNNVYV52KK8DJGB3TCTD71H', 'agents', 'scheduled', 'agent', '1748779268975816:first-worker:1a80418e999ae852723de6d8.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"refund"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~approval/BXPZM85ypRSiQyo3sBt2Oqa2PdWyLm1-W2bPF00slp0"]', NULL, NULL, NULL),
	(228, 1748779271065, 1748779271289, 2064139271288, 1748779271142301, NULL, NULL, NULL, NULL, 1748779271142, 8, 0, 0, 7, 0, 3, false, false, true, 'plain/01JWNNW0WGEQ7JPRV9G96Z6PDT', 'plain', 'scheduled', 'edit', '1748779271142301:first-worker:d5a803f9dd0c4de33e1dff47.1', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"label":"plain edit"}}', NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3165396463633533646236633261646631393534346132332f76616c7565732f373134343830646132613461623163326561306261373931222c226279746573223a313130322c22736861323536223a224657626377775474647472396f335751563342637273706b38364a74394f577566334b6c633171466b79673d222c22666f726d223a2274657874227d', NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3165396463633533646236633261646631393534346132332f76616c7565732f323233373563336239316565376264643034626430313039222c226279746573223a313130322c22736861323536223a22504a66752f62767867664e4d73545469776d4f434a66773071503135462f4b2f332f2f537870525948326f3d222c22666f726d223a2274657874227d', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["go"]', NULL, NULL, NULL),
	(243, 1748779271806, 1748779271811, 1748779271806, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'albums/01JWNNW1K56PR11CC1PDQNK000', 'albums', 'queued', 'album', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"asked","message":"add","version":1},"invokedBy":"questions/01JWNNW1J304QKDPFRGCWXZ1SS"}}', NULL, '"gift"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'album/asked', NULL),
	(242, 1748779271748, 1748779271826, 2065003271826, 1748779271761361, NULL, NULL, NULL, NULL, 1748779271761, 8, 0, 0, 7, 0, 3, false, false, true, 'questions/01JWNNW1J304QKDPFRGCWXZ1SS', 'questions', 'scheduled', 'ask', '1748779271761361:first-worker:8e050dd318f081d51278da72.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"gift"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/albums/01JWNNW1K56PR11CC1PDQNK"]', NULL, NULL, NULL),
	(230, 1748779271327, 1748779271327, 1748779271327, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'plain/01JWNNW14TEKH7350E6T9GYNEX', 'plain', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3165396463633533646236633261646631393534346132332f76616c7565732f643739653431323265373466323462346535653462663865222c226279746573223a313130322c22736861323536223a2276494b4258416b6e536e766e51514d745071626b687063762f33594437483172386d674a634969563856733d222c22666f726d223a2274657874227d', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(232, 1748779271346, 1748779271502, 2064139271502, 1748779271418227, NULL, NULL, NULL, NULL, 1748779271418, 8, 0, 0, 7, 0, 3, false, false, true, 'encrypted/01JWNNW1580TQM1FCDXH0B2XC7', 'encrypted', 'scheduled', 'edit', '1748779271418227:first-worker:7b7398538c2c5ba1d289dd66.1', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"label":"encrypted edit"}}', NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3165396463633533646236633261646631393534346132332f76616c7565732f663737356538386539343231626531373439633433613433222c226279746573223a313130322c22736861323536223a2232746c7a344e4f44456e31496b34666470746331744f6f4c735376384b6f6268494c3333466476477172413d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3165396463633533646236633261646631393534346132332f76616c7565732f363238393533303038643061323564616533346630653736222c226279746573223a313130322c22736861323536223a22527564786a704630396a5776655243706b762b3369516b775549753953494949333637446f4b456a3972343d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["go"]', NULL, NULL, NULL),
	(234, 1748779271530, 1748779271530, 1748779271530, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'encrypted/01JWNNW1B5EH0VXYJ1HHFB157D', 'encrypted', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3165396463633533646236633261646631393534346132332f76616c7565732f663632353233663635356136623731303336313033306438222c226279746573223a313130322c22736861323536223a226b42515a4e506c2f3453466257636a625857684e44596f56615432756c6f4365654c416356624e674534773d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(236, 1748779271564, 1748779271564, 1748779271564, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNW1C894VFQR6VP135A9KB', 'ledger', 'waiting', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"holdsSequence":true}}', NULL, '"blocked"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account', NULL),
	(241, 1748779271743, 1748779271744, 1748779271743, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'albums/01JWNNW1HXAAGB0GW3EXPD3X2W', 'albums', 'queued', 'album', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"erased","message":"$erase","version":9007199254740991}}}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'album/erased', NULL);
INSERT INTO holdfast.job_chunk VALUES
	(83, 2, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a32327d0a22706c61696e220a2167614a68644e51434d413d3d'),
	(83, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a32322c22736861706573223a5b226c4659447150222c22506130516d44225d2c22726573756d654174223a7b22636865636b706f696e74223a312c2270656e64696e67223a5b22676f225d2c22736b6970706564223a5b5d7d2c2276616c7565436f756e74223a327d'),
	(106, 2, false, '\xc10201026b318fcb93662bef27cc09aa7e0f9803f7610a14483d84e084d0a2c4a986476ab755f4a584baa034ceb77de70d20b0c2b2d1e01f7fa2c788571ebd8d9b9c34c372770f6c7081b5befe6f08ebad62d0171744f3afed70fa63b9'),
	(106, 3, false, '\xc10201026b31507d5e584c6e25a342a0ea5aadcd8d505ee846be6f6a8b503b8dfd68b4217b9ae80fe5a4455d927d31cc4ae33d0174683fff92f9dccaf2a7717908201a80e279d6b13f23849e5650ee11f494e0c3bf7f51dd7d7d3da908e6848edac52477423bb1ffc935fe5ca41fcd6649801b805a7c59bbd45d68bd3ad60288831347b5ed6416d0989200872b484f98e0e8479d971ad2bb82a157774889f925e115ad2dedbd'),
	(220, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3136372c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b226d6f64656c3a30646439653062313539225d7d0a7b2274797065223a2273746172742d73746570227d0a7b2274797065223a22746f6f6c2d696e7075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22746f6f6c4e616d65223a22726566756e64222c22696e707574223a7b226f72646572223a377d7d0a7b2274797065223a2266696e6973682d73746570222c2266696e697368526561736f6e223a22746f6f6c2d63616c6c73227d'),
	(220, 4, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330342c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b22746f6f6c3a726566756e643a63616c6c2d313a72657175657374225d7d0a7b2274797065223a22746f6f6c2d617070726f76616c2d72657175657374222c22617070726f76616c4964223a224258505a4d3835797052536951796f33734274324f716132506457794c6d312d57326250463030736c7030222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22616c6f6e6773696465223a5b2263616c6c2d31225d7d'),
	(220, 5, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330342c22737465707346726f6d223a302c22736861706573223a5b5d2c22726573756d654174223a7b22636865636b706f696e74223a322c2270656e64696e67223a5b22746f6f6c3a726566756e643a63616c6c2d313a617070726f76616c225d2c22736b6970706564223a5b5d7d2c2276616c7565436f756e74223a307d'),
	(221, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3136372c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b226d6f64656c3a66353064383364343661225d7d0a7b2274797065223a2273746172742d73746570227d0a7b2274797065223a22746f6f6c2d696e7075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22746f6f6c4e616d65223a226c6f6f6b7570222c22696e707574223a7b226f72646572223a377d7d0a7b2274797065223a2266696e6973682d73746570222c2266696e697368526561736f6e223a22746f6f6c2d63616c6c73227d'),
	(221, 4, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3234322c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b22746f6f6c3a6c6f6f6b75703a63616c6c2d31225d7d0a7b2274797065223a22746f6f6c2d6f75747075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c226f7574707574223a226c6f6f6b75702037227d'),
	(221, 7, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3334352c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b226d6f64656c3a33373036396638363266225d7d0a7b2274797065223a2273746172742d73746570227d0a7b2274797065223a22746578742d7374617274222c226964223a2230227d0a7b2274797065223a22746578742d64656c7461222c226964223a2230222c2264656c7461223a22526573756c743a20227d'),
	(228, 1, false, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3165396463633533646236633261646631393534346132332f76616c7565732f633464643236626635306237643061623162336431363862222c226279746573223a313133342c22736861323536223a224b46755242474658313138474f6d366e666f68766d2f662f64352b61434d4c337a7356366b332b39676d553d222c22666f726d223a2274657874227d'),
	(228, 2, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a313130332c22736861706573223a5b2239356d55397a225d2c22726573756d654174223a7b22636865636b706f696e74223a312c2270656e64696e67223a5b22676f225d2c22736b6970706564223a5b5d7d2c2276616c7565436f756e74223a317d'),
	(232, 1, false, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3165396463633533646236633261646631393534346132332f76616c7565732f303430653035356231306164373639346536346438383437222c226279746573223a313133342c22736861323536223a224866617149544543493952566670714f325a43504d69616b487a3764387256797259742b62516a596975513d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d'),
	(232, 2, false, '\xc10201026b3179f5bc804c5bdb9ad25b820d5da395f1b895a7fce56aac67c337d3f04eb8972ba9e376502fd40680e8e9c1741d1103aefb028a0226ed60591ccf5a314d3388ef00d9f0176533605efc6b11a045559ff9e03039c50cb92871d89980b1a61f0f9c400bb0bc042229c5e054f14fee97341e801d5e27d5b8f66bb44e593b01ee79c6b8f65f9a50a079dab4782ada61f06b51134331d5d4790c850f');
INSERT INTO holdfast.job_emitter VALUES
	(83, 1748782862968, 4, 'default/01JWNNVRW2FQVD20JTXRG1WS38'),
	(106, 1748782863313, 4, 'secrets/01JWNNVS7F32WGG0MPA0P84MBZ'),
	(220, 1748782869018, 7, 'agents/01JWNNVYV52KK8DJGB3TCTD71H'),
	(221, 1748782870133, 7, 'agents/01JWNNVYY3E7QNNGKWS2KJD5Z2'),
	(228, 1748782871287, 8, 'plain/01JWNNW0WGEQ7JPRV9G96Z6PDT'),
	(232, 1748782871494, 8, 'encrypted/01JWNNW1580TQM1FCDXH0B2XC7');
INSERT INTO holdfast.job_log VALUES
	(223, 1748779269994638, 1, '{"at":1748779270000,"level":"info","attempt":1,"msg":"run 1","fields":{"line":1}}'),
	(223, 1748779269994638, 2, '{"at":1748779270000,"level":"info","attempt":1,"msg":"run 1","fields":{"line":2}}'),
	(223, 1748779269994638, 3, '{"at":1748779270000,"level":"info","attempt":1,"msg":"run 1","fields":{"line":3}}'),
	(223, 1748779269994638, 4, '{"at":1748779270000,"level":"info","attempt":1,"msg":"run 1","fields":{"line":4}}'),
	(223, 1748779269994638, 5, '{"at":1748779270000,"level":"info","attempt":1,"msg":"run 1","fields":{"line":5}}'),
	(223, 1748779269994638, 6, '{"at":1748779270000,"level":"info","attempt":1,"msg":"run 1","fields":{"line":6}}'),
	(223, 1748779269994638, 7, '{"at":1748779270000,"level":"info","attempt":1,"msg":"run 1","fields":{"line":7}}'),
	(223, 1748779269994638, 8, '{"at":1748779270000,"level":"info","attempt":1,"msg":"run 1","fields":{"line":8}}'),
	(223, 1748779269994638, 9, '{"at":1748779270000,"level":"info","attempt":1,"msg":"run 1","fields":{"line":9}}'),
	(223, 1748779269994638, 10, '{"at":1748779270000,"level":"info","attempt":1,"msg":"run 1","fields":{"line":10}}'),
	(223, 1748779269994638, 11, '{"at":1748779270000,"level":"info","attempt":1,"msg":"run 1","fields":{"line":11}}'),
	(223, 1748779269994638, 12, '{"at":1748779270001,"level":"info","attempt":1,"msg":"run 1","fields":{"line":12}}');
INSERT INTO holdfast.job_signal VALUES
	(63, 1748779261385, 1, '=note-1', 'note', '\x81a26174d40230'),
	(106, 1748779263335, 1, ':01JWNNVSB36CCZMBSFAKVP8JMV', 'note', '\xc10201026b318a0097ab96047050a96b85df0af9ab1021b9baa8121300099bcd72e8e9084acb01213a7c03d8d5d37aba'),
	(157, 1748779264398, 1, ':01JWNNVTCB5NB6AET81M6ZJ63K', NULL, NULL),
	(157, 1748779265104, 2, ':01JWNNVV2DE2K204E3D4620F75', 'no', '"too late"'),
	(228, 1748779271321, 1, ':01JWNNW14JFTHA2KW0MK69JKT5', 'note', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3165396463633533646236633261646631393534346132332f76616c7565732f306235336235653135353566636164333064366638646266222c226279746573223a313130322c22736861323536223a22613553595a52504d4261504165672f6c7478714e307a58656253387859484654425a7a37376c576b5351633d222c22666f726d223a2274657874227d'),
	(232, 1748779271524, 1, ':01JWNNW1AX5FHF4PNSNMN2PGV0', 'note', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3165396463633533646236633261646631393534346132332f76616c7565732f316462623266643563336462623632373065396338653631222c226279746573223a313130322c22736861323536223a226f64724e7157412b346d342f346b6b755a305a59386b3079674655615836734d38613739714572746c48413d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d');
INSERT INTO holdfast.job_step VALUES
	(62, 1748779261144, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":6,"leaseEpoch":1748779261087880}', '{"name":"charge","input":"waiting"}'),
	(63, 1748779261144, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":2,"leaseEpoch":1748779261087880}', '{"name":"charge","input":"signalled"}'),
	(64, 1748779261144, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":2,"leaseEpoch":1748779261087880}', '{"name":"charge","input":"sleeping"}'),
	(62, 1748779261300, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779261087880}', '\x'),
	(63, 1748779261300, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779261087880}', '\x'),
	(64, 1748779261300, 2, '{"name":"cool down","kind":"sleep","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779261087880}', '\x'),
	(83, 1748779262903, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":2,"leaseEpoch":1748779262860100}', '"plain"'),
	(81, 1748779262945, 1, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNVRYKB2A5GKBD4Z001","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":3,"startedAt":1748779262931},"leaseEpoch":1748779262860100}', '\x'),
	(82, 1748779262945, 1, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNVRYMKSX08ZQGYGRWB","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":2,"startedAt":1748779262932},"leaseEpoch":1748779262860100}', '\x'),
	(80, 1748779262963, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779262860100}', '\x'),
	(83, 1748779262963, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779262860100}', '\x'),
	(81, 1748779263000, 2, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNVRYKB2A5GKBD4Z001","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":3,"startedAt":1748779262931},"isEnqueued":true,"leaseEpoch":1748779262860100}', '"NclDlWwrmHfg"'),
	(82, 1748779263016, 2, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNVRYMKSX08ZQGYGRWB","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":2,"startedAt":1748779262932},"isEnqueued":true,"leaseEpoch":1748779262860100}', '"u-4AFQX65mbi"'),
	(87, 1748779263047, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779263007323}', '\x'),
	(85, 1748779263062, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779263056412}', '\x'),
	(106, 1748779263277, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779263256190}', '\xc10201026b313842923ca59b17c97072550734782b13600a7951f1e5ecd8b813af0388df157c0b517eba817dbc7c44e6ef'),
	(106, 1748779263311, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779263256190}', '\x'),
	(157, 1748779264994, 1, '{"name":"notify","kind":"step","outcome":"done","durationMs":20,"leaseEpoch":1748779264921955}', '{"id":"idle/01JWNNVTY9A0VQ38HCNTWJ6SSE","deduplicated":false}'),
	(157, 1748779265003, 2, '{"name":"book","kind":"transaction","outcome":"done","durationMs":2,"leaseEpoch":1748779264921955}', '"booked"'),
	(157, 1748779265023, 3, '{"name":"no","kind":"signal","outcome":"open","durationMs":null,"spanMs":3600000,"leaseEpoch":1748779264921955}', '\x'),
	(157, 1748779265023, 4, '{"name":"yes","kind":"signal","outcome":"open","durationMs":null,"spanMs":3600000,"leaseEpoch":1748779264921955}', '\x'),
	(157, 1748779265023, 5, '{"name":"yes","kind":"signal","outcome":"done","durationMs":1,"leaseEpoch":1748779264921955}', '"approved"'),
	(157, 1748779265030, 6, '{"name":"no","kind":"signal","outcome":"open","durationMs":null,"lost":true,"leaseEpoch":1748779264921955}', '\x'),
	(164, 1748779266452, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779266344521}', '\x'),
	(208, 1748779267109, 1, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNNVX0ZY2TQN02RZV4ZJ","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779267103},"leaseEpoch":1748779267078520}', '\x'),
	(209, 1748779267145, 1, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNNVX25GHZAHJ3ZBZNT5","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779267141},"leaseEpoch":1748779267107872}', '\x'),
	(208, 1748779267148, 2, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNNVX0ZY2TQN02RZV4ZJ","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779267103},"isEnqueued":true,"leaseEpoch":1748779267078520}', '"AwrXvWzLP5dT"'),
	(209, 1748779267163, 2, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNNVX25GHZAHJ3ZBZNT5","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779267141},"isEnqueued":true,"leaseEpoch":1748779267107872}', '"mW3mEqVO3Tds"'),
	(188, 1748779267853, 1, '{"name":"authorize","kind":"step","outcome":"done","durationMs":11,"leaseEpoch":1748779267786672}', '"authorize"'),
	(217, 1748779268801, 1, '{"name":"~callback/render","kind":"step","outcome":"done","durationMs":0,"callback":{"signal":"~callback/render/01JWNNVYJS1QM6Y8NBBKAC0YBH","until":2064139268803},"leaseEpoch":1748779268762661}', '{"url":"https://example.com/callbacks/WyJyZW5kZXJzLzAxSldOTlZZSlMxUU02WThOQkJLQUMwWUJIIiwicmVuZGVyIiwyMDY0MTM5MjY4ODAzXQ95fd37669ce9e94fde22be0a898cfb77","signal":"~callback/render/01JWNNVYJS1QM6Y8NBBKAC0YBH","until":2064139268803}'),
	(217, 1748779268808, 2, '{"name":"submit","kind":"step","outcome":"done","durationMs":1,"leaseEpoch":1748779268762661}', '"https://example.com/callbacks/WyJyZW5kZXJzLzAxSldOTlZZSlMxUU02WThOQkJLQUMwWUJIIiwicmVuZGVyIiwyMDY0MTM5MjY4ODAzXQ95fd37669ce9e94fde22be0a898cfb77"'),
	(217, 1748779268817, 3, '{"name":"render","kind":"signal","outcome":"open","durationMs":null,"until":2064139268803,"signal":"~callback/render/01JWNNVYJS1QM6Y8NBBKAC0YBH","leaseEpoch":1748779268762661}', '\x'),
	(218, 1748779268866, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779268854907}', '"charge"'),
	(218, 1748779268884, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779268854907}', '\x'),
	(219, 1748779268923, 1, '{"name":"~patched/fraud-check","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779268905708}', 'true'),
	(219, 1748779268926, 2, '{"name":"check","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779268905708}', '"check"'),
	(219, 1748779268930, 3, '{"name":"charge","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779268905708}', '"charge"'),
	(219, 1748779268949, 4, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779268905708}', '\x'),
	(220, 1748779269016, 1, '{"name":"model:0dd9e0b159","kind":"step","outcome":"done","durationMs":8,"leaseEpoch":1748779268975816}', '{"digest":"825705ac4c","parts":[{"type":"tool-call","toolCallId":"call-1","toolName":"refund","input":"{\"order\":7}"},{"type":"finish","finishReason":{"unified":"tool-calls","raw":"tool-calls"},"usage":{"inputTokens":{"total":3},"outputTokens":{"total":5}}}]}'),
	(220, 1748779269042, 2, '{"name":"tool:refund:call-1:request","kind":"step","outcome":"done","durationMs":3,"leaseEpoch":1748779268975816}', '"BXPZM85ypRSiQyo3sBt2Oqa2PdWyLm1-W2bPF00slp0"'),
	(220, 1748779269051, 3, '{"name":"tool:refund:call-1:approval","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"signal":"~approval/BXPZM85ypRSiQyo3sBt2Oqa2PdWyLm1-W2bPF00slp0","leaseEpoch":1748779268975816}', '\x'),
	(221, 1748779270131, 1, '{"name":"model:f50d83d46a","kind":"step","outcome":"done","durationMs":14,"leaseEpoch":1748779270062913}', '{"digest":"a8fd54f75b","parts":[{"type":"tool-call","toolCallId":"call-1","toolName":"lookup","input":"{\"order\":7}"},{"type":"finish","finishReason":{"unified":"tool-calls","raw":"tool-calls"},"usage":{"inputTokens":{"total":3},"outputTokens":{"total":5}}}]}'),
	(221, 1748779270156, 2, '{"name":"tool:lookup:call-1:request","kind":"step","outcome":"done","durationMs":1,"leaseEpoch":1748779270062913}', 'null'),
	(221, 1748779270161, 3, '{"name":"tool:lookup:call-1","kind":"step","outcome":"done","durationMs":1,"leaseEpoch":1748779270062913}', '{"digest":"2f08087e9c","output":"lookup 7"}'),
	(228, 1748779271223, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779271142301}', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3165396463633533646236633261646631393534346132332f76616c7565732f613938626538393764336563353166323833353738336636222c226279746573223a313130322c22736861323536223a222b37672b757639344a5663796d786c444a5862744378763570747a514b6d775a456751474d656e554c55633d222c22666f726d223a2274657874227d'),
	(228, 1748779271286, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779271142301}', '\x'),
	(232, 1748779271472, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779271418227}', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3165396463633533646236633261646631393534346132332f76616c7565732f336663353536393031393061326136656334336639376361222c226279746573223a313130322c22736861323536223a224a4a4e6466527257334c596c314e313053335737597077447348586d5468755a574d4f6134683548486e593d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d'),
	(232, 1748779271500, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779271418227}', '\x'),
	(242, 1748779271788, 1, '{"name":"add","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/albums/01JWNNW1K56PR11CC1PDQNK","subJobs":{"type":"album","queue":"albums","count":1,"startedAt":1748779271781},"leaseEpoch":1748779271761361}', '\x'),
	(242, 1748779271821, 2, '{"name":"add","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/albums/01JWNNW1K56PR11CC1PDQNK","subJobs":{"type":"album","queue":"albums","count":1,"startedAt":1748779271781},"isEnqueued":true,"leaseEpoch":1748779271761361}', '"gwQ1EeT6mUkO"');
INSERT INTO holdfast.key VALUES
	(1, 'acts', 'completed', 'acts/01JWNNVKYEBV2EZ6QJP494PFX7'),
	(2, 'acts', 'dead', 'acts/01JWNNVM54BSA3GG2W4VSYJAYS'),
	(2, 'acts', 'cancelled', 'acts/01JWNNVM5JCH3STNNPBK101PT2'),
	(2, 'acts', 'completed', 'acts/01JWNNVM6GCHAMV98016WFG8BS'),
	(2, 'brief', 'brief', 'brief/01JWNNVM6Q598X2Q3Z5ZYHC5VG'),
	(2, 'acts-left', 'queued', 'acts-left/01JWNNVMMC0E9T7Q60MTJ7WW7Y'),
	(2, 'later', 'delayed', 'later/01JWNNVMMN5AX5M8NJWKQABB80'),
	(5, 'idle', 'wBnPCSIJPzC-xQ5Eg7uTuSd1UfrQT45ueyw0URRliuA:1TXz0KdFGkSMq6QkoeOwC5:1', 'idle/01JWNNVTY9A0VQ38HCNTWJ6SSE'),
	(6, 'accounts', '["account/payer","opening"]', 'accounts/01JWNNVWH1DJQKQRZ8Q9XVXKD3'),
	(6, 'accounts', '["account/closed","opening"]', 'accounts/01JWNNVWHC754ZXXX1RPJ3YNN3');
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
	(0, 1748779258577, 55, NULL, NULL, NULL, NULL, NULL, 2, 'limited', 'a', NULL, NULL, ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'large', NULL, '{"override":{"maxInFlight":5,"rate":null,"weight":2},"pause":null}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'limited', NULL, '{"override":{"maxInFlight":null,"rate":{"limit":1,"perMs":2592000000,"burst":1},"weight":null},"pause":null}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'paused', NULL, '{"override":null,"pause":{"by":null,"reason":"token expired","since":1748779263185}}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 8, 'holdfast.blob-folders', 'blobs/1e9dcc53db6c2adf19544a23/', NULL, '{"override":{"maxInFlight":1,"rate":null,"weight":null},"pause":null}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 8, 'holdfast.blob-folders', '1748779271941-86400000-dc30d6118f73c54489925b39', NULL, '{"override":{"maxInFlight":1,"rate":null,"weight":null},"pause":null}', '');
INSERT INTO holdfast.migration VALUES
	(1, 'jobs', '8d3fed8ff27e52b6e0606f26cb4b0181ba6da9f15125980abdb4064c394865ea', false, '2025-06-01 12:00:57.582355+00'),
	(2, 'policies', 'a53d3b16aa506f2cb6f6ac800d1c61e9c28edd9557ea21c10d7e4235628c55bd', true, '2025-06-01 12:00:57.582566+00'),
	(3, 'workers', 'd3bd2e815aa3a49345878fc2c64e42f90128c6042e496a1c41dc078dd547ee89', false, '2025-06-01 12:00:57.582599+00'),
	(4, 'job-log', '41720545805566548a51bdf3ad3bbd1a3a2952da78e2536e73d70551c7a179cc', false, '2025-06-01 12:00:57.582626+00'),
	(5, 'archive-by-id', '850891e05a5e0e0f38331449345eb9984389aba9e33afc1caf0a6d91553c866d', false, '2025-06-01 12:00:57.582652+00'),
	(6, 'readable-view', '98ccdb150070193f5e0e55347879a3d4360b3ed77ad21ad943f000cc5d344428', false, '2025-06-01 12:00:57.582673+00'),
	(7, 'types-aside', '9ae15512e02dbe5a485109a7c158db07856086878c81488d2f8a6550f8be12a3', false, '2025-06-01 12:00:57.582692+00'),
	(8, 'left-out', 'e34d1609cf0a2c9c24704c847d0b3aa5592183e7dd9a4a8d1ad471870f3eff91', false, '2025-06-01 12:00:57.582712+00'),
	(9, 'topics', '8b264bdc8f344783cba3544fc259a9b1e7eda744c237cf06aab9e834aa538b0d', false, '2025-06-01 12:00:57.582737+00'),
	(10, 'schedules', 'c3f5cb9f9aced699a125636ef449d151731e6be66736f4ae999f03321c6bc4be', false, '2025-06-01 12:00:57.582768+00'),
	(11, 'links', 'f21522b604da9643d5b8198cafa2e3eb9a503943365d77fa1331e1941886ab9f', false, '2025-06-01 12:00:57.582793+00'),
	(12, 'series', 'cd5e5b57e0f41dd5830313b91e3aa3ce4993a452cedd544156cb981318bb8410', false, '2025-06-01 12:00:57.582818+00'),
	(13, 'pauses', '5e7f655fd6504e7500a0594c8186b2046734b46ebec44c696c0bae6a8099f00f', false, '2025-06-01 12:00:57.582844+00'),
	(14, 'timed', '665768945e18be66c7b1d45073638669877fb6129b4e751a4643a3261490774e', false, '2025-06-01 12:00:57.582868+00'),
	(15, 'streams', 'c36f9fe97408459f3cbb25627a58de4c55fc89acbee9738f9a2e39e23972ae96', false, '2025-06-01 12:00:57.582893+00'),
	(16, 'feed', '35568ccbaf62192f69fe80bd952b5bd3d9cc795499f34f2f0678f97a24fb411f', false, '2025-06-01 12:00:57.582915+00'),
	(17, 'steps', '5b4e580c82085ef7bb81e8f6d5478cb013d8d39d7be0beb290b709a29dd560ef', false, '2025-06-01 12:00:57.582934+00'),
	(18, 'feed-moves', '257a6a6e4b154e77f750735803af776a0855e74d45c9267ecc8a7ea964c167f4', false, '2025-06-01 12:00:57.582955+00'),
	(19, 'event-write', '4fe1b1d03d39442b90480be5c061e901e4d2af6c102c84f53b6d9e3f68121165', false, '2025-06-01 12:00:57.582974+00'),
	(20, 'step-take', '84b391b1c4731179f5d73004854fe36871d4f439e21e94a90056202d51b838c8', false, '2025-06-01 12:00:57.582993+00'),
	(21, 'archived-signals', '9ce48bd5e90afe9f4e74f352dbaf6b9ea362329ca8976affb1b9957e2c14ffff', false, '2025-06-01 12:00:57.583013+00'),
	(22, 'consumers', 'c0fa9bb3ca466b31bc1d8f84f14a2aef700586967a9c3e70aaccdf2faf1dd2f4', false, '2025-06-01 12:00:57.583033+00'),
	(23, 'key-flow', 'aa785cab0c2a383f89ba1d6976d3ac911553006381090856d6237ebb8e6615ab', false, '2025-06-01 12:00:57.583101+00'),
	(24, 'deduplication', 'a6d5e8ce5edf03ce77c66cf438130ec6ffdff7a614ab58fb1042c8c72ad862c9', false, '2025-06-01 12:00:57.58313+00'),
	(25, 'key-types', '99a41ba7f73677a827066fa43ed1453fbe48c550659164bad4899addaa08a5bb', false, '2025-06-01 12:00:57.583154+00'),
	(26, 'live-output', 'bdf7e6bca605a9e2a879f4c0f66bb286b6ebd48ca973ee10ea6ba9d548b4567e', false, '2025-06-01 12:00:57.58318+00'),
	(27, 'enqueue-function', '60a0d16937dbd273580510061953956dcb40e1a85f9da58f227aa1c5ecf4f42f', false, '2025-06-01 12:00:57.583282+00'),
	(28, 'job-insert', 'd0a693d7ffd2b30c21cfa8b06379fecc42fab31317894487e8f171518063e7d7', false, '2025-06-01 12:00:57.583307+00'),
	(29, 'shared-queue', '5ab7ed13c4c5a987bad0e201b1cd02260df2bee4c863434ebfa332b45064193d', false, '2025-06-01 12:00:57.583329+00'),
	(30, 'batch-leases', '636b2f3bc7d80e5867a8241dbca76bf048ed69140fde6a9cf1395b63c0914da5', false, '2025-06-01 12:00:57.583344+00'),
	(31, 'claim-lock', '44ab481ec77829816131da19ad452d4cea15ed656089e0bf1d6b42bb3f10b2e3', false, '2025-06-01 12:00:57.583358+00'),
	(32, 'replica-identity', '97ee6fcec0bf83acff0d0305f1c365a9f04402d247f024ea02d0934bd842dcae', false, '2025-06-01 12:00:57.583373+00'),
	(33, 'enqueue-without-timeout', '444c62bb5ad0aef3b2ce42f50f86b9dbe7b3bb3badd7297662458c1fd5e2307a', false, '2025-06-01 12:00:57.583388+00'),
	(34, 'glossary-names', '264d1e0206ed4e801e092721d612c922053e3aea5a4eb655d7e72c53eba7214e', true, '2025-06-01 12:00:57.583401+00'),
	(35, 'sequences', '99b7d60f2f16e6f26dcd6e9141471173974a31df126e717fb9a36334862e1160', false, '2025-06-01 12:00:57.583415+00'),
	(36, 'short-logs', '8668082528be18bdbab40b613a58e6b3068a9221f22bb558f91c8893b38599a0', false, '2025-06-01 12:00:57.583429+00'),
	(37, 'spill-batch-leases', '97d6d680c3259d109ab18a8482a99ab93fca55cac2b50b51a06efe3136611ba3', false, '2025-06-01 12:00:57.583445+00');
INSERT INTO holdfast.namespace OVERRIDING SYSTEM VALUE VALUES
	(1, 'other', 'b602fecb-447e-45d5-8611-bd3dd2a5ba1a'),
	(2, 'default', '29635dba-d824-46e7-a138-40aedf5336d2'),
	(3, 'workflows', '3515207b-48f3-4bb6-b816-eb30ce98be5a'),
	(4, 'features', 'c284732b-ce30-4ec3-b720-64705d22a406'),
	(5, 'crash', '1b344de0-0cda-40a7-ad8e-cff81c0fe964'),
	(6, 'entities', 'a1342df1-110d-4925-9296-e40988cb79d1'),
	(7, 'attempts', '2da47ef4-afff-408f-ba28-3979cafc360a'),
	(8, 'blobs', '1ed974e7-cd95-49c6-aff1-9451fa1b5594');
INSERT INTO holdfast.parent VALUES
	(NULL, NULL, NULL, NULL, NULL, 3, 0, 0, false, 'held/01JWNNVPYVDAWFRD3T9XWFH2VP', NULL, NULL),
	(66, 1748779261233, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNNVPYRAZJ0GZ36TTGTWRXX', 'default', 'completed'),
	(67, 1748779261204, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNNVPYSASKE90E5ER8GH642', 'default', 'dlq'),
	(78, 1748779262920, NULL, NULL, NULL, 4, 1, 0, true, 'default/01JWNNVRTR4E49BFGP0PRWZ4VZ', 'default', 'dlq'),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNVRVW3NDJQRSBWXEHASVJ', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNVRW16Z48MVWCS94TVSHM', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNVRYKB2A5GKBD4Z001001', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNVRYKB2A5GKBD4Z001002', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNVRYMKSX08ZQGYGRWB000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNVRYMKSX08ZQGYGRWB001', NULL, NULL),
	(84, 1748779263027, NULL, NULL, NULL, 4, 1, 0, false, 'default/01JWNNVRYKB2A5GKBD4Z001000', 'default', 'completed'),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNVS589KTE5RKEWNBMFBJD', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNVS5C2VYZD4JX8P33BQ97', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'orders/01JWNNVWZV2MDNBN1WQXNTBEY0', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'orders/01JWNNVX0MFMCK1H4F1HEY0XV2', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'shipments/01JWNNVX0ZY2TQN02RZV4ZJ000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'shipments/01JWNNVX25GHZAHJ3ZBZNT5000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'orders/01JWNNVXQW11RPSPF68KAYFTKP', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 8, 0, 0, false, 'questions/01JWNNW1J304QKDPFRGCWXZ1SS', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 8, 0, 0, false, 'albums/01JWNNW1K56PR11CC1PDQNK000', NULL, NULL);
INSERT INTO holdfast.publish_receipt VALUES
	(1748779261567, 3, 2, '95e9b0a4e8cc4a658e700091', '[[0, 1]]'),
	(1748779264407, 5, 3, 'ad6166083c6a548d7cc66110', '[[0, 1]]'),
	(1748779264410, 5, 3, '7b08d1ddfd6b402a270043e5', '[[0, 2]]'),
	(1748779264411, 5, 3, '34138883dfee104b3e01efbb', '[[0, 3]]'),
	(1748779271543, 8, 4, 'b6af8b8e412d14b6a19c375d', '[[0, 1]]');
INSERT INTO holdfast.queue_policy VALUES
	(2, 'paused', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779258530, NULL, NULL, NULL, false, NULL, NULL, NULL, false, 0, '', false),
	(2, 'limited', false, 2, 1000, 60000, 50, 120000, 1748779259493, 1, true, '', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, true, 0, '', true),
	(3, 'held', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779260955, 'ops', 'migration', NULL, false, NULL, NULL, NULL, false, 0, '', false),
	(4, 'tenants', false, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', NULL, NULL, NULL, NULL, true, 100, 60000, 100, true, 0, '', false),
	(5, 'postponed', true, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', 1748779264235, NULL, 'a handler threw RateLimited', 1748782864235, false, NULL, NULL, NULL, false, 0, '', false),
	(8, 'holdfast.blob-folders', false, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, true, 0, '', false);
INSERT INTO holdfast.schedule VALUES
	(3, 'hourly', '5049b47bb92c7425982fc7ed', 1748782861418, '{"form":1,"plan":{"rule":{"everyMs":3600000,"from":1748779261418},"startAt":null,"endAt":null,"overlap":"skip","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"hourly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748782861418,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'nightly', '849cb6a4c56b91cb9e6841b6', 1748826000000, '{"form":1,"plan":{"rule":{"cron":"0 3 * * *","timeZone":"Europe/Berlin"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"nightly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748826000000,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'paused', 'bf03692d4e224d16b7291ae8', NULL, '{"form":1,"plan":{"rule":{"cron":"@daily","timeZone":"UTC"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"paused\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748822400000,"isPaused":true,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}');
INSERT INTO holdfast.sequence VALUES
	(163, 6, 'transfers', 'retrying', NULL),
	(164, 6, 'transfers', 'suspended', NULL),
	(166, 6, 'transfers', 'running', NULL),
	(188, 6, 'accounts', 'account/payer', NULL),
	(214, 6, 'accounts', 'account/closed', NULL),
	(215, 6, 'orders', 'order/reviewing', NULL),
	(235, 8, 'ledger', 'account', 'ledger/01JWNNW1BT5MRKEPGNZP05KGYF'),
	(241, 8, 'albums', 'album/erased', NULL),
	(243, 8, 'albums', 'album/asked', NULL);
INSERT INTO holdfast.sequence_deferred OVERRIDING SYSTEM VALUE VALUES
	(1, 6, 'transfers', 'committed');
INSERT INTO holdfast.series VALUES
	(60000, 1748779200000, 2, '', '', '{0,0,1}'),
	(60000, 1748779200000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 2, 'values', 'echo', '{17,0,0,0,0,0,0,5,12,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,5,12}'),
	(600000, 1748779200000, 2, '', '', '{0,0,1}'),
	(600000, 1748779200000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 2, 'values', 'echo', '{17,0,0,0,0,0,0,5,12,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,5,12}'),
	(60000, 1748779200000, 2, 'acts', 'act', '{5,4,2,0,10,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,2,6,1}'),
	(600000, 1748779200000, 2, 'acts', 'act', '{5,4,2,0,10,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,2,6,1}'),
	(0, 0, 2, '', '', '{1748779259460,1748779259460}'),
	(60000, 1748779260000, 3, '', '', '{0,0,0,1}'),
	(60000, 1748779260000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 3, '', '', '{1748779261603,1748779261603}'),
	(60000, 1748779260000, 3, 'default', 'part', '{1,0,1,0,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(600000, 1748779200000, 3, '', '', '{0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'part', '{1,0,1,0,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(60000, 1748779260000, 4, 'default', 'booking', '{0,0,2,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}'),
	(60000, 1748779260000, 4, 'default', 'segment', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 4, 'default', 'task', '{1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'default', 'booking', '{0,0,2,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}'),
	(600000, 1748779200000, 4, 'default', 'segment', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'default', 'task', '{1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 4, '', '', '{1748779263243,1748779263243}'),
	(60000, 1748779260000, 4, 'secrets', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'secrets', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 5, '', '', '{1748779265174,1748779265174}'),
	(60000, 1748779260000, 5, 'unique', 'quick', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 5, 'unique', 'quick', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 6, 'transfers', 'transfer', '{0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 6, 'transfers', 'transfer', '{0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 6, 'accounts', 'account', '{8,0,0,0,0,0,3,2,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,3,0,0,0,3}'),
	(600000, 1748779200000, 6, 'accounts', 'account', '{8,0,0,0,0,0,3,2,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,3,0,0,0,3}'),
	(60000, 1748779260000, 6, 'sessions', 'session', '{1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 6, '', '', '{1748779267780,1748779267780}'),
	(600000, 1748779200000, 6, 'sessions', 'session', '{1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 6, 'orders', 'order', '{11,0,0,0,0,0,0,1,6,4,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,2,0,3,4}'),
	(600000, 1748779200000, 6, 'orders', 'order', '{11,0,0,0,0,0,0,1,6,4,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,2,0,3,4}'),
	(0, 0, 7, '', '', '{1748779270060,1748779270060}'),
	(60000, 1748779260000, 8, 'plain', 'echo', '{1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 8, 'plain', 'pay', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'plain', 'echo', '{1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'plain', 'pay', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 8, 'encrypted', 'echo', '{1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 8, 'encrypted', 'pay', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'encrypted', 'echo', '{1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 8, '', '', '{1748779271832,1748779271832}'),
	(600000, 1748779200000, 8, 'encrypted', 'pay', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 8, 'ledger', 'entry', '{0,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'ledger', 'entry', '{0,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 8, 'albums', 'album', '{3,0,0,0,0,0,0,0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,1}'),
	(600000, 1748779200000, 8, 'albums', 'album', '{3,0,0,0,0,0,0,0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,1}');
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
	(1, 1748779264948000, 1748779294948, 5, 3, 0, 'billing', 'fixture-host-23284-d096241b', '{"heldBy":1748779264948000,"crashes":0,"through":0,"suspect":null}');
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
INSERT INTO holdfast.throttle VALUES
	(2, 'limited', 'IN_FLIGHT_EXCEEDED', 1, 1748779259508, 1748779259508),
	(4, 'hooks', 'ENQUEUE_RATE_EXCEEDED', 1, 1748779262991, 1748779262991);
INSERT INTO holdfast.topic VALUES
	(3, 'ledger', 2, NULL, 0, 0, 1, 0, 0),
	(5, 'ledger', 4, 1, 256, 0, 1, 0, 0);
INSERT INTO holdfast.unknown_type VALUES
	(5, 'postponed', 'unhandled', 1748779264336, 1748779264336);
INSERT INTO holdfast.worker VALUES
	(2, 'dead-worker', 1748779259431, '{"lanes":["lost","limited"],"moreLanes":0,"leaseMs":30000,"host":"fixture-host","pid":23120,"nodeVersion":"20.20.2","version":"0.8.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":75,"childMemoryMb":0,"types":["act"],"moreTypes":0,"upMs":12}'),
	(5, 'batches-worker', 1748779264870, '{"lanes":["batches"],"moreLanes":0,"leaseMs":600000,"host":"fixture-host","pid":23284,"nodeVersion":"20.20.2","version":"0.8.0","concurrency":40,"running":0,"isStopping":false,"memoryMb":77,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":4}'),
	(5, 'ledger-worker', 1748779264887, '{"lanes":["ledger"],"moreLanes":0,"leaseMs":600000,"host":"fixture-host","pid":23284,"nodeVersion":"20.20.2","version":"0.8.0","concurrency":40,"running":0,"isStopping":false,"topics":["ledger"],"memoryMb":78,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":1}'),
	(5, 'steps-worker', 1748779264898, '{"lanes":["steps"],"moreLanes":0,"leaseMs":600000,"host":"fixture-host","pid":23284,"nodeVersion":"20.20.2","version":"0.8.0","concurrency":40,"running":0,"isStopping":false,"memoryMb":78,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":1}'),
	(5, 'fixture-host-23284-d096241b@orders/billing', 1748779264938, '{"lanes":[],"moreLanes":0,"leaseMs":30000,"host":"fixture-host","pid":23284,"nodeVersion":"20.20.2","version":"0.8.0","concurrency":6,"running":0,"isStopping":false,"groups":["orders/billing"],"types":[],"moreTypes":0,"upMs":13}'),
	(5, 'bulk-worker', 1748779265045, '{"lanes":["bulk"],"moreLanes":0,"leaseMs":600000,"host":"fixture-host","pid":23284,"nodeVersion":"20.20.2","version":"0.8.0","concurrency":40,"running":0,"isStopping":false,"memoryMb":91,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":1}'),
	(6, 'killed', 1748779267761, '{"lanes":["transfers","accounts","orders"],"moreLanes":0,"definitions":[{"type":"account","entity":{"queue":"accounts","version":2,"messageTypes":["deposit","pay","plan","unplan"],"hasConcurrencyKey":false}},{"type":"session","entity":{"queue":"sessions","version":1,"messageTypes":["open"],"hasConcurrencyKey":false,"idleMs":86400000}},{"type":"order","entity":{"queue":"orders","version":1,"messageTypes":["xstate.init","HOLD","PAY","SHIP","REVIEW","CANCEL","APPROVE"],"hasConcurrencyKey":false,"chart":"eJy1lVFLwzAQx7+K3HMpiuhD34YOHIgOBUWkD7E5t2BMQprNlbHvLkmTNtW2ypx7GXf993/3u1zb5y1oKQ1kW2AUMpCaooYE3rCKIlMphAwK+a7kSlBIgIm1fMMSsuc8AaOJKJlhUvhEaYhxF2PXVCoUrXUdeGdi5DsrrG85E8wwwiEzeoWjhbYgBWRwdXt9aZ2IXqCxeV9uiZxCvku8bD556lMpUjGxiHT3V7N5n7BcMqW60rvpw2z62CfWuGb40VVv3FRS8mpQp6fnx/aXdiZDkZMKMn+txxY3imm0VPGQXYlozg48zNkH3+b841gvJjcX0+s+uIKIAjlHOgh3cuYZGkLfRiCMBHtj+pMLoE04jArF0paCIWQPQaXAlBRG6tTfkAAnL8jtI+ASR1bSNxqXH2+72aPQeJQYad2qBhvf66wiTGfeQtrwL4jt9gfGODMCWcsGMSfz+d3tw7TT1RiWt2vB6sRf0MJqBrA29livTBD++xfkV//2vEKFOHOYGh6/tg+z2NM53yVQLBmnGoU7qFIXzaCdEcUNZCc710TnU9No4hU5wMemNvqvr834Dka7RvgHqcrumvnWiFJaru0zmcBiRbTtuv4f2L2v9wWsKHGgA8x3+ScEa7Gl"}}],"leaseMs":600000,"host":"fixture-host","pid":23346,"nodeVersion":"20.20.2","version":"0.8.0","concurrency":8,"running":0,"isStopping":false,"memoryMb":80,"childMemoryMb":0,"types":["transfer","account","session","order","ship"],"moreTypes":0,"upMs":4}'),
	(7, 'short-exports-worker', 1748779269852, '{"lanes":["short-exports"],"moreLanes":0,"leaseMs":600000,"host":"fixture-host","pid":23384,"nodeVersion":"20.20.2","version":"0.8.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":95,"childMemoryMb":0,"types":["agent","render","checkout","export"],"moreTypes":0,"upMs":6}'),
	(7, 'long-exports-worker', 1748779269991, '{"lanes":["long-exports"],"moreLanes":0,"leaseMs":600000,"host":"fixture-host","pid":23384,"nodeVersion":"20.20.2","version":"0.8.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":105,"childMemoryMb":0,"types":["agent","render","checkout","export"],"moreTypes":0,"upMs":1}'),
	(7, 'agents-worker', 1748779270057, '{"lanes":["agents"],"moreLanes":0,"leaseMs":600000,"host":"fixture-host","pid":23384,"nodeVersion":"20.20.2","version":"0.8.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":105,"childMemoryMb":0,"types":["agent","render","checkout","export"],"moreTypes":0,"upMs":1}');
SELECT pg_catalog.setval('holdfast.deduplication_deferred_seq_seq', 1, true);
SELECT pg_catalog.setval('holdfast.event_waiting_seq_seq', 5, true);
SELECT pg_catalog.setval('holdfast.job_seq_seq', 243, true);
SELECT pg_catalog.setval('holdfast.namespace_namespace_id_seq', 8, true);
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
CREATE INDEX archive_sequence ON ONLY holdfast.archive USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20240_sequence_seq_idx ON holdfast.archive_d20240 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20241_namespace_id_output_until_idx ON holdfast.archive_d20241 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20241_namespace_id_queue_seq_idx ON holdfast.archive_d20241 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20241_namespace_id_state_seq_idx ON holdfast.archive_d20241 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20241_sequence_seq_idx ON holdfast.archive_d20241 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20242_namespace_id_output_until_idx ON holdfast.archive_d20242 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20242_namespace_id_queue_seq_idx ON holdfast.archive_d20242 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20242_namespace_id_state_seq_idx ON holdfast.archive_d20242 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20242_sequence_seq_idx ON holdfast.archive_d20242 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20243_namespace_id_output_until_idx ON holdfast.archive_d20243 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20243_namespace_id_queue_seq_idx ON holdfast.archive_d20243 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20243_namespace_id_state_seq_idx ON holdfast.archive_d20243 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20243_sequence_seq_idx ON holdfast.archive_d20243 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20244_namespace_id_output_until_idx ON holdfast.archive_d20244 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20244_namespace_id_queue_seq_idx ON holdfast.archive_d20244 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20244_namespace_id_state_seq_idx ON holdfast.archive_d20244 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20244_sequence_seq_idx ON holdfast.archive_d20244 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20245_namespace_id_output_until_idx ON holdfast.archive_d20245 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20245_namespace_id_queue_seq_idx ON holdfast.archive_d20245 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20245_namespace_id_state_seq_idx ON holdfast.archive_d20245 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20245_sequence_seq_idx ON holdfast.archive_d20245 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20246_namespace_id_output_until_idx ON holdfast.archive_d20246 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20246_namespace_id_queue_seq_idx ON holdfast.archive_d20246 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20246_namespace_id_state_seq_idx ON holdfast.archive_d20246 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20246_sequence_seq_idx ON holdfast.archive_d20246 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20247_namespace_id_output_until_idx ON holdfast.archive_d20247 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20247_namespace_id_queue_seq_idx ON holdfast.archive_d20247 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20247_namespace_id_state_seq_idx ON holdfast.archive_d20247 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20247_sequence_seq_idx ON holdfast.archive_d20247 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20248_namespace_id_output_until_idx ON holdfast.archive_d20248 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20248_namespace_id_queue_seq_idx ON holdfast.archive_d20248 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20248_namespace_id_state_seq_idx ON holdfast.archive_d20248 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20248_sequence_seq_idx ON holdfast.archive_d20248 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_d20249_namespace_id_output_until_idx ON holdfast.archive_d20249 USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20249_namespace_id_queue_seq_idx ON holdfast.archive_d20249 USING btree (namespace_id, queue, seq);
CREATE INDEX archive_d20249_namespace_id_state_seq_idx ON holdfast.archive_d20249 USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20249_sequence_seq_idx ON holdfast.archive_d20249 USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_rest_keep ON holdfast.archive_rest USING btree (namespace_id, keep_until) WHERE (keep_until IS NOT NULL);
CREATE INDEX archive_rest_namespace_id_output_until_idx ON holdfast.archive_rest USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_rest_namespace_id_queue_seq_idx ON holdfast.archive_rest USING btree (namespace_id, queue, seq);
CREATE INDEX archive_rest_namespace_id_state_seq_idx ON holdfast.archive_rest USING btree (namespace_id, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_rest_sequence_seq_idx ON holdfast.archive_rest USING btree (sequence, seq) WHERE (sequence IS NOT NULL);
CREATE INDEX archive_undated_keep ON holdfast.archive_undated USING btree (namespace_id, keep_until) WHERE (keep_until IS NOT NULL);
CREATE INDEX archive_undated_namespace_id_output_until_idx ON holdfast.archive_undated USING btree (namespace_id, output_until) WHERE (output_until IS NOT NULL);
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
CREATE INDEX parent_check ON holdfast.parent USING btree (namespace_id, check_at) WHERE (check_at IS NOT NULL);
CREATE INDEX parent_notifying ON holdfast.parent USING btree (namespace_id, id) WHERE is_notifying;
CREATE INDEX parent_record ON holdfast.parent USING btree (namespace_id, queue, state, seq) WHERE (seq IS NOT NULL);
CREATE INDEX publish_receipt_at ON holdfast.publish_receipt USING btree (namespace_id, at);
CREATE INDEX schedule_check ON holdfast.schedule USING btree (namespace_id, check_at) WHERE (check_at IS NOT NULL);
CREATE INDEX sequence_held_by ON holdfast.sequence USING btree (namespace_id, held_by) WHERE (held_by IS NOT NULL);
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20240_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20240_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20240_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20240_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20240_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20241_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20241_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20241_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20241_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20241_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20242_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20242_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20242_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20242_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20242_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20243_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20243_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20243_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20243_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20243_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20244_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20244_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20244_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20244_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20244_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20245_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20245_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20245_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20245_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20245_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20246_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20246_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20246_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20246_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20246_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20247_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20247_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20247_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20247_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20247_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20248_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20248_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20248_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20248_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20248_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20249_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_d20249_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20249_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_d20249_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_d20249_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_rest_namespace_id_output_until_idx;
ALTER INDEX holdfast.archive_by_queue ATTACH PARTITION holdfast.archive_rest_namespace_id_queue_seq_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_rest_namespace_id_state_seq_idx;
ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.archive_rest_pkey;
ALTER INDEX holdfast.archive_sequence ATTACH PARTITION holdfast.archive_rest_sequence_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_undated_namespace_id_output_until_idx;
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
