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
    unclaimed := ARRAY(
      SELECT found.seq FROM unnest(names) AS input (name) CROSS JOIN LATERAL (
        SELECT key.ns, key.debounced_id FROM "holdfast".deduplication AS key WHERE key.name = input.name AND key.ns + 0 = space LIMIT 1
      ) AS key CROSS JOIN LATERAL (
        SELECT job.seq, job.lease_epoch FROM "holdfast".job AS job WHERE job.ns = key.ns AND job.id = key.debounced_id LIMIT 1
      ) AS found
      WHERE found.lease_epoch = 0
    );
    IF cardinality(unclaimed) = 0 THEN RETURN 0; END IF;
    BEGIN
      SELECT coalesce(array_agg(seq), '{}'), bool_or(lease_epoch > 0) INTO locked, is_claimed
      FROM (SELECT seq, lease_epoch FROM "holdfast".job WHERE seq = ANY (unclaimed) FOR UPDATE SKIP LOCKED) AS free;
      IF is_claimed THEN RAISE raise_exception; END IF;
      EXIT;
    EXCEPTION WHEN raise_exception THEN
      NULL;
    END;
  END LOOP;
  FOR skipped IN SELECT unnest(unclaimed) EXCEPT SELECT unnest(locked) LOOP
    BEGIN
      SELECT lease_epoch > 0 INTO is_claimed FROM "holdfast".job WHERE seq = skipped FOR UPDATE;
      IF is_claimed THEN RAISE raise_exception; END IF;
    EXCEPTION WHEN raise_exception THEN
      NULL;
    END;
  END LOOP;
  RETURN cardinality(unclaimed);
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
    -- Raise a serialization failure if the snapshot shows a key that was deleted since.
    PERFORM FROM "holdfast".deduplication AS key WHERE key.name = ANY (names) AND key.ns + 0 = space FOR UPDATE;
    -- A sweep truncates the job table, which then looks empty to an older snapshot.
    PERFORM FROM "holdfast".job LIMIT 0;
    IF pg_relation_filenode('"holdfast".job'::regclass) <> (SELECT relfilenode FROM pg_class WHERE oid = '"holdfast".job'::regclass) THEN
      RAISE serialization_failure USING MESSAGE = 'could not serialize access because the job table was rewritten';
    END IF;
  END IF;
  IF wait_ms IS NULL THEN
    INSERT INTO "holdfast".deduplication (ns, name, owner_id)
    SELECT space, given.name, given.owner FROM unnest(names, owners) AS given (name, owner) ORDER BY given.name COLLATE "C"
    ON CONFLICT (name, ns) DO UPDATE SET owner_id = excluded.owner_id WHERE false;
    RETURN busy;
  END IF;
  PERFORM set_config('lock_timeout', wait_ms::text, true);
  BEGIN
    PERFORM "holdfast".deduplication_lock(space, names, owners, NULL);
  EXCEPTION WHEN lock_not_available THEN
    PERFORM set_config('lock_timeout', '1', true);
    FOR input IN SELECT * FROM unnest(names, owners) AS given (name, owner) LOOP
      PERFORM FROM "holdfast".deduplication AS key WHERE key.name = input.name AND key.ns + 0 = space FOR UPDATE SKIP LOCKED;
      CONTINUE WHEN FOUND;
      IF EXISTS (SELECT FROM "holdfast".deduplication AS key WHERE key.name = input.name AND key.ns + 0 = space) THEN
        busy := busy || input.name;
        CONTINUE;
      END IF;
      BEGIN
        PERFORM "holdfast".deduplication_lock(space, ARRAY[input.name], ARRAY[input.owner], NULL);
      EXCEPTION WHEN lock_not_available THEN
        busy := busy || input.name;
      END;
    END LOOP;
  END;
  PERFORM set_config('lock_timeout', usual_timeout, true);
  RETURN busy;
END
$$;
CREATE FUNCTION holdfast.enqueue(type text, input jsonb DEFAULT NULL::jsonb, queue text DEFAULT 'default'::text, priority integer DEFAULT NULL::integer, delay interval DEFAULT NULL::interval, run_at timestamp with time zone DEFAULT NULL::timestamp with time zone, deadline timestamp with time zone DEFAULT NULL::timestamp with time zone, timeout interval DEFAULT NULL::interval, max_attempts integer DEFAULT NULL::integer, idempotency_key text DEFAULT NULL::text, concurrency_key text DEFAULT NULL::text, metadata jsonb DEFAULT NULL::jsonb, trace_id text DEFAULT NULL::text, namespace text DEFAULT 'default'::text, notify boolean DEFAULT true) RETURNS text
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET enable_seqscan TO 'off'
    AS $_$
#variable_conflict use_variable
DECLARE
  now_us bigint := round(extract(epoch FROM clock_timestamp()) * 1000000);
  now_ms bigint := now_us / 1000;
  run_at_ms bigint := now_ms;
  deadline_ms bigint;
  attempt_timeout_ms bigint;
  stored_input json;
  stored_metadata json;
  space integer;
  settings record;
  is_parked boolean;
  stored_key text;
  job_id text;
  owner_id text;
  job_seq bigint;
BEGIN
  PERFORM "holdfast".enqueue_check_text('type', type, 128), "holdfast".enqueue_check_name('queue', queue),
    "holdfast".enqueue_check_name('namespace', namespace);
  -- The dashboard runs the jobs of this queue as bulk operations.
  IF queue = 'holdfast' || '.operations' THEN
    PERFORM "holdfast".enqueue_reject('queue', queue || ' is reserved by Holdfast; use another queue');
  END IF;
  stored_input := "holdfast".enqueue_json('input', coalesce(input, 'null'), 1048576);
  IF metadata <> 'null' THEN
    IF jsonb_typeof(metadata) <> 'object' THEN
      PERFORM "holdfast".enqueue_reject('metadata', 'expected a JSON object; got a JSON ' || jsonb_typeof(metadata));
    ELSIF metadata ? '$holdfast' THEN
      PERFORM "holdfast".enqueue_reject('metadata', 'the key $holdfast is reserved by Holdfast; use another key');
    END IF;
    stored_metadata := "holdfast".enqueue_json('metadata', metadata, 16384);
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
  IF max_attempts NOT BETWEEN 1 AND 10000 THEN
    PERFORM "holdfast".enqueue_reject('max_attempts', 'expected a whole number from 1 to 10000; got ' || max_attempts);
  END IF;
  IF idempotency_key IS NOT NULL THEN
    PERFORM "holdfast".enqueue_check_text('idempotency_key', idempotency_key, 512);
  END IF;
  IF trace_id IS NOT NULL THEN PERFORM "holdfast".enqueue_check_text('trace_id', trace_id, 128); END IF;
  IF concurrency_key IS NOT NULL THEN
    PERFORM "holdfast".enqueue_check_text('concurrency_key', concurrency_key, 256);
    IF octet_length(convert_to(concurrency_key, 'UTF8')) > 256 THEN
      PERFORM "holdfast".enqueue_reject(
        'concurrency_key', 'expected at most 256 bytes of UTF-8; got ' || "holdfast".enqueue_show(concurrency_key)
      );
    END IF;
  END IF;
  space := "holdfast".enqueue_namespace(namespace);
  SELECT gate.topic, gate.rate_limit, gate.fair INTO settings
  FROM "holdfast".gate AS gate
  WHERE gate.ns = space AND gate.lane = queue;
  IF settings.topic THEN
    PERFORM "holdfast".enqueue_reject(
      'queue', queue || ' is a topic, which this function does not support. Enqueue over HTTP or with a client', '0A000'
    );
  ELSIF settings.rate_limit > 0 THEN
    PERFORM "holdfast".enqueue_reject('queue', queue || ' has an enqueueRate, which this function does not support. '
      'Remove the limit, or enqueue over HTTP or with a client', '0A000');
  END IF;
  job_id := queue || '/' || "holdfast".enqueue_ulid(now_us);
  IF idempotency_key IS NOT NULL THEN
    owner_id := "holdfast".enqueue_take_key(space, queue, idempotency_key, job_id);
    IF owner_id <> job_id THEN RETURN owner_id; END IF;
  END IF;
  -- A fair queue parks ready jobs by key. Character 1 is the label for jobs without a key.
  is_parked := settings.fair IS TRUE AND run_at_ms <= now_ms;
  stored_key := coalesce(concurrency_key, CASE WHEN is_parked THEN chr(1) END);
  INSERT INTO "holdfast".job AS job (
    ns, id, lane, idempotency_key, state, type, priority, created_at, updated_at, run_at, deadline_at, timeout_ms,
    max_attempts, max_attempts_fixed, max_crashes, metadata, trace_id, payload, concurrency_key, parked
  ) VALUES (
    space, job_id, queue, idempotency_key, CASE WHEN run_at_ms > now_ms THEN 'scheduled' ELSE 'queued' END, type,
    coalesce(priority, 0), now_ms, now_ms, run_at_ms, deadline_ms, attempt_timeout_ms,
    coalesce(max_attempts, 7), max_attempts IS NOT NULL, 3, stored_metadata,
    coalesce(trace_id, "holdfast".enqueue_trace_id(metadata, input)), stored_input, stored_key, is_parked
  )
  RETURNING job.seq INTO job_seq;
  IF is_parked THEN PERFORM "holdfast".key_hint_add(space, queue, stored_key, job_seq); END IF;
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
  ms numeric := extract(epoch FROM value)::numeric * 1000;
BEGIN
  -- The client's limit is 100 years of 365 days.
  IF ms NOT BETWEEN 0 AND 3153600000000 THEN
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
BEGIN
  IF value IS NULL OR char_length(value) NOT BETWEEN 1 AND max_chars THEN RETURN false; END IF;
  RETURN value !~ E'[\\u0001-\\u001f\\u007f-\\u009f]'
    AND char_length(regexp_replace(value, E'[\\U00010000-\\U0010ffff]', '..', 'g')) <= max_chars;
END
$$;
CREATE FUNCTION holdfast.enqueue_json(field text, value jsonb, max_bytes integer) RETURNS json
    LANGUAGE plpgsql
    AS $_$
DECLARE
  encoded text := value::text;
BEGIN
  IF octet_length(encoded) > max_bytes THEN
    PERFORM "holdfast".enqueue_reject(field, format(
      '%s bytes exceed the limit of %s bytes; store the data in a table and pass its id',
      octet_length(encoded), max_bytes
    ), '54000');
  END IF;
  IF value @? 'strict $.**{64} ? (@.type() == "object" || @.type() == "array")' THEN
    PERFORM "holdfast".enqueue_reject(field, 'it is nested deeper than 64 levels; pass a flatter value', '54000');
  END IF;
  RETURN encoded::json;
END
$_$;
CREATE FUNCTION holdfast.enqueue_namespace(in_name text) RETURNS integer
    LANGUAGE plpgsql
    AS $$
DECLARE
  space integer;
BEGIN
  LOOP
    SELECT ns INTO space FROM "holdfast".namespace WHERE name = in_name;
    IF FOUND THEN RETURN space; END IF;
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
  schema_name text := (parse_ident('"holdfast".job'))[1];
  entry text := format('[%s/%s/%s]', schema_name, namespace, queue);
  notified text := coalesce(current_setting('holdfast_enqueue.notified', true), '');
  channel_source bytea;
BEGIN
  IF strpos(notified, entry) > 0 THEN RETURN; END IF;
  -- Only recent entries are retained. PostgreSQL merges repeated notifications.
  PERFORM set_config('holdfast_enqueue.notified', left(entry || notified, 4000), true);
  channel_source := convert_to(schema_name, 'UTF8') || decode('00', 'hex') || convert_to(namespace, 'UTF8');
  PERFORM pg_notify(
    'holdfast_' || left("holdfast".enqueue_sha1(channel_source), 32),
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
  padded bytea := message || decode('80' || repeat('00', (55 - length(message)) & 63), 'hex')
    || int8send(length(message) * 8::bigint);
  hash bigint[] := '{1732584193, 4023233417, 2562383102, 271733878, 3285377520}';
  words bigint[] := array_fill(0::bigint, ARRAY[80], ARRAY[0]);
  a bigint; b bigint; c bigint; d bigint; e bigint; word bigint;
BEGIN
  FOR block IN 0 .. length(padded) - 1 BY 64 LOOP
    a := hash[1]; b := hash[2]; c := hash[3]; d := hash[4]; e := hash[5];
    FOR i IN 0 .. 79 LOOP
      IF i < 16 THEN
        word := ('x' || encode(substr(padded, block + 4 * i + 1, 4), 'hex'))::bit(32)::bigint;
      ELSE
        word := words[i - 3] # words[i - 8] # words[i - 14] # words[i - 16];
        word := ((word << 1) | (word >> 31)) & mask;
      END IF;
      words[i] := word;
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
    INSERT INTO "holdfast".key (ns, lane, key, id) VALUES (space, in_queue, in_key, new_id) ON CONFLICT DO NOTHING;
    IF FOUND THEN RETURN new_id; END IF;
    SELECT id INTO owner_id FROM "holdfast".key WHERE ns = space AND lane = in_queue AND key = in_key;
    CONTINUE WHEN NOT FOUND;
    -- One statement reads both tables, because a job moves between them when it finishes.
    IF EXISTS (SELECT FROM "holdfast".job WHERE ns = space AND id = owner_id)
      OR EXISTS (SELECT FROM "holdfast".archive WHERE ns + 0 = space AND id = owner_id)
    THEN
      RETURN owner_id;
    END IF;
    -- A sweep truncates the job table, which then looks empty to an older snapshot.
    IF pg_relation_filenode('"holdfast".job'::regclass)
      <> (SELECT relfilenode FROM pg_class WHERE oid = '"holdfast".job'::regclass)
    THEN
      RAISE serialization_failure USING MESSAGE = 'could not serialize access because the job table was rewritten';
    END IF;
    -- The owner was deleted, so the key is free.
    DELETE FROM "holdfast".key WHERE ns = space AND lane = in_queue AND key = in_key AND id = owner_id;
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
  -- The seventh byte of a UUID contains its version.
  random_bytes bytea := overlay(uuid_send(gen_random_uuid()) PLACING ''::bytea FROM 7 FOR 1);
  ulid text := '';
BEGIN
  FOR i IN REVERSE 11 .. 0 LOOP
    ulid := ulid || substr(alphabet, ((time_bits >> (5 * i)) & 31)::integer + 1, 1);
  END LOOP;
  FOR i IN 0 .. 13 LOOP
    ulid := ulid || substr(alphabet, (get_byte(random_bytes, i) & 31) + 1, 1);
  END LOOP;
  RETURN ulid;
END
$$;
CREATE FUNCTION holdfast.event_write(in_ns integer, in_stream text, hashes bigint[], types text[], keys text[], payloads text[]) RETURNS SETOF text
    LANGUAGE plpgsql
    AS $$
DECLARE
  own record;
BEGIN
  SELECT stream_id, partitions INTO own FROM "holdfast".stream WHERE ns = in_ns AND stream = in_stream;
  IF NOT FOUND THEN RETURN; END IF;
  FOR i IN 1 .. cardinality(hashes) LOOP
    INSERT INTO "holdfast".event_waiting (at, part, type, key, payload, payload_bytes) VALUES (
      floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint,
      (SELECT part FROM "holdfast".part WHERE stream_id = own.stream_id AND partition = hashes[i] % own.partitions), types[i], keys[i],
      CASE WHEN left(payloads[i], 2) <> E'\\x' THEN payloads[i] END, CASE WHEN left(payloads[i], 2) = E'\\x' THEN decode(substr(payloads[i], 3), 'hex') END
    );
    RETURN NEXT '[' || hashes[i] % own.partitions || ',null]';
  END LOOP;
END
$$;
CREATE FUNCTION holdfast.event_write(in_ns integer, in_stream text, hashes bigint[], types text[], keys text[], payloads text[], traces text[]) RETURNS SETOF text
    LANGUAGE plpgsql
    AS $$
DECLARE
  own record;
BEGIN
  SELECT stream_id, partitions INTO own FROM "holdfast".stream WHERE ns = in_ns AND stream = in_stream;
  IF NOT FOUND THEN RETURN; END IF;
  FOR i IN 1 .. cardinality(hashes) LOOP
    INSERT INTO "holdfast".event_waiting (at, part, type, key, payload, payload_bytes, trace) VALUES (
      floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint,
      (SELECT part FROM "holdfast".part WHERE stream_id = own.stream_id AND partition = hashes[i] % own.partitions), types[i], keys[i],
      CASE WHEN left(payloads[i], 2) <> E'\\x' THEN payloads[i] END, CASE WHEN left(payloads[i], 2) = E'\\x' THEN decode(substr(payloads[i], 3), 'hex') END,
      traces[i]
    );
    RETURN NEXT '[' || hashes[i] % own.partitions || ',null]';
  END LOOP;
END
$$;
CREATE FUNCTION holdfast.feed_move() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
DECLARE
  own integer := TG_ARGV[NEW.seq % TG_NARGS];
BEGIN
  -- A sweep puts the jobs that live back into the emptied table.
  IF TG_OP = 'INSERT' AND to_regclass('pg_temp.holdfast_live') IS NOT NULL THEN RETURN NULL; END IF;
  -- One that waits for others is stored as any job and then held, in one transaction: it never was in its first state.
  IF NEW.state = 'waiting' THEN
    DELETE FROM "holdfast".event_waiting WHERE part = own AND seq = (
      SELECT seq FROM "holdfast".event_waiting WHERE part = own AND key = NEW.id ORDER BY seq DESC LIMIT 1
    );
  END IF;
  INSERT INTO "holdfast".event_waiting (at, part, type, key, payload) VALUES (NEW.updated_at, own, NEW.state, NEW.id, json_strip_nulls(json_build_object(
    'id', NEW.id, 'lane', NEW.lane, 'type', NEW.type, 'state', NEW.state, 'attempt', NEW.attempts, 'at', NEW.updated_at
  ))::text);
  RETURN NULL;
END
$$;
CREATE FUNCTION holdfast.feed_watch() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET lock_timeout TO '500ms'
    AS $_$
DECLARE
  parts text := (SELECT string_agg(part::text, ', ' ORDER BY partition) FROM "holdfast".part WHERE stream_id = NEW.stream_id);
BEGIN
  IF NEW.is_fed AND NEW.has_moves THEN
    EXECUTE format(
      'CREATE TRIGGER feed_new_%1$s AFTER INSERT ON %2$I.job FOR EACH ROW WHEN (NEW.ns = %1$s) EXECUTE FUNCTION %2$I.feed_move(%3$s); '
      'CREATE TRIGGER feed_move_%1$s AFTER UPDATE OF state ON %2$I.job FOR EACH ROW WHEN (NEW.ns = %1$s AND NEW.state <> OLD.state) EXECUTE FUNCTION %2$I.feed_move(%3$s)',
      NEW.ns, TG_TABLE_SCHEMA, parts
    );
  ELSE
    EXECUTE format('DROP TRIGGER IF EXISTS feed_new_%1$s ON %2$I.job; DROP TRIGGER IF EXISTS feed_move_%1$s ON %2$I.job', NEW.ns, TG_TABLE_SCHEMA);
  END IF;
  RETURN NULL;
END
$_$;
CREATE FUNCTION holdfast.job_try_lock(wanted bigint, version xid) RETURNS boolean
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
BEGIN
  PERFORM FROM "holdfast".job WHERE seq = wanted AND xmin = version FOR UPDATE SKIP LOCKED;
  IF FOUND THEN RETURN true; END IF;
  INSERT INTO "holdfast".key_hint (ns, lane, key, seq)
  SELECT job.ns, job.lane, job.concurrency_key, job.seq
  FROM "holdfast".job AS job JOIN "holdfast".lane AS policy ON policy.ns = job.ns AND policy.lane = job.lane
  WHERE job.seq = wanted AND job.parked AND job.concurrency_key IS NOT NULL AND policy.by_key
  ON CONFLICT DO NOTHING;
  RETURN false;
END
$$;
CREATE FUNCTION holdfast.key_hint_add(in_ns integer, in_queue text, in_key text, in_seq bigint) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
BEGIN
  INSERT INTO "holdfast".key_hint (ns, lane, key, seq) VALUES (in_ns, in_queue, in_key, in_seq);
  RETURN true;
END
$$;
CREATE FUNCTION holdfast.step_take(in_seq bigint, has_signals boolean, is_kept boolean) RETURNS json
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
DECLARE
  entries json[];
BEGIN
  IF EXISTS (SELECT FROM "holdfast".job_step WHERE job_seq = in_seq) THEN
    WITH step AS (DELETE FROM "holdfast".job_step WHERE job_seq = in_seq RETURNING *)
    SELECT array_agg(
      json_build_object('number', step.number, 'at', step.at, 'head', step.head, 'value', step.value) ORDER BY step.number
    ) INTO entries FROM step WHERE is_kept;
  END IF;
  IF has_signals THEN
    WITH sent AS (DELETE FROM "holdfast".job_signal WHERE job_seq = in_seq RETURNING *)
    SELECT entries || array_agg(
      json_build_object('signal', sent.number, 'at', sent.at, 'key', sent.key, 'name', sent.name, 'value', sent.value)
      ORDER BY sent.number
    ) INTO entries FROM sent WHERE is_kept;
  END IF;
  RETURN array_to_json(entries);
END
$$;
SET default_tablespace = '';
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
    ns integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    lane text NOT NULL COLLATE pg_catalog."C",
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
    left_out integer,
    line integer,
    place bigint,
    key_hash bigint,
    made_good_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
    CONSTRAINT archive_state_check CHECK ((state = ANY (ARRAY['completed'::text, 'cancelled'::text, 'dlq'::text])))
)
PARTITION BY RANGE (expiry_day);
SET default_table_access_method = heap;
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
    ns integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    lane text NOT NULL COLLATE pg_catalog."C",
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
    left_out integer,
    line integer,
    place bigint,
    key_hash bigint,
    made_good_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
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
    ns integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    lane text NOT NULL COLLATE pg_catalog."C",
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
    left_out integer,
    line integer,
    place bigint,
    key_hash bigint,
    made_good_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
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
    ns integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    lane text NOT NULL COLLATE pg_catalog."C",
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
    left_out integer,
    line integer,
    place bigint,
    key_hash bigint,
    made_good_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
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
    ns integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    lane text NOT NULL COLLATE pg_catalog."C",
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
    left_out integer,
    line integer,
    place bigint,
    key_hash bigint,
    made_good_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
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
    ns integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    lane text NOT NULL COLLATE pg_catalog."C",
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
    left_out integer,
    line integer,
    place bigint,
    key_hash bigint,
    made_good_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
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
    ns integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    lane text NOT NULL COLLATE pg_catalog."C",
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
    left_out integer,
    line integer,
    place bigint,
    key_hash bigint,
    made_good_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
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
    ns integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    lane text NOT NULL COLLATE pg_catalog."C",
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
    left_out integer,
    line integer,
    place bigint,
    key_hash bigint,
    made_good_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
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
    ns integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    lane text NOT NULL COLLATE pg_catalog."C",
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
    left_out integer,
    line integer,
    place bigint,
    key_hash bigint,
    made_good_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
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
    ns integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    lane text NOT NULL COLLATE pg_catalog."C",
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
    left_out integer,
    line integer,
    place bigint,
    key_hash bigint,
    made_good_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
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
    ns integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    lane text NOT NULL COLLATE pg_catalog."C",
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
    left_out integer,
    line integer,
    place bigint,
    key_hash bigint,
    made_good_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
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
    ns integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    lane text NOT NULL COLLATE pg_catalog."C",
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
    left_out integer,
    line integer,
    place bigint,
    key_hash bigint,
    made_good_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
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
    ns integer NOT NULL,
    priority integer NOT NULL,
    attempts integer NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    lane text NOT NULL COLLATE pg_catalog."C",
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
    left_out integer,
    line integer,
    place bigint,
    key_hash bigint,
    made_good_by text COLLATE pg_catalog."C",
    steps json,
    deduplication text,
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
    ask_at bigint NOT NULL,
    ns integer NOT NULL,
    asked integer NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    lane text NOT NULL COLLATE pg_catalog."C",
    waits json NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.counter (
    ns integer NOT NULL,
    lane text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    jobs bigint NOT NULL
);
CREATE TABLE holdfast.deduplication (
    expires_at bigint,
    ns integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    owner_id text NOT NULL COLLATE pg_catalog."C",
    follow_up_id text COLLATE pg_catalog."C",
    debounced_id text COLLATE pg_catalog."C",
    senders text
)
WITH (fillfactor='80', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.deduplication_deferred (
    seq bigint NOT NULL,
    ns integer NOT NULL,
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
CREATE TABLE holdfast.event (
    place bigint NOT NULL,
    at bigint NOT NULL,
    part integer NOT NULL,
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
    part integer NOT NULL,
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
CREATE TABLE holdfast.gate (
    ns integer NOT NULL,
    lane text NOT NULL COLLATE pg_catalog."C",
    rate_limit bigint NOT NULL,
    rate_per_ms bigint NOT NULL,
    rate_debt bigint NOT NULL,
    rate_at bigint NOT NULL,
    topic boolean,
    fair boolean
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
    ns integer NOT NULL,
    priority integer NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    max_attempts integer NOT NULL,
    crashes integer DEFAULT 0 NOT NULL,
    max_crashes integer NOT NULL,
    max_attempts_fixed boolean NOT NULL,
    cancel_requested boolean DEFAULT false NOT NULL,
    recorded boolean DEFAULT false NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    lane text NOT NULL COLLATE pg_catalog."C",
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
    left_out integer,
    line integer,
    place bigint,
    key_hash bigint,
    linked boolean,
    signals integer,
    awaits text,
    deduplication text,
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
    ns integer NOT NULL,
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
    ns integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    mark uuid DEFAULT gen_random_uuid() NOT NULL
);
CREATE VIEW holdfast.jobs AS
 SELECT record.namespace,
    record.id,
    record.lane,
    record.type,
    record.state,
    record.priority,
    record.attempts,
    record.max_attempts,
    to_timestamp((((record.created_at)::numeric / 1000.0))::double precision) AS created_at,
        CASE
            WHEN (record.run_at >= '-62135596800000'::bigint) THEN to_timestamp((((record.run_at)::numeric / 1000.0))::double precision)
            ELSE NULL::timestamp with time zone
        END AS run_at,
    to_timestamp((((record.started_at)::numeric / 1000.0))::double precision) AS started_at,
    to_timestamp((((record.finished_at)::numeric / 1000.0))::double precision) AS finished_at,
    to_timestamp((((record.lease_expires_at)::numeric / 1000.0))::double precision) AS lease_expires_at,
        CASE
            WHEN (record.deadline_at >= '-62135596800000'::bigint) THEN to_timestamp((((record.deadline_at)::numeric / 1000.0))::double precision)
            ELSE NULL::timestamp with time zone
        END AS deadline_at,
    record.worker_id,
    record.idempotency_key,
    record.trace_id,
    record.replay_of,
    record.cancel_requested,
    record.dlq_code,
        CASE
            WHEN ((record.metadata)::text !~ record.unreadable) THEN record.metadata
            ELSE NULL::json
        END AS metadata,
        CASE
            WHEN ((record.last_failure)::text !~ record.unreadable) THEN record.last_failure
            ELSE NULL::json
        END AS last_failure,
        CASE
            WHEN ((record.payload)::text !~ record.unreadable) THEN record.payload
            ELSE NULL::json
        END AS payload,
        CASE
            WHEN ((record.progress)::text !~ record.unreadable) THEN record.progress
            ELSE NULL::json
        END AS progress,
        CASE
            WHEN ((record.output)::text !~ record.unreadable) THEN record.output
            ELSE NULL::json
        END AS output
   FROM ( SELECT namespace.name AS namespace,
            job.id,
            job.lane,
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
            NULL::json AS output,
            '(?<!\\)(?:\\\\)*\\u(?:0000|d[89a-f])'::text AS unreadable
           FROM (holdfast.job
             JOIN holdfast.namespace ON ((namespace.ns = job.ns)))
        UNION ALL
         SELECT namespace.name,
            archive.id,
            archive.lane,
            archive.type,
            archive.state,
            archive.priority,
            archive.attempts,
            archive.max_attempts,
            archive.created_at,
            archive.run_at,
            archive.started_at,
            archive.finished_at,
            NULL::bigint,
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
            archive.output,
            '(?<!\\)(?:\\\\)*\\u(?:0000|d[89a-f])'::text AS text
           FROM (holdfast.archive
             JOIN holdfast.namespace ON ((namespace.ns = archive.ns)))) record;
CREATE TABLE holdfast.key (
    ns integer NOT NULL,
    lane text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    id text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE holdfast.key_hint (
    seq bigint NOT NULL,
    ns integer NOT NULL,
    lane text NOT NULL COLLATE pg_catalog."C",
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
    ns integer NOT NULL,
    lane text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    rate_of text,
    settings text,
    type text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C"
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000', autovacuum_vacuum_cost_delay='0');
CREATE TABLE holdfast.lane (
    ns integer NOT NULL,
    lane text NOT NULL COLLATE pg_catalog."C",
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
CREATE TABLE holdfast.link (
    ns integer NOT NULL,
    told integer NOT NULL,
    parent text NOT NULL COLLATE pg_catalog."C",
    child text NOT NULL COLLATE pg_catalog."C"
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.migration (
    version integer NOT NULL,
    name text NOT NULL,
    checksum text NOT NULL,
    breaking boolean NOT NULL,
    applied_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
ALTER TABLE holdfast.namespace ALTER COLUMN ns ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME holdfast.namespace_ns_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE holdfast.parent (
    seq bigint,
    ended_at bigint,
    keep_until bigint,
    output_until bigint,
    look_at bigint,
    ns integer NOT NULL,
    news integer DEFAULT 0 NOT NULL,
    looks integer DEFAULT 0 NOT NULL,
    telling boolean DEFAULT false NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    lane text COLLATE pg_catalog."C",
    state text COLLATE pg_catalog."C"
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.part (
    first bigint DEFAULT 1 NOT NULL,
    last bigint DEFAULT 0 NOT NULL,
    ns integer NOT NULL,
    stream_id integer NOT NULL,
    partition integer NOT NULL,
    part integer NOT NULL
)
WITH (fillfactor='20', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
ALTER TABLE holdfast.part ALTER COLUMN part ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME holdfast.part_part_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE holdfast.schedule (
    ns integer NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    revision text NOT NULL COLLATE pg_catalog."C",
    look_at bigint,
    body text NOT NULL
);
CREATE TABLE holdfast.sent (
    at bigint NOT NULL,
    ns integer NOT NULL,
    stream_id integer NOT NULL,
    nonce text NOT NULL COLLATE pg_catalog."C",
    firsts text NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.series (
    every_ms bigint NOT NULL,
    at bigint NOT NULL,
    ns integer NOT NULL,
    lane text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    numbers bigint[] NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
CREATE TABLE holdfast.stream (
    keep_ms bigint,
    keep_events bigint,
    ns integer NOT NULL,
    stream_id integer NOT NULL,
    partitions integer NOT NULL,
    stream text NOT NULL COLLATE pg_catalog."C",
    is_fed boolean,
    has_moves boolean
);
CREATE TABLE holdfast.stream_group (
    place bigint NOT NULL,
    epoch bigint NOT NULL,
    held_until bigint NOT NULL,
    ns integer NOT NULL,
    stream_id integer NOT NULL,
    partition integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    holder text,
    crash_record text
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000');
ALTER TABLE holdfast.stream ALTER COLUMN stream_id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME holdfast.stream_stream_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE holdfast.throttle (
    ns integer NOT NULL,
    lane text NOT NULL COLLATE pg_catalog."C",
    reason text NOT NULL COLLATE pg_catalog."C",
    count bigint NOT NULL,
    first_at bigint NOT NULL,
    last_at bigint NOT NULL
);
CREATE TABLE holdfast.topic (
    ns integer NOT NULL,
    lane text NOT NULL COLLATE pg_catalog."C",
    partitions integer NOT NULL,
    partitions_before integer,
    first_line integer NOT NULL,
    rate_limit bigint NOT NULL,
    rate_per_ms bigint NOT NULL,
    rate_debt bigint NOT NULL,
    rate_at bigint NOT NULL
);
CREATE TABLE holdfast.unknown_type (
    ns integer NOT NULL,
    lane text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    since bigint NOT NULL,
    said_at bigint NOT NULL
);
CREATE UNLOGGED TABLE holdfast.worker (
    ns integer NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    beat_at bigint NOT NULL,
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
	(28, 1748779236359, 1748779236595, 1748779236359, 1748779236576686, 1748779236595, NULL, NULL, NULL, 1748779236576, 1749038436595, NULL, 0.12955299999998715, 20243, 2, 0, 1, 7, 0, 3, false, false, 'brief/01JWNNTZ0739P2RMKARJR84AAW', 'brief', 'completed', 'act', '1748779236576686:first-worker:db91142aa93ae287ba0b8f27.0', 'first-worker', 'brief', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.archive_undated VALUES
	(24, 1748779236325, 1748779236349, 1748779236325, 0, 1748779236349, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNNTYZ46J4J7M79NQHG42CC', 'acts', 'cancelled', 'act', NULL, NULL, 'cancelled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(23, 1748779236322, 1748779236436, 1748779236322, 0, 1748779236436, 1748779236319, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNNTYZ05ZS0HXQWVB6PX78N', 'acts', 'dlq', 'act', NULL, NULL, NULL, NULL, NULL, 'DEADLINE_EXCEEDED', NULL, NULL, '{"code":"DEADLINE_EXCEEDED","message":"the deadline passed while the job was waiting to start or resume"}', NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1748779236210, 1748779236530, 1748779236210, 1748779236445623, 1748779236530, NULL, NULL, NULL, 1748779236445, NULL, NULL, 24.644712000000027, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTYVD9P65DGEK1QDH59SY', 'values', 'completed', 'echo', '1748779236445623:first-worker:b6b127de56f21c6fef6dc3ea.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, '[{"lease_epoch" : 1748779236445623, "number" : 1, "line" : "{\"at\":1748779236469,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"text\":\"é 漢字 👩‍🚀\",\"list\":[1,2.5,true,false,null],\"empty\":{},\"none\":[]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 1748779236230, 1748779236530, 1748779236230, 1748779236445623, 1748779236530, NULL, NULL, NULL, 1748779236445, NULL, NULL, 21.120670999999902, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTYVP55R92Z5P7NWG3642', 'values', 'completed', 'echo', '1748779236445623:first-worker:b6b127de56f21c6fef6dc3ea.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, NULL, '"plain text"', NULL, '"plain text"', NULL, '"plain text"', NULL, NULL, '[{"lease_epoch" : 1748779236445623, "number" : 1, "line" : "{\"at\":1748779236471,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"plain text\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 1748779236234, 1748779236530, 1748779236234, 1748779236445623, 1748779236530, NULL, NULL, NULL, 1748779236445, NULL, NULL, 20.878977000000077, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTYW9BJF5N992WC9KZJSH', 'values', 'completed', 'echo', '1748779236445623:first-worker:b6b127de56f21c6fef6dc3ea.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, NULL, '""', NULL, '""', NULL, '""', NULL, NULL, '[{"lease_epoch" : 1748779236445623, "number" : 1, "line" : "{\"at\":1748779236471,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 1748779236237, 1748779236530, 1748779236237, 1748779236445623, 1748779236530, NULL, NULL, NULL, 1748779236445, NULL, NULL, 20.691346000000067, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTYWD70GWBF4QDF6S1T6E', 'values', 'completed', 'echo', '1748779236445623:first-worker:b6b127de56f21c6fef6dc3ea.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, NULL, 'null', NULL, 'null', NULL, 'null', NULL, NULL, '[{"lease_epoch" : 1748779236445623, "number" : 1, "line" : "{\"at\":1748779236472,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":null}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(6, 1748779236240, 1748779236530, 1748779236240, 1748779236445623, 1748779236530, NULL, NULL, NULL, 1748779236445, NULL, NULL, 20.647734000000128, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTYWF64CW38BVV85T1BBW', 'values', 'completed', 'echo', '1748779236445623:first-worker:b6b127de56f21c6fef6dc3ea.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, NULL, '\x', NULL, '\x', NULL, '\x', NULL, '[{"lease_epoch" : 1748779236445623, "number" : 1, "line" : "{\"at\":1748779236472,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(7, 1748779236246, 1748779236530, 1748779236246, 1748779236445623, 1748779236530, NULL, NULL, NULL, 1748779236445, NULL, NULL, 20.597860000000082, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTYWJFGRV4ZSXJRYEFD3Q', 'values', 'completed', 'echo', '1748779236445623:first-worker:b6b127de56f21c6fef6dc3ea.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '[{"lease_epoch" : 1748779236445623, "number" : 1, "line" : "{\"at\":1748779236477,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"2024-02-29T12:34:56.789Z\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(25, 1748779236352, 1748779236562, 1748779236352, 1748779236508646, 1748779236562, NULL, NULL, NULL, 1748779236508, NULL, NULL, 0.2086220000001049, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTYZZ6QXKJ8K2HHQYPP89', 'acts', 'completed', 'act', '1748779236508646:first-worker:7ca72b582a4d5ac89f6cca0b.4', 'first-worker', 'completed', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(26, 1748779236355, 1748779236562, 1748779236355, 1748779236508646, 1748779236562, NULL, NULL, 3600000, 1748779236508, NULL, 1748782836562, 0.06479100000001381, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTZ027SSGET5TD696R3Q7', 'acts', 'completed', 'act', '1748779236508646:first-worker:7ca72b582a4d5ac89f6cca0b.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(8, 1748779236249, 1748779236635, 1748779236249, 1748779236576686, 1748779236635, NULL, NULL, NULL, 1748779236576, NULL, NULL, 15.057205999999951, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTYWR38Q6JKCEQFWF7VNF', 'values', 'completed', 'echo', '1748779236576686:first-worker:db91142aa93ae287ba0b8f27.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '[{"lease_epoch" : 1748779236576686, "number" : 1, "line" : "{\"at\":1748779236581,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[\"1208925819614629174706176\",\"-1\",\"0\"]}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9, 1748779236253, 1748779236635, 1748779236253, 1748779236576686, 1748779236635, NULL, NULL, NULL, 1748779236576, NULL, NULL, 14.500081000000137, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTYWW5J7XZPA81KE15HPJ', 'values', 'completed', 'echo', '1748779236576686:first-worker:db91142aa93ae287ba0b8f27.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '[{"lease_epoch" : 1748779236576686, "number" : 1, "line" : "{\"at\":1748779236581,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[4 bytes]\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(10, 1748779236256, 1748779236635, 1748779236256, 1748779236576686, 1748779236635, NULL, NULL, NULL, 1748779236576, NULL, NULL, 14.245934999999918, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTYWZBWS8H2GCSRTVWHG8', 'values', 'completed', 'echo', '1748779236576686:first-worker:db91142aa93ae287ba0b8f27.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '[{"lease_epoch" : 1748779236576686, "number" : 1, "line" : "{\"at\":1748779236582,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[13 bytes]\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(11, 1748779236262, 1748779236635, 1748779236262, 1748779236576686, 1748779236635, NULL, NULL, NULL, 1748779236576, NULL, NULL, 13.714868000000024, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTYX5FF9VXCJA2C2HT1FN', 'values', 'completed', 'echo', '1748779236576686:first-worker:db91142aa93ae287ba0b8f27.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '[{"lease_epoch" : 1748779236576686, "number" : 1, "line" : "{\"at\":1748779236583,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[0,\"NaN\",\"Infinity\",\"-Infinity\"]}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(12, 1748779236268, 1748779236635, 1748779236268, 1748779236576686, 1748779236635, NULL, NULL, NULL, 1748779236576, NULL, NULL, 13.303015999999843, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTYX9AS7QTMSAGQYG68WJ', 'values', 'completed', 'echo', '1748779236576686:first-worker:db91142aa93ae287ba0b8f27.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '[{"lease_epoch" : 1748779236576686, "number" : 1, "line" : "{\"at\":1748779236583,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"in\":[null,null]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(20, 1748779236312, 1748779236652, 1748779236544, 1748779236625050, 1748779236652, NULL, NULL, NULL, 1748779236625, NULL, NULL, NULL, -1, 2, 0, 2, 2, 0, 3, true, false, 'acts/01JWNNTYYMFEGG9S1HQY65HNQ8', 'acts', 'dlq', 'act', '1748779236625050:first-worker:2877bd2a178e7e273f8b6e40.2', 'first-worker', NULL, NULL, NULL, 'MAX_ATTEMPTS_EXCEEDED', '{"kind":"immediate","attempts":2,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}', '[{"job_seq":20,"lease_epoch":1748779236508646,"started_at":1748779236508,"finished_at":1748779236544,"duration_ms":0.2179190000001654,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}, 
 {"job_seq":20,"lease_epoch":1748779236625050,"started_at":1748779236625,"finished_at":1748779236652,"duration_ms":0.09106100000008155,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}]', '{"do":"fail"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(27, 1748779236357, 1748779236664, 1748779236357, 1748779236625050, 1748779236664, NULL, NULL, 0, 1748779236625, NULL, NULL, 0.09692199999994955, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTZ055NBF3M0KQQY1F8F1', 'acts', 'completed', 'act', '1748779236625050:first-worker:2877bd2a178e7e273f8b6e40.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(13, 1748779236273, 1748779236667, 1748779236273, 1748779236595784, 1748779236667, NULL, NULL, NULL, 1748779236595, NULL, NULL, 7.755738999999949, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTYXG6H5CSN7EFVD5DVWT', 'values', 'completed', 'echo', '1748779236595784:first-worker:9324c91ced36ea8ec2e157c5.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, NULL, '[{"lease_epoch" : 1748779236595784, "number" : 1, "line" : "{\"at\":1748779236602,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"before\\u0000after\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(14, 1748779236276, 1748779236699, 1748779236276, 1748779236625050, 1748779236699, NULL, NULL, NULL, 1748779236625, NULL, NULL, 10.428863999999976, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTYXKDQAMQEDE2709VGYR', 'values', 'completed', 'echo', '1748779236625050:first-worker:2877bd2a178e7e273f8b6e40.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, NULL, '[{"lease_epoch" : 1748779236625050, "number" : 1, "line" : "{\"at\":1748779236642,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"half � a pair\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(15, 1748779236280, 1748779236699, 1748779236280, 1748779236625050, 1748779236699, NULL, NULL, NULL, 1748779236625, NULL, NULL, 10.474971000000096, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTYXP6050TAA79YNK8WYE', 'values', 'completed', 'echo', '1748779236625050:first-worker:2877bd2a178e7e273f8b6e40.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '[{"lease_epoch" : 1748779236625050, "number" : 1, "line" : "{\"at\":1748779236642,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"nul\":\"before\\u0000after\",\"surrogate\":\"half � a pair\",\"emoji\":\"👩‍🚀\"}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(19, 1748779236306, 1748779236699, 1748779236646, 1748779236684035, 1748779236699, NULL, NULL, NULL, 1748779236684, NULL, NULL, 0.16964900000016314, -1, 2, 0, 3, 5, 0, 3, true, false, 'acts/01JWNNTYYH1FJPVH9Y9JG30QS5', 'acts', 'completed', 'act', '1748779236684035:first-worker:3b0a51666b6f1c5021506d67.3', 'first-worker', NULL, 'trace-1', NULL, NULL, '{"kind":"immediate","attempts":5,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}', '[{"job_seq":19,"lease_epoch":1748779236508646,"started_at":1748779236508,"finished_at":1748779236544,"duration_ms":1.5415820000000622,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 1","name":"Error","stack":"Error: failure 1","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}, 
 {"job_seq":19,"lease_epoch":1748779236625050,"started_at":1748779236625,"finished_at":1748779236646,"duration_ms":0.20654799999988427,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}]', '{"do":"failTwice"}', NULL, NULL, NULL, '"at last"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(16, 1748779236284, 1748779236721, 1748779236284, 1748779236684035, 1748779236721, NULL, NULL, NULL, 1748779236684, NULL, NULL, 15.502039999999852, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTYXS1Z6RCWEAPMSEEX2X', 'values', 'completed', 'echo', '1748779236684035:first-worker:3b0a51666b6f1c5021506d67.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '[{"lease_epoch" : 1748779236684035, "number" : 1, "line" : "{\"at\":1748779236688,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"integers\":[127,128,-128,-129,255,256,-256,-257,32767,32768,-32768,-32769,65535,65536,-65536,-65537,2147483647,2147483648,-2147483648,-2147483649,4294967295,4294967296,-4294967296,-4294967297,4503599627370495,4503599627370496,-4503599627370496,-4503599627370497],\"fractions\":[0.5,0.1,1e-300,-1.5],\"flags\":[true,false,null]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(17, 1748779236292, 1748779236721, 1748779236292, 1748779236684035, 1748779236721, NULL, NULL, NULL, 1748779236684, NULL, NULL, 14.41479100000015, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTYXZDRXMX3ERS5NDVMV1', 'values', 'completed', 'echo', '1748779236684035:first-worker:3b0a51666b6f1c5021506d67.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '[{"lease_epoch" : 1748779236684035, "number" : 1, "line" : "{\"at\":1748779236689,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"texts\":[\"\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"],\"bytes\":[\"[0 bytes]\",\"[1 bytes]\",\"[2 bytes]\",\"[4 bytes]\",\"[8 bytes]\",\"[16 bytes]\",\"[17 bytes]\",\"[255 bytes]\",\"[256 bytes]\"],\"list\":[0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16],\"keys\":{\"key 0\":0,\"key 1\":1,\"key 2\":2,\"key 3\":3,\"key 4\":4,\"key 5\":5,\"key 6\":6,\"key 7\":7,\"key 8\":8,\"key 9\":9,\"key 10\":10,\"key 11\":11,\"key 12\":12,\"key 13\":13,\"key 14\":14,\"key 15\":15,\"key 16\":16}}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(18, 1748779236300, 1748779236721, 1748779236300, 1748779236684035, 1748779236721, NULL, NULL, NULL, 1748779236684, NULL, NULL, 13.518779999999879, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTYY7EYVYHTKVJAKEMEQ5', 'values', 'completed', 'echo', '1748779236684035:first-worker:3b0a51666b6f1c5021506d67.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '[{"lease_epoch" : 1748779236684035, "number" : 1, "line" : "{\"at\":1748779236690,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"inner\":[{\"inner\":\"[array]\"}]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(29, 1748779236811, 1748779236887, 1748779236811, 1748779236853919, 1748779236887, NULL, NULL, NULL, 1748779236853, NULL, NULL, 0.11826199999995879, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTZE2F651EH6RKQX1YQQ3', 'acts', 'completed', 'act', '1748779236853919:first-worker:e4b16d5de7a21a5b5169dac1.0', 'first-worker', NULL, NULL, 'acts/01JWNNTYYT55CHX2XM4FPEH3PJ', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"replayed"}', NULL, NULL, NULL, '{"did":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(21, 1748779236315, 1748779236550, 1748779236315, 1748779236508646, 1748779236550, NULL, NULL, NULL, 1748779236508, NULL, NULL, NULL, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTYYT55CHX2XM4FPEH3PJ', 'acts', 'dlq', 'act', '1748779236508646:first-worker:7ca72b582a4d5ac89f6cca0b.2', 'first-worker', 'dead', NULL, NULL, 'CARD_DECLINED', NULL, NULL, '{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}', '[{"job_seq":21,"lease_epoch":1748779236508646,"started_at":1748779236508,"finished_at":1748779236550,"duration_ms":0.24787500000002183,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}}]', '{"do":"refuse"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'acts/01JWNNTZE2F651EH6RKQX1YQQ3', NULL, NULL),
	(67, 1748779239393, 1748779239672, 1748779239393, 1748779239619908, 1748779239672, NULL, NULL, NULL, 1748779239619, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNV1Z0DXW10EMRSB1HW7NQ', 'default', 'dlq', 'part', '1748779239619908:first-worker:2434de04dd3bd576a2ed5b64.5', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}', '[{"job_seq":67,"lease_epoch":1748779239619908,"started_at":1748779239619,"finished_at":1748779239672,"duration_ms":1.0191519999999628,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(66, 1748779239390, 1748779239724, 1748779239390, 1748779239619908, 1748779239724, NULL, NULL, NULL, 1748779239619, NULL, NULL, 0.8172629999999117, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNV1YXDQ9HPHFRR0Z3R6NE', 'default', 'completed', 'part', '1748779239619908:first-worker:2434de04dd3bd576a2ed5b64.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"done"', NULL, NULL, NULL, '{"name":"part","input":"done"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(70, 1748779239488, 1748779239753, 1748779239488, 0, 1748779239753, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 3, 0, 0, 7, 0, 3, false, false, 'default/01JWNNV20KD95A5MFKYF3PXDHB', 'default', 'cancelled', 'join', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNNV1Z0DXW10EMRSB1HW7NQ"]}}', '{"code":"PARENT_FAILED","message":"parent job default/01JWNNV1Z0DXW10EMRSB1HW7NQ was dead-lettered"}', NULL, 'null', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(65, 1748779239387, 1748779239757, 1748779239387, 1748779239619908, 1748779239757, NULL, NULL, NULL, 1748779239619, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNV1YT1PGGGZ1M8F2XBBHE', 'default', 'dlq', 'order', '1748779239619908:first-worker:2434de04dd3bd576a2ed5b64.3', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}', '[{"job_seq":65,"lease_epoch":1748779239619908,"started_at":1748779239619,"finished_at":1748779239757,"duration_ms":57.462565999999924,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779239668, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":2,\"leaseEpoch\":1748779239619908}", "value" : "{\"name\":\"charge\",\"input\":\"dead\"}"}]', NULL),
	(76, 1748779240937, 1748779241091, 1748779240937, 1748779241022353, 1748779241091, NULL, NULL, NULL, 1748779241022, NULL, NULL, NULL, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNV3EC6YW113CRKYXQGJBQ', 'default', 'dlq', 'booking', '1748779241022353:default-worker:963d0142bac0d02606a3dd7d.0', 'default-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', '{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}', '[{"job_seq":76,"lease_epoch":1748779241022353,"started_at":1748779241022,"finished_at":1748779241091,"duration_ms":2.0416000000000167,"attempt":1,"outcome":"failed","worker_id":"default-worker","failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}]', '"enqueued"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(78, 1748779241229, 1748779241332, 1748779241229, 1748779241301791, 1748779241332, NULL, NULL, NULL, 1748779241301, NULL, NULL, NULL, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNV3R72YRG2WQTEXYR1VCP', 'default', 'dlq', 'booking', '1748779241301791:default-worker:e0658009941d388bd5b74f04.0', 'default-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', '{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}', '[{"job_seq":78,"lease_epoch":1748779241301791,"started_at":1748779241301,"finished_at":1748779241332,"duration_ms":3.5150639999999385,"attempt":1,"outcome":"failed","worker_id":"default-worker","failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}]', '"pending"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(79, 1748779241256, 1748779241392, 1748779241256, 1748779241301791, 1748779241392, NULL, NULL, NULL, 1748779241301, NULL, NULL, 0.6833619999999883, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNV3RHBKS4PRHAMYS9HJKJ', 'default', 'completed', 'task', '1748779241301791:default-worker:e0658009941d388bd5b74f04.1', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"throttled"', NULL, NULL, NULL, '"throttled"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"kind":"throttle","key":"period","forMs":315360000000}'),
	(84, 1748779241447, 1748779241571, 1748779241447, 1748779241511943, 1748779241571, NULL, NULL, NULL, 1748779241511, NULL, NULL, 3.533038000000033, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNV3WZZ2X3N7GK4X3EW000', 'default', 'completed', 'segment', '1748779241511943:default-worker:1c9a5eb62a878228de346ad3.0', 'default-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNV3T3B3KZM8JQM8WPECJK"}}', NULL, NULL, '"first"', NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(105, 1748779241928, 1748779242031, 1748779241928, 1748779241991943, 1748779242031, NULL, NULL, NULL, 1748779241991, NULL, NULL, 0.08186399999999594, -1, 4, 0, 1, 7, 0, 3, false, false, 'secrets/01JWNNV4E4A6VAJJN91XMCCRBJ', 'secrets', 'completed', 'task', '1748779241991943:secrets-worker:964aac69fa680c54f731d311.0', 'secrets-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b3136ec29267e8c3a108e2f93b7ca284570ffefac91476aa5b07f2f2d5117fe4a79ac11a2618ff8779e3ffa047e', NULL, NULL, NULL, '\xc10201026b31997d63405121da4a2aa895020a5cbbbf7a5712d1bfdaadb0342707bf2e31e0c04e7917d07f44adbb63849f46', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.attempt VALUES
	(22, 1748779236508646, 1748779236508, 1748779236544, 2.0521799999999075, 1, 'failed', 'first-worker', '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}');
INSERT INTO holdfast.child VALUES
	(1748779241435, 3, 0, 'default/01JWNNV1Z7B5T4Y1AVA9BMNR4Q', 'default', '{"parents":["held/01JWNNV1Z28031WJQ7XZQHJG7E"],"onFailure":"cancel","delayMs":0}'),
	(1748779243452, 4, 0, 'default/01JWNNV3WZZ2X3N7GK4X3EW002', 'default', '{"parents":["~subjob/default/01JWNNV3T3B3KZM8JQM8WPECJK:default/01JWNNV3WZZ2X3N7GK4X3EW:3:1:0:0"],"onFailure":"run","delayMs":0}'),
	(1748779243494, 4, 0, 'default/01JWNNV3X37Y85FYTQRDDHD001', 'default', '{"parents":["~subjob/default/01JWNNV3T9DS8PAYHBWN1KE573:default/01JWNNV3X37Y85FYTQRDDHD:2:1:0:0"],"onFailure":"run","delayMs":0}'),
	(4505348406612262, 4, 0, 'default/01JWNNV48VA1PFY5E6HTS6BPNP', 'default', '{"parents":[],"onFailure":"run","delayMs":null}');
INSERT INTO holdfast.counter VALUES
	(2, 'values', 'completed', 17),
	(2, 'acts', 'completed', 5),
	(2, 'brief', 'completed', 1),
	(2, 'acts', 'dlq', 3),
	(2, 'acts', 'cancelled', 1),
	(3, 'default', 'completed', 1),
	(3, 'default', 'dlq', 2),
	(3, 'default', 'cancelled', 1),
	(4, 'default', 'dlq', 1),
	(4, 'default', 'dlq', 1),
	(4, 'default', 'completed', 1),
	(4, 'default', 'completed', 1),
	(4, 'secrets', 'completed', 1);
INSERT INTO holdfast.deduplication VALUES
	(1748865641153, 4, 'throttle["hooks","undo","default/01JWNNV3EC6YW113CRKYXQGJBQ"]', 'hooks/01JWNNV3M32RR1NNRS92CYBAWD', NULL, NULL, NULL),
	(2064139241249, 4, 'throttle["default","task","period"]', 'default/01JWNNV3RHBKS4PRHAMYS9HJKJ', NULL, NULL, NULL),
	(NULL, 4, '["default","task","account"]', 'default/01JWNNV4874076A9HBZZHMHHHR', NULL, NULL, NULL),
	(NULL, 4, '["default","reindex","busy"]', 'default/01JWNNV3SD3BP08TQW1ARSH50Q', 'default/01JWNNV48VA1PFY5E6HTS6BPNP', 'default/01JWNNV48VA1PFY5E6HTS6BPNP', '[["ed4fd2cc","default/01JWNNV48VA1PFY5E6HTS6BPNP"]]'),
	(NULL, 4, '["default","reindex","idle"]', 'default/01JWNNV498DXZECS4TFNVYE4DK', NULL, 'default/01JWNNV498DXZECS4TFNVYE4DK', '[["ed4fd2cc","default/01JWNNV49R8X2N9HM2SY9TW1GC"]]');
INSERT INTO holdfast.event VALUES
	(1, 1748779239994, 9, 'created', 'k', NULL, '\x82a56f7264657201a26174d40231', NULL),
	(2, 1748779239994, 9, 'created', 'k', NULL, '\x82a56f7264657202a26174d40232', NULL),
	(3, 1748779239994, 9, 'created', 'k', NULL, '\x82a56f7264657203a26174d40233', NULL),
	(1, 1748779239757, 2, 'dlq', 'default/01JWNNV1YT1PGGGZ1M8F2XBBHE', '{"id":"default/01JWNNV1YT1PGGGZ1M8F2XBBHE","lane":"default","type":"order","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779239757}', NULL, NULL),
	(1, 1748779239724, 3, 'completed', 'default/01JWNNV1YXDQ9HPHFRR0Z3R6NE', '{"id":"default/01JWNNV1YXDQ9HPHFRR0Z3R6NE","lane":"default","type":"part","state":"completed","attempt":1,"at":1748779239724}', NULL, NULL),
	(1, 1748779239672, 4, 'dlq', 'default/01JWNNV1Z0DXW10EMRSB1HW7NQ', '{"id":"default/01JWNNV1Z0DXW10EMRSB1HW7NQ","lane":"default","type":"part","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779239672}', NULL, NULL),
	(1, 1748779239753, 7, 'cancelled', 'default/01JWNNV20KD95A5MFKYF3PXDHB', '{"id":"default/01JWNNV20KD95A5MFKYF3PXDHB","lane":"default","type":"join","state":"cancelled","attempt":0,"at":1748779239753}', NULL, NULL);
INSERT INTO holdfast.gate VALUES
	(2, 'limited', 6, 2592000000, 12959999772, 1748779237104, NULL, NULL),
	(3, 'ledger', 1, 3600000, 3600000, 8640000000000000, true, NULL),
	(4, 'hooks', 1, 3600000, 3600000, 1748779241167, NULL, NULL),
	(4, 'tenants', 0, 1, 0, 0, NULL, true);
INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE VALUES
	(1, 1748779236062, 1748779236062, 1748779236062, 0, NULL, NULL, NULL, NULL, NULL, 1, 0, 0, 7, 0, 3, false, false, false, 'acts/01JWNNTYPK8G0JZ3YFF8M788H1', 'acts', 'queued', 'act', NULL, NULL, 'completed', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"in another namespace"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(30, 1748779236912, 1748779236912, 1748779236912, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTZHD46WEH8RH7BMACFHC', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(53, 1748779237021, 1748779237021, 1748779237021, 0, NULL, NULL, NULL, NULL, NULL, 2, 1, 0, 7, 0, 3, false, false, false, 'paused/01JWNNTZMV6AWA4RP1EA3K6V89', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(55, 1748779237081, 1748779237081, 1748779237081, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNTZPE8NWV8A9MP6ZVDHGV', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'a', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(94, 1748779241875, 1748779241875, 1748779241875, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV4CJ923J1K98PTCZKHNG', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(95, 1748779241878, 1748779241878, 1748779241878, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV4CNFFH7MPVY9484KCZN', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(96, 1748779241883, 1748779241883, 1748779241883, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV4CTA4AYYEB2SMK44NBR', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(97, 1748779241885, 1748779241885, 1748779241885, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV4CW1X7HBD7SRCBJ362C', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(98, 1748779241888, 1748779241888, 1748779241888, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV4CZ7Q414D0JKVM0GPA5', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(99, 1748779241890, 1748779241890, 1748779241890, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV4D25TYHP30CWANHC7R3', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(100, 1748779241897, 1748779241897, 1748779241897, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV4D99WDB5X8CKGQ7DRWP', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"small"', NULL, NULL, NULL, 'small', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(101, 1748779241910, 1748779241910, 1748779241910, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV4DH15HD7D2W65Y9K1R0', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"small"', NULL, NULL, NULL, 'small', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(102, 1748779241918, 1748779241918, 1748779241918, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV4DXFKMHDRP3YW9RBMJ2', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"paused"', NULL, NULL, NULL, 'paused', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(103, 1748779241921, 1748779241921, 1748779241921, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV4E03V97XA2DHSTD8MM2', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"limited"', NULL, NULL, NULL, 'limited', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(104, 1748779241923, 1748779241923, 1748779241923, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNV4E26KHY9M7HW54VT13P', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"limited"', NULL, NULL, NULL, 'limited', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(22, 1748779236318, 1748779236544, 1748782836544, 1748779236508646, NULL, NULL, NULL, NULL, 1748779236508, 2, 0, 1, 4, 0, 3, true, false, true, 'acts/01JWNNTYYX6TS9CVC9XD57ZXA3', 'acts', 'retry_wait', 'act', '1748779236508646:first-worker:7ca72b582a4d5ac89f6cca0b.3', 'first-worker', NULL, NULL, NULL, '{"kind":"exponential","attempts":4,"baseMs":5000,"capMs":60000,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}', '{"do":"later"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(31, 1748779236917, 1748779236917, 1748779236917, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTZHJEW5M0J43FKHRJ2TJ', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, '"plain text"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(32, 1748779236920, 1748779236920, 1748779236920, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTZHQ33SZ933BVTNK4GEZ', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, '""', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(33, 1748779236923, 1748779236923, 1748779236923, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTZHTANV3SJPM3C2NWD2F', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(34, 1748779236926, 1748779236926, 1748779236926, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTZHXD505DQETW3FWYX4D', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(35, 1748779236936, 1748779236936, 1748779236936, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTZJ52Z4ZHD6ZR8WSGVB4', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, '\xc70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(36, 1748779236942, 1748779236942, 1748779236942, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTZJCF7VCZFSKR9B48D3E', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(37, 1748779236948, 1748779236948, 1748779236948, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTZJG0T0Q462KMMSCZB3X', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, '\xd604007f80ff', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(38, 1748779236952, 1748779236952, 1748779236952, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTZJQ1NNZMY2BN6VESCVX', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(39, 1748779236955, 1748779236955, 1748779236955, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTZJT9CV9MZDGD4FZEVRQ', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(40, 1748779236959, 1748779236959, 1748779236959, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTZJXA6K285H0DCV94WDA', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(41, 1748779236962, 1748779236962, 1748779236962, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTZK111TE2XSQZWFYG0X2', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, '"before\u0000after"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(42, 1748779236966, 1748779236966, 1748779236966, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTZK5CASFSHJ1YV0NE7PF', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, '"half \ud83d a pair"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(43, 1748779236973, 1748779236973, 1748779236973, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTZK8B59CNAZ8PN50AZCM', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(44, 1748779236977, 1748779236977, 1748779236977, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTZKG10PHCY7328YFAV10', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(90, 1748779241764, 1748779241764, 1748779241764, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNV48VA1PFY5E6HTS6BPNP', 'default', 'waiting', 'reindex', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"follow-up"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"debounce","key":"busy","waitMs":0,"maxWaitMs":null,"sender":"ed4fd2cc","followUpOf":"default/01JWNNV3SD3BP08TQW1ARSH50Q"}'),
	(80, 1748779241276, 1748779241430, 2064139241421, 1748779241301791, NULL, NULL, NULL, NULL, 1748779241301, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNV3SD3BP08TQW1ARSH50Q', 'default', 'scheduled', 'reindex', '1748779241301791:default-worker:e0658009941d388bd5b74f04.2', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"started"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', '{"kind":"debounce","key":"busy","waitMs":0,"maxWaitMs":null,"sender":"ed4fd2cc"}'),
	(83, 1748779241293, 1748779241430, 2064139241430, 1748779241301791, NULL, NULL, NULL, NULL, 1748779241301, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNV3TC1SM67F6WGTEAHQ19', 'default', 'scheduled', 'answer', '1748779241301791:default-worker:e0658009941d388bd5b74f04.5', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"plain"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL),
	(86, 1748779241447, 1748779241447, 1748779241447, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNV3WZZ2X3N7GK4X3EW002', 'default', 'waiting', 'segment', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNV3T3B3KZM8JQM8WPECJK"}}', NULL, '"last"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL),
	(88, 1748779241488, 1748779241488, 1748779241488, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNV3X37Y85FYTQRDDHD001', 'default', 'waiting', 'segment', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNV3T9DS8PAYHBWN1KE573"}}', NULL, '"never"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL),
	(85, 1748779241447, 1748779241647, 2064139241646, 1748779241613746, NULL, NULL, NULL, NULL, 1748779241613, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNV3WZZ2X3N7GK4X3EW001', 'default', 'scheduled', 'segment', '1748779241613746:default-worker:352957c248f2e149c3edba1e.0', 'default-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNV3T3B3KZM8JQM8WPECJK"}}', NULL, '"slow"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL),
	(81, 1748779241285, 1748779241587, 2065003241582, 1748779241301791, NULL, NULL, NULL, NULL, 1748779241301, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNV3T3B3KZM8JQM8WPECJK', 'default', 'scheduled', 'video', '1748779241301791:default-worker:e0658009941d388bd5b74f04.3', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '["first","slow","last"]', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/default/01JWNNV3WZZ2X3N7GK4X3EW"]', NULL),
	(82, 1748779241290, 1748779241587, 2065003241587, 1748779241301791, NULL, NULL, NULL, NULL, 1748779241301, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNV3T9DS8PAYHBWN1KE573', 'default', 'scheduled', 'video', '1748779241301791:default-worker:e0658009941d388bd5b74f04.4', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '["slow","never"]', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/default/01JWNNV3X37Y85FYTQRDDHD"]', NULL),
	(87, 1748779241488, 1748779241604, 2064139241604, 1748779241511943, NULL, NULL, NULL, NULL, 1748779241511, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNV3X37Y85FYTQRDDHD000', 'default', 'scheduled', 'segment', '1748779241511943:default-worker:1c9a5eb62a878228de346ad3.1', 'default-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNV3T9DS8PAYHBWN1KE573"}}', NULL, '"slow"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL),
	(89, 1748779241753, 1748779241753, 1748779241753, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNV4874076A9HBZZHMHHHR', 'default', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"unique"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"unique","key":"account"}'),
	(91, 1748779241780, 1748779241788, 1748782841788, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNV498DXZECS4TFNVYE4DK', 'default', 'scheduled', 'reindex', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"final"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"debounce","key":"idle","waitMs":3600000,"maxWaitMs":null,"sender":"ed4fd2cc"}'),
	(92, 1748779241799, 1748779241799, 1748779241799, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNV4A3DZ7JG6YG59DWP6GV', 'default', 'queued', 'booking', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', NULL, '"failed"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL),
	(93, 1748779241811, 1748779241811, 2064139241811, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNV4AHA1SX7YZAACX046YR', 'default', 'scheduled', 'booking', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', NULL, '"cancelled"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL),
	(45, 1748779236981, 1748779236981, 1748779236981, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTZKM85NS7CQ9370WBPBK', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(46, 1748779236986, 1748779236986, 1748779236986, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTZKREWBE58PT5R4W3F94', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(47, 1748779236991, 1748779236991, 1748779236991, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNNTZKXE9KM4XZQS9VQ9PV5', 'acts-left', 'queued', 'act', NULL, NULL, 'queued', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(48, 1748779236995, 1748779236995, 1748779236995, 0, 32472144000000, 60000, 86400000, NULL, NULL, 2, -5, 0, 3, 0, 2, true, false, false, 'acts-left/01JWNNTZM110T89VSY2RTR3QMK', 'acts-left', 'queued', 'act', NULL, NULL, NULL, 'trace-2', NULL, '{"kind":"fixed","attempts":3,"baseMs":2000,"capMs":2000,"jitter":0}', '{"nested":{"list":[1,"two",null]}}', NULL, '{"do":"work"}', NULL, NULL, NULL, 'tenant', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(49, 1748779236999, 1748779236999, 1748779236999, 0, NULL, NULL, NULL, NULL, NULL, 2, 7, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNNTZM5AYR87XFKQEBQFTHP', 'acts-left', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(50, 1748779237002, 1748779237002, 1748782837002, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNNTZM9242K799E7BZC8639', 'later', 'scheduled', 'act', NULL, NULL, 'delayed', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(51, 1748779237008, 1748779237008, 32472144000000, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNNTZMEA9NSYXYEYP7TZK5S', 'later', 'scheduled', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(52, 1748779237011, 1748779237011, 1748779237011, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'paused/01JWNNTZMJ8MT5AKT4S4PWS4Z5', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(57, 1748779237096, 1748779237096, 1748779237096, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNTZQ4BAVYFN5PA8X1Z4NT', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(58, 1748779237105, 1748779237105, 1748779237105, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNTZQB84842HSXEZVF6C2Q', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'c', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(59, 1748779237108, 1748779238107, 1748779237108, 1748779238107951, NULL, NULL, NULL, 1748779268107, 1748779238107, 2, 0, 1, 7, 0, 3, false, false, true, 'lost/01JWNNTZQK3427WSXDE1QHCHXM', 'lost', 'running', 'act', '1748779238107951:dead-worker:5927daf6fda57faddbe76771.0', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(60, 1748779237110, 1748779238107, 1748779237110, 1748779238107951, NULL, NULL, NULL, 1748779268107, 1748779238107, 2, 0, 1, 1, 0, 3, true, false, true, 'lost/01JWNNTZQN388FYYVEXRJQ6JFC', 'lost', 'running', 'act', '1748779238107951:dead-worker:5927daf6fda57faddbe76771.1', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(54, 1748779237067, 1748779238147, 1748779237067, 1748779238147184, NULL, NULL, NULL, 1748779268147, 1748779238147, 2, 0, 1, 7, 0, 3, false, false, true, 'limited/01JWNNTZNZAJF3D1G0Z87TT3B8', 'limited', 'running', 'act', '1748779238147184:dead-worker:5927daf6fda57faddbe76771.3', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'a', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(56, 1748779237090, 1748779238147, 1748779237090, 1748779238147184, NULL, NULL, NULL, 1748779268147, 1748779238147, 2, 0, 1, 7, 0, 3, false, false, true, 'limited/01JWNNTZPVBJST27VKH38NC6KR', 'limited', 'running', 'act', '1748779238147184:dead-worker:5927daf6fda57faddbe76771.4', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(61, 1748779237113, 1748779238107, 1748779237113, 1748779238107951, NULL, NULL, NULL, 1748779268107, 1748779238107, 2, 0, 1, 7, 0, 3, false, true, true, 'lost/01JWNNTZQR4EHTHZEBGTVM2P51', 'lost', 'running', 'act', '1748779238107951:dead-worker:5927daf6fda57faddbe76771.2', 'dead-worker', NULL, NULL, NULL, NULL, '{"is":"to be cancelled"}', NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(63, 1748779239374, 1748779239769, 2064139239769, 1748779239619908, NULL, NULL, NULL, NULL, 1748779239619, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNV1Y08NF9S2S64B2MGWR3', 'default', 'scheduled', 'order', '1748779239619908:first-worker:2434de04dd3bd576a2ed5b64.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"signalled"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["paid"]', NULL),
	(68, 1748779239394, 1748779239394, 1748779239394, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'held/01JWNNV1Z28031WJQ7XZQHJG7E', 'held', 'queued', 'part', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"paused"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL),
	(69, 1748779239429, 1748779239429, 1748779239429, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNV1Z7B5T4Y1AVA9BMNR4Q', 'default', 'waiting', 'join', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNNV1YXDQ9HPHFRR0Z3R6NE","held/01JWNNV1Z28031WJQ7XZQHJG7E"]}}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL),
	(71, 1748779239833, 1748779239833, 1748779239833, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNV2CKD633DN57EGBBG4DA', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL),
	(72, 1748779239837, 1748779239837, 1748779239837, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNV2CWB4AWNQXYJ1CQSSFX', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL, NULL),
	(62, 1748779239355, 1748779239769, 2064139239768, 1748779239619908, NULL, NULL, NULL, NULL, 1748779239619, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNV1XK33VF2VGJAYY4WKGA', 'default', 'scheduled', 'order', '1748779239619908:first-worker:2434de04dd3bd576a2ed5b64.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"waiting"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["paid"]', NULL),
	(73, 1748779239840, 1748779239840, 1748779239840, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNV2CZE4RCZM45TY9W80ZX', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL),
	(74, 1748779239843, 1748779239843, 1748779239843, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNV2D2BDVP46QJ17YTH901', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL, NULL),
	(75, 1748779239849, 1748779239849, 1748779239849, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNV2D57B3EHXM0PW54KJE1', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a3"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL),
	(64, 1748779239384, 1748779239769, 2064139239754, 1748779239619908, NULL, NULL, NULL, NULL, 1748779239619, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNV1YN2F9QZPTS6P020XTN', 'default', 'scheduled', 'order', '1748779239619908:first-worker:2434de04dd3bd576a2ed5b64.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"sleeping"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[]', NULL),
	(77, 1748779241168, 1748779241168, 1748779241168, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'hooks/01JWNNV3M32RR1NNRS92CYBAWD', 'hooks', 'queued', 'undo', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hookOf":{"id":"default/01JWNNV3EC6YW113CRKYXQGJBQ","hook":"onDead"}}}', NULL, '{"id":"default/01JWNNV3EC6YW113CRKYXQGJBQ","type":"booking","input":"enqueued","metadata":null,"failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"throttle","key":"default/01JWNNV3EC6YW113CRKYXQGJBQ","forMs":86400000}'),
	(106, 1748779241944, 1748779242084, 2064139242084, 1748779241991943, NULL, NULL, NULL, NULL, 1748779241991, 4, 0, 0, 7, 0, 3, false, false, true, 'secrets/01JWNNV4EBDBNFGWPG08DY6X70', 'secrets', 'scheduled', 'answer', '1748779241991943:secrets-worker:964aac69fa680c54f731d311.1', 'secrets-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b311a39ac095e309afb0d02986172ff5f26ed631b20534fc40a4ec073627aeb246806557ca45c086fa5a42419', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["go"]', NULL),
	(107, 1748779242125, 1748779242125, 1748779242125, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'secrets/01JWNNV4M76J6GWB4P3SBCYARN', 'secrets', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b31c9bfb1ef78363caa313ffa783f924b3ed6ae9752807bc56edc7a84bb764a889068c6d3e88a34e1cc189df7', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.job_chunk VALUES
	(83, 2, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a32327d0a22706c61696e220a2167614a68644e51434d413d3d'),
	(83, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a32322c2273757370656e6465644166746572223a317d'),
	(106, 2, false, '\xc10201026b317dc5068bc809aa4d36be9b3820e63c8b6d3d08156a7270affc8512d37f9a47a9fc831d43f0f3aea112d95d18fca9e3f1d13453f07fe2b01ced7f0b7dc9dda3b18bac122774051d39fdddf218f31cab9c56e31955e42656'),
	(106, 3, false, '\xc10201026b31faf35a998d8b88c90a8f95f045656a202f753e01abce7dfce2569d207dc2c24a205921ea98e8638d99e99f1aed2de267a7954a7980c6171ccc75f0686ee038a94eddc9152b17ac6960dd6ea102');
INSERT INTO holdfast.job_emitter VALUES
	(83, 1748782841426, 4, 'default/01JWNNV3TC1SM67F6WGTEAHQ19'),
	(106, 1748782842058, 4, 'secrets/01JWNNV4EBDBNFGWPG08DY6X70');
INSERT INTO holdfast.job_log VALUES
	(59, 1748779238107951, 1, '{"at":1748779238164,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(60, 1748779238107951, 1, '{"at":1748779238168,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(61, 1748779238107951, 1, '{"at":1748779238169,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(54, 1748779238147184, 1, '{"at":1748779238169,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(56, 1748779238147184, 1, '{"at":1748779238170,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}');
INSERT INTO holdfast.job_signal VALUES
	(63, 1748779239824, 1, '=note-1', 'note', '\x81a26174d40230'),
	(106, 1748779242112, 1, ':01JWNNV4KT6MXPYM0FR10WWA9V', 'note', '\xc10201026b317a4579d01f8123b048596b269e00313a9d2057d0f14041cc9c9d03f9f804d6adc10a2c457cb467f6a976');
INSERT INTO holdfast.job_step VALUES
	(62, 1748779239668, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":3,"leaseEpoch":1748779239619908}', '{"name":"charge","input":"waiting"}'),
	(63, 1748779239668, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":2,"leaseEpoch":1748779239619908}', '{"name":"charge","input":"signalled"}'),
	(64, 1748779239668, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":2,"leaseEpoch":1748779239619908}', '{"name":"charge","input":"sleeping"}'),
	(62, 1748779239768, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779239619908}', '\x'),
	(63, 1748779239768, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779239619908}', '\x'),
	(64, 1748779239768, 2, '{"name":"cool down","kind":"sleep","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779239619908}', '\x'),
	(83, 1748779241341, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":3,"leaseEpoch":1748779241301791}', '"plain"'),
	(81, 1748779241396, 1, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNV3WZZ2X3N7GK4X3EW","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":3,"startedAt":1748779241375},"leaseEpoch":1748779241301791}', '\x'),
	(82, 1748779241396, 1, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNV3X37Y85FYTQRDDHD","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":2,"startedAt":1748779241379},"leaseEpoch":1748779241301791}', '\x'),
	(80, 1748779241419, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779241301791}', '\x'),
	(83, 1748779241419, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779241301791}', '\x'),
	(81, 1748779241514, 2, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNV3WZZ2X3N7GK4X3EW","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":3,"startedAt":1748779241375},"isEnqueued":true,"leaseEpoch":1748779241301791}', '\x'),
	(82, 1748779241551, 2, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNV3X37Y85FYTQRDDHD","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":2,"startedAt":1748779241379},"isEnqueued":true,"leaseEpoch":1748779241301791}', '\x'),
	(87, 1748779241601, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779241511943}', '\x'),
	(85, 1748779241641, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779241613746}', '\x'),
	(106, 1748779242023, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779241991943}', '\xc10201026b31d201288e3c25b9f55b5320bd0b89d66f65707344449da711088881131b66413b4b682f21168696a06518bb'),
	(106, 1748779242079, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779241991943}', '\x');
INSERT INTO holdfast.key VALUES
	(1, 'acts', 'completed', 'acts/01JWNNTYPK8G0JZ3YFF8M788H1'),
	(2, 'acts', 'dead', 'acts/01JWNNTYYT55CHX2XM4FPEH3PJ'),
	(2, 'acts', 'cancelled', 'acts/01JWNNTYZ46J4J7M79NQHG42CC'),
	(2, 'acts', 'completed', 'acts/01JWNNTYZZ6QXKJ8K2HHQYPP89'),
	(2, 'brief', 'brief', 'brief/01JWNNTZ0739P2RMKARJR84AAW'),
	(2, 'acts-left', 'queued', 'acts-left/01JWNNTZKXE9KM4XZQS9VQ9PV5'),
	(2, 'later', 'delayed', 'later/01JWNNTZM9242K799E7BZC8639');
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
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'large', NULL, '{"override":{"maxInFlight":5,"rate":null,"weight":2},"pause":null}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'limited', NULL, '{"override":{"maxInFlight":null,"rate":{"limit":1,"perMs":2592000000,"burst":1},"weight":null},"pause":null}', ''),
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'paused', NULL, '{"override":null,"pause":{"by":null,"reason":"token expired","since":1748779241870}}', '');
INSERT INTO holdfast.lane VALUES
	(2, 'paused', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779237037, NULL, NULL, NULL, false, NULL, NULL, NULL, false, 0, '', false),
	(2, 'limited', false, 2, 1000, 60000, 50, 120000, 1748779238130, 1, true, '', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, false, 0, '', false),
	(3, 'held', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779239531, 'ops', 'migration', NULL, false, NULL, NULL, NULL, false, 0, '', false),
	(4, 'tenants', false, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', NULL, NULL, NULL, NULL, true, 100, 60000, 100, true, 0, '', false);
INSERT INTO holdfast.link VALUES
	(3, 0, 'held/01JWNNV1Z28031WJQ7XZQHJG7E', 'default/01JWNNV1Z7B5T4Y1AVA9BMNR4Q'),
	(3, 1, 'default/01JWNNV1YXDQ9HPHFRR0Z3R6NE', 'default/01JWNNV1Z7B5T4Y1AVA9BMNR4Q'),
	(3, 1, 'default/01JWNNV1Z0DXW10EMRSB1HW7NQ', 'default/01JWNNV20KD95A5MFKYF3PXDHB'),
	(4, 0, 'default/01JWNNV3R72YRG2WQTEXYR1VCP', '~hook/'),
	(4, 0, 'default/01JWNNV3T3B3KZM8JQM8WPECJK', '~caller/default/01JWNNV3T3B3KZM8JQM8WPECJK:default/01JWNNV3WZZ2X3N7GK4X3EW:3:1:0:0'),
	(4, 0, 'default/01JWNNV3T9DS8PAYHBWN1KE573', '~caller/default/01JWNNV3T9DS8PAYHBWN1KE573:default/01JWNNV3X37Y85FYTQRDDHD:2:1:0:0'),
	(4, 0, 'default/01JWNNV3WZZ2X3N7GK4X3EW001', '~subjob/default/01JWNNV3T3B3KZM8JQM8WPECJK:default/01JWNNV3WZZ2X3N7GK4X3EW:3:1:0:0'),
	(4, 0, 'default/01JWNNV3WZZ2X3N7GK4X3EW002', '~subjob/default/01JWNNV3T3B3KZM8JQM8WPECJK:default/01JWNNV3WZZ2X3N7GK4X3EW:3:1:0:0'),
	(4, 0, 'default/01JWNNV3X37Y85FYTQRDDHD000', '~subjob/default/01JWNNV3T9DS8PAYHBWN1KE573:default/01JWNNV3X37Y85FYTQRDDHD:2:1:0:0'),
	(4, 0, 'default/01JWNNV3X37Y85FYTQRDDHD001', '~subjob/default/01JWNNV3T9DS8PAYHBWN1KE573:default/01JWNNV3X37Y85FYTQRDDHD:2:1:0:0'),
	(4, 1, 'default/01JWNNV3WZZ2X3N7GK4X3EW000', '~subjob/default/01JWNNV3T3B3KZM8JQM8WPECJK:default/01JWNNV3WZZ2X3N7GK4X3EW:3:1:0:0'),
	(4, 0, 'default/01JWNNV4A3DZ7JG6YG59DWP6GV', '~hook/'),
	(4, 0, 'default/01JWNNV4AHA1SX7YZAACX046YR', '~hook/');
INSERT INTO holdfast.migration VALUES
	(1, 'jobs', '8d3fed8ff27e52b6e0606f26cb4b0181ba6da9f15125980abdb4064c394865ea', false, '2025-06-01 12:00:35.565189+00'),
	(2, 'policies', 'a53d3b16aa506f2cb6f6ac800d1c61e9c28edd9557ea21c10d7e4235628c55bd', true, '2025-06-01 12:00:35.58135+00'),
	(3, 'workers', 'd3bd2e815aa3a49345878fc2c64e42f90128c6042e496a1c41dc078dd547ee89', false, '2025-06-01 12:00:35.590597+00'),
	(4, 'job-log', '41720545805566548a51bdf3ad3bbd1a3a2952da78e2536e73d70551c7a179cc', false, '2025-06-01 12:00:35.597022+00'),
	(5, 'archive-by-id', '850891e05a5e0e0f38331449345eb9984389aba9e33afc1caf0a6d91553c866d', false, '2025-06-01 12:00:35.601602+00'),
	(6, 'readable-view', '98ccdb150070193f5e0e55347879a3d4360b3ed77ad21ad943f000cc5d344428', false, '2025-06-01 12:00:35.606106+00'),
	(7, 'types-aside', '9ae15512e02dbe5a485109a7c158db07856086878c81488d2f8a6550f8be12a3', false, '2025-06-01 12:00:35.612814+00'),
	(8, 'left-out', 'e34d1609cf0a2c9c24704c847d0b3aa5592183e7dd9a4a8d1ad471870f3eff91', false, '2025-06-01 12:00:35.614131+00'),
	(9, 'topics', '8b264bdc8f344783cba3544fc259a9b1e7eda744c237cf06aab9e834aa538b0d', false, '2025-06-01 12:00:35.625031+00'),
	(10, 'schedules', 'c3f5cb9f9aced699a125636ef449d151731e6be66736f4ae999f03321c6bc4be', false, '2025-06-01 12:00:35.630685+00'),
	(11, 'links', 'f21522b604da9643d5b8198cafa2e3eb9a503943365d77fa1331e1941886ab9f', false, '2025-06-01 12:00:35.649839+00'),
	(12, 'series', 'cd5e5b57e0f41dd5830313b91e3aa3ce4993a452cedd544156cb981318bb8410', false, '2025-06-01 12:00:35.654147+00'),
	(13, 'pauses', '5e7f655fd6504e7500a0594c8186b2046734b46ebec44c696c0bae6a8099f00f', false, '2025-06-01 12:00:35.655576+00'),
	(14, 'timed', '665768945e18be66c7b1d45073638669877fb6129b4e751a4643a3261490774e', false, '2025-06-01 12:00:35.660273+00'),
	(15, 'streams', 'c36f9fe97408459f3cbb25627a58de4c55fc89acbee9738f9a2e39e23972ae96', false, '2025-06-01 12:00:35.688168+00'),
	(16, 'feed', '35568ccbaf62192f69fe80bd952b5bd3d9cc795499f34f2f0678f97a24fb411f', false, '2025-06-01 12:00:35.689123+00'),
	(17, 'steps', '5b4e580c82085ef7bb81e8f6d5478cb013d8d39d7be0beb290b709a29dd560ef', false, '2025-06-01 12:00:35.698783+00'),
	(18, 'feed-moves', '257a6a6e4b154e77f750735803af776a0855e74d45c9267ecc8a7ea964c167f4', false, '2025-06-01 12:00:35.702442+00'),
	(19, 'event-write', '4fe1b1d03d39442b90480be5c061e901e4d2af6c102c84f53b6d9e3f68121165', false, '2025-06-01 12:00:35.703449+00'),
	(20, 'step-take', '84b391b1c4731179f5d73004854fe36871d4f439e21e94a90056202d51b838c8', false, '2025-06-01 12:00:35.705333+00'),
	(21, 'archived-signals', '9ce48bd5e90afe9f4e74f352dbaf6b9ea362329ca8976affb1b9957e2c14ffff', false, '2025-06-01 12:00:35.706247+00'),
	(22, 'consumers', 'c0fa9bb3ca466b31bc1d8f84f14a2aef700586967a9c3e70aaccdf2faf1dd2f4', false, '2025-06-01 12:00:35.710098+00'),
	(23, 'key-flow', 'aa785cab0c2a383f89ba1d6976d3ac911553006381090856d6237ebb8e6615ab', false, '2025-06-01 12:00:35.746184+00'),
	(24, 'deduplication', 'a6d5e8ce5edf03ce77c66cf438130ec6ffdff7a614ab58fb1042c8c72ad862c9', false, '2025-06-01 12:00:35.775689+00'),
	(25, 'key-types', '99a41ba7f73677a827066fa43ed1453fbe48c550659164bad4899addaa08a5bb', false, '2025-06-01 12:00:35.78933+00'),
	(26, 'live-output', 'bdf7e6bca605a9e2a879f4c0f66bb286b6ebd48ca973ee10ea6ba9d548b4567e', false, '2025-06-01 12:00:35.814338+00'),
	(27, 'enqueue-function', '60a0d16937dbd273580510061953956dcb40e1a85f9da58f227aa1c5ecf4f42f', false, '2025-06-01 12:00:35.830571+00');
INSERT INTO holdfast.namespace OVERRIDING SYSTEM VALUE VALUES
	(1, 'other', '8f611e93-5f87-4d65-aa92-6eb71da18cfd'),
	(2, 'default', '089cc9ea-7b25-4e95-8870-0b9616563550'),
	(3, 'workflows', '6652c708-eab3-4e68-b6a5-4691e3916b57'),
	(4, 'features', '765a18d8-43e1-42c8-8909-fd5687e07464');
INSERT INTO holdfast.parent VALUES
	(NULL, NULL, NULL, NULL, NULL, 3, 0, 0, false, 'held/01JWNNV1Z28031WJQ7XZQHJG7E', NULL, NULL),
	(66, 1748779239725, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNNV1YXDQ9HPHFRR0Z3R6NE', 'default', 'completed'),
	(67, 1748779239681, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNNV1Z0DXW10EMRSB1HW7NQ', 'default', 'dlq'),
	(78, 1748779241333, NULL, NULL, NULL, 4, 1, 0, true, 'default/01JWNNV3R72YRG2WQTEXYR1VCP', 'default', 'dlq'),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNV3T3B3KZM8JQM8WPECJK', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNV3T9DS8PAYHBWN1KE573', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNV3WZZ2X3N7GK4X3EW001', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNV3WZZ2X3N7GK4X3EW002', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNV3X37Y85FYTQRDDHD000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNV3X37Y85FYTQRDDHD001', NULL, NULL),
	(84, 1748779241574, NULL, NULL, NULL, 4, 1, 0, false, 'default/01JWNNV3WZZ2X3N7GK4X3EW000', 'default', 'completed'),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNV4A3DZ7JG6YG59DWP6GV', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNV4AHA1SX7YZAACX046YR', NULL, NULL);
INSERT INTO holdfast.part OVERRIDING SYSTEM VALUE VALUES
	(1, 0, 3, 1, 0, 1),
	(1, 0, 3, 1, 4, 5),
	(1, 0, 3, 1, 5, 6),
	(1, 0, 3, 1, 7, 8),
	(1, 3, 3, 2, 0, 9),
	(1, 1, 3, 1, 3, 4),
	(1, 1, 3, 1, 2, 3),
	(1, 1, 3, 1, 6, 7),
	(1, 1, 3, 1, 1, 2);
INSERT INTO holdfast.schedule VALUES
	(3, 'hourly', 'de51f189ba3007a269c0c114', 1748782839860, '{"form":1,"plan":{"rule":{"everyMs":3600000,"from":1748779239860},"startAt":null,"endAt":null,"overlap":"skip","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"hourly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748782839860,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'nightly', 'e21ae5754f126e72bd09b911', 1748826000000, '{"form":1,"plan":{"rule":{"cron":"0 3 * * *","timeZone":"Europe/Berlin"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"nightly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748826000000,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'paused', 'd1cd22253e03a9d761309aa2', NULL, '{"form":1,"plan":{"rule":{"cron":"@daily","timeZone":"UTC"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"paused\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748822400000,"isPaused":true,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}');
INSERT INTO holdfast.sent VALUES
	(1748779239994, 3, 2, 'f506ca8e0c96ee60ef481e38', '[[0, 1]]');
INSERT INTO holdfast.series VALUES
	(60000, 1748779200000, 2, '', '', '{0,0,1}'),
	(60000, 1748779200000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 2, 'values', 'echo', '{17,0,0,0,0,0,0,1,10,6,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,16}'),
	(600000, 1748779200000, 2, '', '', '{0,0,1}'),
	(600000, 1748779200000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 2, 'values', 'echo', '{17,0,0,0,0,0,0,1,10,6,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,16}'),
	(60000, 1748779200000, 2, 'acts', 'act', '{5,4,2,0,9,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,2,5,2}'),
	(600000, 1748779200000, 2, 'acts', 'act', '{5,4,2,0,9,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,2,5,2}'),
	(60000, 1748779200000, 3, '', '', '{0,0,0,1}'),
	(60000, 1748779200000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 3, 'default', 'part', '{1,0,1,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(600000, 1748779200000, 3, '', '', '{0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'part', '{1,0,1,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(60000, 1748779200000, 4, 'default', 'booking', '{0,0,2,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(60000, 1748779200000, 4, 'default', 'segment', '{1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 4, 'default', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'default', 'booking', '{0,0,2,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(600000, 1748779200000, 4, 'default', 'segment', '{1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'default', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 4, 'secrets', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'secrets', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}');
INSERT INTO holdfast.stream OVERRIDING SYSTEM VALUE VALUES
	(315360000000, 125000, 3, 1, 8, '$jobs', true, NULL),
	(NULL, NULL, 3, 2, 1, 'orders', NULL, NULL);
INSERT INTO holdfast.stream_group VALUES
	(1, 0, 0, 3, 2, 0, 'billing', NULL, NULL),
	(0, 0, 0, 3, 1, 0, 'audit', NULL, NULL),
	(0, 0, 0, 3, 1, 1, 'audit', NULL, NULL),
	(0, 0, 0, 3, 1, 2, 'audit', NULL, NULL),
	(0, 0, 0, 3, 1, 3, 'audit', NULL, NULL),
	(0, 0, 0, 3, 1, 4, 'audit', NULL, NULL),
	(0, 0, 0, 3, 1, 5, 'audit', NULL, NULL),
	(0, 0, 0, 3, 1, 6, 'audit', NULL, NULL),
	(0, 0, 0, 3, 1, 7, 'audit', NULL, NULL);
INSERT INTO holdfast.throttle VALUES
	(2, 'limited', 'IN_FLIGHT_EXCEEDED', 1, 1748779238150, 1748779238150),
	(4, 'hooks', 'ENQUEUE_RATE_EXCEEDED', 1, 1748779241489, 1748779241489);
INSERT INTO holdfast.topic VALUES
	(3, 'ledger', 2, NULL, 0, 0, 1, 0, 0);
INSERT INTO holdfast.worker VALUES
	(2, 'dead-worker', 1748779238066, '{"lanes":["lost","limited"],"moreLanes":0,"types":["act"],"leaseMs":30000,"host":"vm","pid":30959,"nodeVersion":"20.20.2","version":"0.4.0","concurrency":6,"running":0,"isStopping":false,"moreTypes":0,"upMs":1}');
SELECT pg_catalog.setval('holdfast.deduplication_deferred_seq_seq', 1, false);
SELECT pg_catalog.setval('holdfast.event_waiting_seq_seq', 4, true);
SELECT pg_catalog.setval('holdfast.job_seq_seq', 107, true);
SELECT pg_catalog.setval('holdfast.namespace_ns_seq', 4, true);
SELECT pg_catalog.setval('holdfast.part_part_seq', 9, true);
SELECT pg_catalog.setval('holdfast.stream_stream_id_seq', 2, true);
ALTER TABLE ONLY holdfast.attempt
    ADD CONSTRAINT attempt_pkey PRIMARY KEY (job_seq, lease_epoch);
ALTER TABLE ONLY holdfast.child
    ADD CONSTRAINT child_pkey PRIMARY KEY (id, ns);
ALTER TABLE ONLY holdfast.deduplication_deferred
    ADD CONSTRAINT deduplication_deferred_pkey PRIMARY KEY (ns, seq);
ALTER TABLE ONLY holdfast.deduplication
    ADD CONSTRAINT deduplication_pkey PRIMARY KEY (name, ns);
ALTER TABLE ONLY holdfast.event
    ADD CONSTRAINT event_pkey PRIMARY KEY (part, place);
ALTER TABLE ONLY holdfast.event_waiting
    ADD CONSTRAINT event_waiting_pkey PRIMARY KEY (part, seq);
ALTER TABLE ONLY holdfast.gate
    ADD CONSTRAINT gate_pkey PRIMARY KEY (ns, lane);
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
    ADD CONSTRAINT key_hint_pkey PRIMARY KEY (ns, lane, key, seq);
ALTER TABLE ONLY holdfast.key
    ADD CONSTRAINT key_pkey PRIMARY KEY (ns, lane, key);
ALTER TABLE ONLY holdfast.key_state
    ADD CONSTRAINT key_state_pkey PRIMARY KEY (ns, lane, key);
ALTER TABLE ONLY holdfast.lane
    ADD CONSTRAINT lane_pkey PRIMARY KEY (ns, lane);
ALTER TABLE ONLY holdfast.link
    ADD CONSTRAINT link_pkey PRIMARY KEY (parent, child, ns);
ALTER TABLE ONLY holdfast.migration
    ADD CONSTRAINT migration_pkey PRIMARY KEY (version);
ALTER TABLE ONLY holdfast.namespace
    ADD CONSTRAINT namespace_mark_key UNIQUE (mark);
ALTER TABLE ONLY holdfast.namespace
    ADD CONSTRAINT namespace_name_key UNIQUE (name);
ALTER TABLE ONLY holdfast.namespace
    ADD CONSTRAINT namespace_pkey PRIMARY KEY (ns);
ALTER TABLE ONLY holdfast.parent
    ADD CONSTRAINT parent_pkey PRIMARY KEY (id, ns);
ALTER TABLE ONLY holdfast.part
    ADD CONSTRAINT part_pkey PRIMARY KEY (part);
ALTER TABLE ONLY holdfast.part
    ADD CONSTRAINT part_stream_id_partition_key UNIQUE (stream_id, partition);
ALTER TABLE ONLY holdfast.schedule
    ADD CONSTRAINT schedule_pkey PRIMARY KEY (ns, id);
ALTER TABLE ONLY holdfast.sent
    ADD CONSTRAINT sent_pkey PRIMARY KEY (ns, stream_id, nonce);
ALTER TABLE ONLY holdfast.series
    ADD CONSTRAINT series_pkey PRIMARY KEY (ns, every_ms, at, lane, type);
ALTER TABLE ONLY holdfast.stream_group
    ADD CONSTRAINT stream_group_pkey PRIMARY KEY (stream_id, name, partition);
ALTER TABLE ONLY holdfast.stream
    ADD CONSTRAINT stream_pkey PRIMARY KEY (ns, stream);
ALTER TABLE ONLY holdfast.throttle
    ADD CONSTRAINT throttle_pkey PRIMARY KEY (ns, lane, reason);
ALTER TABLE ONLY holdfast.topic
    ADD CONSTRAINT topic_pkey PRIMARY KEY (ns, lane);
ALTER TABLE ONLY holdfast.unknown_type
    ADD CONSTRAINT unknown_type_pkey PRIMARY KEY (ns, lane, type);
ALTER TABLE ONLY holdfast.worker
    ADD CONSTRAINT worker_pkey PRIMARY KEY (ns, id);
CREATE INDEX archive_by_id ON ONLY holdfast.archive USING btree (id);
CREATE INDEX archive_d20240_id_idx ON holdfast.archive_d20240 USING btree (id);
CREATE INDEX archive_lane ON ONLY holdfast.archive USING btree (ns, lane, seq);
CREATE INDEX archive_d20240_ns_lane_seq_idx ON holdfast.archive_d20240 USING btree (ns, lane, seq);
CREATE INDEX archive_output ON ONLY holdfast.archive USING btree (ns, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20240_ns_output_until_idx ON holdfast.archive_d20240 USING btree (ns, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_unsuccessful ON ONLY holdfast.archive USING btree (ns, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20240_ns_state_seq_idx ON holdfast.archive_d20240 USING btree (ns, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20241_id_idx ON holdfast.archive_d20241 USING btree (id);
CREATE INDEX archive_d20241_ns_lane_seq_idx ON holdfast.archive_d20241 USING btree (ns, lane, seq);
CREATE INDEX archive_d20241_ns_output_until_idx ON holdfast.archive_d20241 USING btree (ns, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20241_ns_state_seq_idx ON holdfast.archive_d20241 USING btree (ns, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20242_id_idx ON holdfast.archive_d20242 USING btree (id);
CREATE INDEX archive_d20242_ns_lane_seq_idx ON holdfast.archive_d20242 USING btree (ns, lane, seq);
CREATE INDEX archive_d20242_ns_output_until_idx ON holdfast.archive_d20242 USING btree (ns, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20242_ns_state_seq_idx ON holdfast.archive_d20242 USING btree (ns, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20243_id_idx ON holdfast.archive_d20243 USING btree (id);
CREATE INDEX archive_d20243_ns_lane_seq_idx ON holdfast.archive_d20243 USING btree (ns, lane, seq);
CREATE INDEX archive_d20243_ns_output_until_idx ON holdfast.archive_d20243 USING btree (ns, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20243_ns_state_seq_idx ON holdfast.archive_d20243 USING btree (ns, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20244_id_idx ON holdfast.archive_d20244 USING btree (id);
CREATE INDEX archive_d20244_ns_lane_seq_idx ON holdfast.archive_d20244 USING btree (ns, lane, seq);
CREATE INDEX archive_d20244_ns_output_until_idx ON holdfast.archive_d20244 USING btree (ns, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20244_ns_state_seq_idx ON holdfast.archive_d20244 USING btree (ns, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20245_id_idx ON holdfast.archive_d20245 USING btree (id);
CREATE INDEX archive_d20245_ns_lane_seq_idx ON holdfast.archive_d20245 USING btree (ns, lane, seq);
CREATE INDEX archive_d20245_ns_output_until_idx ON holdfast.archive_d20245 USING btree (ns, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20245_ns_state_seq_idx ON holdfast.archive_d20245 USING btree (ns, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20246_id_idx ON holdfast.archive_d20246 USING btree (id);
CREATE INDEX archive_d20246_ns_lane_seq_idx ON holdfast.archive_d20246 USING btree (ns, lane, seq);
CREATE INDEX archive_d20246_ns_output_until_idx ON holdfast.archive_d20246 USING btree (ns, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20246_ns_state_seq_idx ON holdfast.archive_d20246 USING btree (ns, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20247_id_idx ON holdfast.archive_d20247 USING btree (id);
CREATE INDEX archive_d20247_ns_lane_seq_idx ON holdfast.archive_d20247 USING btree (ns, lane, seq);
CREATE INDEX archive_d20247_ns_output_until_idx ON holdfast.archive_d20247 USING btree (ns, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20247_ns_state_seq_idx ON holdfast.archive_d20247 USING btree (ns, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20248_id_idx ON holdfast.archive_d20248 USING btree (id);
CREATE INDEX archive_d20248_ns_lane_seq_idx ON holdfast.archive_d20248 USING btree (ns, lane, seq);
CREATE INDEX archive_d20248_ns_output_until_idx ON holdfast.archive_d20248 USING btree (ns, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20248_ns_state_seq_idx ON holdfast.archive_d20248 USING btree (ns, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_d20249_id_idx ON holdfast.archive_d20249 USING btree (id);
CREATE INDEX archive_d20249_ns_lane_seq_idx ON holdfast.archive_d20249 USING btree (ns, lane, seq);
CREATE INDEX archive_d20249_ns_output_until_idx ON holdfast.archive_d20249 USING btree (ns, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_d20249_ns_state_seq_idx ON holdfast.archive_d20249 USING btree (ns, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_rest_id_idx ON holdfast.archive_rest USING btree (id);
CREATE INDEX archive_rest_keep ON holdfast.archive_rest USING btree (ns, keep_until) WHERE (keep_until IS NOT NULL);
CREATE INDEX archive_rest_ns_lane_seq_idx ON holdfast.archive_rest USING btree (ns, lane, seq);
CREATE INDEX archive_rest_ns_output_until_idx ON holdfast.archive_rest USING btree (ns, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_rest_ns_state_seq_idx ON holdfast.archive_rest USING btree (ns, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX archive_undated_id_idx ON holdfast.archive_undated USING btree (id);
CREATE INDEX archive_undated_keep ON holdfast.archive_undated USING btree (ns, keep_until) WHERE (keep_until IS NOT NULL);
CREATE INDEX archive_undated_ns_lane_seq_idx ON holdfast.archive_undated USING btree (ns, lane, seq);
CREATE INDEX archive_undated_ns_output_until_idx ON holdfast.archive_undated USING btree (ns, output_until) WHERE (output_until IS NOT NULL);
CREATE INDEX archive_undated_ns_state_seq_idx ON holdfast.archive_undated USING btree (ns, state, seq) WHERE (state <> 'completed'::text);
CREATE INDEX child_ask ON holdfast.child USING btree (ns, ask_at);
CREATE INDEX child_lane ON holdfast.child USING btree (ns, lane);
CREATE INDEX counter_lane ON holdfast.counter USING btree (ns, lane, state) INCLUDE (jobs);
CREATE INDEX deduplication_expiry ON holdfast.deduplication USING btree (ns, expires_at) WHERE (expires_at IS NOT NULL);
CREATE INDEX job_deadline ON holdfast.job USING btree (ns, lane, deadline_at) WHERE ((deadline_at IS NOT NULL) AND (state <> 'running'::text));
CREATE INDEX job_due ON holdfast.job USING btree (ns, lane, run_at) WHERE (state = ANY (ARRAY['scheduled'::text, 'retry_wait'::text]));
CREATE INDEX job_emitter_check ON holdfast.job_emitter USING btree (ns, check_at);
CREATE UNIQUE INDEX job_id ON holdfast.job USING btree (ns, id);
CREATE INDEX job_lease ON holdfast.job USING btree (ns, lease_expires_at) WHERE (state = 'running'::text);
CREATE INDEX job_line ON holdfast.job USING btree (ns, lane, line, ((lease_epoch = 0)), COALESCE(place, seq), seq) WHERE (line IS NOT NULL);
CREATE INDEX job_parked ON holdfast.job USING btree (ns, lane, concurrency_key, priority DESC, run_at, seq) WHERE ((state = 'queued'::text) AND parked);
CREATE INDEX job_ready ON holdfast.job USING btree (ns, lane, priority DESC, run_at, seq) WHERE ((state = 'queued'::text) AND (NOT parked));
CREATE UNIQUE INDEX job_started ON holdfast.job USING btree (ns, lane, line) WHERE ((line IS NOT NULL) AND (lease_epoch > 0));
CREATE INDEX job_timed ON holdfast.job USING btree (ns, state, lane) WHERE (state = ANY (ARRAY['scheduled'::text, 'retry_wait'::text]));
CREATE INDEX key_state_limited ON holdfast.key_state USING btree (ns, lane, limited_until) WHERE (limited_until IS NOT NULL);
CREATE INDEX key_state_next ON holdfast.key_state USING btree (ns, lane, type, rank_priority, rank_at, rank_seq) WHERE ((rank_seq IS NOT NULL) AND (wake_at IS NULL));
CREATE INDEX key_state_wake ON holdfast.key_state USING btree (ns, lane, wake_at) WHERE (wake_at IS NOT NULL);
CREATE INDEX parent_leaving ON holdfast.parent USING btree (ns, look_at) WHERE (look_at IS NOT NULL);
CREATE INDEX parent_record ON holdfast.parent USING btree (ns, lane, state, seq) WHERE (seq IS NOT NULL);
CREATE INDEX parent_telling ON holdfast.parent USING btree (ns, id) WHERE telling;
CREATE INDEX schedule_look ON holdfast.schedule USING btree (ns, look_at) WHERE (look_at IS NOT NULL);
CREATE INDEX sent_at ON holdfast.sent USING btree (ns, at);
ALTER INDEX holdfast.archive_by_id ATTACH PARTITION holdfast.archive_d20240_id_idx;
ALTER INDEX holdfast.archive_lane ATTACH PARTITION holdfast.archive_d20240_ns_lane_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20240_ns_output_until_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20240_ns_state_seq_idx;
ALTER INDEX holdfast.archive_by_id ATTACH PARTITION holdfast.archive_d20241_id_idx;
ALTER INDEX holdfast.archive_lane ATTACH PARTITION holdfast.archive_d20241_ns_lane_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20241_ns_output_until_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20241_ns_state_seq_idx;
ALTER INDEX holdfast.archive_by_id ATTACH PARTITION holdfast.archive_d20242_id_idx;
ALTER INDEX holdfast.archive_lane ATTACH PARTITION holdfast.archive_d20242_ns_lane_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20242_ns_output_until_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20242_ns_state_seq_idx;
ALTER INDEX holdfast.archive_by_id ATTACH PARTITION holdfast.archive_d20243_id_idx;
ALTER INDEX holdfast.archive_lane ATTACH PARTITION holdfast.archive_d20243_ns_lane_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20243_ns_output_until_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20243_ns_state_seq_idx;
ALTER INDEX holdfast.archive_by_id ATTACH PARTITION holdfast.archive_d20244_id_idx;
ALTER INDEX holdfast.archive_lane ATTACH PARTITION holdfast.archive_d20244_ns_lane_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20244_ns_output_until_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20244_ns_state_seq_idx;
ALTER INDEX holdfast.archive_by_id ATTACH PARTITION holdfast.archive_d20245_id_idx;
ALTER INDEX holdfast.archive_lane ATTACH PARTITION holdfast.archive_d20245_ns_lane_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20245_ns_output_until_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20245_ns_state_seq_idx;
ALTER INDEX holdfast.archive_by_id ATTACH PARTITION holdfast.archive_d20246_id_idx;
ALTER INDEX holdfast.archive_lane ATTACH PARTITION holdfast.archive_d20246_ns_lane_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20246_ns_output_until_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20246_ns_state_seq_idx;
ALTER INDEX holdfast.archive_by_id ATTACH PARTITION holdfast.archive_d20247_id_idx;
ALTER INDEX holdfast.archive_lane ATTACH PARTITION holdfast.archive_d20247_ns_lane_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20247_ns_output_until_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20247_ns_state_seq_idx;
ALTER INDEX holdfast.archive_by_id ATTACH PARTITION holdfast.archive_d20248_id_idx;
ALTER INDEX holdfast.archive_lane ATTACH PARTITION holdfast.archive_d20248_ns_lane_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20248_ns_output_until_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20248_ns_state_seq_idx;
ALTER INDEX holdfast.archive_by_id ATTACH PARTITION holdfast.archive_d20249_id_idx;
ALTER INDEX holdfast.archive_lane ATTACH PARTITION holdfast.archive_d20249_ns_lane_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_d20249_ns_output_until_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_d20249_ns_state_seq_idx;
ALTER INDEX holdfast.archive_by_id ATTACH PARTITION holdfast.archive_rest_id_idx;
ALTER INDEX holdfast.archive_lane ATTACH PARTITION holdfast.archive_rest_ns_lane_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_rest_ns_output_until_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_rest_ns_state_seq_idx;
ALTER INDEX holdfast.archive_by_id ATTACH PARTITION holdfast.archive_undated_id_idx;
ALTER INDEX holdfast.archive_lane ATTACH PARTITION holdfast.archive_undated_ns_lane_seq_idx;
ALTER INDEX holdfast.archive_output ATTACH PARTITION holdfast.archive_undated_ns_output_until_idx;
ALTER INDEX holdfast.archive_unsuccessful ATTACH PARTITION holdfast.archive_undated_ns_state_seq_idx;
CREATE TRIGGER feed_watch AFTER UPDATE OF is_fed, has_moves ON holdfast.stream FOR EACH ROW WHEN ((((new.is_fed AND new.has_moves) IS TRUE) <> ((old.is_fed AND old.has_moves) IS TRUE))) EXECUTE FUNCTION holdfast.feed_watch();
REVOKE ALL ON FUNCTION holdfast.enqueue(type text, input jsonb, queue text, priority integer, delay interval, run_at timestamp with time zone, deadline timestamp with time zone, timeout interval, max_attempts integer, idempotency_key text, concurrency_key text, metadata jsonb, trace_id text, namespace text, notify boolean) FROM PUBLIC;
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
