-- The public `enqueue` function, for triggers and for producers in other languages. It stores the same job as a client
-- that enqueues a job type by name. The `enqueue_` functions are private, and run with the settings of `enqueue`.

-- Returns the id of the new job, or of the job of this type that already has the idempotency key.
--
-- Runs as its owner, so that a producer needs no privileges on the tables. Sequential scans are disabled because a
-- session keeps its plans, and may have made them while the tables were empty.
CREATE OR REPLACE FUNCTION holdfast.enqueue(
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
  notify boolean DEFAULT true,
  sequence text DEFAULT NULL
) RETURNS text
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET enable_seqscan = off AS $body$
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
  PERFORM holdfast.enqueue_check_text('type', type, 128), holdfast.enqueue_check_name('queue', queue),
    holdfast.enqueue_check_name('namespace', namespace);
  -- The dashboard runs the jobs of this queue as bulk operations. The name is split, because the installer replaces the
  -- schema name wherever a dot follows it.
  IF queue = 'holdfast' || '.operations' THEN
    PERFORM holdfast.enqueue_reject('queue', queue || ' is reserved by Holdfast; use another queue');
  END IF;
  stored_input := holdfast.enqueue_json('input', coalesce(input, 'null'), max_input_bytes);
  -- Skips both SQL NULL and JSON null.
  IF metadata <> 'null' THEN
    IF jsonb_typeof(metadata) <> 'object' THEN
      PERFORM holdfast.enqueue_reject('metadata', 'expected a JSON object; got a JSON ' || jsonb_typeof(metadata));
    ELSIF metadata ? '$holdfast' THEN
      PERFORM holdfast.enqueue_reject('metadata', 'the key $holdfast is reserved by Holdfast; use another key');
    END IF;
    stored_metadata := holdfast.enqueue_json('metadata', metadata, max_metadata_bytes);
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
  IF timeout IS NOT NULL AND attempt_timeout_ms IS NULL THEN
    -- A timeout of zero means none. Record that it was explicit, so that no default timeout replaces it.
    stored_metadata := coalesce(stored_metadata::jsonb, '{}') || '{"$holdfast": {"overrides": ["timeout"]}}';
  END IF;
  IF max_attempts NOT BETWEEN 1 AND 10000 THEN
    PERFORM holdfast.enqueue_reject('max_attempts', 'expected a whole number from 1 to 10000; got ' || max_attempts);
  END IF;
  IF idempotency_key IS NOT NULL THEN
    PERFORM holdfast.enqueue_check_text('idempotency_key', idempotency_key, 512);
  END IF;
  IF trace_id IS NOT NULL THEN PERFORM holdfast.enqueue_check_text('trace_id', trace_id, 128); END IF;
  IF sequence IS NOT NULL THEN PERFORM holdfast.enqueue_check_text('sequence', sequence, 512); END IF;
  IF concurrency_key IS NOT NULL THEN
    PERFORM holdfast.enqueue_check_text('concurrency_key', concurrency_key, 256);
    IF octet_length(convert_to(concurrency_key, 'UTF8')) > 256 THEN
      PERFORM holdfast.enqueue_reject(
        'concurrency_key', 'expected at most 256 bytes of UTF-8; got ' || holdfast.enqueue_show(concurrency_key)
      );
    END IF;
  END IF;

  -- Step 2: reject the queues that need a client.
  ns_id := holdfast.enqueue_namespace(namespace);
  SELECT limiter.topic, limiter.rate_limit, limiter.fair INTO settings
  FROM holdfast.enqueue_limiter AS limiter
  WHERE limiter.namespace_id = ns_id AND limiter.queue = queue;
  IF settings.topic THEN
    PERFORM holdfast.enqueue_reject(
      'queue', queue || ' is a topic, which this function does not support. Enqueue over HTTP or with a client',
      not_supported
    );
  ELSIF settings.rate_limit > 0 THEN
    PERFORM holdfast.enqueue_reject('queue', queue || ' has an enqueueRate, which this function does not support. '
      'Remove the limit, or enqueue over HTTP or with a client', not_supported);
  END IF;

  -- Step 3: insert the job, unless another job has its idempotency key.
  job_id := queue || '/' || holdfast.enqueue_ulid(now_us);
  IF idempotency_key IS NOT NULL THEN
    owner_id := holdfast.enqueue_take_key(ns_id, queue, idempotency_key, job_id);
    IF owner_id <> job_id THEN
      -- One statement reads both tables, as in `enqueue_take_key`.
      owner_type := coalesce(
        (SELECT job.type FROM holdfast.job AS job WHERE job.namespace_id = ns_id AND job.id = owner_id),
        (SELECT done.type FROM holdfast.archive AS done WHERE done.namespace_id + 0 = ns_id AND done.id = owner_id LIMIT 1)
      );
      IF owner_type NOT IN (type, deleted_type) THEN
        PERFORM holdfast.enqueue_reject('idempotency_key', format(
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
  INSERT INTO holdfast.job AS job (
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
    stored_metadata, coalesce(trace_id, holdfast.enqueue_trace_id(metadata, input)),
    stored_input, stored_key, is_parked,
    sequence, CASE WHEN sequence IS NOT NULL THEN true END
  )
  RETURNING job.seq INTO job_seq;
  IF is_parked THEN PERFORM holdfast.key_hint_add(ns_id, queue, stored_key, job_seq); END IF;
  -- Jobs with the same sequence key run one at a time. After the commit, a claim releases this job if it is the first.
  IF sequence IS NOT NULL THEN
    INSERT INTO holdfast.sequence_deferred (namespace_id, queue, key) VALUES (ns_id, queue, sequence);
  END IF;
  IF notify IS NOT FALSE THEN PERFORM holdfast.enqueue_notify(namespace, queue); END IF;
  RETURN job_id;
END
$body$;
REVOKE ALL ON FUNCTION holdfast.enqueue FROM PUBLIC;

-- Returns the id of a namespace. Only the default namespace is created on demand, because no worker would ever run the
-- jobs of a misspelled one. The loop then reads the new row, which a concurrent call may have inserted.
CREATE OR REPLACE FUNCTION holdfast.enqueue_namespace(in_name text) RETURNS integer
LANGUAGE plpgsql AS $body$
DECLARE
  ns_id integer;
BEGIN
  LOOP
    SELECT namespace_id INTO ns_id FROM holdfast.namespace WHERE name = in_name;
    IF FOUND THEN RETURN ns_id; END IF;
    IF in_name <> 'default' THEN
      PERFORM holdfast.enqueue_reject('namespace', format(
        '%s does not exist. Check the name, or connect a client or worker to the namespace once', in_name
      ));
    END IF;
    INSERT INTO holdfast.namespace (name) VALUES (in_name) ON CONFLICT DO NOTHING;
  END LOOP;
END
$body$;
REVOKE ALL ON FUNCTION holdfast.enqueue_namespace FROM PUBLIC;

-- Takes an idempotency key for a new job, or finds the job that has it. Returns the id of the key's owner. If an open
-- transaction has inserted the key, the insert waits for its outcome. `space` is the id of the namespace.
CREATE OR REPLACE FUNCTION holdfast.enqueue_take_key(space integer, in_queue text, in_key text, new_id text)
RETURNS text LANGUAGE plpgsql AS $body$
DECLARE
  owner_id text;
BEGIN
  LOOP
    INSERT INTO holdfast.key (namespace_id, queue, key, id) VALUES (space, in_queue, in_key, new_id)
    ON CONFLICT DO NOTHING;
    IF FOUND THEN RETURN new_id; END IF;
    SELECT id INTO owner_id FROM holdfast.key WHERE namespace_id = space AND queue = in_queue AND key = in_key;
    CONTINUE WHEN NOT FOUND; -- The key was freed after the insert failed.
    -- One statement reads both tables, because a job moves between them when it finishes. `+ 0` makes the planner use
    -- the archive's index on the id.
    IF EXISTS (SELECT FROM holdfast.job WHERE namespace_id = space AND id = owner_id)
      OR EXISTS (SELECT FROM holdfast.archive WHERE namespace_id + 0 = space AND id = owner_id)
    THEN
      RETURN owner_id;
    END IF;
    -- Maintenance can truncate and refill the job table. It then has a new file, and looks empty to an older snapshot.
    -- The owner may still exist in that case, so compare the current file with the one that this snapshot sees.
    IF pg_relation_filenode('holdfast.job'::regclass)
      <> (SELECT relfilenode FROM pg_class WHERE oid = 'holdfast.job'::regclass)
    THEN
      RAISE serialization_failure USING MESSAGE = 'could not serialize access because the job table was rewritten';
    END IF;
    -- The owner was deleted, so the key is free.
    DELETE FROM holdfast.key WHERE namespace_id = space AND queue = in_queue AND key = in_key AND id = owner_id;
  END LOOP;
END
$body$;
REVOKE ALL ON FUNCTION holdfast.enqueue_take_key FROM PUBLIC;

-- The default trace id, from the same places as in the client. `#>> '{}'` converts a JSON string to text.
CREATE OR REPLACE FUNCTION holdfast.enqueue_trace_id(metadata jsonb, input jsonb) RETURNS text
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
REVOKE ALL ON FUNCTION holdfast.enqueue_trace_id FROM PUBLIC;

-- A ULID. The two characters after the time hold the microseconds, so that ids sort in creation order within one
-- millisecond. The other 14 characters are random.
CREATE OR REPLACE FUNCTION holdfast.enqueue_ulid(time_us bigint) RETURNS text
LANGUAGE plpgsql AS $body$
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
$body$;
REVOKE ALL ON FUNCTION holdfast.enqueue_ulid FROM PUBLIC;
