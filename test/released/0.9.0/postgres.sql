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
    mark uuid DEFAULT gen_random_uuid() NOT NULL,
    move_mark text,
    is_closed boolean DEFAULT false NOT NULL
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
	(28, 1748779418896, 1748779419235, 1748779418896, 1748779419194459, 1748779419235, NULL, NULL, NULL, 1748779419194, 1749038619235, NULL, 0.2724929999994856, 20243, 2, 0, 1, 7, 0, 3, false, false, 'brief/01JWNP0H8B6QP5EZT8KT4478ZN', 'brief', 'completed', 'act', '1748779419194459:first-worker:76ec8996cdccb36f370a4373.0', 'first-worker', 'brief', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.archive_rest VALUES
	(247, 1748779472934, 1748779473080, 1748779472934, 0, 1748779473080, NULL, NULL, NULL, NULL, 2064139473080, NULL, NULL, 23890, 9, 0, 0, 7, 0, 3, false, false, 'holdfast.events/01JWNP25YV09WXMRGHKBCEF86X', 'holdfast.events', 'cancelled', '$event', NULL, NULL, 'paid/sent', NULL, NULL, NULL, NULL, '{"keepMs":315360000000}', NULL, NULL, NULL, '\x81a26174d40230', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.archive_undated VALUES
	(24, 1748779418803, 1748779418872, 1748779418803, 0, 1748779418872, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNP0H5H52T8ZW6JA5258BGF', 'acts', 'cancelled', 'act', NULL, NULL, 'cancelled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(23, 1748779418799, 1748779419075, 1748779418799, 0, 1748779419075, 1748779418795, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNP0H5CD19K0ZF2VEAXDNX9', 'acts', 'dlq', 'act', NULL, NULL, NULL, NULL, NULL, 'DEADLINE_EXCEEDED', NULL, NULL, '{"code":"DEADLINE_EXCEEDED","message":"the deadline passed while the job was waiting to start or resume"}', NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1748779418673, 1748779419150, 1748779418673, 1748779419081041, 1748779419150, NULL, NULL, NULL, 1748779419081, NULL, NULL, 24.999259000000166, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP0H1A2HPVHB8TDQT5YKX3', 'values', 'completed', 'echo', '1748779419081041:first-worker:425e81c382675644a049c13c.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, '[{"line": "{\"at\":1748779419110,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"text\":\"é 漢字 👩‍🚀\",\"list\":[1,2.5,true,false,null],\"empty\":{},\"none\":[]}}}", "number": 1, "lease_epoch": 1748779419081041}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 1748779418692, 1748779419150, 1748779418692, 1748779419081041, 1748779419150, NULL, NULL, NULL, 1748779419081, NULL, NULL, 17.548561999999947, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP0H1K097T31AMMHRHP5N1', 'values', 'completed', 'echo', '1748779419081041:first-worker:425e81c382675644a049c13c.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, NULL, '"plain text"', NULL, '"plain text"', NULL, '"plain text"', NULL, NULL, '[{"line": "{\"at\":1748779419113,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"plain text\"}}", "number": 1, "lease_epoch": 1748779419081041}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 1748779418697, 1748779419150, 1748779418697, 1748779419081041, 1748779419150, NULL, NULL, NULL, 1748779419081, NULL, NULL, 17.13085300000057, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP0H285VCDY2F6E3ZE4QDE', 'values', 'completed', 'echo', '1748779419081041:first-worker:425e81c382675644a049c13c.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, NULL, '""', NULL, '""', NULL, '""', NULL, NULL, '[{"line": "{\"at\":1748779419113,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"\"}}", "number": 1, "lease_epoch": 1748779419081041}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 1748779418703, 1748779419150, 1748779418703, 1748779419081041, 1748779419150, NULL, NULL, NULL, 1748779419081, NULL, NULL, 16.81600299999991, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP0H2D8E9HWWCVC50WRHNP', 'values', 'completed', 'echo', '1748779419081041:first-worker:425e81c382675644a049c13c.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, NULL, 'null', NULL, 'null', NULL, 'null', NULL, NULL, '[{"line": "{\"at\":1748779419114,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":null}}", "number": 1, "lease_epoch": 1748779419081041}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(6, 1748779418706, 1748779419150, 1748779418706, 1748779419081041, 1748779419150, NULL, NULL, NULL, 1748779419081, NULL, NULL, 16.23027700000057, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP0H2H6B4RD3ZWK2SFEXBW', 'values', 'completed', 'echo', '1748779419081041:first-worker:425e81c382675644a049c13c.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, NULL, '\x', NULL, '\x', NULL, '\x', NULL, '[{"line": "{\"at\":1748779419114,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{}}", "number": 1, "lease_epoch": 1748779419081041}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(7, 1748779418712, 1748779419150, 1748779418712, 1748779419081041, 1748779419150, NULL, NULL, NULL, 1748779419081, NULL, NULL, 16.10418899999968, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP0H2M7JG0VR88PHHJS7RJ', 'values', 'completed', 'echo', '1748779419081041:first-worker:425e81c382675644a049c13c.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '[{"line": "{\"at\":1748779419116,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"2024-02-29T12:34:56.789Z\"}}", "number": 1, "lease_epoch": 1748779419081041}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(25, 1748779418879, 1748779419174, 1748779418879, 1748779419150643, 1748779419174, NULL, NULL, NULL, 1748779419150, NULL, NULL, 0.2948630000000776, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNP0H7X3P8JNWMEB0E5766E', 'acts', 'completed', 'act', '1748779419150643:first-worker:822fdad41425671a8c0d2c21.4', 'first-worker', 'completed', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(26, 1748779418886, 1748779419174, 1748779418886, 1748779419150643, 1748779419174, NULL, NULL, 3600000, 1748779419150, NULL, 1748783019174, 0.09748899999976857, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNP0H82B0SFYZCFHDE36T05', 'acts', 'completed', 'act', '1748779419150643:first-worker:822fdad41425671a8c0d2c21.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(8, 1748779418715, 1748779419245, 1748779418715, 1748779419194459, 1748779419245, NULL, NULL, NULL, 1748779419194, NULL, NULL, 11.466508000000431, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP0H2SF2FDDTT8WF9T7P6C', 'values', 'completed', 'echo', '1748779419194459:first-worker:76ec8996cdccb36f370a4373.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '[{"line": "{\"at\":1748779419200,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[\"1208925819614629174706176\",\"-1\",\"0\"]}}", "number": 1, "lease_epoch": 1748779419194459}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9, 1748779418719, 1748779419245, 1748779418719, 1748779419194459, 1748779419245, NULL, NULL, NULL, 1748779419194, NULL, NULL, 10.4111469999998, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP0H2XDK67NWJ7NE78EK26', 'values', 'completed', 'echo', '1748779419194459:first-worker:76ec8996cdccb36f370a4373.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '[{"line": "{\"at\":1748779419201,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[4 bytes]\"}}", "number": 1, "lease_epoch": 1748779419194459}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(10, 1748779418724, 1748779419245, 1748779418724, 1748779419194459, 1748779419245, NULL, NULL, NULL, 1748779419194, NULL, NULL, 10.280628000000434, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP0H32B3DRR7DXDRYHDTSK', 'values', 'completed', 'echo', '1748779419194459:first-worker:76ec8996cdccb36f370a4373.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '[{"line": "{\"at\":1748779419201,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[13 bytes]\"}}", "number": 1, "lease_epoch": 1748779419194459}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(11, 1748779418729, 1748779419245, 1748779418729, 1748779419194459, 1748779419245, NULL, NULL, NULL, 1748779419194, NULL, NULL, 9.282740999999987, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP0H377VYABR4GYBE8F251', 'values', 'completed', 'echo', '1748779419194459:first-worker:76ec8996cdccb36f370a4373.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '[{"line": "{\"at\":1748779419202,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[0,\"NaN\",\"Infinity\",\"-Infinity\"]}}", "number": 1, "lease_epoch": 1748779419194459}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(12, 1748779418734, 1748779419245, 1748779418734, 1748779419194459, 1748779419245, NULL, NULL, NULL, 1748779419194, NULL, NULL, 8.514490999999907, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP0H3BD7RGBRQ6RFBHGPBA', 'values', 'completed', 'echo', '1748779419194459:first-worker:76ec8996cdccb36f370a4373.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '[{"line": "{\"at\":1748779419203,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"in\":[null,null]}}}", "number": 1, "lease_epoch": 1748779419194459}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(115, 1748779435051, 1748779439478, 1748779435051, 1748779439314227, 1748779439478, NULL, NULL, NULL, 1748779439314, NULL, NULL, 0.28450100000009115, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNP1118CNYBJSC3GQ8KKM0X', 'bulk', 'completed', 'quick', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.3', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '3', NULL, NULL, NULL, '3', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(174, 1748779444479, 1748779444673, 1748779444479, 1748779444610497, 1748779444673, NULL, NULL, NULL, 1748779444610, NULL, NULL, 27.925422000000253, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNP1A7Q2YCXNGMJQDNKF461', 'accounts', 'completed', 'account', '1748779444610497:first-worker:3dba313348198ba1dcabf8f8.1', 'first-worker', '["account/closed","opening"]', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"closed","message":"deposit","version":2}}}', NULL, NULL, '100', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/closed'),
	(175, 1748779444490, 1748779444673, 1748779444490, 1748779444610497, 1748779444673, NULL, NULL, NULL, 1748779444610, NULL, NULL, 27.905367999999726, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNP1A853AG2AR95PTFXP6ZA', 'accounts', 'completed', 'account', '1748779444610497:first-worker:3dba313348198ba1dcabf8f8.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"interest","due":"1h","amount":1}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(20, 1748779418775, 1748779419273, 1748779419167, 1748779419245642, 1748779419273, NULL, NULL, NULL, 1748779419245, NULL, NULL, NULL, -1, 2, 0, 2, 2, 0, 3, true, false, 'acts/01JWNP0H4NE3BC5600RKWDDS20', 'acts', 'dlq', 'act', '1748779419245642:first-worker:7fbfba391e3ffd3d2dfb047e.2', 'first-worker', NULL, NULL, NULL, 'MAX_ATTEMPTS_EXCEEDED', '{"kind":"immediate","attempts":2,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}', '[{"job_seq":20,"lease_epoch":1748779419150643,"started_at":1748779419150,"finished_at":1748779419167,"duration_ms":0.30166000000008353,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}, 
 {"job_seq":20,"lease_epoch":1748779419245642,"started_at":1748779419245,"finished_at":1748779419273,"duration_ms":0.2061229999999341,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}]', '{"do":"fail"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(13, 1748779418737, 1748779419282, 1748779418737, 1748779419235980, 1748779419282, NULL, NULL, NULL, 1748779419235, NULL, NULL, 4.271578000000773, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP0H3F4RSZS2ZS03MV8Z0P', 'values', 'completed', 'echo', '1748779419235980:first-worker:9de66adc2cd5f925aaa319b0.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, NULL, '[{"line": "{\"at\":1748779419240,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"before\\u0000after\"}}", "number": 1, "lease_epoch": 1748779419235980}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(27, 1748779418889, 1748779419282, 1748779418889, 1748779419245642, 1748779419282, NULL, NULL, 0, 1748779419245, NULL, NULL, 0.21451799999977084, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNP0H877WXF3WY5GGSTV8JN', 'acts', 'completed', 'act', '1748779419245642:first-worker:7fbfba391e3ffd3d2dfb047e.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(14, 1748779418740, 1748779419320, 1748779418740, 1748779419245642, 1748779419320, NULL, NULL, NULL, 1748779419245, NULL, NULL, 5.4846179999995, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP0H3K7X8YD6BRCBB6BBNY', 'values', 'completed', 'echo', '1748779419245642:first-worker:7fbfba391e3ffd3d2dfb047e.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, NULL, '[{"line": "{\"at\":1748779419252,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"half � a pair\"}}", "number": 1, "lease_epoch": 1748779419245642}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(15, 1748779418746, 1748779419320, 1748779418746, 1748779419245642, 1748779419320, NULL, NULL, NULL, 1748779419245, NULL, NULL, 5.1948550000006435, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP0H3Q3672H9PK27YSZJAK', 'values', 'completed', 'echo', '1748779419245642:first-worker:7fbfba391e3ffd3d2dfb047e.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '[{"line": "{\"at\":1748779419253,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"nul\":\"before\\u0000after\",\"surrogate\":\"half � a pair\",\"emoji\":\"👩‍🚀\"}}}", "number": 1, "lease_epoch": 1748779419245642}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(19, 1748779418771, 1748779419331, 1748779419260, 1748779419304888, 1748779419331, NULL, NULL, NULL, 1748779419304, NULL, NULL, 0.2607580000003509, -1, 2, 0, 3, 5, 0, 3, true, false, 'acts/01JWNP0H4H3MYSQSWZYDKW3AGP', 'acts', 'completed', 'act', '1748779419304888:first-worker:9d61c3e15ca9c46485bbad57.3', 'first-worker', NULL, 'trace-1', NULL, NULL, '{"kind":"immediate","attempts":5,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}', '[{"job_seq":19,"lease_epoch":1748779419150643,"started_at":1748779419150,"finished_at":1748779419167,"duration_ms":2.1261059999997087,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 1","name":"Error","stack":"Error: failure 1","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}, 
 {"job_seq":19,"lease_epoch":1748779419245642,"started_at":1748779419245,"finished_at":1748779419260,"duration_ms":0.33874500000001717,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}]', '{"do":"failTwice"}', NULL, NULL, NULL, '"at last"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(16, 1748779418751, 1748779419341, 1748779418751, 1748779419304888, 1748779419341, NULL, NULL, NULL, 1748779419304, NULL, NULL, 18.465243000000555, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP0H3XBJBY0ZW90WQK3J55', 'values', 'completed', 'echo', '1748779419304888:first-worker:9d61c3e15ca9c46485bbad57.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '[{"lease_epoch" : 1748779419304888, "number" : 1, "line" : "{\"at\":1748779419309,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"integers\":[127,128,-128,-129,255,256,-256,-257,32767,32768,-32768,-32769,65535,65536,-65536,-65537,2147483647,2147483648,-2147483648,-2147483649,4294967295,4294967296,-4294967296,-4294967297,4503599627370495,4503599627370496,-4503599627370496,-4503599627370497],\"fractions\":[0.5,0.1,1e-300,-1.5],\"flags\":[true,false,null]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(17, 1748779418758, 1748779419341, 1748779418758, 1748779419304888, 1748779419341, NULL, NULL, NULL, 1748779419304, NULL, NULL, 17.434236000000055, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP0H420W4WJKTSBP3V5J3F', 'values', 'completed', 'echo', '1748779419304888:first-worker:9d61c3e15ca9c46485bbad57.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '[{"lease_epoch" : 1748779419304888, "number" : 1, "line" : "{\"at\":1748779419310,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"texts\":[\"\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"],\"bytes\":[\"[0 bytes]\",\"[1 bytes]\",\"[2 bytes]\",\"[4 bytes]\",\"[8 bytes]\",\"[16 bytes]\",\"[17 bytes]\",\"[255 bytes]\",\"[256 bytes]\"],\"list\":[0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16],\"keys\":{\"key 0\":0,\"key 1\":1,\"key 2\":2,\"key 3\":3,\"key 4\":4,\"key 5\":5,\"key 6\":6,\"key 7\":7,\"key 8\":8,\"key 9\":9,\"key 10\":10,\"key 11\":11,\"key 12\":12,\"key 13\":13,\"key 14\":14,\"key 15\":15,\"key 16\":16}}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(18, 1748779418766, 1748779419341, 1748779418766, 1748779419304888, 1748779419341, NULL, NULL, NULL, 1748779419304, NULL, NULL, 16.647538000000168, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP0H49A7W526N9ECQRTKB4', 'values', 'completed', 'echo', '1748779419304888:first-worker:9d61c3e15ca9c46485bbad57.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '[{"lease_epoch" : 1748779419304888, "number" : 1, "line" : "{\"at\":1748779419311,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"inner\":[{\"inner\":\"[array]\"}]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(29, 1748779419410, 1748779419491, 1748779419410, 1748779419446276, 1748779419491, NULL, NULL, NULL, 1748779419446, NULL, NULL, 0.1768609999999171, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNP0HR8CR67YCY1ES8FQ4Y0', 'acts', 'completed', 'act', '1748779419446276:first-worker:a439c36e22968ca92a42b500.0', 'first-worker', NULL, NULL, 'acts/01JWNP0H4Y06RRAAMKTTYCSDEY', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"replayed"}', NULL, NULL, NULL, '{"did":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(21, 1748779418788, 1748779419171, 1748779418788, 1748779419150643, 1748779419171, NULL, NULL, NULL, 1748779419150, NULL, NULL, NULL, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNP0H4Y06RRAAMKTTYCSDEY', 'acts', 'dlq', 'act', '1748779419150643:first-worker:822fdad41425671a8c0d2c21.2', 'first-worker', 'dead', NULL, NULL, 'CARD_DECLINED', NULL, NULL, '{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}', '[{"job_seq":21,"lease_epoch":1748779419150643,"started_at":1748779419150,"finished_at":1748779419171,"duration_ms":0.5125800000005256,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}}]', '{"do":"refuse"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'acts/01JWNP0HR8CR67YCY1ES8FQ4Y0', '[{"key": ">acts/01JWNP0HR8CR67YCY1ES8FQ4Y0"}]', NULL, NULL),
	(67, 1748779422886, 1748779423434, 1748779422886, 1748779423282754, 1748779423434, NULL, NULL, NULL, 1748779423282, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNP0N543TZXAPA80PBN4WH7', 'default', 'dlq', 'part', '1748779423282754:first-worker:f3e356b69265e9dcb2f9a066.5', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}', '[{"job_seq":67,"lease_epoch":1748779423282754,"started_at":1748779423282,"finished_at":1748779423434,"duration_ms":10.368817000000035,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(66, 1748779422882, 1748779423532, 1748779422882, 1748779423282754, 1748779423532, NULL, NULL, NULL, 1748779423282, NULL, NULL, 4.11569499999996, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNP0N5156THBTWHE1KCH1N1', 'default', 'completed', 'part', '1748779423282754:first-worker:f3e356b69265e9dcb2f9a066.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"done"', NULL, NULL, NULL, '{"name":"part","input":"done"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(70, 1748779423014, 1748779423621, 1748779423014, 0, 1748779423621, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 3, 0, 0, 7, 0, 3, false, false, 'default/01JWNP0N7H78WXJQBXZ922TPK2', 'default', 'cancelled', 'join', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNP0N543TZXAPA80PBN4WH7"]}}', '{"code":"PARENT_FAILED","message":"parent job default/01JWNP0N543TZXAPA80PBN4WH7 was dead-lettered"}', NULL, 'null', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(65, 1748779422877, 1748779423640, 1748779422877, 1748779423282754, 1748779423640, NULL, NULL, NULL, 1748779423282, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNP0N4VF3YZTVWJBTHPCS5T', 'default', 'dlq', 'order', '1748779423282754:first-worker:f3e356b69265e9dcb2f9a066.3', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}', '[{"job_seq":65,"lease_epoch":1748779423282754,"started_at":1748779423282,"finished_at":1748779423640,"duration_ms":118.37928999999986,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779423406, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":7,\"leaseEpoch\":1748779423282754}", "value" : "{\"name\":\"charge\",\"input\":\"dead\"}"}]', NULL, NULL),
	(76, 1748779427650, 1748779428008, 1748779427650, 1748779427834407, 1748779428008, NULL, NULL, NULL, 1748779427834, NULL, NULL, NULL, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNP0SR02ZM9VB3QYPWMZM8Q', 'default', 'dlq', 'booking', '1748779427834407:default-worker:687fc5ebfa97d0b1bf133f81.0', 'default-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', '{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}', '[{"job_seq":76,"lease_epoch":1748779427834407,"started_at":1748779427834,"finished_at":1748779428008,"duration_ms":13.505470999999943,"attempt":1,"outcome":"failed","worker_id":"default-worker","failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}]', '"enqueued"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(78, 1748779428390, 1748779428654, 1748779428390, 1748779428507056, 1748779428654, NULL, NULL, NULL, 1748779428507, NULL, NULL, NULL, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNP0TH31VM61BZECH1NK6JY', 'default', 'dlq', 'booking', '1748779428507056:default-worker:b2530b468bd5b9f1eac041e9.0', 'default-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', '{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}', '[{"job_seq":78,"lease_epoch":1748779428507056,"started_at":1748779428507,"finished_at":1748779428654,"duration_ms":0.314832000000024,"attempt":1,"outcome":"failed","worker_id":"default-worker","failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}]', '"pending"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(79, 1748779428424, 1748779428809, 1748779428424, 1748779428507056, 1748779428809, NULL, NULL, NULL, 1748779428507, NULL, NULL, 0.8764609999998356, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNP0TH92G2B7E75T6EYF72Q', 'default', 'completed', 'task', '1748779428507056:default-worker:b2530b468bd5b9f1eac041e9.1', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"throttled"', NULL, NULL, NULL, '"throttled"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"kind":"throttle","key":"period","forMs":315360000000}', NULL),
	(84, 1748779428815, 1748779429060, 1748779428815, 1748779428937986, 1748779429060, NULL, NULL, NULL, 1748779428937, NULL, NULL, 0.6847469999997884, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNP0TTDBS0EE9PX88C7S000', 'default', 'completed', 'segment', '1748779428937986:default-worker:cce8c75742d6b4fb7199aee6.0', 'default-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNP0TKA1REKJ7DPCRS5TFE5"}}', NULL, NULL, '"first"', NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(105, 1748779430491, 1748779430824, 1748779430491, 1748779430706746, 1748779430824, NULL, NULL, NULL, 1748779430706, NULL, NULL, 0.19817199999943114, -1, 4, 0, 1, 7, 0, 3, false, false, 'secrets/01JWNP0WJA4E2RQD82JYY4RPP4', 'secrets', 'completed', 'task', '1748779430706746:secrets-worker:4fe552d2c49680199b20026d.0', 'secrets-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b31167cacda014eeb8bde01aed17e13b5032de7d0a95dcfda87b43785afedf5fe02fc2f99a9afeb1ef900c66609', NULL, NULL, NULL, '\xc10201026b3195dfd72525404b3f81385b361affe4c1254abb11971ae9c23ea93654a8b601cc4838e9d023314ee180524c22', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(112, 1748779435030, 1748779439478, 1748779435030, 1748779439314227, 1748779439478, NULL, NULL, NULL, 1748779439314, NULL, NULL, 10.749075999999604, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNP110HBD4MCBHQYZ2M3DTK', 'bulk', 'completed', 'quick', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.0', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '0', NULL, NULL, NULL, '0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(113, 1748779435040, 1748779439478, 1748779435040, 1748779439314227, 1748779439478, NULL, NULL, NULL, 1748779439314, NULL, NULL, 0.19781400000010763, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNP110XA7FK84SQEFZ4MN5S', 'bulk', 'completed', 'quick', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.1', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '1', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(114, 1748779435045, 1748779439478, 1748779435045, 1748779439314227, 1748779439478, NULL, NULL, NULL, 1748779439314, NULL, NULL, 0.06243999999969674, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNP1114775E0J2XSWBMYFPM', 'bulk', 'completed', 'quick', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.2', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2', NULL, NULL, NULL, '2', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(162, 1748779439804, 1748779440092, 1748779439804, 1748779439925466, 1748779440092, NULL, NULL, NULL, 1748779439925, NULL, NULL, 11.918856000000233, -1, 5, 0, 1, 7, 0, 3, false, false, 'unique/01JWNP15MAF2KQMVFH5EH2N8RX', 'unique', 'completed', 'quick', '1748779439925466:unique-worker:bd8ab73c7de6bc4114795e32~b.0', 'unique-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"owner"', NULL, NULL, NULL, '"owner"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"kind":"unique","key":"locked"}', NULL),
	(165, 1748779444209, 1748779444442, 1748779444209, 0, 1748779444442, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 6, 0, 0, 7, 0, 3, false, false, 'transfers/01JWNP19Z3873ZMDW3WCW3HVYW', 'transfers', 'cancelled', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"suspended cancelled"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'suspended'),
	(173, 1748779444464, 1748779444673, 1748779444464, 1748779444610497, 1748779444673, NULL, NULL, NULL, 1748779444610, NULL, NULL, 28.300850000000082, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNP1A76DCRKFX9KZFHCJQ8C', 'accounts', 'completed', 'account', '1748779444610497:first-worker:3dba313348198ba1dcabf8f8.0', 'first-worker', '["account/payer","opening"]', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"payer","message":"deposit","version":2}}}', NULL, NULL, '100', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/payer'),
	(176, 1748779444521, 1748779444726, 1748779444692, 1748779444706906, 1748779444726, NULL, NULL, NULL, 1748779444706, NULL, NULL, 11.923087000000123, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNP1A921EE78Z20ZB3GS9RR', 'accounts', 'completed', 'account', '1748779444706906:first-worker:5cf874e172ec2ca558e693d4.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"interest","due":"2h","amount":2}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(177, 1748779444534, 1748779444789, 1748779444731, 1748779444742492, 1748779444789, NULL, NULL, NULL, 1748779444742, NULL, NULL, 16.35699300000033, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNP1A9HDP5AVF86DV787B0Y', 'accounts', 'completed', 'account', '1748779444742492:first-worker:38098bd7d6fcd6c3d21f6830.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"cleared","due":"1h","amount":4}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(179, 1748779444560, 1748779444914, 1748779444861, 1748779444873996, 1748779444914, NULL, NULL, NULL, 1748779444873, NULL, NULL, 22.027884999999515, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNP1AADFWYS7W05JHB9YPHH', 'accounts', 'completed', 'account', '1748779444873996:first-worker:f2ce497d1776ef5b720ad153.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"bonus","due":"3650d","amount":8}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(186, 1748779445035, 1748779445112, 1748779445035, 1748779445069554, 1748779445112, NULL, NULL, NULL, 1748779445069, NULL, NULL, 19.47696900000028, -1, 6, 0, 1, 7, 0, 3, false, false, 'sessions/01JWNP1ARW7GWR2STHNA9A2WMV', 'sessions', 'completed', 'session', '1748779445069554:first-worker:c7f2e474cad937d907a86bf3.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"abandoned","message":"open","version":1}}}', NULL, NULL, '"ada"', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'session/abandoned'),
	(190, 1748779445311, 1748779445760, 1748779445311, 1748779445606586, 1748779445760, NULL, NULL, NULL, 1748779445606, NULL, NULL, 112.68708100000003, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP1B1PDBPM3FGT6SWKC262', 'orders', 'completed', 'order', '1748779445606586:first-worker:e67f1789d5d0212fe72b2245.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"expiring","message":"xstate.init","version":1}}}', NULL, NULL, '1', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/expiring'),
	(191, 1748779445320, 1748779445760, 1748779445320, 1748779445606586, 1748779445760, NULL, NULL, NULL, 1748779445606, NULL, NULL, 112.68379499999992, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP1B263AR9HH83KQGBJPBW', 'orders', 'completed', 'order', '1748779445606586:first-worker:e67f1789d5d0212fe72b2245.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"held","message":"xstate.init","version":1}}}', NULL, NULL, '2', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/held'),
	(193, 1748779445367, 1748779445760, 1748779445367, 1748779445606586, 1748779445760, NULL, NULL, NULL, 1748779445606, NULL, NULL, 104.16671100000076, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP1B3B6V18D7FEEJ2AZFNF', 'orders', 'completed', 'order', '1748779445606586:first-worker:e67f1789d5d0212fe72b2245.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"shipping","message":"xstate.init","version":1}}}', NULL, NULL, '3', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/shipping'),
	(195, 1748779445414, 1748779445760, 1748779445414, 1748779445606586, 1748779445760, NULL, NULL, NULL, 1748779445606, NULL, NULL, 104.1083609999996, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP1B5403GXWB0HMXW2P3HK', 'orders', 'completed', 'order', '1748779445606586:first-worker:e67f1789d5d0212fe72b2245.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"recalled","message":"xstate.init","version":1}}}', NULL, NULL, '4', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/recalled'),
	(197, 1748779445486, 1748779445873, 1748779445486, 1748779445799569, 1748779445873, NULL, NULL, NULL, 1748779445799, NULL, NULL, 43.427669000000606, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP1B6MCNQFZRR4JG4VCJ9H', 'orders', 'completed', 'order', '1748779445799569:first-worker:c455da640d33ed9abfb55a7b.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"xstate.init","version":1}}}', NULL, NULL, '5', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/reviewing'),
	(200, 1748779445570, 1748779445873, 1748779445570, 1748779445799569, 1748779445873, NULL, NULL, NULL, 1748779445799, NULL, NULL, 43.44087600000057, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP1B9R0TJZ9EF7RJCPJ0DA', 'orders', 'completed', 'order', '1748779445799569:first-worker:c455da640d33ed9abfb55a7b.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"xstate.init","version":1}}}', NULL, NULL, '6', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/paying'),
	(192, 1748779445349, 1748779445873, 1748779445778, 1748779445799569, 1748779445873, NULL, NULL, NULL, 1748779445799, NULL, NULL, 44.145086999999876, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP1B2M4YKZH43RR3KQS0K5', 'orders', 'completed', 'order', '1748779445799569:first-worker:c455da640d33ed9abfb55a7b.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"held","message":"HOLD","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"held","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/held'),
	(194, 1748779445392, 1748779445873, 1748779445778, 1748779445799569, 1748779445873, NULL, NULL, NULL, 1748779445799, NULL, NULL, 44.16467999999986, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP1B431FTPX59KQ7HYKPV7', 'orders', 'completed', 'order', '1748779445799569:first-worker:c455da640d33ed9abfb55a7b.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"shipping","message":"SHIP","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"shipping","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/shipping'),
	(199, 1748779445543, 1748779446075, 1748779445993, 1748779446014235, 1748779446075, NULL, NULL, NULL, 1748779446014, NULL, NULL, 31.177880000000187, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP1B8TFNJC2T301E7END14', 'orders', 'completed', 'order', '1748779446014235:first-worker:713011c4592509377d11d885.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"APPROVE","version":1}}}', NULL, NULL, '{"by":"ada"}', NULL, NULL, NULL, '{"isHandled":true,"value":"reviewing","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/reviewing'),
	(178, 1748779444548, 1748779444856, 1748779444800, 1748779444810644, 1748779444856, NULL, NULL, NULL, 1748779444810, NULL, NULL, 14.126020000000153, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNP1AA1BKXXYQR8PKYP0S0A', 'accounts', 'completed', 'account', '1748779444810644:first-worker:74751baf423e927ad7bfb889.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"unplan","version":2}}}', NULL, NULL, '"cleared"', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(180, 1748779444567, 1748779444963, 1748779444919, 1748779444927558, 1748779444963, NULL, NULL, NULL, 1748779444927, NULL, NULL, 6.689538000000539, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNP1AANF10C2V371758NDZE', 'accounts', 'completed', 'account', '1748779444927558:first-worker:55c4dc4f3d793b1fd6abbed0.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"fee","due":"3650d","amount":16}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(196, 1748779445435, 1748779445976, 1748779445778, 1748779445903257, 1748779445976, NULL, NULL, NULL, 1748779445903, NULL, NULL, 34.69508500000029, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP1B5K8YNCTXK8A1AAPKAQ', 'orders', 'completed', 'order', '1748779445903257:first-worker:f7d796a6595db201710b45ba.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"recalled","message":"SHIP","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"shipping","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/recalled'),
	(198, 1748779445514, 1748779445976, 1748779445887, 1748779445903257, 1748779445976, NULL, NULL, NULL, 1748779445903, NULL, NULL, 30.27636100000018, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP1B867TG7THR41BJMCB9N', 'orders', 'completed', 'order', '1748779445903257:first-worker:f7d796a6595db201710b45ba.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"REVIEW","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"reviewing","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/reviewing'),
	(212, 1748779446231, 1748779449709, 1748779446231, 1748779449245309, 1748779449709, NULL, NULL, NULL, 1748779449245, NULL, NULL, 245.81279099999983, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP1BYFF0MYP8Z7T537QHC5', 'orders', 'completed', 'order', '1748779449245309:killed:673a4752c902064f6356219f.2', 'killed', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"PAY","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"paying","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/paying'),
	(229, 1748779462921, 1748779463667, 1748779462921, 1748779463333852, 1748779463667, NULL, NULL, NULL, 1748779463333, NULL, NULL, NULL, -1, 8, 0, 1, 7, 0, 3, false, false, 'plain/01JWNP1W7Z4CDRF7KXZ5VSBQC7', 'plain', 'dlq', 'pay', '1748779463333852:first-worker:8bb7729fbd2ff614edbb6b95.2', 'first-worker', NULL, NULL, NULL, 'STEP_FAILED', NULL, NULL, '{"code":"STEP_FAILED","message":"the step ''charge'' failed for good: secret reason","name":"HoldfastError","stack":"HoldfastError: the step ''charge'' failed for good: secret reason","cause":{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true},"step":"charge"}', '[{"job_seq":229,"lease_epoch":1748779463333852,"started_at":1748779463333,"finished_at":1748779463667,"duration_ms":128.9539090000003,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"STEP_FAILED","message":"the step ''charge'' failed for good: secret reason","name":"HoldfastError","stack":"HoldfastError: the step ''charge'' failed for good: secret reason","cause":{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true},"step":"charge"}}]', 'null', NULL, NULL, NULL, NULL, NULL, NULL, '[{"lease_epoch" : 1748779463333852, "number" : 1, "line" : "{\"at\":1748779463538,\"level\":\"warn\",\"attempt\":1,\"msg\":\"secret line\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779463607, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"failed\",\"durationMs\":15,\"failure\":{\"code\":\"DECLINED\",\"message\":\"secret reason\",\"name\":\"PermanentError\",\"stack\":\"PermanentError: secret reason\",\"permanent\":true},\"tries\":1,\"leaseEpoch\":1748779463333852}", "value" : "\\x"}]', NULL, NULL),
	(227, 1748779462827, 1748779463764, 1748779462827, 1748779463333852, 1748779463764, NULL, NULL, NULL, 1748779463333, NULL, NULL, 117.63323300000002, -1, 8, 0, 1, 7, 0, 3, false, false, 'plain/01JWNP1W3B0A4YPQAPG05Q5J27', 'plain', 'completed', 'echo', '1748779463333852:first-worker:8bb7729fbd2ff614edbb6b95.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3433636533316534363761313737393837366537333333332f76616c7565732f356564343662396235656363353431376361386639336333222c226279746573223a313130322c22736861323536223a22687873505347584a425558664a375370457242546434615a4743342b6f51704f6c366956304b486f2b376f3d222c22666f726d223a2274657874227d', NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3433636533316534363761313737393837366537333333332f76616c7565732f393336656435646665366562316463313265663038653237222c226279746573223a313130322c22736861323536223a22687873505347584a425558664a375370457242546434615a4743342b6f51704f6c366956304b486f2b376f3d222c22666f726d223a2274657874227d', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(233, 1748779464200, 1748779464567, 1748779464200, 1748779464401958, 1748779464567, NULL, NULL, NULL, 1748779464401, NULL, NULL, NULL, -1, 8, 0, 1, 7, 0, 3, false, false, 'encrypted/01JWNP1XF47G7C0ET2NG5QR6T5', 'encrypted', 'dlq', 'pay', '1748779464401958:first-worker:8c73c815fe9bb048406fa803.2', 'first-worker', NULL, NULL, NULL, 'STEP_FAILED', NULL, NULL, '{"code":"STEP_FAILED","message":"[encrypted]","step":"charge","encoded":"wQIBAmsxgZ9sIARkK0AeP3gnsVcFHEL7QIZZy/zjc4Om/0e6ZkXINTvyCIdbRXj5bReQ4oLW2Rg/A1DqAUfNyu/OdIV/OCz7em7ptvn8Krov52HA7DC9abnRpjatBp6cObNRsjhh16PdfkpPk2i8ifVbrapHpXwnymCRYFPpGQx2UFfkLjKVTk1MxyaY7KtHoXYygjqRzraE63YiNZOp8F94gWbx4zt78l24NPqziP1e8Fb0KViXtZbFkkxzXuI+lQPyFxsYbXk4DNgbjwUm9dOfAEz3W6FHqP70lc7K9Lsvk2qRdZeVzcqQHXtmwRAqmobGtNMsL1bz5BKMv92N7j/U65U5KERKBqr6xy4r9i20gwLTcLAc9uMTGYdj2cjtEYU6oTcKtu3HAzEgJHHoHZW968spc9RSXH21xnWFkY+N/JR+UOUPg2ay+uY/3aFSVAEL586XpccJnzOqFrhvowVMyzPAb3Edaqw+U+F1"}', '[{"job_seq":233,"lease_epoch":1748779464401958,"started_at":1748779464401,"finished_at":1748779464567,"duration_ms":105.9582620000001,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"STEP_FAILED","message":"[encrypted]","step":"charge","encoded":"wQIBAmsxgZ9sIARkK0AeP3gnsVcFHEL7QIZZy/zjc4Om/0e6ZkXINTvyCIdbRXj5bReQ4oLW2Rg/A1DqAUfNyu/OdIV/OCz7em7ptvn8Krov52HA7DC9abnRpjatBp6cObNRsjhh16PdfkpPk2i8ifVbrapHpXwnymCRYFPpGQx2UFfkLjKVTk1MxyaY7KtHoXYygjqRzraE63YiNZOp8F94gWbx4zt78l24NPqziP1e8Fb0KViXtZbFkkxzXuI+lQPyFxsYbXk4DNgbjwUm9dOfAEz3W6FHqP70lc7K9Lsvk2qRdZeVzcqQHXtmwRAqmobGtNMsL1bz5BKMv92N7j/U65U5KERKBqr6xy4r9i20gwLTcLAc9uMTGYdj2cjtEYU6oTcKtu3HAzEgJHHoHZW968spc9RSXH21xnWFkY+N/JR+UOUPg2ay+uY/3aFSVAEL586XpccJnzOqFrhvowVMyzPAb3Edaqw+U+F1"}}]', NULL, '\xc10201026b3123b38816cdc8973ebec942118414616d564b3b22f7a7ad0d9873e62348db4ee5ed', NULL, NULL, NULL, NULL, NULL, '[{"lease_epoch" : 1748779464401958, "number" : 1, "line" : "{\"at\":1748779464419,\"level\":\"warn\",\"attempt\":1,\"msg\":\"[encrypted]\",\"fields\":{},\"encoded\":\"wQIBAmsxD1804HeO/hX4s0LT8qi9sVzkLFdSpvOd18Al1SFEGChlBFyFABPEDr4jIhPYoz1qnn+j3RiwHlSKWP1dxD/PdZ7Ppa4/elLfW4DDkJn7KsQigoanj9xnfP+6Z7DsSre4ddpd9UrOHTQKLCYF\"}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779464500, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"failed\",\"durationMs\":14,\"failure\":{\"code\":\"DECLINED\",\"message\":\"[encrypted]\",\"permanent\":true},\"tries\":1,\"leaseEpoch\":1748779464401958}", "value" : "\\xc10201026b31586b3ed16b94e2576b484e31c001ed330ca70d0ee1e88cbd86dfffc72714750d1430870afd609cba8fdba763dcb1ba600b4edad9b02b61adc2fbbabfef30992037da5039affb68244d7b9dad3009caeb5f5bb515448d1e1919a975d72966cfe9f1057043daf3c8fb580e5e83d3deaa14060589f2e037b6ff6127942a6921b884661d9766f4caf426bfedaf867a483f4e345b3a3043be533c88461a"}]', NULL, NULL),
	(231, 1748779464106, 1748779464734, 1748779464106, 1748779464401958, 1748779464734, NULL, NULL, NULL, 1748779464401, NULL, NULL, 87.36571400000048, -1, 8, 0, 1, 7, 0, 3, false, false, 'encrypted/01JWNP1XAY1W73YFHPH3JGS0FV', 'encrypted', 'completed', 'echo', '1748779464401958:first-worker:8c73c815fe9bb048406fa803.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3433636533316534363761313737393837366537333333332f76616c7565732f396132326361646465643061386532376464353939303230222c226279746573223a313130322c22736861323536223a226252677259366a7451776e554863714e536e75302f2b5377434a54644f63722b334c34362f5054736a70733d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3433636533316534363761313737393837366537333333332f76616c7565732f336438303931323162643839666237626362376632323137222c226279746573223a313130322c22736861323536223a2267642f6a6c66704d6b64306a7a645232632b364c5a423967646b3834394d654a2f2f516d4176704d705a413d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(235, 1748779465414, 1748779465679, 1748779465414, 1748779465558004, 1748779465679, NULL, NULL, NULL, 1748779465558, NULL, NULL, NULL, -1, 8, 0, 1, 7, 0, 3, false, false, 'ledger/01JWNP1YMGBNABRMK6QKFFT8MV', 'ledger', 'dlq', 'entry', '1748779465558004:first-worker:3fb2884073879541ee23a86e.0', 'first-worker', NULL, NULL, NULL, 'DECLINED', NULL, '{"$holdfast":{"holdsSequence":true}}', '{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true}', '[{"job_seq":235,"lease_epoch":1748779465558004,"started_at":1748779465558,"finished_at":1748779465679,"duration_ms":0.7676020000008066,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true}}]', '"declined"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account'),
	(238, 1748779465835, 1748779466096, 1748779465835, 1748779465931834, 1748779466096, NULL, NULL, NULL, 1748779465931, NULL, NULL, 95.10421399999996, -1, 8, 0, 1, 7, 0, 3, false, false, 'albums/01JWNP1Z324RJFVW0PPH79FCG9', 'albums', 'completed', 'album', '1748779465931834:first-worker:6104f03b4ecf0db6a60dccf3.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"erased","message":"add","version":1}}}', NULL, NULL, '"private"', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'album/erased'),
	(239, 1748779465866, 1748779466096, 1748779465866, 1748779465931834, 1748779466096, NULL, NULL, NULL, 1748779465931, NULL, NULL, 68.21524700000009, -1, 8, 0, 1, 7, 0, 3, false, false, 'albums/01JWNP1Z3Y1X2ZX8FNVVVB9NV1', 'albums', 'completed', 'album', '1748779465931834:first-worker:6104f03b4ecf0db6a60dccf3.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"daily","message":"$timer","version":1,"timerChange":{"name":"snapshot","set":{"due":{"spanMs":86400000},"everyMs":86400000,"type":"add"}}}}}', NULL, NULL, '"tick"', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'album/daily'),
	(237, 1748779465811, 1748779466215, 1748779465811, 1748779465931834, 1748779466215, NULL, NULL, NULL, 1748779465931, NULL, NULL, 134.03595099999984, -1, 8, 0, 1, 7, 0, 3, false, false, 'albums/01JWNP1Z1RF1KF4XVKHGKHPFRA', 'albums', 'completed', 'album', '1748779465931834:first-worker:6104f03b4ecf0db6a60dccf3.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"large","message":"add","version":1}}}', NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3433636533316534363761313737393837366537333333332f76616c7565732f333066613832323931326431616238323161313132353862222c226279746573223a313130322c22736861323536223a22377851706148556c47327453696e6b6d6a76536d637450396c346d6e47534d5737793039563949746369303d222c22666f726d223a2274657874227d', NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'album/large'),
	(244, 1748779471769, 1748779472534, 1748779471769, 1748779472183311, 1748779472534, NULL, NULL, NULL, 1748779472183, NULL, NULL, 206.61368100000027, -1, 9, 0, 1, 7, 0, 3, false, false, 'calls/01JWNP24W826W37MTC27F41T2E', 'calls', 'completed', 'call', '1748779472183311:first-worker:f69a7db5bd3756fed9856c67.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"granted"', NULL, NULL, NULL, '"call granted"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779472330, "head" : "{\"name\":\"prepare\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":19,\"leaseEpoch\":1748779472183311}", "value" : "\"prepare granted\""},{"number" : 2, "at" : 1748779472416, "head" : "{\"name\":\"call\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":69,\"leaseEpoch\":1748779472183311}", "value" : "\"call granted\""}]', NULL, NULL),
	(248, 1748779473106, 1748779473161, 1748779473106, 0, 1748779473161, NULL, NULL, NULL, NULL, 1748783073161, NULL, NULL, -1, 9, 0, 0, 7, 0, 3, false, false, 'holdfast.events/01JWNP266ECSHQJ7D4H8PCDAR1', 'holdfast.events', 'cancelled', '$event', NULL, NULL, 'viewed/expired', NULL, NULL, NULL, NULL, '{"keepMs":3600000}', NULL, NULL, 'true', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(249, 1748779473176, 1748779473399, 1748779473176, 1748779473269684, 1748779473399, NULL, NULL, NULL, 1748779473269, NULL, NULL, 93.2097190000004, -1, 9, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP268J7GRXDSWP9N98T5JC', 'orders', 'completed', 'order', '1748779473269684:first-worker:db445e72fe1dbb82f5ac36fa.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"sent"', NULL, NULL, NULL, NULL, '\x81a26174d40230', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779473376, "head" : "{\"name\":\"~event/paid/sent\",\"kind\":\"signal\",\"outcome\":\"open\",\"durationMs\":null,\"spanMs\":315360000000,\"leaseEpoch\":1748779473269684}", "value" : "\\x"},{"number" : 2, "at" : 1748779473376, "head" : "{\"name\":\"~event/paid/sent\",\"kind\":\"signal\",\"outcome\":\"done\",\"durationMs\":6,\"leaseEpoch\":1748779473269684}", "value" : "\\x81a26174d40230"}]', NULL, NULL),
	(253, 1748779473780, 1748779473923, 1748779473780, 1748779473839619, 1748779473923, NULL, NULL, NULL, 1748779473839, NULL, NULL, NULL, -1, 9, 0, 1, 7, 0, 3, false, false, 'shipments/01JWNP26VK4MEW3294XSC8GBH7', 'shipments', 'dlq', 'shipment', '1748779473839619:first-worker:b5209320fdf852f4a7648b08.0', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","step":"ship","permanent":true}', '[{"job_seq":253,"lease_epoch":1748779473839619,"started_at":1748779473839,"finished_at":1748779473923,"duration_ms":42.53240800000003,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","step":"ship","permanent":true}}]', 'null', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"at": 1748779473866, "head": "{\"name\":\"pack\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":11,\"leaseEpoch\":1748779473839619}", "value": "\"pack\"", "number": 1}, {"at": 1748779474228, "key": ":01JWNP272GBYEVW6JF1T9M0ZZS", "name": "address", "value": "\"Main Street\"", "signal": 1}, {"key": ">shipments/01JWNP2703JG4D4020C2C31J5E"}]', NULL, NULL),
	(255, 1748779474503, 1748779474643, 1748779474503, 1748779474577796, 1748779474643, NULL, NULL, NULL, 1748779474577, NULL, NULL, 25.950434000000314, -1, 9, 0, 1, 10000, 0, 3, true, false, 'chats/01JWNP27HJDYPS4WNPSVNSYW13', 'chats', 'completed', 'support', '1748779474577796:first-worker:bcc5d74df3db895a6c41bcb0.0', 'first-worker', '["support/edited","write:c6e035e4-607f-4724-9eff-ab3c20d81bb1"]', NULL, NULL, NULL, '{"kind":"fixed","attempts":10000,"baseMs":2000,"capMs":2000,"jitter":0}', '{"$holdfast":{"entity":{"key":"edited","message":"write","version":1}}}', NULL, NULL, '{"turn":"c6e035e4-607f-4724-9eff-ab3c20d81bb1","version":"T1PNoYwrqgwDVLtfmj7L5e0Sq02OEbqHPC8RFhICuUU","messages":[{"id":"imported edited","role":"user","parts":[{"type":"text","text":"imported edited"}]},{"id":"kept","role":"assistant","parts":[{"type":"text","text":"kept"}]},{"id":"removed","role":"assistant","parts":[{"type":"text","text":"removed"}]}]}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'support/edited'),
	(256, 1748779474790, 1748779475026, 1748779474790, 1748779474938724, 1748779475026, NULL, NULL, NULL, 1748779474938, NULL, NULL, 24.471223000000464, -1, 9, 0, 1, 10000, 0, 3, true, false, 'chats/01JWNP27TV8VZZ0NJZ29ZK4DV7', 'chats', 'completed', 'support', '1748779474938724:first-worker:12f081871640737bd5546079.0', 'first-worker', '["support/approval","write:09c267b8-163a-4836-ad61-0c7b060e1f2a"]', NULL, NULL, NULL, '{"kind":"fixed","attempts":10000,"baseMs":2000,"capMs":2000,"jitter":0}', '{"$holdfast":{"entity":{"key":"approval","message":"write","version":1}}}', NULL, NULL, '{"turn":"09c267b8-163a-4836-ad61-0c7b060e1f2a","version":"T1PNoYwrqgwDVLtfmj7L5e0Sq02OEbqHPC8RFhICuUU","messages":[{"id":"imported approval","role":"user","parts":[{"type":"text","text":"imported approval"}]}]}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'support/approval'),
	(257, 1748779474816, 1748779475103, 1748779475034, 1748779475063007, 1748779475103, NULL, NULL, NULL, 1748779475063, NULL, NULL, 7.766099000000395, -1, 9, 0, 1, 7, 0, 3, false, false, 'chats/01JWNP27VQDAQS4MWKG76GGESE', 'chats', 'completed', 'support', '1748779475063007:first-worker:35efc01f679587afb09659a0.0', 'first-worker', '["support/approval","ask:turn-1"]', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"approval","message":"ask","version":1}}}', NULL, NULL, NULL, '\x84a47475726ea67475726e2d31a76d65737361676583a26964a6526566756e64a4726f6c65a475736572a570617274739182a474797065a474657874a474657874a6526566756e64a76368616e676573c70001a26174cb427972b611f4b000', NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'support/approval'),
	(258, 1748779474847, 1748779475636, 1748779475109, 1748779475118512, 1748779475636, NULL, NULL, NULL, 1748779475118, NULL, NULL, 459.9997199999998, -1, 9, 0, 1, 7, 0, 3, false, false, 'chats/01JWNP27WF4P82HK99ET7ED926', 'chats', 'completed', 'support', '1748779475118512:first-worker:7f0c64cbf2a0d98412dc9aa1.0', 'first-worker', '["support/approval","answer:turn-1"]', NULL, NULL, NULL, NULL, '{"chatTurn":"turn-1","$holdfast":{"entity":{"key":"approval","message":"answer","version":1}}}', NULL, NULL, '{"turn":"turn-1","body":{},"user":"ada"}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779475316, "head" : "{\"name\":\"model:bd851ada1e\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":44,\"leaseEpoch\":1748779475118512}", "value" : "{\"digest\":\"b89aecb51d\",\"parts\":[{\"type\":\"tool-call\",\"toolCallId\":\"call-1\",\"toolName\":\"refund\",\"input\":\"{\\\"order\\\":7}\"},{\"type\":\"finish\",\"finishReason\":{\"unified\":\"tool-calls\",\"raw\":\"tool-calls\"},\"usage\":{\"inputTokens\":{\"total\":3},\"outputTokens\":{\"total\":5}}}]}"},{"number" : 2, "at" : 1748779475437, "head" : "{\"name\":\"tool:refund:call-1:request\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":5,\"leaseEpoch\":1748779475118512}", "value" : "{\"type\":\"user-approval\",\"deadline\":2064139475391}"}]', NULL, 'support/approval'),
	(262, 1748779476019, 1748779476152, 1748779476019, 1748779476062119, 1748779476152, NULL, NULL, NULL, 1748779476062, NULL, NULL, 50.40024199999971, -1, 9, 0, 1, 7, 0, 3, false, false, 'ranked/01JWNP291HBNWXC67Z1JW38XXC', 'ranked', 'completed', 'record', '1748779476062119:first-worker:9ab2bf163937e6e40f672245.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"first"', NULL, '"progress first"', NULL, '"output first"', NULL, NULL, '[{"lease_epoch" : 1748779476062119, "number" : 1, "line" : "{\"at\":1748779476117,\"level\":\"info\",\"attempt\":1,\"msg\":\"first\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779476093, "head" : "{\"name\":\"step\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779476062119}", "value" : "\"step first\""}]', NULL, NULL),
	(261, 1748779476008, 1748779476380, 1748779476248, 1748779476306651, 1748779476380, NULL, NULL, NULL, 1748779476306, NULL, NULL, 29.633811999999125, -1, 9, 0, 1, 7, 0, 3, false, false, 'ranked/01JWNP2916746M7VA9SMXTJYBE', 'ranked', 'completed', 'record', '1748779476306651:first-worker:191d45a8e0094d63bc182381.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"last"', NULL, '"progress last"', NULL, '"output last"', NULL, NULL, '[{"lease_epoch" : 1748779476306651, "number" : 1, "line" : "{\"at\":1748779476348,\"level\":\"info\",\"attempt\":1,\"msg\":\"last\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779476338, "head" : "{\"name\":\"step\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779476306651}", "value" : "\"step last\""}]', NULL, NULL),
	(263, 1748779476456, 1748779476584, 1748779476456, 1748779476509597, 1748779476584, NULL, NULL, NULL, 1748779476509, NULL, NULL, 26.69504499999948, -1, 9, 0, 1, 7, 0, 3, false, false, 'records/01JWNP29ES3N5YQS22GS5TEDWR', 'records', 'completed', 'record', '1748779476509597:first-worker:fb8e270e6dbd317f689da294.0', 'first-worker', 'completed', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"completed..................................................................................................................................................................................................................................................................................................."', NULL, '"progress completed..................................................................................................................................................................................................................................................................................................."', NULL, '"output completed..................................................................................................................................................................................................................................................................................................."', NULL, NULL, '[{"lease_epoch" : 1748779476509597, "number" : 1, "line" : "{\"at\":1748779476550,\"level\":\"info\",\"attempt\":1,\"msg\":\"completed...........\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779476536, "head" : "{\"name\":\"step\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":4,\"leaseEpoch\":1748779476509597}", "value" : "\"step completed...................................................................................................................................................................................................................................................................................................\""}]', NULL, NULL),
	(264, 1748779476472, 1748779476682, 1748779476472, 1748779476619406, 1748779476682, NULL, NULL, NULL, 1748779476619, NULL, NULL, NULL, -1, 9, 0, 1, 7, 0, 3, false, false, 'records/01JWNP29FN1A5H2YY0SP0FJ5J6', 'records', 'dlq', 'record', '1748779476619406:first-worker:4015dd0ba4841fd4b1647114.0', 'first-worker', 'failed', NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"failed","name":"PermanentError","stack":"PermanentError: failed","permanent":true}', '[{"job_seq":264,"lease_epoch":1748779476619406,"started_at":1748779476619,"finished_at":1748779476682,"duration_ms":15.237347999999656,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"failed","name":"PermanentError","stack":"PermanentError: failed","permanent":true}}]', '"failed......................................................................................................................................................................................................................................................................................................"', NULL, '"progress failed......................................................................................................................................................................................................................................................................................................"', NULL, NULL, NULL, NULL, '[{"lease_epoch" : 1748779476619406, "number" : 1, "line" : "{\"at\":1748779476650,\"level\":\"info\",\"attempt\":1,\"msg\":\"failed..............\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779476641, "head" : "{\"name\":\"step\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779476619406}", "value" : "\"step failed......................................................................................................................................................................................................................................................................................................\""}]', NULL, NULL);
INSERT INTO holdfast.attempt VALUES
	(22, 1748779419150643, 1748779419150, 1748779419167, 0.8617560000002413, 1, 'failed', 'first-worker', '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}'),
	(109, 1748779434134866, 1748779434134, 1748779434272, 41.22225899999967, 1, 'released', 'first-worker', NULL),
	(110, 1748779434636266, 1748779434636, 1748779434691, 0.5043590000000222, 1, 'released', 'first-worker', NULL),
	(163, 1748779443877358, 1748779443877, 1748779444008, 49.710151000000224, 1, 'failed', 'first-worker', '{"code":"HANDLER_ERROR","message":"retry after 1h","name":"RetryAfter","retryAfterMs":3600000}'),
	(245, 1748779472494582, 1748779472494, 1748779472650, 67.16926899999999, 1, 'released', 'first-worker', NULL),
	(246, 1748779472677853, 1748779472677, 1748779472732, 40.60408800000005, 1, 'released', 'first-worker', NULL);
INSERT INTO holdfast.child VALUES
	(1748779424955, 3, 0, 'default/01JWNP0N5D48NJ8VM00B2MP2TW', 'default', '{"parents":["held/01JWNP0N58331Z4XG5AKHK462G"],"onFailure":"cancel","delayMs":0}'),
	(1748779430822, 4, 0, 'default/01JWNP0TTDBS0EE9PX88C7S002', 'default', '{"parents":["~subjob/default/01JWNP0TKA1REKJ7DPCRS5TFE5:default/01JWNP0TTDBS0EE9PX88C7S:3:1:0:0"],"onFailure":"run","delayMs":0}'),
	(1748779431001, 4, 0, 'default/01JWNP0TTEPVT6ZSDVB5EB5001', 'default', '{"parents":["~subjob/default/01JWNP0TKP5Y8VRJ6GJQ7A81BJ:default/01JWNP0TTEPVT6ZSDVB5EB5:2:1:0:0"],"onFailure":"run","delayMs":0}'),
	(4505348406800454, 4, 0, 'default/01JWNP0VZ95PF8DBJR98DM0BV6', 'default', '{"parents":[],"onFailure":"run","delayMs":null}'),
	(1748779475505, 9, 0, 'holdfast.events/01JWNP26J13P4J3N2V9WHEXKX5', 'holdfast.events', '{"parents":["~event/list"],"onFailure":"run","delayMs":0}');
INSERT INTO holdfast.counter VALUES
	(9, 'chats', 'completed', 1, '728a7029-58da-471f-a517-203cf212674c'),
	(9, 'chats', 'completed', 1, '716cdf28-7a01-4e42-bcfb-9169676bdc4e'),
	(9, 'chats', 'completed', 1, '4e699b38-3314-402e-9fda-cab6943093ed'),
	(9, 'chats', 'completed', 1, '27fec3ed-f763-4429-9dc3-56e10bd68d6c'),
	(9, 'ranked', 'completed', 1, 'eaa7c387-047e-4f56-ac5e-ac1f6fa09622'),
	(9, 'ranked', 'completed', 1, 'ccc62caf-464a-4e97-8ebf-c82dca86ea35'),
	(9, 'records', 'completed', 1, '18f2f491-2eaa-4788-9b5d-c751eb310b73'),
	(9, 'records', 'dlq', 1, '2c564f27-53bf-4e9f-b0f4-504575d387a7'),
	(3, 'default', 'dlq', 2, '6c9e3365-be3f-4ef0-9fdb-b6701c2cb876'),
	(8, 'plain', 'dlq', 1, '66bbf9ee-721e-4fd2-ad91-721269b94407'),
	(3, 'default', 'cancelled', 1, '89f66738-89bb-4d18-a6fa-5c9d255e028f'),
	(8, 'albums', 'completed', 3, '4266bb9b-fe3f-4a30-8386-1d78dfd32c44'),
	(6, 'orders', 'completed', 12, '248c03a7-ea8f-47f0-833f-933558e4a865'),
	(5, 'bulk', 'completed', 4, '48cbf233-708c-4f78-81f0-5d7fcd1b0e50'),
	(8, 'encrypted', 'completed', 1, '0aa8ac6c-c91b-4140-9368-0c3385fefd70'),
	(6, 'sessions', 'completed', 1, '2de659c6-b26c-4ba0-8f67-67cdd05e15d2'),
	(8, 'plain', 'completed', 1, '5db2866f-2883-4715-a960-43faf449e9dd'),
	(2, 'acts', 'completed', 5, 'a847b865-edb9-4d2c-b9ef-c1e8c934c49e'),
	(4, 'default', 'completed', 2, '6478dbad-bba5-4a1b-b678-258228af9e94'),
	(2, 'values', 'completed', 17, 'a9ae8f55-1dcb-4b42-ab73-1c8f1bf0a803'),
	(6, 'transfers', 'cancelled', 1, 'c75086d0-a037-4981-b89c-c23455b8261c'),
	(3, 'default', 'completed', 1, 'f5542ee2-0f64-4906-bb7d-9d5c19136f55'),
	(4, 'secrets', 'completed', 1, '03573943-ffa5-4fd0-b3fb-462de0409081'),
	(2, 'brief', 'completed', 1, '69db3dcc-cb05-4850-bf85-787758619675'),
	(6, 'accounts', 'completed', 8, '461db3f9-d40e-4a2d-b620-fd2aef7eb6c4'),
	(2, 'acts', 'dlq', 3, '02199df2-b583-4508-9b68-76164f12ffd2'),
	(8, 'encrypted', 'dlq', 1, 'db266cfe-f1ae-4a60-92be-4ffb52292820'),
	(4, 'default', 'dlq', 2, '3b7d1f37-a4ed-481e-96e3-07e2c0f41be0'),
	(2, 'acts', 'cancelled', 1, 'adf27bde-ef39-4f80-a1ab-51d14b25a60d'),
	(8, 'ledger', 'dlq', 1, '92e1aee8-6bd1-4934-96bc-90d07d61aeaa'),
	(5, 'unique', 'completed', 1, '25584ad7-9183-45d3-a83f-1d74da9e9d69'),
	(9, 'calls', 'completed', 1, '5c12a7e9-bba3-4889-a54b-544994fe9dc7'),
	(9, 'holdfast.events', 'cancelled', 1, '9f5edb85-2cbb-4063-879e-413281e620e7'),
	(9, 'holdfast.events', 'cancelled', 1, '837b9e22-fb7e-4ffd-9f61-e61fa42574cf'),
	(9, 'orders', 'completed', 1, '6e16b1ca-eac5-417d-aa5c-e612cc6fe311'),
	(9, 'shipments', 'dlq', 1, '2f26194a-5772-4dbd-90fd-95fba0357456');
INSERT INTO holdfast.deduplication VALUES
	(1748865828227, 4, 'throttle["hooks","undo","default/01JWNP0SR02ZM9VB3QYPWMZM8Q"]', 'hooks/01JWNP0T58K9TEWKHB4AYN9XVV', NULL, NULL, NULL),
	(2064139428415, 4, 'throttle["default","task","period"]', 'default/01JWNP0TH92G2B7E75T6EYF72Q', NULL, NULL, NULL),
	(NULL, 4, '["default","task","account"]', 'default/01JWNP0VQS2MM9PPZ60ATKJ5AC', NULL, NULL, NULL),
	(NULL, 4, '["default","reindex","busy"]', 'default/01JWNP0TJH2HXWYWPESC5BR501', 'default/01JWNP0VZ95PF8DBJR98DM0BV6', 'default/01JWNP0VZ95PF8DBJR98DM0BV6', '[["80269d35","default/01JWNP0VZ95PF8DBJR98DM0BV6"]]'),
	(NULL, 4, '["default","reindex","idle"]', 'default/01JWNP0W2J05GM6NS500KPH6Q6', NULL, 'default/01JWNP0W2J05GM6NS500KPH6Q6', '[["80269d35","default/01JWNP0W4ECQQJE4VCG0H67RWW"]]'),
	(NULL, 5, '["unique","quick","locked"]', 'unique/01JWNP15MAF2KQMVFH5EH2N8RX', NULL, NULL, NULL);
INSERT INTO holdfast.deduplication_deferred OVERRIDING SYSTEM VALUE VALUES
	(1, 5, '["unique","quick","locked"]');
INSERT INTO holdfast.dependency VALUES
	(3, 0, 'held/01JWNP0N58331Z4XG5AKHK462G', 'default/01JWNP0N5D48NJ8VM00B2MP2TW'),
	(3, 1, 'default/01JWNP0N5156THBTWHE1KCH1N1', 'default/01JWNP0N5D48NJ8VM00B2MP2TW'),
	(3, 1, 'default/01JWNP0N543TZXAPA80PBN4WH7', 'default/01JWNP0N7H78WXJQBXZ922TPK2'),
	(4, 0, 'default/01JWNP0TH31VM61BZECH1NK6JY', '~hook/'),
	(4, 0, 'default/01JWNP0TKA1REKJ7DPCRS5TFE5', '~caller/default/01JWNP0TKA1REKJ7DPCRS5TFE5:default/01JWNP0TTDBS0EE9PX88C7S:3:1:0:0'),
	(4, 0, 'default/01JWNP0TKP5Y8VRJ6GJQ7A81BJ', '~caller/default/01JWNP0TKP5Y8VRJ6GJQ7A81BJ:default/01JWNP0TTEPVT6ZSDVB5EB5:2:1:0:0'),
	(4, 0, 'default/01JWNP0TTDBS0EE9PX88C7S001', '~subjob/default/01JWNP0TKA1REKJ7DPCRS5TFE5:default/01JWNP0TTDBS0EE9PX88C7S:3:1:0:0'),
	(4, 0, 'default/01JWNP0TTDBS0EE9PX88C7S002', '~subjob/default/01JWNP0TKA1REKJ7DPCRS5TFE5:default/01JWNP0TTDBS0EE9PX88C7S:3:1:0:0'),
	(4, 0, 'default/01JWNP0TTEPVT6ZSDVB5EB5000', '~subjob/default/01JWNP0TKP5Y8VRJ6GJQ7A81BJ:default/01JWNP0TTEPVT6ZSDVB5EB5:2:1:0:0'),
	(4, 0, 'default/01JWNP0TTEPVT6ZSDVB5EB5001', '~subjob/default/01JWNP0TKP5Y8VRJ6GJQ7A81BJ:default/01JWNP0TTEPVT6ZSDVB5EB5:2:1:0:0'),
	(4, 1, 'default/01JWNP0TTDBS0EE9PX88C7S000', '~subjob/default/01JWNP0TKA1REKJ7DPCRS5TFE5:default/01JWNP0TTDBS0EE9PX88C7S:3:1:0:0'),
	(4, 0, 'default/01JWNP0W5PEPHNG1XFNDPRKXQ4', '~hook/'),
	(4, 0, 'default/01JWNP0W6YBHFABZ4D86QFZMQP', '~hook/'),
	(6, 0, 'orders/01JWNP1BJW57Z2C4DKC0V683RT', '~task/eyJuYW1lIjoib3JkZXIiLCJhZGRyZXNzIjp7ImtleSI6InNoaXBwaW5nIiwibWVzc2FnZSI6InhzdGF0ZS5yZXN1bHQiLCJ2ZXJzaW9uIjoxLCJ0YXNrIjp7Im5hbWUiOiIyOnNoaXAiLCJpZCI6Im9yZGVycy8wMUpXTlAxQkpXNTdaMkM0REtDMFY2ODNSVCJ9fX0'),
	(6, 0, 'orders/01JWNP1BNYFV4VEV5VJDQYFBNT', '~task/eyJuYW1lIjoib3JkZXIiLCJhZGRyZXNzIjp7ImtleSI6InJlY2FsbGVkIiwibWVzc2FnZSI6InhzdGF0ZS5yZXN1bHQiLCJ2ZXJzaW9uIjoxLCJ0YXNrIjp7Im5hbWUiOiIyOnNoaXAiLCJpZCI6Im9yZGVycy8wMUpXTlAxQk5ZRlY0VkVWNVZKRFFZRkJOVCJ9fX0'),
	(6, 0, 'orders/01JWNP1BJW57Z2C4DKC0V683RT', '~caller/orders/01JWNP1BJW57Z2C4DKC0V683RT:shipments/01JWNP1BPYN7G6HHD5CFBQS:1:1:1:0'),
	(6, 0, 'shipments/01JWNP1BPYN7G6HHD5CFBQS000', '~subjob/orders/01JWNP1BJW57Z2C4DKC0V683RT:shipments/01JWNP1BPYN7G6HHD5CFBQS:1:1:1:0'),
	(6, 0, 'orders/01JWNP1BNYFV4VEV5VJDQYFBNT', '~caller/orders/01JWNP1BNYFV4VEV5VJDQYFBNT:shipments/01JWNP1BTYWEW6EEDMVHZQH:1:1:1:0'),
	(6, 0, 'shipments/01JWNP1BTYWEW6EEDMVHZQH000', '~subjob/orders/01JWNP1BNYFV4VEV5VJDQYFBNT:shipments/01JWNP1BTYWEW6EEDMVHZQH:1:1:1:0'),
	(6, 0, 'orders/01JWNP1F6WADZPTXFMDXBNFSYW', '~task/eyJuYW1lIjoib3JkZXIiLCJhZGRyZXNzIjp7ImtleSI6InBheWluZyIsIm1lc3NhZ2UiOiJ4c3RhdGUucmVzdWx0IiwidmVyc2lvbiI6MSwidGFzayI6eyJuYW1lIjoiMjpjaGFyZ2UiLCJpZCI6Im9yZGVycy8wMUpXTlAxRjZXQURaUFRYRk1EWEJORlNZVyJ9fX0'),
	(8, 0, 'questions/01JWNP1ZNE65J9WKN9KT32NWNR', '~caller/questions/01JWNP1ZNE65J9WKN9KT32NWNR:albums/01JWNP1ZVJTR1WHHQABRPW5:1:1:0:0'),
	(8, 0, 'albums/01JWNP1ZVJTR1WHHQABRPW5000', '~subjob/questions/01JWNP1ZNE65J9WKN9KT32NWNR:albums/01JWNP1ZVJTR1WHHQABRPW5:1:1:0:0'),
	(9, 0, 'holdfast.events/01JWNP26J13P4J3N2V9WHEXKX5', '~event/orders/01JWNP2690BG39B9TBPWBX0QJD:2064139473476:fmV2ZW50L3BhaWQvdW5zZW50'),
	(9, 0, 'holdfast.events/01JWNP26J13P4J3N2V9WHEXKX5', '~event/orders/01JWNP269C2XJCDZ54MHHNYFE4:2064139473591:fmV2ZW50L3BhaWQvdW5zZW50'),
	(9, 0, 'chats/01JWNP28KY3RFE7ZN8HVDT52QW', '~task/eyJuYW1lIjoic3VwcG9ydCIsImFkZHJlc3MiOnsia2V5IjoiYXBwcm92YWwiLCJtZXNzYWdlIjoiYXBwcm92YWwiLCJ2ZXJzaW9uIjoxLCJ0YXNrIjp7Im5hbWUiOiJrVzhFNm1uQmMwN3Y5QlRCT1dLc0pON1Q4NUFtMGltODdrMngyUUg1ZUVVIiwiaWQiOiJjaGF0cy8wMUpXTlAyOEtZM1JGRTdaTjhIVkRUNTJRVyJ9fX0');
INSERT INTO holdfast.enqueue_limiter VALUES
	(2, 'limited', 6, 2592000000, 12959999724, 1748779419714, NULL, NULL),
	(3, 'ledger', 1, 3600000, 3600000, 8640000000000000, true, NULL),
	(4, 'hooks', 1, 3600000, 3600000, 1748779428252, NULL, NULL),
	(4, 'tenants', 0, 1, 0, 0, NULL, true),
	(5, 'ledger', 1, 3600000, 3600000, 8640000000000000, true, NULL);
INSERT INTO holdfast.enqueue_receipt VALUES
	(5, 1748779475873, 9, 'chats', '4b8ff63d2301a774e9eb4ea1'),
	(10, 1748779444353, 6, 'transfers', '98e8473ad6b98fcde9ae12c8'),
	(19, 1748779445040, 6, 'sessions', '98e8473ad6b98fcde9ae12c8'),
	(34, 1748779449906, 6, 'accounts', '98e8473ad6b98fcde9ae12c8'),
	(35, 1748779449932, 6, 'orders', '98e8473ad6b98fcde9ae12c8'),
	(2, 1748779465494, 8, 'ledger', '48985d3749e103892234c5fe'),
	(7, 1748779466734, 8, 'albums', '48985d3749e103892234c5fe');
INSERT INTO holdfast.entity VALUES
	(1748779444682, 6, 'accounts', 'account', 'payer', 'accounts/01JWNP1A76DCRKFX9KZFHCJQ8C', '{"version":2,"activeAt":1748779444645,"timers":[]}', NULL, '\x83a86f70656e65644174d40230a762616c616e6365c70303313030a7656e74726965739164'),
	(1748779444682, 6, 'accounts', 'account', 'closed', 'accounts/01JWNP1A7Q2YCXNGMJQDNKF461', '{"version":2,"activeAt":1748779444645,"timers":[]}', NULL, '\x83a86f70656e65644174d40230a762616c616e6365c70303313030a7656e74726965739164'),
	(1748779444966, 6, 'accounts', 'account', 'saver', 'accounts/01JWNP1AANF10C2V371758NDZE', '{"version":2,"activeAt":1748779444946,"timers":[{"name":"interest","id":"accounts/01JWNP1AFJ4RD6MJBDPHEXYAH3","dueAt":1748786644726,"message":"deposit"},{"name":"bonus","id":"accounts/01JWNP1AN56RY4QT4TSANB0SD9","dueAt":2064139444904,"message":"deposit"},{"name":"fee","id":"accounts/01JWNP1APG9ZD9KDWY9HRRP3GF","dueAt":2064139444946,"message":"deposit"}]}', NULL, '\x83a86f70656e65644174d40230a762616c616e6365d40330a7656e747269657390'),
	(1748779445119, 6, 'sessions', 'session', 'abandoned', 'sessions/01JWNP1ARW7GWR2STHNA9A2WMV', '{"version":1,"activeAt":1748779445105,"timers":[{"name":"$idle","id":"sessions/01JWNP1AVE81EGYQRE5QTGYC9F","dueAt":1748865845105,"message":"$idle"}]}', '"ada"', NULL),
	(1748779445772, 6, 'orders', 'order', 'expiring', 'orders/01JWNP1B1PDBPM3FGT6SWKC262', '{"version":1,"activeAt":1748779445734,"machine":{"status":"active","states":["order.open"],"visits":[{"at":1748779445664,"step":1}]},"clock":{"at":1748779445311,"lateSteps":0},"timers":[{"name":"1:xstate.after.3600000.order.open","id":"orders/01JWNP1BET4C13TGFDANFCK65F","dueAt":1748783045311,"message":"xstate.timer"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e50314231504442504d334647543653574b43323632a8736e617073686f7485a6737461747573a6616374697665a576616c7565a46f70656ea7636f6e7465787483a5746f74616c01a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e80a86d616368696e65739186a66e756d62657200a673746174657391aa6f726465722e6f70656eab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a66166746572739184a26964bf7873746174652e61667465722e333630303030302e6f726465722e6f70656ea57374617465aa6f726465722e6f70656ea77375626a656374a733363030303030a6746172676574ad6f726465722e65787069726564a7696e766f6b657390a674696d6572739186a46e616d65d921313a7873746174652e61667465722e333630303030302e6f726465722e6f70656ea26964bf7873746174652e61667465722e333630303030302e6f726465722e6f70656ea6736f7572636500a674617267657400a56576656e7481a474797065bf7873746174652e61667465722e333630303030302e6f726465722e6f70656ea56475654174cb427972b979abf000ab696e766f636174696f6e7390aa6c6173744e756d62657201a573746570739186a66e756d62657201a26174cb427972b60ada0000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656ea7656d697474656490a9656d6974436f756e7400'),
	(1748779445882, 6, 'orders', 'order', 'held', 'orders/01JWNP1B2M4YKZH43RR3KQS0K5', '{"version":1,"activeAt":1748779445853,"machine":{"status":"active","states":["order.held"],"visits":[{"at":1748779445819,"step":2}]},"clock":{"at":1748779445349,"lateSteps":0},"timers":[{"name":"2:xstate.after.315360000000.order.held","id":"orders/01JWNP1BJW57Z2C4DKC0V683RS","dueAt":2064139445349,"message":"xstate.timer"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e503142323633415239484838334b5147424a504257a8736e617073686f7485a6737461747573a6616374697665a576616c7565a468656c64a7636f6e7465787483a5746f74616c02a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e80a86d616368696e65739186a66e756d62657200a673746174657391aa6f726465722e68656c64ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a66166746572739184a26964d9247873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a57374617465aa6f726465722e68656c64a77375626a656374ac333135333630303030303030a6746172676574ad6f726465722e65787069726564a7696e766f6b657390a674696d6572739186a46e616d65d926323a7873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a26964d9247873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a6736f7572636500a674617267657400a56576656e7481a474797065d9247873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a56475654174cb427e0984c6465000ab696e766f636174696f6e7390aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b60ada2000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b60ae3b000a56163746f7200a56576656e74a4484f4c44ab7472616e736974696f6e739183a26f6ea4484f4c44a6736f75726365aa6f726465722e6f70656ea77461726765747391aa6f726465722e68656c64a576616c7565a468656c64a7656d697474656490a9656d6974436f756e7400'),
	(1748779445882, 6, 'orders', 'order', 'shipping', 'orders/01JWNP1B431FTPX59KQ7HYKPV7', '{"version":1,"activeAt":1748779445853,"machine":{"status":"active","states":["order.shipping"],"visits":[{"at":1748779445819,"step":2}]},"clock":{"at":1748779445392,"lateSteps":0},"timers":[],"tasks":[{"name":"2:ship","id":"orders/01JWNP1BJW57Z2C4DKC0V683RT"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e50314233423656313844374645454a32415a464e46a8736e617073686f7485a6737461747573a6616374697665a576616c7565a87368697070696e67a7636f6e7465787483a5746f74616c03a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a47368697083a66e756d62657202a3737263a473686970a8736e617073686f7482a6737461747573a6616374697665a5696e70757403a86d616368696e65739186a66e756d62657200a673746174657391ae6f726465722e7368697070696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a473686970a57374617465ae6f726465722e7368697070696e67a77375626a656374a473686970a674696d65727390ab696e766f636174696f6e739185a46e616d65a6323a73686970a9737461727465644174cb427972b60ae3b000a56163746f7202a3737263a473686970a569734a6f62c3aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b60ada2000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b60ae3b000a56163746f7200a56576656e74a453484950ab7472616e736974696f6e739183a26f6ea453484950a6736f75726365aa6f726465722e6f70656ea77461726765747391ae6f726465722e7368697070696e67a576616c7565a87368697070696e67a7656d697474656490a9656d6974436f756e7400'),
	(1748779445987, 6, 'orders', 'order', 'recalled', 'orders/01JWNP1B5K8YNCTXK8A1AAPKAQ', '{"version":1,"activeAt":1748779445952,"machine":{"status":"active","states":["order.shipping"],"visits":[{"at":1748779445937,"step":2}]},"clock":{"at":1748779445435,"lateSteps":0},"timers":[],"tasks":[{"name":"2:ship","id":"orders/01JWNP1BNYFV4VEV5VJDQYFBNT"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e503142353430334758574230484d5857325033484ba8736e617073686f7485a6737461747573a6616374697665a576616c7565a87368697070696e67a7636f6e7465787483a5746f74616c04a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a47368697083a66e756d62657202a3737263a473686970a8736e617073686f7482a6737461747573a6616374697665a5696e70757404a86d616368696e65739186a66e756d62657200a673746174657391ae6f726465722e7368697070696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a473686970a57374617465ae6f726465722e7368697070696e67a77375626a656374a473686970a674696d65727390ab696e766f636174696f6e739185a46e616d65a6323a73686970a9737461727465644174cb427972b60aeb1000a56163746f7202a3737263a473686970a569734a6f62c3aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b60ada2000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b60aeb1000a56163746f7200a56576656e74a453484950ab7472616e736974696f6e739183a26f6ea453484950a6736f75726365aa6f726465722e6f70656ea77461726765747391ae6f726465722e7368697070696e67a576616c7565a87368697070696e67a7656d697474656490a9656d6974436f756e7400'),
	(1748779466111, 8, 'albums', 'album', 'daily', 'albums/01JWNP1Z3Y1X2ZX8FNVVVB9NV1', '{"version":0,"timers":[{"name":"snapshot","id":"albums/01JWNP1Z9Y482XHSJ2QG16GJ5G","dueAt":1748865865866,"message":"add","everyMs":86400000}],"activeAt":0}', NULL, '\x'),
	(1748779446088, 6, 'orders', 'order', 'reviewing', 'orders/01JWNP1B8TFNJC2T301E7END14', '{"version":1,"activeAt":1748779446064,"machine":{"status":"active","states":["order.reviewing"],"visits":[{"at":1748779445937,"step":2}]},"clock":{"at":1748779445543,"lateSteps":0},"timers":[]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e503142364d434e51465a5252344a473456434a3948a8736e617073686f7485a6737461747573a6616374697665a576616c7565a9726576696577696e67a7636f6e7465787483a5746f74616c05a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a672657669657783a66e756d62657202a3737263a6726576696577a8736e617073686f7485a6737461747573a6616374697665a576616c7565a46f70656ea7636f6e7465787481a9617070726f7665727391a3616461ac686973746f727956616c756580a86368696c6472656e80a86d616368696e65739286a66e756d62657200a673746174657391af6f726465722e726576696577696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a6726576696577a57374617465af6f726465722e726576696577696e67a77375626a656374a672657669657786a66e756d62657202a673746174657391ab7265766965772e6f70656eab7374617465486173686573b47958724f5449207635526c746e204c504a486758aa656e7472794f726465729100a661667465727390a7696e766f6b657390a674696d65727390ab696e766f636174696f6e7390aa6c6173744e756d62657202a573746570739486a66e756d62657201a26174cb427972b60ae3a000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b60aeb1000a56163746f7200a56576656e74a6524556494557ab7472616e736974696f6e739183a26f6ea6524556494557a6736f75726365aa6f726465722e6f70656ea77461726765747391af6f726465722e726576696577696e67a576616c7565a9726576696577696e6786a66e756d62657203a26174cb427972b60af27000a56163746f7200a56576656e74a7415050524f5645ab7472616e736974696f6e739183a26f6ea7415050524f5645a6736f75726365af6f726465722e726576696577696e67a77461726765747390a576616c7565a9726576696577696e6786a66e756d62657204a26174cb427972b60af27000a56163746f7202a56576656e74a7415050524f5645ab7472616e736974696f6e739183a26f6ea7415050524f5645a6736f75726365ab7265766965772e6f70656ea77461726765747390a576616c7565a46f70656ea7656d697474656490a9656d6974436f756e7400'),
	(1748779449724, 6, 'orders', 'order', 'paying', 'orders/01JWNP1BYFF0MYP8Z7T537QHC5', '{"version":1,"activeAt":1748779449585,"machine":{"status":"active","states":["order.paying"],"visits":[{"at":1748779449430,"step":2}]},"clock":{"at":1748779446231,"lateSteps":0},"timers":[],"tasks":[{"name":"2:charge","id":"orders/01JWNP1F6WADZPTXFMDXBNFSYW","at":1748779446231}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e503142395230544a5a39454637524a43504a304441a8736e617073686f7485a6737461747573a6616374697665a576616c7565a6706179696e67a7636f6e7465787483a5746f74616c06a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a663686172676583a66e756d62657202a3737263a6636861726765a8736e617073686f7482a6737461747573a6616374697665a5696e70757406a86d616368696e65739186a66e756d62657200a673746174657391ac6f726465722e706179696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a6636861726765a57374617465ac6f726465722e706179696e67a77375626a656374a6636861726765a674696d65727390ab696e766f636174696f6e739184a46e616d65a8323a636861726765a9737461727465644174cb427972b60bc56000a56163746f7202a3737263a6636861726765aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b60ae3b000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b60bc56000a56163746f7200a56576656e74a3504159ab7472616e736974696f6e739183a26f6ea3504159a6736f75726365aa6f726465722e6f70656ea77461726765747391ac6f726465722e706179696e67a576616c7565a6706179696e67a7656d697474656490a9656d6974436f756e7400'),
	(1748779466112, 8, 'albums', 'album', 'erased', 'albums/01JWNP1Z324RJFVW0PPH79FCG9', '{"version":1,"activeAt":1748779466051,"timers":[]}', '["private"]', NULL),
	(1748779466221, 8, 'albums', 'album', 'large', 'albums/01JWNP1Z1RF1KF4XVKHGKHPFRA', '{"version":1,"activeAt":1748779466093,"timers":[]}', NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3433636533316534363761313737393837366537333333332f76616c7565732f666136333538663732653461633665363438646233323437222c226279746573223a313130342c22736861323536223a22494165452f5057776b477a6c6c7a437348783633314a79597365652f596d44744b72744267326e6a496e553d222c22666f726d223a2274657874227d'),
	(1748779474647, 9, 'chats', 'support', 'edited', 'chats/01JWNP27HJDYPS4WNPSVNSYW13', '{"version":1,"activeAt":1748779474611,"timers":[]}', '{"messages":[{"id":"imported edited","role":"user","parts":[{"type":"text","text":"imported edited"}]},{"id":"kept","role":"assistant","parts":[{"type":"text","text":"kept"}]},{"id":"removed","role":"assistant","parts":[{"type":"text","text":"removed"}]}],"turns":["c6e035e4-607f-4724-9eff-ab3c20d81bb1"],"open":null,"deadlines":[]}', NULL),
	(1748779475673, 9, 'chats', 'support', 'approval', 'chats/01JWNP27WF4P82HK99ET7ED926', '{"version":1,"activeAt":1748779475582,"timers":[],"tasks":[{"name":"kW8E6mnBc07v9BTBOWKsJN7T85Am0im87k2x2QH5eEU","id":"chats/01JWNP28KY3RFE7ZN8HVDT52QW"}]}', '{"messages":[{"id":"imported approval","role":"user","parts":[{"type":"text","text":"imported approval"}]},{"id":"Refund","role":"user","parts":[{"type":"text","text":"Refund"}]},{"id":"chats/01JWNP27WF4P82HK99ET7ED926","role":"assistant","parts":[{"type":"step-start"},{"type":"tool-refund","toolCallId":"call-1","state":"input-available","input":{"order":7}}]}],"turns":["09c267b8-163a-4836-ad61-0c7b060e1f2a","turn-1"],"open":null,"deadlines":[["call-1",2064139475391]],"approvals":[{"body":{},"user":"ada","contexts":{"messageId":"chats/01JWNP27WF4P82HK99ET7ED926","byTool":[],"offers":[["refund",true]]},"id":"kW8E6mnBc07v9BTBOWKsJN7T85Am0im87k2x2QH5eEU","messageId":"chats/01JWNP27WF4P82HK99ET7ED926","toolCallId":"call-1","request":{"id":"aitxt-mR7HOMIJwlacWLINRpXe8v0I"}}],"contexts":{"messageId":"chats/01JWNP27WF4P82HK99ET7ED926","byTool":[],"offers":[["refund",true]]},"serverTools":["refund"]}', NULL);
INSERT INTO holdfast.event VALUES
	(1, 1748779424227, 9, 'created', 'k', NULL, '\x82a56f7264657201a26174d40231', NULL),
	(2, 1748779424227, 9, 'created', 'k', NULL, '\x82a56f7264657202a26174d40232', NULL),
	(3, 1748779424227, 9, 'created', 'k', NULL, '\x82a56f7264657203a26174d40233', NULL),
	(1, 1748779423640, 2, 'dlq', 'default/01JWNP0N4VF3YZTVWJBTHPCS5T', '{"id":"default/01JWNP0N4VF3YZTVWJBTHPCS5T","lane":"default","type":"order","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779423640}', NULL, NULL),
	(1, 1748779423532, 3, 'completed', 'default/01JWNP0N5156THBTWHE1KCH1N1', '{"id":"default/01JWNP0N5156THBTWHE1KCH1N1","lane":"default","type":"part","state":"completed","attempt":1,"at":1748779423532}', NULL, NULL),
	(1, 1748779423434, 4, 'dlq', 'default/01JWNP0N543TZXAPA80PBN4WH7', '{"id":"default/01JWNP0N543TZXAPA80PBN4WH7","lane":"default","type":"part","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779423434}', NULL, NULL),
	(1, 1748779423621, 7, 'cancelled', 'default/01JWNP0N7H78WXJQBXZ922TPK2', '{"id":"default/01JWNP0N7H78WXJQBXZ922TPK2","lane":"default","type":"join","state":"cancelled","attempt":0,"at":1748779423621}', NULL, NULL),
	(1, 1748779435469, 10, 'created', NULL, '1', NULL, NULL),
	(2, 1748779435487, 10, 'created', NULL, '2', NULL, NULL),
	(3, 1748779435494, 10, 'created', NULL, '3', NULL, NULL),
	(1, 1748779465340, 11, 'uploaded', NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3433636533316534363761313737393837366537333333332f76616c7565732f323264363566303031623563316430656633376563303666222c226279746573223a313130322c22736861323536223a226f532b792f345a74464a6273342f6f556b6a56373672546a4a474d55646764527a6d694d664a30376e45303d222c22666f726d223a2274657874227d', NULL);
INSERT INTO holdfast.event_waiting OVERRIDING SYSTEM VALUE VALUES
	(5, 1748779440158, 10, 'created', NULL, '4', NULL, NULL);
INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE VALUES
	(1, 1748779418494, 1748779418494, 1748779418494, 0, NULL, NULL, NULL, NULL, NULL, 1, 0, 0, 7, 0, 3, false, false, false, 'acts/01JWNP0GVB8VRNH52NB0S932CX', 'acts', 'queued', 'act', NULL, NULL, 'completed', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"in another namespace"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(30, 1748779419522, 1748779419522, 1748779419522, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP0HVYEBMSJ7RET10ZV06S', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(52, 1748779419610, 1748779419610, 1748779419610, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'paused/01JWNP0HYQ5WAJF4BF0J92ZMGM', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(53, 1748779419612, 1748779419612, 1748779419612, 0, NULL, NULL, NULL, NULL, NULL, 2, 1, 0, 7, 0, 3, false, false, false, 'paused/01JWNP0HYV0GXNYNC23RSZST0A', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(55, 1748779419689, 1748779419689, 1748779419689, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNP0J0T2CMQ9J4D5JCY7AFT', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'a', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(22, 1748779418793, 1748779419167, 1748783019167, 1748779419150643, NULL, NULL, NULL, NULL, 1748779419150, 2, 0, 1, 4, 0, 3, true, false, true, 'acts/01JWNP0H57FAAEY11PWR19C0GZ', 'acts', 'retry_wait', 'act', '1748779419150643:first-worker:822fdad41425671a8c0d2c21.3', 'first-worker', NULL, NULL, NULL, '{"kind":"exponential","attempts":4,"baseMs":5000,"capMs":60000,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}', '{"do":"later"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(95, 1748779430358, 1748779430358, 1748779430358, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP0WEG3B3K5HECXPG8ZQFR', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(97, 1748779430384, 1748779430384, 1748779430384, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP0WFE4T4WCP7ZD21FJ3HA', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(31, 1748779419530, 1748779419530, 1748779419530, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP0HW576Y78APS810TGT8F', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, '"plain text"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(32, 1748779419536, 1748779419536, 1748779419536, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP0HWEABCHQSRM6R6HGM63', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, '""', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(33, 1748779419539, 1748779419539, 1748779419539, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP0HWH0G72YVXB01XJ1SMK', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(34, 1748779419542, 1748779419542, 1748779419542, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP0HWM8809P0200RZTQXQN', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(35, 1748779419545, 1748779419545, 1748779419545, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP0HWQ0AR0P5CG2VAMXWA9', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, '\xc70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(36, 1748779419548, 1748779419548, 1748779419548, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP0HWT4B8B141XT2WA0GAD', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(37, 1748779419551, 1748779419551, 1748779419551, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP0HWX379GT9278CSWZ9W4', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, '\xd604007f80ff', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(38, 1748779419554, 1748779419554, 1748779419554, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP0HX1DBMRY5YHFCQZ3KT5', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(39, 1748779419558, 1748779419558, 1748779419558, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP0HX4AAGXRVW4Z38Y46N0', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(40, 1748779419562, 1748779419562, 1748779419562, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP0HX816AEVNYFDHZ6Y6QC', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(41, 1748779419564, 1748779419564, 1748779419564, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP0HXBC1CQXT4N49TEYNQD', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, '"before\u0000after"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(42, 1748779419568, 1748779419568, 1748779419568, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP0HXEDG6GKVNCZXAWX3SS', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, '"half \ud83d a pair"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(43, 1748779419571, 1748779419571, 1748779419571, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP0HXH5H5FRCPQ4CTNDK5D', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(98, 1748779430393, 1748779430393, 1748779430393, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP0WFQCJPWG91B6FFJEG1F', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(104, 1748779430462, 1748779430462, 1748779430462, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP0WHTC3V7NP822XS603G6', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"limited"', NULL, NULL, NULL, 'limited', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(108, 1748779433654, 1748779433654, 1748779433654, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'postponed/01JWNP0ZMY7TF1N6NR4F9RTK8Y', 'postponed', 'queued', 'unhandled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"unhandled"', NULL, NULL, NULL, 'unhandled', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(109, 1748779433730, 1748779434272, 1748783034272, 1748779434134866, NULL, NULL, NULL, NULL, 1748779434134, 5, 0, 0, 1, 0, 3, true, false, true, 'postponed/01JWNP0ZP9D5X7A24PPWM90063', 'postponed', 'scheduled', 'quick', '1748779434134866:first-worker:d31ed47193561fcc9ac00f62.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"snoozed"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(44, 1748779419574, 1748779419574, 1748779419574, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP0HXM980XR4K240VAQW5A', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(45, 1748779419578, 1748779419578, 1748779419578, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP0HXRBTD30N52ZFQBQMDB', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(46, 1748779419581, 1748779419581, 1748779419581, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP0HXV6R7PYGSTS53D511S', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(47, 1748779419588, 1748779419588, 1748779419588, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNP0HXZ6ZTNH84NZFYD0XWK', 'acts-left', 'queued', 'act', NULL, NULL, 'queued', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(48, 1748779419593, 1748779419593, 1748779419593, 0, 32472144000000, 60000, 86400000, NULL, NULL, 2, -5, 0, 3, 0, 2, true, false, false, 'acts-left/01JWNP0HY75THJFHCW0XDAYN76', 'acts-left', 'queued', 'act', NULL, NULL, NULL, 'trace-2', NULL, '{"kind":"fixed","attempts":3,"baseMs":2000,"capMs":2000,"jitter":0}', '{"nested":{"list":[1,"two",null]}}', NULL, '{"do":"work"}', NULL, NULL, NULL, 'tenant', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(49, 1748779419596, 1748779419596, 1748779419596, 0, NULL, NULL, NULL, NULL, NULL, 2, 7, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNP0HYAEAAHDJHSRY24K4DG', 'acts-left', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(50, 1748779419599, 1748779419599, 1748783019599, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNP0HYEDDA1CD743SCR9JAZ', 'later', 'scheduled', 'act', NULL, NULL, 'delayed', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(51, 1748779419602, 1748779419602, 32472144000000, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNP0HYH178M4796F3Q8FS7R', 'later', 'scheduled', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(57, 1748779419706, 1748779419706, 1748779419706, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNP0J1NCMWQBJPS7PK02ZKE', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(58, 1748779419715, 1748779419715, 1748779419715, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNP0J1X5E3G4Q7N5PJ4HZSK', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'c', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(59, 1748779419719, 1748779420962, 1748779419719, 1748779420962793, NULL, NULL, NULL, 1748779450962, 1748779420962, 2, 0, 1, 7, 0, 3, false, false, false, 'lost/01JWNP0J26FGY9YD4G1778S5S6', 'lost', 'running', 'act', '1748779420962793:dead-worker:505e604cc39ff3ac218d9117.0', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779421031,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779420962793}]'),
	(60, 1748779419721, 1748779420962, 1748779419721, 1748779420962793, NULL, NULL, NULL, 1748779450962, 1748779420962, 2, 0, 1, 1, 0, 3, true, false, false, 'lost/01JWNP0J285XCAKYG7J5AF9R8S', 'lost', 'running', 'act', '1748779420962793:dead-worker:505e604cc39ff3ac218d9117.1', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779421037,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779420962793}]'),
	(54, 1748779419670, 1748779421011, 1748779419670, 1748779421011319, NULL, NULL, NULL, 1748779451011, 1748779421011, 2, 0, 1, 7, 0, 3, false, false, false, 'limited/01JWNP0HZXB80JGD6XY49N2FG1', 'limited', 'running', 'act', '1748779421011319:dead-worker:505e604cc39ff3ac218d9117.3', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'a', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779421038,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779421011319}]'),
	(61, 1748779419724, 1748779420962, 1748779419724, 1748779420962793, NULL, NULL, NULL, 1748779450962, 1748779420962, 2, 0, 1, 7, 0, 3, false, true, false, 'lost/01JWNP0J2A50BJ2R6HA1EWCB7S', 'lost', 'running', 'act', '1748779420962793:dead-worker:505e604cc39ff3ac218d9117.2', 'dead-worker', NULL, NULL, NULL, NULL, '{"is":"to be cancelled"}', NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779421037,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779420962793}]'),
	(96, 1748779430370, 1748779430370, 1748779430370, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP0WEV2P8B1WTESEBD31QE', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(99, 1748779430408, 1748779430408, 1748779430408, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP0WG5980Q6TXY4WNSENN6', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(100, 1748779430412, 1748779430412, 1748779430412, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP0WGA3MVNWXVGZ4QQ88EF', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"small"', NULL, NULL, NULL, 'small', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(101, 1748779430421, 1748779430421, 1748779430421, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP0WGK0MW6GZZFZAWXRXDY', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"small"', NULL, NULL, NULL, 'small', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(102, 1748779430434, 1748779430434, 1748779430434, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP0WGTA25XY3MC51A63HJN', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"paused"', NULL, NULL, NULL, 'paused', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(103, 1748779430445, 1748779430445, 1748779430445, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP0WHA45GJNG7P7FBXM7WT', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"limited"', NULL, NULL, NULL, 'limited', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(106, 1748779430527, 1748779431013, 2064139431013, 1748779430706746, NULL, NULL, NULL, NULL, 1748779430706, 4, 0, 0, 7, 0, 3, false, false, true, 'secrets/01JWNP0WK632JYFMSMWBBSBYRX', 'secrets', 'scheduled', 'answer', '1748779430706746:secrets-worker:4fe552d2c49680199b20026d.1', 'secrets-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b31e1db8a39998cbc4487463585685022bfcf7d2ba768c080313a781eaef993ce4abf6c5a6cefd1e90c875347', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["go"]', NULL, NULL, NULL),
	(107, 1748779431096, 1748779431096, 1748779431096, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'secrets/01JWNP0X5PEB7PQB3RVAYF68V1', 'secrets', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b31ec1f68f4cde53fc4d10adb2b0a246b07023435128417d3b7cbc0302849e3620ae89192474587198a2e5f74', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(56, 1748779419698, 1748779421011, 1748779419698, 1748779421011319, NULL, NULL, NULL, 1748779451011, 1748779421011, 2, 0, 1, 7, 0, 3, false, false, false, 'limited/01JWNP0J1DCDPPAQPWAFT36BG6', 'limited', 'running', 'act', '1748779421011319:dead-worker:505e604cc39ff3ac218d9117.4', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779421038,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779421011319}]'),
	(62, 1748779422835, 1748779423676, 2064139423674, 1748779423282754, NULL, NULL, NULL, NULL, 1748779423282, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNP0N39700MFN9PZCE20PD3', 'default', 'scheduled', 'order', '1748779423282754:first-worker:f3e356b69265e9dcb2f9a066.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"waiting"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["paid"]', NULL, NULL, NULL),
	(68, 1748779422890, 1748779422890, 1748779422890, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'held/01JWNP0N58331Z4XG5AKHK462G', 'held', 'queued', 'part', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"paused"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(69, 1748779422947, 1748779422947, 1748779422947, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNP0N5D48NJ8VM00B2MP2TW', 'default', 'waiting', 'join', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNP0N5156THBTWHE1KCH1N1","held/01JWNP0N58331Z4XG5AKHK462G"]}}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(64, 1748779422873, 1748779423676, 2064139423652, 1748779423282754, NULL, NULL, NULL, NULL, 1748779423282, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNP0N4JBW6DQK0ED1XVWGX2', 'default', 'scheduled', 'order', '1748779423282754:first-worker:f3e356b69265e9dcb2f9a066.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"sleeping"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[]', NULL, NULL, NULL),
	(63, 1748779422862, 1748779423676, 2064139423675, 1748779423282754, NULL, NULL, NULL, NULL, 1748779423282, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNP0N3R47XC7KEDP2XWWZ0S', 'default', 'scheduled', 'order', '1748779423282754:first-worker:f3e356b69265e9dcb2f9a066.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"signalled"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["paid"]', NULL, NULL, NULL),
	(71, 1748779423890, 1748779423890, 1748779423890, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNP0P42DA6HR241WQTER38N', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL, NULL, NULL),
	(72, 1748779423923, 1748779423923, 1748779423923, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNP0P4ZD6FE8V04R1P1J84A', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL, NULL, NULL, NULL),
	(73, 1748779423939, 1748779423939, 1748779423939, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNP0P5TETBG3KCMDRV6QRCS', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL, NULL, NULL),
	(74, 1748779423949, 1748779423949, 1748779423949, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNP0P6A72BTMMS9X05B6HSK', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL, NULL, NULL, NULL),
	(75, 1748779423957, 1748779423957, 1748779423957, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNP0P6FE0VSVSB1KCYW1B85', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a3"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL, NULL, NULL),
	(77, 1748779428261, 1748779428261, 1748779428261, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'hooks/01JWNP0T58K9TEWKHB4AYN9XVV', 'hooks', 'queued', 'undo', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hookOf":{"id":"default/01JWNP0SR02ZM9VB3QYPWMZM8Q","hook":"onDead"}}}', NULL, '{"id":"default/01JWNP0SR02ZM9VB3QYPWMZM8Q","type":"booking","input":"enqueued","metadata":null,"failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"throttle","key":"default/01JWNP0SR02ZM9VB3QYPWMZM8Q","forMs":86400000}', NULL, NULL),
	(88, 1748779428934, 1748779428934, 1748779428934, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNP0TTEPVT6ZSDVB5EB5001', 'default', 'waiting', 'segment', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNP0TKP5Y8VRJ6GJQ7A81BJ"}}', NULL, '"never"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(81, 1748779428464, 1748779429023, 2065003429003, 1748779428507056, NULL, NULL, NULL, NULL, 1748779428507, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNP0TKA1REKJ7DPCRS5TFE5', 'default', 'scheduled', 'video', '1748779428507056:default-worker:b2530b468bd5b9f1eac041e9.3', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '["first","slow","last"]', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/default/01JWNP0TTDBS0EE9PX88C7S"]', NULL, NULL, NULL),
	(89, 1748779429704, 1748779429704, 1748779429704, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNP0VQS2MM9PPZ60ATKJ5AC', 'default', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"unique"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"unique","key":"account"}', NULL, NULL),
	(87, 1748779428934, 1748779429114, 2064139429109, 1748779429036637, NULL, NULL, NULL, NULL, 1748779429036, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNP0TTEPVT6ZSDVB5EB5000', 'default', 'scheduled', 'segment', '1748779429036637:default-worker:b529822a7df7c8bebfe31826.0', 'default-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNP0TKP5Y8VRJ6GJQ7A81BJ"}}', NULL, '"slow"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL, NULL, NULL),
	(86, 1748779428815, 1748779428815, 1748779428815, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNP0TTDBS0EE9PX88C7S002', 'default', 'waiting', 'segment', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNP0TKA1REKJ7DPCRS5TFE5"}}', NULL, '"last"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(80, 1748779428449, 1748779428872, 2064139428861, 1748779428507056, NULL, NULL, NULL, NULL, 1748779428507, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNP0TJH2HXWYWPESC5BR501', 'default', 'scheduled', 'reindex', '1748779428507056:default-worker:b2530b468bd5b9f1eac041e9.2', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"started"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', '{"kind":"debounce","key":"busy","waitMs":0,"maxWaitMs":null,"sender":"80269d35"}', NULL, NULL),
	(83, 1748779428483, 1748779428872, 2064139428869, 1748779428507056, NULL, NULL, NULL, NULL, 1748779428507, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNP0TM1DG2BJ5J82SRY8J6V', 'default', 'scheduled', 'answer', '1748779428507056:default-worker:b2530b468bd5b9f1eac041e9.5', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"plain"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL, NULL, NULL),
	(82, 1748779428474, 1748779429081, 2065003429081, 1748779428507056, NULL, NULL, NULL, NULL, 1748779428507, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNP0TKP5Y8VRJ6GJQ7A81BJ', 'default', 'scheduled', 'video', '1748779428507056:default-worker:b2530b468bd5b9f1eac041e9.4', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '["slow","never"]', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/default/01JWNP0TTEPVT6ZSDVB5EB5"]', NULL, NULL, NULL),
	(85, 1748779428815, 1748779429265, 2064139429265, 1748779429170461, NULL, NULL, NULL, NULL, 1748779429170, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNP0TTDBS0EE9PX88C7S001', 'default', 'scheduled', 'segment', '1748779429170461:default-worker:dc7b825232ec581e4fa27735.0', 'default-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNP0TKA1REKJ7DPCRS5TFE5"}}', NULL, '"slow"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL, NULL, NULL),
	(90, 1748779429953, 1748779429953, 1748779429953, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNP0VZ95PF8DBJR98DM0BV6', 'default', 'waiting', 'reindex', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"follow-up"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"debounce","key":"busy","waitMs":0,"maxWaitMs":null,"sender":"80269d35","followUpOf":"default/01JWNP0TJH2HXWYWPESC5BR501"}', NULL, NULL),
	(91, 1748779430014, 1748779430043, 1748783030043, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNP0W2J05GM6NS500KPH6Q6', 'default', 'scheduled', 'reindex', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"final"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"debounce","key":"idle","waitMs":3600000,"maxWaitMs":null,"sender":"80269d35"}', NULL, NULL),
	(92, 1748779430091, 1748779430091, 1748779430091, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNP0W5PEPHNG1XFNDPRKXQ4', 'default', 'queued', 'booking', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', NULL, '"failed"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(93, 1748779430125, 1748779430125, 2064139430125, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNP0W6YBHFABZ4D86QFZMQP', 'default', 'scheduled', 'booking', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', NULL, '"cancelled"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(94, 1748779430342, 1748779430342, 1748779430342, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP0WE2B1VQCF7J9N7H34G4', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(110, 1748779433757, 1748779434691, 1748779433757, 1748779434636266, NULL, NULL, NULL, NULL, 1748779434636, 5, 0, 0, 1, 0, 3, true, false, true, 'postponed/01JWNP0ZRF5N33BYW8ZHC75YZH', 'postponed', 'queued', 'quick', '1748779434636266:first-worker:610e92e69bde59b66e51367d.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"rate limited"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(111, 1748779434736, 1748779434806, 1748783034806, 0, NULL, NULL, NULL, NULL, NULL, 5, 5, 0, 7, 0, 3, false, false, false, 'postponed/01JWNP10QE7G8AZS37BMN1QNV9', 'postponed', 'scheduled', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"updated"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(137, 1748779435222, 1748779439314, 1748779435222, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP116N70XK72WZPGEJ9RFF', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.25', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '25', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(138, 1748779435233, 1748779439314, 1748779435233, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP116WFDCHT06C2A3EYP2N', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.26', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '26', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(139, 1748779435240, 1748779439314, 1748779435240, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP11774APWGZFCVYNKZ9JV', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.27', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '27', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(140, 1748779435245, 1748779439314, 1748779435245, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP117ADY74QDPZ74GP0YBC', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.28', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '28', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(141, 1748779435254, 1748779439314, 1748779435254, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP117NC0M0GEDCQJV8D74R', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.29', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '29', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(142, 1748779435262, 1748779439314, 1748779435262, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP117X9V5H7HG8QQEKZ50F', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.30', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '30', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(143, 1748779435266, 1748779439314, 1748779435266, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP11811VR6Y2R22PE7CGVY', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.31', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '31', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(157, 1748779435391, 1748779438545, 1748779435391, 1748779438545913, NULL, NULL, NULL, 1748780038545, 1748779438545, 5, 0, 1, 7, 0, 3, false, false, true, 'steps/01JWNP11BYBB5Q69QDR7G5G9Z9', 'steps', 'running', 'steps', '1748779438545913:steps-worker:fd9d716783c98c6aa5b8ddaa~b.0', 'steps-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"isSql":true}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 2, NULL, NULL, NULL, NULL),
	(159, 1748779439668, 1748779439668, 1748779439668, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNP15HB5091EE3E4X7R30C5', 'ledger', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"third"', NULL, NULL, NULL, NULL, true, NULL, NULL, 258, NULL, 2599555378, NULL, NULL, NULL, NULL, NULL, NULL),
	(155, 1748779435355, 1748779438614, 1748779435355, 1748779438614253, NULL, NULL, NULL, 1748780038614, 1748779438614, 5, 0, 1, 7, 0, 3, false, false, false, 'ledger/01JWNP11AJF3SNTXPF888SA447', 'ledger', 'running', 'slow', '1748779438614253:ledger-worker:1d4c9194a2e140a17fa61668~b.0', 'ledger-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 2599555378, NULL, NULL, NULL, NULL, NULL, NULL),
	(152, 1748779435322, 1748779438249, 1748779435322, 1748779438249708, NULL, NULL, NULL, 1748780038735, 1748779438249, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNP119S2P1RVMXARA24B9TX', 'batches', 'running', 'batch', '1748779438249708:batches-worker:8a3c54459a9477cc61741176~b.0', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"a"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(153, 1748779435326, 1748779438249, 1748779435326, 1748779438249708, NULL, NULL, NULL, 1748780038735, 1748779438249, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNP119X9EN5B6THSQKSQ9QC', 'batches', 'running', 'batch', '1748779438249708:batches-worker:8a3c54459a9477cc61741176~b.1', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"b"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(154, 1748779435334, 1748779438249, 1748779435334, 1748779438249708, NULL, NULL, NULL, 1748780038735, 1748779438249, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNP11A560XSZQVQDQDPS50W', 'batches', 'running', 'batch', '1748779438249708:batches-worker:8a3c54459a9477cc61741176~b.2', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"c"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(144, 1748779435280, 1748779439314, 1748779435280, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP118DB1Q3WMDKHH5P614X', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.32', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '32', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(145, 1748779435282, 1748779439314, 1748779435282, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP118H3YAG2X0PM04GZDCJ', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.33', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '33', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(146, 1748779435289, 1748779439314, 1748779435289, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP118RFPPZBKHG08WRJQTW', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.34', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '34', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(147, 1748779435292, 1748779439314, 1748779435292, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP118VCZFKBK4MX5XJKPW5', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.35', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '35', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(148, 1748779435299, 1748779439314, 1748779435299, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP118YAEQAA0RJB1EM5860', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.36', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '36', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(149, 1748779435308, 1748779439314, 1748779435308, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP119A9PRPCBSA677TVFGY', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.37', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '37', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(150, 1748779435314, 1748779439314, 1748779435314, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP119HCN52VRERV4FBTDT0', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.38', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '38', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(151, 1748779435316, 1748779439314, 1748779435316, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP119KFNH4H8KTMYZVEMMC', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.39', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '39', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(156, 1748779435375, 1748779435375, 1748779435375, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNP11B952NAPMVRK58A75BS', 'ledger', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"second"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 2599555378, NULL, NULL, NULL, NULL, NULL, NULL),
	(158, 1748779438735, 1748779438735, 1748779438735, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNP14KW72KT3W5VA4VE9WAX', 'idle', 'queued', 'quick', NULL, NULL, 'VuNRI6nUY2x4_P52RWyEsjt0soIscH-UKpobgYiNbTM:1TXz0KdFGkSMq6QkoeOwC5:1', NULL, NULL, NULL, NULL, NULL, '"from a step"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(116, 1748779435054, 1748779439314, 1748779435054, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP111D656KJK986Q2BSAEG', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.4', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '4', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(117, 1748779435058, 1748779439314, 1748779435058, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP111H3AFJZWWR450EWDD8', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.5', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '5', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE VALUES
	(118, 1748779435067, 1748779439314, 1748779435067, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP111T5C1H1CY141CVM5D5', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.6', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '6', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(119, 1748779435070, 1748779439314, 1748779435070, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP111W2AV14DNNYS0TDY1X', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.7', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '7', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(120, 1748779435077, 1748779439314, 1748779435077, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP1124CNA7DWTZN3B6M6VZ', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.8', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '8', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(121, 1748779435085, 1748779439314, 1748779435085, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP112C54Y85XQH7EF3BFTW', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.9', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '9', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(122, 1748779435091, 1748779439314, 1748779435091, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP112J5BQTRJSPGP0Z9A96', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.10', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '10', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(123, 1748779435102, 1748779439314, 1748779435102, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP112X3HCRN21CYX8STEQX', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.11', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '11', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(124, 1748779435110, 1748779439314, 1748779435110, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP113582SVEX2M3618W127', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.12', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '12', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(125, 1748779435112, 1748779439314, 1748779435112, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP11377TVWJ03QXJPYN5KD', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.13', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '13', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(126, 1748779435122, 1748779439314, 1748779435122, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP113JDB5WDGSADQSA0WZG', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.14', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '14', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(127, 1748779435126, 1748779439314, 1748779435126, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP113N3QYST5V3A4YVHW9V', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.15', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '15', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(128, 1748779435139, 1748779439314, 1748779435139, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP114165ZVDB2TH6RYKMGG', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.16', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '16', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(129, 1748779435154, 1748779439314, 1748779435154, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP114HE8JMSSHN7CWKD70R', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.17', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '17', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(130, 1748779435156, 1748779439314, 1748779435156, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP114M26BVH1K6VB4VQ32Y', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.18', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '18', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(131, 1748779435166, 1748779439314, 1748779435166, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP114X1RB6ZV8P1R90ZDV3', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.19', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '19', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(132, 1748779435172, 1748779439314, 1748779435172, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP11536E3SFG451DS16A09', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.20', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '20', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(133, 1748779435183, 1748779439314, 1748779435183, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP115E5NPTQGP8J67FPZ2B', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.21', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '21', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(134, 1748779435193, 1748779439314, 1748779435193, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP115Q0GQ2SSV0KZP900GN', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.22', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '22', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(135, 1748779435206, 1748779439314, 1748779435206, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP116529W0D6FETNQSZG2S', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.23', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '23', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(136, 1748779435218, 1748779439314, 1748779435218, 1748779439314227, NULL, NULL, NULL, 1748780039314, 1748779439314, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP116HE150KKRE0R8M60AT', 'bulk', 'running', 'slow', '1748779439314227:bulk-worker:c819e1cb59d55558255301e1~b.24', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '24', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(160, 1748779439695, 1748779439695, 1748779439695, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNP15HYE11W8G1N4YT82VPS', 'idle', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"from a transaction"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(161, 1748779439717, 1748779439717, 1748779439717, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNP15K5T4VYS46TMBFCKAQM', 'idle', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"from SQL"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(163, 1748779443421, 1748779444008, 1748783044008, 1748779443877358, NULL, NULL, NULL, NULL, 1748779443877, 6, 0, 1, 7, 0, 3, false, false, true, 'transfers/01JWNP194H42BXJM3KA18F0W7E', 'transfers', 'retry_wait', 'transfer', '1748779443877358:first-worker:f7d7a345096ddbb151edf9e9.0', 'first-worker', NULL, NULL, NULL, '{"kind":"exponential","attempts":7,"baseMs":2000,"capMs":900000,"jitter":0.2}', NULL, '{"code":"HANDLER_ERROR","message":"retry after 1h","name":"RetryAfter","retryAfterMs":3600000}', '"retrying 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'retrying', NULL),
	(164, 1748779443527, 1748779444159, 2064139444148, 1748779443877358, NULL, NULL, NULL, NULL, 1748779443877, 6, 0, 0, 7, 0, 3, false, false, true, 'transfers/01JWNP198E22Z95Z269DEBY7BZ', 'transfers', 'scheduled', 'transfer', '1748779443877358:first-worker:f7d7a345096ddbb151edf9e9.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"suspended 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL, 'suspended', NULL),
	(167, 1748779444271, 1748779444271, 1748779444271, 0, NULL, NULL, NULL, NULL, NULL, 6, 2, 0, 7, 0, 3, false, false, false, 'transfers/01JWNP1A119JE7EB8JNDR4KRG1', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"running 2"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'running', NULL),
	(168, 1748779444291, 1748779444291, 1748779444291, 0, NULL, NULL, NULL, NULL, NULL, 6, 3, 0, 7, 0, 3, false, false, false, 'transfers/01JWNP1A1X3NFCZBSRZ5W408Y7', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"running 3"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'running', NULL),
	(169, 1748779444314, 1748779444314, 1748779444314, 0, NULL, NULL, NULL, NULL, NULL, 6, 2, 0, 7, 0, 3, false, false, false, 'transfers/01JWNP1A2K3HMK7Y3QQH0GZ1RC', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"retrying 2"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'retrying', NULL),
	(170, 1748779444326, 1748779444326, 1748779444326, 0, NULL, NULL, NULL, NULL, NULL, 6, 3, 0, 7, 0, 3, false, false, false, 'transfers/01JWNP1A316G77T4FTK2JPRNQ6', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"retrying 3"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'retrying', NULL),
	(171, 1748779444337, 1748779444337, 1748779444337, 0, NULL, NULL, NULL, NULL, NULL, 6, 2, 0, 7, 0, 3, false, false, false, 'transfers/01JWNP1A3E80CVMKFNGM6BGPR5', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"suspended 2"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'suspended', NULL),
	(172, 1748779444351, 1748779444351, 1748779444351, 0, NULL, NULL, NULL, NULL, NULL, 6, 3, 0, 7, 0, 3, false, false, false, 'transfers/01JWNP1A3WFDJDJFTWPGJMZ0W9', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"suspended 3"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'suspended', NULL),
	(210, 1748779446022, 1748779446022, 1748779446022, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'shipments/01JWNP1BPYN7G6HHD5CFBQS000', 'shipments', 'queued', 'ship', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"orders/01JWNP1BJW57Z2C4DKC0V683RT"}}', NULL, '3', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(185, 1748779444968, 1748779444968, 2064139444946, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'accounts/01JWNP1APG9ZD9KDWY9HRRP3GF', 'accounts', 'scheduled', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"deposit","version":2,"timer":{"name":"fee","id":"accounts/01JWNP1APG9ZD9KDWY9HRRP3GF"}}}}', NULL, '16', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(189, 1748779445281, 1748779445281, 1748779445281, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'accounts/01JWNP1B098QZT18YHF4D0QX5Y', 'accounts', 'waiting', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"payer","message":"deposit","version":2}}}', NULL, '5', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account/payer', NULL),
	(209, 1748779445990, 1748779446192, 2065003446192, 1748779446014235, NULL, NULL, NULL, NULL, 1748779446014, 6, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNP1BNYFV4VEV5VJDQYFBNT', 'orders', 'scheduled', 'order', '1748779446014235:first-worker:713011c4592509377d11d885.0', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"recalled","message":"xstate.result","version":1,"task":{"name":"2:ship","id":"orders/01JWNP1BNYFV4VEV5VJDQYFBNT"}}}}', NULL, '{"src":"ship"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/shipments/01JWNP1BTYWEW6EEDMVHZQH"]', NULL, NULL, NULL),
	(182, 1748779444730, 1748779444730, 1748786644726, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'accounts/01JWNP1AFJ4RD6MJBDPHEXYAH3', 'accounts', 'scheduled', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"deposit","version":2,"timer":{"name":"interest","id":"accounts/01JWNP1AFJ4RD6MJBDPHEXYAH3"}}}}', NULL, '2', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(187, 1748779445119, 1748779445119, 1748865845105, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'sessions/01JWNP1AVE81EGYQRE5QTGYC9F', 'sessions', 'scheduled', 'session', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"abandoned","message":"$idle","version":1,"timer":{"name":"$idle","id":"sessions/01JWNP1AVE81EGYQRE5QTGYC9F"}}}}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(206, 1748779445885, 1748779445885, 1748783045570, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'orders/01JWNP1BJV3NJ7YBZTTBYFSJ91', 'orders', 'scheduled', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"xstate.timer","version":1,"timer":{"name":"1:xstate.after.3600000.order.open","id":"orders/01JWNP1BJV3NJ7YBZTTBYFSJ91"}}}}', NULL, '"1:xstate.after.3600000.order.open"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(207, 1748779445885, 1748779445885, 2064139445349, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'orders/01JWNP1BJW57Z2C4DKC0V683RS', 'orders', 'scheduled', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"held","message":"xstate.timer","version":1,"timer":{"name":"2:xstate.after.315360000000.order.held","id":"orders/01JWNP1BJW57Z2C4DKC0V683RS"}}}}', NULL, '"2:xstate.after.315360000000.order.held"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(208, 1748779445885, 1748779446128, 2065003446121, 1748779445903257, NULL, NULL, NULL, NULL, 1748779445903, 6, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNP1BJW57Z2C4DKC0V683RT', 'orders', 'scheduled', 'order', '1748779445903257:first-worker:f7d796a6595db201710b45ba.1', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"shipping","message":"xstate.result","version":1,"task":{"name":"2:ship","id":"orders/01JWNP1BJW57Z2C4DKC0V683RT"}}}}', NULL, '{"src":"ship"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/shipments/01JWNP1BPYN7G6HHD5CFBQS"]', NULL, NULL, NULL),
	(211, 1748779446152, 1748779446152, 1748779446152, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'shipments/01JWNP1BTYWEW6EEDMVHZQH000', 'shipments', 'queued', 'ship', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"orders/01JWNP1BNYFV4VEV5VJDQYFBNT"}}', NULL, '4', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(215, 1748779449928, 1748779449934, 1748779449928, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'orders/01JWNP1FHY88D7WSKRS32XCBJM', 'orders', 'queued', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"APPROVE","version":1}}}', NULL, '{"by":"bob"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'order/reviewing', NULL),
	(184, 1748779444917, 1748779444917, 2064139444904, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'accounts/01JWNP1AN56RY4QT4TSANB0SD9', 'accounts', 'scheduled', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"deposit","version":2,"timer":{"name":"bonus","id":"accounts/01JWNP1AN56RY4QT4TSANB0SD9"}}}}', NULL, '8', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(201, 1748779445775, 1748779445775, 1748783045311, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'orders/01JWNP1BET4C13TGFDANFCK65F', 'orders', 'scheduled', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"expiring","message":"xstate.timer","version":1,"timer":{"name":"1:xstate.after.3600000.order.open","id":"orders/01JWNP1BET4C13TGFDANFCK65F"}}}}', NULL, '"1:xstate.after.3600000.order.open"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(220, 1748779454274, 1748779454622, 2064139454622, 1748779454313018, NULL, NULL, NULL, NULL, 1748779454313, 7, 0, 0, 7, 0, 3, false, false, true, 'agents/01JWNP1KT12H3BT5Z4EQSG6Y3H', 'agents', 'scheduled', 'agent', '1748779454313018:first-worker:b021a42aec92adf73dd2fc46.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"refund"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~approval/q5JamkIPbiOv9mOR6ajjBbRv1yYKtJMlke7fV4mwACo"]', NULL, NULL, NULL),
	(166, 1748779444240, 1748779449245, 1748779444240, 1748779449245309, NULL, NULL, NULL, 1748780049637, 1748779449245, 6, 0, 1, 7, 0, 3, false, false, false, 'transfers/01JWNP1A0D4NHQP9V1DP9SEB45', 'transfers', 'running', 'transfer', '1748779449245309:killed:673a4752c902064f6356219f.0', 'killed', NULL, NULL, NULL, NULL, NULL, NULL, '"running 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'running', NULL),
	(188, 1748779445221, 1748779449245, 1748779445221, 1748779449245309, NULL, NULL, NULL, 1748780049637, 1748779449245, 6, 0, 1, 7, 0, 3, false, false, true, 'accounts/01JWNP1AYPEBNWMX133ZYPMYWG', 'accounts', 'running', 'account', '1748779449245309:killed:673a4752c902064f6356219f.1', 'killed', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"payer","message":"pay","version":2}}}', NULL, '{"to":"payee","amount":30}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account/payer', NULL),
	(213, 1748779449739, 1748779449765, 1748779449739, 1748779449765683, NULL, NULL, NULL, 1748780049765, 1748779449765, 6, 0, 1, 7, 0, 3, false, false, false, 'orders/01JWNP1F6WADZPTXFMDXBNFSYW', 'orders', 'running', 'order', '1748779449765683:killed:7a72fc4c0a97272886d7cae7.0', 'killed', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"xstate.result","version":1,"task":{"name":"2:charge","id":"orders/01JWNP1F6WADZPTXFMDXBNFSYW"}}}}', NULL, '{"src":"charge"}', NULL, '{"promiseStartedAt":1748779449819}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(214, 1748779449901, 1748779449906, 1748779449901, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'accounts/01JWNP1FGS5AJJWJDNH2K8G7P2', 'accounts', 'queued', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"closed","message":"$delete","version":2}}}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account/closed', NULL),
	(216, 1748779450400, 1748779450400, 1748779450400, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'transfers/01JWNP1G0FBM473PQ9CTW5D6SP', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"committed 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'committed', NULL),
	(217, 1748779453213, 1748779453792, 2064139453810, 1748779453467792, NULL, NULL, NULL, NULL, 1748779453467, 7, 0, 0, 7, 0, 3, false, false, true, 'renders/01JWNP1JRJ7CRSWGMWCFEB2ETV', 'renders', 'scheduled', 'render', '1748779453467792:first-worker:4afc810ed0edd1eff18eb8ea.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~callback/render/01JWNP1JRJ7CRSWGMWCFEB2ETV"]', NULL, NULL, NULL),
	(218, 1748779453849, 1748779454026, 2064139454026, 1748779453905612, NULL, NULL, NULL, NULL, 1748779453905, 7, 0, 0, 7, 0, 3, false, false, true, 'checkouts/01JWNP1KCK5A0F2E7E9C0KVF3B', 'checkouts', 'scheduled', 'checkout', '1748779453905612:first-worker:11334116b3c5860d808d97c8.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL, NULL, NULL),
	(223, 1748779454709, 1748779458341, 1748779454709, 1748779458341369, NULL, NULL, NULL, 1748780058341, 1748779458341, 7, 0, 1, 3, 0, 3, true, false, true, 'long-exports/01JWNP1M730S812BJAJG373CKZ', 'long-exports', 'running', 'export', '1748779458341369:long-exports-worker:e5367f28a1417e8323009c33.0', 'long-exports-worker', NULL, NULL, NULL, '{"kind":"onCrash","attempts":3,"baseMs":0,"capMs":0,"jitter":0}', NULL, NULL, '12', NULL, '{"lines":12,"run":1}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(222, 1748779454684, 1748779458085, 1748779454684, 1748779458085113, NULL, NULL, NULL, 1748780058456, 1748779458085, 7, 0, 1, 3, 0, 3, true, false, false, 'short-exports/01JWNP1M6CE6PC98ZDYQ0GDJJQ', 'short-exports', 'running', 'export', '1748779458085113:short-exports-worker:b39e88a83e85c0e3cfbca066.0', 'short-exports-worker', NULL, NULL, NULL, '{"kind":"onCrash","attempts":3,"baseMs":0,"capMs":0,"jitter":0}', NULL, NULL, '2', NULL, '{"lines":2,"run":1}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779458120,\"level\":\"info\",\"attempt\":1,\"msg\":\"run 1\",\"fields\":{\"line\":1}}", "number": 1, "lease_epoch": 1748779458085113}, {"line": "{\"at\":1748779458127,\"level\":\"info\",\"attempt\":1,\"msg\":\"run 1\",\"fields\":{\"line\":2}}", "number": 2, "lease_epoch": 1748779458085113}]'),
	(219, 1748779454096, 1748779454236, 2064139454236, 1748779454156812, NULL, NULL, NULL, NULL, 1748779454156, 7, 0, 0, 7, 0, 3, false, false, true, 'checkouts/01JWNP1KMC20QVXE2PPH0S6JQZ', 'checkouts', 'scheduled', 'checkout', '1748779454156812:first-worker:01ea3ead969ff26475b7125f.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL, NULL, NULL),
	(221, 1748779454657, 1748779458517, 1748779454657, 1748779458517011, NULL, NULL, NULL, 1748780058517, 1748779458517, 7, 0, 1, 7, 0, 3, false, false, true, 'agents/01JWNP1M5ZE60EH6FF5CWS5N7R', 'agents', 'running', 'agent', '1748779458517011:agents-worker:4cef1b51706212a13a78e52e.0', 'agents-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"lookup"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(224, 1748779459035, 1748779459035, 1748779459035, 0, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, 3, 0, 3, true, false, false, 'failures/01JWNP1RESE9NABNW27RKDYP0J', 'failures', 'queued', 'fail', NULL, NULL, NULL, NULL, NULL, '{"kind":"onCrash","attempts":3,"baseMs":0,"capMs":0,"jitter":0}', NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(225, 1748779459039, 1748779459039, 1748779459039, 0, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, 1, 0, 3, true, false, false, 'timeouts/01JWNP1REXFNF4FXVKTCVZE8ES', 'timeouts', 'queued', 'hang', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"overrides":["timeout"]}}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(226, 1748779459051, 1748779459051, 1748779459051, 0, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, 1, 0, 3, true, false, false, 'timeouts/01JWNP1RF9E2WKC2DKVW3VVPW2', 'timeouts', 'queued', 'hang', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(228, 1748779462899, 1748779463840, 2064139463832, 1748779463333852, NULL, NULL, NULL, NULL, 1748779463333, 8, 0, 0, 7, 0, 3, false, false, true, 'plain/01JWNP1W5KAFP35805J7HJ1J1P', 'plain', 'scheduled', 'edit', '1748779463333852:first-worker:8bb7729fbd2ff614edbb6b95.1', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"label":"plain edit"}}', NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3433636533316534363761313737393837366537333333332f76616c7565732f303934663335333632343537383564326230623637333138222c226279746573223a313130322c22736861323536223a224657626377775474647472396f335751563342637273706b38364a74394f577566334b6c633171466b79673d222c22666f726d223a2274657874227d', NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3433636533316534363761313737393837366537333333332f76616c7565732f336137646464336538666531363439303735386161626661222c226279746573223a313130322c22736861323536223a22504a66752f62767867664e4d73545469776d4f434a66773071503135462f4b2f332f2f537870525948326f3d222c22666f726d223a2274657874227d', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["go"]', NULL, NULL, NULL),
	(236, 1748779465490, 1748779465490, 1748779465490, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNP1YQQD5898A9Z3DV4MP4R', 'ledger', 'waiting', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"holdsSequence":true}}', NULL, '"blocked"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account', NULL),
	(230, 1748779464017, 1748779464017, 1748779464017, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'plain/01JWNP1X9K539RAMW86M0VQ9PX', 'plain', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3433636533316534363761313737393837366537333333332f76616c7565732f316138643239353663626465313934323132333564663337222c226279746573223a313130322c22736861323536223a2276494b4258416b6e536e766e51514d745071626b687063762f33594437483172386d674a634969563856733d222c22666f726d223a2274657874227d', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(232, 1748779464158, 1748779464945, 2064139464940, 1748779464401958, NULL, NULL, NULL, NULL, 1748779464401, 8, 0, 0, 7, 0, 3, false, false, true, 'encrypted/01JWNP1XDGEQG45C9B603NRQP6', 'encrypted', 'scheduled', 'edit', '1748779464401958:first-worker:8c73c815fe9bb048406fa803.1', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"label":"encrypted edit"}}', NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3433636533316534363761313737393837366537333333332f76616c7565732f646431356634636536623834323030613538386630333933222c226279746573223a313130322c22736861323536223a224f454a37542f74352f666f744553304f433764516536673230726b666868346e4136316f464a72357065413d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3433636533316534363761313737393837366537333333332f76616c7565732f666633336138656363613732313563383365383339376162222c226279746573223a313130322c22736861323536223a2257526b4f4575495a545161336e5053565046556a52767a31595538576d7354656858333071752b48414c343d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["go"]', NULL, NULL, NULL),
	(234, 1748779465218, 1748779465218, 1748779465218, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'encrypted/01JWNP1YE62RFD98VW4TEEFCAJ', 'encrypted', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3433636533316534363761313737393837366537333333332f76616c7565732f626239616639306231333764376164316436336338663239222c226279746573223a313130322c22736861323536223a222f474a5969796c5165704e324371675754336a43565268593449684242382f6477566a71647857497035343d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(243, 1748779466710, 1748779466735, 1748779466710, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'albums/01JWNP1ZVJTR1WHHQABRPW5000', 'albums', 'queued', 'album', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"asked","message":"add","version":1},"invokedBy":"questions/01JWNP1ZNE65J9WKN9KT32NWNR"}}', NULL, '"gift"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'album/asked', NULL),
	(240, 1748779466116, 1748779466116, 1748865865866, 0, NULL, NULL, NULL, NULL, NULL, 8, 2147483647, 0, 10000, 0, 10000, true, false, false, 'albums/01JWNP1Z9Y482XHSJ2QG16GJ5G', 'albums', 'scheduled', 'album', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"daily","message":"add","version":1,"timer":{"name":"snapshot","id":"albums/01JWNP1Z9Y482XHSJ2QG16GJ5G"}}}}', NULL, '"tick"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(242, 1748779466415, 1748779466792, 2065003466792, 1748779466472183, NULL, NULL, NULL, NULL, 1748779466472, 8, 0, 0, 7, 0, 3, false, false, true, 'questions/01JWNP1ZNE65J9WKN9KT32NWNR', 'questions', 'scheduled', 'ask', '1748779466472183:first-worker:9665069e9e4b4fbcadfb92ee.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"gift"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/albums/01JWNP1ZVJTR1WHHQABRPW5"]', NULL, NULL, NULL),
	(241, 1748779466358, 1748779466373, 1748779466358, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'albums/01JWNP1ZJT4E31CN1E8FQP9W5A', 'albums', 'queued', 'album', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"erased","message":"$erase","version":9007199254740991}}}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'album/erased', NULL),
	(251, 1748779473201, 1748779473704, 2064139473596, 1748779473561867, NULL, NULL, NULL, NULL, 1748779473561, 9, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNP269C2XJCDZ54MHHNYFE4', 'orders', 'scheduled', 'order', '1748779473561867:first-worker:6d993dc1c650e1138835365b.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"unsent"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~event/paid/unsent"]', NULL, NULL, NULL),
	(245, 1748779471822, 1748779472650, 1748865875421, 1748779472494582, NULL, NULL, NULL, NULL, 1748779472494, 9, 0, 0, 7, 0, 3, false, false, true, 'calls/01JWNP24XB9WQ5JRRQT61HS4N1', 'calls', 'scheduled', 'call', '1748779472494582:first-worker:19e9f00cb8197afd7937188e.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(246, 1748779471843, 1748779472732, 1748865875408, 1748779472677853, NULL, NULL, NULL, NULL, 1748779472677, 9, 0, 0, 7, 0, 3, false, false, true, 'calls/01JWNP24YWDM28ZK651P5ZANGK', 'calls', 'scheduled', 'call', '1748779472677853:first-worker:4a27bac13b272ebb3bea6f0c.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"second"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(254, 1748779474407, 1748779474407, 1748779474407, 0, NULL, NULL, NULL, NULL, NULL, 9, 0, 0, 7, 0, 3, false, false, true, 'shipments/01JWNP2703JG4D4020C2C31J5E', 'shipments', 'queued', 'shipment', NULL, NULL, NULL, NULL, 'shipments/01JWNP26VK4MEW3294XSC8GBH7', NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL, NULL, NULL),
	(250, 1748779473186, 1748779473539, 2064139473474, 1748779473391020, NULL, NULL, NULL, NULL, 1748779473391, 9, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNP2690BG39B9TBPWBX0QJD', 'orders', 'scheduled', 'order', '1748779473391020:first-worker:afa65f72dabb8a3c406a3b69.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"unsent"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~event/paid/unsent"]', NULL, NULL, NULL),
	(252, 1748779473502, 1748779473671, 1748779473502, 0, NULL, NULL, NULL, NULL, NULL, 9, 0, 0, 7, 0, 3, false, false, false, 'holdfast.events/01JWNP26J13P4J3N2V9WHEXKX5', 'holdfast.events', 'waiting', '$event-waits', NULL, NULL, '~waits/paid/unsent', NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(259, 1748779475675, 1748779475800, 2064139475800, 1748779475704424, NULL, NULL, NULL, NULL, 1748779475704, 9, 0, 0, 7, 0, 3, false, false, true, 'chats/01JWNP28KY3RFE7ZN8HVDT52QW', 'chats', 'scheduled', 'support', '1748779475704424:first-worker:bbcc9849402605790adf8cac.0', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"approval","message":"approval","version":1,"task":{"name":"kW8E6mnBc07v9BTBOWKsJN7T85Am0im87k2x2QH5eEU","id":"chats/01JWNP28KY3RFE7ZN8HVDT52QW"}},"label":"Approval request for refund"}}', NULL, '{"id":"kW8E6mnBc07v9BTBOWKsJN7T85Am0im87k2x2QH5eEU","toolName":"refund","toolCallId":"call-1","input":{"order":7},"user":"ada","timeoutMs":315360000000}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~approval/kW8E6mnBc07v9BTBOWKsJN7T85Am0im87k2x2QH5eEU"]', NULL, NULL, NULL),
	(260, 1748779475870, 1748779475885, 1748779475870, 0, NULL, NULL, NULL, NULL, NULL, 9, 0, 0, 10000, 0, 3, true, false, false, 'chats/01JWNP28WH29XT98K9H8VXCK1D', 'chats', 'queued', 'support', NULL, NULL, '["support/edited","write:712f97e2-4380-43d9-a8fe-c2f37ebaea81"]', NULL, NULL, '{"kind":"fixed","attempts":10000,"baseMs":2000,"capMs":2000,"jitter":0}', '{"$holdfast":{"entity":{"key":"edited","message":"write","version":1}}}', NULL, '{"turn":"712f97e2-4380-43d9-a8fe-c2f37ebaea81","remove":["removed"],"append":[{"id":"pending","role":"assistant","parts":[{"type":"text","text":"pending"}]}]}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'support/edited', NULL);
INSERT INTO holdfast.job_chunk VALUES
	(83, 2, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a32327d0a22706c61696e220a2167614a68644e51434d413d3d'),
	(83, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a32322c22736861706573223a5b226c4659447150222c22506130516d44225d2c22726573756d654174223a7b22636865636b706f696e74223a312c2270656e64696e67223a5b22676f225d2c22736b6970706564223a5b5d7d2c2276616c7565436f756e74223a327d'),
	(106, 2, false, '\xc10201026b31d3bd9a3fefa7fcfc7f2be039fe460c62c0559318c20dc3decde63b004b6d4e18a80fa680972cb1411f737d2d32f71a3bf4e4798881077708a8c760a2950ac96795aaad09bdd4d8a7d90c6c51ad5184fb0256817976fdeb'),
	(106, 3, false, '\xc10201026b31fd0bd2a1b11f29333056ecc7ebd602426060f1f0b42d215f35c39e440e5376cc52638d2066bf5de73c591baae03abb802abf07a6ca8c224e94f2e9e0c5f745104c3c7e326c80af954742c4d56ea67ab7b525fa8c8a7036cc5b671bab0f77f8fcd6b1e74cfdeb73ae8fc9e3ababa11b116a3638f50020e6975eb909b545f9dc9c43d202dced9297b000b6fd50385bd1ade4dcd0421cce8cd81f6f1f0293adc0e9'),
	(220, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3136372c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b226d6f64656c3a30646439653062313539225d7d0a7b2274797065223a2273746172742d73746570227d0a7b2274797065223a22746f6f6c2d696e7075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22746f6f6c4e616d65223a22726566756e64222c22696e707574223a7b226f72646572223a377d7d0a7b2274797065223a2266696e6973682d73746570222c2266696e697368526561736f6e223a22746f6f6c2d63616c6c73227d'),
	(220, 4, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330342c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b22746f6f6c3a726566756e643a63616c6c2d313a72657175657374225d7d0a7b2274797065223a22746f6f6c2d617070726f76616c2d72657175657374222c22617070726f76616c4964223a2271354a616d6b495062694f76396d4f5236616a6a426252763179594b744a4d6c6b65376656346d7741436f222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22616c6f6e6773696465223a5b2263616c6c2d31225d7d'),
	(220, 5, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330342c22737465707346726f6d223a302c22736861706573223a5b5d2c22726573756d654174223a7b22636865636b706f696e74223a322c2270656e64696e67223a5b22746f6f6c3a726566756e643a63616c6c2d313a617070726f76616c225d2c22736b6970706564223a5b5d7d2c2276616c7565436f756e74223a307d'),
	(221, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3136372c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b226d6f64656c3a66353064383364343661225d7d0a7b2274797065223a2273746172742d73746570227d0a7b2274797065223a22746f6f6c2d696e7075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22746f6f6c4e616d65223a226c6f6f6b7570222c22696e707574223a7b226f72646572223a377d7d0a7b2274797065223a2266696e6973682d73746570222c2266696e697368526561736f6e223a22746f6f6c2d63616c6c73227d'),
	(221, 4, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3234322c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b22746f6f6c3a6c6f6f6b75703a63616c6c2d31225d7d0a7b2274797065223a22746f6f6c2d6f75747075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c226f7574707574223a226c6f6f6b75702037227d'),
	(221, 7, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3334352c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b226d6f64656c3a33373036396638363266225d7d0a7b2274797065223a2273746172742d73746570227d0a7b2274797065223a22746578742d7374617274222c226964223a2230227d0a7b2274797065223a22746578742d64656c7461222c226964223a2230222c2264656c7461223a22526573756c743a20227d'),
	(228, 1, false, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3433636533316534363761313737393837366537333333332f76616c7565732f333664386633356237323232386565373738653735343534222c226279746573223a313133342c22736861323536223a224b46755242474658313138474f6d366e666f68766d2f662f64352b61434d4c337a7356366b332b39676d553d222c22666f726d223a2274657874227d'),
	(228, 2, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a313130332c22736861706573223a5b2239356d55397a225d2c22726573756d654174223a7b22636865636b706f696e74223a312c2270656e64696e67223a5b22676f225d2c22736b6970706564223a5b5d7d2c2276616c7565436f756e74223a317d'),
	(232, 1, false, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3433636533316534363761313737393837366537333333332f76616c7565732f333731336537666630613235646335363864666231306532222c226279746573223a313133342c22736861323536223a2242324a566c32325344704a315935684a7559454848714b534b55536247536b65424f52514d4f45584e61673d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d'),
	(232, 2, false, '\xc10201026b31549c722241f21f5cdcf1b71617fbdba91a6cc3272a0a09d59f283528a6449433881cffffb770fcc66db571371f0784e19f192988d7f8b7eac9a92c8ee1d8d7a7b42e0545449ed3c9dd21b2b50a7f3ddb310bb3ea66f98abb3383acb6c19a7e5150071335481493ca72192a8207ece3cf0595c323d5b6563c53497644bcaacd8d9a05786d3dab9c8911f694f00b22e590d277b7c0f6c23f17f5'),
	(258, 2, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3132312c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b227e636861742d70726576696577225d7d0a7b227e636861742d70726576696577223a7b2274797065223a2272756e2d7374617274227d7d0a7b227e636861742d70726576696577223a7b2274797065223a227374617274222c226d6573736167654964223a2263686174732f30314a574e503237574634503832484b39394554374544393236227d7d'),
	(258, 4, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3239332c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b227e636861742d70726576696577225d7d0a7b227e636861742d70726576696577223a7b2274797065223a2273746172742d73746570227d7d0a7b227e636861742d70726576696577223a7b2274797065223a22746f6f6c2d696e7075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22746f6f6c4e616d65223a22726566756e64222c22696e707574223a7b226f72646572223a377d2c226973536572766572546f6f6c223a747275657d7d'),
	(258, 8, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3731302c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b227e636861742d70726576696577225d7d0a7b227e636861742d70726576696577223a7b2274797065223a227365727665722d72657175657374222c22746f6f6c43616c6c4964223a2263616c6c2d31222c227472616e7369656e74223a747275657d7d0a7b227e636861742d70726576696577223a7b2274797065223a2266696e6973682d73746570227d7d0a7b227e636861742d70726576696577223a7b2274797065223a2266696e697368222c2266696e697368526561736f6e223a22746f6f6c2d63616c6c73227d7d0a7b227e636861742d70726576696577223a7b2274797065223a2272756e2d656e64222c2266726f6d223a225271565278796c476448664a77335455747a344a642d574e47696a7732534b56576d757963656f576b754d222c2276657273696f6e223a227a5052577249666b7067475f624c79304a61326b563173424763705971644367595562524b5f5f6e613163222c2261776169746564223a5b7b226d6573736167654964223a2263686174732f30314a574e503237574634503832484b39394554374544393236222c22746f6f6c43616c6c4964223a2263616c6c2d31227d5d7d7d'),
	(262, 1, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a31337d0a226c69766520666972737422'),
	(261, 1, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a31327d0a226c697665206c61737422'),
	(263, 1, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330387d0a226c69766520636f6d706c657465642e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e22'),
	(264, 1, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330387d0a226c697665206661696c65642e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e22');
INSERT INTO holdfast.job_emitter VALUES
	(83, 1748783028871, 4, 'default/01JWNP0TM1DG2BJ5J82SRY8J6V'),
	(106, 1748783030963, 4, 'secrets/01JWNP0WK632JYFMSMWBBSBYRX'),
	(220, 1748783054562, 7, 'agents/01JWNP1KT12H3BT5Z4EQSG6Y3H'),
	(221, 1748783058712, 7, 'agents/01JWNP1M5ZE60EH6FF5CWS5N7R'),
	(228, 1748783063839, 8, 'plain/01JWNP1W5KAFP35805J7HJ1J1P'),
	(232, 1748783064940, 8, 'encrypted/01JWNP1XDGEQG45C9B603NRQP6'),
	(258, 1748783075323, 9, 'chats/01JWNP27WF4P82HK99ET7ED926'),
	(262, 1748783076144, 9, 'ranked/01JWNP291HBNWXC67Z1JW38XXC'),
	(261, 1748783076369, 9, 'ranked/01JWNP2916746M7VA9SMXTJYBE'),
	(263, 1748783076567, 9, 'records/01JWNP29ES3N5YQS22GS5TEDWR'),
	(264, 1748783076664, 9, 'records/01JWNP29FN1A5H2YY0SP0FJ5J6');
INSERT INTO holdfast.job_log VALUES
	(223, 1748779458341369, 1, '{"at":1748779458355,"level":"info","attempt":1,"msg":"run 1","fields":{"line":1}}'),
	(223, 1748779458341369, 2, '{"at":1748779458355,"level":"info","attempt":1,"msg":"run 1","fields":{"line":2}}'),
	(223, 1748779458341369, 3, '{"at":1748779458355,"level":"info","attempt":1,"msg":"run 1","fields":{"line":3}}'),
	(223, 1748779458341369, 4, '{"at":1748779458356,"level":"info","attempt":1,"msg":"run 1","fields":{"line":4}}'),
	(223, 1748779458341369, 5, '{"at":1748779458356,"level":"info","attempt":1,"msg":"run 1","fields":{"line":5}}'),
	(223, 1748779458341369, 6, '{"at":1748779458356,"level":"info","attempt":1,"msg":"run 1","fields":{"line":6}}'),
	(223, 1748779458341369, 7, '{"at":1748779458356,"level":"info","attempt":1,"msg":"run 1","fields":{"line":7}}'),
	(223, 1748779458341369, 8, '{"at":1748779458356,"level":"info","attempt":1,"msg":"run 1","fields":{"line":8}}'),
	(223, 1748779458341369, 9, '{"at":1748779458360,"level":"info","attempt":1,"msg":"run 1","fields":{"line":9}}'),
	(223, 1748779458341369, 10, '{"at":1748779458361,"level":"info","attempt":1,"msg":"run 1","fields":{"line":10}}'),
	(223, 1748779458341369, 11, '{"at":1748779458361,"level":"info","attempt":1,"msg":"run 1","fields":{"line":11}}'),
	(223, 1748779458341369, 12, '{"at":1748779458361,"level":"info","attempt":1,"msg":"run 1","fields":{"line":12}}');
INSERT INTO holdfast.job_signal VALUES
	(63, 1748779423865, 1, '=note-1', 'note', '\x81a26174d40230'),
	(106, 1748779431086, 1, ':01JWNP0X4XC7RX29J2HKJXA0H8', 'note', '\xc10201026b31773110ac37ccf4b5f03434182a9aa8f373939337516a767ed6e9ce6c1746430d4c2053184dedfeac4407'),
	(157, 1748779435419, 1, ':01JWNP11C70GTEY82NVBFY8F9K', NULL, NULL),
	(157, 1748779439620, 2, ':01JWNP15F20PEW3NQK8Y4BSRAP', 'no', '"too late"'),
	(228, 1748779463977, 1, ':01JWNP1X84BDVE7X3CCWDMR3W6', 'note', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3433636533316534363761313737393837366537333333332f76616c7565732f663932333130323137363766386431643939343763376166222c226279746573223a313130322c22736861323536223a22613553595a52504d4261504165672f6c7478714e307a58656253387859484654425a7a37376c576b5351633d222c22666f726d223a2274657874227d'),
	(232, 1748779465148, 1, ':01JWNP1YBR6J3WHDF2TCZF3PQQ', 'note', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3433636533316534363761313737393837366537333333332f76616c7565732f313732323466663263663230613664333931616561303634222c226279746573223a313130322c22736861323536223a224c43442b2f6d3945774e3130646d2b5579753263786c3370596f49574d6c3152614f6a6435676d566144303d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d'),
	(254, 1748779474431, 1, ':inherited 1', 'address', '"Main Street"');
INSERT INTO holdfast.job_step VALUES
	(62, 1748779423406, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":15,"leaseEpoch":1748779423282754}', '{"name":"charge","input":"waiting"}'),
	(63, 1748779423406, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":7,"leaseEpoch":1748779423282754}', '{"name":"charge","input":"signalled"}'),
	(64, 1748779423406, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":7,"leaseEpoch":1748779423282754}', '{"name":"charge","input":"sleeping"}'),
	(62, 1748779423674, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779423282754}', '\x'),
	(63, 1748779423674, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779423282754}', '\x'),
	(64, 1748779423674, 2, '{"name":"cool down","kind":"sleep","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779423282754}', '\x'),
	(83, 1748779428624, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":4,"leaseEpoch":1748779428507056}', '"plain"'),
	(81, 1748779428703, 1, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNP0TTDBS0EE9PX88C7S","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":3,"startedAt":1748779428685},"leaseEpoch":1748779428507056}', '\x'),
	(82, 1748779428703, 1, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNP0TTEPVT6ZSDVB5EB5","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":2,"startedAt":1748779428686},"leaseEpoch":1748779428507056}', '\x'),
	(80, 1748779428856, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779428507056}', '\x'),
	(83, 1748779428856, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779428507056}', '\x'),
	(81, 1748779428911, 2, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNP0TTDBS0EE9PX88C7S","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":3,"startedAt":1748779428685},"isEnqueued":true,"leaseEpoch":1748779428507056}', '"NclDlWwrmHfg"'),
	(82, 1748779429044, 2, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNP0TTEPVT6ZSDVB5EB5","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":2,"startedAt":1748779428686},"isEnqueued":true,"leaseEpoch":1748779428507056}', '"u-4AFQX65mbi"'),
	(87, 1748779429114, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779429036637}', '\x'),
	(85, 1748779429260, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779429170461}', '\x'),
	(106, 1748779430853, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779430706746}', '\xc10201026b3132f305c0e67a3b16fb946036571477ebf843891bbe67761ce737910585825c6e656e948f323eeabf667db6'),
	(106, 1748779431005, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779430706746}', '\x'),
	(157, 1748779438795, 1, '{"name":"notify","kind":"step","outcome":"done","durationMs":86,"leaseEpoch":1748779438545913}', '{"id":"idle/01JWNP14KW72KT3W5VA4VE9WAX","deduplicated":false}'),
	(157, 1748779438871, 2, '{"name":"book","kind":"transaction","outcome":"done","durationMs":21,"leaseEpoch":1748779438545913}', '"booked"'),
	(157, 1748779439106, 3, '{"name":"no","kind":"signal","outcome":"open","durationMs":null,"spanMs":3600000,"leaseEpoch":1748779438545913}', '\x'),
	(157, 1748779439106, 4, '{"name":"yes","kind":"signal","outcome":"open","durationMs":null,"spanMs":3600000,"leaseEpoch":1748779438545913}', '\x'),
	(157, 1748779439106, 5, '{"name":"yes","kind":"signal","outcome":"done","durationMs":6,"leaseEpoch":1748779438545913}', '"approved"'),
	(157, 1748779439253, 6, '{"name":"no","kind":"signal","outcome":"open","durationMs":null,"lost":true,"leaseEpoch":1748779438545913}', '\x'),
	(164, 1748779444158, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779443877358}', '\x'),
	(208, 1748779445988, 1, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNP1BPYN7G6HHD5CFBQS","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779445982},"leaseEpoch":1748779445903257}', '\x'),
	(208, 1748779446043, 2, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNP1BPYN7G6HHD5CFBQS","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779445982},"isEnqueued":true,"leaseEpoch":1748779445903257}', '"AwrXvWzLP5dT"'),
	(209, 1748779446119, 1, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNP1BTYWEW6EEDMVHZQH","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779446110},"leaseEpoch":1748779446014235}', '\x'),
	(209, 1748779446176, 2, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNP1BTYWEW6EEDMVHZQH","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779446110},"isEnqueued":true,"leaseEpoch":1748779446014235}', '"mW3mEqVO3Tds"'),
	(188, 1748779449616, 1, '{"name":"authorize","kind":"step","outcome":"done","durationMs":72,"leaseEpoch":1748779449245309}', '"authorize"'),
	(217, 1748779453716, 1, '{"name":"~callback/render","kind":"step","outcome":"done","durationMs":0,"callback":{"signal":"~callback/render/01JWNP1JRJ7CRSWGMWCFEB2ETV","until":2064139453734},"leaseEpoch":1748779453467792}', '{"url":"https://example.com/callbacks/WyJyZW5kZXJzLzAxSldOUDFKUko3Q1JTV0dNV0NGRUIyRVRWIiwicmVuZGVyIiwyMDY0MTM5NDUzNzM0XQ1c9818f57354872619b29332ade7ec49","signal":"~callback/render/01JWNP1JRJ7CRSWGMWCFEB2ETV","until":2064139453734}'),
	(217, 1748779453743, 2, '{"name":"submit","kind":"step","outcome":"done","durationMs":2,"leaseEpoch":1748779453467792}', '"https://example.com/callbacks/WyJyZW5kZXJzLzAxSldOUDFKUko3Q1JTV0dNV0NGRUIyRVRWIiwicmVuZGVyIiwyMDY0MTM5NDUzNzM0XQ1c9818f57354872619b29332ade7ec49"'),
	(217, 1748779453792, 3, '{"name":"render","kind":"signal","outcome":"open","durationMs":null,"until":2064139453734,"signal":"~callback/render/01JWNP1JRJ7CRSWGMWCFEB2ETV","leaseEpoch":1748779453467792}', '\x'),
	(218, 1748779453938, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779453905612}', '"charge"'),
	(218, 1748779454025, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779453905612}', '\x'),
	(219, 1748779454181, 1, '{"name":"~patched/fraud-check","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779454156812}', 'true'),
	(219, 1748779454192, 2, '{"name":"check","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779454156812}', '"check"'),
	(219, 1748779454208, 3, '{"name":"charge","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779454156812}', '"charge"'),
	(219, 1748779454236, 4, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779454156812}', '\x'),
	(220, 1748779454560, 1, '{"name":"model:0dd9e0b159","kind":"step","outcome":"done","durationMs":31,"leaseEpoch":1748779454313018}', '{"digest":"825705ac4c","parts":[{"type":"tool-call","toolCallId":"call-1","toolName":"refund","input":"{\"order\":7}"},{"type":"finish","finishReason":{"unified":"tool-calls","raw":"tool-calls"},"usage":{"inputTokens":{"total":3},"outputTokens":{"total":5}}}]}'),
	(220, 1748779454604, 2, '{"name":"tool:refund:call-1:request","kind":"step","outcome":"done","durationMs":7,"leaseEpoch":1748779454313018}', '"q5JamkIPbiOv9mOR6ajjBbRv1yYKtJMlke7fV4mwACo"'),
	(220, 1748779454621, 3, '{"name":"tool:refund:call-1:approval","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"signal":"~approval/q5JamkIPbiOv9mOR6ajjBbRv1yYKtJMlke7fV4mwACo","leaseEpoch":1748779454313018}', '\x'),
	(221, 1748779458710, 1, '{"name":"model:f50d83d46a","kind":"step","outcome":"done","durationMs":28,"leaseEpoch":1748779458517011}', '{"digest":"a8fd54f75b","parts":[{"type":"tool-call","toolCallId":"call-1","toolName":"lookup","input":"{\"order\":7}"},{"type":"finish","finishReason":{"unified":"tool-calls","raw":"tool-calls"},"usage":{"inputTokens":{"total":3},"outputTokens":{"total":5}}}]}'),
	(221, 1748779458782, 2, '{"name":"tool:lookup:call-1:request","kind":"step","outcome":"done","durationMs":3,"leaseEpoch":1748779458517011}', 'null'),
	(221, 1748779458796, 3, '{"name":"tool:lookup:call-1","kind":"step","outcome":"done","durationMs":4,"leaseEpoch":1748779458517011}', '{"digest":"2f08087e9c","output":"lookup 7"}'),
	(228, 1748779463660, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779463333852}', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3433636533316534363761313737393837366537333333332f76616c7565732f353339623637306634626164306136376633366366333733222c226279746573223a313130322c22736861323536223a222b37672b757639344a5663796d786c444a5862744378763570747a514b6d775a456751474d656e554c55633d222c22666f726d223a2274657874227d'),
	(228, 1748779463837, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779463333852}', '\x'),
	(232, 1748779464584, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779464401958}', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3433636533316534363761313737393837366537333333332f76616c7565732f653835333666653566333961653235373530326339373663222c226279746573223a313130322c22736861323536223a22454c7936764f477644572f6c55546f6d614f675949784b352f7458616d4b6252724a72474c4870517a75493d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d'),
	(232, 1748779464931, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779464401958}', '\x'),
	(242, 1748779466620, 1, '{"name":"add","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/albums/01JWNP1ZVJTR1WHHQABRPW5","subJobs":{"type":"album","queue":"albums","count":1,"startedAt":1748779466610},"leaseEpoch":1748779466472183}', '\x'),
	(242, 1748779466755, 2, '{"name":"add","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/albums/01JWNP1ZVJTR1WHHQABRPW5","subJobs":{"type":"album","queue":"albums","count":1,"startedAt":1748779466610},"isEnqueued":true,"leaseEpoch":1748779466472183}', '"gwQ1EeT6mUkO"'),
	(245, 1748779472583, 1, '{"name":"prepare","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779472494582}', '"prepare first"'),
	(245, 1748779472648, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"limitWait":{"id":"api:","cost":1},"leaseEpoch":1748779472494582}', '[["~limits","[[\"api:\",\"call\",{\"level\":0,\"listId\":1748779472613,\"from\":0,\"to\":1}]]"],["~limits/tries","[]"]]'),
	(246, 1748779472701, 1, '{"name":"prepare","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779472677853}', '"prepare second"'),
	(246, 1748779472732, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"limitWait":{"id":"api:","cost":1},"leaseEpoch":1748779472677853}', '[["~limits","[[\"api:\",\"call\",{\"level\":0,\"listId\":1748779472613,\"from\":1,\"to\":2}]]"],["~limits/tries","[]"]]'),
	(250, 1748779473538, 1, '{"name":"~event/paid/unsent","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779473391020}', '\x'),
	(251, 1748779473704, 1, '{"name":"~event/paid/unsent","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779473561867}', '\x'),
	(254, 1748779474413, 1, '{"name":"pack","kind":"step","outcome":"done","durationMs":11,"leaseEpoch":0}', '"pack"'),
	(254, 1748779474413, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":0,"keysOf":"shipments/01JWNP26VK4MEW3294XSC8GBH7"}', '[]'),
	(259, 1748779475799, 1, '{"name":"tool:refund:call-1:approval","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"signal":"~approval/kW8E6mnBc07v9BTBOWKsJN7T85Am0im87k2x2QH5eEU","leaseEpoch":1748779475704424}', '\x');
INSERT INTO holdfast.key VALUES
	(1, 'acts', 'completed', 'acts/01JWNP0GVB8VRNH52NB0S932CX'),
	(2, 'acts', 'dead', 'acts/01JWNP0H4Y06RRAAMKTTYCSDEY'),
	(2, 'acts', 'cancelled', 'acts/01JWNP0H5H52T8ZW6JA5258BGF'),
	(2, 'acts', 'completed', 'acts/01JWNP0H7X3P8JNWMEB0E5766E'),
	(2, 'brief', 'brief', 'brief/01JWNP0H8B6QP5EZT8KT4478ZN'),
	(2, 'acts-left', 'queued', 'acts-left/01JWNP0HXZ6ZTNH84NZFYD0XWK'),
	(2, 'later', 'delayed', 'later/01JWNP0HYEDDA1CD743SCR9JAZ'),
	(5, 'idle', 'VuNRI6nUY2x4_P52RWyEsjt0soIscH-UKpobgYiNbTM:1TXz0KdFGkSMq6QkoeOwC5:1', 'idle/01JWNP14KW72KT3W5VA4VE9WAX'),
	(6, 'accounts', '["account/payer","opening"]', 'accounts/01JWNP1A76DCRKFX9KZFHCJQ8C'),
	(6, 'accounts', '["account/closed","opening"]', 'accounts/01JWNP1A7Q2YCXNGMJQDNKF461'),
	(9, 'holdfast.events', 'paid/sent', 'holdfast.events/01JWNP25YV09WXMRGHKBCEF86X'),
	(9, 'holdfast.events', 'viewed/expired', 'holdfast.events/01JWNP266ECSHQJ7D4H8PCDAR1'),
	(9, 'holdfast.events', '~waits/paid/unsent', 'holdfast.events/01JWNP26J13P4J3N2V9WHEXKX5'),
	(9, 'chats', '["support/edited","write:c6e035e4-607f-4724-9eff-ab3c20d81bb1"]', 'chats/01JWNP27HJDYPS4WNPSVNSYW13'),
	(9, 'chats', '["support/approval","write:09c267b8-163a-4836-ad61-0c7b060e1f2a"]', 'chats/01JWNP27TV8VZZ0NJZ29ZK4DV7'),
	(9, 'chats', '["support/approval","ask:turn-1"]', 'chats/01JWNP27VQDAQS4MWKG76GGESE'),
	(9, 'chats', '["support/approval","answer:turn-1"]', 'chats/01JWNP27WF4P82HK99ET7ED926'),
	(9, 'chats', '["support/edited","write:712f97e2-4380-43d9-a8fe-c2f37ebaea81"]', 'chats/01JWNP28WH29XT98K9H8VXCK1D'),
	(9, 'records', 'completed', 'records/01JWNP29ES3N5YQS22GS5TEDWR'),
	(9, 'records', 'failed', 'records/01JWNP29FN1A5H2YY0SP0FJ5J6');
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
	(0, 1748779419689, 55, NULL, NULL, NULL, NULL, NULL, 2, 'limited', 'a', NULL, NULL, ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'large', NULL, '{"override":{"maxInFlight":5,"rate":null,"weight":2},"pause":null}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'limited', NULL, '{"override":{"maxInFlight":null,"rate":{"limit":1,"perMs":2592000000,"burst":1},"weight":null},"pause":null}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'paused', NULL, '{"override":null,"pause":{"by":null,"reason":"token expired","since":1748779430314}}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 8, 'holdfast.blob-folders', 'blobs/43ce31e467a1779876e73333/', NULL, '{"override":{"maxInFlight":1,"rate":null,"weight":null},"pause":null}', ''),
	(NULL, NULL, NULL, NULL, NULL, 1749384262734, NULL, NULL, 8, 'holdfast.blob-folders', 'grace-604800000', NULL, '{"override":null,"pause":{"by":null,"reason":null,"since":1748779462532,"until":1749384262734}}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 8, 'holdfast.blob-folders', '1748779467369-604800000-431e87dd2bc248e775f609e8', NULL, '{"override":{"maxInFlight":1,"rate":null,"weight":null},"pause":null}', '');
INSERT INTO holdfast.member VALUES
	(2, 'first-worker', 1748779419433, 1748779419512, '{"concurrency":6,"queueMarks":"TLtt0BMoX"}'),
	(2, 'dead-worker', 1748779420934, 1748779430434, '{"concurrency":6,"profile":"wyfnE-9wLj","queueMarks":"m4Gp9Q"}'),
	(3, 'first-worker', 1748779423147, 1748779423833, '{"concurrency":6,"queueMarks":"7ZVoGo"}'),
	(7, 'first-worker', 1748779454297, 1748779454642, '{"concurrency":6,"queueMarks":"tIi"}'),
	(7, 'short-exports-worker', 1748779457953, 1748779467453, '{"concurrency":6,"profile":"9tZpkHvOmU","queueMarks":"1C-"}'),
	(4, 'default-worker', 1748779428503, 1748779429309, '{"concurrency":6,"queueMarks":"7ZV"}'),
	(4, 'secrets-worker', 1748779430590, 1748779431050, '{"concurrency":6,"queueMarks":"EnJ"}'),
	(5, 'first-worker', 1748779433976, 1748779434725, '{"concurrency":1,"queueMarks":"k07"}'),
	(5, 'batches-worker', 1748779438085, 1748779447585, '{"concurrency":40,"profile":"72o979p-ZH","queueMarks":"1y0"}'),
	(5, 'ledger-worker', 1748779438275, 1748779447775, '{"concurrency":40,"topics":["ledger"],"profile":"nR0GWrQySX","queueMarks":"oGo"}'),
	(5, 'steps-worker', 1748779438297, 1748779447797, '{"concurrency":40,"profile":"5RhsuIRQqa","queueMarks":"VtW"}'),
	(5, 'fixture-host-23718-1475b1a8@orders/billing', 1748779438739, 1748779448239, '{"concurrency":6,"groups":["orders/billing"]}'),
	(5, 'bulk-worker', 1748779439322, 1748779448822, '{"concurrency":40,"profile":"tcb29bgi4x","queueMarks":"_eP"}'),
	(5, 'unique-worker', 1748779439898, 1748779440137, '{"concurrency":6,"queueMarks":"8Bk"}'),
	(7, 'long-exports-worker', 1748779458339, 1748779467839, '{"concurrency":6,"profile":"HIkOW4e9-A","queueMarks":"g_P"}'),
	(7, 'agents-worker', 1748779458495, 1748779467995, '{"concurrency":6,"profile":"PPo_T1QlLN","queueMarks":"tIi"}'),
	(6, 'first-worker', 1748779445603, 1748779446209, '{"concurrency":4,"queueMarks":"M_e"}'),
	(6, 'killed', 1748779449043, 1748779458543, '{"concurrency":8,"profile":"H2v7R6dbQO","queueMarks":"e_xsSxM_e"}'),
	(8, 'first-worker', 1748779466474, 1748779466905, '{"concurrency":6,"queueMarks":"XTW"}'),
	(9, 'first-worker', 1748779476512, 1748779476728, '{"concurrency":1,"queueMarks":"qUR"}');
INSERT INTO holdfast.migration VALUES
	(1, 'jobs', '8d3fed8ff27e52b6e0606f26cb4b0181ba6da9f15125980abdb4064c394865ea', false, '2025-06-01 12:03:38.17736+00'),
	(2, 'policies', 'a53d3b16aa506f2cb6f6ac800d1c61e9c28edd9557ea21c10d7e4235628c55bd', true, '2025-06-01 12:03:38.177647+00'),
	(3, 'workers', 'd3bd2e815aa3a49345878fc2c64e42f90128c6042e496a1c41dc078dd547ee89', false, '2025-06-01 12:03:38.177693+00'),
	(4, 'job-log', '41720545805566548a51bdf3ad3bbd1a3a2952da78e2536e73d70551c7a179cc', false, '2025-06-01 12:03:38.17773+00'),
	(5, 'archive-by-id', '850891e05a5e0e0f38331449345eb9984389aba9e33afc1caf0a6d91553c866d', false, '2025-06-01 12:03:38.177778+00'),
	(6, 'readable-view', '98ccdb150070193f5e0e55347879a3d4360b3ed77ad21ad943f000cc5d344428', false, '2025-06-01 12:03:38.177819+00'),
	(7, 'types-aside', '9ae15512e02dbe5a485109a7c158db07856086878c81488d2f8a6550f8be12a3', false, '2025-06-01 12:03:38.177859+00'),
	(8, 'left-out', 'e34d1609cf0a2c9c24704c847d0b3aa5592183e7dd9a4a8d1ad471870f3eff91', false, '2025-06-01 12:03:38.177896+00'),
	(9, 'topics', '8b264bdc8f344783cba3544fc259a9b1e7eda744c237cf06aab9e834aa538b0d', false, '2025-06-01 12:03:38.177942+00'),
	(10, 'schedules', 'c3f5cb9f9aced699a125636ef449d151731e6be66736f4ae999f03321c6bc4be', false, '2025-06-01 12:03:38.178326+00'),
	(11, 'links', 'f21522b604da9643d5b8198cafa2e3eb9a503943365d77fa1331e1941886ab9f', false, '2025-06-01 12:03:38.17841+00'),
	(12, 'series', 'cd5e5b57e0f41dd5830313b91e3aa3ce4993a452cedd544156cb981318bb8410', false, '2025-06-01 12:03:38.178468+00'),
	(13, 'pauses', '5e7f655fd6504e7500a0594c8186b2046734b46ebec44c696c0bae6a8099f00f', false, '2025-06-01 12:03:38.178523+00'),
	(14, 'timed', '665768945e18be66c7b1d45073638669877fb6129b4e751a4643a3261490774e', false, '2025-06-01 12:03:38.178581+00'),
	(15, 'streams', 'c36f9fe97408459f3cbb25627a58de4c55fc89acbee9738f9a2e39e23972ae96', false, '2025-06-01 12:03:38.178628+00'),
	(16, 'feed', '35568ccbaf62192f69fe80bd952b5bd3d9cc795499f34f2f0678f97a24fb411f', false, '2025-06-01 12:03:38.178669+00'),
	(17, 'steps', '5b4e580c82085ef7bb81e8f6d5478cb013d8d39d7be0beb290b709a29dd560ef', false, '2025-06-01 12:03:38.17871+00'),
	(18, 'feed-moves', '257a6a6e4b154e77f750735803af776a0855e74d45c9267ecc8a7ea964c167f4', false, '2025-06-01 12:03:38.178753+00'),
	(19, 'event-write', '4fe1b1d03d39442b90480be5c061e901e4d2af6c102c84f53b6d9e3f68121165', false, '2025-06-01 12:03:38.178803+00'),
	(20, 'step-take', '84b391b1c4731179f5d73004854fe36871d4f439e21e94a90056202d51b838c8', false, '2025-06-01 12:03:38.178854+00'),
	(21, 'archived-signals', '9ce48bd5e90afe9f4e74f352dbaf6b9ea362329ca8976affb1b9957e2c14ffff', false, '2025-06-01 12:03:38.178904+00'),
	(22, 'consumers', 'c0fa9bb3ca466b31bc1d8f84f14a2aef700586967a9c3e70aaccdf2faf1dd2f4', false, '2025-06-01 12:03:38.178952+00'),
	(23, 'key-flow', 'aa785cab0c2a383f89ba1d6976d3ac911553006381090856d6237ebb8e6615ab', false, '2025-06-01 12:03:38.179003+00'),
	(24, 'deduplication', 'a6d5e8ce5edf03ce77c66cf438130ec6ffdff7a614ab58fb1042c8c72ad862c9', false, '2025-06-01 12:03:38.179073+00'),
	(25, 'key-types', '99a41ba7f73677a827066fa43ed1453fbe48c550659164bad4899addaa08a5bb', false, '2025-06-01 12:03:38.179124+00'),
	(26, 'live-output', 'bdf7e6bca605a9e2a879f4c0f66bb286b6ebd48ca973ee10ea6ba9d548b4567e', false, '2025-06-01 12:03:38.179174+00'),
	(27, 'enqueue-function', '60a0d16937dbd273580510061953956dcb40e1a85f9da58f227aa1c5ecf4f42f', false, '2025-06-01 12:03:38.179224+00'),
	(28, 'job-insert', 'd0a693d7ffd2b30c21cfa8b06379fecc42fab31317894487e8f171518063e7d7', false, '2025-06-01 12:03:38.179275+00'),
	(29, 'shared-queue', '5ab7ed13c4c5a987bad0e201b1cd02260df2bee4c863434ebfa332b45064193d', false, '2025-06-01 12:03:38.179324+00'),
	(30, 'batch-leases', '636b2f3bc7d80e5867a8241dbca76bf048ed69140fde6a9cf1395b63c0914da5', false, '2025-06-01 12:03:38.179377+00'),
	(31, 'claim-lock', '44ab481ec77829816131da19ad452d4cea15ed656089e0bf1d6b42bb3f10b2e3', false, '2025-06-01 12:03:38.179431+00'),
	(32, 'replica-identity', '97ee6fcec0bf83acff0d0305f1c365a9f04402d247f024ea02d0934bd842dcae', false, '2025-06-01 12:03:38.179483+00'),
	(33, 'enqueue-without-timeout', '444c62bb5ad0aef3b2ce42f50f86b9dbe7b3bb3badd7297662458c1fd5e2307a', false, '2025-06-01 12:03:38.179545+00'),
	(34, 'glossary-names', '264d1e0206ed4e801e092721d612c922053e3aea5a4eb655d7e72c53eba7214e', true, '2025-06-01 12:03:38.179597+00'),
	(35, 'sequences', '99b7d60f2f16e6f26dcd6e9141471173974a31df126e717fb9a36334862e1160', false, '2025-06-01 12:03:38.179646+00'),
	(36, 'short-logs', '8668082528be18bdbab40b613a58e6b3068a9221f22bb558f91c8893b38599a0', false, '2025-06-01 12:03:38.179696+00'),
	(37, 'spill-batch-leases', '97d6d680c3259d109ab18a8482a99ab93fca55cac2b50b51a06efe3136611ba3', false, '2025-06-01 12:03:38.179739+00'),
	(38, 'members', 'b7b97658135796bb5e94b7990e159ba7817fe4d55c48a6a25cf45ecdfb240af6', false, '2025-06-01 12:03:38.179771+00'),
	(39, 'named-limits', 'fc9abf579a78cf7842bb40a6738bca6d147bc16358c9839634566ed9ac4747a9', false, '2025-06-01 12:03:38.179804+00'),
	(40, 'move-mark', '6af1799acc20d6bbf2867d32d3a2d2105a1dc8057fb569e047042054aa667d42', false, '2025-06-01 12:03:38.179841+00');
INSERT INTO holdfast.named_limit VALUES
	(9, 'api:', 1748952420000, '{"at":1748779472712,"offsetMs":0,"pausedUntil":0,"abandonedAt":1748865995388,"lastListId":1748779472613,"settledPercent":100,"windows":[{"limit":3,"perMs":86400000,"definedAt":1748779472712,"log":[[1748779472388,3]]}],"lists":[{"id":1748779472613,"level":0,"joined":2,"left":0,"missedTo":0,"movedAt":1748779472613,"minCost":1,"maxCost":1}]}'),
	(9, 'api:paused', 2064225900000, '{"at":1748779472839,"offsetMs":0,"pausedUntil":2064139472839,"abandonedAt":2064139592839,"lastListId":0,"settledPercent":100,"windows":[{"limit":3,"perMs":86400000,"definedAt":1748779472839,"log":[]}],"lists":[]}');
INSERT INTO holdfast.namespace OVERRIDING SYSTEM VALUE VALUES
	(1, 'other', 'f8798a45-7405-4647-a407-9f7b9c939ced', NULL, false),
	(2, 'default', 'a85224a3-7d08-402d-ab26-791353c9c826', NULL, false),
	(3, 'workflows', 'be2354f4-1d14-4518-a117-043edf547a84', NULL, false),
	(4, 'features', '880df7c7-1581-4e41-a2c5-9bede003030a', NULL, false),
	(5, 'crash', 'f5b42206-7eec-4772-9bb6-3146becd40bb', NULL, false),
	(6, 'entities', 'a9abb478-69b7-4240-96e2-fc616ad20ff4', NULL, false),
	(7, 'attempts', '150bd692-b2a8-4179-b447-9a04036b5943', NULL, false),
	(8, 'blobs', '4b0ee1da-1ee6-4bef-b0ad-bd11ec6a2e69', NULL, false),
	(9, 'events', '77d533c1-37a3-4e23-b173-0cd0f0e588a5', NULL, false);
INSERT INTO holdfast.parent VALUES
	(NULL, NULL, NULL, NULL, NULL, 3, 0, 0, false, 'held/01JWNP0N58331Z4XG5AKHK462G', NULL, NULL),
	(66, 1748779423535, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNP0N5156THBTWHE1KCH1N1', 'default', 'completed'),
	(67, 1748779423479, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNP0N543TZXAPA80PBN4WH7', 'default', 'dlq'),
	(78, 1748779428672, NULL, NULL, NULL, 4, 1, 0, true, 'default/01JWNP0TH31VM61BZECH1NK6JY', 'default', 'dlq'),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNP0TKA1REKJ7DPCRS5TFE5', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNP0TKP5Y8VRJ6GJQ7A81BJ', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNP0TTDBS0EE9PX88C7S001', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNP0TTDBS0EE9PX88C7S002', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNP0TTEPVT6ZSDVB5EB5000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNP0TTEPVT6ZSDVB5EB5001', NULL, NULL),
	(84, 1748779429063, NULL, NULL, NULL, 4, 1, 0, false, 'default/01JWNP0TTDBS0EE9PX88C7S000', 'default', 'completed'),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNP0W5PEPHNG1XFNDPRKXQ4', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNP0W6YBHFABZ4D86QFZMQP', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'orders/01JWNP1BJW57Z2C4DKC0V683RT', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'orders/01JWNP1BNYFV4VEV5VJDQYFBNT', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'shipments/01JWNP1BPYN7G6HHD5CFBQS000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'shipments/01JWNP1BTYWEW6EEDMVHZQH000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'orders/01JWNP1F6WADZPTXFMDXBNFSYW', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 8, 0, 0, false, 'questions/01JWNP1ZNE65J9WKN9KT32NWNR', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 8, 0, 0, false, 'albums/01JWNP1ZVJTR1WHHQABRPW5000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 9, 0, 0, false, 'holdfast.events/01JWNP26J13P4J3N2V9WHEXKX5', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 9, 0, 0, false, 'chats/01JWNP28KY3RFE7ZN8HVDT52QW', NULL, NULL);
INSERT INTO holdfast.publish_receipt VALUES
	(1748779424227, 3, 2, '97495d5c1e950bd6c368942a', '[[0, 1]]'),
	(1748779435469, 5, 3, 'e3b1ed71345fa45c05bcbea2', '[[0, 1]]'),
	(1748779435487, 5, 3, 'fb6d53074662cf62cbd1d712', '[[0, 2]]'),
	(1748779435494, 5, 3, '12db6e5f2f3016e894f8e401', '[[0, 3]]'),
	(1748779465340, 8, 4, '9132b12dd6d95905f4a0102a', '[[0, 1]]');
INSERT INTO holdfast.queue_policy VALUES
	(2, 'paused', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779419623, NULL, NULL, NULL, false, NULL, NULL, NULL, false, 0, '', false),
	(2, 'limited', false, 2, 1000, 60000, 50, 120000, 1748779420981, 1, true, '', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, true, 0, '', true),
	(3, 'held', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779423039, 'ops', 'migration', NULL, false, NULL, NULL, NULL, false, 0, '', false),
	(4, 'tenants', false, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', NULL, NULL, NULL, NULL, true, 100, 60000, 100, true, 0, '', false),
	(5, 'postponed', true, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', 1748779434663, NULL, 'a handler threw RateLimited', 1748783034663, false, NULL, NULL, NULL, false, 0, '', false),
	(8, 'holdfast.blob-folders', false, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, true, 0, '', false);
INSERT INTO holdfast.schedule VALUES
	(3, 'hourly', '206326c74428d8662b585ea3', 1748783023968, '{"form":1,"plan":{"rule":{"everyMs":3600000,"from":1748779423968},"startAt":null,"endAt":null,"overlap":"skip","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"hourly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748783023968,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'nightly', '37b862cb29d136acbf6b673e', 1748826000000, '{"form":1,"plan":{"rule":{"cron":"0 3 * * *","timeZone":"Europe/Berlin"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"nightly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748826000000,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'paused', 'cc5779c149b8d8bb715c93cf', NULL, '{"form":1,"plan":{"rule":{"cron":"@daily","timeZone":"UTC"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"paused\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748822400000,"isPaused":true,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(9, 'holdfast.sync:UPMfItQS_E', '438c8476885b0a658dfb3671', NULL, '{"form":1,"plan":{"rule":{"everyMs":60000,"from":0},"startAt":null,"endAt":0,"overlap":"allow","catchUp":"none","jitterMs":0,"deadlineMs":null,"job":{"id":"default/01JWNP28YJ9XPNC1DZMM1CPNH9","type":"holdfast.sync","payload":"\"app:\"","priority":0,"runAt":null,"delayMs":0,"deadlineAt":null,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"replayOf":null,"lane":"default"}},"progress":{"nextAt":null,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0,"sync":{"versions":["4AevkFxQHv"],"current":"4AevkFxQHv","leasedUntil":1748779775912,"forced":0}}}'),
	(9, 'app:kept', '38ba84709fa329e1042412f9', 2064268800000, '{"form":1,"plan":{"rule":{"everyMs":86400000,"from":2064268800000},"startAt":2064268800000,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"report","payload":"\"kept\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"deduplication":{"kind":"unique","key":"kept"},"lane":"default"}},"progress":{"nextAt":2064268800000,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0,"isSynced":true}}'),
	(9, 'app:dropped', '347b1771f27551a6728010af', 2064268800000, '{"form":1,"plan":{"rule":{"everyMs":86400000,"from":2064268800000},"startAt":2064268800000,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"report","payload":"\"dropped\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"deduplication":{"kind":"unique","key":"dropped"},"lane":"default"}},"progress":{"nextAt":2064268800000,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0,"isSynced":true}}');
INSERT INTO holdfast.sequence VALUES
	(163, 6, 'transfers', 'retrying', NULL),
	(164, 6, 'transfers', 'suspended', NULL),
	(166, 6, 'transfers', 'running', NULL),
	(188, 6, 'accounts', 'account/payer', NULL),
	(214, 6, 'accounts', 'account/closed', NULL),
	(215, 6, 'orders', 'order/reviewing', NULL),
	(235, 8, 'ledger', 'account', 'ledger/01JWNP1YMGBNABRMK6QKFFT8MV'),
	(241, 8, 'albums', 'album/erased', NULL),
	(243, 8, 'albums', 'album/asked', NULL),
	(260, 9, 'chats', 'support/edited', NULL);
INSERT INTO holdfast.sequence_deferred OVERRIDING SYSTEM VALUE VALUES
	(1, 6, 'transfers', 'committed');
INSERT INTO holdfast.series VALUES
	(60000, 1748779380000, 2, '', '', '{0,0,1}'),
	(60000, 1748779380000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779380000, 2, 'values', 'echo', '{17,0,0,0,0,0,1,4,11,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,13,4}'),
	(600000, 1748779200000, 2, '', '', '{0,0,1}'),
	(600000, 1748779200000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 2, 'values', 'echo', '{17,0,0,0,0,0,1,4,11,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,13,4}'),
	(60000, 1748779380000, 2, 'acts', 'act', '{5,4,2,0,10,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,2,0,7}'),
	(600000, 1748779200000, 2, 'acts', 'act', '{5,4,2,0,10,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,2,0,7}'),
	(0, 0, 2, '', '', '{1748779421007,1748779421007}'),
	(60000, 1748779380000, 3, '', '', '{0,0,0,1}'),
	(60000, 1748779380000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 3, '', '', '{1748779424300,1748779424300}'),
	(60000, 1748779380000, 3, 'default', 'part', '{1,0,1,0,0,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(600000, 1748779200000, 3, '', '', '{0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'part', '{1,0,1,0,0,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(60000, 1748779380000, 4, 'default', 'booking', '{0,0,2,0,1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(60000, 1748779380000, 4, 'default', 'segment', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779380000, 4, 'default', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'default', 'booking', '{0,0,2,0,1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(600000, 1748779200000, 4, 'default', 'segment', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'default', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 4, '', '', '{1748779430626,1748779430626}'),
	(60000, 1748779380000, 4, 'secrets', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'secrets', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 5, '', '', '{1748779439904,1748779439904}'),
	(60000, 1748779440000, 5, 'unique', 'quick', '{1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 5, 'unique', 'quick', '{1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779440000, 6, 'transfers', 'transfer', '{0,1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 6, 'transfers', 'transfer', '{0,1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779440000, 6, 'accounts', 'account', '{8,0,0,0,0,0,0,1,3,4,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,3,0,0,3}'),
	(600000, 1748779200000, 6, 'accounts', 'account', '{8,0,0,0,0,0,0,1,3,4,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,3,0,0,3}'),
	(0, 0, 6, '', '', '{1748779449242,1748779449242}'),
	(60000, 1748779440000, 6, 'sessions', 'session', '{1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 6, 'sessions', 'session', '{1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779440000, 6, 'orders', 'order', '{11,0,0,0,0,0,0,0,0,7,0,4,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,3,0,2,5}'),
	(600000, 1748779200000, 6, 'orders', 'order', '{11,0,0,0,0,0,0,0,0,7,0,4,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,3,0,2,5}'),
	(0, 0, 8, '', '', '{1748779466940,1748779466940}'),
	(0, 0, 7, '', '', '{1748779458522,1748779458522}'),
	(60000, 1748779440000, 8, 'plain', 'echo', '{1,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779440000, 8, 'plain', 'pay', '{0,0,1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'plain', 'echo', '{1,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'plain', 'pay', '{0,0,1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779440000, 8, 'encrypted', 'echo', '{1,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779440000, 8, 'encrypted', 'pay', '{0,0,1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'encrypted', 'echo', '{1,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'encrypted', 'pay', '{0,0,1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779440000, 8, 'ledger', 'entry', '{0,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'ledger', 'entry', '{0,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779440000, 8, 'albums', 'album', '{3,0,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,1}'),
	(600000, 1748779200000, 8, 'albums', 'album', '{3,0,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,1}'),
	(60000, 1748779440000, 9, 'calls', 'call', '{1,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 9, 'calls', 'call', '{1,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 9, '', '', '{1748779476521,1748779476521}'),
	(60000, 1748779440000, 9, 'orders', 'order', '{1,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 9, 'orders', 'order', '{1,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779440000, 9, 'shipments', 'shipment', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 9, 'shipments', 'shipment', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779440000, 9, 'chats', 'support', '{4,0,0,0,0,0,0,1,0,2,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,1,1,1}'),
	(600000, 1748779200000, 9, 'chats', 'support', '{4,0,0,0,0,0,0,1,0,2,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,1,1,1}'),
	(60000, 1748779440000, 9, 'ranked', 'record', '{2,0,0,0,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}'),
	(600000, 1748779200000, 9, 'ranked', 'record', '{2,0,0,0,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}'),
	(60000, 1748779440000, 9, 'records', 'record', '{1,0,1,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}'),
	(600000, 1748779200000, 9, 'records', 'record', '{1,0,1,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}');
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
	(1, 1748779438837000, 1748779468837, 5, 3, 0, 'billing', 'fixture-host-23718-1475b1a8', '{"heldBy":1748779438837000,"crashes":0,"through":0,"suspect":null}');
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
	(2, 'clock:', 'dead-worker', 1748779427434),
	(2, 'maintain:3YYPPZBnr8', 'dead-worker', 1748779427434),
	(2, 'poll:wyfnE-9wLj', 'dead-worker', 1748779427434),
	(2, 'reap:zFfmmQikZB', 'dead-worker', 1748779427434),
	(2, 'schedules:r7_GNURrMc', 'dead-worker', 1748779427434),
	(5, 'clock:', 'batches-worker', 1748779444585),
	(5, 'maintain:JZuYA4ytlu', 'batches-worker', 1748779444585),
	(5, 'poll:72o979p-ZH', 'batches-worker', 1748779444585),
	(5, 'reap:knIS_jz8q5', 'batches-worker', 1748779444585),
	(5, 'schedules:r7_GNURrMc', 'batches-worker', 1748779444585),
	(5, 'poll:nR0GWrQySX', 'ledger-worker', 1748779444775),
	(5, 'reap:NmxyZMPfft', 'ledger-worker', 1748779444775),
	(5, 'poll:5RhsuIRQqa', 'steps-worker', 1748779444797),
	(5, 'poll:tcb29bgi4x', 'bulk-worker', 1748779445822),
	(6, 'clock:', 'killed', 1748779455543),
	(6, 'maintain:dXNWgve2lC', 'killed', 1748779455543),
	(6, 'poll:H2v7R6dbQO', 'killed', 1748779455543),
	(6, 'reap:KdLzO7hjVO', 'killed', 1748779455543),
	(6, 'schedules:r7_GNURrMc', 'killed', 1748779455543),
	(7, 'clock:', 'short-exports-worker', 1748779464453),
	(7, 'maintain:ja5gxKZXWh', 'short-exports-worker', 1748779464453),
	(7, 'poll:9tZpkHvOmU', 'short-exports-worker', 1748779464453),
	(7, 'reap:yoQU5_SE94', 'short-exports-worker', 1748779464453),
	(7, 'schedules:r7_GNURrMc', 'short-exports-worker', 1748779464453),
	(7, 'poll:HIkOW4e9-A', 'long-exports-worker', 1748779464839),
	(7, 'poll:PPo_T1QlLN', 'agents-worker', 1748779464995);
INSERT INTO holdfast.throttle VALUES
	(2, 'limited', 'IN_FLIGHT_EXCEEDED', 1, 1748779421018, 1748779421018),
	(4, 'hooks', 'ENQUEUE_RATE_EXCEEDED', 1, 1748779429095, 1748779429095);
INSERT INTO holdfast.topic VALUES
	(3, 'ledger', 2, NULL, 0, 0, 1, 0, 0),
	(5, 'ledger', 4, 1, 256, 0, 1, 0, 0);
INSERT INTO holdfast.unknown_type VALUES
	(5, 'postponed', 'unhandled', 1748779434970, 1748779434970);
INSERT INTO holdfast.worker VALUES
	(2, 'dead-worker', 1748779420934, '{"lanes":["lost","limited"],"moreLanes":0,"leaseMs":30000,"retentionMs":[{"completed":null,"cancelled":null,"dlq":null}],"host":"fixture-host","pid":23375,"nodeVersion":"20.20.2","version":"0.9.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":83,"childMemoryMb":0,"types":["act"],"moreTypes":0,"upMs":7}'),
	(5, 'batches-worker', 1748779438085, '{"lanes":["batches"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":23718,"nodeVersion":"20.20.2","version":"0.9.0","concurrency":40,"running":0,"isStopping":false,"memoryMb":81,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":17}'),
	(5, 'ledger-worker', 1748779438275, '{"lanes":["ledger"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":23718,"nodeVersion":"20.20.2","version":"0.9.0","concurrency":40,"running":0,"isStopping":false,"topics":["ledger"],"memoryMb":82,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":2}'),
	(5, 'steps-worker', 1748779438297, '{"lanes":["steps"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":23718,"nodeVersion":"20.20.2","version":"0.9.0","concurrency":40,"running":0,"isStopping":false,"memoryMb":84,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":6}'),
	(5, 'fixture-host-23718-1475b1a8@orders/billing', 1748779438739, '{"lanes":[],"moreLanes":0,"leaseMs":30000,"host":"fixture-host","pid":23718,"nodeVersion":"20.20.2","version":"0.9.0","concurrency":6,"running":0,"isStopping":false,"groups":["orders/billing"],"types":[],"moreTypes":0,"upMs":118}'),
	(5, 'bulk-worker', 1748779439322, '{"lanes":["bulk"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":23718,"nodeVersion":"20.20.2","version":"0.9.0","concurrency":40,"running":0,"isStopping":false,"memoryMb":98,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":10}'),
	(7, 'long-exports-worker', 1748779458339, '{"lanes":["long-exports"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":23951,"nodeVersion":"20.20.2","version":"0.9.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":106,"childMemoryMb":0,"types":["agent","render","checkout","export"],"moreTypes":0,"upMs":7}'),
	(7, 'short-exports-worker', 1748779457953, '{"lanes":["short-exports"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":23951,"nodeVersion":"20.20.2","version":"0.9.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":95,"childMemoryMb":0,"types":["agent","render","checkout","export"],"moreTypes":0,"upMs":13}'),
	(7, 'agents-worker', 1748779458495, '{"lanes":["agents"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":23951,"nodeVersion":"20.20.2","version":"0.9.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":106,"childMemoryMb":0,"types":["agent","render","checkout","export"],"moreTypes":0,"upMs":2}'),
	(6, 'killed', 1748779449043, '{"lanes":["transfers","accounts","orders"],"moreLanes":0,"definitions":[{"type":"account","entity":{"queue":"accounts","version":2,"messageTypes":["deposit","pay","plan","unplan"],"hasConcurrencyKey":false}},{"type":"session","entity":{"queue":"sessions","version":1,"messageTypes":["open"],"hasConcurrencyKey":false,"idleMs":86400000}},{"type":"order","entity":{"queue":"orders","version":1,"messageTypes":["xstate.init","HOLD","PAY","SHIP","REVIEW","CANCEL","APPROVE"],"hasConcurrencyKey":false,"chart":"eJy1lVFLwzAQx7+K3HMpiuhD34YOHIgOBUWkD7E5t2BMQprNlbHvLkmTNtW2ypx7GXf993/3u1zb5y1oKQ1kW2AUMpCaooYE3rCKIlMphAwK+a7kSlBIgIm1fMMSsuc8AaOJKJlhUvhEaYhxF2PXVCoUrXUdeGdi5DsrrG85E8wwwiEzeoWjhbYgBWRwdXt9aZ2IXqCxeV9uiZxCvku8bD556lMpUjGxiHT3V7N5n7BcMqW60rvpw2z62CfWuGb40VVv3FRS8mpQp6fnx/aXdiZDkZMKMn+txxY3imm0VPGQXYlozg48zNkH3+b841gvJjcX0+s+uIKIAjlHOgh3cuYZGkLfRiCMBHtj+pMLoE04jArF0paCIWQPQaXAlBRG6tTfkAAnL8jtI+ASR1bSNxqXH2+72aPQeJQYad2qBhvf66wiTGfeQtrwL4jt9gfGODMCWcsGMSfz+d3tw7TT1RiWt2vB6sRf0MJqBrA29livTBD++xfkV//2vEKFOHOYGh6/tg+z2NM53yVQLBmnGoU7qFIXzaCdEcUNZCc710TnU9No4hU5wMemNvqvr834Dka7RvgHqcrumvnWiFJaru0zmcBiRbTtuv4f2L2v9wWsKHGgA8x3+ScEa7Gl"}}],"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":null,"dlq":null}],"host":"fixture-host","pid":23798,"nodeVersion":"20.20.2","version":"0.9.0","concurrency":8,"running":0,"isStopping":false,"memoryMb":83,"childMemoryMb":0,"types":["transfer","account","session","order","ship"],"moreTypes":0,"upMs":21}');
SELECT pg_catalog.setval('holdfast.deduplication_deferred_seq_seq', 1, true);
SELECT pg_catalog.setval('holdfast.event_waiting_seq_seq', 5, true);
SELECT pg_catalog.setval('holdfast.job_seq_seq', 264, true);
SELECT pg_catalog.setval('holdfast.namespace_namespace_id_seq', 9, true);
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
CREATE INDEX named_limit_expiry ON holdfast.named_limit USING btree (namespace_id, expires_at);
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
REVOKE ALL ON FUNCTION holdfast.reject_closed() FROM PUBLIC;
