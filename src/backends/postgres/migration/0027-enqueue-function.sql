-- The public `enqueue` function, for triggers and for producers in other languages. It stores the same job as a client
-- that enqueues a job type by name. The other functions are private, and run with the settings of `enqueue`.

CREATE FUNCTION holdfast.enqueue_reject(field text, problem text, code text DEFAULT '22023') RETURNS void
LANGUAGE plpgsql AS $body$
BEGIN
  RAISE EXCEPTION USING MESSAGE = field || ': ' || problem, COLUMN = field, ERRCODE = code;
END
$body$;

-- JavaScript measures text in UTF-16 units, so a character outside the basic plane counts twice.
CREATE FUNCTION holdfast.enqueue_is_text(value text, max_chars integer) RETURNS boolean
LANGUAGE plpgsql IMMUTABLE AS $body$
BEGIN
  IF value IS NULL OR char_length(value) NOT BETWEEN 1 AND max_chars THEN RETURN false; END IF;
  RETURN value !~ E'[\\u0001-\\u001f\\u007f-\\u009f]'
    AND char_length(regexp_replace(value, E'[\\U00010000-\\U0010ffff]', '..', 'g')) <= max_chars;
END
$body$;

CREATE FUNCTION holdfast.enqueue_show(value text) RETURNS text
LANGUAGE plpgsql STABLE AS $body$
BEGIN
  IF char_length(value) > 40 THEN value := left(value, 40) || '...'; END IF;
  RETURN coalesce(to_json(value)::text, 'NULL');
END
$body$;

CREATE FUNCTION holdfast.enqueue_check_text(field text, value text, max_chars integer) RETURNS void
LANGUAGE plpgsql AS $body$
BEGIN
  IF holdfast.enqueue_is_text(value, max_chars) THEN RETURN; END IF;
  PERFORM holdfast.enqueue_reject(
    field, format('expected text of 1 to %s printable characters; got %s', max_chars, holdfast.enqueue_show(value))
  );
END
$body$;

CREATE FUNCTION holdfast.enqueue_check_name(field text, value text) RETURNS void
LANGUAGE plpgsql AS $body$
BEGIN
  IF char_length(value) <= 128 AND value COLLATE "C" ~ '^[A-Za-z0-9_.-]+$' THEN RETURN; END IF;
  PERFORM holdfast.enqueue_reject(
    field, 'expected text of 1 to 128 characters of A-Z a-z 0-9 _ . -; got ' || holdfast.enqueue_show(value)
  );
END
$body$;

-- Returns the value as it is stored.
CREATE FUNCTION holdfast.enqueue_json(field text, value jsonb, max_bytes integer) RETURNS json
LANGUAGE plpgsql AS $body$
DECLARE
  encoded text := value::text;
BEGIN
  IF octet_length(encoded) > max_bytes THEN
    PERFORM holdfast.enqueue_reject(field, format(
      '%s bytes exceed the limit of %s bytes; store the data in a table and pass its id',
      octet_length(encoded), max_bytes
    ), '54000');
  END IF;
  IF value @? 'strict $.**{64} ? (@.type() == "object" || @.type() == "array")' THEN
    PERFORM holdfast.enqueue_reject(field, 'it is nested deeper than 64 levels; pass a flatter value', '54000');
  END IF;
  RETURN encoded::json;
END
$body$;

CREATE FUNCTION holdfast.enqueue_duration_ms(field text, value interval) RETURNS bigint
LANGUAGE plpgsql AS $body$
DECLARE
  ms numeric := extract(epoch FROM value)::numeric * 1000;
BEGIN
  -- The client's limit is 100 years of 365 days.
  IF ms NOT BETWEEN 0 AND 3153600000000 THEN
    PERFORM holdfast.enqueue_reject(field, format('expected an interval from 0 to 36500 days; got %s', value));
  END IF;
  RETURN round(ms);
END
$body$;

CREATE FUNCTION holdfast.enqueue_instant_ms(field text, value timestamptz) RETURNS bigint
LANGUAGE plpgsql AS $body$
BEGIN
  IF NOT isfinite(value) OR value > '275760-09-13 00:00:00+00' THEN
    PERFORM holdfast.enqueue_reject(field, format('expected a finite time before the year 275760; got %s', value));
  END IF;
  RETURN round(extract(epoch FROM value)::numeric * 1000);
END
$body$;

-- The default trace id, from the same places as in the client.
CREATE FUNCTION holdfast.enqueue_trace_id(metadata jsonb, input jsonb) RETURNS text
LANGUAGE plpgsql AS $body$
DECLARE
  candidate jsonb;
BEGIN
  FOREACH candidate IN ARRAY ARRAY[
    metadata -> 'traceId', metadata -> 'trace_id', input -> 'traceId', input -> 'trace_id',
    input -> 'metadata' -> 'traceId', input -> 'metadata' -> 'trace_id'
  ] LOOP
    CONTINUE WHEN jsonb_typeof(candidate) IS DISTINCT FROM 'string';
    IF holdfast.enqueue_is_text(candidate #>> '{}', 128) THEN RETURN candidate #>> '{}'; END IF;
  END LOOP;
  RETURN NULL;
END
$body$;

-- A ULID. The two characters after the time hold the microseconds, so that ids sort in creation order within one
-- millisecond. The other 14 characters are random.
CREATE FUNCTION holdfast.enqueue_ulid(time_us bigint) RETURNS text
LANGUAGE plpgsql AS $body$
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
$body$;

-- SHA-1 (FIPS 180-4) as hexadecimal text. Workers derive their NOTIFY channel and the marks of their queues from it,
-- and PostgreSQL has it only in an extension.
CREATE FUNCTION holdfast.enqueue_sha1(message bytea) RETURNS text
LANGUAGE plpgsql IMMUTABLE AS $body$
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
$body$;

-- Wakes the queue's workers at commit. A setting lists the queues that this transaction has notified, to save the
-- hashing. A rollback to a savepoint undoes both the setting and the notification.
CREATE FUNCTION holdfast.enqueue_notify(namespace text, queue text) RETURNS void
LANGUAGE plpgsql AS $body$
DECLARE
  schema_name text := (parse_ident('holdfast.job'))[1];
  entry text := format('[%s/%s/%s]', schema_name, namespace, queue);
  notified text := coalesce(current_setting('holdfast_enqueue.notified', true), '');
  channel_source bytea;
BEGIN
  IF strpos(notified, entry) > 0 THEN RETURN; END IF;
  -- Only recent entries are retained. PostgreSQL merges repeated notifications.
  PERFORM set_config('holdfast_enqueue.notified', left(entry || notified, 4000), true);
  channel_source := convert_to(schema_name, 'UTF8') || decode('00', 'hex') || convert_to(namespace, 'UTF8');
  PERFORM pg_notify(
    'holdfast_' || left(holdfast.enqueue_sha1(channel_source), 32),
    left(holdfast.enqueue_sha1(convert_to(queue, 'UTF8')), 8)
  );
END
$body$;

-- Only the default namespace is created on demand. No worker would ever run the jobs of a misspelled one.
CREATE FUNCTION holdfast.enqueue_namespace(in_name text) RETURNS integer
LANGUAGE plpgsql AS $body$
DECLARE
  space integer;
BEGIN
  LOOP
    SELECT ns INTO space FROM holdfast.namespace WHERE name = in_name;
    IF FOUND THEN RETURN space; END IF;
    IF in_name <> 'default' THEN
      PERFORM holdfast.enqueue_reject('namespace', format(
        '%s does not exist. Check the name, or connect a client or worker to the namespace once', in_name
      ));
    END IF;
    INSERT INTO holdfast.namespace (name) VALUES (in_name) ON CONFLICT DO NOTHING;
  END LOOP;
END
$body$;

-- Takes an idempotency key for a new job, or finds the job that has it. Returns the id of the key's owner. If an open
-- transaction has inserted the key, the insert waits for its outcome.
CREATE FUNCTION holdfast.enqueue_take_key(space integer, in_queue text, in_key text, new_id text) RETURNS text
LANGUAGE plpgsql AS $body$
DECLARE
  owner_id text;
BEGIN
  LOOP
    INSERT INTO holdfast.key (ns, lane, key, id) VALUES (space, in_queue, in_key, new_id) ON CONFLICT DO NOTHING;
    IF FOUND THEN RETURN new_id; END IF;
    SELECT id INTO owner_id FROM holdfast.key WHERE ns = space AND lane = in_queue AND key = in_key;
    CONTINUE WHEN NOT FOUND;
    -- One statement reads both tables, because a job moves between them when it finishes.
    IF EXISTS (SELECT FROM holdfast.job WHERE ns = space AND id = owner_id)
      OR EXISTS (SELECT FROM holdfast.archive WHERE ns + 0 = space AND id = owner_id)
    THEN
      RETURN owner_id;
    END IF;
    -- A sweep truncates the job table, which then looks empty to an older snapshot.
    IF pg_relation_filenode('holdfast.job'::regclass)
      <> (SELECT relfilenode FROM pg_class WHERE oid = 'holdfast.job'::regclass)
    THEN
      RAISE serialization_failure USING MESSAGE = 'could not serialize access because the job table was rewritten';
    END IF;
    -- The owner was deleted, so the key is free.
    DELETE FROM holdfast.key WHERE ns = space AND lane = in_queue AND key = in_key AND id = owner_id;
  END LOOP;
END
$body$;

-- Runs as its owner, so that a producer needs no privileges on the tables. Sequential scans are disabled because a
-- session keeps its plans, and may have made them while the tables were empty.
CREATE FUNCTION holdfast.enqueue(
  type text,
  input jsonb DEFAULT NULL,
  queue text DEFAULT 'default',
  priority integer DEFAULT NULL,
  delay interval DEFAULT NULL,
  run_at timestamptz DEFAULT NULL,
  deadline timestamptz DEFAULT NULL,
  timeout interval DEFAULT NULL,
  max_attempts integer DEFAULT NULL,
  idempotency_key text DEFAULT NULL,
  concurrency_key text DEFAULT NULL,
  metadata jsonb DEFAULT NULL,
  trace_id text DEFAULT NULL,
  namespace text DEFAULT 'default',
  notify boolean DEFAULT true
) RETURNS text
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off AS $body$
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
  PERFORM holdfast.enqueue_check_text('type', type, 128), holdfast.enqueue_check_name('queue', queue),
    holdfast.enqueue_check_name('namespace', namespace);
  -- The dashboard runs the jobs of this queue as bulk operations.
  IF queue = 'holdfast' || '.operations' THEN
    PERFORM holdfast.enqueue_reject('queue', queue || ' is reserved by Holdfast; use another queue');
  END IF;
  stored_input := holdfast.enqueue_json('input', coalesce(input, 'null'), 1048576);
  IF metadata <> 'null' THEN
    IF jsonb_typeof(metadata) <> 'object' THEN
      PERFORM holdfast.enqueue_reject('metadata', 'expected a JSON object; got a JSON ' || jsonb_typeof(metadata));
    ELSIF metadata ? '$holdfast' THEN
      PERFORM holdfast.enqueue_reject('metadata', 'the key $holdfast is reserved by Holdfast; use another key');
    END IF;
    stored_metadata := holdfast.enqueue_json('metadata', metadata, 16384);
  END IF;
  IF delay IS NOT NULL AND run_at IS NOT NULL THEN
    PERFORM holdfast.enqueue_reject('delay', 'set either delay or run_at, not both');
  ELSIF delay IS NOT NULL THEN
    run_at_ms := now_ms + holdfast.enqueue_duration_ms('delay', delay);
  ELSIF run_at IS NOT NULL THEN
    -- A time in the past would let the job overtake jobs that are already queued.
    run_at_ms := greatest(now_ms, holdfast.enqueue_instant_ms('run_at', run_at));
  END IF;
  IF deadline IS NOT NULL THEN deadline_ms := holdfast.enqueue_instant_ms('deadline', deadline); END IF;
  IF timeout IS NOT NULL THEN attempt_timeout_ms := nullif(holdfast.enqueue_duration_ms('timeout', timeout), 0); END IF;
  IF max_attempts NOT BETWEEN 1 AND 10000 THEN
    PERFORM holdfast.enqueue_reject('max_attempts', 'expected a whole number from 1 to 10000; got ' || max_attempts);
  END IF;
  IF idempotency_key IS NOT NULL THEN
    PERFORM holdfast.enqueue_check_text('idempotency_key', idempotency_key, 512);
  END IF;
  IF trace_id IS NOT NULL THEN PERFORM holdfast.enqueue_check_text('trace_id', trace_id, 128); END IF;
  IF concurrency_key IS NOT NULL THEN
    PERFORM holdfast.enqueue_check_text('concurrency_key', concurrency_key, 256);
    IF octet_length(convert_to(concurrency_key, 'UTF8')) > 256 THEN
      PERFORM holdfast.enqueue_reject(
        'concurrency_key', 'expected at most 256 bytes of UTF-8; got ' || holdfast.enqueue_show(concurrency_key)
      );
    END IF;
  END IF;

  space := holdfast.enqueue_namespace(namespace);
  SELECT gate.topic, gate.rate_limit, gate.fair INTO settings
  FROM holdfast.gate AS gate
  WHERE gate.ns = space AND gate.lane = queue;
  IF settings.topic THEN
    PERFORM holdfast.enqueue_reject(
      'queue', queue || ' is a topic, which this function does not support. Enqueue over HTTP or with a client', '0A000'
    );
  ELSIF settings.rate_limit > 0 THEN
    PERFORM holdfast.enqueue_reject('queue', queue || ' has an enqueueRate, which this function does not support. '
      'Remove the limit, or enqueue over HTTP or with a client', '0A000');
  END IF;

  job_id := queue || '/' || holdfast.enqueue_ulid(now_us);
  IF idempotency_key IS NOT NULL THEN
    owner_id := holdfast.enqueue_take_key(space, queue, idempotency_key, job_id);
    IF owner_id <> job_id THEN RETURN owner_id; END IF;
  END IF;
  -- A fair queue parks ready jobs by key. Character 1 is the label for jobs without a key.
  is_parked := settings.fair IS TRUE AND run_at_ms <= now_ms;
  stored_key := coalesce(concurrency_key, CASE WHEN is_parked THEN chr(1) END);
  INSERT INTO holdfast.job AS job (
    ns, id, lane, idempotency_key, state, type, priority, created_at, updated_at, run_at, deadline_at, timeout_ms,
    max_attempts, max_attempts_fixed, max_crashes, metadata, trace_id, payload, concurrency_key, parked
  ) VALUES (
    space, job_id, queue, idempotency_key, CASE WHEN run_at_ms > now_ms THEN 'scheduled' ELSE 'queued' END, type,
    coalesce(priority, 0), now_ms, now_ms, run_at_ms, deadline_ms, attempt_timeout_ms,
    coalesce(max_attempts, 7), max_attempts IS NOT NULL, 3, stored_metadata,
    coalesce(trace_id, holdfast.enqueue_trace_id(metadata, input)), stored_input, stored_key, is_parked
  )
  RETURNING job.seq INTO job_seq;
  IF is_parked THEN PERFORM holdfast.key_hint_add(space, queue, stored_key, job_seq); END IF;
  IF notify IS NOT FALSE THEN PERFORM holdfast.enqueue_notify(namespace, queue); END IF;
  RETURN job_id;
END
$body$;

REVOKE ALL ON FUNCTION
  holdfast.enqueue, holdfast.enqueue_reject, holdfast.enqueue_is_text, holdfast.enqueue_show,
  holdfast.enqueue_check_text, holdfast.enqueue_check_name, holdfast.enqueue_json, holdfast.enqueue_duration_ms,
  holdfast.enqueue_instant_ms, holdfast.enqueue_trace_id, holdfast.enqueue_ulid, holdfast.enqueue_sha1,
  holdfast.enqueue_notify, holdfast.enqueue_namespace, holdfast.enqueue_take_key
FROM PUBLIC;
