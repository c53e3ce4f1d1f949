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
	(28, 1748779446366, 1748779451654, 1748779446366, 1748779451189745, 1748779451654, NULL, NULL, NULL, 1748779451189, 1749038651654, NULL, 0.358289000001605, 20243, 2, 0, 1, 7, 0, 3, false, false, 'brief/01JWNP1C2WC97PA2PENNMDGHQ2', 'brief', 'completed', 'act', '1748779451189745:first-worker:a11fa61f5042feeda61cc1a8.0', 'first-worker', 'brief', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.archive_rest VALUES
	(247, 1748779533636, 1748779533723, 1748779533636, 0, 1748779533723, NULL, NULL, NULL, NULL, 2064139533723, NULL, NULL, 23890, 9, 0, 0, 7, 0, 3, false, false, 'holdfast.events/01JWNP419R20WWYAGF09EZRJRG', 'holdfast.events', 'cancelled', '$event', NULL, NULL, 'paid/sent', NULL, NULL, NULL, NULL, '{"keepMs":315360000000}', NULL, NULL, NULL, '\x81a26174d40230', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.archive_undated VALUES
	(24, 1748779445996, 1748779446227, 1748779445996, 0, 1748779446227, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNP1BP4DMEQZVC712RD9TX0', 'acts', 'cancelled', 'act', NULL, NULL, 'cancelled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(23, 1748779445940, 1748779448954, 1748779445940, 0, 1748779448954, 1748779445903, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNP1BMGAVPWQ6HFRFC7SKFP', 'acts', 'dlq', 'act', NULL, NULL, NULL, NULL, NULL, 'DEADLINE_EXCEEDED', NULL, NULL, '{"code":"DEADLINE_EXCEEDED","message":"the deadline passed while the job was waiting to start or resume"}', NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1748779443852, 1748779450379, 1748779443852, 1748779449001388, 1748779450379, NULL, NULL, NULL, 1748779449001, NULL, NULL, 781.9088929999998, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP19GN7VGBS8VEKZAGRHS4', 'values', 'completed', 'echo', '1748779449001388:first-worker:241bd6de842cf741151aa306.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, '[{"line": "{\"at\":1748779449572,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"text\":\"é 漢字 👩‍🚀\",\"list\":[1,2.5,true,false,null],\"empty\":{},\"none\":[]}}}", "number": 1, "lease_epoch": 1748779449001388}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 1748779443914, 1748779450379, 1748779443914, 1748779449001388, 1748779450379, NULL, NULL, NULL, 1748779449001, NULL, NULL, 397.37719599999946, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP19N89NK2TY9D4W024RPW', 'values', 'completed', 'echo', '1748779449001388:first-worker:241bd6de842cf741151aa306.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, NULL, '"plain text"', NULL, '"plain text"', NULL, '"plain text"', NULL, NULL, '[{"line": "{\"at\":1748779449738,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"plain text\"}}", "number": 1, "lease_epoch": 1748779449001388}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 1748779443954, 1748779450379, 1748779443954, 1748779449001388, 1748779450379, NULL, NULL, NULL, 1748779449001, NULL, NULL, 396.7712410000004, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP19QG9EDQBTMBNRJZWDTX', 'values', 'completed', 'echo', '1748779449001388:first-worker:241bd6de842cf741151aa306.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, NULL, '""', NULL, '""', NULL, '""', NULL, NULL, '[{"line": "{\"at\":1748779449738,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"\"}}", "number": 1, "lease_epoch": 1748779449001388}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 1748779444187, 1748779450379, 1748779444187, 1748779449001388, 1748779450379, NULL, NULL, NULL, 1748779449001, NULL, NULL, 480.74344199999905, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP19SX42JZH2KB8TPH90N8', 'values', 'completed', 'echo', '1748779449001388:first-worker:241bd6de842cf741151aa306.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, NULL, 'null', NULL, 'null', NULL, 'null', NULL, NULL, '[{"line": "{\"at\":1748779449739,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":null}}", "number": 1, "lease_epoch": 1748779449001388}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(6, 1748779444203, 1748779450379, 1748779444203, 1748779449001388, 1748779450379, NULL, NULL, NULL, 1748779449001, NULL, NULL, 480.6331989999999, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP19Z84T45HWF8VCVWGX91', 'values', 'completed', 'echo', '1748779449001388:first-worker:241bd6de842cf741151aa306.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, NULL, '\x', NULL, '\x', NULL, '\x', NULL, '[{"line": "{\"at\":1748779449739,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{}}", "number": 1, "lease_epoch": 1748779449001388}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(7, 1748779444345, 1748779450379, 1748779444345, 1748779449001388, 1748779450379, NULL, NULL, NULL, 1748779449001, NULL, NULL, 480.6259280000013, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP1A0M12D7EGABJDABSAQC', 'values', 'completed', 'echo', '1748779449001388:first-worker:241bd6de842cf741151aa306.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '[{"line": "{\"at\":1748779449799,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"2024-02-29T12:34:56.789Z\"}}", "number": 1, "lease_epoch": 1748779449001388}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(25, 1748779446279, 1748779451654, 1748779446279, 1748779450379049, 1748779451654, NULL, NULL, NULL, 1748779450379, NULL, NULL, 0.34998500000074273, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNP1C0563ES3CWEWAMJZWJ8', 'acts', 'completed', 'act', '1748779450379049:first-worker:34d1be75e9d0ddad48dfda09.4', 'first-worker', 'completed', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(26, 1748779446345, 1748779451654, 1748779446345, 1748779450379049, 1748779451654, NULL, NULL, 3600000, 1748779450379, NULL, 1748783051654, 0.06872500000099535, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNP1C146DSCEVA92ZZZGFX9', 'acts', 'completed', 'act', '1748779450379049:first-worker:34d1be75e9d0ddad48dfda09.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(8, 1748779444456, 1748779452271, 1748779444456, 1748779451189745, 1748779452271, NULL, NULL, NULL, 1748779451189, NULL, NULL, 352.0468259999998, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP1A4N5MVWMQNJJXBEWNJE', 'values', 'completed', 'echo', '1748779451189745:first-worker:a11fa61f5042feeda61cc1a8.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '[{"line": "{\"at\":1748779451442,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[\"1208925819614629174706176\",\"-1\",\"0\"]}}", "number": 1, "lease_epoch": 1748779451189745}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9, 1748779444559, 1748779452271, 1748779444559, 1748779451189745, 1748779452271, NULL, NULL, NULL, 1748779451189, NULL, NULL, 351.36055899999883, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP1A8D8AVW5Q87K2QRYY2B', 'values', 'completed', 'echo', '1748779451189745:first-worker:a11fa61f5042feeda61cc1a8.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '[{"line": "{\"at\":1748779451443,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[4 bytes]\"}}", "number": 1, "lease_epoch": 1748779451189745}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(10, 1748779444669, 1748779452271, 1748779444669, 1748779451189745, 1748779452271, NULL, NULL, NULL, 1748779451189, NULL, NULL, 350.9342429999997, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP1AB1B8G12D1DZTBB7RF2', 'values', 'completed', 'echo', '1748779451189745:first-worker:a11fa61f5042feeda61cc1a8.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '[{"line": "{\"at\":1748779451556,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[13 bytes]\"}}", "number": 1, "lease_epoch": 1748779451189745}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(20, 1748779445772, 1748779452557, 1748779450812, 1748779452271329, 1748779452557, NULL, NULL, NULL, 1748779452271, NULL, NULL, NULL, -1, 2, 0, 2, 2, 0, 3, true, false, 'acts/01JWNP1BEY2ZND7SMBD6P6MTSP', 'acts', 'dlq', 'act', '1748779452271329:first-worker:e0abbb6b5cf90b835b263bbf.2', 'first-worker', NULL, NULL, NULL, 'MAX_ATTEMPTS_EXCEEDED', '{"kind":"immediate","attempts":2,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}', '[{"job_seq":20,"lease_epoch":1748779450379049,"started_at":1748779450379,"finished_at":1748779450812,"duration_ms":0.4629370000002382,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}, 
 {"job_seq":20,"lease_epoch":1748779452271329,"started_at":1748779452271,"finished_at":1748779452557,"duration_ms":0.16808499999751803,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}]', '{"do":"fail"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(14, 1748779445092, 1748779454477, 1748779445092, 1748779453925331, 1748779454477, NULL, NULL, NULL, 1748779453925, NULL, NULL, 199.32091299999956, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP1ASDC718G46C5DP5DDST', 'values', 'completed', 'echo', '1748779453925331:first-worker:c0bfcd11c80bb2dc14237545.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, NULL, '[{"line": "{\"at\":1748779453986,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"half � a pair\"}}", "number": 1, "lease_epoch": 1748779453925331}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(11, 1748779444769, 1748779452613, 1748779444769, 1748779451654934, 1748779452613, NULL, NULL, NULL, 1748779451654, NULL, NULL, 443.88310400000046, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP1AFY1MBKW7YYFHQPYBBB', 'values', 'completed', 'echo', '1748779451654934:first-worker:1769e1427cef32a3e5634e2e.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '[{"line": "{\"at\":1748779451922,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[0,\"NaN\",\"Infinity\",\"-Infinity\"]}}", "number": 1, "lease_epoch": 1748779451654934}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(12, 1748779444923, 1748779452613, 1748779444923, 1748779451654934, 1748779452613, NULL, NULL, NULL, 1748779451654, NULL, NULL, 442.3773030000011, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP1AJD31T4ATKJPZJPCNB5', 'values', 'completed', 'echo', '1748779451654934:first-worker:1769e1427cef32a3e5634e2e.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '[{"line": "{\"at\":1748779452038,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"in\":[null,null]}}}", "number": 1, "lease_epoch": 1748779451654934}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(13, 1748779444951, 1748779452613, 1748779444951, 1748779451654934, 1748779452613, NULL, NULL, NULL, 1748779451654, NULL, NULL, 325.6674039999998, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP1APH15TAWY5XY86P4XM5', 'values', 'completed', 'echo', '1748779451654934:first-worker:1769e1427cef32a3e5634e2e.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, NULL, '[{"line": "{\"at\":1748779452040,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"before\\u0000after\"}}", "number": 1, "lease_epoch": 1748779451654934}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(27, 1748779446361, 1748779452613, 1748779446361, 1748779452271329, 1748779452613, NULL, NULL, 0, 1748779452271, NULL, NULL, 0.1830450000015844, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNP1C2R9WSD1VG258DT0078', 'acts', 'completed', 'act', '1748779452271329:first-worker:e0abbb6b5cf90b835b263bbf.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(21, 1748779445802, 1748779450914, 1748779445802, 1748779450379049, 1748779450914, NULL, NULL, NULL, 1748779450379, NULL, NULL, NULL, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNP1BH73FA0SYFEDV5G51QP', 'acts', 'dlq', 'act', '1748779450379049:first-worker:34d1be75e9d0ddad48dfda09.2', 'first-worker', 'dead', NULL, NULL, 'CARD_DECLINED', NULL, NULL, '{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}', '[{"job_seq":21,"lease_epoch":1748779450379049,"started_at":1748779450379,"finished_at":1748779450914,"duration_ms":0.7696749999995518,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}}]', '{"do":"refuse"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'acts/01JWNP1NAX0JQ5X9H6CP8RB4EK', '[{"key": ">acts/01JWNP1NAX0JQ5X9H6CP8RB4EK"}]', NULL, NULL),
	(19, 1748779445694, 1748779454719, 1748779452525, 1748779454072586, 1748779454719, NULL, NULL, NULL, 1748779454072, NULL, NULL, 0.16517899999962538, -1, 2, 0, 3, 5, 0, 3, true, false, 'acts/01JWNP1BDWDFDEM6XJMWRTVKYH', 'acts', 'completed', 'act', '1748779454072586:first-worker:3e7c736aa7c5e3123792f850.4', 'first-worker', NULL, 'trace-1', NULL, NULL, '{"kind":"immediate","attempts":5,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}', '[{"job_seq":19,"lease_epoch":1748779450379049,"started_at":1748779450379,"finished_at":1748779450812,"duration_ms":145.27586900000097,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 1","name":"Error","stack":"Error: failure 1","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}, 
 {"job_seq":19,"lease_epoch":1748779452271329,"started_at":1748779452271,"finished_at":1748779452525,"duration_ms":0.4840489999987767,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}]', '{"do":"failTwice"}', NULL, NULL, NULL, '"at last"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(29, 1748779455918, 1748779457037, 1748779455918, 1748779456530388, 1748779457037, NULL, NULL, NULL, 1748779456530, NULL, NULL, 0.12387699999817414, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNP1NAX0JQ5X9H6CP8RB4EK', 'acts', 'completed', 'act', '1748779456530388:first-worker:0e7e29cc88d71681c49f0d7b.0', 'first-worker', NULL, NULL, 'acts/01JWNP1BH73FA0SYFEDV5G51QP', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"replayed"}', NULL, NULL, NULL, '{"did":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(18, 1748779445632, 1748779454978, 1748779445632, 1748779454072586, 1748779454978, NULL, NULL, NULL, 1748779454072, NULL, NULL, 314.46801699999924, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP1B8N0V2M3SQ940W6V5RB', 'values', 'completed', 'echo', '1748779454072586:first-worker:3e7c736aa7c5e3123792f850.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '[{"line": "{\"at\":1748779454548,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"inner\":[{\"inner\":\"[array]\"}]}}}", "number": 1, "lease_epoch": 1748779454072586}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(15, 1748779445215, 1748779455091, 1748779445215, 1748779454072586, 1748779455091, NULL, NULL, NULL, 1748779454072, NULL, NULL, 500.1602009999988, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP1AWD034G6G8JVDNX88NX', 'values', 'completed', 'echo', '1748779454072586:first-worker:3e7c736aa7c5e3123792f850.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '[{"lease_epoch" : 1748779454072586, "number" : 1, "line" : "{\"at\":1748779454323,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"nul\":\"before\\u0000after\",\"surrogate\":\"half � a pair\",\"emoji\":\"👩‍🚀\"}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(16, 1748779445339, 1748779455091, 1748779445339, 1748779454072586, 1748779455091, NULL, NULL, NULL, 1748779454072, NULL, NULL, 448.264228, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP1B09635K36AJ6EGTM5AD', 'values', 'completed', 'echo', '1748779454072586:first-worker:3e7c736aa7c5e3123792f850.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '[{"lease_epoch" : 1748779454072586, "number" : 1, "line" : "{\"at\":1748779454326,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"integers\":[127,128,-128,-129,255,256,-256,-257,32767,32768,-32768,-32769,65535,65536,-65536,-65537,2147483647,2147483648,-2147483648,-2147483649,4294967295,4294967296,-4294967296,-4294967297,4503599627370495,4503599627370496,-4503599627370496,-4503599627370497],\"fractions\":[0.5,0.1,1e-300,-1.5],\"flags\":[true,false,null]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(17, 1748779445482, 1748779455091, 1748779445482, 1748779454072586, 1748779455091, NULL, NULL, NULL, 1748779454072, NULL, NULL, 446.74236700000256, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNP1B432ACERYKCHSDEBC9F', 'values', 'completed', 'echo', '1748779454072586:first-worker:3e7c736aa7c5e3123792f850.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '[{"lease_epoch" : 1748779454072586, "number" : 1, "line" : "{\"at\":1748779454327,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"texts\":[\"\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"],\"bytes\":[\"[0 bytes]\",\"[1 bytes]\",\"[2 bytes]\",\"[4 bytes]\",\"[8 bytes]\",\"[16 bytes]\",\"[17 bytes]\",\"[255 bytes]\",\"[256 bytes]\"],\"list\":[0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16],\"keys\":{\"key 0\":0,\"key 1\":1,\"key 2\":2,\"key 3\":3,\"key 4\":4,\"key 5\":5,\"key 6\":6,\"key 7\":7,\"key 8\":8,\"key 9\":9,\"key 10\":10,\"key 11\":11,\"key 12\":12,\"key 13\":13,\"key 14\":14,\"key 15\":15,\"key 16\":16}}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(67, 1748779473278, 1748779474293, 1748779473278, 1748779473957983, 1748779474293, NULL, NULL, NULL, 1748779473957, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNP26BW323NVVHCEKQCMJ66', 'default', 'dlq', 'part', '1748779473957983:first-worker:61793feca4d4d8a01e39cf50.5', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}', '[{"job_seq":67,"lease_epoch":1748779473957983,"started_at":1748779473957,"finished_at":1748779474293,"duration_ms":24.156189000000268,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(66, 1748779473244, 1748779474459, 1748779473244, 1748779473957983, 1748779474459, NULL, NULL, NULL, 1748779473957, NULL, NULL, 0.8523910000003525, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNP269H3V0C5Y51Z1789VZX', 'default', 'completed', 'part', '1748779473957983:first-worker:61793feca4d4d8a01e39cf50.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"done"', NULL, NULL, NULL, '{"name":"part","input":"done"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(65, 1748779473189, 1748779474593, 1748779473189, 1748779473957983, 1748779474593, NULL, NULL, NULL, 1748779473957, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNP2694E7WKM6T2SV3BXD0C', 'default', 'dlq', 'order', '1748779473957983:first-worker:61793feca4d4d8a01e39cf50.3', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}', '[{"job_seq":65,"lease_epoch":1748779473957983,"started_at":1748779473957,"finished_at":1748779474593,"duration_ms":136.77278599999954,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779474180, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":1,\"leaseEpoch\":1748779473957983}", "value" : "{\"name\":\"charge\",\"input\":\"dead\"}"}]', NULL, NULL),
	(70, 1748779473538, 1748779474662, 1748779473538, 0, 1748779474662, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 3, 0, 0, 7, 0, 3, false, false, 'default/01JWNP26HF0T0AVC48ZP1XV95J', 'default', 'cancelled', 'join', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNP26BW323NVVHCEKQCMJ66"]}}', '{"code":"PARENT_FAILED","message":"parent job default/01JWNP26BW323NVVHCEKQCMJ66 was dead-lettered"}', NULL, 'null', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(179, 1748779512087, 1748779512521, 1748779512490, 1748779512499282, 1748779512521, NULL, NULL, NULL, 1748779512499, NULL, NULL, 9.33959700000014, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNP3C8M1ZGWZTXY27C7YF2M', 'accounts', 'completed', 'account', '1748779512499282:first-worker:403647c35c888e3a94048119.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"bonus","due":"3650d","amount":8}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(76, 1748779484277, 1748779485069, 1748779484277, 1748779484864034, 1748779485069, NULL, NULL, NULL, 1748779484864, NULL, NULL, NULL, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNP2GZC9HJCMCN64XXDNQ4S', 'default', 'dlq', 'booking', '1748779484864034:default-worker:5e840e755d21bdc50da10bc4.0', 'default-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', '{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}', '[{"job_seq":76,"lease_epoch":1748779484864034,"started_at":1748779484864,"finished_at":1748779485069,"duration_ms":18.98510299999998,"attempt":1,"outcome":"failed","worker_id":"default-worker","failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}]', '"enqueued"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(78, 1748779485813, 1748779486502, 1748779485813, 1748779486097508, 1748779486502, NULL, NULL, NULL, 1748779486097, NULL, NULL, NULL, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNP2JKC7EA0NMK6XF6F6A62', 'default', 'dlq', 'booking', '1748779486097508:default-worker:5b4d43bcaa6c143a0f19bf08.0', 'default-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', '{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}', '[{"job_seq":78,"lease_epoch":1748779486097508,"started_at":1748779486097,"finished_at":1748779486502,"duration_ms":12.383570000000873,"attempt":1,"outcome":"failed","worker_id":"default-worker","failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}]', '"pending"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(79, 1748779485886, 1748779486880, 1748779485886, 1748779486097508, 1748779486880, NULL, NULL, NULL, 1748779486097, NULL, NULL, 5.775373999999829, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNP2JMK0TWCPSHBPA7QV2SJ', 'default', 'completed', 'task', '1748779486097508:default-worker:5b4d43bcaa6c143a0f19bf08.1', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"throttled"', NULL, NULL, NULL, '"throttled"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"kind":"throttle","key":"period","forMs":315360000000}', NULL),
	(84, 1748779486817, 1748779487371, 1748779486817, 1748779487101722, 1748779487371, NULL, NULL, NULL, 1748779487101, NULL, NULL, 1.001100000000406, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNP2K52AF1HZWX712BA3000', 'default', 'completed', 'segment', '1748779487101722:default-worker:f4b7cd4d16c3c6d00b9e6843.0', 'default-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNP2JR7030BBY08N0QSFYAB"}}', NULL, NULL, '"first"', NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(105, 1748779489263, 1748779489621, 1748779489263, 1748779489520480, 1748779489621, NULL, NULL, NULL, 1748779489520, NULL, NULL, 0.20178599999962898, -1, 4, 0, 1, 7, 0, 3, false, false, 'secrets/01JWNP2NYS9CSGT60R43VHVJ5W', 'secrets', 'completed', 'task', '1748779489520480:secrets-worker:6eb446f8f8fd5ae0b9ff441e.0', 'secrets-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b31076a4b42af0781cc8b288b9b44d27814a31c44198c475a91ab19b341da618cf5525fd0f35e1a2643b6e66a26', NULL, NULL, NULL, '\xc10201026b316aee0c5edba395de2c030354e0ea75d820aa11ee8cd8dce5a4881dfcade4528c68aa13fcf4156c654dbe6be7', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(112, 1748779499393, 1748779506689, 1748779499393, 1748779506549159, 1748779506689, NULL, NULL, NULL, 1748779506549, NULL, NULL, 1.0732010000001537, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNP2ZVXC5E1RXJR2TXQCYN5', 'bulk', 'completed', 'quick', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.0', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '0', NULL, NULL, NULL, '0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(113, 1748779499427, 1748779506689, 1748779499427, 1748779506549159, 1748779506689, NULL, NULL, NULL, 1748779506549, NULL, NULL, 0.15973100000064733, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNP2ZWZFW8QMCFFHPKN0W68', 'bulk', 'completed', 'quick', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.1', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '1', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(114, 1748779499453, 1748779506689, 1748779499453, 1748779506549159, 1748779506689, NULL, NULL, NULL, 1748779506549, NULL, NULL, 0.0581080000001748, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNP2ZXSB19CC5VTBVFG90PJ', 'bulk', 'completed', 'quick', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.2', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2', NULL, NULL, NULL, '2', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(115, 1748779499496, 1748779506689, 1748779499496, 1748779506549159, 1748779506689, NULL, NULL, NULL, 1748779506549, NULL, NULL, 0.2919339999998556, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNP2ZYG6D249BE414GFZDHV', 'bulk', 'completed', 'quick', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.3', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '3', NULL, NULL, NULL, '3', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(162, 1748779507087, 1748779507314, 1748779507087, 1748779507162424, 1748779507314, NULL, NULL, NULL, 1748779507162, NULL, NULL, 3.5861320000003616, -1, 5, 0, 1, 7, 0, 3, false, false, 'unique/01JWNP37A8CZCC4BJPA352TNXH', 'unique', 'completed', 'quick', '1748779507162424:unique-worker:9beb3ee1c33709aa11034b9b~b.0', 'unique-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"owner"', NULL, NULL, NULL, '"owner"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"kind":"unique","key":"locked"}', NULL),
	(165, 1748779511769, 1748779511965, 1748779511769, 0, 1748779511965, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 6, 0, 0, 7, 0, 3, false, false, 'transfers/01JWNP3BYEC4QB92K6N3EB4HKS', 'transfers', 'cancelled', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"suspended cancelled"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'suspended'),
	(173, 1748779512000, 1748779512238, 1748779512000, 1748779512147439, 1748779512238, NULL, NULL, NULL, 1748779512147, NULL, NULL, 53.776474000000235, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNP3C5R58FM2STBFMQ6855Q', 'accounts', 'completed', 'account', '1748779512147439:first-worker:8f9ced54e2bc0ced1bb09245.0', 'first-worker', '["account/payer","opening"]', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"payer","message":"deposit","version":2}}}', NULL, NULL, '100', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/payer'),
	(174, 1748779512016, 1748779512238, 1748779512016, 1748779512147439, 1748779512238, NULL, NULL, NULL, 1748779512147, NULL, NULL, 48.879577000000154, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNP3C6B3DE16E9FBZME1CF2', 'accounts', 'completed', 'account', '1748779512147439:first-worker:8f9ced54e2bc0ced1bb09245.1', 'first-worker', '["account/closed","opening"]', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"closed","message":"deposit","version":2}}}', NULL, NULL, '100', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/closed'),
	(175, 1748779512025, 1748779512238, 1748779512025, 1748779512147439, 1748779512238, NULL, NULL, NULL, 1748779512147, NULL, NULL, 48.82590100000016, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNP3C6NE3ZY7V556WHPQ3GG', 'accounts', 'completed', 'account', '1748779512147439:first-worker:8f9ced54e2bc0ced1bb09245.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"interest","due":"1h","amount":1}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(176, 1748779512041, 1748779512309, 1748779512257, 1748779512268044, 1748779512309, NULL, NULL, NULL, 1748779512268, NULL, NULL, 22.996703000000252, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNP3C700N0M7W2WP8R8VNBB', 'accounts', 'completed', 'account', '1748779512268044:first-worker:656ca7c0ddde2fc851093f1b.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"interest","due":"2h","amount":2}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(177, 1748779512059, 1748779512410, 1748779512334, 1748779512337834, 1748779512410, NULL, NULL, NULL, 1748779512337, NULL, NULL, 29.183129999999892, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNP3C7M8XDBNSP6RFM4A7VV', 'accounts', 'completed', 'account', '1748779512337834:first-worker:e1ffe88c68fddc673a10ce8e.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"cleared","due":"1h","amount":4}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(178, 1748779512077, 1748779512485, 1748779512424, 1748779512430336, 1748779512485, NULL, NULL, NULL, 1748779512430, NULL, NULL, 24.758374000000003, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNP3C86A6ZETEKSWWCVMEZC', 'accounts', 'completed', 'account', '1748779512430336:first-worker:9f12c1be31564d62af9184ed.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"unplan","version":2}}}', NULL, NULL, '"cleared"', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(186, 1748779512741, 1748779512897, 1748779512741, 1748779512840336, 1748779512897, NULL, NULL, NULL, 1748779512840, NULL, NULL, 18.255863000000318, -1, 6, 0, 1, 7, 0, 3, false, false, 'sessions/01JWNP3CWW7CE50XAE51GHKS1H', 'sessions', 'completed', 'session', '1748779512840336:first-worker:bbb3342e2eb614d1be68edb4.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"abandoned","message":"open","version":1}}}', NULL, NULL, '"ada"', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'session/abandoned'),
	(190, 1748779513134, 1748779513388, 1748779513134, 1748779513334704, 1748779513388, NULL, NULL, NULL, 1748779513334, NULL, NULL, 38.129063000000315, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP3D9630J35A9V918GAE12', 'orders', 'completed', 'order', '1748779513334704:first-worker:23f67a144b0302b43c75d571.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"expiring","message":"xstate.init","version":1}}}', NULL, NULL, '1', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/expiring'),
	(191, 1748779513157, 1748779513388, 1748779513157, 1748779513334704, 1748779513388, NULL, NULL, NULL, 1748779513334, NULL, NULL, 38.103955999999926, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP3D9T3D5A0JVJEEZAB5Y9', 'orders', 'completed', 'order', '1748779513334704:first-worker:23f67a144b0302b43c75d571.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"held","message":"xstate.init","version":1}}}', NULL, NULL, '2', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/held'),
	(180, 1748779512101, 1748779512600, 1748779512530, 1748779512534649, 1748779512600, NULL, NULL, NULL, 1748779512534, NULL, NULL, 25.375911999999516, -1, 6, 0, 1, 7, 0, 3, false, false, 'accounts/01JWNP3C8Y9BCW3W6GS066ZME2', 'accounts', 'completed', 'account', '1748779512534649:first-worker:13c139d17428b2b4dad74262.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"plan","version":2}}}', NULL, NULL, '{"name":"fee","due":"3650d","amount":16}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account/saver'),
	(199, 1748779513280, 1748779513745, 1748779513638, 1748779513648117, 1748779513745, NULL, NULL, NULL, 1748779513648, NULL, NULL, 41.408918999999514, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP3DDX7JPNE9HZSX4BX91B', 'orders', 'completed', 'order', '1748779513648117:first-worker:9f0259ae3dbdfeaa3c161539.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"APPROVE","version":1}}}', NULL, NULL, '{"by":"ada"}', NULL, NULL, NULL, '{"isHandled":true,"value":"reviewing","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/reviewing'),
	(193, 1748779513187, 1748779513388, 1748779513187, 1748779513334704, 1748779513388, NULL, NULL, NULL, 1748779513334, NULL, NULL, 38.12884000000031, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP3DB0FVJ76GG1SGYP6CKS', 'orders', 'completed', 'order', '1748779513334704:first-worker:23f67a144b0302b43c75d571.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"shipping","message":"xstate.init","version":1}}}', NULL, NULL, '3', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/shipping'),
	(195, 1748779513220, 1748779513388, 1748779513220, 1748779513334704, 1748779513388, NULL, NULL, NULL, 1748779513334, NULL, NULL, 38.029694999999265, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP3DC1C9FJXZ3DYB6HGRZJ', 'orders', 'completed', 'order', '1748779513334704:first-worker:23f67a144b0302b43c75d571.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"recalled","message":"xstate.init","version":1}}}', NULL, NULL, '4', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/recalled'),
	(197, 1748779513249, 1748779513482, 1748779513249, 1748779513409443, 1748779513482, NULL, NULL, NULL, 1748779513409, NULL, NULL, 50.37297000000035, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP3DCRAV1JZC677MTCJJYC', 'orders', 'completed', 'order', '1748779513409443:first-worker:a145fbc29b7fefce48f72cc9.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"xstate.init","version":1}}}', NULL, NULL, '5', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/reviewing'),
	(200, 1748779513297, 1748779513482, 1748779513297, 1748779513409443, 1748779513482, NULL, NULL, NULL, 1748779513409, NULL, NULL, 50.74329899999975, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP3DE87518HHFR1PRME22J', 'orders', 'completed', 'order', '1748779513409443:first-worker:a145fbc29b7fefce48f72cc9.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"xstate.init","version":1}}}', NULL, NULL, '6', NULL, NULL, NULL, '{"isHandled":true,"value":"open","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/paying'),
	(192, 1748779513177, 1748779513482, 1748779513398, 1748779513409443, 1748779513482, NULL, NULL, NULL, 1748779513409, NULL, NULL, 52.17743900000005, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP3DAN9ATNHQCWJB6VXB7Y', 'orders', 'completed', 'order', '1748779513409443:first-worker:a145fbc29b7fefce48f72cc9.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"held","message":"HOLD","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"held","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/held'),
	(194, 1748779513209, 1748779513482, 1748779513398, 1748779513409443, 1748779513482, NULL, NULL, NULL, 1748779513409, NULL, NULL, 52.23592499999995, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP3DBF4G49J6J4B5H98EAH', 'orders', 'completed', 'order', '1748779513409443:first-worker:a145fbc29b7fefce48f72cc9.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"shipping","message":"SHIP","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"shipping","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/shipping'),
	(196, 1748779513233, 1748779513615, 1748779513398, 1748779513515699, 1748779513615, NULL, NULL, NULL, 1748779513515, NULL, NULL, 56.53069599999981, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP3DC9EPDP8B6G2YW2CHF3', 'orders', 'completed', 'order', '1748779513515699:first-worker:a6b4a890e2642f38b2381790.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"recalled","message":"SHIP","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"shipping","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/recalled'),
	(198, 1748779513271, 1748779513615, 1748779513509, 1748779513515699, 1748779513615, NULL, NULL, NULL, 1748779513515, NULL, NULL, 56.11073600000054, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP3DDH9463NCY3WRTANQBP', 'orders', 'completed', 'order', '1748779513515699:first-worker:a6b4a890e2642f38b2381790.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"REVIEW","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"reviewing","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/reviewing'),
	(212, 1748779513862, 1748779517618, 1748779513862, 1748779517174854, 1748779517618, NULL, NULL, NULL, 1748779517174, NULL, NULL, 304.2882840000002, -1, 6, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP3E027XZV0STF7PH84999', 'orders', 'completed', 'order', '1748779517174854:killed:97d4facdbf1acce681cb9cf3.2', 'killed', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"PAY","version":1}}}', NULL, NULL, '{}', NULL, NULL, NULL, '{"isHandled":true,"value":"paying","status":"active"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'order/paying'),
	(229, 1748779527215, 1748779527649, 1748779527215, 1748779527436628, 1748779527649, NULL, NULL, NULL, 1748779527436, NULL, NULL, NULL, -1, 8, 0, 1, 7, 0, 3, false, false, 'plain/01JWNP3V1A36V7BMM58RCGWXFB', 'plain', 'dlq', 'pay', '1748779527436628:first-worker:65dd9da0eb1550f10471f344.2', 'first-worker', NULL, NULL, NULL, 'STEP_FAILED', NULL, NULL, '{"code":"STEP_FAILED","message":"the step ''charge'' failed for good: secret reason","name":"HoldfastError","stack":"HoldfastError: the step ''charge'' failed for good: secret reason","cause":{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true},"step":"charge"}', '[{"job_seq":229,"lease_epoch":1748779527436628,"started_at":1748779527436,"finished_at":1748779527649,"duration_ms":132.338976,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"STEP_FAILED","message":"the step ''charge'' failed for good: secret reason","name":"HoldfastError","stack":"HoldfastError: the step ''charge'' failed for good: secret reason","cause":{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true},"step":"charge"}}]', 'null', NULL, NULL, NULL, NULL, NULL, NULL, '[{"lease_epoch" : 1748779527436628, "number" : 1, "line" : "{\"at\":1748779527505,\"level\":\"warn\",\"attempt\":1,\"msg\":\"secret line\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779527595, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"failed\",\"durationMs\":20,\"failure\":{\"code\":\"DECLINED\",\"message\":\"secret reason\",\"name\":\"PermanentError\",\"stack\":\"PermanentError: secret reason\",\"permanent\":true},\"tries\":1,\"leaseEpoch\":1748779527436628}", "value" : "\\x"}]', NULL, NULL),
	(227, 1748779527176, 1748779527734, 1748779527176, 1748779527436628, 1748779527734, NULL, NULL, NULL, 1748779527436, NULL, NULL, 121.24658999999997, -1, 8, 0, 1, 7, 0, 3, false, false, 'plain/01JWNP3TYND10K6F9DW2GHXF3T', 'plain', 'completed', 'echo', '1748779527436628:first-worker:65dd9da0eb1550f10471f344.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3039366564326366336463363431373935356238636238332f76616c7565732f356437333762356561383265623536383865633432313633222c226279746573223a313130322c22736861323536223a22687873505347584a425558664a375370457242546434615a4743342b6f51704f6c366956304b486f2b376f3d222c22666f726d223a2274657874227d', NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3039366564326366336463363431373935356238636238332f76616c7565732f303335323836643135633732323138353534356439306138222c226279746573223a313130322c22736861323536223a22687873505347584a425558664a375370457242546434615a4743342b6f51704f6c366956304b486f2b376f3d222c22666f726d223a2274657874227d', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(233, 1748779528198, 1748779528438, 1748779528198, 1748779528354479, 1748779528438, NULL, NULL, NULL, 1748779528354, NULL, NULL, NULL, -1, 8, 0, 1, 7, 0, 3, false, false, 'encrypted/01JWNP3W041DKCP6TJXNWYA399', 'encrypted', 'dlq', 'pay', '1748779528354479:first-worker:cf38ea14dca0a31664d21c27.2', 'first-worker', NULL, NULL, NULL, 'STEP_FAILED', NULL, NULL, '{"code":"STEP_FAILED","message":"[encrypted]","step":"charge","encoded":"wQIBAmsx0k3uqu5DOFI9MGtIKWbZ2pHbwouugYr46arreDLWW9poaltR+pm4+UInubZQ/D8GujqYtFCDCKZYQPqowyJynwUzZEr/KsEbSQ8y9kVeAwV1h2pyNvrt0jhxmIhBymLSxVgQwU3ZYN1DIsBBrjkKsNiCXZECP9C7klOWcbwy+gGIxLWMgqFVx4smTW7EtVV1QP42hBT1ydAiCaSR4DLgH2GjJJHZIfGCSqOVOgj5mqRmrh+AmV9ZOAvGXr1HJurVbvKN8tsxWUVNvWZIryUp8F2c2ZxF6XLb+Vh/DXFJjPkhz9kK51ZeEfqWPx1O5eMM/Ro1oBtLGCJ3KcWj42F5IIp5kUh3Y3qGLM2kXkXnoEBVR7sDwM8VKLbsNHogKrP9IS7Q7ZgTnkyr4qR6l29WrhCnaOcOTGW/keo+N289MXBGMO5OBptwKA3IPbN6l4y3PxZwqJCNn44LwZTM9eBmVJLlZ7ZBzbn2"}', '[{"job_seq":233,"lease_epoch":1748779528354479,"started_at":1748779528354,"finished_at":1748779528438,"duration_ms":30.449866000000384,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"STEP_FAILED","message":"[encrypted]","step":"charge","encoded":"wQIBAmsx0k3uqu5DOFI9MGtIKWbZ2pHbwouugYr46arreDLWW9poaltR+pm4+UInubZQ/D8GujqYtFCDCKZYQPqowyJynwUzZEr/KsEbSQ8y9kVeAwV1h2pyNvrt0jhxmIhBymLSxVgQwU3ZYN1DIsBBrjkKsNiCXZECP9C7klOWcbwy+gGIxLWMgqFVx4smTW7EtVV1QP42hBT1ydAiCaSR4DLgH2GjJJHZIfGCSqOVOgj5mqRmrh+AmV9ZOAvGXr1HJurVbvKN8tsxWUVNvWZIryUp8F2c2ZxF6XLb+Vh/DXFJjPkhz9kK51ZeEfqWPx1O5eMM/Ro1oBtLGCJ3KcWj42F5IIp5kUh3Y3qGLM2kXkXnoEBVR7sDwM8VKLbsNHogKrP9IS7Q7ZgTnkyr4qR6l29WrhCnaOcOTGW/keo+N289MXBGMO5OBptwKA3IPbN6l4y3PxZwqJCNn44LwZTM9eBmVJLlZ7ZBzbn2"}}]', NULL, '\xc10201026b3191d6e194bb36671bfde43a432daee3c17e5b596db1e0a94d2eacb8bdc485393593', NULL, NULL, NULL, NULL, NULL, '[{"lease_epoch" : 1748779528354479, "number" : 1, "line" : "{\"at\":1748779528382,\"level\":\"warn\",\"attempt\":1,\"msg\":\"[encrypted]\",\"fields\":{},\"encoded\":\"wQIBAmsxqeCsDfgiSMpiojsliwl7/Vuwy/bGmqRoxPJDK+M2I3nD9CAJOnpFKlzaHDsBb2hYWJ0RsewaWYvZybxeJ2utrOfcdw8xluJB7bWCDHwcVRcAdv3hASaJqHbpEavIl+49w+2qWwutlIiVNAYg\"}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779528409, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"failed\",\"durationMs\":0,\"failure\":{\"code\":\"DECLINED\",\"message\":\"[encrypted]\",\"permanent\":true},\"tries\":1,\"leaseEpoch\":1748779528354479}", "value" : "\\xc10201026b31704a250f9a578254f31bf04b605e4ca4bd38b035b79e167cabd1936e43c1343b5e26f89ba88f9253690d1e31696a14dc5b07551eaa3eac747906f9b033cf0543080a4420b870764762ab19a76d99764511626067808e52836737c78e4a86edeeeeef127f5ef46e69d7887c5d6664e64f11221f058f2cf6e91f31dbb1613b69fa1a7c32317e864d8d56f38bc55bcf6f1e53ed8f2c14c6e90ffffe91"}]', NULL, NULL),
	(231, 1748779528151, 1748779528527, 1748779528151, 1748779528354479, 1748779528527, NULL, NULL, NULL, 1748779528354, NULL, NULL, 32.52415299999984, -1, 8, 0, 1, 7, 0, 3, false, false, 'encrypted/01JWNP3VXP749B75AA5GFRA889', 'encrypted', 'completed', 'echo', '1748779528354479:first-worker:cf38ea14dca0a31664d21c27.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3039366564326366336463363431373935356238636238332f76616c7565732f666563333039393630303339656661333737613336376234222c226279746573223a313130322c22736861323536223a22564767515a6c363254686b5049475748582b4f4779583569787055387a36734d714b30614d6734475677413d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3039366564326366336463363431373935356238636238332f76616c7565732f373333343661663731643366613664346165396361306332222c226279746573223a313130322c22736861323536223a224641685a41514f385459557445394c686345754e775962725a76496331536e6a3748484b5231334b51316f3d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(235, 1748779528897, 1748779529069, 1748779528897, 1748779529006351, 1748779529069, NULL, NULL, NULL, 1748779529006, NULL, NULL, NULL, -1, 8, 0, 1, 7, 0, 3, false, false, 'ledger/01JWNP3WNADJSBZH8A2FEBEG38', 'ledger', 'dlq', 'entry', '1748779529006351:first-worker:240c58d261bbc05ec552b970.0', 'first-worker', NULL, NULL, NULL, 'DECLINED', NULL, '{"$holdfast":{"holdsSequence":true}}', '{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true}', '[{"job_seq":235,"lease_epoch":1748779529006351,"started_at":1748779529006,"finished_at":1748779529069,"duration_ms":0.6028959999998733,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DECLINED","message":"secret reason","name":"PermanentError","stack":"PermanentError: secret reason","permanent":true}}]', '"declined"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'account'),
	(238, 1748779529169, 1748779529321, 1748779529169, 1748779529230298, 1748779529321, NULL, NULL, NULL, 1748779529230, NULL, NULL, 47.3684830000002, -1, 8, 0, 1, 7, 0, 3, false, false, 'albums/01JWNP3WYC1CMA4ERJ9BXVBFAF', 'albums', 'completed', 'album', '1748779529230298:first-worker:e58c87ee024d1f89da1b3b0c.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"erased","message":"add","version":1}}}', NULL, NULL, '"private"', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'album/erased'),
	(239, 1748779529187, 1748779529321, 1748779529187, 1748779529230298, 1748779529321, NULL, NULL, NULL, 1748779529230, NULL, NULL, 45.35907899999984, -1, 8, 0, 1, 7, 0, 3, false, false, 'albums/01JWNP3WYR294WHGC6QXE915SQ', 'albums', 'completed', 'album', '1748779529230298:first-worker:e58c87ee024d1f89da1b3b0c.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"daily","message":"$timer","version":1,"timerChange":{"name":"snapshot","set":{"due":{"spanMs":86400000},"everyMs":86400000,"type":"add"}}}}}', NULL, NULL, '"tick"', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'album/daily'),
	(237, 1748779529156, 1748779529422, 1748779529156, 1748779529230298, 1748779529422, NULL, NULL, NULL, 1748779529230, NULL, NULL, 72.15768100000014, -1, 8, 0, 1, 7, 0, 3, false, false, 'albums/01JWNP3WXGCXT3XEEDKWVVJ3RG', 'albums', 'completed', 'album', '1748779529230298:first-worker:e58c87ee024d1f89da1b3b0c.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"large","message":"add","version":1}}}', NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3039366564326366336463363431373935356238636238332f76616c7565732f353735386530656436353135383331616261356232663039222c226279746573223a313130322c22736861323536223a22377851706148556c47327453696e6b6d6a76536d637450396c346d6e47534d5737793039563949746369303d222c22666f726d223a2274657874227d', NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'album/large'),
	(244, 1748779532776, 1748779533231, 1748779532776, 1748779532995145, 1748779533231, NULL, NULL, NULL, 1748779532995, NULL, NULL, 125.69081000000006, -1, 9, 0, 1, 7, 0, 3, false, false, 'calls/01JWNP40F0D5974Q1KW0ERCC12', 'calls', 'completed', 'call', '1748779532995145:first-worker:048a9bd080801499d47275ee.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"granted"', NULL, NULL, NULL, '"call granted"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779533139, "head" : "{\"name\":\"prepare\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":8,\"leaseEpoch\":1748779532995145}", "value" : "\"prepare granted\""},{"number" : 2, "at" : 1748779533177, "head" : "{\"name\":\"call\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":15,\"leaseEpoch\":1748779532995145}", "value" : "\"call granted\""}]', NULL, NULL),
	(248, 1748779533757, 1748779533785, 1748779533757, 0, 1748779533785, NULL, NULL, NULL, NULL, 1748783133785, NULL, NULL, -1, 9, 0, 0, 7, 0, 3, false, false, 'holdfast.events/01JWNP41DN3NY73VVDGYHP69FW', 'holdfast.events', 'cancelled', '$event', NULL, NULL, 'viewed/expired', NULL, NULL, NULL, NULL, '{"keepMs":3600000}', NULL, NULL, 'true', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(249, 1748779533803, 1748779534026, 1748779533803, 1748779533915161, 1748779534026, NULL, NULL, NULL, 1748779533915, NULL, NULL, 74.93706900000006, -1, 9, 0, 1, 7, 0, 3, false, false, 'orders/01JWNP41F8AJKSRP1VCR6Z35F7', 'orders', 'completed', 'order', '1748779533915161:first-worker:986846bdc7a10d15bb6730bb.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"sent"', NULL, NULL, NULL, NULL, '\x81a26174d40230', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779533990, "head" : "{\"name\":\"~event/paid/sent\",\"kind\":\"signal\",\"outcome\":\"open\",\"durationMs\":null,\"spanMs\":315360000000,\"leaseEpoch\":1748779533915161}", "value" : "\\x"},{"number" : 2, "at" : 1748779533990, "head" : "{\"name\":\"~event/paid/sent\",\"kind\":\"signal\",\"outcome\":\"done\",\"durationMs\":6,\"leaseEpoch\":1748779533915161}", "value" : "\\x81a26174d40230"}]', NULL, NULL),
	(253, 1748779534276, 1748779534392, 1748779534276, 1748779534323423, 1748779534392, NULL, NULL, NULL, 1748779534323, NULL, NULL, NULL, -1, 9, 0, 1, 7, 0, 3, false, false, 'shipments/01JWNP41Y2FCF6AZ9P7B9SP9X0', 'shipments', 'dlq', 'shipment', '1748779534323423:first-worker:0bd828fbc22ee486e3c45475.0', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","step":"ship","permanent":true}', '[{"job_seq":253,"lease_epoch":1748779534323423,"started_at":1748779534323,"finished_at":1748779534392,"duration_ms":27.68302700000004,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","step":"ship","permanent":true}}]', 'null', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"at": 1748779534354, "head": "{\"name\":\"pack\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779534323423}", "value": "\"pack\"", "number": 1}, {"at": 1748779534640, "key": ":01JWNP42608B1X3TH9KD10VVD1", "name": "address", "value": "\"Main Street\"", "signal": 1}, {"key": ">shipments/01JWNP421RC43VPHK62FSZAPD4"}]', NULL, NULL),
	(255, 1748779534949, 1748779535046, 1748779534949, 1748779535006274, 1748779535046, NULL, NULL, NULL, 1748779535006, NULL, NULL, 14.954267999999502, -1, 9, 0, 1, 10000, 0, 3, true, false, 'chats/01JWNP42JD5TTZNPPP7CVW082X', 'chats', 'completed', 'support', '1748779535006274:first-worker:e0ce8008c333e279dc933cfd.0', 'first-worker', '["support/edited","write:7bbd619c-652c-4fab-949e-3e9031498853"]', NULL, NULL, NULL, '{"kind":"fixed","attempts":10000,"baseMs":2000,"capMs":2000,"jitter":0}', '{"$holdfast":{"entity":{"key":"edited","message":"write","version":1}}}', NULL, NULL, '{"turn":"7bbd619c-652c-4fab-949e-3e9031498853","version":"T1PNoYwrqgwDVLtfmj7L5e0Sq02OEbqHPC8RFhICuUU","messages":[{"id":"imported edited","role":"user","parts":[{"type":"text","text":"imported edited"}]},{"id":"kept","role":"assistant","parts":[{"type":"text","text":"kept"}]},{"id":"removed","role":"assistant","parts":[{"type":"text","text":"removed"}]}]}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'support/edited'),
	(256, 1748779535205, 1748779535378, 1748779535205, 1748779535332530, 1748779535378, NULL, NULL, NULL, 1748779535332, NULL, NULL, 15.126115000000027, -1, 9, 0, 1, 10000, 0, 3, true, false, 'chats/01JWNP42TG31BQGGJ829H62XFB', 'chats', 'completed', 'support', '1748779535332530:first-worker:df6cb33d600e9fd4053e0e4a.0', 'first-worker', '["support/approval","write:ef1bf02a-f158-486a-840f-f3ef391ddfa4"]', NULL, NULL, NULL, '{"kind":"fixed","attempts":10000,"baseMs":2000,"capMs":2000,"jitter":0}', '{"$holdfast":{"entity":{"key":"approval","message":"write","version":1}}}', NULL, NULL, '{"turn":"ef1bf02a-f158-486a-840f-f3ef391ddfa4","version":"T1PNoYwrqgwDVLtfmj7L5e0Sq02OEbqHPC8RFhICuUU","messages":[{"id":"imported approval","role":"user","parts":[{"type":"text","text":"imported approval"}]}]}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'support/approval'),
	(257, 1748779535250, 1748779535441, 1748779535385, 1748779535396471, 1748779535441, NULL, NULL, NULL, 1748779535396, NULL, NULL, 7.825550999999905, -1, 9, 0, 1, 7, 0, 3, false, false, 'chats/01JWNP42VSAACY8XNWFKQBTB3B', 'chats', 'completed', 'support', '1748779535396471:first-worker:bec1efee1829273b24898be6.0', 'first-worker', '["support/approval","ask:turn-1"]', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"approval","message":"ask","version":1}}}', NULL, NULL, NULL, '\x84a47475726ea67475726e2d31a76d65737361676583a26964a6526566756e64a4726f6c65a475736572a570617274739182a474797065a474657874a474657874a6526566756e64a76368616e676573c70001a26174cb427972b620b45000', NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'support/approval'),
	(258, 1748779535286, 1748779536211, 1748779535446, 1748779535454166, 1748779536211, NULL, NULL, NULL, 1748779535454, NULL, NULL, 714.2167800000007, -1, 9, 0, 1, 7, 0, 3, false, false, 'chats/01JWNP42XJCAF54GWTZF76ZF17', 'chats', 'completed', 'support', '1748779535454166:first-worker:c2e618d7d6400230eabfc57a.0', 'first-worker', '["support/approval","answer:turn-1"]', NULL, NULL, NULL, NULL, '{"chatTurn":"turn-1","$holdfast":{"entity":{"key":"approval","message":"answer","version":1}}}', NULL, NULL, '{"turn":"turn-1","body":{},"user":"ada"}', NULL, NULL, NULL, NULL, '\x', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779535593, "head" : "{\"name\":\"model:bd851ada1e\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":26,\"leaseEpoch\":1748779535454166}", "value" : "{\"digest\":\"b89aecb51d\",\"parts\":[{\"type\":\"tool-call\",\"toolCallId\":\"call-1\",\"toolName\":\"refund\",\"input\":\"{\\\"order\\\":7}\"},{\"type\":\"finish\",\"finishReason\":{\"unified\":\"tool-calls\",\"raw\":\"tool-calls\"},\"usage\":{\"inputTokens\":{\"total\":3},\"outputTokens\":{\"total\":5}}}]}"},{"number" : 2, "at" : 1748779535666, "head" : "{\"name\":\"tool:refund:call-1:request\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":7,\"leaseEpoch\":1748779535454166}", "value" : "{\"type\":\"user-approval\",\"deadline\":2064139535635}"}]', NULL, 'support/approval'),
	(262, 1748779536501, 1748779536598, 1748779536501, 1748779536538464, 1748779536598, NULL, NULL, NULL, 1748779536538, NULL, NULL, 22.87092399999983, -1, 9, 0, 1, 7, 0, 3, false, false, 'ranked/01JWNP443CFHQT0JEDHMPBTNJV', 'ranked', 'completed', 'record', '1748779536538464:first-worker:a8f944f0e779b92a7e5b63e5.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"first"', NULL, '"progress first"', NULL, '"output first"', NULL, NULL, '[{"lease_epoch" : 1748779536538464, "number" : 1, "line" : "{\"at\":1748779536574,\"level\":\"info\",\"attempt\":1,\"msg\":\"first\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779536559, "head" : "{\"name\":\"step\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779536538464}", "value" : "\"step first\""}]', NULL, NULL),
	(261, 1748779536485, 1748779536813, 1748779536701, 1748779536768599, 1748779536813, NULL, NULL, NULL, 1748779536768, NULL, NULL, 17.431352000000516, -1, 9, 0, 1, 7, 0, 3, false, false, 'ranked/01JWNP442HFKFJX10DY0VHBN1W', 'ranked', 'completed', 'record', '1748779536768599:first-worker:7e4e2e27148ed7ba211f5ccf.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"last"', NULL, '"progress last"', NULL, '"output last"', NULL, NULL, '[{"lease_epoch" : 1748779536768599, "number" : 1, "line" : "{\"at\":1748779536790,\"level\":\"info\",\"attempt\":1,\"msg\":\"last\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779536777, "head" : "{\"name\":\"step\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779536768599}", "value" : "\"step last\""}]', NULL, NULL),
	(263, 1748779536844, 1748779536933, 1748779536844, 1748779536905859, 1748779536933, NULL, NULL, NULL, 1748779536905, NULL, NULL, 8.018411999999444, -1, 9, 0, 1, 7, 0, 3, false, false, 'records/01JWNP44E83VHC418SHGJZ6FEM', 'records', 'completed', 'record', '1748779536905859:first-worker:c39bccf6ddecb62632085a5b.0', 'first-worker', 'completed', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"completed..................................................................................................................................................................................................................................................................................................."', NULL, '"progress completed..................................................................................................................................................................................................................................................................................................."', NULL, '"output completed..................................................................................................................................................................................................................................................................................................."', NULL, NULL, '[{"lease_epoch" : 1748779536905859, "number" : 1, "line" : "{\"at\":1748779536920,\"level\":\"info\",\"attempt\":1,\"msg\":\"completed...........\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779536917, "head" : "{\"name\":\"step\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779536905859}", "value" : "\"step completed...................................................................................................................................................................................................................................................................................................\""}]', NULL, NULL),
	(264, 1748779536892, 1748779536981, 1748779536892, 1748779536941604, 1748779536981, NULL, NULL, NULL, 1748779536941, NULL, NULL, NULL, -1, 9, 0, 1, 7, 0, 3, false, false, 'records/01JWNP44FKFMKMX95WHXPYPRXH', 'records', 'dlq', 'record', '1748779536941604:first-worker:82f4a7627f4ad57457e378f5.0', 'first-worker', 'failed', NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"failed","name":"PermanentError","stack":"PermanentError: failed","permanent":true}', '[{"job_seq":264,"lease_epoch":1748779536941604,"started_at":1748779536941,"finished_at":1748779536981,"duration_ms":13.229287000000113,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"failed","name":"PermanentError","stack":"PermanentError: failed","permanent":true}}]', '"failed......................................................................................................................................................................................................................................................................................................"', NULL, '"progress failed......................................................................................................................................................................................................................................................................................................"', NULL, NULL, NULL, NULL, '[{"lease_epoch" : 1748779536941604, "number" : 1, "line" : "{\"at\":1748779536954,\"level\":\"info\",\"attempt\":1,\"msg\":\"failed..............\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779536950, "head" : "{\"name\":\"step\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":0,\"leaseEpoch\":1748779536941604}", "value" : "\"step failed......................................................................................................................................................................................................................................................................................................\""}]', NULL, NULL),
	(268, 1748779541771, 1748779541873, 1748779541771, 1748779541847231, 1748779541873, NULL, NULL, NULL, 1748779541847, NULL, NULL, NULL, -1, 10, 0, 1, 7, 0, 3, false, false, 'repairs/01JWNP49892AH59Z6G3HRDQEPB', 'repairs', 'dlq', 'task', '1748779541847231:first-worker:e01db33896d69788e8db5900.0', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}', '[{"job_seq":268,"lease_epoch":1748779541847231,"started_at":1748779541847,"finished_at":1748779541873,"duration_ms":2.448827000000165,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}}]', '"open"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(269, 1748779541953, 1748779541993, 1748779541953, 1748779541968100, 1748779541993, NULL, NULL, NULL, 1748779541968, NULL, NULL, NULL, -1, 10, 0, 1, 7, 0, 3, false, false, 'repairs/01JWNP49DW4XHBZC3WC770DNSY', 'repairs', 'dlq', 'task', '1748779541968100:first-worker:b74774354c0977a30b29ef62.0', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}', '[{"job_seq":269,"lease_epoch":1748779541968100,"started_at":1748779541968,"finished_at":1748779541993,"duration_ms":0.5150190000003931,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}}]', '"replayed"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"key": ">repairs/01JWNP4ACG6VFDKDVN6NMR3BST"}]', NULL, NULL),
	(272, 1748779542435, 1748779542531, 1748779542435, 1748779542505300, 1748779542531, NULL, NULL, NULL, 1748779542505, NULL, NULL, NULL, -1, 10, 0, 1, 7, 0, 3, false, false, 'repairs/01JWNP49S6YZ52MG9F5WBE8000', 'repairs', 'dlq', 'task', '1748779542505300:first-worker:20403e56e55f3778426f6173.0', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, '{"$holdfast":{"invokedBy":"repairs/01JWNP49NGEFCHJ485MHF86FMG"}}', '{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}', '[{"job_seq":272,"lease_epoch":1748779542505300,"started_at":1748779542505,"finished_at":1748779542531,"duration_ms":1.6223909999998796,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}}]', '"restarted"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"key": ">caller"}]', NULL, NULL),
	(270, 1748779542028, 1748779542126, 1748779542028, 1748779542065416, 1748779542126, NULL, NULL, NULL, 1748779542065, NULL, NULL, NULL, -1, 10, 0, 1, 7, 0, 3, false, false, 'repairs/01JWNP49GAFZMPG5GSTH8WRGA0', 'repairs', 'dlq', 'task', '1748779542065416:first-worker:cbe13a5066ec64c0d12d6df4.0', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}', '[{"job_seq":270,"lease_epoch":1748779542065416,"started_at":1748779542065,"finished_at":1748779542126,"duration_ms":0.2900050000007468,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true}}]', '"replay removed"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"key": ">repairs/01JWNP4AJ58GKNW4M8VS44AJEC"}]', NULL, NULL),
	(271, 1748779542193, 1748779542810, 1748779542626, 1748779542644642, 1748779542810, NULL, NULL, NULL, 1748779542644, NULL, NULL, NULL, -1, 10, 0, 1, 7, 0, 3, false, false, 'repairs/01JWNP49NGEFCHJ485MHF86FMG', 'repairs', 'dlq', 'caller', '1748779542644642:first-worker:7a00cbaf717701370741856f.0', 'first-worker', NULL, NULL, NULL, 'INVOKE_FAILED', NULL, NULL, '{"code":"INVOKE_FAILED","message":"the sub-job repairs/01JWNP49S6YZ52MG9F5WBE8000 of ''task'' failed: down","name":"HoldfastError","stack":"HoldfastError: the sub-job repairs/01JWNP49S6YZ52MG9F5WBE8000 of ''task'' failed: down","cause":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true},"step":"task"}', '[{"job_seq":271,"lease_epoch":1748779542644642,"started_at":1748779542644,"finished_at":1748779542810,"duration_ms":131.21037400000023,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"INVOKE_FAILED","message":"the sub-job repairs/01JWNP49S6YZ52MG9F5WBE8000 of ''task'' failed: down","name":"HoldfastError","stack":"HoldfastError: the sub-job repairs/01JWNP49S6YZ52MG9F5WBE8000 of ''task'' failed: down","cause":{"code":"PERMANENT_ERROR","message":"down","name":"PermanentError","stack":"PermanentError: down","permanent":true},"step":"task"}}]', '"restarted"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"at": 1748779542320, "head": "{\"name\":\"task\",\"kind\":\"invoke\",\"outcome\":\"open\",\"durationMs\":null,\"spanMs\":316224000000,\"signal\":\"~invoke/repairs/01JWNP49S6YZ52MG9F5WBE8\",\"subJobs\":{\"type\":\"task\",\"queue\":\"repairs\",\"count\":1,\"startedAt\":1748779542310},\"leaseEpoch\":1748779542233365}", "value": "\\x", "number": 1}, {"at": 1748779542482, "head": "{\"name\":\"task\",\"kind\":\"invoke\",\"outcome\":\"open\",\"durationMs\":null,\"spanMs\":316224000000,\"signal\":\"~invoke/repairs/01JWNP49S6YZ52MG9F5WBE8\",\"subJobs\":{\"type\":\"task\",\"queue\":\"repairs\",\"count\":1,\"startedAt\":1748779542310},\"isEnqueued\":true,\"leaseEpoch\":1748779542233365}", "value": "\"gCSJtXjv_bot\"", "number": 2}, {"at": 1748779542767, "head": "{\"name\":\"task\",\"kind\":\"invoke\",\"outcome\":\"failed\",\"durationMs\":null,\"subJobs\":{\"type\":\"task\",\"queue\":\"repairs\",\"count\":1,\"startedAt\":1748779542310},\"failure\":{\"code\":\"PERMANENT_ERROR\",\"message\":\"down\",\"name\":\"PermanentError\",\"stack\":\"PermanentError: down\",\"permanent\":true},\"failedSubJob\":{\"id\":\"repairs/01JWNP49S6YZ52MG9F5WBE8000\",\"index\":0},\"leaseEpoch\":1748779542644642}", "value": "\\x", "number": 3}, {"at": 1748779542626, "key": ":~invoke/repairs/01JWNP49S6YZ52MG9F5WBE8", "name": null, "value": null, "signal": 1}, {"key": ">repairs/01JWNP4AF63450Y5C8C7WJH7PE"}]', NULL, NULL);
INSERT INTO holdfast.attempt VALUES
	(22, 1748779450379049, 1748779450379, 1748779450812, 1.1256670000002487, 1, 'failed', 'first-worker', '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}'),
	(109, 1748779497730336, 1748779497730, 1748779497904, 46.55425900000046, 1, 'released', 'first-worker', NULL),
	(110, 1748779497980060, 1748779497980, 1748779498148, 0.5083409999997457, 1, 'released', 'first-worker', NULL),
	(163, 1748779511443117, 1748779511443, 1748779511610, 13.810317999999825, 1, 'failed', 'first-worker', '{"code":"HANDLER_ERROR","message":"retry after 1h","name":"RetryAfter","retryAfterMs":3600000}'),
	(245, 1748779533214441, 1748779533214, 1748779533360, 99.36206300000003, 1, 'released', 'first-worker', NULL),
	(246, 1748779533376098, 1748779533376, 1748779533454, 50.95732700000008, 1, 'released', 'first-worker', NULL),
	(265, 1748779540445599, 1748779540445, 1748779540963, 438.7338420000001, 1, 'released', 'first-worker', NULL),
	(266, 1748779541323227, 1748779541323, 1748779541440, 66.7494200000001, 1, 'released', 'first-worker', NULL),
	(267, 1748779541626568, 1748779541626, 1748779541716, 61.34958900000038, 1, 'released', 'first-worker', NULL);
INSERT INTO holdfast.child VALUES
	(1748779480801, 3, 1, 'default/01JWNP26D5FYGK0ZZTWFABPDPB', 'default', '{"parents":["held/01JWNP26CX6WQ0FKCMYTNHWCV7"],"onFailure":"cancel","delayMs":0}'),
	(1748779488862, 4, 0, 'default/01JWNP2K52AF1HZWX712BA3002', 'default', '{"parents":["~subjob/default/01JWNP2JR7030BBY08N0QSFYAB:default/01JWNP2K52AF1HZWX712BA3:3:1:0:0"],"onFailure":"run","delayMs":0}'),
	(1748779489034, 4, 0, 'default/01JWNP2K9DC37F74YMS14K9001', 'default', '{"parents":["~subjob/default/01JWNP2JS020VP4EFKRMNGF410:default/01JWNP2K9DC37F74YMS14K9:2:1:0:0"],"onFailure":"run","delayMs":0}'),
	(4505348406858753, 4, 0, 'default/01JWNP2MXG74DV7ETQHXT5BRNE', 'default', '{"parents":[],"onFailure":"run","delayMs":null}'),
	(1748779536072, 9, 0, 'holdfast.events/01JWNP41QDB2W1RME0TZGXCVDN', 'holdfast.events', '{"parents":["~event/list"],"onFailure":"run","delayMs":0}');
INSERT INTO holdfast.counter VALUES
	(3, 'default', 'dlq', 2, '8f75157e-1de5-4fba-94ee-ef8510d4afb3'),
	(8, 'plain', 'dlq', 1, '5e6986a5-61d9-4242-98f9-d756b646e0f9'),
	(3, 'default', 'cancelled', 1, '6797445b-dc9b-4791-9413-7e520cc120a0'),
	(8, 'albums', 'completed', 3, 'eb60acf9-77a8-4165-b771-8b6f0709970e'),
	(6, 'orders', 'completed', 12, '5b9949e3-39bb-4ee6-818d-432fe7356c07'),
	(5, 'bulk', 'completed', 4, '287273fe-4cd5-4ec9-9543-79f4b9c97270'),
	(8, 'encrypted', 'completed', 1, '46f8100c-5202-43bb-a986-c385224d8e2f'),
	(6, 'sessions', 'completed', 1, '21c7023d-853e-4797-a938-52c0ed04c8da'),
	(8, 'plain', 'completed', 1, '27f57c96-16f6-4f47-bb43-759f41138f4e'),
	(2, 'acts', 'completed', 5, 'c8d782c7-d48f-45d4-aba7-716767faf377'),
	(4, 'default', 'completed', 2, 'ed9e5dd1-9b5c-45bc-9417-7d968618c262'),
	(2, 'values', 'completed', 17, '57a27b32-9d96-43e2-891b-54561a2d7eef'),
	(6, 'transfers', 'cancelled', 1, '010d21ca-c471-416d-9c91-69bd425bb004'),
	(3, 'default', 'completed', 1, '33218c8f-1872-4768-ae24-f411f9e302c3'),
	(4, 'secrets', 'completed', 1, '9a3d1f27-82f0-4e38-833e-94286381ee7f'),
	(2, 'brief', 'completed', 1, 'e7a3cf0f-0b4d-4716-ae0c-fc40bd488462'),
	(6, 'accounts', 'completed', 8, '88df5d11-5031-43b8-acc4-3b82ebf1e094'),
	(2, 'acts', 'dlq', 3, '32cb37aa-8c0e-41f4-aa49-cd8609322dbb'),
	(8, 'encrypted', 'dlq', 1, '09b8cae0-288f-4f44-80af-6378e59bc75c'),
	(4, 'default', 'dlq', 2, '263ff8aa-8397-4eb1-a3d1-f6f351cbbfaf'),
	(2, 'acts', 'cancelled', 1, '3c8b3173-2b83-4d42-84bc-c95244e29c9b'),
	(8, 'ledger', 'dlq', 1, 'c1061d2e-ec40-453e-8da7-c993eba601e8'),
	(5, 'unique', 'completed', 1, '8b504462-7678-4373-b1e3-eee01f83249f'),
	(9, 'calls', 'completed', 1, 'bcc666e7-d2ee-40d5-9f6d-60e73c4f0875'),
	(9, 'holdfast.events', 'cancelled', 1, 'd61ef055-dd3a-417f-a1f7-8915a513c190'),
	(9, 'holdfast.events', 'cancelled', 1, 'e9fafd40-7505-41cf-9179-57b1b41f0445'),
	(9, 'orders', 'completed', 1, 'a1f3d0cb-1e0c-4420-8a1e-14f5dc6aa0b6'),
	(9, 'shipments', 'dlq', 1, 'c026f7e1-acad-41a5-8f3c-0678d5432f90'),
	(9, 'chats', 'completed', 1, '1ebddb12-ca1a-42d0-b3dc-84fa6b27ab47'),
	(9, 'chats', 'completed', 1, '3ce13f1a-9d60-411f-b088-e6f717be3015'),
	(9, 'chats', 'completed', 1, '0013b1fd-b36c-4db2-9428-4059bfafea70'),
	(9, 'chats', 'completed', 1, '2ef6cec3-7b92-48f1-8c9a-bcc8a7adb08f'),
	(9, 'ranked', 'completed', 1, '4fa86475-8fdf-4f44-8249-606cc0df43b6'),
	(9, 'ranked', 'completed', 1, 'd1224c54-c5e7-4a3e-aa0c-ee53750985b4'),
	(9, 'records', 'completed', 1, '53e5c603-569f-4c54-9f0a-5e6c65dc2379'),
	(9, 'records', 'dlq', 1, '45cd084d-d729-4244-826f-0c70209996f8'),
	(10, 'repairs', 'dlq', 1, 'c7098f4d-bded-4b8d-9c32-ef7bafa17a44'),
	(10, 'repairs', 'dlq', 1, '3732dfdf-449c-4cec-92a0-36705f68f5f6'),
	(10, 'repairs', 'dlq', 1, 'e2b4ba54-a79e-469a-a1c9-3b1b4ca13af8'),
	(10, 'repairs', 'dlq', 1, '438573c2-e8f4-4dbb-8208-168cb7997c3b'),
	(10, 'repairs', 'dlq', 1, 'f9e11473-9fd0-4a7d-90cc-04d20ecd7f0d'),
	(10, 'repairs', 'cancelled', 1, '26a99e07-8e26-401b-a486-ec669bdce909'),
	(10, 'repairs', 'cancelled', -1, '772125aa-6711-4251-991c-5a7f7328dd40');
INSERT INTO holdfast.deduplication VALUES
	(1748865885300, 4, 'throttle["hooks","undo","default/01JWNP2GZC9HJCMCN64XXDNQ4S"]', 'hooks/01JWNP2HWDBJZ96FB0RNYB4A7D', NULL, NULL, NULL),
	(2064139485874, 4, 'throttle["default","task","period"]', 'default/01JWNP2JMK0TWCPSHBPA7QV2SJ', NULL, NULL, NULL),
	(NULL, 4, '["default","task","account"]', 'default/01JWNP2MTY849XA1NVK8CJNK05', NULL, NULL, NULL),
	(NULL, 4, '["default","reindex","busy"]', 'default/01JWNP2JPG3HF8GJ2EKFG6P7ZG', 'default/01JWNP2MXG74DV7ETQHXT5BRNE', 'default/01JWNP2MXG74DV7ETQHXT5BRNE', '[["6ceb7cb0","default/01JWNP2MXG74DV7ETQHXT5BRNE"]]'),
	(NULL, 4, '["default","reindex","idle"]', 'default/01JWNP2N1046K7SEBFR4FBR2X6', NULL, 'default/01JWNP2N1046K7SEBFR4FBR2X6', '[["6ceb7cb0","default/01JWNP2N511B50ZC0T6E191BY0"]]'),
	(NULL, 5, '["unique","quick","locked"]', 'unique/01JWNP37A8CZCC4BJPA352TNXH', NULL, NULL, NULL);
INSERT INTO holdfast.deduplication_deferred OVERRIDING SYSTEM VALUE VALUES
	(1, 5, '["unique","quick","locked"]');
INSERT INTO holdfast.dependency VALUES
	(3, 0, 'held/01JWNP26CX6WQ0FKCMYTNHWCV7', 'default/01JWNP26D5FYGK0ZZTWFABPDPB'),
	(3, 1, 'default/01JWNP269H3V0C5Y51Z1789VZX', 'default/01JWNP26D5FYGK0ZZTWFABPDPB'),
	(3, 1, 'default/01JWNP26BW323NVVHCEKQCMJ66', 'default/01JWNP26HF0T0AVC48ZP1XV95J'),
	(4, 0, 'default/01JWNP2JKC7EA0NMK6XF6F6A62', '~hook/'),
	(4, 0, 'default/01JWNP2JR7030BBY08N0QSFYAB', '~caller/default/01JWNP2JR7030BBY08N0QSFYAB:default/01JWNP2K52AF1HZWX712BA3:3:1:0:0'),
	(4, 0, 'default/01JWNP2JS020VP4EFKRMNGF410', '~caller/default/01JWNP2JS020VP4EFKRMNGF410:default/01JWNP2K9DC37F74YMS14K9:2:1:0:0'),
	(4, 0, 'default/01JWNP2K52AF1HZWX712BA3001', '~subjob/default/01JWNP2JR7030BBY08N0QSFYAB:default/01JWNP2K52AF1HZWX712BA3:3:1:0:0'),
	(4, 0, 'default/01JWNP2K52AF1HZWX712BA3002', '~subjob/default/01JWNP2JR7030BBY08N0QSFYAB:default/01JWNP2K52AF1HZWX712BA3:3:1:0:0'),
	(4, 0, 'default/01JWNP2K9DC37F74YMS14K9000', '~subjob/default/01JWNP2JS020VP4EFKRMNGF410:default/01JWNP2K9DC37F74YMS14K9:2:1:0:0'),
	(4, 0, 'default/01JWNP2K9DC37F74YMS14K9001', '~subjob/default/01JWNP2JS020VP4EFKRMNGF410:default/01JWNP2K9DC37F74YMS14K9:2:1:0:0'),
	(4, 1, 'default/01JWNP2K52AF1HZWX712BA3000', '~subjob/default/01JWNP2JR7030BBY08N0QSFYAB:default/01JWNP2K52AF1HZWX712BA3:3:1:0:0'),
	(4, 0, 'default/01JWNP2N7GD1Y7TPTHS8CZG1H6', '~hook/'),
	(4, 0, 'default/01JWNP2N8X3Y581633CQP9PQRZ', '~hook/'),
	(6, 0, 'orders/01JWNP3DKR38DZTDXH6DSRQZZY', '~task/eyJuYW1lIjoib3JkZXIiLCJhZGRyZXNzIjp7ImtleSI6InNoaXBwaW5nIiwibWVzc2FnZSI6InhzdGF0ZS5yZXN1bHQiLCJ2ZXJzaW9uIjoxLCJ0YXNrIjp7Im5hbWUiOiIyOnNoaXAiLCJpZCI6Im9yZGVycy8wMUpXTlAzREtSMzhEWlREWEg2RFNSUVpaWSJ9fX0'),
	(6, 0, 'orders/01JWNP3DQAE4EFVP85XKKRZABJ', '~task/eyJuYW1lIjoib3JkZXIiLCJhZGRyZXNzIjp7ImtleSI6InJlY2FsbGVkIiwibWVzc2FnZSI6InhzdGF0ZS5yZXN1bHQiLCJ2ZXJzaW9uIjoxLCJ0YXNrIjp7Im5hbWUiOiIyOnNoaXAiLCJpZCI6Im9yZGVycy8wMUpXTlAzRFFBRTRFRlZQODVYS0tSWkFCSiJ9fX0'),
	(6, 0, 'orders/01JWNP3DKR38DZTDXH6DSRQZZY', '~caller/orders/01JWNP3DKR38DZTDXH6DSRQZZY:shipments/01JWNP3DRHR5QY33CCH7MYY:1:1:1:0'),
	(6, 0, 'shipments/01JWNP3DRHR5QY33CCH7MYY000', '~subjob/orders/01JWNP3DKR38DZTDXH6DSRQZZY:shipments/01JWNP3DRHR5QY33CCH7MYY:1:1:1:0'),
	(6, 0, 'orders/01JWNP3DQAE4EFVP85XKKRZABJ', '~caller/orders/01JWNP3DQAE4EFVP85XKKRZABJ:shipments/01JWNP3DWTQ2EWREPCRGZMQ:1:1:1:0'),
	(6, 0, 'shipments/01JWNP3DWTQ2EWREPCRGZMQ000', '~subjob/orders/01JWNP3DQAE4EFVP85XKKRZABJ:shipments/01JWNP3DWTQ2EWREPCRGZMQ:1:1:1:0'),
	(6, 0, 'orders/01JWNP3HKAC79EJPK62RK2TTK2', '~task/eyJuYW1lIjoib3JkZXIiLCJhZGRyZXNzIjp7ImtleSI6InBheWluZyIsIm1lc3NhZ2UiOiJ4c3RhdGUucmVzdWx0IiwidmVyc2lvbiI6MSwidGFzayI6eyJuYW1lIjoiMjpjaGFyZ2UiLCJpZCI6Im9yZGVycy8wMUpXTlAzSEtBQzc5RUpQSzYyUksyVFRLMiJ9fX0'),
	(8, 0, 'questions/01JWNP3XAM1NHRPWXK1GWMSQS1', '~caller/questions/01JWNP3XAM1NHRPWXK1GWMSQS1:albums/01JWNP3XEJKTE8ACSST6422:1:1:0:0'),
	(8, 0, 'albums/01JWNP3XEJKTE8ACSST6422000', '~subjob/questions/01JWNP3XAM1NHRPWXK1GWMSQS1:albums/01JWNP3XEJKTE8ACSST6422:1:1:0:0'),
	(9, 0, 'holdfast.events/01JWNP41QDB2W1RME0TZGXCVDN', '~event/orders/01JWNP41FE16N17PY4VQKQQ6Q2:2064139534067:fmV2ZW50L3BhaWQvdW5zZW50'),
	(9, 0, 'holdfast.events/01JWNP41QDB2W1RME0TZGXCVDN', '~event/orders/01JWNP41FYF5YP0SN449F4QPRN:2064139534114:fmV2ZW50L3BhaWQvdW5zZW50'),
	(9, 0, 'chats/01JWNP43SX4A8ZDJ80073AJQAZ', '~task/eyJuYW1lIjoic3VwcG9ydCIsImFkZHJlc3MiOnsia2V5IjoiYXBwcm92YWwiLCJtZXNzYWdlIjoiYXBwcm92YWwiLCJ2ZXJzaW9uIjoxLCJ0YXNrIjp7Im5hbWUiOiI5VEI0WVdkR1E0ZjVZOTN5dzkyUlRqOElGZ2NQVVNSd3luU1lCTnFhSFJnIiwiaWQiOiJjaGF0cy8wMUpXTlA0M1NYNEE4WkRKODAwNzNBSlFBWiJ9fX0'),
	(10, 1, 'repairs/01JWNP49S6YZ52MG9F5WBE8000', '~subjob/repairs/01JWNP49NGEFCHJ485MHF86FMG:repairs/01JWNP49S6YZ52MG9F5WBE8:1:1:0:0');
INSERT INTO holdfast.enqueue_limiter VALUES
	(2, 'limited', 6, 2592000000, 12959992494, 1748779462953, NULL, NULL),
	(3, 'ledger', 1, 3600000, 3600000, 8640000000000000, true, NULL),
	(4, 'hooks', 1, 3600000, 3600000, 1748779485373, NULL, NULL),
	(4, 'tenants', 0, 1, 0, 0, NULL, true),
	(5, 'ledger', 1, 3600000, 3600000, 8640000000000000, true, NULL);
INSERT INTO holdfast.enqueue_receipt VALUES
	(5, 1748779536363, 9, 'chats', '965d3389873eb83aefe2661d'),
	(10, 1748779511892, 6, 'transfers', 'c44ffde8e14d6b9394870ebb'),
	(19, 1748779512752, 6, 'sessions', 'c44ffde8e14d6b9394870ebb'),
	(34, 1748779518075, 6, 'accounts', 'c44ffde8e14d6b9394870ebb'),
	(35, 1748779518125, 6, 'orders', 'c44ffde8e14d6b9394870ebb'),
	(2, 1748779528947, 8, 'ledger', '619af4b736b0a97d03530c59'),
	(7, 1748779529777, 8, 'albums', '619af4b736b0a97d03530c59');
INSERT INTO holdfast.entity VALUES
	(1748779512247, 6, 'accounts', 'account', 'payer', 'accounts/01JWNP3C5R58FM2STBFMQ6855Q', '{"version":2,"activeAt":1748779512199,"timers":[]}', NULL, '\x83a86f70656e65644174d40230a762616c616e6365c70303313030a7656e74726965739164'),
	(1748779512247, 6, 'accounts', 'account', 'closed', 'accounts/01JWNP3C6B3DE16E9FBZME1CF2', '{"version":2,"activeAt":1748779512206,"timers":[]}', NULL, '\x83a86f70656e65644174d40230a762616c616e6365c70303313030a7656e74726965739164'),
	(1748779535051, 9, 'chats', 'support', 'edited', 'chats/01JWNP42JD5TTZNPPP7CVW082X', '{"version":1,"activeAt":1748779535021,"timers":[]}', '{"messages":[{"id":"imported edited","role":"user","parts":[{"type":"text","text":"imported edited"}]},{"id":"kept","role":"assistant","parts":[{"type":"text","text":"kept"}]},{"id":"removed","role":"assistant","parts":[{"type":"text","text":"removed"}]}],"turns":["7bbd619c-652c-4fab-949e-3e9031498853"],"open":null,"deadlines":[]}', NULL),
	(1748779536215, 9, 'chats', 'support', 'approval', 'chats/01JWNP42XJCAF54GWTZF76ZF17', '{"version":1,"activeAt":1748779536189,"timers":[],"tasks":[{"name":"9TB4YWdGQ4f5Y93yw92RTj8IFgcPUSRwynSYBNqaHRg","id":"chats/01JWNP43SX4A8ZDJ80073AJQAZ"}]}', '{"messages":[{"id":"imported approval","role":"user","parts":[{"type":"text","text":"imported approval"}]},{"id":"Refund","role":"user","parts":[{"type":"text","text":"Refund"}]},{"id":"chats/01JWNP42XJCAF54GWTZF76ZF17","role":"assistant","parts":[{"type":"step-start"},{"type":"tool-refund","toolCallId":"call-1","state":"input-available","input":{"order":7}}]}],"turns":["ef1bf02a-f158-486a-840f-f3ef391ddfa4","turn-1"],"open":null,"deadlines":[["call-1",2064139535635]],"approvals":[{"body":{},"user":"ada","contexts":{"messageId":"chats/01JWNP42XJCAF54GWTZF76ZF17","byTool":[],"offers":[["refund",true]]},"id":"9TB4YWdGQ4f5Y93yw92RTj8IFgcPUSRwynSYBNqaHRg","messageId":"chats/01JWNP42XJCAF54GWTZF76ZF17","toolCallId":"call-1","request":{"id":"aitxt-JDNrpbv9l1W9pZdRnIprvzdn"}}],"contexts":{"messageId":"chats/01JWNP42XJCAF54GWTZF76ZF17","byTool":[],"offers":[["refund",true]]},"serverTools":["refund"]}', NULL),
	(1748779512606, 6, 'accounts', 'account', 'saver', 'accounts/01JWNP3C8Y9BCW3W6GS066ZME2', '{"version":2,"activeAt":1748779512577,"timers":[{"name":"interest","id":"accounts/01JWNP3CF99XBC8NC448ZEXANB","dueAt":1748786712300,"message":"deposit"},{"name":"bonus","id":"accounts/01JWNP3CP14ASP03J5Y0A6NPJE","dueAt":2064139512515,"message":"deposit"},{"name":"fee","id":"accounts/01JWNP3CR0EB81DGBACS38DXQH","dueAt":2064139512577,"message":"deposit"}]}', NULL, '\x83a86f70656e65644174d40230a762616c616e6365d40330a7656e747269657390'),
	(1748779512901, 6, 'sessions', 'session', 'abandoned', 'sessions/01JWNP3CWW7CE50XAE51GHKS1H', '{"version":1,"activeAt":1748779512860,"timers":[{"name":"$idle","id":"sessions/01JWNP3D0V64T2QXXMXRVNCYTN","dueAt":1748865912860,"message":"$idle"}]}', '"ada"', NULL),
	(1748779513392, 6, 'orders', 'order', 'expiring', 'orders/01JWNP3D9630J35A9V918GAE12', '{"version":1,"activeAt":1748779513384,"machine":{"status":"active","states":["order.open"],"visits":[{"at":1748779513358,"step":1}]},"clock":{"at":1748779513134,"lateSteps":0},"timers":[{"name":"1:xstate.after.3600000.order.open","id":"orders/01JWNP3DH54T571D6TMSCHJRJ2","dueAt":1748783113134,"message":"xstate.timer"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e503344393633304a33354139563931384741453132a8736e617073686f7485a6737461747573a6616374697665a576616c7565a46f70656ea7636f6e7465787483a5746f74616c01a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e80a86d616368696e65739186a66e756d62657200a673746174657391aa6f726465722e6f70656eab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a66166746572739184a26964bf7873746174652e61667465722e333630303030302e6f726465722e6f70656ea57374617465aa6f726465722e6f70656ea77375626a656374a733363030303030a6746172676574ad6f726465722e65787069726564a7696e766f6b657390a674696d6572739186a46e616d65d921313a7873746174652e61667465722e333630303030302e6f726465722e6f70656ea26964bf7873746174652e61667465722e333630303030302e6f726465722e6f70656ea6736f7572636500a674617267657400a56576656e7481a474797065bf7873746174652e61667465722e333630303030302e6f726465722e6f70656ea56475654174cb427972b98a3ae000ab696e766f636174696f6e7390aa6c6173744e756d62657201a573746570739186a66e756d62657201a26174cb427972b61b60e000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656ea7656d697474656490a9656d6974436f756e7400'),
	(1748779513488, 6, 'orders', 'order', 'held', 'orders/01JWNP3DAN9ATNHQCWJB6VXB7Y', '{"version":1,"activeAt":1748779513467,"machine":{"status":"active","states":["order.held"],"visits":[{"at":1748779513424,"step":2}]},"clock":{"at":1748779513177,"lateSteps":0},"timers":[{"name":"2:xstate.after.315360000000.order.held","id":"orders/01JWNP3DKR38DZTDXH6DSRQZZX","dueAt":2064139513177,"message":"xstate.timer"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e503344395433443541304a564a45455a4142355939a8736e617073686f7485a6737461747573a6616374697665a576616c7565a468656c64a7636f6e7465787483a5746f74616c02a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e80a86d616368696e65739186a66e756d62657200a673746174657391aa6f726465722e68656c64ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a66166746572739184a26964d9247873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a57374617465aa6f726465722e68656c64a77375626a656374ac333135333630303030303030a6746172676574ad6f726465722e65787069726564a7696e766f6b657390a674696d6572739186a46e616d65d926323a7873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a26964d9247873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a6736f7572636500a674617267657400a56576656e7481a474797065d9247873746174652e61667465722e3331353336303030303030302e6f726465722e68656c64a56475654174cb427e0984d6d59000ab696e766f636174696f6e7390aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b61b60f000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b61b650000a56163746f7200a56576656e74a4484f4c44ab7472616e736974696f6e739183a26f6ea4484f4c44a6736f75726365aa6f726465722e6f70656ea77461726765747391aa6f726465722e68656c64a576616c7565a468656c64a7656d697474656490a9656d6974436f756e7400'),
	(1748779513488, 6, 'orders', 'order', 'shipping', 'orders/01JWNP3DBF4G49J6J4B5H98EAH', '{"version":1,"activeAt":1748779513467,"machine":{"status":"active","states":["order.shipping"],"visits":[{"at":1748779513425,"step":2}]},"clock":{"at":1748779513209,"lateSteps":0},"timers":[],"tasks":[{"name":"2:ship","id":"orders/01JWNP3DKR38DZTDXH6DSRQZZY"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e503344423046564a37364747315347595036434b53a8736e617073686f7485a6737461747573a6616374697665a576616c7565a87368697070696e67a7636f6e7465787483a5746f74616c03a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a47368697083a66e756d62657202a3737263a473686970a8736e617073686f7482a6737461747573a6616374697665a5696e70757403a86d616368696e65739186a66e756d62657200a673746174657391ae6f726465722e7368697070696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a473686970a57374617465ae6f726465722e7368697070696e67a77375626a656374a473686970a674696d65727390ab696e766f636174696f6e739185a46e616d65a6323a73686970a9737461727465644174cb427972b61b651000a56163746f7202a3737263a473686970a569734a6f62c3aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b61b60f000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b61b651000a56163746f7200a56576656e74a453484950ab7472616e736974696f6e739183a26f6ea453484950a6736f75726365aa6f726465722e6f70656ea77461726765747391ae6f726465722e7368697070696e67a576616c7565a87368697070696e67a7656d697474656490a9656d6974436f756e7400'),
	(1748779513623, 6, 'orders', 'order', 'recalled', 'orders/01JWNP3DC9EPDP8B6G2YW2CHF3', '{"version":1,"activeAt":1748779513581,"machine":{"status":"active","states":["order.shipping"],"visits":[{"at":1748779513570,"step":2}]},"clock":{"at":1748779513233,"lateSteps":0},"timers":[],"tasks":[{"name":"2:ship","id":"orders/01JWNP3DQAE4EFVP85XKKRZABJ"}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e50334443314339464a585a33445942364847525a4aa8736e617073686f7485a6737461747573a6616374697665a576616c7565a87368697070696e67a7636f6e7465787483a5746f74616c04a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a47368697083a66e756d62657202a3737263a473686970a8736e617073686f7482a6737461747573a6616374697665a5696e70757404a86d616368696e65739186a66e756d62657200a673746174657391ae6f726465722e7368697070696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a473686970a57374617465ae6f726465722e7368697070696e67a77375626a656374a473686970a674696d65727390ab696e766f636174696f6e739185a46e616d65a6323a73686970a9737461727465644174cb427972b61b6e2000a56163746f7202a3737263a473686970a569734a6f62c3aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b61b610000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b61b6e2000a56163746f7200a56576656e74a453484950ab7472616e736974696f6e739183a26f6ea453484950a6736f75726365aa6f726465722e6f70656ea77461726765747391ae6f726465722e7368697070696e67a576616c7565a87368697070696e67a7656d697474656490a9656d6974436f756e7400'),
	(1748779517652, 6, 'orders', 'order', 'paying', 'orders/01JWNP3E027XZV0STF7PH84999', '{"version":1,"activeAt":1748779517550,"machine":{"status":"active","states":["order.paying"],"visits":[{"at":1748779517349,"step":2}]},"clock":{"at":1748779513862,"lateSteps":0},"timers":[],"tasks":[{"name":"2:charge","id":"orders/01JWNP3HKAC79EJPK62RK2TTK2","at":1748779513862}]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e503344453837353138484846523150524d4532324aa8736e617073686f7485a6737461747573a6616374697665a576616c7565a6706179696e67a7636f6e7465787483a5746f74616c06a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a663686172676583a66e756d62657202a3737263a6636861726765a8736e617073686f7482a6737461747573a6616374697665a5696e70757406a86d616368696e65739186a66e756d62657200a673746174657391ac6f726465722e706179696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a6636861726765a57374617465ac6f726465722e706179696e67a77375626a656374a6636861726765a674696d65727390ab696e766f636174696f6e739184a46e616d65a8323a636861726765a9737461727465644174cb427972b61c5a5000a56163746f7202a3737263a6636861726765aa6c6173744e756d62657202a573746570739286a66e756d62657201a26174cb427972b61b650000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b61c5a5000a56163746f7200a56576656e74a3504159ab7472616e736974696f6e739183a26f6ea3504159a6736f75726365aa6f726465722e6f70656ea77461726765747391ac6f726465722e706179696e67a576616c7565a6706179696e67a7656d697474656490a9656d6974436f756e7400'),
	(1748779513752, 6, 'orders', 'order', 'reviewing', 'orders/01JWNP3DDX7JPNE9HZSX4BX91B', '{"version":1,"activeAt":1748779513703,"machine":{"status":"active","states":["order.reviewing"],"visits":[{"at":1748779513573,"step":2}]},"clock":{"at":1748779513280,"lateSteps":0},"timers":[]}', NULL, '\x8aa776657273696f6e01a9737461727465644279d9216f72646572732f30314a574e50334443524156314a5a433637374d54434a4a5943a8736e617073686f7485a6737461747573a6616374697665a576616c7565a9726576696577696e67a7636f6e7465787483a5746f74616c05a8706c616365644174d40230a6726573756c74c0ac686973746f727956616c756580a86368696c6472656e81a672657669657783a66e756d62657202a3737263a6726576696577a8736e617073686f7485a6737461747573a6616374697665a576616c7565a46f70656ea7636f6e7465787481a9617070726f7665727391a3616461ac686973746f727956616c756580a86368696c6472656e80a86d616368696e65739286a66e756d62657200a673746174657391af6f726465722e726576696577696e67ab7374617465486173686573d93e5075742d6c75204e6a54333776202d525a7247382079516e4e364e20366a4557516c206e69304b507520415f7a644b7a2033504d76454f20483730675771aa656e7472794f726465729100a661667465727390a7696e766f6b65739183a26964a6726576696577a57374617465af6f726465722e726576696577696e67a77375626a656374a672657669657786a66e756d62657202a673746174657391ab7265766965772e6f70656eab7374617465486173686573b47958724f5449207635526c746e204c504a486758aa656e7472794f726465729100a661667465727390a7696e766f6b657390a674696d65727390ab696e766f636174696f6e7390aa6c6173744e756d62657202a573746570739486a66e756d62657201a26174cb427972b61b650000a56163746f7200a56576656e74ab7873746174652e696e6974ab7472616e736974696f6e7390a576616c7565a46f70656e86a66e756d62657202a26174cb427972b61b6e5000a56163746f7200a56576656e74a6524556494557ab7472616e736974696f6e739183a26f6ea6524556494557a6736f75726365aa6f726465722e6f70656ea77461726765747391af6f726465722e726576696577696e67a576616c7565a9726576696577696e6786a66e756d62657203a26174cb427972b61b75a000a56163746f7200a56576656e74a7415050524f5645ab7472616e736974696f6e739183a26f6ea7415050524f5645a6736f75726365af6f726465722e726576696577696e67a77461726765747390a576616c7565a9726576696577696e6786a66e756d62657204a26174cb427972b61b75a000a56163746f7202a56576656e74a7415050524f5645ab7472616e736974696f6e739183a26f6ea7415050524f5645a6736f75726365ab7265766965772e6f70656ea77461726765747390a576616c7565a46f70656ea7656d697474656490a9656d6974436f756e7400'),
	(1748779529329, 8, 'albums', 'album', 'daily', 'albums/01JWNP3WYR294WHGC6QXE915SQ', '{"version":0,"timers":[{"name":"snapshot","id":"albums/01JWNP3X21F617JDP75669D1ZB","dueAt":1748865929187,"message":"add","everyMs":86400000}],"activeAt":0}', NULL, '\x'),
	(1748779529329, 8, 'albums', 'album', 'erased', 'albums/01JWNP3WYC1CMA4ERJ9BXVBFAF', '{"version":1,"activeAt":1748779529288,"timers":[]}', '["private"]', NULL),
	(1748779529426, 8, 'albums', 'album', 'large', 'albums/01JWNP3WXGCXT3XEEDKWVVJ3RG', '{"version":1,"activeAt":1748779529313,"timers":[]}', NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3039366564326366336463363431373935356238636238332f76616c7565732f316665666664396135373432343166373235653936623630222c226279746573223a313130342c22736861323536223a22494165452f5057776b477a6c6c7a437348783633314a79597365652f596d44744b72744267326e6a496e553d222c22666f726d223a2274657874227d');
INSERT INTO holdfast.event VALUES
	(1, 1748779476312, 9, 'created', 'k', NULL, '\x82a56f7264657201a26174d40231', NULL),
	(2, 1748779476312, 9, 'created', 'k', NULL, '\x82a56f7264657202a26174d40232', NULL),
	(3, 1748779476312, 9, 'created', 'k', NULL, '\x82a56f7264657203a26174d40233', NULL),
	(1, 1748779474593, 2, 'dlq', 'default/01JWNP2694E7WKM6T2SV3BXD0C', '{"id":"default/01JWNP2694E7WKM6T2SV3BXD0C","lane":"default","type":"order","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779474593}', NULL, NULL),
	(1, 1748779474459, 3, 'completed', 'default/01JWNP269H3V0C5Y51Z1789VZX', '{"id":"default/01JWNP269H3V0C5Y51Z1789VZX","lane":"default","type":"part","state":"completed","attempt":1,"at":1748779474459}', NULL, NULL),
	(1, 1748779474293, 4, 'dlq', 'default/01JWNP26BW323NVVHCEKQCMJ66', '{"id":"default/01JWNP26BW323NVVHCEKQCMJ66","lane":"default","type":"part","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779474293}', NULL, NULL),
	(1, 1748779474662, 7, 'cancelled', 'default/01JWNP26HF0T0AVC48ZP1XV95J', '{"id":"default/01JWNP26HF0T0AVC48ZP1XV95J","lane":"default","type":"join","state":"cancelled","attempt":0,"at":1748779474662}', NULL, NULL),
	(1, 1748779500543, 10, 'created', NULL, '1', NULL, NULL),
	(2, 1748779500572, 10, 'created', NULL, '2', NULL, NULL),
	(3, 1748779500586, 10, 'created', NULL, '3', NULL, NULL),
	(1, 1748779528851, 11, 'uploaded', NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3039366564326366336463363431373935356238636238332f76616c7565732f636564316332323665383566323861366233393464613262222c226279746573223a313130322c22736861323536223a226f532b792f345a74464a6273342f6f556b6a56373672546a4a474d55646764527a6d694d664a30376e45303d222c22666f726d223a2274657874227d', NULL);
INSERT INTO holdfast.event_waiting OVERRIDING SYSTEM VALUE VALUES
	(5, 1748779507428, 10, 'created', NULL, '4', NULL, NULL);
INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE VALUES
	(1, 1748779441205, 1748779441205, 1748779441205, 0, NULL, NULL, NULL, NULL, NULL, 1, 0, 0, 7, 0, 3, false, false, false, 'acts/01JWNP16HC34B1XQT7BZB4K3M3', 'acts', 'queued', 'act', NULL, NULL, 'completed', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"in another namespace"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(61, 1748779463231, 1748779466750, 1748779463231, 1748779466750178, NULL, NULL, NULL, 1748779496750, 1748779466750, 2, 0, 1, 7, 0, 3, false, true, false, 'lost/01JWNP1WHX00MZ6P3V35BR4WVH', 'lost', 'running', 'act', '1748779466750178:dead-worker:b10f470424eeef10a113aca7.2', 'dead-worker', NULL, NULL, NULL, NULL, '{"is":"to be cancelled"}', NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779467019,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779466750178}]'),
	(48, 1748779459298, 1748779459298, 1748779459298, 0, 32472144000000, 60000, 86400000, NULL, NULL, 2, -5, 0, 3, 0, 2, true, false, false, 'acts-left/01JWNP1RPM74V9TP07MQXH5YHC', 'acts-left', 'queued', 'act', NULL, NULL, NULL, 'trace-2', NULL, '{"kind":"fixed","attempts":3,"baseMs":2000,"capMs":2000,"jitter":0}', '{"nested":{"list":[1,"two",null]}}', NULL, '{"do":"work"}', NULL, NULL, NULL, 'tenant', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(50, 1748779459457, 1748779459457, 1748783059457, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNP1RQG1FEBXD57KKTX2J1C', 'later', 'scheduled', 'act', NULL, NULL, 'delayed', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(51, 1748779459557, 1748779459557, 32472144000000, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNP1RZ0919D2C9C83F0QSY9', 'later', 'scheduled', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(75, 1748779475402, 1748779475402, 1748779475402, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNP28E966GQ90CY4V19VBE6', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a3"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL, NULL, NULL),
	(52, 1748779459691, 1748779459691, 1748779459691, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'paused/01JWNP1S3ABAJ8XN9WRVGNE336', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(53, 1748779459864, 1748779459864, 1748779459864, 0, NULL, NULL, NULL, NULL, NULL, 2, 1, 0, 7, 0, 3, false, false, false, 'paused/01JWNP1S6EAEJS6K8HD35K30DS', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(57, 1748779462739, 1748779462739, 1748779462739, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNP1VS06R9XH3JZJ6FFEZ0X', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(58, 1748779463033, 1748779463033, 1748779463033, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNP1W54D8SK4WS672J90QEA', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'c', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(55, 1748779462059, 1748779462059, 1748779462059, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNP1V70E0E5REH0Z8VCMA6Q', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'a', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(59, 1748779463140, 1748779466750, 1748779463140, 1748779466750178, NULL, NULL, NULL, 1748779496750, 1748779466750, 2, 0, 1, 7, 0, 3, false, false, false, 'lost/01JWNP1WEY8EYS66JVZMFYNWRF', 'lost', 'running', 'act', '1748779466750178:dead-worker:b10f470424eeef10a113aca7.0', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779466976,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779466750178}]'),
	(60, 1748779463187, 1748779466750, 1748779463187, 1748779466750178, NULL, NULL, NULL, 1748779496750, 1748779466750, 2, 0, 1, 1, 0, 3, true, false, false, 'lost/01JWNP1WGHATK5DYDWQVPT142F', 'lost', 'running', 'act', '1748779466750178:dead-worker:b10f470424eeef10a113aca7.1', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779467018,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779466750178}]'),
	(93, 1748779488545, 1748779488545, 2064139488545, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNP2N8X3Y581633CQP9PQRZ', 'default', 'scheduled', 'booking', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', NULL, '"cancelled"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(96, 1748779489037, 1748779489037, 1748779489037, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP2NR414PVJW8MB17WD14A', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(97, 1748779489058, 1748779489058, 1748779489058, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP2NRM7T76JJM1DMK3GXK7', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(98, 1748779489084, 1748779489084, 1748779489084, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP2NSCBT7W664YFD3FKTHM', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(99, 1748779489096, 1748779489096, 1748779489096, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP2NT6EBMB7GC9M2D1WFAG', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(100, 1748779489117, 1748779489117, 1748779489117, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP2NTFCM66XPQQCD2YNEZM', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"small"', NULL, NULL, NULL, 'small', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(101, 1748779489141, 1748779489141, 1748779489141, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP2NVM34AT521ZVCXMTRHR', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"small"', NULL, NULL, NULL, 'small', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(102, 1748779489180, 1748779489180, 1748779489180, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP2NW5721T4MGWFQG48GMQ', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"paused"', NULL, NULL, NULL, 'paused', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(103, 1748779489206, 1748779489206, 1748779489206, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP2NXM6T4DE4AWQ07E040X', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"limited"', NULL, NULL, NULL, 'limited', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(104, 1748779489236, 1748779489236, 1748779489236, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP2NY94YB6TFMQSXCTF0AB', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"limited"', NULL, NULL, NULL, 'limited', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(111, 1748779498434, 1748779498570, 1748783098570, 0, NULL, NULL, NULL, NULL, NULL, 5, 5, 0, 7, 0, 3, false, false, false, 'postponed/01JWNP2YXWEP8FG0H05SB83F6Z', 'postponed', 'scheduled', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"updated"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(106, 1748779489315, 1748779489801, 2064139489801, 1748779489520480, NULL, NULL, NULL, NULL, 1748779489520, 4, 0, 0, 7, 0, 3, false, false, true, 'secrets/01JWNP2NZR5WSZX3VPEB9GB20V', 'secrets', 'scheduled', 'answer', '1748779489520480:secrets-worker:6eb446f8f8fd5ae0b9ff441e.1', 'secrets-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b31705fe3f752f2edcdf6fa13596fecc157f17bd9e3064e03ca7780fbc26cc3cf65eae9503ec13036f4d7f4e0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["go"]', NULL, NULL, NULL),
	(107, 1748779490003, 1748779490003, 1748779490003, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'secrets/01JWNP2PPGDCKCQSY0R21YT053', 'secrets', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b319ee595bcf5cde9a51440d1498b9648f477dfb479b7f768a11b79727c59ce909d5b06a9687ac856510b6e78', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(108, 1748779497201, 1748779497201, 1748779497201, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'postponed/01JWNP2XN4BDP8EQZG6QN88EGP', 'postponed', 'queued', 'unhandled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"unhandled"', NULL, NULL, NULL, 'unhandled', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(109, 1748779497214, 1748779497904, 1748783097904, 1748779497730336, NULL, NULL, NULL, NULL, 1748779497730, 5, 0, 0, 1, 0, 3, true, false, true, 'postponed/01JWNP2XQWAQXJJBJ7BX17F6TD', 'postponed', 'scheduled', 'quick', '1748779497730336:first-worker:3fcd037fd3b6661cbb6da767.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"snoozed"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(22, 1748779445882, 1748779450812, 1748783050812, 1748779450379049, NULL, NULL, NULL, NULL, 1748779450379, 2, 0, 1, 4, 0, 3, true, false, true, 'acts/01JWNP1BJ4EXK33K1R2C9FNWTX', 'acts', 'retry_wait', 'act', '1748779450379049:first-worker:34d1be75e9d0ddad48dfda09.3', 'first-worker', NULL, NULL, NULL, '{"kind":"exponential","attempts":4,"baseMs":5000,"capMs":60000,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}', '{"do":"later"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(30, 1748779457590, 1748779457590, 1748779457590, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP1PZY0QTEYDVTQ1QN4D6X', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(31, 1748779457644, 1748779457644, 1748779457644, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP1Q2M5JS3Q5NA7ECSKJ67', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, '"plain text"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(32, 1748779457669, 1748779457669, 1748779457669, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP1Q44B8GWKDNS7KS0P9Z7', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, '""', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(33, 1748779457766, 1748779457766, 1748779457766, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP1Q58AFMHBNJJ19ERRAME', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(34, 1748779457851, 1748779457851, 1748779457851, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP1Q8078S5DS9YP29ZRVCA', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(35, 1748779457918, 1748779457918, 1748779457918, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP1QBCD08SJ8NE9RTAWGE1', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, '\xc70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(36, 1748779457976, 1748779457976, 1748779457976, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP1QCM10SV82H9E4T0VA43', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(37, 1748779458067, 1748779458067, 1748779458067, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP1QE6FY6RX8K9RZ4A4RXT', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, '\xd604007f80ff', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(38, 1748779458139, 1748779458139, 1748779458139, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP1QHQ1GB6X736W5ZPZ2Z8', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(39, 1748779458225, 1748779458225, 1748779458225, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP1QJXAPB5E7MWEYZFK9ED', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(40, 1748779458377, 1748779458377, 1748779458377, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP1QS8A5E3B1SXMXKBXKJY', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(41, 1748779458414, 1748779458414, 1748779458414, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP1QVDBW7KVDHPQM7GSBJ9', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, '"before\u0000after"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(42, 1748779458588, 1748779458588, 1748779458588, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP1QY46JJV4544H3F9XSWP', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, '"half \ud83d a pair"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(43, 1748779458844, 1748779458844, 1748779458844, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP1R4C8TG4H514BS7PRQ46', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(44, 1748779458874, 1748779458874, 1748779458874, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP1R9RCK01V7PSVB1K5700', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(45, 1748779459175, 1748779459175, 1748779459175, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP1RF22GDF9VWBWKE15JZ3', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(46, 1748779459204, 1748779459204, 1748779459204, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNP1RK8BK5NRRG28AXRHZ2X', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(47, 1748779459270, 1748779459270, 1748779459270, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNP1RMMF5EEM3NPBB3Q6476', 'acts-left', 'queued', 'act', NULL, NULL, 'queued', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(49, 1748779459309, 1748779459309, 1748779459309, 0, NULL, NULL, NULL, NULL, NULL, 2, 7, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNP1RQ4378J41QN223VC3P7', 'acts-left', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(54, 1748779461775, 1748779466927, 1748779461775, 1748779466927517, NULL, NULL, NULL, 1748779496927, 1748779466927, 2, 0, 1, 7, 0, 3, false, false, false, 'limited/01JWNP1TTW9WYNDNQWY5E0H9CV', 'limited', 'running', 'act', '1748779466927517:dead-worker:b10f470424eeef10a113aca7.3', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'a', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779467029,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779466927517}]'),
	(56, 1748779462362, 1748779466927, 1748779462362, 1748779466927517, NULL, NULL, NULL, 1748779496927, 1748779466927, 2, 0, 1, 7, 0, 3, false, false, false, 'limited/01JWNP1VGW2HJA0HGP2Y6AQJ15', 'limited', 'running', 'act', '1748779466927517:dead-worker:b10f470424eeef10a113aca7.4', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779467030,\"level\":\"warn\",\"attempt\":1,\"msg\":\"held\",\"fields\":{\"attempt\":1}}", "number": 1, "lease_epoch": 1748779466927517}]'),
	(68, 1748779473314, 1748779473314, 1748779473314, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'held/01JWNP26CX6WQ0FKCMYTNHWCV7', 'held', 'queued', 'part', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"paused"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(69, 1748779473429, 1748779473429, 1748779473429, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNP26D5FYGK0ZZTWFABPDPB', 'default', 'waiting', 'join', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNP269H3V0C5Y51Z1789VZX","held/01JWNP26CX6WQ0FKCMYTNHWCV7"]}}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(77, 1748779485377, 1748779485377, 1748779485377, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'hooks/01JWNP2HWDBJZ96FB0RNYB4A7D', 'hooks', 'queued', 'undo', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hookOf":{"id":"default/01JWNP2GZC9HJCMCN64XXDNQ4S","hook":"onDead"}}}', NULL, '{"id":"default/01JWNP2GZC9HJCMCN64XXDNQ4S","type":"booking","input":"enqueued","metadata":null,"failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"throttle","key":"default/01JWNP2GZC9HJCMCN64XXDNQ4S","forMs":86400000}', NULL, NULL),
	(62, 1748779473132, 1748779474613, 2064139474612, 1748779473957983, NULL, NULL, NULL, NULL, 1748779473957, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNP266GBGMTVDZV8TC0E94A', 'default', 'scheduled', 'order', '1748779473957983:first-worker:61793feca4d4d8a01e39cf50.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"waiting"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["paid"]', NULL, NULL, NULL),
	(64, 1748779473183, 1748779474613, 2064139474576, 1748779473957983, NULL, NULL, NULL, NULL, 1748779473957, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNP268E9VKSGV9EZWRFBRTJ', 'default', 'scheduled', 'order', '1748779473957983:first-worker:61793feca4d4d8a01e39cf50.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"sleeping"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[]', NULL, NULL, NULL),
	(63, 1748779473163, 1748779474613, 2064139474585, 1748779473957983, NULL, NULL, NULL, NULL, 1748779473957, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNP268298TFQJJEY4J9ZCB9', 'default', 'scheduled', 'order', '1748779473957983:first-worker:61793feca4d4d8a01e39cf50.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"signalled"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["paid"]', NULL, NULL, NULL),
	(71, 1748779475316, 1748779475316, 1748779475316, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNP28AN5WK8C0Z949T82NZJ', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL, NULL, NULL),
	(72, 1748779475349, 1748779475349, 1748779475349, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNP28C5FW1P8H0G4YWSNSYQ', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL, NULL, NULL, NULL),
	(73, 1748779475371, 1748779475371, 1748779475371, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNP28D26HRH5E0CBA97RGS8', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL, NULL, NULL),
	(74, 1748779475396, 1748779475396, 1748779475396, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNP28E27BQMG38PWEMJZ8M0', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL, NULL, NULL, NULL),
	(86, 1748779486817, 1748779486817, 1748779486817, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNP2K52AF1HZWX712BA3002', 'default', 'waiting', 'segment', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNP2JR7030BBY08N0QSFYAB"}}', NULL, '"last"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(80, 1748779485934, 1748779487000, 2064139486910, 1748779486097508, NULL, NULL, NULL, NULL, 1748779486097, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNP2JPG3HF8GJ2EKFG6P7ZG', 'default', 'scheduled', 'reindex', '1748779486097508:default-worker:5b4d43bcaa6c143a0f19bf08.2', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"started"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', '{"kind":"debounce","key":"busy","waitMs":0,"maxWaitMs":null,"sender":"6ceb7cb0"}', NULL, NULL),
	(87, 1748779486926, 1748779487463, 2064139487433, 1748779487101722, NULL, NULL, NULL, NULL, 1748779487101, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNP2K9DC37F74YMS14K9000', 'default', 'scheduled', 'segment', '1748779487101722:default-worker:f4b7cd4d16c3c6d00b9e6843.1', 'default-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNP2JS020VP4EFKRMNGF410"}}', NULL, '"slow"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL, NULL, NULL),
	(81, 1748779485964, 1748779487208, 2065003487206, 1748779486097508, NULL, NULL, NULL, NULL, 1748779486097, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNP2JR7030BBY08N0QSFYAB', 'default', 'scheduled', 'video', '1748779486097508:default-worker:5b4d43bcaa6c143a0f19bf08.3', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '["first","slow","last"]', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/default/01JWNP2K52AF1HZWX712BA3"]', NULL, NULL, NULL),
	(83, 1748779486021, 1748779487000, 2064139486980, 1748779486097508, NULL, NULL, NULL, NULL, 1748779486097, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNP2JT4ARTPPKZ7DGC8KFY1', 'default', 'scheduled', 'answer', '1748779486097508:default-worker:5b4d43bcaa6c143a0f19bf08.5', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"plain"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL, NULL, NULL),
	(88, 1748779486926, 1748779486926, 1748779486926, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNP2K9DC37F74YMS14K9001', 'default', 'waiting', 'segment', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNP2JS020VP4EFKRMNGF410"}}', NULL, '"never"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(90, 1748779488219, 1748779488219, 1748779488219, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNP2MXG74DV7ETQHXT5BRNE', 'default', 'waiting', 'reindex', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"follow-up"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"debounce","key":"busy","waitMs":0,"maxWaitMs":null,"sender":"6ceb7cb0","followUpOf":"default/01JWNP2JPG3HF8GJ2EKFG6P7ZG"}', NULL, NULL),
	(82, 1748779485994, 1748779487505, 2065003487504, 1748779486097508, NULL, NULL, NULL, NULL, 1748779486097, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNP2JS020VP4EFKRMNGF410', 'default', 'scheduled', 'video', '1748779486097508:default-worker:5b4d43bcaa6c143a0f19bf08.4', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '["slow","never"]', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/default/01JWNP2K9DC37F74YMS14K9"]', NULL, NULL, NULL),
	(85, 1748779486817, 1748779487719, 2064139487707, 1748779487602558, NULL, NULL, NULL, NULL, 1748779487602, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNP2K52AF1HZWX712BA3001', 'default', 'scheduled', 'segment', '1748779487602558:default-worker:8ec94a4bcdcb117311b5412c.0', 'default-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNP2JR7030BBY08N0QSFYAB"}}', NULL, '"slow"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL, NULL, NULL),
	(89, 1748779488160, 1748779488160, 1748779488160, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNP2MTY849XA1NVK8CJNK05', 'default', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"unique"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"unique","key":"account"}', NULL, NULL),
	(91, 1748779488377, 1748779488443, 1748783088443, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNP2N1046K7SEBFR4FBR2X6', 'default', 'scheduled', 'reindex', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"final"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"debounce","key":"idle","waitMs":3600000,"maxWaitMs":null,"sender":"6ceb7cb0"}', NULL, NULL),
	(92, 1748779488510, 1748779488510, 1748779488510, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNP2N7GD1Y7TPTHS8CZG1H6', 'default', 'queued', 'booking', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', NULL, '"failed"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(94, 1748779489003, 1748779489003, 1748779489003, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP2NPYF0W4M6ZVNNZSXRDE', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(95, 1748779489018, 1748779489018, 1748779489018, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNP2NQS85NZJGT6ASHFJCS8', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(110, 1748779497230, 1748779498148, 1748779497230, 1748779497980060, NULL, NULL, NULL, NULL, 1748779497980, 5, 0, 0, 1, 0, 3, true, false, true, 'postponed/01JWNP2XRD4P6SCFSF9Z3RJFNS', 'postponed', 'queued', 'quick', '1748779497980060:first-worker:f2a90873d32499180a3915ac.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"rate limited"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(124, 1748779499728, 1748779506549, 1748779499728, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP306FFF08CGBF18DKZMJ9', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.12', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '12', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(126, 1748779499771, 1748779506549, 1748779499771, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP307S4YKNBHDAC903HPXA', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.14', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '14', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(128, 1748779499814, 1748779506549, 1748779499814, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP308YB414HCGQFP3VH2G6', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.16', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '16', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(130, 1748779499847, 1748779506549, 1748779499847, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30A58K3P8V59G6PPN771', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.18', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '18', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(157, 1748779500330, 1748779505503, 1748779500330, 1748779505503473, NULL, NULL, NULL, 1748780105503, 1748779505503, 5, 0, 1, 7, 0, 3, false, false, true, 'steps/01JWNP30RW9TFMDEFFFE3Z0AXK', 'steps', 'running', 'steps', '1748779505503473:steps-worker:c79501349ff172a4b9d349a6~b.0', 'steps-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"isSql":true}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 2, NULL, NULL, NULL, NULL),
	(159, 1748779506915, 1748779506915, 1748779506915, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNP376K0DV794PT1WSCP539', 'ledger', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"third"', NULL, NULL, NULL, NULL, true, NULL, NULL, 258, NULL, 2599555378, NULL, NULL, NULL, NULL, NULL, NULL),
	(156, 1748779500294, 1748779500294, 1748779500294, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNP30PX4SH5SFWCZHN8ZNR9', 'ledger', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"second"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 2599555378, NULL, NULL, NULL, NULL, NULL, NULL),
	(152, 1748779500133, 1748779505224, 1748779500133, 1748779505224858, NULL, NULL, NULL, 1748780105701, 1748779505224, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNP30K4BFJ2680K7SHRHTH8', 'batches', 'running', 'batch', '1748779505224858:batches-worker:5a69525c9c1e182c96ef2b64~b.0', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"a"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(153, 1748779500151, 1748779505224, 1748779500151, 1748779505224858, NULL, NULL, NULL, 1748780105701, 1748779505224, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNP30KPAPVRT3TPHEHHZCJB', 'batches', 'running', 'batch', '1748779505224858:batches-worker:5a69525c9c1e182c96ef2b64~b.1', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"b"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(154, 1748779500162, 1748779505224, 1748779500162, 1748779505224858, NULL, NULL, NULL, 1748780105701, 1748779505224, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNP30M148V4WKWZM4XKC2PX', 'batches', 'running', 'batch', '1748779505224858:batches-worker:5a69525c9c1e182c96ef2b64~b.2', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"c"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(158, 1748779505821, 1748779505821, 1748779505821, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNP3639AP853FV1149G5JWY', 'idle', 'queued', 'quick', NULL, NULL, 'IaWb1LYWh_s5xR8FdLS-IAR9ItXs5GlnZ5DAc4L61ew:1TXz0KdFGkSMq6QkoeOwC5:1', NULL, NULL, NULL, NULL, NULL, '"from a step"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(155, 1748779500249, 1748779505849, 1748779500249, 1748779505849751, NULL, NULL, NULL, 1748780105849, 1748779505849, 5, 0, 1, 7, 0, 3, false, false, false, 'ledger/01JWNP30NM5SD91HK7ZZYP8G7M', 'ledger', 'running', 'slow', '1748779505849751:ledger-worker:4e6da391ee5d63c363364ea5~b.0', 'ledger-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 2599555378, NULL, NULL, NULL, NULL, NULL, NULL),
	(116, 1748779499505, 1748779506549, 1748779499505, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP2ZZF9B35KJEJ4KHFBBJK', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.4', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '4', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(117, 1748779499545, 1748779506549, 1748779499545, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30097AMCMDNQ56PMBDFX', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.5', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '5', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(118, 1748779499561, 1748779506549, 1748779499561, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30174853F2CYBSTPD70M', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.6', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '6', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(119, 1748779499598, 1748779506549, 1748779499598, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP301MBM9MAB62AP856VJV', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.7', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '7', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(120, 1748779499609, 1748779506549, 1748779499609, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP302J4FFAAB94CCD0QDGK', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.8', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '8', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(121, 1748779499647, 1748779506549, 1748779499647, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP303CCFYE6B8SPG52W0N1', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.9', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '9', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(122, 1748779499658, 1748779506549, 1748779499658, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP304830HN3M6PVZE50GJG', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.10', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '10', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(123, 1748779499706, 1748779506549, 1748779499706, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP305CCMBJEDAJPMXKBXJC', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.11', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '11', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(125, 1748779499755, 1748779506549, 1748779499755, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP306Y1Z4Y6ERQYAP0E7KD', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.13', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '13', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(127, 1748779499799, 1748779506549, 1748779499799, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP308B0Q8BBB2D9X5347WQ', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.15', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '15', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(129, 1748779499835, 1748779506549, 1748779499835, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP309C22Q6JDVPCR53XP84', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.17', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '17', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(131, 1748779499868, 1748779506549, 1748779499868, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30ARAKDFR9YE4PXFXKVH', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.19', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '19', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(132, 1748779499876, 1748779506549, 1748779499876, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30AZ49FTW426S2HNDZWH', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.20', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '20', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE VALUES
	(133, 1748779499889, 1748779506549, 1748779499889, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30BGD83TF3MQN87DN10K', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.21', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '21', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(134, 1748779499931, 1748779506549, 1748779499931, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30CT0ENJPRBXFQT0GG9Z', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.22', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '22', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(135, 1748779499937, 1748779506549, 1748779499937, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30D0ACKBFEYCEA4NGQWX', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.23', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '23', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(136, 1748779499953, 1748779506549, 1748779499953, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30DCEBXX8N9WG978JEHX', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.24', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '24', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(137, 1748779499969, 1748779506549, 1748779499969, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30E17ZXNNF2DVBA338FH', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.25', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '25', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(138, 1748779499978, 1748779506549, 1748779499978, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30E94BAJXGGW4C6FWC30', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.26', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '26', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(139, 1748779499997, 1748779506549, 1748779499997, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30EW2873G4QMADCBAYAT', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.27', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '27', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(140, 1748779500013, 1748779506549, 1748779500013, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30FCDTP7JHJ6MHCTWM1A', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.28', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '28', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(141, 1748779500023, 1748779506549, 1748779500023, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30FPCZJCNWG70XM8DHP6', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.29', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '29', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(142, 1748779500028, 1748779506549, 1748779500028, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30FV5AWKCN362RA9MKYA', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.30', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '30', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(143, 1748779500037, 1748779506549, 1748779500037, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30G54D0R98HMYGCQF1Q7', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.31', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '31', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(144, 1748779500054, 1748779506549, 1748779500054, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30GN4EKDHK32EBFNXCTK', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.32', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '32', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(145, 1748779500061, 1748779506549, 1748779500061, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30GW115M45CSNWP7JRHT', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.33', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '33', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(146, 1748779500067, 1748779506549, 1748779500067, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30H2DH7HET6C79CV3T6W', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.34', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '34', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(147, 1748779500070, 1748779506549, 1748779500070, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30H59TSVHY08BTCE7EYK', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.35', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '35', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(148, 1748779500085, 1748779506549, 1748779500085, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30HM1R6G6XK4EPFCH8MQ', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.36', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '36', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(149, 1748779500106, 1748779506549, 1748779500106, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30J96HW7ZM1FTG7FRF1Q', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.37', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '37', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(150, 1748779500109, 1748779506549, 1748779500109, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30JB2V65K4YGAXCYNRW9', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.38', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '38', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(151, 1748779500120, 1748779506549, 1748779500120, 1748779506549159, NULL, NULL, NULL, 1748780106549, 1748779506549, 5, 0, 1, 7, 0, 3, false, false, false, 'bulk/01JWNP30JQEGQ4S9MV2J97G0ZC', 'bulk', 'running', 'slow', '1748779506549159:bulk-worker:7bb5b0e19467f51966928f8e~b.39', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, '39', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(160, 1748779506970, 1748779506970, 1748779506970, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNP377PA8M12M8300G89B1B', 'idle', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"from a transaction"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(161, 1748779506986, 1748779506986, 1748779506986, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNP379ATEWADRFVP543JMEH', 'idle', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"from SQL"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(163, 1748779511051, 1748779511610, 1748783111610, 1748779511443117, NULL, NULL, NULL, NULL, 1748779511443, 6, 0, 1, 7, 0, 3, false, false, true, 'transfers/01JWNP3B5C3219RVG9KV00VTYW', 'transfers', 'retry_wait', 'transfer', '1748779511443117:first-worker:50ea29535289801b120b91f2.0', 'first-worker', NULL, NULL, NULL, '{"kind":"exponential","attempts":7,"baseMs":2000,"capMs":900000,"jitter":0.2}', NULL, '{"code":"HANDLER_ERROR","message":"retry after 1h","name":"RetryAfter","retryAfterMs":3600000}', '"retrying 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'retrying', NULL),
	(164, 1748779511144, 1748779511651, 2064139511647, 1748779511443117, NULL, NULL, NULL, NULL, 1748779511443, 6, 0, 0, 7, 0, 3, false, false, true, 'transfers/01JWNP3B9QDASGHZ5FY9MBZXMT', 'transfers', 'scheduled', 'transfer', '1748779511443117:first-worker:50ea29535289801b120b91f2.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"suspended 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL, 'suspended', NULL),
	(167, 1748779511825, 1748779511825, 1748779511825, 0, NULL, NULL, NULL, NULL, NULL, 6, 2, 0, 7, 0, 3, false, false, false, 'transfers/01JWNP3C01DC1EJDFMDJVQA54B', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"running 2"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'running', NULL),
	(168, 1748779511840, 1748779511840, 1748779511840, 0, NULL, NULL, NULL, NULL, NULL, 6, 3, 0, 7, 0, 3, false, false, false, 'transfers/01JWNP3C0X4TDSCZWT6PR5AJFE', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"running 3"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'running', NULL),
	(169, 1748779511847, 1748779511847, 1748779511847, 0, NULL, NULL, NULL, NULL, NULL, 6, 2, 0, 7, 0, 3, false, false, false, 'transfers/01JWNP3C15E2PYQXHM9Z8S3HWE', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"retrying 2"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'retrying', NULL),
	(170, 1748779511855, 1748779511855, 1748779511855, 0, NULL, NULL, NULL, NULL, NULL, 6, 3, 0, 7, 0, 3, false, false, false, 'transfers/01JWNP3C1C51JD7JP7Z9G53GZG', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"retrying 3"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'retrying', NULL),
	(171, 1748779511867, 1748779511867, 1748779511867, 0, NULL, NULL, NULL, NULL, NULL, 6, 2, 0, 7, 0, 3, false, false, false, 'transfers/01JWNP3C1MBDBXPJHXSZRHNTX6', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"suspended 2"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'suspended', NULL),
	(172, 1748779511889, 1748779511889, 1748779511889, 0, NULL, NULL, NULL, NULL, NULL, 6, 3, 0, 7, 0, 3, false, false, false, 'transfers/01JWNP3C2CB9G2EKZX0DRAZYKC', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"suspended 3"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'suspended', NULL),
	(182, 1748779512332, 1748779512332, 1748786712300, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'accounts/01JWNP3CF99XBC8NC448ZEXANB', 'accounts', 'scheduled', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"deposit","version":2,"timer":{"name":"interest","id":"accounts/01JWNP3CF99XBC8NC448ZEXANB"}}}}', NULL, '2', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(185, 1748779512607, 1748779512607, 2064139512577, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'accounts/01JWNP3CR0EB81DGBACS38DXQH', 'accounts', 'scheduled', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"deposit","version":2,"timer":{"name":"fee","id":"accounts/01JWNP3CR0EB81DGBACS38DXQH"}}}}', NULL, '16', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(187, 1748779512909, 1748779512909, 1748865912860, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'sessions/01JWNP3D0V64T2QXXMXRVNCYTN', 'sessions', 'scheduled', 'session', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"abandoned","message":"$idle","version":1,"timer":{"name":"$idle","id":"sessions/01JWNP3D0V64T2QXXMXRVNCYTN"}}}}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(189, 1748779513107, 1748779513107, 1748779513107, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'accounts/01JWNP3D8B98PM8K9T1Y7P3Q4H', 'accounts', 'waiting', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"payer","message":"deposit","version":2}}}', NULL, '5', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account/payer', NULL),
	(201, 1748779513396, 1748779513396, 1748783113134, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'orders/01JWNP3DH54T571D6TMSCHJRJ2', 'orders', 'scheduled', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"expiring","message":"xstate.timer","version":1,"timer":{"name":"1:xstate.after.3600000.order.open","id":"orders/01JWNP3DH54T571D6TMSCHJRJ2"}}}}', NULL, '"1:xstate.after.3600000.order.open"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(207, 1748779513497, 1748779513497, 2064139513177, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'orders/01JWNP3DKR38DZTDXH6DSRQZZX', 'orders', 'scheduled', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"held","message":"xstate.timer","version":1,"timer":{"name":"2:xstate.after.315360000000.order.held","id":"orders/01JWNP3DKR38DZTDXH6DSRQZZX"}}}}', NULL, '"2:xstate.after.315360000000.order.held"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(210, 1748779513651, 1748779513651, 1748779513651, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'shipments/01JWNP3DRHR5QY33CCH7MYY000', 'shipments', 'queued', 'ship', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"orders/01JWNP3DKR38DZTDXH6DSRQZZY"}}', NULL, '3', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(208, 1748779513497, 1748779513776, 2065003513775, 1748779513515699, NULL, NULL, NULL, NULL, 1748779513515, 6, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNP3DKR38DZTDXH6DSRQZZY', 'orders', 'scheduled', 'order', '1748779513515699:first-worker:a6b4a890e2642f38b2381790.1', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"shipping","message":"xstate.result","version":1,"task":{"name":"2:ship","id":"orders/01JWNP3DKR38DZTDXH6DSRQZZY"}}}}', NULL, '{"src":"ship"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/shipments/01JWNP3DRHR5QY33CCH7MYY"]', NULL, NULL, NULL),
	(211, 1748779513791, 1748779513791, 1748779513791, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'shipments/01JWNP3DWTQ2EWREPCRGZMQ000', 'shipments', 'queued', 'ship', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"orders/01JWNP3DQAE4EFVP85XKKRZABJ"}}', NULL, '4', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(166, 1748779511796, 1748779517174, 1748779511796, 1748779517174854, NULL, NULL, NULL, 1748780117592, 1748779517174, 6, 0, 1, 7, 0, 3, false, false, false, 'transfers/01JWNP3BZGDKQFAM08C2MRY5GC', 'transfers', 'running', 'transfer', '1748779517174854:killed:97d4facdbf1acce681cb9cf3.0', 'killed', NULL, NULL, NULL, NULL, NULL, NULL, '"running 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'running', NULL),
	(214, 1748779518054, 1748779518105, 1748779518054, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'accounts/01JWNP3J2WC1ZR4A7FGMZTP10A', 'accounts', 'queued', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"closed","message":"$delete","version":2}}}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account/closed', NULL),
	(215, 1748779518120, 1748779518128, 1748779518120, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'orders/01JWNP3J50E8ZTG4D6AEZDC85A', 'orders', 'queued', 'order', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"reviewing","message":"APPROVE","version":1}}}', NULL, '{"by":"bob"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'order/reviewing', NULL),
	(184, 1748779512525, 1748779512525, 2064139512515, 0, NULL, NULL, NULL, NULL, NULL, 6, 2147483647, 0, 10000, 0, 10000, true, false, false, 'accounts/01JWNP3CP14ASP03J5Y0A6NPJE', 'accounts', 'scheduled', 'account', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"saver","message":"deposit","version":2,"timer":{"name":"bonus","id":"accounts/01JWNP3CP14ASP03J5Y0A6NPJE"}}}}', NULL, '8', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(222, 1748779522662, 1748779524683, 1748779522662, 1748779524683719, NULL, NULL, NULL, 1748780124888, 1748779524683, 7, 0, 1, 3, 0, 3, true, false, false, 'short-exports/01JWNP3PJX5VA6HH4Q9CQTJ4KN', 'short-exports', 'running', 'export', '1748779524683719:short-exports-worker:caccba887330115665522d7d.0', 'short-exports-worker', NULL, NULL, NULL, '{"kind":"onCrash","attempts":3,"baseMs":0,"capMs":0,"jitter":0}', NULL, NULL, '2', NULL, '{"lines":2,"run":1}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"line": "{\"at\":1748779524731,\"level\":\"info\",\"attempt\":1,\"msg\":\"run 1\",\"fields\":{\"line\":1}}", "number": 1, "lease_epoch": 1748779524683719}, {"line": "{\"at\":1748779524733,\"level\":\"info\",\"attempt\":1,\"msg\":\"run 1\",\"fields\":{\"line\":2}}", "number": 2, "lease_epoch": 1748779524683719}]'),
	(223, 1748779522674, 1748779524872, 1748779522674, 1748779524872149, NULL, NULL, NULL, 1748780124872, 1748779524872, 7, 0, 1, 3, 0, 3, true, false, true, 'long-exports/01JWNP3PKBAVS9ZGE88ZEH7059', 'long-exports', 'running', 'export', '1748779524872149:long-exports-worker:8fd28a0aa1eaaabf8fcc8423.0', 'long-exports-worker', NULL, NULL, NULL, '{"kind":"onCrash","attempts":3,"baseMs":0,"capMs":0,"jitter":0}', NULL, NULL, '12', NULL, '{"lines":12,"run":1}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(209, 1748779513628, 1748779513817, 2065003513817, 1748779513648117, NULL, NULL, NULL, NULL, 1748779513648, 6, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNP3DQAE4EFVP85XKKRZABJ', 'orders', 'scheduled', 'order', '1748779513648117:first-worker:9f0259ae3dbdfeaa3c161539.0', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"recalled","message":"xstate.result","version":1,"task":{"name":"2:ship","id":"orders/01JWNP3DQAE4EFVP85XKKRZABJ"}}}}', NULL, '{"src":"ship"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/shipments/01JWNP3DWTQ2EWREPCRGZMQ"]', NULL, NULL, NULL),
	(188, 1748779513094, 1748779517174, 1748779513094, 1748779517174854, NULL, NULL, NULL, 1748780117675, 1748779517174, 6, 0, 1, 7, 0, 3, false, false, true, 'accounts/01JWNP3D830NK00J9643G4E6V6', 'accounts', 'running', 'account', '1748779517174854:killed:97d4facdbf1acce681cb9cf3.1', 'killed', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"payer","message":"pay","version":2}}}', NULL, '{"to":"payee","amount":30}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account/payer', NULL),
	(213, 1748779517670, 1748779517715, 1748779517670, 1748779517715296, NULL, NULL, NULL, 1748780117715, 1748779517715, 6, 0, 1, 7, 0, 3, false, false, false, 'orders/01JWNP3HKAC79EJPK62RK2TTK2', 'orders', 'running', 'order', '1748779517715296:killed:3fd81bc0027663146635d067.0', 'killed', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"paying","message":"xstate.result","version":1,"task":{"name":"2:charge","id":"orders/01JWNP3HKAC79EJPK62RK2TTK2"}}}}', NULL, '{"src":"charge"}', NULL, '{"promiseStartedAt":1748779517856}', NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(216, 1748779518746, 1748779518746, 1748779518746, 0, NULL, NULL, NULL, NULL, NULL, 6, 0, 0, 7, 0, 3, false, false, false, 'transfers/01JWNP3JR551G0AB5JA11AFD2K', 'transfers', 'waiting', 'transfer', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"committed 1"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'committed', NULL),
	(219, 1748779522330, 1748779522391, 2064139522391, 1748779522354501, NULL, NULL, NULL, NULL, 1748779522354, 7, 0, 0, 7, 0, 3, false, false, true, 'checkouts/01JWNP3P8SDBFGH7AVPEGPKWY1', 'checkouts', 'scheduled', 'checkout', '1748779522354501:first-worker:95ff3f975ab49f6df2f262fb.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL, NULL, NULL),
	(217, 1748779521866, 1748779522151, 2064139522166, 1748779522040495, NULL, NULL, NULL, NULL, 1748779522040, 7, 0, 0, 7, 0, 3, false, false, true, 'renders/01JWNP3NSVEQSAZ63K5AXY9X5G', 'renders', 'scheduled', 'render', '1748779522040495:first-worker:83a82ff83dce7bf4fe617b31.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~callback/render/01JWNP3NSVEQSAZ63K5AXY9X5G"]', NULL, NULL, NULL),
	(218, 1748779522213, 1748779522270, 2064139522270, 1748779522242803, NULL, NULL, NULL, NULL, 1748779522242, 7, 0, 0, 7, 0, 3, false, false, true, 'checkouts/01JWNP3P52B72QJQ2M81337E3W', 'checkouts', 'scheduled', 'checkout', '1748779522242803:first-worker:ad839f0597899e2b37ed84c8.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL, NULL, NULL),
	(221, 1748779522651, 1748779525033, 1748779522651, 1748779525033263, NULL, NULL, NULL, 1748780125033, 1748779525033, 7, 0, 1, 7, 0, 3, false, false, true, 'agents/01JWNP3PJT5YNSXPDNWG4FMTSN', 'agents', 'running', 'agent', '1748779525033263:agents-worker:2f3de4a6117a4060c6c5b95e.0', 'agents-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"lookup"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(220, 1748779522411, 1748779522623, 2064139522623, 1748779522425206, NULL, NULL, NULL, NULL, 1748779522425, 7, 0, 0, 7, 0, 3, false, false, true, 'agents/01JWNP3PB9D3MK8RSXV02AG51S', 'agents', 'scheduled', 'agent', '1748779522425206:first-worker:5da3dc3963b2dafeff29cc3d.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"refund"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~approval/0KFeJWAKtOJ8ZazT0KwdPYcadzsIpRpFEDegqjjSzis"]', NULL, NULL, NULL),
	(224, 1748779525327, 1748779525327, 1748779525327, 0, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, 3, 0, 3, true, false, false, 'failures/01JWNP3S6C1GY27K9TXR96N32J', 'failures', 'queued', 'fail', NULL, NULL, NULL, NULL, NULL, '{"kind":"onCrash","attempts":3,"baseMs":0,"capMs":0,"jitter":0}', NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(225, 1748779525335, 1748779525335, 1748779525335, 0, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, 1, 0, 3, true, false, false, 'timeouts/01JWNP3S6J59A8RBYXMSC7GM5D', 'timeouts', 'queued', 'hang', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"overrides":["timeout"]}}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(226, 1748779525342, 1748779525342, 1748779525342, 0, NULL, NULL, NULL, NULL, NULL, 7, 0, 0, 1, 0, 3, true, false, false, 'timeouts/01JWNP3S6V18R1CAHZ3G1G3X7A', 'timeouts', 'queued', 'hang', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(228, 1748779527205, 1748779527947, 2064139527943, 1748779527436628, NULL, NULL, NULL, NULL, 1748779527436, 8, 0, 0, 7, 0, 3, false, false, true, 'plain/01JWNP3V0EB4WREHYY9571VHC0', 'plain', 'scheduled', 'edit', '1748779527436628:first-worker:65dd9da0eb1550f10471f344.1', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"label":"plain edit"}}', NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3039366564326366336463363431373935356238636238332f76616c7565732f363939336333333330616164626139306365373830626161222c226279746573223a313130322c22736861323536223a224657626377775474647472396f335751563342637273706b38364a74394f577566334b6c633171466b79673d222c22666f726d223a2274657874227d', NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3039366564326366336463363431373935356238636238332f76616c7565732f323262376462373663303938666236636265613234636262222c226279746573223a313130322c22736861323536223a22504a66752f62767867664e4d73545469776d4f434a66773071503135462f4b2f332f2f537870525948326f3d222c22666f726d223a2274657874227d', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["go"]', NULL, NULL, NULL),
	(230, 1748779528116, 1748779528116, 1748779528116, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'plain/01JWNP3VWWDB32BC1KNFJX6FSW', 'plain', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3039366564326366336463363431373935356238636238332f76616c7565732f373637626532363438356166333533313030643465373636222c226279746573223a313130322c22736861323536223a2276494b4258416b6e536e766e51514d745071626b687063762f33594437483172386d674a634969563856733d222c22666f726d223a2274657874227d', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(240, 1748779529332, 1748779529332, 1748865929187, 0, NULL, NULL, NULL, NULL, NULL, 8, 2147483647, 0, 10000, 0, 10000, true, false, false, 'albums/01JWNP3X21F617JDP75669D1ZB', 'albums', 'scheduled', 'album', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"daily","message":"add","version":1,"timer":{"name":"snapshot","id":"albums/01JWNP3X21F617JDP75669D1ZB"}}}}', NULL, '"tick"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(241, 1748779529542, 1748779529548, 1748779529542, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'albums/01JWNP3X9Q7JJAQ2XWWTNAXEFG', 'albums', 'queued', 'album', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"erased","message":"$erase","version":9007199254740991}}}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'album/erased', NULL),
	(243, 1748779529761, 1748779529778, 1748779529761, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'albums/01JWNP3XEJKTE8ACSST6422000', 'albums', 'queued', 'album', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"asked","message":"add","version":1},"invokedBy":"questions/01JWNP3XAM1NHRPWXK1GWMSQS1"}}', NULL, '"gift"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'album/asked', NULL),
	(242, 1748779529559, 1748779529807, 2065003529807, 1748779529610537, NULL, NULL, NULL, NULL, 1748779529610, 8, 0, 0, 7, 0, 3, false, false, true, 'questions/01JWNP3XAM1NHRPWXK1GWMSQS1', 'questions', 'scheduled', 'ask', '1748779529610537:first-worker:564335e2963f7393a7ca6b90.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"gift"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/albums/01JWNP3XEJKTE8ACSST6422"]', NULL, NULL, NULL),
	(232, 1748779528186, 1748779528613, 2064139528606, 1748779528354479, NULL, NULL, NULL, NULL, 1748779528354, 8, 0, 0, 7, 0, 3, false, false, true, 'encrypted/01JWNP3VYTFQ0NAVCKXEXQWTYA', 'encrypted', 'scheduled', 'edit', '1748779528354479:first-worker:cf38ea14dca0a31664d21c27.1', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"label":"encrypted edit"}}', NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3039366564326366336463363431373935356238636238332f76616c7565732f323261663936386161303166656636303234353466353565222c226279746573223a313130322c22736861323536223a22397a7231314b4f427a51595134414e71534764752b31654a6e517a7879435a704354474563696768466e493d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3039366564326366336463363431373935356238636238332f76616c7565732f386137396363333463373037346334633566313130303536222c226279746573223a313130322c22736861323536223a22495a435149536642316e64514c302f36713379704a68364a446f6145703243667346515a453061466d53733d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["go"]', NULL, NULL, NULL),
	(234, 1748779528788, 1748779528788, 1748779528788, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'encrypted/01JWNP3WHWBGXKECFY9C9765HV', 'encrypted', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3039366564326366336463363431373935356238636238332f76616c7565732f386438326134373535653739356132336130393963643862222c226279746573223a313130322c22736861323536223a2236664d394a534f6f4347456e79624736566a614f7a514278492b4e665a503941574c79364964514e6b4d673d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(236, 1748779528944, 1748779528944, 1748779528944, 0, NULL, NULL, NULL, NULL, NULL, 8, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNP3WPR4Z7C0QBR9F4G4M9M', 'ledger', 'waiting', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"holdsSequence":true}}', NULL, '"blocked"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'account', NULL),
	(250, 1748779533812, 1748779534085, 2064139534065, 1748779534006893, NULL, NULL, NULL, NULL, 1748779534006, 9, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNP41FE16N17PY4VQKQQ6Q2', 'orders', 'scheduled', 'order', '1748779534006893:first-worker:31c46dd38f51a11edac632f5.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"unsent"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~event/paid/unsent"]', NULL, NULL, NULL),
	(245, 1748779532784, 1748779533360, 1748865936201, 1748779533214441, NULL, NULL, NULL, NULL, 1748779533214, 9, 0, 0, 7, 0, 3, false, false, true, 'calls/01JWNP40FE14V99NJJKDBBNVHM', 'calls', 'scheduled', 'call', '1748779533214441:first-worker:2a4aaef96c31ab7b4b8b29cc.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(252, 1748779534069, 1748779534140, 1748779534069, 0, NULL, NULL, NULL, NULL, NULL, 9, 0, 0, 7, 0, 3, false, false, false, 'holdfast.events/01JWNP41QDB2W1RME0TZGXCVDN', 'holdfast.events', 'waiting', '$event-waits', NULL, NULL, '~waits/paid/unsent', NULL, NULL, NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, NULL, NULL),
	(246, 1748779532788, 1748779533454, 1748865936198, 1748779533376098, NULL, NULL, NULL, NULL, 1748779533376, 9, 0, 0, 7, 0, 3, false, false, true, 'calls/01JWNP40FK2ESZ28NH4FN90SKK', 'calls', 'scheduled', 'call', '1748779533376098:first-worker:2c8fda5af67a005bdd2f3df7.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"second"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(251, 1748779533829, 1748779534165, 2064139534114, 1748779534091090, NULL, NULL, NULL, NULL, 1748779534091, 9, 0, 0, 7, 0, 3, false, false, true, 'orders/01JWNP41FYF5YP0SN449F4QPRN', 'orders', 'scheduled', 'order', '1748779534091090:first-worker:d94d0088b87747b7a9ca5434.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"unsent"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["~event/paid/unsent"]', NULL, NULL, NULL),
	(254, 1748779534811, 1748779534811, 1748779534811, 0, NULL, NULL, NULL, NULL, NULL, 9, 0, 0, 7, 0, 3, false, false, true, 'shipments/01JWNP421RC43VPHK62FSZAPD4', 'shipments', 'queued', 'shipment', NULL, NULL, NULL, NULL, 'shipments/01JWNP41Y2FCF6AZ9P7B9SP9X0', NULL, NULL, NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL, NULL, NULL),
	(259, 1748779536218, 1748779536277, 2064139536277, 1748779536239884, NULL, NULL, NULL, NULL, 1748779536239, 9, 0, 0, 7, 0, 3, false, false, true, 'chats/01JWNP43SX4A8ZDJ80073AJQAZ', 'chats', 'scheduled', 'support', '1748779536239884:first-worker:353dfa4f56c260fa1bca4b21.0', 'first-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"entity":{"key":"approval","message":"approval","version":1,"task":{"name":"9TB4YWdGQ4f5Y93yw92RTj8IFgcPUSRwynSYBNqaHRg","id":"chats/01JWNP43SX4A8ZDJ80073AJQAZ"}},"label":"Approval request for refund"}}', NULL, '{"id":"9TB4YWdGQ4f5Y93yw92RTj8IFgcPUSRwynSYBNqaHRg","toolName":"refund","toolCallId":"call-1","input":{"order":7},"user":"ada","timeoutMs":315360000000}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~approval/9TB4YWdGQ4f5Y93yw92RTj8IFgcPUSRwynSYBNqaHRg"]', NULL, NULL, NULL),
	(260, 1748779536359, 1748779536366, 1748779536359, 0, NULL, NULL, NULL, NULL, NULL, 9, 0, 0, 10000, 0, 3, true, false, false, 'chats/01JWNP43YWD2H6H3WCH56NJVVF', 'chats', 'queued', 'support', NULL, NULL, '["support/edited","write:d7458658-9c47-411b-b0af-8850236ba9fb"]', NULL, NULL, '{"kind":"fixed","attempts":10000,"baseMs":2000,"capMs":2000,"jitter":0}', '{"$holdfast":{"entity":{"key":"edited","message":"write","version":1}}}', NULL, '{"turn":"d7458658-9c47-411b-b0af-8850236ba9fb","remove":["removed"],"append":[{"id":"pending","role":"assistant","parts":[{"type":"text","text":"pending"}]}]}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL, 'support/edited', NULL),
	(267, 1748779541519, 1748779541716, 2064139540195, 1748779541626568, NULL, NULL, NULL, NULL, 1748779541626, 10, 5, 0, 7, 0, 3, false, false, true, 'calls/01JWNP490C1XX9PGGAMSKNXBWZ', 'calls', 'scheduled', 'call', '1748779541626568:first-worker:a46e4e753cac95a36603ea86.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"urgent"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(265, 1748779540241, 1748779540963, 2064139540291, 1748779540445599, NULL, NULL, NULL, NULL, 1748779540445, 10, 0, 0, 7, 0, 3, false, false, true, 'calls/01JWNP47QH704RDPFYSA96QT3W', 'calls', 'scheduled', 'call', '1748779540445599:first-worker:b6baf929d88b18781186ec1d.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(266, 1748779541188, 1748779541440, 2064227293201, 1748779541323227, NULL, NULL, NULL, NULL, 1748779541323, 10, 0, 0, 7, 0, 3, false, false, true, 'calls/01JWNP48P10F7KDCDQMQGA1ZW4', 'calls', 'scheduled', 'call', '1748779541323227:first-worker:84f791aeb0f53e6a748948f0.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"second"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(273, 1748779542951, 1748779542951, 1748779542951, 0, NULL, NULL, NULL, NULL, NULL, 10, 0, 0, 7, 0, 3, false, false, false, 'repairs/01JWNP4ACG6VFDKDVN6NMR3BST', 'repairs', 'queued', 'task', NULL, NULL, NULL, NULL, 'repairs/01JWNP49DW4XHBZC3WC770DNSY', NULL, NULL, NULL, '"replayed"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(274, 1748779543026, 1748779543026, 1748779543026, 0, NULL, NULL, NULL, NULL, NULL, 10, 0, 0, 7, 0, 3, false, false, false, 'repairs/01JWNP4AF63450Y5C8C7WJH7PE', 'repairs', 'queued', 'caller', NULL, NULL, NULL, NULL, 'repairs/01JWNP49NGEFCHJ485MHF86FMG', NULL, NULL, NULL, '"restarted"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.job_chunk VALUES
	(83, 2, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a32327d0a22706c61696e220a2167614a68644e51434d413d3d'),
	(83, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a32322c22736861706573223a5b226c4659447150222c22506130516d44225d2c22726573756d654174223a7b22636865636b706f696e74223a312c2270656e64696e67223a5b22676f225d2c22736b6970706564223a5b5d7d2c2276616c7565436f756e74223a327d'),
	(106, 2, false, '\xc10201026b31e98d91ce7d5e2b9ee256b4dad92739634ed0d8fab50132000cad244d769f209fa1744b382d70bb5acc4b8ed18dd7df75af6250298621befd4a2f325aff4449c0bb53675191b8e4a8dd6048b01f5fa35524ef10e6d7e99f'),
	(106, 3, false, '\xc10201026b3194c1a915bcc8db0ab32b950ae60b729debd8fb00b88c753ec3aa8e8a812e669b0eb75956c16778952056183156ba6e46b1a6a31ccbb34b453f58bb23b6d913ede7b5b4826cbc8000ab77346ac89c62a22e1e682cf56136f04173bb3f431a60646ab9dd349116954ce961e35c255f5043f76103d4b658814e521036404bfe7f33beb1389cee5d682d55f56ed599b3d92305c2ba0e84822099f34899b5d42220a9'),
	(220, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3136372c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b226d6f64656c3a30646439653062313539225d7d0a7b2274797065223a2273746172742d73746570227d0a7b2274797065223a22746f6f6c2d696e7075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22746f6f6c4e616d65223a22726566756e64222c22696e707574223a7b226f72646572223a377d7d0a7b2274797065223a2266696e6973682d73746570222c2266696e697368526561736f6e223a22746f6f6c2d63616c6c73227d'),
	(220, 4, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330342c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b22746f6f6c3a726566756e643a63616c6c2d313a72657175657374225d7d0a7b2274797065223a22746f6f6c2d617070726f76616c2d72657175657374222c22617070726f76616c4964223a22304b46654a57414b744f4a385a617a54304b776450596361647a73497052704645446567716a6a537a6973222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22616c6f6e6773696465223a5b2263616c6c2d31225d7d'),
	(220, 5, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330342c22737465707346726f6d223a302c22736861706573223a5b5d2c22726573756d654174223a7b22636865636b706f696e74223a322c2270656e64696e67223a5b22746f6f6c3a726566756e643a63616c6c2d313a617070726f76616c225d2c22736b6970706564223a5b5d7d2c2276616c7565436f756e74223a307d'),
	(221, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3136372c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b226d6f64656c3a66353064383364343661225d7d0a7b2274797065223a2273746172742d73746570227d0a7b2274797065223a22746f6f6c2d696e7075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22746f6f6c4e616d65223a226c6f6f6b7570222c22696e707574223a7b226f72646572223a377d7d0a7b2274797065223a2266696e6973682d73746570222c2266696e697368526561736f6e223a22746f6f6c2d63616c6c73227d'),
	(221, 4, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3234322c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b22746f6f6c3a6c6f6f6b75703a63616c6c2d31225d7d0a7b2274797065223a22746f6f6c2d6f75747075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c226f7574707574223a226c6f6f6b75702037227d'),
	(221, 7, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3334352c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b226d6f64656c3a33373036396638363266225d7d0a7b2274797065223a2273746172742d73746570227d0a7b2274797065223a22746578742d7374617274222c226964223a2230227d0a7b2274797065223a22746578742d64656c7461222c226964223a2230222c2264656c7461223a22526573756c743a20227d'),
	(228, 1, false, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3039366564326366336463363431373935356238636238332f76616c7565732f653234366430316138393131353030303230663136343862222c226279746573223a313133342c22736861323536223a224b46755242474658313138474f6d366e666f68766d2f662f64352b61434d4c337a7356366b332b39676d553d222c22666f726d223a2274657874227d'),
	(228, 2, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a313130332c22736861706573223a5b2239356d55397a225d2c22726573756d654174223a7b22636865636b706f696e74223a312c2270656e64696e67223a5b22676f225d2c22736b6970706564223a5b5d7d2c2276616c7565436f756e74223a317d'),
	(232, 1, false, '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3039366564326366336463363431373935356238636238332f76616c7565732f313661663862353630373264613432356132616431323131222c226279746573223a313133342c22736861323536223a22622b6950774e46655661536433657861533051704948744f4c6e6b4f6338552b30717637644c577a3068493d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d'),
	(232, 2, false, '\xc10201026b31df625548a62264a1b21b234be8df3adb20bcf6eb8387430d4f313c6db3bfe485366927b2c70542bbead0c3fa2518b9500a0e953302ea18dc3345f1f547d64f033bed771d156f3b266a7aeaf5ad16a567485bc5e76194b64b7ffa8d2d24a3c09dd6fdf2e5396fb4ce47a2b39fc73d04a6ea83c4c2344a29d5ff25f25c1043f95f27641656e3b2bc27944e27991757406a82da394f276590ee67'),
	(258, 2, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3137342c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b227e636861742d70726576696577225d7d0a7b227e636861742d70726576696577223a7b2274797065223a2272756e2d7374617274222c2266726f6d223a225271565278796c476448664a77335455747a344a642d574e47696a7732534b56576d757963656f576b754d227d7d0a7b227e636861742d70726576696577223a7b2274797065223a227374617274222c226d6573736167654964223a2263686174732f30314a574e503432584a43414635344757545a4637365a463137227d7d'),
	(258, 4, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3334362c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b227e636861742d70726576696577225d7d0a7b227e636861742d70726576696577223a7b2274797065223a2273746172742d73746570227d7d0a7b227e636861742d70726576696577223a7b2274797065223a22746f6f6c2d696e7075742d617661696c61626c65222c22746f6f6c43616c6c4964223a2263616c6c2d31222c22746f6f6c4e616d65223a22726566756e64222c22696e707574223a7b226f72646572223a377d2c226973536572766572546f6f6c223a747275657d7d'),
	(258, 8, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3736332c22737465707346726f6d223a302c226973496e53746570223a747275652c227374657073223a5b227e636861742d70726576696577225d7d0a7b227e636861742d70726576696577223a7b2274797065223a227365727665722d72657175657374222c22746f6f6c43616c6c4964223a2263616c6c2d31222c227472616e7369656e74223a747275657d7d0a7b227e636861742d70726576696577223a7b2274797065223a2266696e6973682d73746570227d7d0a7b227e636861742d70726576696577223a7b2274797065223a2266696e697368222c2266696e697368526561736f6e223a22746f6f6c2d63616c6c73227d7d0a7b227e636861742d70726576696577223a7b2274797065223a2272756e2d656e64222c2266726f6d223a225271565278796c476448664a77335455747a344a642d574e47696a7732534b56576d757963656f576b754d222c2276657273696f6e223a22657954724758352d5f74623246622d6658513730586e34353868666a514375594b794135715f4141316659222c2261776169746564223a5b7b226d6573736167654964223a2263686174732f30314a574e503432584a43414635344757545a4637365a463137222c22746f6f6c43616c6c4964223a2263616c6c2d31227d5d7d7d'),
	(262, 1, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a31337d0a226c69766520666972737422'),
	(261, 1, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a31327d0a226c697665206c61737422'),
	(263, 1, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330387d0a226c69766520636f6d706c657465642e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e22'),
	(264, 1, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a3330387d0a226c697665206661696c65642e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e22');
INSERT INTO holdfast.job_emitter VALUES
	(83, 1748783086762, 4, 'default/01JWNP2JT4ARTPPKZ7DGC8KFY1'),
	(106, 1748783089800, 4, 'secrets/01JWNP2NZR5WSZX3VPEB9GB20V'),
	(220, 1748783122538, 7, 'agents/01JWNP3PB9D3MK8RSXV02AG51S'),
	(221, 1748783125133, 7, 'agents/01JWNP3PJT5YNSXPDNWG4FMTSN'),
	(228, 1748783127911, 8, 'plain/01JWNP3V0EB4WREHYY9571VHC0'),
	(232, 1748783128612, 8, 'encrypted/01JWNP3VYTFQ0NAVCKXEXQWTYA'),
	(258, 1748783135595, 9, 'chats/01JWNP42XJCAF54GWTZF76ZF17'),
	(262, 1748783136589, 9, 'ranked/01JWNP443CFHQT0JEDHMPBTNJV'),
	(261, 1748783136807, 9, 'ranked/01JWNP442HFKFJX10DY0VHBN1W'),
	(263, 1748783136932, 9, 'records/01JWNP44E83VHC418SHGJZ6FEM'),
	(264, 1748783136974, 9, 'records/01JWNP44FKFMKMX95WHXPYPRXH');
INSERT INTO holdfast.job_log VALUES
	(223, 1748779524872149, 1, '{"at":1748779524896,"level":"info","attempt":1,"msg":"run 1","fields":{"line":1}}'),
	(223, 1748779524872149, 2, '{"at":1748779524896,"level":"info","attempt":1,"msg":"run 1","fields":{"line":2}}'),
	(223, 1748779524872149, 3, '{"at":1748779524896,"level":"info","attempt":1,"msg":"run 1","fields":{"line":3}}'),
	(223, 1748779524872149, 4, '{"at":1748779524897,"level":"info","attempt":1,"msg":"run 1","fields":{"line":4}}'),
	(223, 1748779524872149, 5, '{"at":1748779524897,"level":"info","attempt":1,"msg":"run 1","fields":{"line":5}}'),
	(223, 1748779524872149, 6, '{"at":1748779524897,"level":"info","attempt":1,"msg":"run 1","fields":{"line":6}}'),
	(223, 1748779524872149, 7, '{"at":1748779524897,"level":"info","attempt":1,"msg":"run 1","fields":{"line":7}}'),
	(223, 1748779524872149, 8, '{"at":1748779524897,"level":"info","attempt":1,"msg":"run 1","fields":{"line":8}}'),
	(223, 1748779524872149, 9, '{"at":1748779524898,"level":"info","attempt":1,"msg":"run 1","fields":{"line":9}}'),
	(223, 1748779524872149, 10, '{"at":1748779524898,"level":"info","attempt":1,"msg":"run 1","fields":{"line":10}}'),
	(223, 1748779524872149, 11, '{"at":1748779524898,"level":"info","attempt":1,"msg":"run 1","fields":{"line":11}}'),
	(223, 1748779524872149, 12, '{"at":1748779524898,"level":"info","attempt":1,"msg":"run 1","fields":{"line":12}}');
INSERT INTO holdfast.job_signal VALUES
	(63, 1748779475271, 1, '=note-1', 'note', '\x81a26174d40230'),
	(106, 1748779489998, 1, ':01JWNP2PNG38X26X10XWWQWKTF', 'note', '\xc10201026b310432ca82852ef9ff994d6a40cc70e083480f2bd8e5047bcb4d09c3fab2872c377fbd0ecca700c1668c44'),
	(157, 1748779500421, 1, ':01JWNP30SWCYSMVYR18902X96G', NULL, NULL),
	(157, 1748779506838, 2, ':01JWNP37416MRAANEBC9GHP270', 'no', '"too late"'),
	(228, 1748779528086, 1, ':01JWNP3VVVESE79EE3YYM0P4YX', 'note', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3039366564326366336463363431373935356238636238332f76616c7565732f633563313534353063333335343237346365613464376265222c226279746573223a313130322c22736861323536223a22613553595a52504d4261504165672f6c7478714e307a58656253387859484654425a7a37376c576b5351633d222c22666f726d223a2274657874227d'),
	(232, 1748779528758, 1, ':01JWNP3WGS8GM2X9XXCK0TMCHZ', 'note', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3039366564326366336463363431373935356238636238332f76616c7565732f323065643966306639313631356538646130343831663937222c226279746573223a313130322c22736861323536223a2266653238716c4b53482b667739576e48444f6c5865375048615066747961687342503744363467304d7a513d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d'),
	(254, 1748779534834, 1, ':inherited 1', 'address', '"Main Street"');
INSERT INTO holdfast.job_step VALUES
	(62, 1748779474180, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":16,"leaseEpoch":1748779473957983}', '{"name":"charge","input":"waiting"}'),
	(63, 1748779474180, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":1,"leaseEpoch":1748779473957983}', '{"name":"charge","input":"signalled"}'),
	(64, 1748779474180, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":1,"leaseEpoch":1748779473957983}', '{"name":"charge","input":"sleeping"}'),
	(62, 1748779474612, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779473957983}', '\x'),
	(63, 1748779474612, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779473957983}', '\x'),
	(64, 1748779474612, 2, '{"name":"cool down","kind":"sleep","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779473957983}', '\x'),
	(81, 1748779486434, 1, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNP2K52AF1HZWX712BA3","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":3,"startedAt":1748779486370},"leaseEpoch":1748779486097508}', '\x'),
	(83, 1748779486434, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":16,"leaseEpoch":1748779486097508}', '"plain"'),
	(82, 1748779486530, 1, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNP2K9DC37F74YMS14K9","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":2,"startedAt":1748779486509},"leaseEpoch":1748779486097508}', '\x'),
	(80, 1748779486990, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779486097508}', '\x'),
	(83, 1748779486990, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779486097508}', '\x'),
	(81, 1748779487027, 2, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNP2K52AF1HZWX712BA3","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":3,"startedAt":1748779486370},"isEnqueued":true,"leaseEpoch":1748779486097508}', '"NclDlWwrmHfg"'),
	(82, 1748779487156, 2, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNP2K9DC37F74YMS14K9","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":2,"startedAt":1748779486509},"isEnqueued":true,"leaseEpoch":1748779486097508}', '"u-4AFQX65mbi"'),
	(87, 1748779487462, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779487101722}', '\x'),
	(85, 1748779487718, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779487602558}', '\x'),
	(106, 1748779489620, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779489520480}', '\xc10201026b31123f10f2d99e5388b70ce8d3b564fb15f30dc859d0bf7d9e19440d6bf5eec3a71fbe753f7d8166c8de4e53'),
	(106, 1748779489799, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779489520480}', '\x'),
	(157, 1748779505970, 1, '{"name":"notify","kind":"step","outcome":"done","durationMs":189,"leaseEpoch":1748779505503473}', '{"id":"idle/01JWNP3639AP853FV1149G5JWY","deduplicated":false}'),
	(157, 1748779506087, 2, '{"name":"book","kind":"transaction","outcome":"done","durationMs":35,"leaseEpoch":1748779505503473}', '"booked"'),
	(157, 1748779506215, 3, '{"name":"no","kind":"signal","outcome":"open","durationMs":null,"spanMs":3600000,"leaseEpoch":1748779505503473}', '\x'),
	(157, 1748779506215, 4, '{"name":"yes","kind":"signal","outcome":"open","durationMs":null,"spanMs":3600000,"leaseEpoch":1748779505503473}', '\x'),
	(157, 1748779506215, 5, '{"name":"yes","kind":"signal","outcome":"done","durationMs":10,"leaseEpoch":1748779505503473}', '"approved"'),
	(157, 1748779506328, 6, '{"name":"no","kind":"signal","outcome":"open","durationMs":null,"lost":true,"leaseEpoch":1748779505503473}', '\x'),
	(164, 1748779511650, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779511443117}', '\x'),
	(208, 1748779513627, 1, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNP3DRHR5QY33CCH7MYY","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779513617},"leaseEpoch":1748779513515699}', '\x'),
	(208, 1748779513709, 2, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNP3DRHR5QY33CCH7MYY","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779513617},"isEnqueued":true,"leaseEpoch":1748779513515699}', '"AwrXvWzLP5dT"'),
	(209, 1748779513764, 1, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNP3DWTQ2EWREPCRGZMQ","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779513754},"leaseEpoch":1748779513648117}', '\x'),
	(209, 1748779513802, 2, '{"name":"job","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/shipments/01JWNP3DWTQ2EWREPCRGZMQ","subJobs":{"type":"ship","queue":"shipments","settle":true,"count":1,"startedAt":1748779513754},"isEnqueued":true,"leaseEpoch":1748779513648117}', '"mW3mEqVO3Tds"'),
	(188, 1748779517574, 1, '{"name":"authorize","kind":"step","outcome":"done","durationMs":106,"leaseEpoch":1748779517174854}', '"authorize"'),
	(217, 1748779522126, 1, '{"name":"~callback/render","kind":"step","outcome":"done","durationMs":0,"callback":{"signal":"~callback/render/01JWNP3NSVEQSAZ63K5AXY9X5G","until":2064139522133},"leaseEpoch":1748779522040495}', '{"url":"https://example.com/callbacks/WyJyZW5kZXJzLzAxSldOUDNOU1ZFUVNBWjYzSzVBWFk5WDVHIiwicmVuZGVyIiwyMDY0MTM5NTIyMTMzXQe2ae981fa0e9ca7d1b6a579a35085b22","signal":"~callback/render/01JWNP3NSVEQSAZ63K5AXY9X5G","until":2064139522133}'),
	(217, 1748779522137, 2, '{"name":"submit","kind":"step","outcome":"done","durationMs":3,"leaseEpoch":1748779522040495}', '"https://example.com/callbacks/WyJyZW5kZXJzLzAxSldOUDNOU1ZFUVNBWjYzSzVBWFk5WDVHIiwicmVuZGVyIiwyMDY0MTM5NTIyMTMzXQe2ae981fa0e9ca7d1b6a579a35085b22"'),
	(217, 1748779522151, 3, '{"name":"render","kind":"signal","outcome":"open","durationMs":null,"until":2064139522133,"signal":"~callback/render/01JWNP3NSVEQSAZ63K5AXY9X5G","leaseEpoch":1748779522040495}', '\x'),
	(218, 1748779522260, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779522242803}', '"charge"'),
	(218, 1748779522270, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779522242803}', '\x'),
	(219, 1748779522368, 1, '{"name":"~patched/fraud-check","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779522354501}', 'true'),
	(219, 1748779522375, 2, '{"name":"check","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779522354501}', '"check"'),
	(219, 1748779522384, 3, '{"name":"charge","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779522354501}', '"charge"'),
	(219, 1748779522391, 4, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779522354501}', '\x'),
	(220, 1748779522537, 1, '{"name":"model:0dd9e0b159","kind":"step","outcome":"done","durationMs":16,"leaseEpoch":1748779522425206}', '{"digest":"825705ac4c","parts":[{"type":"tool-call","toolCallId":"call-1","toolName":"refund","input":"{\"order\":7}"},{"type":"finish","finishReason":{"unified":"tool-calls","raw":"tool-calls"},"usage":{"inputTokens":{"total":3},"outputTokens":{"total":5}}}]}'),
	(220, 1748779522583, 2, '{"name":"tool:refund:call-1:request","kind":"step","outcome":"done","durationMs":6,"leaseEpoch":1748779522425206}', '"0KFeJWAKtOJ8ZazT0KwdPYcadzsIpRpFEDegqjjSzis"'),
	(220, 1748779522621, 3, '{"name":"tool:refund:call-1:approval","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"signal":"~approval/0KFeJWAKtOJ8ZazT0KwdPYcadzsIpRpFEDegqjjSzis","leaseEpoch":1748779522425206}', '\x'),
	(221, 1748779525132, 1, '{"name":"model:f50d83d46a","kind":"step","outcome":"done","durationMs":17,"leaseEpoch":1748779525033263}', '{"digest":"a8fd54f75b","parts":[{"type":"tool-call","toolCallId":"call-1","toolName":"lookup","input":"{\"order\":7}"},{"type":"finish","finishReason":{"unified":"tool-calls","raw":"tool-calls"},"usage":{"inputTokens":{"total":3},"outputTokens":{"total":5}}}]}'),
	(221, 1748779525199, 2, '{"name":"tool:lookup:call-1:request","kind":"step","outcome":"done","durationMs":14,"leaseEpoch":1748779525033263}', 'null'),
	(221, 1748779525210, 3, '{"name":"tool:lookup:call-1","kind":"step","outcome":"done","durationMs":2,"leaseEpoch":1748779525033263}', '{"digest":"2f08087e9c","output":"lookup 7"}'),
	(228, 1748779527711, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779527436628}', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3039366564326366336463363431373935356238636238332f76616c7565732f346438623262326132303830663930633330343863323131222c226279746573223a313130322c22736861323536223a222b37672b757639344a5663796d786c444a5862744378763570747a514b6d775a456751474d656e554c55633d222c22666f726d223a2274657874227d'),
	(228, 1748779527942, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779527436628}', '\x'),
	(232, 1748779528457, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779528354479}', '\xc102ff686f6c64666173742d626c6f627b226b6579223a22626c6f62732f3039366564326366336463363431373935356238636238332f76616c7565732f343263396563626166313036303166663638343038663162222c226279746573223a313130322c22736861323536223a226d576d6d4e2f4d616f795078416972775362795a534972774f64506c3456574235615a6638584163706d633d222c22666f726d223a22656e76656c6f7065222c226b65794964223a226b31227d'),
	(232, 1748779528611, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779528354479}', '\x'),
	(242, 1748779529698, 1, '{"name":"add","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/albums/01JWNP3XEJKTE8ACSST6422","subJobs":{"type":"album","queue":"albums","count":1,"startedAt":1748779529682},"leaseEpoch":1748779529610537}', '\x'),
	(242, 1748779529801, 2, '{"name":"add","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/albums/01JWNP3XEJKTE8ACSST6422","subJobs":{"type":"album","queue":"albums","count":1,"startedAt":1748779529682},"isEnqueued":true,"leaseEpoch":1748779529610537}', '"gwQ1EeT6mUkO"'),
	(245, 1748779533260, 1, '{"name":"prepare","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779533214441}', '"prepare first"'),
	(245, 1748779533357, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"limitWait":{"id":"api:","cost":1,"rank":[2147483647,1,1]},"leaseEpoch":1748779533214441}', '[["~limits","[[\"api:\",\"call\",{\"level\":-1,\"listId\":-1,\"from\":0,\"to\":0},{\"ticket\":{\"group\":795511072672,\"rank\":[2147483647,1,1],\"flow\":0,\"cost\":1,\"epoch\":1748779533214441},\"waits\":1,\"since\":1748779533321,\"expectedAt\":1748865936163}]]"],["~limits/tries","[]"]]'),
	(246, 1748779533394, 1, '{"name":"prepare","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779533376098}', '"prepare second"'),
	(246, 1748779533453, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"limitWait":{"id":"api:","cost":1,"rank":[2147483647,2,2]},"leaseEpoch":1748779533376098}', '[["~limits","[[\"api:\",\"call\",{\"level\":-1,\"listId\":-1,\"from\":0,\"to\":0},{\"ticket\":{\"group\":795511072672,\"rank\":[2147483647,2,2],\"flow\":0,\"cost\":1,\"epoch\":1748779533376098},\"waits\":1,\"since\":1748779533419,\"expectedAt\":1748865936163}]]"],["~limits/tries","[]"]]'),
	(250, 1748779534085, 1, '{"name":"~event/paid/unsent","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779534006893}', '\x'),
	(251, 1748779534163, 1, '{"name":"~event/paid/unsent","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779534091090}', '\x'),
	(254, 1748779534818, 1, '{"name":"pack","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":0}', '"pack"'),
	(254, 1748779534818, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":0,"keysOf":"shipments/01JWNP41Y2FCF6AZ9P7B9SP9X0"}', '[]'),
	(259, 1748779536277, 1, '{"name":"tool:refund:call-1:approval","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"signal":"~approval/9TB4YWdGQ4f5Y93yw92RTj8IFgcPUSRwynSYBNqaHRg","leaseEpoch":1748779536239884}', '\x'),
	(265, 1748779540603, 1, '{"name":"prepare","kind":"step","outcome":"done","durationMs":16,"leaseEpoch":1748779540445599}', '1'),
	(265, 1748779540957, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"limitWait":{"id":"api:7","cost":1,"rank":[2147483647,1,1]},"leaseEpoch":1748779540445599}', '[["~limits","[[\"api:7\",\"call\",{\"level\":-1,\"listId\":-1,\"from\":0,\"to\":0},{\"ticket\":{\"group\":795511072672,\"rank\":[2147483647,1,1],\"flow\":0,\"cost\":1,\"epoch\":1748779540445599},\"waits\":1,\"since\":1748779540845,\"expectedAt\":2064139540178}]]"],["~limits/tries","[]"]]'),
	(266, 1748779541385, 1, '{"name":"prepare","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779541323227}', '2'),
	(266, 1748779541436, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"limitWait":{"id":"api:7","cost":1,"rank":[2147483647,2,2]},"leaseEpoch":1748779541323227}', '[["~limits","[[\"api:7\",\"call\",{\"level\":-1,\"listId\":-1,\"from\":0,\"to\":0},{\"ticket\":{\"group\":795511072672,\"rank\":[2147483647,2,2],\"flow\":0,\"cost\":1,\"epoch\":1748779541323227},\"waits\":1,\"since\":1748779541417,\"expectedAt\":2064227293178}]]"],["~limits/tries","[]"]]'),
	(267, 1748779541662, 1, '{"name":"prepare","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779541626568}', '3'),
	(267, 1748779541713, 2, '{"name":"","kind":"step","outcome":"done","durationMs":0,"limitWait":{"id":"api:7","cost":1,"rank":[2147483642,3,3]},"leaseEpoch":1748779541626568}', '[["~limits","[[\"api:7\",\"call\",{\"level\":-1,\"listId\":-1,\"from\":0,\"to\":0},{\"ticket\":{\"group\":2214321296040,\"rank\":[2147483642,3,3],\"flow\":0,\"cost\":1,\"epoch\":1748779541626568},\"waits\":1,\"since\":1748779541699,\"expectedAt\":2064139540178}]]"],["~limits/tries","[]"]]');
INSERT INTO holdfast.key VALUES
	(1, 'acts', 'completed', 'acts/01JWNP16HC34B1XQT7BZB4K3M3'),
	(2, 'acts', 'dead', 'acts/01JWNP1BH73FA0SYFEDV5G51QP'),
	(2, 'acts', 'cancelled', 'acts/01JWNP1BP4DMEQZVC712RD9TX0'),
	(2, 'acts', 'completed', 'acts/01JWNP1C0563ES3CWEWAMJZWJ8'),
	(2, 'brief', 'brief', 'brief/01JWNP1C2WC97PA2PENNMDGHQ2'),
	(2, 'acts-left', 'queued', 'acts-left/01JWNP1RMMF5EEM3NPBB3Q6476'),
	(2, 'later', 'delayed', 'later/01JWNP1RQG1FEBXD57KKTX2J1C'),
	(5, 'idle', 'IaWb1LYWh_s5xR8FdLS-IAR9ItXs5GlnZ5DAc4L61ew:1TXz0KdFGkSMq6QkoeOwC5:1', 'idle/01JWNP3639AP853FV1149G5JWY'),
	(6, 'accounts', '["account/payer","opening"]', 'accounts/01JWNP3C5R58FM2STBFMQ6855Q'),
	(6, 'accounts', '["account/closed","opening"]', 'accounts/01JWNP3C6B3DE16E9FBZME1CF2'),
	(9, 'holdfast.events', 'paid/sent', 'holdfast.events/01JWNP419R20WWYAGF09EZRJRG'),
	(9, 'holdfast.events', 'viewed/expired', 'holdfast.events/01JWNP41DN3NY73VVDGYHP69FW'),
	(9, 'holdfast.events', '~waits/paid/unsent', 'holdfast.events/01JWNP41QDB2W1RME0TZGXCVDN'),
	(9, 'chats', '["support/edited","write:7bbd619c-652c-4fab-949e-3e9031498853"]', 'chats/01JWNP42JD5TTZNPPP7CVW082X'),
	(9, 'chats', '["support/approval","write:ef1bf02a-f158-486a-840f-f3ef391ddfa4"]', 'chats/01JWNP42TG31BQGGJ829H62XFB'),
	(9, 'chats', '["support/approval","ask:turn-1"]', 'chats/01JWNP42VSAACY8XNWFKQBTB3B'),
	(9, 'chats', '["support/approval","answer:turn-1"]', 'chats/01JWNP42XJCAF54GWTZF76ZF17'),
	(9, 'chats', '["support/edited","write:d7458658-9c47-411b-b0af-8850236ba9fb"]', 'chats/01JWNP43YWD2H6H3WCH56NJVVF'),
	(9, 'records', 'completed', 'records/01JWNP44E83VHC418SHGJZ6FEM'),
	(9, 'records', 'failed', 'records/01JWNP44FKFMKMX95WHXPYPRXH');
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
	(0, 1748779462059, 55, NULL, NULL, NULL, NULL, NULL, 2, 'limited', 'a', NULL, NULL, ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'large', NULL, '{"override":{"maxInFlight":5,"rate":null,"weight":2},"pause":null}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'limited', NULL, '{"override":{"maxInFlight":null,"rate":{"limit":1,"perMs":2592000000,"burst":1},"weight":null},"pause":null}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'paused', NULL, '{"override":null,"pause":{"by":null,"reason":"token expired","since":1748779488943}}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 8, 'holdfast.blob-folders', 'blobs/096ed2cf3dc6417955b8cb83/', NULL, '{"override":{"maxInFlight":1,"rate":null,"weight":null},"pause":null}', ''),
	(NULL, NULL, NULL, NULL, NULL, 1749384327100, NULL, NULL, 8, 'holdfast.blob-folders', 'grace-604800000', NULL, '{"override":null,"pause":{"by":null,"reason":null,"since":1748779526952,"until":1749384327100}}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 8, 'holdfast.blob-folders', '1748779530162-604800000-755c887651909005eae333dc', NULL, '{"override":{"maxInFlight":1,"rate":null,"weight":null},"pause":null}', '');
INSERT INTO holdfast.limit_waiter VALUES
	(9, 'api:', 'q 795511072672 2147483647 0000000000001 0000000000001 1 0 1748779533214441 calls/01JWNP40FE14V99NJJKDBBNVHM'),
	(9, 'api:', 'q 795511072672 2147483647 0000000000002 0000000000002 1 0 1748779533376098 calls/01JWNP40FK2ESZ28NH4FN90SKK'),
	(10, 'api:7', 'q 795511072672 2147483647 0000000000001 0000000000001 1 0 1748779540445599 calls/01JWNP47QH704RDPFYSA96QT3W'),
	(10, 'api:7', 'q 795511072672 2147483647 0000000000002 0000000000002 1 0 1748779541323227 calls/01JWNP48P10F7KDCDQMQGA1ZW4'),
	(10, 'api:7', 'q 2214321296040 2147483642 0000000000003 0000000000003 1 0 1748779541626568 calls/01JWNP490C1XX9PGGAMSKNXBWZ');
INSERT INTO holdfast.member VALUES
	(2, 'first-worker', 1748779456425, 1748779457449, '{"concurrency":6,"queueMarks":"TLtt0BMoX"}'),
	(2, 'dead-worker', 1748779466654, 1748779476154, '{"concurrency":6,"profile":"wyfnE-9wLj","queueMarks":"m4Gp9Q"}'),
	(3, 'first-worker', 1748779473771, 1748779475162, '{"concurrency":6,"queueMarks":"7ZVoGo"}'),
	(7, 'first-worker', 1748779522422, 1748779522648, '{"concurrency":6,"queueMarks":"tIi"}'),
	(7, 'short-exports-worker', 1748779524574, 1748779534074, '{"concurrency":6,"profile":"9tZpkHvOmU","queueMarks":"1C-"}'),
	(4, 'default-worker', 1748779486071, 1748779487784, '{"concurrency":6,"queueMarks":"7ZV"}'),
	(4, 'secrets-worker', 1748779489409, 1748779489958, '{"concurrency":6,"queueMarks":"EnJ"}'),
	(5, 'first-worker', 1748779497649, 1748779498404, '{"concurrency":1,"queueMarks":"k07"}'),
	(5, 'batches-worker', 1748779505091, 1748779514591, '{"concurrency":40,"profile":"72o979p-ZH","queueMarks":"1y0"}'),
	(5, 'ledger-worker', 1748779505398, 1748779514898, '{"concurrency":40,"topics":["ledger"],"profile":"nR0GWrQySX","queueMarks":"oGo"}'),
	(5, 'steps-worker', 1748779505405, 1748779514905, '{"concurrency":40,"profile":"5RhsuIRQqa","queueMarks":"VtW"}'),
	(5, 'fixture-host-18607-8325906b@orders/billing', 1748779506169, 1748779515669, '{"concurrency":6,"groups":["orders/billing"]}'),
	(5, 'bulk-worker', 1748779506531, 1748779516031, '{"concurrency":40,"profile":"tcb29bgi4x","queueMarks":"_eP"}'),
	(5, 'unique-worker', 1748779507144, 1748779507402, '{"concurrency":6,"queueMarks":"8Bk"}'),
	(7, 'long-exports-worker', 1748779524874, 1748779534374, '{"concurrency":6,"profile":"HIkOW4e9-A","queueMarks":"g_P"}'),
	(7, 'agents-worker', 1748779525030, 1748779534530, '{"concurrency":6,"profile":"PPo_T1QlLN","queueMarks":"tIi"}'),
	(6, 'first-worker', 1748779513330, 1748779513849, '{"concurrency":4,"queueMarks":"M_e"}'),
	(6, 'killed', 1748779517010, 1748779526510, '{"concurrency":8,"profile":"H2v7R6dbQO","queueMarks":"e_xsSxM_e"}'),
	(10, 'first-worker', 1748779542213, 1748779542896, '{"concurrency":1,"queueMarks":"Td7"}'),
	(8, 'first-worker', 1748779529608, 1748779529890, '{"concurrency":6,"queueMarks":"XTW"}'),
	(9, 'first-worker', 1748779536903, 1748779537024, '{"concurrency":1,"queueMarks":"qUR"}');
INSERT INTO holdfast.migration VALUES
	(1, 'jobs', '8d3fed8ff27e52b6e0606f26cb4b0181ba6da9f15125980abdb4064c394865ea', false, '2025-06-01 12:03:58.4079+00'),
	(2, 'policies', 'a53d3b16aa506f2cb6f6ac800d1c61e9c28edd9557ea21c10d7e4235628c55bd', true, '2025-06-01 12:03:58.408122+00'),
	(3, 'workers', 'd3bd2e815aa3a49345878fc2c64e42f90128c6042e496a1c41dc078dd547ee89', false, '2025-06-01 12:03:58.408154+00'),
	(4, 'job-log', '41720545805566548a51bdf3ad3bbd1a3a2952da78e2536e73d70551c7a179cc', false, '2025-06-01 12:03:58.408179+00'),
	(5, 'archive-by-id', '850891e05a5e0e0f38331449345eb9984389aba9e33afc1caf0a6d91553c866d', false, '2025-06-01 12:03:58.408203+00'),
	(6, 'readable-view', '98ccdb150070193f5e0e55347879a3d4360b3ed77ad21ad943f000cc5d344428', false, '2025-06-01 12:03:58.408226+00'),
	(7, 'types-aside', '9ae15512e02dbe5a485109a7c158db07856086878c81488d2f8a6550f8be12a3', false, '2025-06-01 12:03:58.408249+00'),
	(8, 'left-out', 'e34d1609cf0a2c9c24704c847d0b3aa5592183e7dd9a4a8d1ad471870f3eff91', false, '2025-06-01 12:03:58.408272+00'),
	(9, 'topics', '8b264bdc8f344783cba3544fc259a9b1e7eda744c237cf06aab9e834aa538b0d', false, '2025-06-01 12:03:58.408295+00'),
	(10, 'schedules', 'c3f5cb9f9aced699a125636ef449d151731e6be66736f4ae999f03321c6bc4be', false, '2025-06-01 12:03:58.408317+00'),
	(11, 'links', 'f21522b604da9643d5b8198cafa2e3eb9a503943365d77fa1331e1941886ab9f', false, '2025-06-01 12:03:58.40834+00'),
	(12, 'series', 'cd5e5b57e0f41dd5830313b91e3aa3ce4993a452cedd544156cb981318bb8410', false, '2025-06-01 12:03:58.408362+00'),
	(13, 'pauses', '5e7f655fd6504e7500a0594c8186b2046734b46ebec44c696c0bae6a8099f00f', false, '2025-06-01 12:03:58.408391+00'),
	(14, 'timed', '665768945e18be66c7b1d45073638669877fb6129b4e751a4643a3261490774e', false, '2025-06-01 12:03:58.408413+00'),
	(15, 'streams', 'c36f9fe97408459f3cbb25627a58de4c55fc89acbee9738f9a2e39e23972ae96', false, '2025-06-01 12:03:58.408436+00'),
	(16, 'feed', '35568ccbaf62192f69fe80bd952b5bd3d9cc795499f34f2f0678f97a24fb411f', false, '2025-06-01 12:03:58.408459+00'),
	(17, 'steps', '5b4e580c82085ef7bb81e8f6d5478cb013d8d39d7be0beb290b709a29dd560ef', false, '2025-06-01 12:03:58.408481+00'),
	(18, 'feed-moves', '257a6a6e4b154e77f750735803af776a0855e74d45c9267ecc8a7ea964c167f4', false, '2025-06-01 12:03:58.408504+00'),
	(19, 'event-write', '4fe1b1d03d39442b90480be5c061e901e4d2af6c102c84f53b6d9e3f68121165', false, '2025-06-01 12:03:58.408548+00'),
	(20, 'step-take', '84b391b1c4731179f5d73004854fe36871d4f439e21e94a90056202d51b838c8', false, '2025-06-01 12:03:58.408572+00'),
	(21, 'archived-signals', '9ce48bd5e90afe9f4e74f352dbaf6b9ea362329ca8976affb1b9957e2c14ffff', false, '2025-06-01 12:03:58.408594+00'),
	(22, 'consumers', 'c0fa9bb3ca466b31bc1d8f84f14a2aef700586967a9c3e70aaccdf2faf1dd2f4', false, '2025-06-01 12:03:58.408617+00'),
	(23, 'key-flow', 'aa785cab0c2a383f89ba1d6976d3ac911553006381090856d6237ebb8e6615ab', false, '2025-06-01 12:03:58.40864+00'),
	(24, 'deduplication', 'a6d5e8ce5edf03ce77c66cf438130ec6ffdff7a614ab58fb1042c8c72ad862c9', false, '2025-06-01 12:03:58.408662+00'),
	(25, 'key-types', '99a41ba7f73677a827066fa43ed1453fbe48c550659164bad4899addaa08a5bb', false, '2025-06-01 12:03:58.408685+00'),
	(26, 'live-output', 'bdf7e6bca605a9e2a879f4c0f66bb286b6ebd48ca973ee10ea6ba9d548b4567e', false, '2025-06-01 12:03:58.408708+00'),
	(27, 'enqueue-function', '60a0d16937dbd273580510061953956dcb40e1a85f9da58f227aa1c5ecf4f42f', false, '2025-06-01 12:03:58.40873+00'),
	(28, 'job-insert', 'd0a693d7ffd2b30c21cfa8b06379fecc42fab31317894487e8f171518063e7d7', false, '2025-06-01 12:03:58.408752+00'),
	(29, 'shared-queue', '5ab7ed13c4c5a987bad0e201b1cd02260df2bee4c863434ebfa332b45064193d', false, '2025-06-01 12:03:58.408775+00'),
	(30, 'batch-leases', '636b2f3bc7d80e5867a8241dbca76bf048ed69140fde6a9cf1395b63c0914da5', false, '2025-06-01 12:03:58.408797+00'),
	(31, 'claim-lock', '44ab481ec77829816131da19ad452d4cea15ed656089e0bf1d6b42bb3f10b2e3', false, '2025-06-01 12:03:58.408819+00'),
	(32, 'replica-identity', '97ee6fcec0bf83acff0d0305f1c365a9f04402d247f024ea02d0934bd842dcae', false, '2025-06-01 12:03:58.408846+00'),
	(33, 'enqueue-without-timeout', '444c62bb5ad0aef3b2ce42f50f86b9dbe7b3bb3badd7297662458c1fd5e2307a', false, '2025-06-01 12:03:58.408868+00'),
	(34, 'glossary-names', '264d1e0206ed4e801e092721d612c922053e3aea5a4eb655d7e72c53eba7214e', true, '2025-06-01 12:03:58.408891+00'),
	(35, 'sequences', '99b7d60f2f16e6f26dcd6e9141471173974a31df126e717fb9a36334862e1160', false, '2025-06-01 12:03:58.408913+00'),
	(36, 'short-logs', '8668082528be18bdbab40b613a58e6b3068a9221f22bb558f91c8893b38599a0', false, '2025-06-01 12:03:58.408936+00'),
	(37, 'spill-batch-leases', '97d6d680c3259d109ab18a8482a99ab93fca55cac2b50b51a06efe3136611ba3', false, '2025-06-01 12:03:58.408958+00'),
	(38, 'members', 'b7b97658135796bb5e94b7990e159ba7817fe4d55c48a6a25cf45ecdfb240af6', false, '2025-06-01 12:03:58.40898+00'),
	(39, 'named-limits', 'fc9abf579a78cf7842bb40a6738bca6d147bc16358c9839634566ed9ac4747a9', false, '2025-06-01 12:03:58.409003+00'),
	(40, 'move-mark', '6af1799acc20d6bbf2867d32d3a2d2105a1dc8057fb569e047042054aa667d42', false, '2025-06-01 12:03:58.409026+00'),
	(41, 'replayed-dead-letters', '7fd069f67a4ab1cbb2f2313d858ddf528821af658a8c7d15b0e82886ac77e7dd', false, '2025-06-01 12:03:58.409048+00'),
	(42, 'limit-waiters', '171c48615832fc9d06471462cf6d763087c6e01c0d6813ce7b1cddf275462247', false, '2025-06-01 12:03:58.409072+00');
INSERT INTO holdfast.named_limit VALUES
	(9, 'api:', 101748779609000, '{"at":1748779533419,"offsetMs":0,"pausedUntil":0,"abandonedAt":0,"lastListId":0,"settledPercent":100,"windows":[{"limit":3,"perMs":86400000,"definedAt":1748779533419,"log":[[1748779533163,3]]}],"lists":[],"list":{"groups":[{"id":795511072672,"waiting":2,"next":[2147483647,1,1],"last":[2147483647,2,2],"nextCost":1,"sharedRound":2,"woken":0,"wokenFrom":[2147483647,1,1],"holds":[],"holdMs":2000,"movedAt":1748779533321,"misses":0,"served":[0,0,0],"passed":[0,0,0]}],"round":2,"arrival":2,"activeAt":1748779533419,"checkedAt":1748779533321,"dueAt":1748779608419}}'),
	(9, 'api:paused', 102064139534000, '{"at":1748779533604,"offsetMs":0,"pausedUntil":2064139533604,"abandonedAt":0,"lastListId":0,"settledPercent":100,"windows":[{"limit":3,"perMs":86400000,"definedAt":1748779533604,"log":[]}],"lists":[]}'),
	(10, 'api:7', 101748779617000, '{"at":1748779541699,"offsetMs":0,"pausedUntil":2064139540178,"abandonedAt":0,"lastListId":0,"settledPercent":100,"windows":[{"limit":1,"perMs":86400000,"definedAt":1748779541699,"log":[]}],"lists":[],"list":{"groups":[{"id":795511072672,"waiting":2,"next":[2147483647,1,1],"last":[2147483647,2,2],"nextCost":1,"sharedRound":2,"woken":0,"wokenFrom":[2147483647,1,1],"holds":[],"holdMs":2000,"movedAt":1748779540845,"misses":0,"served":[0,0,0],"passed":[0,0,0]},{"id":2214321296040,"waiting":1,"next":[2147483642,3,3],"last":[2147483642,3,3],"nextCost":1,"sharedRound":3,"woken":0,"wokenFrom":[2147483642,3,3],"holds":[],"holdMs":2000,"movedAt":1748779541699,"misses":0,"served":[0,0,0],"passed":[0,0,0]}],"round":3,"arrival":3,"activeAt":1748779541699,"checkedAt":1748779540845,"dueAt":1748779616699}}');
INSERT INTO holdfast.namespace OVERRIDING SYSTEM VALUE VALUES
	(1, 'other', 'c08447ee-9fc1-4c47-908f-e37ba409432e', NULL, false),
	(2, 'default', '976b754d-4c51-4e50-8442-42102cff2cbd', NULL, false),
	(3, 'workflows', '3416af4b-9799-4dac-8d06-d6b3c084d56a', NULL, false),
	(4, 'features', 'd468929d-b8ec-465e-be3b-fa4bbdc436ae', NULL, false),
	(5, 'crash', '6bd1e7ed-8c1d-4229-8ebc-c999f6f9b893', NULL, false),
	(6, 'entities', 'a92f5a44-7eea-4546-ae7f-f16eaf5c56fe', NULL, false),
	(7, 'attempts', '23bda1ce-604e-4bbe-b76a-841b0228fd1a', NULL, false),
	(8, 'blobs', 'cfebcc7b-f540-4e12-95d4-d206bba2698c', NULL, false),
	(9, 'events', 'f6723b43-bcc3-4f93-af36-439da6b2c566', NULL, false),
	(10, 'waiters', 'cad4f82d-40bb-4c75-b11b-1a3cf69fa43f', NULL, false);
INSERT INTO holdfast.parent VALUES
	(NULL, NULL, NULL, NULL, NULL, 3, 0, 0, false, 'held/01JWNP26CX6WQ0FKCMYTNHWCV7', NULL, NULL),
	(66, 1748779474462, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNP269H3V0C5Y51Z1789VZX', 'default', 'completed'),
	(67, 1748779474317, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNP26BW323NVVHCEKQCMJ66', 'default', 'dlq'),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNP2JR7030BBY08N0QSFYAB', NULL, NULL),
	(78, 1748779486644, NULL, NULL, NULL, 4, 1, 0, true, 'default/01JWNP2JKC7EA0NMK6XF6F6A62', 'default', 'dlq'),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNP2JS020VP4EFKRMNGF410', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNP2K52AF1HZWX712BA3001', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNP2K52AF1HZWX712BA3002', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNP2K9DC37F74YMS14K9000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNP2K9DC37F74YMS14K9001', NULL, NULL),
	(84, 1748779487402, NULL, NULL, NULL, 4, 1, 0, false, 'default/01JWNP2K52AF1HZWX712BA3000', 'default', 'completed'),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNP2N7GD1Y7TPTHS8CZG1H6', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNP2N8X3Y581633CQP9PQRZ', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'orders/01JWNP3DKR38DZTDXH6DSRQZZY', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'orders/01JWNP3DQAE4EFVP85XKKRZABJ', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'shipments/01JWNP3DRHR5QY33CCH7MYY000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'shipments/01JWNP3DWTQ2EWREPCRGZMQ000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 6, 0, 0, false, 'orders/01JWNP3HKAC79EJPK62RK2TTK2', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 8, 0, 0, false, 'questions/01JWNP3XAM1NHRPWXK1GWMSQS1', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 8, 0, 0, false, 'albums/01JWNP3XEJKTE8ACSST6422000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 9, 0, 0, false, 'holdfast.events/01JWNP41QDB2W1RME0TZGXCVDN', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 9, 0, 0, false, 'chats/01JWNP43SX4A8ZDJ80073AJQAZ', NULL, NULL),
	(272, 1748779542536, NULL, NULL, NULL, 10, 1, 0, false, 'repairs/01JWNP49S6YZ52MG9F5WBE8000', 'repairs', 'dlq');
INSERT INTO holdfast.publish_receipt VALUES
	(1748779476312, 3, 2, '63bccda20937749d188ad41a', '[[0, 1]]'),
	(1748779500543, 5, 3, '94ab869dd1f6e6f5688a0e20', '[[0, 1]]'),
	(1748779500572, 5, 3, 'c4e514939e7652440904d7fe', '[[0, 2]]'),
	(1748779500586, 5, 3, '142b7b8e68ad352cf82c32ae', '[[0, 3]]'),
	(1748779528851, 8, 4, '4072342e5cf5de01300473b4', '[[0, 1]]');
INSERT INTO holdfast.queue_policy VALUES
	(2, 'paused', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779460213, NULL, NULL, NULL, false, NULL, NULL, NULL, false, 0, '', false),
	(2, 'limited', false, 2, 1000, 60000, 50, 120000, 1748779466853, 1, true, '', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, true, 0, '', true),
	(3, 'held', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779473617, 'ops', 'migration', NULL, false, NULL, NULL, NULL, false, 0, '', false),
	(4, 'tenants', false, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', NULL, NULL, NULL, NULL, true, 100, 60000, 100, true, 0, '', false),
	(5, 'postponed', true, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', 1748779498037, NULL, 'a handler threw RateLimited', 1748783098037, false, NULL, NULL, NULL, false, 0, '', false),
	(8, 'holdfast.blob-folders', false, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, true, 0, '', false);
INSERT INTO holdfast.schedule VALUES
	(3, 'hourly', '94572e98d0e66a1b722fb81c', 1748783075427, '{"form":1,"plan":{"rule":{"everyMs":3600000,"from":1748779475427},"startAt":null,"endAt":null,"overlap":"skip","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"hourly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748783075427,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'nightly', '27cf563f823c7ee6cb27c7d6', 1748826000000, '{"form":1,"plan":{"rule":{"cron":"0 3 * * *","timeZone":"Europe/Berlin"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"nightly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748826000000,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'paused', 'fb1dc971b338c14c642e39a1', NULL, '{"form":1,"plan":{"rule":{"cron":"@daily","timeZone":"UTC"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"paused\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748822400000,"isPaused":true,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(9, 'holdfast.sync:UPMfItQS_E', '8ab5e74381952ffa99a3ff6a', NULL, '{"form":1,"plan":{"rule":{"everyMs":60000,"from":0},"startAt":null,"endAt":0,"overlap":"allow","catchUp":"none","jitterMs":0,"deadlineMs":null,"job":{"id":"default/01JWNP44024E7D3FA7FSJRJ2MG","type":"holdfast.sync","payload":"\"app:\"","priority":0,"runAt":null,"delayMs":0,"deadlineAt":null,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"replayOf":null,"lane":"default"}},"progress":{"nextAt":null,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0,"sync":{"versions":["4AevkFxQHv"],"current":"4AevkFxQHv","leasedUntil":1748779836383,"forced":0}}}'),
	(9, 'app:kept', '3f5aeb015f087fcef60f5b39', 2064268800000, '{"form":1,"plan":{"rule":{"everyMs":86400000,"from":2064268800000},"startAt":2064268800000,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"report","payload":"\"kept\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"deduplication":{"kind":"unique","key":"kept"},"lane":"default"}},"progress":{"nextAt":2064268800000,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0,"isSynced":true}}'),
	(9, 'app:dropped', '0db8340cb3285e8064d275d7', 2064268800000, '{"form":1,"plan":{"rule":{"everyMs":86400000,"from":2064268800000},"startAt":2064268800000,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"report","payload":"\"dropped\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"deduplication":{"kind":"unique","key":"dropped"},"lane":"default"}},"progress":{"nextAt":2064268800000,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0,"isSynced":true}}');
INSERT INTO holdfast.sequence VALUES
	(163, 6, 'transfers', 'retrying', NULL),
	(164, 6, 'transfers', 'suspended', NULL),
	(166, 6, 'transfers', 'running', NULL),
	(188, 6, 'accounts', 'account/payer', NULL),
	(214, 6, 'accounts', 'account/closed', NULL),
	(215, 6, 'orders', 'order/reviewing', NULL),
	(235, 8, 'ledger', 'account', 'ledger/01JWNP3WNADJSBZH8A2FEBEG38'),
	(241, 8, 'albums', 'album/erased', NULL),
	(243, 8, 'albums', 'album/asked', NULL),
	(260, 9, 'chats', 'support/edited', NULL);
INSERT INTO holdfast.sequence_deferred OVERRIDING SYSTEM VALUE VALUES
	(1, 6, 'transfers', 'committed');
INSERT INTO holdfast.series VALUES
	(60000, 1748779440000, 2, '', '', '{0,0,1}'),
	(60000, 1748779440000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 2, '', '', '{0,0,1}'),
	(600000, 1748779200000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779440000, 2, 'values', 'echo', '{17,0,0,0,0,0,0,0,0,0,0,1,14,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,3,14}'),
	(600000, 1748779200000, 2, 'values', 'echo', '{17,0,0,0,0,0,0,0,0,0,0,1,14,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,3,14}'),
	(60000, 1748779440000, 2, 'acts', 'act', '{5,4,2,0,9,1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,3,6,1}'),
	(600000, 1748779200000, 2, 'acts', 'act', '{5,4,2,0,9,1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,3,6,1}'),
	(0, 0, 2, '', '', '{1748779466733,1748779466733}'),
	(60000, 1748779440000, 3, '', '', '{0,0,0,1}'),
	(60000, 1748779440000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 3, '', '', '{1748779476643,1748779476643}'),
	(60000, 1748779440000, 3, 'default', 'part', '{1,0,1,0,1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(600000, 1748779200000, 3, '', '', '{0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'part', '{1,0,1,0,1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(60000, 1748779440000, 4, 'default', 'booking', '{0,0,2,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}'),
	(60000, 1748779440000, 4, 'default', 'segment', '{1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779440000, 4, 'default', 'task', '{1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'default', 'booking', '{0,0,2,0,0,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}'),
	(600000, 1748779200000, 4, 'default', 'segment', '{1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 4, '', '', '{1748779489465,1748779489465}'),
	(600000, 1748779200000, 4, 'default', 'task', '{1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779440000, 4, 'secrets', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'secrets', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779500000, 6, 'orders', 'order', '{11,0,0,0,0,0,0,0,0,5,6,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,2,0,0,7}'),
	(600000, 1748779200000, 6, 'orders', 'order', '{11,0,0,0,0,0,0,0,0,5,6,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,2,0,0,7}'),
	(0, 0, 6, '', '', '{1748779517183,1748779517183}'),
	(0, 0, 5, '', '', '{1748779507176,1748779507176}'),
	(60000, 1748779500000, 5, 'unique', 'quick', '{1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 5, 'unique', 'quick', '{1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779500000, 6, 'transfers', 'transfer', '{0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 6, 'transfers', 'transfer', '{0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779500000, 6, 'accounts', 'account', '{8,0,0,0,0,0,0,1,0,6,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,2,1,0,0,3}'),
	(600000, 1748779200000, 6, 'accounts', 'account', '{8,0,0,0,0,0,0,1,0,6,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,2,1,0,0,3}'),
	(60000, 1748779500000, 6, 'sessions', 'session', '{1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 6, 'sessions', 'session', '{1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 8, '', '', '{1748779529920,1748779529920}'),
	(0, 0, 7, '', '', '{1748779525037,1748779525037}'),
	(60000, 1748779500000, 8, 'plain', 'echo', '{1,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779500000, 8, 'plain', 'pay', '{0,0,1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'plain', 'echo', '{1,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'plain', 'pay', '{0,0,1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779500000, 8, 'encrypted', 'echo', '{1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779500000, 8, 'encrypted', 'pay', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'encrypted', 'echo', '{1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'encrypted', 'pay', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779500000, 8, 'ledger', 'entry', '{0,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 8, 'ledger', 'entry', '{0,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779500000, 8, 'albums', 'album', '{3,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,2}'),
	(600000, 1748779200000, 8, 'albums', 'album', '{3,0,0,0,0,0,0,0,0,2,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,2}'),
	(60000, 1748779500000, 9, 'calls', 'call', '{1,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 9, 'calls', 'call', '{1,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 9, 'chats', 'support', '{4,0,0,0,0,0,0,1,2,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,1,1,0,1,1}'),
	(60000, 1748779500000, 9, 'orders', 'order', '{1,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 9, 'orders', 'order', '{1,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(0, 0, 9, '', '', '{1748779536910,1748779536910}'),
	(60000, 1748779500000, 9, 'shipments', 'shipment', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 9, 'shipments', 'shipment', '{0,0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779500000, 9, 'chats', 'support', '{4,0,0,0,0,0,0,1,2,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,1,1,0,1,1}'),
	(60000, 1748779500000, 9, 'ranked', 'record', '{2,0,0,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}'),
	(600000, 1748779200000, 9, 'ranked', 'record', '{2,0,0,0,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}'),
	(60000, 1748779500000, 9, 'records', 'record', '{1,0,1,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}'),
	(600000, 1748779200000, 9, 'records', 'record', '{1,0,1,0,0,0,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}'),
	(0, 0, 10, '', '', '{1748779542244,1748779542244}'),
	(60000, 1748779500000, 10, 'repairs', 'caller', '{0,0,1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779500000, 10, 'repairs', 'task', '{0,0,4,0,2,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,2}'),
	(600000, 1748779200000, 10, 'repairs', 'task', '{0,0,4,0,2,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,2}'),
	(600000, 1748779200000, 10, 'repairs', 'caller', '{0,0,1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}');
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
	(1, 1748779506327000, 1748779536327, 5, 3, 0, 'billing', 'fixture-host-18607-8325906b', '{"heldBy":1748779506327000,"crashes":0,"through":0,"suspect":null}');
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
	(2, 'clock:', 'dead-worker', 1748779473154),
	(2, 'maintain:fk8dLUanR1', 'dead-worker', 1748779473154),
	(2, 'poll:wyfnE-9wLj', 'dead-worker', 1748779473154),
	(2, 'reap:n47yk0GSGs', 'dead-worker', 1748779473154),
	(2, 'schedules:xW7GYcklsu', 'dead-worker', 1748779473154),
	(5, 'clock:', 'batches-worker', 1748779511591),
	(5, 'maintain:q-eD1s85uo', 'batches-worker', 1748779511591),
	(5, 'poll:72o979p-ZH', 'batches-worker', 1748779511591),
	(5, 'reap:PazyFVeKHF', 'batches-worker', 1748779511591),
	(5, 'schedules:xW7GYcklsu', 'batches-worker', 1748779511591),
	(5, 'poll:nR0GWrQySX', 'ledger-worker', 1748779511898),
	(5, 'reap:pW8cLYmwcx', 'ledger-worker', 1748779511898),
	(5, 'poll:5RhsuIRQqa', 'steps-worker', 1748779511905),
	(5, 'poll:tcb29bgi4x', 'bulk-worker', 1748779513031),
	(6, 'clock:', 'killed', 1748779523510),
	(6, 'maintain:BxcPMrjNwo', 'killed', 1748779523510),
	(6, 'poll:H2v7R6dbQO', 'killed', 1748779523510),
	(6, 'reap:A2n1iNSjrg', 'killed', 1748779523510),
	(6, 'schedules:xW7GYcklsu', 'killed', 1748779523510),
	(7, 'clock:', 'short-exports-worker', 1748779531074),
	(7, 'maintain:mpAgiDiwxy', 'short-exports-worker', 1748779531074),
	(7, 'poll:9tZpkHvOmU', 'short-exports-worker', 1748779531074),
	(7, 'reap:qLUo78TQ1y', 'short-exports-worker', 1748779531074),
	(7, 'schedules:xW7GYcklsu', 'short-exports-worker', 1748779531074),
	(7, 'poll:HIkOW4e9-A', 'long-exports-worker', 1748779531374),
	(7, 'poll:PPo_T1QlLN', 'agents-worker', 1748779531530);
INSERT INTO holdfast.throttle VALUES
	(2, 'limited', 'IN_FLIGHT_EXCEEDED', 1, 1748779466940, 1748779466940),
	(4, 'hooks', 'ENQUEUE_RATE_EXCEEDED', 1, 1748779487414, 1748779487414);
INSERT INTO holdfast.topic VALUES
	(3, 'ledger', 2, NULL, 0, 0, 1, 0, 0),
	(5, 'ledger', 4, 1, 256, 0, 1, 0, 0);
INSERT INTO holdfast.unknown_type VALUES
	(5, 'postponed', 'unhandled', 1748779499111, 1748779499111);
INSERT INTO holdfast.worker VALUES
	(2, 'dead-worker', 1748779466654, '{"lanes":["lost","limited"],"moreLanes":0,"leaseMs":30000,"retentionMs":[{"completed":null,"cancelled":null,"dlq":null}],"host":"fixture-host","pid":18142,"nodeVersion":"20.20.2","version":"1.0.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":73,"childMemoryMb":0,"types":["act"],"moreTypes":0,"upMs":15}'),
	(5, 'batches-worker', 1748779505091, '{"lanes":["batches"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":18607,"nodeVersion":"20.20.2","version":"1.0.0","concurrency":40,"running":0,"isStopping":false,"memoryMb":77,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":30}'),
	(5, 'ledger-worker', 1748779505398, '{"lanes":["ledger"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":18607,"nodeVersion":"20.20.2","version":"1.0.0","concurrency":40,"running":0,"isStopping":false,"topics":["ledger"],"memoryMb":80,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":15}'),
	(5, 'steps-worker', 1748779505405, '{"lanes":["steps"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":18607,"nodeVersion":"20.20.2","version":"1.0.0","concurrency":40,"running":0,"isStopping":false,"memoryMb":81,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":4}'),
	(5, 'fixture-host-18607-8325906b@orders/billing', 1748779506169, '{"lanes":[],"moreLanes":0,"leaseMs":30000,"host":"fixture-host","pid":18607,"nodeVersion":"20.20.2","version":"1.0.0","concurrency":6,"running":0,"isStopping":false,"groups":["orders/billing"],"types":[],"moreTypes":0,"upMs":281}'),
	(5, 'bulk-worker', 1748779506531, '{"lanes":["bulk"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":18607,"nodeVersion":"20.20.2","version":"1.0.0","concurrency":40,"running":0,"isStopping":false,"memoryMb":95,"childMemoryMb":0,"types":["quick","slow","batch","steps"],"moreTypes":0,"upMs":10}'),
	(6, 'killed', 1748779517010, '{"lanes":["transfers","accounts","orders"],"moreLanes":0,"definitions":[{"type":"account","entity":{"queue":"accounts","version":2,"messageTypes":["deposit","pay","plan","unplan"],"hasConcurrencyKey":false}},{"type":"session","entity":{"queue":"sessions","version":1,"messageTypes":["open"],"hasConcurrencyKey":false,"idleMs":86400000}},{"type":"order","entity":{"queue":"orders","version":1,"messageTypes":["xstate.init","HOLD","PAY","SHIP","REVIEW","CANCEL","APPROVE"],"hasConcurrencyKey":false,"chart":"eJy1lVFLwzAQx7+K3HMpiuhD34YOHIgOBUWkD7E5t2BMQprNlbHvLkmTNtW2ypx7GXf993/3u1zb5y1oKQ1kW2AUMpCaooYE3rCKIlMphAwK+a7kSlBIgIm1fMMSsuc8AaOJKJlhUvhEaYhxF2PXVCoUrXUdeGdi5DsrrG85E8wwwiEzeoWjhbYgBWRwdXt9aZ2IXqCxeV9uiZxCvku8bD556lMpUjGxiHT3V7N5n7BcMqW60rvpw2z62CfWuGb40VVv3FRS8mpQp6fnx/aXdiZDkZMKMn+txxY3imm0VPGQXYlozg48zNkH3+b841gvJjcX0+s+uIKIAjlHOgh3cuYZGkLfRiCMBHtj+pMLoE04jArF0paCIWQPQaXAlBRG6tTfkAAnL8jtI+ASR1bSNxqXH2+72aPQeJQYad2qBhvf66wiTGfeQtrwL4jt9gfGODMCWcsGMSfz+d3tw7TT1RiWt2vB6sRf0MJqBrA29livTBD++xfkV//2vEKFOHOYGh6/tg+z2NM53yVQLBmnGoU7qFIXzaCdEcUNZCc710TnU9No4hU5wMemNvqvr834Dka7RvgHqcrumvnWiFJaru0zmcBiRbTtuv4f2L2v9wWsKHGgA8x3+ScEa7Gl"}}],"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":null,"dlq":null}],"host":"fixture-host","pid":18801,"nodeVersion":"20.20.2","version":"1.0.0","concurrency":8,"running":0,"isStopping":false,"memoryMb":78,"childMemoryMb":0,"types":["transfer","account","session","order","ship"],"moreTypes":0,"upMs":35}'),
	(7, 'short-exports-worker', 1748779524574, '{"lanes":["short-exports"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":18861,"nodeVersion":"20.20.2","version":"1.0.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":88,"childMemoryMb":0,"types":["agent","render","checkout","export"],"moreTypes":0,"upMs":27}'),
	(7, 'long-exports-worker', 1748779524874, '{"lanes":["long-exports"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":18861,"nodeVersion":"20.20.2","version":"1.0.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":104,"childMemoryMb":0,"types":["agent","render","checkout","export"],"moreTypes":0,"upMs":5}'),
	(7, 'agents-worker', 1748779525030, '{"lanes":["agents"],"moreLanes":0,"leaseMs":600000,"retentionMs":[{"completed":null,"cancelled":604800000,"dlq":null}],"host":"fixture-host","pid":18861,"nodeVersion":"20.20.2","version":"1.0.0","concurrency":6,"running":0,"isStopping":false,"memoryMb":104,"childMemoryMb":0,"types":["agent","render","checkout","export"],"moreTypes":0,"upMs":2}');
SELECT pg_catalog.setval('holdfast.deduplication_deferred_seq_seq', 1, true);
SELECT pg_catalog.setval('holdfast.event_waiting_seq_seq', 5, true);
SELECT pg_catalog.setval('holdfast.job_seq_seq', 275, true);
SELECT pg_catalog.setval('holdfast.namespace_namespace_id_seq', 10, true);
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
