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
  WHERE ns = OLD.ns AND epoch > OLD.lease_epoch AND max_seq >= OLD.seq AND OLD.seq = ANY (seqs);
  IF NOT FOUND THEN
    IF TG_OP = 'DELETE' THEN RETURN OLD; END IF;
    RETURN NEW;
  END IF;
  -- A statement that claims, parks or finishes the job skips it, as if another worker had just claimed it. The update
  -- calls this trigger again, which writes the lease.
  IF TG_OP = 'DELETE' OR NEW.state = 'running' OR NEW.parked THEN
    UPDATE "holdfast".job SET state = state WHERE seq = OLD.seq;
    RETURN NULL;
  END IF;
  -- These columns may also change while a job is running. The lease replaces `token`.
  merged.cancel_requested := NEW.cancel_requested;
  merged.linked := NEW.linked;
  merged.recorded := NEW.recorded;
  merged.signals := NEW.signals;
  merged.left_out := NEW.left_out;
  merged.token := NEW.token;
  IF NOT merged *= NEW THEN
    RAISE serialization_failure USING MESSAGE = format('could not change job %s because it is running', OLD.id);
  END IF;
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
  RETURN NOT EXISTS (SELECT FROM "holdfast".lane WHERE ns = in_ns AND lane = ANY (in_queues) AND limited);
END
$$;
CREATE FUNCTION holdfast.batch_lease_limit() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
BEGIN
  PERFORM pg_advisory_xact_lock('"holdfast".batch_lease'::regclass::oid::integer, NEW.ns);
  PERFORM "holdfast".batch_lease_spill(NEW.ns, lease.token, NULL)
  FROM (SELECT token FROM "holdfast".batch_leases(NEW.ns) WHERE NEW.lane = ANY (queues) ORDER BY epoch, token) AS lease;
  RETURN NULL;
END
$$;
CREATE FUNCTION holdfast.batch_lease_may_list(in_ns integer, in_queue text, in_seq bigint) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    AS $$
BEGIN
  PERFORM FROM "holdfast".batch_lease
  WHERE ns OPERATOR(pg_catalog.=) in_ns
    AND max_seq OPERATOR(pg_catalog.>=) in_seq
    AND in_queue OPERATOR(pg_catalog.=) ANY (queues)
  ORDER BY ns, token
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
  SELECT * INTO lease FROM "holdfast".batch_lease WHERE ns = in_ns AND token = in_token FOR UPDATE;
  IF NOT FOUND THEN RETURN; END IF;
  remaining := ARRAY(
    SELECT CASE WHEN ordinals IS NULL OR member.i - 1 = ANY (ordinals) THEN 0 ELSE member.seq END
    FROM unnest(lease.seqs) WITH ORDINALITY AS member (seq, i)
  );
  IF remaining = lease.seqs THEN RETURN; END IF;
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
  WHERE member.seq <> member.remaining_seq AND job.seq = ANY (ARRAY[member.seq]) AND job.lease_epoch < lease.epoch;
  PERFORM set_config('holdfast_batch.checked', previous_setting, true);
  IF 0 = ALL (remaining) THEN
    DELETE FROM "holdfast".batch_lease WHERE ns = in_ns AND token = in_token;
  ELSE
    UPDATE "holdfast".batch_lease SET seqs = remaining WHERE ns = in_ns AND token = in_token;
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
    ns integer NOT NULL,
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
  RETURN QUERY SELECT * FROM "holdfast".batch_lease WHERE ns = in_ns;
  IF FOUND THEN RETURN; END IF;
  PERFORM FROM pg_catalog.pg_class
  WHERE oid = '"holdfast".batch_lease'::regclass AND relfilenode <> pg_relation_filenode(oid);
  IF FOUND THEN RETURN QUERY SELECT * FROM "holdfast".batch_leases_after_rewrite(in_ns); END IF;
END
$$;
CREATE FUNCTION holdfast.batch_leases_after_rewrite(in_ns integer) RETURNS SETOF holdfast.batch_lease
    LANGUAGE plpgsql
    AS $$
BEGIN
  RETURN QUERY SELECT * FROM "holdfast".batch_lease WHERE ns = in_ns;
END
$$;
CREATE FUNCTION holdfast.batch_leases_now(in_ns integer, in_queues text[], known text[], after bigint) RETURNS SETOF holdfast.batch_lease
    LANGUAGE plpgsql ROWS 10
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    AS $$
BEGIN
  RETURN QUERY SELECT * FROM "holdfast".batch_lease WHERE ns = in_ns AND queues && in_queues AND token <> ALL (known);
END
$$;
CREATE FUNCTION holdfast.claim_lock_wait(key bigint, wait_ms bigint) RETURNS boolean
    LANGUAGE plpgsql
    SET lock_timeout TO '0'
    AS $$
BEGIN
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
CREATE FUNCTION holdfast.job_insert(in_mark uuid, in_id text, in_queue text, in_key text, in_type text, in_priority integer, in_run_at bigint, in_delay_ms bigint, in_deadline_at bigint, in_timeout_ms bigint, in_max_attempts integer, in_max_attempts_fixed integer, in_max_crashes integer, in_retry text, in_metadata text, in_trace_id text, in_replay_of text, in_keep_result_ms bigint, in_payload text, in_concurrency_key text, in_deduplication text, in_is_parent integer) RETURNS SETOF bigint
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
DECLARE
  now_ms bigint := floor(extract(epoch FROM clock_timestamp()) * 1000);
  run_at_ms bigint := coalesce(in_run_at, now_ms + in_delay_ms);
  target record;
  is_parked boolean;
  stored_key text;
  job_seq bigint;
BEGIN
  SELECT namespace.ns, gate.topic, gate.fair INTO target
  FROM "holdfast".namespace AS namespace
  LEFT JOIN "holdfast".gate AS gate ON gate.ns = namespace.ns AND gate.lane = in_queue
  WHERE namespace.mark = in_mark;
  IF target.topic THEN RETURN; END IF;
  IF in_key IS NOT NULL THEN
    INSERT INTO "holdfast".key (ns, lane, key, id)
    SELECT target.ns, in_queue, in_key, in_id
    WHERE NOT EXISTS (SELECT FROM "holdfast".job AS job WHERE job.ns = target.ns AND job.id = in_id AND job.state <> '')
    ON CONFLICT DO NOTHING;
    IF NOT FOUND THEN RETURN; END IF;
  END IF;
  -- A fair queue parks ready jobs by key. Character 1 is the label for jobs without a key.
  is_parked := target.fair IS TRUE AND run_at_ms <= now_ms;
  stored_key := coalesce(in_concurrency_key, CASE WHEN is_parked THEN chr(1) END);
  INSERT INTO "holdfast".job (
    ns, id, lane, idempotency_key, state, type, priority, created_at, updated_at, run_at, deadline_at, timeout_ms,
    max_attempts, max_attempts_fixed, max_crashes, retry, metadata, trace_id, replay_of, keep_result_ms, payload,
    payload_bytes, deduplication, linked, concurrency_key, parked
  ) VALUES (
    target.ns, in_id, in_queue, in_key, CASE WHEN run_at_ms > now_ms THEN 'scheduled' ELSE 'queued' END, in_type,
    in_priority, now_ms, now_ms, run_at_ms, in_deadline_at, in_timeout_ms, in_max_attempts, in_max_attempts_fixed <> 0,
    in_max_crashes, in_retry::json, in_metadata::json, in_trace_id, in_replay_of, in_keep_result_ms,
    -- A value that starts with `\x` is hex-encoded bytes. Any other value is JSON.
    CASE WHEN left(in_payload, 2) <> E'\\x' THEN in_payload END::json,
    CASE WHEN left(in_payload, 2) = E'\\x' THEN decode(substr(in_payload, 3), 'hex') END,
    in_deduplication, CASE WHEN in_deduplication IS NOT NULL OR in_is_parent = 1 THEN true END, stored_key, is_parked
  )
  ON CONFLICT (ns, id) DO NOTHING
  RETURNING seq INTO job_seq;
  IF NOT FOUND THEN RETURN; END IF;
  IF is_parked THEN PERFORM "holdfast".key_hint_add(target.ns, in_queue, stored_key, job_seq); END IF;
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
CREATE FUNCTION holdfast.shared_queue_pick(in_ns integer, in_queue text, in_types text[], in_limit bigint, in_bytes bigint, OUT seqs bigint[], OUT has_more boolean, OUT has_parked boolean, OUT is_refused boolean) RETURNS record
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
DECLARE
  parked_max CONSTANT integer := 1000;
  is_shared boolean;
  last_label text COLLATE "C";
  candidate record;
  picked_bytes bigint := 0;
  skipped bigint[] := '{}';
BEGIN
  seqs := '{}';
  has_more := false;
  has_parked := false;
  is_refused := true;
  IF in_types IS NULL THEN RETURN; END IF;
  LOOP
    SELECT limited AND NOT (paused OR by_key) AND num_nonnulls(max_in_flight, rate_limit, max_per_key) = 0 INTO is_shared
    FROM "holdfast".lane
    WHERE ns = in_ns AND lane = in_queue
    FOR NO KEY UPDATE;
    EXIT WHEN FOUND;
    INSERT INTO "holdfast".lane (ns, lane, paused, limited) VALUES (in_ns, in_queue, false, true) ON CONFLICT DO NOTHING;
  END LOOP;
  IF NOT is_shared THEN RETURN; END IF;
  -- Labels start with character 1 and sort before all keys. Jobs stay parked under a key after its limit was removed.
  SELECT concurrency_key INTO last_label
  FROM "holdfast".job
  WHERE ns = in_ns AND lane = in_queue AND state = 'queued' AND parked AND concurrency_key > ''
  ORDER BY concurrency_key DESC
  LIMIT 1;
  IF last_label >= chr(2) THEN RETURN; END IF;
  is_refused := false;
  -- Both branches are in claim order, so the ready index is read only as far as the loop goes. `job_try_lock` skips a
  -- debounced job that an open transaction is replacing.
  FOR candidate IN
    (
      SELECT
        seq, priority, run_at, type = ANY (in_types) AS is_handled,
        coalesce(pg_column_size(payload), pg_column_size(payload_bytes)) AS bytes
      FROM "holdfast".job
      WHERE ns = in_ns AND lane = in_queue AND state = 'queued' AND NOT parked
        AND (deduplication IS NULL OR "holdfast".job_try_lock(seq, xmin))
      ORDER BY priority DESC, run_at, seq
      LIMIT in_limit + parked_max + 1
    )
    UNION ALL
    (
      SELECT deferred.*
      FROM unnest(in_types) AS handled (type)
      CROSS JOIN LATERAL (
        SELECT seq, priority, run_at, true, coalesce(pg_column_size(payload), pg_column_size(payload_bytes))
        FROM "holdfast".job
        WHERE ns = in_ns AND lane = in_queue AND state = 'queued' AND parked AND concurrency_key = chr(1) || handled.type
          AND (deduplication IS NULL OR "holdfast".job_try_lock(seq, xmin))
        ORDER BY priority DESC, run_at, seq
        LIMIT in_limit + 1
      ) AS deferred
      ORDER BY priority DESC, run_at, seq
      LIMIT in_limit + 1
    )
    ORDER BY priority DESC, run_at, seq
  LOOP
    has_more := cardinality(seqs) >= in_limit OR cardinality(skipped) >= parked_max OR (picked_bytes >= in_bytes) IS TRUE;
    EXIT WHEN has_more;
    IF candidate.is_handled THEN
      seqs := seqs || candidate.seq;
      picked_bytes := picked_bytes + coalesce(candidate.bytes, 0);
    ELSE
      skipped := skipped || candidate.seq;
    END IF;
  END LOOP;
  has_parked := cardinality(skipped) > 0;
  IF has_parked THEN
    -- The label replaces the concurrency key, which moves to `own_key`. The conditions force a lookup by `seq`.
    UPDATE "holdfast".job AS job
    SET
      parked = true,
      concurrency_key = chr(1) || job.type,
      own_key = CASE WHEN job.concurrency_key < chr(2) THEN job.own_key ELSE job.concurrency_key END
    FROM unnest(skipped) AS input (seq)
    WHERE job.seq = ANY (ARRAY[input.seq]) AND job.state || '' = 'queued';
  ELSIF last_label IS NULL THEN
    -- No job is parked, so the queue is an ordinary queue again.
    DELETE FROM "holdfast".lane WHERE ns = in_ns AND lane = in_queue;
    DELETE FROM "holdfast".throttle
    WHERE ns = in_ns AND lane = in_queue
      AND NOT EXISTS (SELECT FROM "holdfast".gate WHERE ns = in_ns AND lane = in_queue AND rate_limit > 0);
  END IF;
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
            NULL::json AS output,
            '(?<!\\)(?:\\\\)*\\u(?:0000|d[89a-f])'::text AS unreadable
           FROM ((holdfast.job
             JOIN holdfast.namespace ON ((namespace.ns = job.ns)))
             LEFT JOIN ( SELECT unnest(batch_lease.seqs) AS seq,
                    batch_lease.epoch,
                    batch_lease.started_at,
                    batch_lease.expires_at,
                    batch_lease.worker_id
                   FROM holdfast.batch_lease) lease ON (((lease.seq = job.seq) AND (lease.epoch > job.lease_epoch))))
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
	(28, 1748779225236, 1748779226550, 1748779225236, 1748779226427846, 1748779226550, NULL, NULL, NULL, 1748779226427, 1749038426550, NULL, 0.11732900000060908, 20243, 2, 0, 1, 7, 0, 3, false, false, 'brief/01JWNNTM4K7GRMY8GXZXG4X2RS', 'brief', 'completed', 'act', '1748779226427846:first-worker:17afecf45db893ce3f0353c6.0', 'first-worker', 'brief', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.archive_undated VALUES
	(24, 1748779225108, 1748779225160, 1748779225108, 0, 1748779225160, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNNTM0KA37W24G4J9W2AS37', 'acts', 'cancelled', 'act', NULL, NULL, 'cancelled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(23, 1748779225106, 1748779225695, 1748779225106, 0, 1748779225695, 1748779225104, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNNTM0H653QZS7TXK29RQ23', 'acts', 'dlq', 'act', NULL, NULL, NULL, NULL, NULL, 'DEADLINE_EXCEEDED', NULL, NULL, '{"code":"DEADLINE_EXCEEDED","message":"the deadline passed while the job was waiting to start or resume"}', NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1748779224101, 1748779226267, 1748779224101, 1748779225713510, 1748779226267, NULL, NULL, NULL, 1748779225713, NULL, NULL, 152.2439519999989, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTK0WBB9R07QAZW6QMTTY', 'values', 'completed', 'echo', '1748779225713510:first-worker:9c57c611165d5f225e45ee94.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, '[{"lease_epoch" : 1748779225713510, "number" : 1, "line" : "{\"at\":1748779226020,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"text\":\"é 漢字 👩‍🚀\",\"list\":[1,2.5,true,false,null],\"empty\":{},\"none\":[]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 1748779224243, 1748779226267, 1748779224243, 1748779225713510, 1748779226267, NULL, NULL, NULL, 1748779225713, NULL, NULL, 31.926566999998613, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTK1774P7EXTKCEZPR5YJ', 'values', 'completed', 'echo', '1748779225713510:first-worker:9c57c611165d5f225e45ee94.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, NULL, '"plain text"', NULL, '"plain text"', NULL, '"plain text"', NULL, NULL, '[{"lease_epoch" : 1748779225713510, "number" : 1, "line" : "{\"at\":1748779226025,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"plain text\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 1748779224326, 1748779226267, 1748779224326, 1748779225713510, 1748779226267, NULL, NULL, NULL, 1748779225713, NULL, NULL, 31.11076899999898, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTK854SMMC3XV02M61FQE', 'values', 'completed', 'echo', '1748779225713510:first-worker:9c57c611165d5f225e45ee94.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, NULL, '""', NULL, '""', NULL, '""', NULL, NULL, '[{"lease_epoch" : 1748779225713510, "number" : 1, "line" : "{\"at\":1748779226025,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 1748779224469, 1748779226267, 1748779224469, 1748779225713510, 1748779226267, NULL, NULL, NULL, 1748779225713, NULL, NULL, 30.505246000000625, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKCK04CC5AH4KFYW9247', 'values', 'completed', 'echo', '1748779225713510:first-worker:9c57c611165d5f225e45ee94.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, NULL, 'null', NULL, 'null', NULL, 'null', NULL, NULL, '[{"lease_epoch" : 1748779225713510, "number" : 1, "line" : "{\"at\":1748779226025,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":null}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(6, 1748779224608, 1748779226267, 1748779224608, 1748779225713510, 1748779226267, NULL, NULL, NULL, 1748779225713, NULL, NULL, 30.31769499999973, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKGYAZ8GZRQ3MENWJGKJ', 'values', 'completed', 'echo', '1748779225713510:first-worker:9c57c611165d5f225e45ee94.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, NULL, '\x', NULL, '\x', NULL, '\x', NULL, '[{"lease_epoch" : 1748779225713510, "number" : 1, "line" : "{\"at\":1748779226026,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(7, 1748779224627, 1748779226267, 1748779224627, 1748779225713510, 1748779226267, NULL, NULL, NULL, 1748779225713, NULL, NULL, 30.298719000000347, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKH21B2MDYE02X6A68VG', 'values', 'completed', 'echo', '1748779225713510:first-worker:9c57c611165d5f225e45ee94.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '[{"lease_epoch" : 1748779225713510, "number" : 1, "line" : "{\"at\":1748779226026,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"2024-02-29T12:34:56.789Z\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(25, 1748779225215, 1748779226418, 1748779225215, 1748779226159576, 1748779226418, NULL, NULL, NULL, 1748779226159, NULL, NULL, 0.2383059999992838, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTM3W0PABKPG78RZSF5MX', 'acts', 'completed', 'act', '1748779226159576:first-worker:5ace57048d93759e0836484c.4', 'first-worker', 'completed', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(26, 1748779225220, 1748779226418, 1748779225220, 1748779226159576, 1748779226418, NULL, NULL, 3600000, 1748779226159, NULL, 1748782826418, 0.08525000000008731, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTM420N642BE2F64YZMGB', 'acts', 'completed', 'act', '1748779226159576:first-worker:5ace57048d93759e0836484c.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(8, 1748779224631, 1748779226554, 1748779224631, 1748779226427846, 1748779226554, NULL, NULL, NULL, 1748779226427, NULL, NULL, 119.62813299999834, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKHP4NHPC1DPTB43WQTJ', 'values', 'completed', 'echo', '1748779226427846:first-worker:17afecf45db893ce3f0353c6.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '[{"lease_epoch" : 1748779226427846, "number" : 1, "line" : "{\"at\":1748779226438,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[\"1208925819614629174706176\",\"-1\",\"0\"]}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9, 1748779224653, 1748779226554, 1748779224653, 1748779226427846, 1748779226554, NULL, NULL, NULL, 1748779226427, NULL, NULL, 111.87191799999891, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKJ2ACPEPD0VQTYKPDWW', 'values', 'completed', 'echo', '1748779226427846:first-worker:17afecf45db893ce3f0353c6.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '[{"lease_epoch" : 1748779226427846, "number" : 1, "line" : "{\"at\":1748779226438,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[4 bytes]\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(10, 1748779224681, 1748779226554, 1748779224681, 1748779226427846, 1748779226554, NULL, NULL, NULL, 1748779226427, NULL, NULL, 111.62708899999961, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKK775PTB57QCN181K29', 'values', 'completed', 'echo', '1748779226427846:first-worker:17afecf45db893ce3f0353c6.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '[{"lease_epoch" : 1748779226427846, "number" : 1, "line" : "{\"at\":1748779226439,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[13 bytes]\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(11, 1748779224701, 1748779226554, 1748779224701, 1748779226427846, 1748779226554, NULL, NULL, NULL, 1748779226427, NULL, NULL, 111.06777200000033, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKKE2VNEKE9TCT9Z66WP', 'values', 'completed', 'echo', '1748779226427846:first-worker:17afecf45db893ce3f0353c6.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '[{"lease_epoch" : 1748779226427846, "number" : 1, "line" : "{\"at\":1748779226439,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[0,\"NaN\",\"Infinity\",\"-Infinity\"]}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(12, 1748779224710, 1748779226554, 1748779224710, 1748779226427846, 1748779226554, NULL, NULL, NULL, 1748779226427, NULL, NULL, 110.68149900000026, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKM1CPRE0Z8QR2YSJJSB', 'values', 'completed', 'echo', '1748779226427846:first-worker:17afecf45db893ce3f0353c6.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '[{"lease_epoch" : 1748779226427846, "number" : 1, "line" : "{\"at\":1748779226440,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"in\":[null,null]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(29, 1748779227020, 1748779227205, 1748779227020, 1748779227076554, 1748779227205, NULL, NULL, NULL, 1748779227076, NULL, NULL, 0.1050360000008368, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTNW583E2C72ARY1HGQKQ', 'acts', 'completed', 'act', '1748779227076554:first-worker:237fb2ce61baba8107a6f628.0', 'first-worker', NULL, NULL, 'acts/01JWNNTM0D1H4GEKRM08CXV5HS', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"replayed"}', NULL, NULL, NULL, '{"did":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(20, 1748779225100, 1748779226602, 1748779226403, 1748779226571072, 1748779226602, NULL, NULL, NULL, 1748779226571, NULL, NULL, NULL, -1, 2, 0, 2, 2, 0, 3, true, false, 'acts/01JWNNTM0CB9SPZP684690KMRZ', 'acts', 'dlq', 'act', '1748779226571072:first-worker:a03bc87630ec29af6672cee2.2', 'first-worker', NULL, NULL, NULL, 'MAX_ATTEMPTS_EXCEEDED', '{"kind":"immediate","attempts":2,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}', '[{"job_seq":20,"lease_epoch":1748779226159576,"started_at":1748779226159,"finished_at":1748779226403,"duration_ms":12.108535000001211,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}, 
 {"job_seq":20,"lease_epoch":1748779226571072,"started_at":1748779226571,"finished_at":1748779226602,"duration_ms":0.06717599999865342,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}]', '{"do":"fail"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(27, 1748779225234, 1748779226616, 1748779225234, 1748779226571072, 1748779226616, NULL, NULL, 0, 1748779226571, NULL, NULL, 0.15314700000089942, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTM4HF07TXDJYBPH37JN6', 'acts', 'completed', 'act', '1748779226571072:first-worker:a03bc87630ec29af6672cee2.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(13, 1748779224724, 1748779226613, 1748779224724, 1748779226550276, 1748779226613, NULL, NULL, NULL, 1748779226550, NULL, NULL, 39.71050500000092, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKMK26JNCM39WBQ81FPF', 'values', 'completed', 'echo', '1748779226550276:first-worker:bac3b00a9ce5ffc428f8652b.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, NULL, '[{"lease_epoch" : 1748779226550276, "number" : 1, "line" : "{\"at\":1748779226558,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"before\\u0000after\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(14, 1748779224816, 1748779226613, 1748779224816, 1748779226571072, 1748779226613, NULL, NULL, NULL, 1748779226571, NULL, NULL, 9.139805999999226, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKQE4E31ADPTRZEPRN0C', 'values', 'completed', 'echo', '1748779226571072:first-worker:a03bc87630ec29af6672cee2.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, NULL, '[{"lease_epoch" : 1748779226571072, "number" : 1, "line" : "{\"at\":1748779226595,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"half � a pair\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(15, 1748779224861, 1748779226613, 1748779224861, 1748779226571072, 1748779226613, NULL, NULL, NULL, 1748779226571, NULL, NULL, 9.299154999998791, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKQVBF11CGR54JFMZX16', 'values', 'completed', 'echo', '1748779226571072:first-worker:a03bc87630ec29af6672cee2.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '[{"lease_epoch" : 1748779226571072, "number" : 1, "line" : "{\"at\":1748779226596,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"nul\":\"before\\u0000after\",\"surrogate\":\"half � a pair\",\"emoji\":\"👩‍🚀\"}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(16, 1748779224883, 1748779226916, 1748779224883, 1748779226748177, 1748779226916, NULL, NULL, NULL, 1748779226748, NULL, NULL, 36.09429199999977, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKSH8AHTC8QZE70H26J4', 'values', 'completed', 'echo', '1748779226748177:first-worker:89078e1d0a6f078b2775eb2f.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '[{"lease_epoch" : 1748779226748177, "number" : 1, "line" : "{\"at\":1748779226752,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"integers\":[127,128,-128,-129,255,256,-256,-257,32767,32768,-32768,-32769,65535,65536,-65536,-65537,2147483647,2147483648,-2147483648,-2147483649,4294967295,4294967296,-4294967296,-4294967297,4503599627370495,4503599627370496,-4503599627370496,-4503599627370497],\"fractions\":[0.5,0.1,1e-300,-1.5],\"flags\":[true,false,null]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(17, 1748779224893, 1748779226916, 1748779224893, 1748779226748177, 1748779226916, NULL, NULL, NULL, 1748779226748, NULL, NULL, 35.01649400000133, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKSSBJW445A9NBY58BAB', 'values', 'completed', 'echo', '1748779226748177:first-worker:89078e1d0a6f078b2775eb2f.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '[{"lease_epoch" : 1748779226748177, "number" : 1, "line" : "{\"at\":1748779226753,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"texts\":[\"\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"],\"bytes\":[\"[0 bytes]\",\"[1 bytes]\",\"[2 bytes]\",\"[4 bytes]\",\"[8 bytes]\",\"[16 bytes]\",\"[17 bytes]\",\"[255 bytes]\",\"[256 bytes]\"],\"list\":[0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16],\"keys\":{\"key 0\":0,\"key 1\":1,\"key 2\":2,\"key 3\":3,\"key 4\":4,\"key 5\":5,\"key 6\":6,\"key 7\":7,\"key 8\":8,\"key 9\":9,\"key 10\":10,\"key 11\":11,\"key 12\":12,\"key 13\":13,\"key 14\":14,\"key 15\":15,\"key 16\":16}}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(18, 1748779224904, 1748779226916, 1748779224904, 1748779226748177, 1748779226916, NULL, NULL, NULL, 1748779226748, NULL, NULL, 34.04444400000102, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKSZD51MC77G9YFCDVNV', 'values', 'completed', 'echo', '1748779226748177:first-worker:89078e1d0a6f078b2775eb2f.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '[{"lease_epoch" : 1748779226748177, "number" : 1, "line" : "{\"at\":1748779226754,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"inner\":[{\"inner\":\"[array]\"}]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(19, 1748779224932, 1748779226916, 1748779226600, 1748779226759962, 1748779226916, NULL, NULL, NULL, 1748779226759, NULL, NULL, 0.10870299999987765, -1, 2, 0, 3, 5, 0, 3, true, false, 'acts/01JWNNTKV3A9AHRBV1NWHVB7WF', 'acts', 'completed', 'act', '1748779226759962:first-worker:0852f86f34d107d1c937f82d.0', 'first-worker', NULL, 'trace-1', NULL, NULL, '{"kind":"immediate","attempts":5,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}', '[{"job_seq":19,"lease_epoch":1748779226159576,"started_at":1748779226159,"finished_at":1748779226403,"duration_ms":51.36117199999899,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 1","name":"Error","stack":"Error: failure 1","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}, 
 {"job_seq":19,"lease_epoch":1748779226571072,"started_at":1748779226571,"finished_at":1748779226600,"duration_ms":0.19693899999947462,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}]', '{"do":"failTwice"}', NULL, NULL, NULL, '"at last"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(21, 1748779225102, 1748779226408, 1748779225102, 1748779226159576, 1748779226408, NULL, NULL, NULL, 1748779226159, NULL, NULL, NULL, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTM0D1H4GEKRM08CXV5HS', 'acts', 'dlq', 'act', '1748779226159576:first-worker:5ace57048d93759e0836484c.2', 'first-worker', 'dead', NULL, NULL, 'CARD_DECLINED', NULL, NULL, '{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}', '[{"job_seq":21,"lease_epoch":1748779226159576,"started_at":1748779226159,"finished_at":1748779226408,"duration_ms":0.7026960000002873,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}}]', '{"do":"refuse"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'acts/01JWNNTNW583E2C72ARY1HGQKQ', NULL, NULL),
	(67, 1748779256547, 1748779258746, 1748779256547, 1748779257938253, 1748779258746, NULL, NULL, NULL, 1748779257938, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNVJQ356KG320A9JGSAA57', 'default', 'dlq', 'part', '1748779257938253:first-worker:fe991bfb99c8185d6a974a76.5', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}', '[{"job_seq":67,"lease_epoch":1748779257938253,"started_at":1748779257938,"finished_at":1748779258746,"duration_ms":0.7211910000005446,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(65, 1748779256440, 1748779259771, 1748779256440, 1748779257938253, 1748779259771, NULL, NULL, NULL, 1748779257938, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNVJJR625PEJH1NP6QDV30', 'default', 'dlq', 'order', '1748779257938253:first-worker:fe991bfb99c8185d6a974a76.3', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}', '[{"job_seq":65,"lease_epoch":1748779257938253,"started_at":1748779257938,"finished_at":1748779259771,"duration_ms":960.6912370000009,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779258718, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":9,\"leaseEpoch\":1748779257938253}", "value" : "{\"name\":\"charge\",\"input\":\"dead\"}"}]', NULL),
	(66, 1748779256441, 1748779259782, 1748779256441, 1748779257938253, 1748779259782, NULL, NULL, NULL, 1748779257938, NULL, NULL, 0.6167150000001129, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNVJKRCX986S5F79GTBEAS', 'default', 'completed', 'part', '1748779257938253:first-worker:fe991bfb99c8185d6a974a76.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"done"', NULL, NULL, NULL, '{"name":"part","input":"done"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(70, 1748779257624, 1748779259938, 1748779257624, 0, 1748779259938, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 3, 0, 0, 7, 0, 3, false, false, 'default/01JWNNVKA81FGBXY9PBZA3AQ4J', 'default', 'cancelled', 'join', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNNVJQ356KG320A9JGSAA57"]}}', '{"code":"PARENT_FAILED","message":"parent job default/01JWNNVJQ356KG320A9JGSAA57 was dead-lettered"}', NULL, 'null', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(76, 1748779274982, 1748779275426, 1748779274982, 1748779275405531, 1748779275426, NULL, NULL, NULL, 1748779275405, NULL, NULL, NULL, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNW4DREYDYHDYQNWNTJN3W', 'default', 'dlq', 'booking', '1748779275405531:default-worker:0e16c1885afbadcfd20258c8.0', 'default-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', '{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}', '[{"job_seq":76,"lease_epoch":1748779275405531,"started_at":1748779275405,"finished_at":1748779275426,"duration_ms":1.4474699999991572,"attempt":1,"outcome":"failed","worker_id":"default-worker","failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}]', '"enqueued"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(78, 1748779276387, 1748779278590, 1748779276387, 1748779277378286, 1748779278590, NULL, NULL, NULL, 1748779277378, NULL, NULL, NULL, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNW62Y62Y3ZR636SWFR32Z', 'default', 'dlq', 'booking', '1748779277378286:default-worker:04a0b865fc0504bd1f808163.0', 'default-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', '{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}', '[{"job_seq":78,"lease_epoch":1748779277378286,"started_at":1748779277378,"finished_at":1748779278590,"duration_ms":0.19401300000026822,"attempt":1,"outcome":"failed","worker_id":"default-worker","failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}]', '"pending"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(79, 1748779276756, 1748779280604, 1748779276756, 1748779277378286, 1748779280604, NULL, NULL, NULL, 1748779277378, NULL, NULL, 0.5081709999994928, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNW69PDFMH70NCZ99PSVMY', 'default', 'completed', 'task', '1748779277378286:default-worker:04a0b865fc0504bd1f808163.1', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"throttled"', NULL, NULL, NULL, '"throttled"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"kind":"throttle","key":"period","forMs":315360000000}'),
	(84, 1748779280597, 1748779281226, 1748779280597, 1748779281159523, 1748779281226, NULL, NULL, NULL, 1748779281159, NULL, NULL, 9.264298000000053, -1, 4, 0, 1, 7, 0, 3, false, false, 'default/01JWNNW7QFP8EG92P3DY8SE000', 'default', 'completed', 'segment', '1748779281159523:default-worker:3f94ec3e70759812336092ad.0', 'default-worker', NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNW6FFFNSGRJ5JH10SZHWN"}}', NULL, NULL, '"first"', NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(105, 1748779284873, 1748779285216, 1748779284873, 1748779285171549, 1748779285216, NULL, NULL, NULL, 1748779285171, NULL, NULL, 4.094046999998682, -1, 4, 0, 1, 7, 0, 3, false, false, 'secrets/01JWNNWEC617BF1C9SQVYF7ZE7', 'secrets', 'completed', 'task', '1748779285171549:secrets-worker:8e6cfcbed60972956e2e65e4.0', 'secrets-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b31d417d40579576ccb2394616442fd74429c5b9256e30a8a0aba4ed3f28e1db97f447a791f7e1fdd341d65815d', NULL, NULL, NULL, '\xc10201026b31bb77691651f69617d9dd4deaf607ca1e10ff92988da72981abce6c12d0f20fc45aee2570ef09184a9660da28', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(112, 1748779296701, 1748779302000, 1748779296701, 1748779301817787, 1748779302000, NULL, NULL, NULL, 1748779301817, NULL, NULL, 0.41947500000060245, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNWSXWB64M39TS7N7XYFCH', 'bulk', 'completed', 'quick', '1748779301817787:bulk-worker:4f4778551ffe1bcdddd40928.b.0', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '0', NULL, NULL, NULL, '0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(113, 1748779296703, 1748779302000, 1748779296703, 1748779301817787, 1748779302000, NULL, NULL, NULL, 1748779301817, NULL, NULL, 0.05999199999951088, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNWSXY0W1ZY1Z4MG7E4M0S', 'bulk', 'completed', 'quick', '1748779301817787:bulk-worker:4f4778551ffe1bcdddd40928.b.1', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '1', NULL, NULL, NULL, '1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(114, 1748779296717, 1748779302000, 1748779296717, 1748779301817787, 1748779302000, NULL, NULL, NULL, 1748779301817, NULL, NULL, 0.024245000000519212, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNWSYA3T3ME54T26DTNSA6', 'bulk', 'completed', 'quick', '1748779301817787:bulk-worker:4f4778551ffe1bcdddd40928.b.2', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2', NULL, NULL, NULL, '2', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(115, 1748779296718, 1748779302000, 1748779296718, 1748779301817787, 1748779302000, NULL, NULL, NULL, 1748779301817, NULL, NULL, 0.025537000000440457, -1, 5, 0, 1, 7, 0, 3, false, false, 'bulk/01JWNNWSYEBR04G20Z343A4K0S', 'bulk', 'completed', 'quick', '1748779301817787:bulk-worker:4f4778551ffe1bcdddd40928.b.3', 'bulk-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '3', NULL, NULL, NULL, '3', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(162, 1748779302980, 1748779303142, 1748779302980, 1748779303111165, 1748779303142, NULL, NULL, NULL, 1748779303111, NULL, NULL, 1.9707800000014686, -1, 5, 0, 1, 7, 0, 3, false, false, 'unique/01JWNNWZZ2ECJFVQS8K5KNN45D', 'unique', 'completed', 'quick', '1748779303111165:unique-worker:2d8e014b43b1f1894357b2b5.0', 'unique-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"owner"', NULL, NULL, NULL, '"owner"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"kind":"unique","key":"locked"}');
INSERT INTO holdfast.attempt VALUES
	(22, 1748779226159576, 1748779226159, 1748779226403, 26.387844999999288, 1, 'failed', 'first-worker', '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}'),
	(109, 1748779295827785, 1748779295827, 1748779295857, 10.072932999999466, 1, 'released', 'first-worker', NULL),
	(110, 1748779296036396, 1748779296036, 1748779296051, 0.29167599999982485, 1, 'released', 'first-worker', NULL);
INSERT INTO holdfast.batch_lease VALUES
	(1748779301817787, 1748779301817, 1748779901817, 151, 1748779297087, 151, 0, 5, 'bulk', '1748779301817787:bulk-worker:4f4778551ffe1bcdddd40928.b.', 'bulk-worker', '{bulk}', '{0,0,0,0,116,117,118,119,120,121,122,123,124,125,126,127,128,129,130,131,132,133,134,135,136,137,138,139,140,141,142,143,144,145,146,147,148,149,150,151}', '{"(5,23)","(5,24)","(5,25)","(5,26)","(5,27)","(5,28)","(5,29)","(5,30)","(5,31)","(5,32)","(5,33)","(5,34)","(5,35)","(5,36)","(5,37)","(5,38)","(5,39)","(6,1)","(6,2)","(6,3)","(6,4)","(6,5)","(6,6)","(6,7)","(6,8)","(6,9)","(6,10)","(6,11)","(6,12)","(6,13)","(6,14)","(6,15)","(6,16)","(6,17)","(6,18)","(6,19)","(6,20)","(6,21)","(6,22)","(6,23)"}');
INSERT INTO holdfast.child VALUES
	(1748779265620, 3, 1, 'default/01JWNNVJZZE0Z4YAZ72Y73Z1MT', 'default', '{"parents":["held/01JWNNVJVX4NSH2W6SH53DBYS1"],"onFailure":"cancel","delayMs":0}'),
	(1748779282602, 4, 0, 'default/01JWNNW7QGVMEC7PJC4ZDA4001', 'default', '{"parents":["~subjob/default/01JWNNW6H0EF4VZFTV68A1617S:default/01JWNNW7QGVMEC7PJC4ZDA4:2:1:0:0"],"onFailure":"run","delayMs":0}'),
	(1748779282602, 4, 0, 'default/01JWNNW7QFP8EG92P3DY8SE002', 'default', '{"parents":["~subjob/default/01JWNNW6FFFNSGRJ5JH10SZHWN:default/01JWNNW7QFP8EG92P3DY8SE:3:1:0:0"],"onFailure":"run","delayMs":0}'),
	(4505348406653384, 4, 0, 'default/01JWNNWC7T96YFMJSXVJAVBZ57', 'default', '{"parents":[],"onFailure":"run","delayMs":null}');
INSERT INTO holdfast.counter VALUES
	(2, 'values', 'completed', 17),
	(2, 'acts', 'completed', 5),
	(4, 'default', 'completed', 2),
	(2, 'brief', 'completed', 1),
	(2, 'acts', 'dlq', 3),
	(2, 'acts', 'cancelled', 1),
	(4, 'default', 'dlq', 2),
	(4, 'secrets', 'completed', 1),
	(3, 'default', 'completed', 1),
	(3, 'default', 'dlq', 2),
	(3, 'default', 'cancelled', 1),
	(5, 'bulk', 'completed', 4),
	(5, 'unique', 'completed', 1);
INSERT INTO holdfast.deduplication VALUES
	(1748865675461, 4, 'throttle["hooks","undo","default/01JWNNW4DREYDYHDYQNWNTJN3W"]', 'hooks/01JWNNW552ATS3H85JMH02JYNM', NULL, NULL, NULL),
	(2064139276754, 4, 'throttle["default","task","period"]', 'default/01JWNNW69PDFMH70NCZ99PSVMY', NULL, NULL, NULL),
	(NULL, 4, '["default","task","account"]', 'default/01JWNNWC6110F13GXFJP4ZFT1Z', NULL, NULL, NULL),
	(NULL, 4, '["default","reindex","busy"]', 'default/01JWNNW6ERBERA1TNGZC4DG4TM', 'default/01JWNNWC7T96YFMJSXVJAVBZ57', 'default/01JWNNWC7T96YFMJSXVJAVBZ57', '[["553c7814","default/01JWNNWC7T96YFMJSXVJAVBZ57"]]'),
	(NULL, 4, '["default","reindex","idle"]', 'default/01JWNNWCEBC8GHK9TCCRQ3N1QG', NULL, 'default/01JWNNWCEBC8GHK9TCCRQ3N1QG', '[["553c7814","default/01JWNNWCHTEPRBAVAQ5AD6G6HG"]]'),
	(NULL, 5, '["unique","quick","locked"]', 'unique/01JWNNWZZ2ECJFVQS8K5KNN45D', NULL, NULL, NULL);
INSERT INTO holdfast.deduplication_deferred OVERRIDING SYSTEM VALUE VALUES
	(1, 5, '["unique","quick","locked"]');
INSERT INTO holdfast.event VALUES
	(1, 1748779261366, 9, 'created', 'k', NULL, '\x82a56f7264657201a26174d40231', NULL),
	(2, 1748779261366, 9, 'created', 'k', NULL, '\x82a56f7264657202a26174d40232', NULL),
	(3, 1748779261366, 9, 'created', 'k', NULL, '\x82a56f7264657203a26174d40233', NULL),
	(1, 1748779259771, 2, 'dlq', 'default/01JWNNVJJR625PEJH1NP6QDV30', '{"id":"default/01JWNNVJJR625PEJH1NP6QDV30","lane":"default","type":"order","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779259771}', NULL, NULL),
	(1, 1748779259782, 3, 'completed', 'default/01JWNNVJKRCX986S5F79GTBEAS', '{"id":"default/01JWNNVJKRCX986S5F79GTBEAS","lane":"default","type":"part","state":"completed","attempt":1,"at":1748779259782}', NULL, NULL),
	(1, 1748779258746, 4, 'dlq', 'default/01JWNNVJQ356KG320A9JGSAA57', '{"id":"default/01JWNNVJQ356KG320A9JGSAA57","lane":"default","type":"part","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779258746}', NULL, NULL),
	(1, 1748779259938, 7, 'cancelled', 'default/01JWNNVKA81FGBXY9PBZA3AQ4J', '{"id":"default/01JWNNVKA81FGBXY9PBZA3AQ4J","lane":"default","type":"join","state":"cancelled","attempt":0,"at":1748779259938}', NULL, NULL),
	(1, 1748779297147, 10, 'created', NULL, '1', NULL, NULL),
	(2, 1748779297268, 10, 'created', NULL, '2', NULL, NULL),
	(3, 1748779297374, 10, 'created', NULL, '3', NULL, NULL);
INSERT INTO holdfast.event_waiting OVERRIDING SYSTEM VALUE VALUES
	(5, 1748779303239, 10, 'created', NULL, '4', NULL, NULL);
INSERT INTO holdfast.gate VALUES
	(2, 'limited', 6, 2592000000, 12959988492, 1748779230737, NULL, NULL),
	(3, 'ledger', 1, 3600000, 3600000, 8640000000000000, true, NULL),
	(4, 'hooks', 1, 3600000, 3600000, 1748779275978, NULL, NULL),
	(4, 'tenants', 0, 1, 0, 0, NULL, true),
	(5, 'ledger', 1, 3600000, 3600000, 8640000000000000, true, NULL);
INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE VALUES
	(1, 1748779222792, 1748779222792, 1748779222792, 0, NULL, NULL, NULL, NULL, NULL, 1, 0, 0, 7, 0, 3, false, false, false, 'acts/01JWNNTHQ2ECZEEV0Y60T8CWG1', 'acts', 'queued', 'act', NULL, NULL, 'completed', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"in another namespace"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(54, 1748779228962, 1748779240651, 1748779228962, 1748779240651949, NULL, NULL, NULL, 1748779270651, 1748779240651, 2, 0, 1, 7, 0, 3, false, false, true, 'limited/01JWNNTQA8E9XH547VDP3VX2RS', 'limited', 'running', 'act', '1748779240651949:dead-worker:bd4c278d7f68d4f4d106d23e.3', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'a', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(30, 1748779227256, 1748779227256, 1748779227256, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTP3P589JJA8KW2GKZKET', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(32, 1748779227289, 1748779227289, 1748779227289, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTP4R2NR8BJM4ZN209687', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, '""', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(33, 1748779227337, 1748779227337, 1748779227337, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTP5A7SD7MJJ15BXX5HS5', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(34, 1748779227367, 1748779227367, 1748779227367, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTP76ABFFTN8SK710HFCP', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(35, 1748779227564, 1748779227564, 1748779227564, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTPBXA93VRE8W6RBJ9STZ', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, '\xc70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(36, 1748779227700, 1748779227700, 1748779227700, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTPHJCS8C2P5P8009R665', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(37, 1748779227711, 1748779227711, 1748779227711, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTPHX23759D2DZ4GRKV8W', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, '\xd604007f80ff', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(39, 1748779227754, 1748779227754, 1748779227754, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTPK4E0XSA01570FKSCM7', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(46, 1748779227785, 1748779227785, 1748779227785, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTPM2DA8PV9FB1GPT17SR', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(47, 1748779227799, 1748779227799, 1748779227799, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNNTPMNCZKYRFP9FY3XPN7X', 'acts-left', 'queued', 'act', NULL, NULL, 'queued', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(48, 1748779227848, 1748779227848, 1748779227848, 0, 32472144000000, 60000, 86400000, NULL, NULL, 2, -5, 0, 3, 0, 2, true, false, false, 'acts-left/01JWNNTPP78RJQMHXPWKASYBNW', 'acts-left', 'queued', 'act', NULL, NULL, NULL, 'trace-2', NULL, '{"kind":"fixed","attempts":3,"baseMs":2000,"capMs":2000,"jitter":0}', '{"nested":{"list":[1,"two",null]}}', NULL, '{"do":"work"}', NULL, NULL, NULL, 'tenant', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(49, 1748779227905, 1748779227905, 1748779227905, 0, NULL, NULL, NULL, NULL, NULL, 2, 7, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNNTPQZ8CYHP0Y0NX8W5BS2', 'acts-left', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(50, 1748779227913, 1748779227913, 1748782827913, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNNTPR41EWCGH8T1Y16YDMN', 'later', 'scheduled', 'act', NULL, NULL, 'delayed', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(51, 1748779227919, 1748779227919, 32472144000000, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNNTPRD520BZZEBE82VVWXG', 'later', 'scheduled', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(52, 1748779227921, 1748779227921, 1748779227921, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'paused/01JWNNTPRG90X70FH8ZXWCDN2W', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(56, 1748779230432, 1748779240651, 1748779230432, 1748779240651949, NULL, NULL, NULL, 1748779270651, 1748779240651, 2, 0, 1, 7, 0, 3, false, false, true, 'limited/01JWNNTRD48N0ZK9MY5E3XFTW6', 'limited', 'running', 'act', '1748779240651949:dead-worker:bd4c278d7f68d4f4d106d23e.4', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(22, 1748779225104, 1748779226403, 1748782826403, 1748779226159576, NULL, NULL, NULL, NULL, 1748779226159, 2, 0, 1, 4, 0, 3, true, false, true, 'acts/01JWNNTM0F136818PZ8FBJ9685', 'acts', 'retry_wait', 'act', '1748779226159576:first-worker:5ace57048d93759e0836484c.3', 'first-worker', NULL, NULL, NULL, '{"kind":"exponential","attempts":4,"baseMs":5000,"capMs":60000,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}', '{"do":"later"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(59, 1748779231134, 1748779239752, 1748779231134, 1748779239752041, NULL, NULL, NULL, 1748779269752, 1748779239752, 2, 0, 1, 7, 0, 3, false, false, true, 'lost/01JWNNTSQY51ZFZWVKCK3DYDDV', 'lost', 'running', 'act', '1748779239752041:dead-worker:bd4c278d7f68d4f4d106d23e.0', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(31, 1748779227271, 1748779227271, 1748779227271, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTP414YME2TWYE6WQP47H', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, '"plain text"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(38, 1748779227741, 1748779227741, 1748779227741, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTPJQ28N1P0QP9DEN3P2Z', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(40, 1748779227757, 1748779227757, 1748779227757, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTPKB78KDJCFPG8NQK9RM', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(41, 1748779227760, 1748779227760, 1748779227760, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTPKE5D01D36NVSVH0Z1G', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, '"before\u0000after"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(42, 1748779227762, 1748779227762, 1748779227762, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTPKH12QRGEGZ59T2WBNY', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, '"half \ud83d a pair"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(43, 1748779227767, 1748779227767, 1748779227767, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTPKK7NCMQJQBSXF6MCJX', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(44, 1748779227769, 1748779227769, 1748779227769, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTPKRDKEBBPMJ8ZRQA8Q1', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(45, 1748779227774, 1748779227774, 1748779227774, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTPKV3Q9GJFD18EJMVG45', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(53, 1748779227923, 1748779227923, 1748779227923, 0, NULL, NULL, NULL, NULL, NULL, 2, 1, 0, 7, 0, 3, false, false, false, 'paused/01JWNNTPRHDF7GCGBNNDK3ZP1G', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(57, 1748779230701, 1748779230701, 1748779230701, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNTSAJ55ZZAXZ189X07QTF', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(55, 1748779229471, 1748779229471, 1748779229471, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNTQT1EXZ6MW3S0AXMQVX5', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'a', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(58, 1748779230756, 1748779230756, 1748779230756, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNTSFG2NFZSXAKD5T8QWPB', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'c', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(60, 1748779231188, 1748779239752, 1748779231188, 1748779239752041, NULL, NULL, NULL, 1748779269752, 1748779239752, 2, 0, 1, 1, 0, 3, true, false, true, 'lost/01JWNNTSXMEYPJ2ND180NQZHCE', 'lost', 'running', 'act', '1748779239752041:dead-worker:bd4c278d7f68d4f4d106d23e.1', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(61, 1748779231190, 1748779239752, 1748779231190, 1748779239752041, NULL, NULL, NULL, 1748779269752, 1748779239752, 2, 0, 1, 7, 0, 3, false, true, true, 'lost/01JWNNTSYNDS25Y5TCWH9J5HV0', 'lost', 'running', 'act', '1748779239752041:dead-worker:bd4c278d7f68d4f4d106d23e.2', 'dead-worker', NULL, NULL, NULL, NULL, '{"is":"to be cancelled"}', NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(68, 1748779256722, 1748779256722, 1748779256722, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'held/01JWNNVJVX4NSH2W6SH53DBYS1', 'held', 'queued', 'part', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"paused"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL),
	(69, 1748779257080, 1748779257080, 1748779257080, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNVJZZE0Z4YAZ72Y73Z1MT', 'default', 'waiting', 'join', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNNVJKRCX986S5F79GTBEAS","held/01JWNNVJVX4NSH2W6SH53DBYS1"]}}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL),
	(62, 1748779255922, 1748779259801, 2064139259682, 1748779257938253, NULL, NULL, NULL, NULL, 1748779257938, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNVHSVCDX46VBMP95JYE78', 'default', 'scheduled', 'order', '1748779257938253:first-worker:fe991bfb99c8185d6a974a76.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"waiting"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["paid"]', NULL),
	(64, 1748779256374, 1748779259801, 2064139259618, 1748779257938253, NULL, NULL, NULL, NULL, 1748779257938, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNVJHG36P3CP8X6KJJ3BBT', 'default', 'scheduled', 'order', '1748779257938253:first-worker:fe991bfb99c8185d6a974a76.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"sleeping"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[]', NULL),
	(63, 1748779256365, 1748779259801, 2064139259799, 1748779257938253, NULL, NULL, NULL, NULL, 1748779257938, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNVJ7Q2GYE9QA7AP7N8H7Z', 'default', 'scheduled', 'order', '1748779257938253:first-worker:fe991bfb99c8185d6a974a76.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"signalled"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["paid"]', NULL),
	(71, 1748779260740, 1748779260740, 1748779260740, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNVPT1FC6ZFYZAW1V3B4VX', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL),
	(72, 1748779260794, 1748779260794, 1748779260794, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNVPVQ7G5XHNQ345H06ARR', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL, NULL),
	(73, 1748779260801, 1748779260801, 1748779260801, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNVPVX0W8XA1M1AYE11CBS', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL),
	(74, 1748779260808, 1748779260808, 1748779260808, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNVPW4A8WPVM989FZK2S40', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL, NULL),
	(75, 1748779260810, 1748779260810, 1748779260810, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNVPW9CVFHRCAM2CSMMCYY', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a3"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL, NULL),
	(77, 1748779275982, 1748779275982, 1748779275982, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'hooks/01JWNNW552ATS3H85JMH02JYNM', 'hooks', 'queued', 'undo', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hookOf":{"id":"default/01JWNNW4DREYDYHDYQNWNTJN3W","hook":"onDead"}}}', NULL, '{"id":"default/01JWNNW4DREYDYHDYQNWNTJN3W","type":"booking","input":"enqueued","metadata":null,"failure":{"code":"PERMANENT_ERROR","message":"sold out","name":"PermanentError","stack":"PermanentError: sold out","permanent":true}}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"throttle","key":"default/01JWNNW4DREYDYHDYQNWNTJN3W","forMs":86400000}'),
	(86, 1748779280597, 1748779280597, 1748779280597, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNW7QFP8EG92P3DY8SE002', 'default', 'waiting', 'segment', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNW6FFFNSGRJ5JH10SZHWN"}}', NULL, '"last"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL),
	(85, 1748779280597, 1748779281612, 2064139281611, 1748779281450904, NULL, NULL, NULL, NULL, 1748779281450, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNW7QFP8EG92P3DY8SE001', 'default', 'scheduled', 'segment', '1748779281450904:default-worker:f445baf3e600be5bf38ffcdf.0', 'default-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNW6FFFNSGRJ5JH10SZHWN"}}', NULL, '"slow"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL),
	(89, 1748779282667, 1748779282667, 1748779282667, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNWC6110F13GXFJP4ZFT1Z', 'default', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"unique"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"unique","key":"account"}'),
	(90, 1748779282886, 1748779282886, 1748779282886, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNWC7T96YFMJSXVJAVBZ57', 'default', 'waiting', 'reindex', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"follow-up"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"debounce","key":"busy","waitMs":0,"maxWaitMs":null,"sender":"553c7814","followUpOf":"default/01JWNNW6ERBERA1TNGZC4DG4TM"}'),
	(80, 1748779276778, 1748779281099, 2064139281055, 1748779277378286, NULL, NULL, NULL, NULL, 1748779277378, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNW6ERBERA1TNGZC4DG4TM', 'default', 'scheduled', 'reindex', '1748779277378286:default-worker:04a0b865fc0504bd1f808163.2', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"started"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', '{"kind":"debounce","key":"busy","waitMs":0,"maxWaitMs":null,"sender":"553c7814"}'),
	(83, 1748779276891, 1748779281099, 2064139280758, 1748779277378286, NULL, NULL, NULL, NULL, 1748779277378, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNW6JVDV0MFSYT9P9XRKB8', 'default', 'scheduled', 'answer', '1748779277378286:default-worker:04a0b865fc0504bd1f808163.5', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"plain"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["go"]', NULL),
	(81, 1748779276796, 1748779281156, 2065003281156, 1748779277378286, NULL, NULL, NULL, NULL, 1748779277378, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNW6FFFNSGRJ5JH10SZHWN', 'default', 'scheduled', 'video', '1748779277378286:default-worker:04a0b865fc0504bd1f808163.3', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '["first","slow","last"]', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/default/01JWNNW7QFP8EG92P3DY8SE"]', NULL),
	(82, 1748779276886, 1748779281156, 2065003281145, 1748779277378286, NULL, NULL, NULL, NULL, 1748779277378, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNW6H0EF4VZFTV68A1617S', 'default', 'scheduled', 'video', '1748779277378286:default-worker:04a0b865fc0504bd1f808163.4', 'default-worker', NULL, NULL, NULL, NULL, NULL, NULL, '["slow","never"]', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["~invoke/default/01JWNNW7QGVMEC7PJC4ZDA4"]', NULL),
	(91, 1748779282911, 1748779283036, 1748782883036, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNWCEBC8GHK9TCCRQ3N1QG', 'default', 'scheduled', 'reindex', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"final"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, '{"kind":"debounce","key":"idle","waitMs":3600000,"maxWaitMs":null,"sender":"553c7814"}'),
	(87, 1748779280599, 1748779281249, 2064139281249, 1748779281159523, NULL, NULL, NULL, NULL, 1748779281159, 4, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNW7QGVMEC7PJC4ZDA4000', 'default', 'scheduled', 'segment', '1748779281159523:default-worker:3f94ec3e70759812336092ad.1', 'default-worker', NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNW6H0EF4VZFTV68A1617S"}}', NULL, '"slow"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, '["go"]', NULL),
	(92, 1748779283196, 1748779283196, 1748779283196, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNWCMH56DG38JDJ2Y0ZASN', 'default', 'queued', 'booking', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', NULL, '"failed"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL),
	(93, 1748779283544, 1748779283544, 2064139283544, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNWD251JP5CS74XY9T6TJP', 'default', 'scheduled', 'booking', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"hooks":{"onDead":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null},"onCancelled":{"type":"undo","queue":"hooks","retry":null,"timeoutMs":null,"maxCrashes":3,"keepResultMs":null}}}}', NULL, '"cancelled"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL),
	(94, 1748779284034, 1748779284034, 1748779284034, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNWDHJ5A8QSFTT6C4JW48R', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(95, 1748779284071, 1748779284071, 1748779284071, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNWDJAAFNY9CM74452DFTE', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(96, 1748779284074, 1748779284074, 1748779284074, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNWDK897ZSNP5DBS8ST27T', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(97, 1748779284115, 1748779284115, 1748779284115, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNWDKB5M5BVFET6DFV3361', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(98, 1748779284300, 1748779284300, 1748779284300, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNWDQCDNR4N8ADGFKQ8FNV', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(99, 1748779284388, 1748779284388, 1748779284388, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNWDX16RYPQNGG07C5CS2K', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"large"', NULL, NULL, NULL, 'large', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(100, 1748779284437, 1748779284437, 1748779284437, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNWDXWAASJKRTFF25Q90HN', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"small"', NULL, NULL, NULL, 'small', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(101, 1748779284520, 1748779284520, 1748779284520, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNWE025JZ44ZCFDJSRVBWW', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"small"', NULL, NULL, NULL, 'small', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(102, 1748779284593, 1748779284593, 1748779284593, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNWE3F6C2GJAZKG7SCY6Q0', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"paused"', NULL, NULL, NULL, 'paused', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(103, 1748779284596, 1748779284596, 1748779284596, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNWE3K38D5NTJFQ3AX83AC', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"limited"', NULL, NULL, NULL, 'limited', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(104, 1748779284748, 1748779284748, 1748779284748, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'tenants/01JWNNWE8B18S78NCGSVKVQKAR', 'tenants', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"limited"', NULL, NULL, NULL, 'limited', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(88, 1748779280599, 1748779280599, 1748779280599, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNW7QGVMEC7PJC4ZDA4001', 'default', 'waiting', 'segment', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"invokedBy":"default/01JWNNW6H0EF4VZFTV68A1617S"}}', NULL, '"never"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL, NULL),
	(106, 1748779284944, 1748779285341, 2064139285332, 1748779285171549, NULL, NULL, NULL, NULL, 1748779285171, 4, 0, 0, 7, 0, 3, false, false, true, 'secrets/01JWNNWED7AHM1WFWG8Y0RWD7E', 'secrets', 'scheduled', 'answer', '1748779285171549:secrets-worker:8e6cfcbed60972956e2e65e4.1', 'secrets-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b3166d6744f6251b092bf44f669112c1e2caa830b0e75c822c7fdf3f7248949260ddc945e4fc71465faf0f99f', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["go"]', NULL),
	(107, 1748779285733, 1748779285733, 1748779285733, 0, NULL, NULL, NULL, NULL, NULL, 4, 0, 0, 7, 0, 3, false, false, false, 'secrets/01JWNNWF72DFDB3SP6F9J719RD', 'secrets', 'queued', 'task', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '\xc10201026b31548c6df7ed66d3efd533326bcb9c847935cbd7d8892a0e1788ed38b56e1345fa5955c65bf41f5a7f7e321b', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(108, 1748779295041, 1748779295041, 1748779295041, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'postponed/01JWNNWR9SFWEGRE3B4ZSYWW3Q', 'postponed', 'queued', 'unhandled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"unhandled"', NULL, NULL, NULL, 'unhandled', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(109, 1748779295067, 1748779295857, 1748782895857, 1748779295827785, NULL, NULL, NULL, NULL, 1748779295827, 5, 0, 0, 1, 0, 3, true, false, true, 'postponed/01JWNNWRA99RJCW4DRMYHMM0XX', 'postponed', 'scheduled', 'quick', '1748779295827785:first-worker:f76a97604da2882e13f7a778.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"snoozed"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(110, 1748779295110, 1748779296051, 1748779295110, 1748779296036396, NULL, NULL, NULL, NULL, 1748779296036, 5, 0, 0, 1, 0, 3, true, false, true, 'postponed/01JWNNWRAX4B5JKADM7PKJNDZ6', 'postponed', 'queued', 'quick', '1748779296036396:first-worker:bdb10370d7c2c87857652b34.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"rate limited"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(111, 1748779296062, 1748779296128, 1748782896128, 0, NULL, NULL, NULL, NULL, NULL, 5, 5, 0, 7, 0, 3, false, false, false, 'postponed/01JWNNWS9YE2X0YJB0P12FQ98N', 'postponed', 'scheduled', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"updated"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(116, 1748779296719, 1748779296719, 1748779296719, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWSYEBR04G20Z343A4K0T', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '4', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(117, 1748779296769, 1748779296769, 1748779296769, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWSZZ4NGXRVE22NJC1YXW', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '5', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(118, 1748779296776, 1748779296776, 1748779296776, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT063E34RECDJ23ERWSR', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '6', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(119, 1748779296778, 1748779296778, 1748779296778, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT0922RJ1C1X0JE28VAX', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '7', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(120, 1748779296784, 1748779296784, 1748779296784, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT0C3RDE0Q1NF7YCSTZE', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '8', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(121, 1748779296797, 1748779296797, 1748779296797, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT0RDFGKG76C10ZDTZMC', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '9', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(122, 1748779296817, 1748779296817, 1748779296817, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT1DBRYJ6RDQBPM4YRJ8', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '10', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(123, 1748779296923, 1748779296923, 1748779296923, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT4T88TFR1CFKFMRG0AE', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '11', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(124, 1748779297002, 1748779297002, 1748779297002, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT7849CMZG550H5GTJG7', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '12', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(125, 1748779297008, 1748779297008, 1748779297008, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT7F93JZHG4ZPH60XGY0', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '13', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(126, 1748779297020, 1748779297020, 1748779297020, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT7WFE75G061JX4MXKQJ', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '14', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(127, 1748779297021, 1748779297021, 1748779297021, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT7X6BGNF9JYPAH9247H', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '15', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(128, 1748779297033, 1748779297033, 1748779297033, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT872SAYKE9NPEA27FYJ', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '16', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(129, 1748779297065, 1748779297065, 1748779297065, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT98A7QHASYM85FMRAV3', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '17', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(130, 1748779297066, 1748779297066, 1748779297066, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9A56NERYCDBVWG5KMZ', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '18', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(131, 1748779297067, 1748779297067, 1748779297067, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9A56NERYCDBVWG5KN0', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '19', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(132, 1748779297068, 1748779297068, 1748779297068, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9B7T4YF006E92MB1ED', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '20', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(133, 1748779297068, 1748779297068, 1748779297068, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9C3Y52SHXQ5FNDQX10', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '21', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(134, 1748779297069, 1748779297069, 1748779297069, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9D66E7JB6W9G5JA2A0', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '22', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(135, 1748779297070, 1748779297070, 1748779297070, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9D66E7JB6W9G5JA2A1', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '23', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(136, 1748779297070, 1748779297070, 1748779297070, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9E6D1JDEARTQ0P9GDP', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '24', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(137, 1748779297071, 1748779297071, 1748779297071, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9E6D1JDEARTQ0P9GDQ', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '25', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(138, 1748779297071, 1748779297071, 1748779297071, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9F5PCBDQXA4PS7694D', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '26', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(139, 1748779297072, 1748779297072, 1748779297072, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9F5PCBDQXA4PS7694E', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '27', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(140, 1748779297072, 1748779297072, 1748779297072, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9G173M96N5NQ5VAM3Q', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '28', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE VALUES
	(141, 1748779297073, 1748779297073, 1748779297073, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9HDW4GS9KGB95ZYSM8', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '29', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(142, 1748779297074, 1748779297074, 1748779297074, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9HDW4GS9KGB95ZYSM9', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '30', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(143, 1748779297074, 1748779297074, 1748779297074, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9J30EZK60FXY8FH0SQ', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '31', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(144, 1748779297075, 1748779297075, 1748779297075, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9K4434DGZHP866AY9B', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '32', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(145, 1748779297077, 1748779297077, 1748779297077, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9MB096GK9XX94980HS', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '33', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(146, 1748779297079, 1748779297079, 1748779297079, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9P19MPQ82E3VDP3C6R', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '34', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(147, 1748779297081, 1748779297081, 1748779297081, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9QCA96GMKK31EJWYQ6', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '35', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(148, 1748779297083, 1748779297083, 1748779297083, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9V2FC9BSAY0WK1TJHT', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '36', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(149, 1748779297086, 1748779297086, 1748779297086, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9XDK22CFA22CV7FCQM', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '37', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(150, 1748779297086, 1748779297086, 1748779297086, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9YFTJNAMTG5J5TJNSN', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '38', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(151, 1748779297087, 1748779297087, 1748779297087, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'bulk/01JWNNWT9YFTJNAMTG5J5TJNSP', 'bulk', 'queued', 'slow', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '39', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(156, 1748779297102, 1748779297102, 1748779297102, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNWTAD2SYZ896TVEF6Z05B', 'ledger', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"second"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 2599555378, NULL, NULL, NULL, NULL),
	(158, 1748779301163, 1748779301163, 1748779301163, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNNWY959W19W30VAW36NJ99', 'idle', 'queued', 'quick', NULL, NULL, 'KnPwaoZzvC9TX5e_dXSm633Lbc-2g-Zgfbf5m8QHf94:1TXz0KdFGkSMq6QkoeOwC5:1', NULL, NULL, NULL, NULL, NULL, '"from a step"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(152, 1748779297087, 1748779301003, 1748779297087, 1748779301003221, NULL, NULL, NULL, 1748779901213, 1748779301003, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNNWT9ZF32AW38Y3MF1JHGJ', 'batches', 'running', 'batch', '1748779301003221:batches-worker:be94b91cffd983d7417973c7.0', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"a"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(153, 1748779297088, 1748779301003, 1748779297088, 1748779301003221, NULL, NULL, NULL, 1748779901213, 1748779301003, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNNWTA0ARG84G50F50DSG35', 'batches', 'running', 'batch', '1748779301003221:batches-worker:be94b91cffd983d7417973c7.1', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"b"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(154, 1748779297089, 1748779301003, 1748779297089, 1748779301003221, NULL, NULL, NULL, 1748779901213, 1748779301003, 5, 0, 1, 7, 0, 3, false, false, false, 'batches/01JWNNWTA0ARG84G50F50DSG36', 'batches', 'running', 'batch', '1748779301003221:batches-worker:be94b91cffd983d7417973c7.2', 'batches-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"c"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(155, 1748779297094, 1748779301184, 1748779297094, 1748779301184412, NULL, NULL, NULL, 1748779901615, 1748779301184, 5, 0, 1, 7, 0, 3, false, false, false, 'ledger/01JWNNWTA3F36R3TVQKAYT7N09', 'ledger', 'running', 'slow', '1748779301184412:ledger-worker:3a44771b08d5ce5edfbf820a.0', 'ledger-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"first"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 2599555378, NULL, NULL, NULL, NULL),
	(157, 1748779297103, 1748779301081, 1748779297103, 1748779301081657, NULL, NULL, NULL, 1748779901651, 1748779301081, 5, 0, 1, 7, 0, 3, false, false, true, 'steps/01JWNNWTAE9T9QW9K2ST2NXPW5', 'steps', 'running', 'steps', '1748779301081657:steps-worker:96cce281852113de537d4643.0', 'steps-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"isSql":true}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 2, NULL, NULL),
	(159, 1748779302818, 1748779302818, 1748779302818, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNWZWW1F28MB5D0TTS2M04', 'ledger', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"third"', NULL, NULL, NULL, NULL, true, NULL, NULL, 258, NULL, 2599555378, NULL, NULL, NULL, NULL),
	(160, 1748779302855, 1748779302855, 1748779302855, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNNWZXW7EWXZTE8VPJKDZ72', 'idle', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"from a transaction"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(161, 1748779302867, 1748779302867, 1748779302867, 0, NULL, NULL, NULL, NULL, NULL, 5, 0, 0, 7, 0, 3, false, false, false, 'idle/01JWNNWZYKQ7RFYE247PTNMD8E', 'idle', 'queued', 'quick', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"from SQL"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.job_chunk VALUES
	(83, 2, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a32327d0a22706c61696e220a2167614a68644e51434d413d3d'),
	(83, 3, true, '\x7b22617474656d7074223a312c22746f74616c4279746573223a32322c2273757370656e6465644166746572223a317d'),
	(106, 2, false, '\xc10201026b31b3d56ddb487df964165f69f0f9cf85a59d99ab2bbbb27cb9ad6f3723d34bbcd00c468b5dccbf931cf96776e539371c6735d3fbaf1ff2aa60d22d84b28e5d63b55ab246de544f38d99166f23aaa25635f39a44a4b4f933b'),
	(106, 3, false, '\xc10201026b310859c01e940b35825ee1898fe73bc9d90ec5263644f1d6487ee22659151999333bd99d0a81bb49e9c97ca4d16d45841822196f3db0f2009495ce0e3d9c23d9f01eb449ccffae22572efcef3518');
INSERT INTO holdfast.job_emitter VALUES
	(83, 1748782879817, 4, 'default/01JWNNW6JVDV0MFSYT9P9XRKB8'),
	(106, 1748782885218, 4, 'secrets/01JWNNWED7AHM1WFWG8Y0RWD7E');
INSERT INTO holdfast.job_log VALUES
	(59, 1748779239752041, 1, '{"at":1748779240917,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(60, 1748779239752041, 1, '{"at":1748779240945,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(61, 1748779239752041, 1, '{"at":1748779240946,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(54, 1748779240651949, 1, '{"at":1748779240946,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(56, 1748779240651949, 1, '{"at":1748779240946,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}');
INSERT INTO holdfast.job_signal VALUES
	(63, 1748779260647, 1, '=note-1', 'note', '\x81a26174d40230'),
	(106, 1748779285728, 1, ':01JWNNWEZX1P9EQ16PJ9FXPPDS', 'note', '\xc10201026b318a95d42d55cf01fb18693f63320b7cb42e60e77825bc2a5287a396bc8b0099c2d99bcec34dd6d978a203'),
	(157, 1748779297114, 1, ':01JWNNWTAG76KZ26ZB65QA4VYT', NULL, NULL),
	(157, 1748779302301, 2, ':01JWNNWZCG2AJ3VAGDD7FN1HRB', 'no', '"too late"');
INSERT INTO holdfast.job_step VALUES
	(62, 1748779258718, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":2,"leaseEpoch":1748779257938253}', '{"name":"charge","input":"waiting"}'),
	(63, 1748779258718, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":9,"leaseEpoch":1748779257938253}', '{"name":"charge","input":"signalled"}'),
	(64, 1748779258718, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":9,"leaseEpoch":1748779257938253}', '{"name":"charge","input":"sleeping"}'),
	(62, 1748779259795, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779257938253}', '\x'),
	(63, 1748779259795, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779257938253}', '\x'),
	(64, 1748779259795, 2, '{"name":"cool down","kind":"sleep","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779257938253}', '\x'),
	(83, 1748779278112, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":3,"leaseEpoch":1748779277378286}', '"plain"'),
	(81, 1748779278928, 1, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNW7QFP8EG92P3DY8SE","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":3,"startedAt":1748779278063},"leaseEpoch":1748779277378286}', '\x'),
	(82, 1748779278928, 1, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNW7QGVMEC7PJC4ZDA4","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":2,"startedAt":1748779278064},"leaseEpoch":1748779277378286}', '\x'),
	(82, 1748779280784, 2, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNW7QGVMEC7PJC4ZDA4","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":2,"startedAt":1748779278064},"isEnqueued":true,"leaseEpoch":1748779277378286}', '\x'),
	(80, 1748779280978, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779277378286}', '\x'),
	(83, 1748779280978, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779277378286}', '\x'),
	(81, 1748779281039, 2, '{"name":"segments","kind":"invoke","outcome":"open","durationMs":null,"spanMs":316224000000,"signal":"~invoke/default/01JWNNW7QFP8EG92P3DY8SE","subJobs":{"type":"segment","queue":"default","concurrency":1,"count":3,"startedAt":1748779278063},"isEnqueued":true,"leaseEpoch":1748779277378286}', '\x'),
	(87, 1748779281238, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779281159523}', '\x'),
	(85, 1748779281611, 1, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779281450904}', '\x'),
	(106, 1748779285190, 1, '{"name":"draft","kind":"step","outcome":"done","durationMs":0,"leaseEpoch":1748779285171549}', '\xc10201026b3165c66940e94f7223e27c3ea8951c5a2b69d04866dc38cb3370481cad65a2fdc0e7f887847494f1d86b765a'),
	(106, 1748779285283, 2, '{"name":"go","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779285171549}', '\x'),
	(157, 1748779301199, 1, '{"name":"notify","kind":"step","outcome":"done","durationMs":39,"leaseEpoch":1748779301081657}', '{"id":"idle/01JWNNWY959W19W30VAW36NJ99","deduplicated":false}'),
	(157, 1748779301240, 2, '{"name":"book","kind":"transaction","outcome":"done","durationMs":14,"leaseEpoch":1748779301081657}', '"booked"'),
	(157, 1748779301337, 3, '{"name":"no","kind":"signal","outcome":"open","durationMs":null,"spanMs":3600000,"leaseEpoch":1748779301081657}', '\x'),
	(157, 1748779301337, 4, '{"name":"yes","kind":"signal","outcome":"open","durationMs":null,"spanMs":3600000,"leaseEpoch":1748779301081657}', '\x'),
	(157, 1748779301337, 5, '{"name":"yes","kind":"signal","outcome":"done","durationMs":1,"leaseEpoch":1748779301081657}', '"approved"'),
	(157, 1748779301803, 6, '{"name":"no","kind":"signal","signal":"no","outcome":"open","durationMs":null,"spanMs":3599960,"lost":true,"leaseEpoch":1748779301081657}', '\x');
INSERT INTO holdfast.key VALUES
	(1, 'acts', 'completed', 'acts/01JWNNTHQ2ECZEEV0Y60T8CWG1'),
	(2, 'acts', 'dead', 'acts/01JWNNTM0D1H4GEKRM08CXV5HS'),
	(2, 'acts', 'cancelled', 'acts/01JWNNTM0KA37W24G4J9W2AS37'),
	(2, 'acts', 'completed', 'acts/01JWNNTM3W0PABKPG78RZSF5MX'),
	(2, 'brief', 'brief', 'brief/01JWNNTM4K7GRMY8GXZXG4X2RS'),
	(2, 'acts-left', 'queued', 'acts-left/01JWNNTPMNCZKYRFP9FY3XPN7X'),
	(2, 'later', 'delayed', 'later/01JWNNTPR41EWCGH8T1Y16YDMN'),
	(5, 'idle', 'KnPwaoZzvC9TX5e_dXSm633Lbc-2g-Zgfbf5m8QHf94:1TXz0KdFGkSMq6QkoeOwC5:1', 'idle/01JWNNWY959W19W30VAW36NJ99');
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
	(NULL, NULL, NULL, NULL, NULL, 9007199254740991, NULL, NULL, 4, 'tenants', 'paused', NULL, '{"override":null,"pause":{"by":null,"reason":"token expired","since":1748779283947}}', '');
INSERT INTO holdfast.lane VALUES
	(2, 'paused', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779228229, NULL, NULL, NULL, false, NULL, NULL, NULL, false, 0, '', false),
	(2, 'limited', false, 2, 1000, 60000, 50, 120000, 1748779240080, 1, true, '', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, false, 0, '', false),
	(3, 'held', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779257770, 'ops', 'migration', NULL, false, NULL, NULL, NULL, false, 0, '', false),
	(4, 'tenants', false, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', NULL, NULL, NULL, NULL, true, 100, 60000, 100, true, 0, '', false),
	(5, 'postponed', true, NULL, NULL, NULL, NULL, 0, 0, NULL, true, '', 1748779296044, NULL, 'a handler threw RateLimited', 1748782896044, false, NULL, NULL, NULL, false, 0, '', false);
INSERT INTO holdfast.link VALUES
	(3, 0, 'held/01JWNNVJVX4NSH2W6SH53DBYS1', 'default/01JWNNVJZZE0Z4YAZ72Y73Z1MT'),
	(3, 1, 'default/01JWNNVJKRCX986S5F79GTBEAS', 'default/01JWNNVJZZE0Z4YAZ72Y73Z1MT'),
	(3, 1, 'default/01JWNNVJQ356KG320A9JGSAA57', 'default/01JWNNVKA81FGBXY9PBZA3AQ4J'),
	(4, 0, 'default/01JWNNW62Y62Y3ZR636SWFR32Z', '~hook/'),
	(4, 0, 'default/01JWNNW6FFFNSGRJ5JH10SZHWN', '~caller/default/01JWNNW6FFFNSGRJ5JH10SZHWN:default/01JWNNW7QFP8EG92P3DY8SE:3:1:0:0'),
	(4, 0, 'default/01JWNNW6H0EF4VZFTV68A1617S', '~caller/default/01JWNNW6H0EF4VZFTV68A1617S:default/01JWNNW7QGVMEC7PJC4ZDA4:2:1:0:0'),
	(4, 0, 'default/01JWNNW7QGVMEC7PJC4ZDA4000', '~subjob/default/01JWNNW6H0EF4VZFTV68A1617S:default/01JWNNW7QGVMEC7PJC4ZDA4:2:1:0:0'),
	(4, 0, 'default/01JWNNW7QGVMEC7PJC4ZDA4001', '~subjob/default/01JWNNW6H0EF4VZFTV68A1617S:default/01JWNNW7QGVMEC7PJC4ZDA4:2:1:0:0'),
	(4, 0, 'default/01JWNNW7QFP8EG92P3DY8SE001', '~subjob/default/01JWNNW6FFFNSGRJ5JH10SZHWN:default/01JWNNW7QFP8EG92P3DY8SE:3:1:0:0'),
	(4, 0, 'default/01JWNNW7QFP8EG92P3DY8SE002', '~subjob/default/01JWNNW6FFFNSGRJ5JH10SZHWN:default/01JWNNW7QFP8EG92P3DY8SE:3:1:0:0'),
	(4, 1, 'default/01JWNNW7QFP8EG92P3DY8SE000', '~subjob/default/01JWNNW6FFFNSGRJ5JH10SZHWN:default/01JWNNW7QFP8EG92P3DY8SE:3:1:0:0'),
	(4, 0, 'default/01JWNNWCMH56DG38JDJ2Y0ZASN', '~hook/'),
	(4, 0, 'default/01JWNNWD251JP5CS74XY9T6TJP', '~hook/');
INSERT INTO holdfast.migration VALUES
	(1, 'jobs', '8d3fed8ff27e52b6e0606f26cb4b0181ba6da9f15125980abdb4064c394865ea', false, '2025-06-01 12:00:20.299391+00'),
	(2, 'policies', 'a53d3b16aa506f2cb6f6ac800d1c61e9c28edd9557ea21c10d7e4235628c55bd', true, '2025-06-01 12:00:20.30875+00'),
	(3, 'workers', 'd3bd2e815aa3a49345878fc2c64e42f90128c6042e496a1c41dc078dd547ee89', false, '2025-06-01 12:00:20.311456+00'),
	(4, 'job-log', '41720545805566548a51bdf3ad3bbd1a3a2952da78e2536e73d70551c7a179cc', false, '2025-06-01 12:00:20.318139+00'),
	(5, 'archive-by-id', '850891e05a5e0e0f38331449345eb9984389aba9e33afc1caf0a6d91553c866d', false, '2025-06-01 12:00:20.322873+00'),
	(6, 'readable-view', '98ccdb150070193f5e0e55347879a3d4360b3ed77ad21ad943f000cc5d344428', false, '2025-06-01 12:00:20.370308+00'),
	(7, 'types-aside', '9ae15512e02dbe5a485109a7c158db07856086878c81488d2f8a6550f8be12a3', false, '2025-06-01 12:00:20.470693+00'),
	(8, 'left-out', 'e34d1609cf0a2c9c24704c847d0b3aa5592183e7dd9a4a8d1ad471870f3eff91', false, '2025-06-01 12:00:20.573196+00'),
	(9, 'topics', '8b264bdc8f344783cba3544fc259a9b1e7eda744c237cf06aab9e834aa538b0d', false, '2025-06-01 12:00:20.605685+00'),
	(10, 'schedules', 'c3f5cb9f9aced699a125636ef449d151731e6be66736f4ae999f03321c6bc4be', false, '2025-06-01 12:00:20.717373+00'),
	(11, 'links', 'f21522b604da9643d5b8198cafa2e3eb9a503943365d77fa1331e1941886ab9f', false, '2025-06-01 12:00:20.78182+00'),
	(12, 'series', 'cd5e5b57e0f41dd5830313b91e3aa3ce4993a452cedd544156cb981318bb8410', false, '2025-06-01 12:00:20.784741+00'),
	(13, 'pauses', '5e7f655fd6504e7500a0594c8186b2046734b46ebec44c696c0bae6a8099f00f', false, '2025-06-01 12:00:20.863201+00'),
	(14, 'timed', '665768945e18be66c7b1d45073638669877fb6129b4e751a4643a3261490774e', false, '2025-06-01 12:00:20.892791+00'),
	(15, 'streams', 'c36f9fe97408459f3cbb25627a58de4c55fc89acbee9738f9a2e39e23972ae96', false, '2025-06-01 12:00:20.989085+00'),
	(16, 'feed', '35568ccbaf62192f69fe80bd952b5bd3d9cc795499f34f2f0678f97a24fb411f', false, '2025-06-01 12:00:21.095181+00'),
	(17, 'steps', '5b4e580c82085ef7bb81e8f6d5478cb013d8d39d7be0beb290b709a29dd560ef', false, '2025-06-01 12:00:21.137605+00'),
	(18, 'feed-moves', '257a6a6e4b154e77f750735803af776a0855e74d45c9267ecc8a7ea964c167f4', false, '2025-06-01 12:00:21.158674+00'),
	(19, 'event-write', '4fe1b1d03d39442b90480be5c061e901e4d2af6c102c84f53b6d9e3f68121165', false, '2025-06-01 12:00:21.217484+00'),
	(20, 'step-take', '84b391b1c4731179f5d73004854fe36871d4f439e21e94a90056202d51b838c8', false, '2025-06-01 12:00:21.302985+00'),
	(21, 'archived-signals', '9ce48bd5e90afe9f4e74f352dbaf6b9ea362329ca8976affb1b9957e2c14ffff', false, '2025-06-01 12:00:21.356305+00'),
	(22, 'consumers', 'c0fa9bb3ca466b31bc1d8f84f14a2aef700586967a9c3e70aaccdf2faf1dd2f4', false, '2025-06-01 12:00:21.365658+00'),
	(23, 'key-flow', 'aa785cab0c2a383f89ba1d6976d3ac911553006381090856d6237ebb8e6615ab', false, '2025-06-01 12:00:21.395788+00'),
	(24, 'deduplication', 'a6d5e8ce5edf03ce77c66cf438130ec6ffdff7a614ab58fb1042c8c72ad862c9', false, '2025-06-01 12:00:21.439647+00'),
	(25, 'key-types', '99a41ba7f73677a827066fa43ed1453fbe48c550659164bad4899addaa08a5bb', false, '2025-06-01 12:00:21.461193+00'),
	(26, 'live-output', 'bdf7e6bca605a9e2a879f4c0f66bb286b6ebd48ca973ee10ea6ba9d548b4567e', false, '2025-06-01 12:00:21.471404+00'),
	(27, 'enqueue-function', '60a0d16937dbd273580510061953956dcb40e1a85f9da58f227aa1c5ecf4f42f', false, '2025-06-01 12:00:21.480789+00'),
	(28, 'job-insert', 'd0a693d7ffd2b30c21cfa8b06379fecc42fab31317894487e8f171518063e7d7', false, '2025-06-01 12:00:21.548861+00'),
	(29, 'shared-queue', '5ab7ed13c4c5a987bad0e201b1cd02260df2bee4c863434ebfa332b45064193d', false, '2025-06-01 12:00:21.553348+00'),
	(30, 'batch-leases', '636b2f3bc7d80e5867a8241dbca76bf048ed69140fde6a9cf1395b63c0914da5', false, '2025-06-01 12:00:21.705233+00'),
	(31, 'claim-lock', '44ab481ec77829816131da19ad452d4cea15ed656089e0bf1d6b42bb3f10b2e3', false, '2025-06-01 12:00:21.846224+00');
INSERT INTO holdfast.namespace OVERRIDING SYSTEM VALUE VALUES
	(1, 'other', 'c94382e8-bb69-44de-9a4d-a19f02e4b652'),
	(2, 'default', '7983716a-9c76-4aa9-904f-b3b88cd9b4a7'),
	(3, 'workflows', '34b1cf06-ddb4-4039-86f6-1c5450e91793'),
	(4, 'features', 'b9904888-6132-47a6-b2c7-eabb58085368'),
	(5, 'crash', '96ef8704-a6e3-4a43-801a-cacdec4199ca');
INSERT INTO holdfast.parent VALUES
	(NULL, NULL, NULL, NULL, NULL, 3, 0, 0, false, 'held/01JWNNVJVX4NSH2W6SH53DBYS1', NULL, NULL),
	(66, 1748779259792, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNNVJKRCX986S5F79GTBEAS', 'default', 'completed'),
	(67, 1748779258766, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNNVJQ356KG320A9JGSAA57', 'default', 'dlq'),
	(78, 1748779278946, NULL, NULL, NULL, 4, 1, 0, true, 'default/01JWNNW62Y62Y3ZR636SWFR32Z', 'default', 'dlq'),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNW6FFFNSGRJ5JH10SZHWN', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNW6H0EF4VZFTV68A1617S', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNW7QGVMEC7PJC4ZDA4000', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNW7QGVMEC7PJC4ZDA4001', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNW7QFP8EG92P3DY8SE001', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNW7QFP8EG92P3DY8SE002', NULL, NULL),
	(84, 1748779281239, NULL, NULL, NULL, 4, 1, 0, false, 'default/01JWNNW7QFP8EG92P3DY8SE000', 'default', 'completed'),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNWCMH56DG38JDJ2Y0ZASN', NULL, NULL),
	(NULL, NULL, NULL, NULL, NULL, 4, 0, 0, false, 'default/01JWNNWD251JP5CS74XY9T6TJP', NULL, NULL);
INSERT INTO holdfast.part OVERRIDING SYSTEM VALUE VALUES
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
INSERT INTO holdfast.schedule VALUES
	(3, 'hourly', '070a3da48fc020939093a52c', 1748782860823, '{"form":1,"plan":{"rule":{"everyMs":3600000,"from":1748779260823},"startAt":null,"endAt":null,"overlap":"skip","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"hourly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748782860823,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'nightly', '8f8cbb243c04dcbb3a3ae008', 1748826000000, '{"form":1,"plan":{"rule":{"cron":"0 3 * * *","timeZone":"Europe/Berlin"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"nightly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748826000000,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'paused', 'a36a2ae8c0a3c14e4c1abc59', NULL, '{"form":1,"plan":{"rule":{"cron":"@daily","timeZone":"UTC"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"paused\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748822400000,"isPaused":true,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}');
INSERT INTO holdfast.sent VALUES
	(1748779261366, 3, 2, '31ff633d6b977dabb4fa3871', '[[0, 1]]'),
	(1748779297147, 5, 3, 'f5a57f7b67aa6b30210c1871', '[[0, 1]]'),
	(1748779297268, 5, 3, 'f3c6e1a454e81b71e93be1b3', '[[0, 2]]'),
	(1748779297374, 5, 3, '0001e776ec2b39d88a595ce8', '[[0, 3]]');
INSERT INTO holdfast.series VALUES
	(60000, 1748779200000, 2, '', '', '{0,0,1}'),
	(60000, 1748779200000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 2, 'values', 'echo', '{17,0,0,0,0,0,0,2,0,9,0,6,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,17}'),
	(600000, 1748779200000, 2, '', '', '{0,0,1}'),
	(600000, 1748779200000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 2, 'values', 'echo', '{17,0,0,0,0,0,0,2,0,9,0,6,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,17}'),
	(60000, 1748779200000, 2, 'acts', 'act', '{5,4,2,0,8,0,0,0,1,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,3,0,2,5}'),
	(600000, 1748779200000, 2, 'acts', 'act', '{5,4,2,0,8,0,0,0,1,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,3,0,2,5}'),
	(60000, 1748779260000, 3, '', '', '{0,0,0,1}'),
	(60000, 1748779260000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 3, 'default', 'part', '{1,0,1,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(600000, 1748779200000, 3, '', '', '{0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'part', '{1,0,1,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(60000, 1748779260000, 4, 'default', 'booking', '{0,0,2,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}'),
	(60000, 1748779260000, 4, 'default', 'segment', '{1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 4, 'default', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'default', 'booking', '{0,0,2,0,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}'),
	(600000, 1748779200000, 4, 'default', 'segment', '{1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'default', 'task', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 4, 'secrets', 'task', '{1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 4, 'secrets', 'task', '{1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 5, 'unique', 'quick', '{1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 5, 'unique', 'quick', '{1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}');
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
	(1, 1748779301234000, 1748779331234, 5, 3, 0, 'billing', 'vm-2503-9b90692f', '{"heldBy":1748779301234000,"crashes":0,"through":0,"suspect":null}');
INSERT INTO holdfast.throttle VALUES
	(2, 'limited', 'IN_FLIGHT_EXCEEDED', 1, 1748779240871, 1748779240871),
	(4, 'hooks', 'ENQUEUE_RATE_EXCEEDED', 1, 1748779281209, 1748779281209);
INSERT INTO holdfast.topic VALUES
	(3, 'ledger', 2, NULL, 0, 0, 1, 0, 0),
	(5, 'ledger', 4, 1, 256, 0, 1, 0, 0);
INSERT INTO holdfast.unknown_type VALUES
	(5, 'postponed', 'unhandled', 1748779296684, 1748779296684);
INSERT INTO holdfast.worker VALUES
	(2, 'dead-worker', 1748779239689, '{"lanes":["lost","limited"],"moreLanes":0,"types":["act"],"leaseMs":30000,"host":"vm","pid":696,"nodeVersion":"20.20.2","version":"0.6.1","concurrency":6,"running":0,"isStopping":false,"moreTypes":0,"upMs":20}'),
	(5, 'batches-worker', 1748779300970, '{"lanes":["batches"],"moreLanes":0,"types":["quick","slow","batch","steps"],"leaseMs":600000,"host":"vm","pid":2503,"nodeVersion":"20.20.2","version":"0.6.1","concurrency":40,"running":0,"isStopping":false,"moreTypes":0,"upMs":1}'),
	(5, 'ledger-worker', 1748779300983, '{"lanes":["ledger"],"moreLanes":0,"types":["quick","slow","batch","steps"],"leaseMs":600000,"host":"vm","pid":2503,"nodeVersion":"20.20.2","version":"0.6.1","concurrency":40,"running":0,"isStopping":false,"topics":["ledger"],"moreTypes":0,"upMs":0}'),
	(5, 'steps-worker', 1748779301067, '{"lanes":["steps"],"moreLanes":0,"types":["quick","slow","batch","steps"],"leaseMs":600000,"host":"vm","pid":2503,"nodeVersion":"20.20.2","version":"0.6.1","concurrency":40,"running":0,"isStopping":false,"moreTypes":0,"upMs":0}'),
	(5, 'vm-2503-9b90692f@orders/billing', 1748779301195, '{"lanes":[],"moreLanes":0,"types":[],"leaseMs":30000,"host":"vm","pid":2503,"nodeVersion":"20.20.2","version":"0.6.1","concurrency":6,"running":0,"isStopping":false,"groups":["orders/billing"],"moreTypes":0,"upMs":94}'),
	(5, 'bulk-worker', 1748779301613, '{"lanes":["bulk"],"moreLanes":0,"types":["quick","slow","batch","steps"],"leaseMs":600000,"host":"vm","pid":2503,"nodeVersion":"20.20.2","version":"0.6.1","concurrency":40,"running":0,"isStopping":false,"moreTypes":0,"upMs":0}');
SELECT pg_catalog.setval('holdfast.deduplication_deferred_seq_seq', 1, true);
SELECT pg_catalog.setval('holdfast.event_waiting_seq_seq', 5, true);
SELECT pg_catalog.setval('holdfast.job_seq_seq', 162, true);
SELECT pg_catalog.setval('holdfast.namespace_ns_seq', 5, true);
SELECT pg_catalog.setval('holdfast.part_part_seq', 10, true);
SELECT pg_catalog.setval('holdfast.stream_stream_id_seq', 3, true);
ALTER TABLE ONLY holdfast.attempt
    ADD CONSTRAINT attempt_pkey PRIMARY KEY (job_seq, lease_epoch);
ALTER TABLE ONLY holdfast.batch_lease
    ADD CONSTRAINT batch_lease_pkey PRIMARY KEY (ns, token);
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
CREATE TRIGGER batch_lease_guard BEFORE DELETE OR UPDATE ON holdfast.job FOR EACH ROW WHEN (((old.state = 'queued'::text) AND (NOT old.parked) AND (current_setting('holdfast_batch.checked'::text, true) IS DISTINCT FROM 'on'::text) AND holdfast.batch_lease_may_list(old.ns, old.lane, old.seq))) EXECUTE FUNCTION holdfast.batch_lease_guard();
CREATE TRIGGER batch_lease_limit AFTER INSERT OR UPDATE OF limited ON holdfast.lane FOR EACH ROW WHEN (new.limited) EXECUTE FUNCTION holdfast.batch_lease_limit();
CREATE TRIGGER feed_watch AFTER UPDATE OF is_fed, has_moves ON holdfast.stream FOR EACH ROW WHEN ((((new.is_fed AND new.has_moves) IS TRUE) <> ((old.is_fed AND old.has_moves) IS TRUE))) EXECUTE FUNCTION holdfast.feed_watch();
REVOKE ALL ON FUNCTION holdfast.batch_lease_guard() FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.batch_lease_limit() FROM PUBLIC;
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
