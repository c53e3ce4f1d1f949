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
    topic boolean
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
    CONSTRAINT job_state_check CHECK ((state = ANY (ARRAY['waiting'::text, 'scheduled'::text, 'queued'::text, 'running'::text, 'retry_wait'::text])))
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='5000', autovacuum_vacuum_cost_delay='0', autovacuum_vacuum_insert_threshold='-1', autovacuum_analyze_scale_factor='0.05', autovacuum_analyze_threshold='1000');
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
    pause_reason text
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
	(28, 1748779232387, 1748779232625, 1748779232387, 1748779232609324, 1748779232625, NULL, NULL, NULL, 1748779232609, 1749038432625, NULL, 0.07704499999999825, 20243, 2, 0, 1, 7, 0, 3, false, false, 'brief/01JWNNTV416GX2J3NDY0QMGQVX', 'brief', 'completed', 'act', '1748779232609324:first-worker:30ed5148bd99d4d88b6714ad.0', 'first-worker', 'brief', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.archive_undated VALUES
	(24, 1748779232358, 1748779232373, 1748779232358, 0, 1748779232373, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNNTV35280EJHDH1MQAN33X', 'acts', 'cancelled', 'act', NULL, NULL, 'cancelled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(23, 1748779232355, 1748779232490, 1748779232355, 0, 1748779232490, 1748779232352, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNNTV318G0KZXNGVJX290Z7', 'acts', 'dlq', 'act', NULL, NULL, NULL, NULL, NULL, 'DEADLINE_EXCEEDED', NULL, NULL, '{"code":"DEADLINE_EXCEEDED","message":"the deadline passed before the job could start"}', NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1748779232267, 1748779232564, 1748779232267, 1748779232499959, 1748779232564, NULL, NULL, NULL, 1748779232499, NULL, NULL, 40.73019499999987, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTV09FZ2KJHMKEXNG7DCD', 'values', 'completed', 'echo', '1748779232499959:first-worker:bb6aad8518b58b69b11c5aae.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, '[{"lease_epoch" : 1748779232499959, "number" : 1, "line" : "{\"at\":1748779232510,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"text\":\"é 漢字 👩‍🚀\",\"list\":[1,2.5,true,false,null],\"empty\":{},\"none\":[]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 1748779232281, 1748779232564, 1748779232281, 1748779232499959, 1748779232564, NULL, NULL, NULL, 1748779232499, NULL, NULL, 37.98608000000013, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTV0CFJ43SXEJJ7W404P3', 'values', 'completed', 'echo', '1748779232499959:first-worker:bb6aad8518b58b69b11c5aae.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, NULL, '"plain text"', NULL, '"plain text"', NULL, '"plain text"', NULL, NULL, '[{"lease_epoch" : 1748779232499959, "number" : 1, "line" : "{\"at\":1748779232512,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"plain text\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 1748779232285, 1748779232564, 1748779232285, 1748779232499959, 1748779232564, NULL, NULL, NULL, 1748779232499, NULL, NULL, 31.92205799999988, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTV0WAY88B8ZPJ2P9P220', 'values', 'completed', 'echo', '1748779232499959:first-worker:bb6aad8518b58b69b11c5aae.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, NULL, '""', NULL, '""', NULL, '""', NULL, NULL, '[{"lease_epoch" : 1748779232499959, "number" : 1, "line" : "{\"at\":1748779232518,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 1748779232288, 1748779232564, 1748779232288, 1748779232499959, 1748779232564, NULL, NULL, NULL, 1748779232499, NULL, NULL, 29.31110200000012, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTV10B1BTEC28500X1TJT', 'values', 'completed', 'echo', '1748779232499959:first-worker:bb6aad8518b58b69b11c5aae.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, NULL, 'null', NULL, 'null', NULL, 'null', NULL, NULL, '[{"lease_epoch" : 1748779232499959, "number" : 1, "line" : "{\"at\":1748779232521,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":null}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(6, 1748779232292, 1748779232564, 1748779232292, 1748779232499959, 1748779232564, NULL, NULL, NULL, 1748779232499, NULL, NULL, 28.736243999999942, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTV1320GXETJARPP1Y7VY', 'values', 'completed', 'echo', '1748779232499959:first-worker:bb6aad8518b58b69b11c5aae.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, NULL, '\x', NULL, '\x', NULL, '\x', NULL, '[{"lease_epoch" : 1748779232499959, "number" : 1, "line" : "{\"at\":1748779232521,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(7, 1748779232303, 1748779232564, 1748779232303, 1748779232499959, 1748779232564, NULL, NULL, NULL, 1748779232499, NULL, NULL, 28.605067999999847, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTV1820ZCSX1QVTTH456Q', 'values', 'completed', 'echo', '1748779232499959:first-worker:bb6aad8518b58b69b11c5aae.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '[{"lease_epoch" : 1748779232499959, "number" : 1, "line" : "{\"at\":1748779232522,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"2024-02-29T12:34:56.789Z\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(25, 1748779232378, 1748779232595, 1748779232378, 1748779232557949, 1748779232595, NULL, NULL, NULL, 1748779232557, NULL, NULL, 0.10193200000003344, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTV3REMZ94NJ1Y33AZZNT', 'acts', 'completed', 'act', '1748779232557949:first-worker:f8b35a3565f8522119ae46df.4', 'first-worker', 'completed', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(26, 1748779232381, 1748779232595, 1748779232381, 1748779232557949, 1748779232595, NULL, NULL, 3600000, 1748779232557, NULL, 1748782832595, 0.05470300000001771, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTV3VADC8ZTJNR8RQ8ZBY', 'acts', 'completed', 'act', '1748779232557949:first-worker:f8b35a3565f8522119ae46df.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(8, 1748779232307, 1748779232660, 1748779232307, 1748779232609324, 1748779232660, NULL, NULL, NULL, 1748779232609, NULL, NULL, 17.532465000000002, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTV1J79GKNK64J6YTTXHW', 'values', 'completed', 'echo', '1748779232609324:first-worker:30ed5148bd99d4d88b6714ad.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '[{"lease_epoch" : 1748779232609324, "number" : 1, "line" : "{\"at\":1748779232615,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[\"1208925819614629174706176\",\"-1\",\"0\"]}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(9, 1748779232310, 1748779232660, 1748779232310, 1748779232609324, 1748779232660, NULL, NULL, NULL, 1748779232609, NULL, NULL, 17.168443000000025, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTV1N8S6AMQXHR5QPSB7E', 'values', 'completed', 'echo', '1748779232609324:first-worker:30ed5148bd99d4d88b6714ad.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '[{"lease_epoch" : 1748779232609324, "number" : 1, "line" : "{\"at\":1748779232615,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[4 bytes]\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(10, 1748779232313, 1748779232660, 1748779232313, 1748779232609324, 1748779232660, NULL, NULL, NULL, 1748779232609, NULL, NULL, 17.024584000000004, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTV1RAWEAT6BSEPD10VHG', 'values', 'completed', 'echo', '1748779232609324:first-worker:30ed5148bd99d4d88b6714ad.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '[{"lease_epoch" : 1748779232609324, "number" : 1, "line" : "{\"at\":1748779232616,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[13 bytes]\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(11, 1748779232316, 1748779232660, 1748779232316, 1748779232609324, 1748779232660, NULL, NULL, NULL, 1748779232609, NULL, NULL, 16.72126400000002, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTV1TA9T57TWP72D2HJ05', 'values', 'completed', 'echo', '1748779232609324:first-worker:30ed5148bd99d4d88b6714ad.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '[{"lease_epoch" : 1748779232609324, "number" : 1, "line" : "{\"at\":1748779232616,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[0,\"NaN\",\"Infinity\",\"-Infinity\"]}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(12, 1748779232319, 1748779232660, 1748779232319, 1748779232609324, 1748779232660, NULL, NULL, NULL, 1748779232609, NULL, NULL, 16.382900000000063, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTV1XCFST010C7V3D9WNY', 'values', 'completed', 'echo', '1748779232609324:first-worker:30ed5148bd99d4d88b6714ad.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '[{"lease_epoch" : 1748779232609324, "number" : 1, "line" : "{\"at\":1748779232616,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"in\":[null,null]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(20, 1748779232349, 1748779232686, 1748779232580, 1748779232649123, 1748779232686, NULL, NULL, NULL, 1748779232649, NULL, NULL, NULL, -1, 2, 0, 2, 2, 0, 3, true, false, 'acts/01JWNNTV2W0TFQWQZQG5JPJVGY', 'acts', 'dlq', 'act', '1748779232649123:first-worker:9a73a2ccc5d8150c8f98df40.2', 'first-worker', NULL, NULL, NULL, 'MAX_ATTEMPTS_EXCEEDED', '{"kind":"immediate","attempts":2,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}', '[{"job_seq":20,"lease_epoch":1748779232557949,"started_at":1748779232557,"finished_at":1748779232580,"duration_ms":0.16994900000008784,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}, 
 {"job_seq":20,"lease_epoch":1748779232649123,"started_at":1748779232649,"finished_at":1748779232686,"duration_ms":0.062447000000020125,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}]', '{"do":"fail"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(27, 1748779232384, 1748779232698, 1748779232384, 1748779232649123, 1748779232698, NULL, NULL, 0, 1748779232649, NULL, NULL, 0.11881300000004558, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTV3Z9Q1N0F1RHVK3G1K4', 'acts', 'completed', 'act', '1748779232649123:first-worker:9a73a2ccc5d8150c8f98df40.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(13, 1748779232322, 1748779232706, 1748779232322, 1748779232625296, 1748779232706, NULL, NULL, NULL, 1748779232625, NULL, NULL, 3.5788400000001275, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTV211VBK8K94RKTMY29W', 'values', 'completed', 'echo', '1748779232625296:first-worker:4395e9aa8905f1d3b1378dc7.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, NULL, '[{"lease_epoch" : 1748779232625296, "number" : 1, "line" : "{\"at\":1748779232633,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"before\\u0000after\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(14, 1748779232327, 1748779232733, 1748779232327, 1748779232649123, 1748779232733, NULL, NULL, NULL, 1748779232649, NULL, NULL, 24.889069999999947, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTV26EYSF55NAJ23B6TGT', 'values', 'completed', 'echo', '1748779232649123:first-worker:9a73a2ccc5d8150c8f98df40.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, NULL, '[{"lease_epoch" : 1748779232649123, "number" : 1, "line" : "{\"at\":1748779232675,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"half � a pair\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(15, 1748779232330, 1748779232733, 1748779232330, 1748779232649123, 1748779232733, NULL, NULL, NULL, 1748779232649, NULL, NULL, 24.85024700000008, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTV296C2P48M2ZZFSWH4T', 'values', 'completed', 'echo', '1748779232649123:first-worker:9a73a2ccc5d8150c8f98df40.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '[{"lease_epoch" : 1748779232649123, "number" : 1, "line" : "{\"at\":1748779232676,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"nul\":\"before\\u0000after\",\"surrogate\":\"half � a pair\",\"emoji\":\"👩‍🚀\"}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(19, 1748779232343, 1748779232733, 1748779232682, 1748779232713990, 1748779232733, NULL, NULL, NULL, 1748779232713, NULL, NULL, 0.056587000000035914, -1, 2, 0, 3, 5, 0, 3, true, false, 'acts/01JWNNTV2PFZ12B8P2D2AAFEC1', 'acts', 'completed', 'act', '1748779232713990:first-worker:2fc9f96c999a716ee3ce29f0.3', 'first-worker', NULL, 'trace-1', NULL, NULL, '{"kind":"immediate","attempts":5,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}', '[{"job_seq":19,"lease_epoch":1748779232557949,"started_at":1748779232557,"finished_at":1748779232580,"duration_ms":1.1310609999998178,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 1","name":"Error","stack":"Error: failure 1","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}, 
 {"job_seq":19,"lease_epoch":1748779232649123,"started_at":1748779232649,"finished_at":1748779232682,"duration_ms":0.21725800000012896,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}]', '{"do":"failTwice"}', NULL, NULL, NULL, '"at last"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(16, 1748779232333, 1748779232741, 1748779232333, 1748779232713990, 1748779232741, NULL, NULL, NULL, 1748779232713, NULL, NULL, 6.597101000000066, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTV2B9W5CCQCF4EPPM14E', 'values', 'completed', 'echo', '1748779232713990:first-worker:2fc9f96c999a716ee3ce29f0.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '[{"lease_epoch" : 1748779232713990, "number" : 1, "line" : "{\"at\":1748779232718,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"integers\":[127,128,-128,-129,255,256,-256,-257,32767,32768,-32768,-32769,65535,65536,-65536,-65537,2147483647,2147483648,-2147483648,-2147483649,4294967295,4294967296,-4294967296,-4294967297,4503599627370495,4503599627370496,-4503599627370496,-4503599627370497],\"fractions\":[0.5,0.1,1e-300,-1.5],\"flags\":[true,false,null]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(17, 1748779232337, 1748779232741, 1748779232337, 1748779232713990, 1748779232741, NULL, NULL, NULL, 1748779232713, NULL, NULL, 6.173757000000023, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTV2E7EYNMSMF392EZGZN', 'values', 'completed', 'echo', '1748779232713990:first-worker:2fc9f96c999a716ee3ce29f0.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '[{"lease_epoch" : 1748779232713990, "number" : 1, "line" : "{\"at\":1748779232719,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"texts\":[\"\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"],\"bytes\":[\"[0 bytes]\",\"[1 bytes]\",\"[2 bytes]\",\"[4 bytes]\",\"[8 bytes]\",\"[16 bytes]\",\"[17 bytes]\",\"[255 bytes]\",\"[256 bytes]\"],\"list\":[0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16],\"keys\":{\"key 0\":0,\"key 1\":1,\"key 2\":2,\"key 3\":3,\"key 4\":4,\"key 5\":5,\"key 6\":6,\"key 7\":7,\"key 8\":8,\"key 9\":9,\"key 10\":10,\"key 11\":11,\"key 12\":12,\"key 13\":13,\"key 14\":14,\"key 15\":15,\"key 16\":16}}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(18, 1748779232341, 1748779232741, 1748779232341, 1748779232713990, 1748779232741, NULL, NULL, NULL, 1748779232713, NULL, NULL, 6.709731000000147, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTV2K8HSBT4HXF40VE58V', 'values', 'completed', 'echo', '1748779232713990:first-worker:2fc9f96c999a716ee3ce29f0.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '[{"lease_epoch" : 1748779232713990, "number" : 1, "line" : "{\"at\":1748779232720,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"inner\":[{\"inner\":\"[array]\"}]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(29, 1748779232790, 1748779232832, 1748779232790, 1748779232808658, 1748779232832, NULL, NULL, NULL, 1748779232808, NULL, NULL, 0.11687899999992624, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTVGM256M19VZMCDKW5VK', 'acts', 'completed', 'act', '1748779232808658:first-worker:2c1cdca5f27ad505a7618656.0', 'first-worker', NULL, NULL, 'acts/01JWNNTV2Y6V1FQVTYPAJZRF2M', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"replayed"}', NULL, NULL, NULL, '{"did":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(21, 1748779232351, 1748779232584, 1748779232351, 1748779232557949, 1748779232584, NULL, NULL, NULL, 1748779232557, NULL, NULL, NULL, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTV2Y6V1FQVTYPAJZRF2M', 'acts', 'dlq', 'act', '1748779232557949:first-worker:f8b35a3565f8522119ae46df.2', 'first-worker', 'dead', NULL, NULL, 'CARD_DECLINED', NULL, NULL, '{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}', '[{"job_seq":21,"lease_epoch":1748779232557949,"started_at":1748779232557,"finished_at":1748779232584,"duration_ms":0.19709000000011656,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}}]', '{"do":"refuse"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'acts/01JWNNTVGM256M19VZMCDKW5VK', NULL),
	(67, 1748779235252, 1748779235533, 1748779235252, 1748779235450185, 1748779235533, NULL, NULL, NULL, 1748779235450, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNTXXKAYA8EN4E6WSDHZNM', 'default', 'dlq', 'part', '1748779235450185:first-worker:b153abaa079e6fa459c67ba5.5', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}', '[{"job_seq":67,"lease_epoch":1748779235450185,"started_at":1748779235450,"finished_at":1748779235533,"duration_ms":2.092053999999962,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(66, 1748779235248, 1748779235602, 1748779235248, 1748779235450185, 1748779235602, NULL, NULL, NULL, 1748779235450, NULL, NULL, 2.10798299999999, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNTXXFEMTYQ5QSSWJW4REG', 'default', 'completed', 'part', '1748779235450185:first-worker:b153abaa079e6fa459c67ba5.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"done"', NULL, NULL, NULL, '{"name":"part","input":"done"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(70, 1748779235337, 1748779235644, 1748779235337, 0, 1748779235644, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 3, 0, 0, 7, 0, 3, false, false, 'default/01JWNNTXZAAGG4FGECES2X2SWN', 'default', 'cancelled', 'join', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNNTXXKAYA8EN4E6WSDHZNM"]}}', '{"code":"PARENT_FAILED","message":"parent job default/01JWNNTXXKAYA8EN4E6WSDHZNM was dead-lettered"}', NULL, 'null', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(65, 1748779235241, 1748779235642, 1748779235241, 1748779235450185, 1748779235642, NULL, NULL, NULL, 1748779235450, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNTXX80GVNR9119BZFGZ1H', 'default', 'dlq', 'order', '1748779235450185:first-worker:b153abaa079e6fa459c67ba5.3', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}', '[{"job_seq":65,"lease_epoch":1748779235450185,"started_at":1748779235450,"finished_at":1748779235642,"duration_ms":73.48974300000009,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779235528, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":5,\"leaseEpoch\":1748779235450185}", "value" : "{\"name\":\"charge\",\"input\":\"dead\"}"}]');
INSERT INTO holdfast.attempt VALUES
	(22, 1748779232557949, 1748779232557, 1748779232580, 0.44833999999991647, 1, 'failed', 'first-worker', '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}');
INSERT INTO holdfast.child VALUES
	(1748779237298, 3, 0, 'default/01JWNNTXXW0GCQ00VANM3HNZCH', 'default', '{"parents":["held/01JWNNTXXT1NDQ3WMRMHCW6Y29"],"onFailure":"cancel","delayMs":0}');
INSERT INTO holdfast.counter VALUES
	(2, 'values', 'completed', 17),
	(2, 'acts', 'completed', 5),
	(2, 'brief', 'completed', 1),
	(2, 'acts', 'dlq', 3),
	(2, 'acts', 'cancelled', 1),
	(3, 'default', 'completed', 1),
	(3, 'default', 'dlq', 2),
	(3, 'default', 'cancelled', 1);
INSERT INTO holdfast.event VALUES
	(1, 1748779235909, 9, 'created', 'k', NULL, '\x82a56f7264657201a26174d40231', NULL),
	(2, 1748779235909, 9, 'created', 'k', NULL, '\x82a56f7264657202a26174d40232', NULL),
	(3, 1748779235909, 9, 'created', 'k', NULL, '\x82a56f7264657203a26174d40233', NULL),
	(1, 1748779235642, 2, 'dlq', 'default/01JWNNTXX80GVNR9119BZFGZ1H', '{"id":"default/01JWNNTXX80GVNR9119BZFGZ1H","lane":"default","type":"order","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779235642}', NULL, NULL),
	(1, 1748779235602, 3, 'completed', 'default/01JWNNTXXFEMTYQ5QSSWJW4REG', '{"id":"default/01JWNNTXXFEMTYQ5QSSWJW4REG","lane":"default","type":"part","state":"completed","attempt":1,"at":1748779235602}', NULL, NULL),
	(1, 1748779235533, 4, 'dlq', 'default/01JWNNTXXKAYA8EN4E6WSDHZNM', '{"id":"default/01JWNNTXXKAYA8EN4E6WSDHZNM","lane":"default","type":"part","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779235533}', NULL, NULL),
	(1, 1748779235644, 7, 'cancelled', 'default/01JWNNTXZAAGG4FGECES2X2SWN', '{"id":"default/01JWNNTXZAAGG4FGECES2X2SWN","lane":"default","type":"join","state":"cancelled","attempt":0,"at":1748779235644}', NULL, NULL);
INSERT INTO holdfast.gate VALUES
	(2, 'limited', 6, 2592000000, 12959999772, 1748779233048, NULL),
	(3, 'ledger', 1, 3600000, 3600000, 8640000000000000, true);
INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE VALUES
	(1, 1748779232202, 1748779232202, 1748779232202, 0, NULL, NULL, NULL, NULL, NULL, 1, 0, 0, 7, 0, 3, false, false, false, 'acts/01JWNNTTY0001KS00SZPFCKNTN', 'acts', 'queued', 'act', NULL, NULL, 'completed', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"in another namespace"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(55, 1748779233023, 1748779233023, 1748779233023, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNTVQQBHADQJRRXW7V1R2C', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'a', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(30, 1748779232881, 1748779232881, 1748779232881, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTVKFFSW1T14ARM8R4N8D', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(43, 1748779232953, 1748779232953, 1748779232953, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTVNQ2S716V7MB8QYKXVS', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(44, 1748779232958, 1748779232958, 1748779232958, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTVNY5J5Z5HYQHF6BKXY6', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(45, 1748779232962, 1748779232962, 1748779232962, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTVP07KBZMANWZ2SS3PP3', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(46, 1748779232964, 1748779232964, 1748779232964, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTVP3A3VM6Z7TZ0P5E2JF', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(47, 1748779232968, 1748779232968, 1748779232968, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNNTVP65FB5H4FW1KDYQGE3', 'acts-left', 'queued', 'act', NULL, NULL, 'queued', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(48, 1748779232972, 1748779232972, 1748779232972, 0, 32472144000000, 60000, 86400000, NULL, NULL, 2, -5, 0, 3, 0, 2, true, false, false, 'acts-left/01JWNNTVPADE9YQNN197SKQ0FC', 'acts-left', 'queued', 'act', NULL, NULL, NULL, 'trace-2', NULL, '{"kind":"fixed","attempts":3,"baseMs":2000,"capMs":2000,"jitter":0}', '{"nested":{"list":[1,"two",null]}}', NULL, '{"do":"work"}', NULL, NULL, NULL, 'tenant', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(49, 1748779232975, 1748779232975, 1748779232975, 0, NULL, NULL, NULL, NULL, NULL, 2, 7, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNNTVPECNAGXXA1JBXJKG5B', 'acts-left', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(50, 1748779232977, 1748779232977, 1748782832977, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNNTVPGCYYVGHCMTX50CGQT', 'later', 'scheduled', 'act', NULL, NULL, 'delayed', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(51, 1748779232981, 1748779232981, 32472144000000, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNNTVPMBVCZKWEBE8CAR42K', 'later', 'scheduled', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(52, 1748779232986, 1748779232986, 1748779232986, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'paused/01JWNNTVPT8DRFNQDNV0N61N81', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(53, 1748779232988, 1748779232988, 1748779232988, 0, NULL, NULL, NULL, NULL, NULL, 2, 1, 0, 7, 0, 3, false, false, false, 'paused/01JWNNTVPV3HF966CDGD7C37GN', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(57, 1748779233043, 1748779233043, 1748779233043, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNTVRE558CEZRS9Q7WG3YC', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(58, 1748779233048, 1748779233048, 1748779233048, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNTVRMFNMM8C10D30NE23D', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'c', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(56, 1748779233035, 1748779233839, 1748779233035, 1748779233839389, NULL, NULL, NULL, 1748779263839, 1748779233839, 2, 0, 1, 7, 0, 3, false, false, true, 'limited/01JWNNTVR1132BDZQFMKYTJ6VJ', 'limited', 'running', 'act', '1748779233839389:dead-worker:836c1f08a2038ebceec254ca.4', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(22, 1748779232353, 1748779232580, 1748782832580, 1748779232557949, NULL, NULL, NULL, NULL, 1748779232557, 2, 0, 1, 4, 0, 3, true, false, true, 'acts/01JWNNTV306JCR9VP8WGMEMV81', 'acts', 'retry_wait', 'act', '1748779232557949:first-worker:f8b35a3565f8522119ae46df.3', 'first-worker', NULL, NULL, NULL, '{"kind":"exponential","attempts":4,"baseMs":5000,"capMs":60000,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}', '{"do":"later"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(31, 1748779232883, 1748779232883, 1748779232883, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTVKJ2PXZ4RA3V20ZH32X', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, '"plain text"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(32, 1748779232886, 1748779232886, 1748779232886, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTVKP2T6KKT200HFF9MEB', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, '""', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(33, 1748779232888, 1748779232888, 1748779232888, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTVKR8AAK5V1KXVD5VTPG', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(34, 1748779232890, 1748779232890, 1748779232890, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTVKT98TQD94EFCD2ED91', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(35, 1748779232893, 1748779232893, 1748779232893, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTVKWDXXBFCH1P0XBJCGN', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, '\xc70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(36, 1748779232901, 1748779232901, 1748779232901, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTVM4AG3TPN30D2Y712YT', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(37, 1748779232905, 1748779232905, 1748779232905, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTVM64BZFF5D0KHH76XVG', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, '\xd604007f80ff', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(38, 1748779232910, 1748779232910, 1748779232910, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTVMDF4K97BDMM2YCTSYQ', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(39, 1748779232917, 1748779232917, 1748779232917, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTVMJDEB4TWGV3HAXDYM9', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(40, 1748779232923, 1748779232923, 1748779232923, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTVMR6AN7NQZ5TJGNTTH1', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(41, 1748779232925, 1748779232925, 1748779232925, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTVMW1SN4JWJW5EQJDJFY', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, '"before\u0000after"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(42, 1748779232933, 1748779232933, 1748779232933, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTVN28T1QAKQ6T3YFTA6Z', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, '"half \ud83d a pair"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(54, 1748779233010, 1748779233839, 1748779233010, 1748779233839389, NULL, NULL, NULL, 1748779263839, 1748779233839, 2, 0, 1, 7, 0, 3, false, false, true, 'limited/01JWNNTVQB8RTV3K0F91NF4F1W', 'limited', 'running', 'act', '1748779233839389:dead-worker:836c1f08a2038ebceec254ca.3', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'a', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(59, 1748779233056, 1748779233791, 1748779233056, 1748779233791485, NULL, NULL, NULL, 1748779263791, 1748779233791, 2, 0, 1, 7, 0, 3, false, false, true, 'lost/01JWNNTVRX6JNDH009JSXV0FMX', 'lost', 'running', 'act', '1748779233791485:dead-worker:836c1f08a2038ebceec254ca.0', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(60, 1748779233064, 1748779233791, 1748779233064, 1748779233791485, NULL, NULL, NULL, 1748779263791, 1748779233791, 2, 0, 1, 1, 0, 3, true, false, true, 'lost/01JWNNTVS73EJVS2YG12D8GF8M', 'lost', 'running', 'act', '1748779233791485:dead-worker:836c1f08a2038ebceec254ca.1', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(61, 1748779233068, 1748779233791, 1748779233068, 1748779233791485, NULL, NULL, NULL, 1748779263791, 1748779233791, 2, 0, 1, 7, 0, 3, false, true, true, 'lost/01JWNNTVSCB7YPZ9TGNT4Q3TGW', 'lost', 'running', 'act', '1748779233791485:dead-worker:836c1f08a2038ebceec254ca.2', 'dead-worker', NULL, NULL, NULL, NULL, '{"is":"to be cancelled"}', NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(68, 1748779235259, 1748779235259, 1748779235259, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'held/01JWNNTXXT1NDQ3WMRMHCW6Y29', 'held', 'queued', 'part', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"paused"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL),
	(69, 1748779235292, 1748779235292, 1748779235292, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNTXXW0GCQ00VANM3HNZCH', 'default', 'waiting', 'join', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNNTXXFEMTYQ5QSSWJW4REG","held/01JWNNTXXT1NDQ3WMRMHCW6Y29"]}}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL),
	(62, 1748779235192, 1748779235661, 2064139235657, 1748779235450185, NULL, NULL, NULL, NULL, 1748779235450, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNTXVCDVCRFV25CNTMGNVM', 'default', 'scheduled', 'order', '1748779235450185:first-worker:b153abaa079e6fa459c67ba5.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"waiting"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["paid"]'),
	(64, 1748779235238, 1748779235661, 2064139235642, 1748779235450185, NULL, NULL, NULL, NULL, 1748779235450, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNTXX06XP251PB2E46GT5N', 'default', 'scheduled', 'order', '1748779235450185:first-worker:b153abaa079e6fa459c67ba5.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"sleeping"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[]'),
	(63, 1748779235229, 1748779235661, 2064139235660, 1748779235450185, NULL, NULL, NULL, NULL, 1748779235450, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNTXW4BFYDF8SY25914SC8', 'default', 'scheduled', 'order', '1748779235450185:first-worker:b153abaa079e6fa459c67ba5.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"signalled"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["paid"]'),
	(71, 1748779235726, 1748779235726, 1748779235726, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNTYC6AZV9D1VXVX21E3T4', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL),
	(72, 1748779235733, 1748779235733, 1748779235733, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNTYCF2RP6MBF2NE0BY1F2', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL),
	(73, 1748779235737, 1748779235737, 1748779235737, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNTYCREFRGYM47QSG6BKNP', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL),
	(74, 1748779235740, 1748779235740, 1748779235740, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNTYCVBGJ9PQRWSV68MV9J', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL),
	(75, 1748779235744, 1748779235744, 1748779235744, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNTYCYFKSNHQ386M37N0GC', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a3"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL);
INSERT INTO holdfast.job_log VALUES
	(59, 1748779233791485, 1, '{"at":1748779233881,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(60, 1748779233791485, 1, '{"at":1748779233901,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(61, 1748779233791485, 1, '{"at":1748779233901,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(54, 1748779233839389, 1, '{"at":1748779233910,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(56, 1748779233839389, 1, '{"at":1748779233911,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}');
INSERT INTO holdfast.job_signal VALUES
	(63, 1748779235714, 1, '=note-1', 'note', '\x81a26174d40230');
INSERT INTO holdfast.job_step VALUES
	(62, 1748779235528, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":2,"leaseEpoch":1748779235450185}', '{"name":"charge","input":"waiting"}'),
	(63, 1748779235528, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":1,"leaseEpoch":1748779235450185}', '{"name":"charge","input":"signalled"}'),
	(64, 1748779235528, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":1,"leaseEpoch":1748779235450185}', '{"name":"charge","input":"sleeping"}'),
	(62, 1748779235658, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779235450185}', '\x'),
	(63, 1748779235658, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779235450185}', '\x'),
	(64, 1748779235658, 2, '{"name":"cool down","kind":"sleep","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779235450185}', '\x');
INSERT INTO holdfast.key VALUES
	(1, 'acts', 'completed', 'acts/01JWNNTTY0001KS00SZPFCKNTN'),
	(2, 'acts', 'dead', 'acts/01JWNNTV2Y6V1FQVTYPAJZRF2M'),
	(2, 'acts', 'cancelled', 'acts/01JWNNTV35280EJHDH1MQAN33X'),
	(2, 'acts', 'completed', 'acts/01JWNNTV3REMZ94NJ1Y33AZZNT'),
	(2, 'brief', 'brief', 'brief/01JWNNTV416GX2J3NDY0QMGQVX'),
	(2, 'acts-left', 'queued', 'acts-left/01JWNNTVP65FB5H4FW1KDYQGE3'),
	(2, 'later', 'delayed', 'later/01JWNNTVPGCYYVGHCMTX50CGQT');
INSERT INTO holdfast.lane VALUES
	(2, 'paused', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779232993, NULL, NULL),
	(2, 'limited', false, 2, 1000, 60000, 50, 120000, 1748779233804, 1, true, '', NULL, NULL, NULL),
	(3, 'held', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779235356, 'ops', 'migration');
INSERT INTO holdfast.link VALUES
	(3, 0, 'held/01JWNNTXXT1NDQ3WMRMHCW6Y29', 'default/01JWNNTXXW0GCQ00VANM3HNZCH'),
	(3, 1, 'default/01JWNNTXXFEMTYQ5QSSWJW4REG', 'default/01JWNNTXXW0GCQ00VANM3HNZCH'),
	(3, 1, 'default/01JWNNTXXKAYA8EN4E6WSDHZNM', 'default/01JWNNTXZAAGG4FGECES2X2SWN');
INSERT INTO holdfast.migration VALUES
	(1, 'jobs', '8d3fed8ff27e52b6e0606f26cb4b0181ba6da9f15125980abdb4064c394865ea', false, '2025-06-01 12:00:31.817808+00'),
	(2, 'policies', 'a53d3b16aa506f2cb6f6ac800d1c61e9c28edd9557ea21c10d7e4235628c55bd', true, '2025-06-01 12:00:31.826864+00'),
	(3, 'workers', 'd3bd2e815aa3a49345878fc2c64e42f90128c6042e496a1c41dc078dd547ee89', false, '2025-06-01 12:00:31.830187+00'),
	(4, 'job-log', '41720545805566548a51bdf3ad3bbd1a3a2952da78e2536e73d70551c7a179cc', false, '2025-06-01 12:00:31.833902+00'),
	(5, 'archive-by-id', '850891e05a5e0e0f38331449345eb9984389aba9e33afc1caf0a6d91553c866d', false, '2025-06-01 12:00:31.835646+00'),
	(6, 'readable-view', '98ccdb150070193f5e0e55347879a3d4360b3ed77ad21ad943f000cc5d344428', false, '2025-06-01 12:00:31.846557+00'),
	(7, 'types-aside', '9ae15512e02dbe5a485109a7c158db07856086878c81488d2f8a6550f8be12a3', false, '2025-06-01 12:00:31.849222+00'),
	(8, 'left-out', 'e34d1609cf0a2c9c24704c847d0b3aa5592183e7dd9a4a8d1ad471870f3eff91', false, '2025-06-01 12:00:31.85006+00'),
	(9, 'topics', '8b264bdc8f344783cba3544fc259a9b1e7eda744c237cf06aab9e834aa538b0d', false, '2025-06-01 12:00:31.859813+00'),
	(10, 'schedules', 'c3f5cb9f9aced699a125636ef449d151731e6be66736f4ae999f03321c6bc4be', false, '2025-06-01 12:00:31.867435+00'),
	(11, 'links', 'f21522b604da9643d5b8198cafa2e3eb9a503943365d77fa1331e1941886ab9f', false, '2025-06-01 12:00:31.890081+00'),
	(12, 'series', 'cd5e5b57e0f41dd5830313b91e3aa3ce4993a452cedd544156cb981318bb8410', false, '2025-06-01 12:00:31.926131+00'),
	(13, 'pauses', '5e7f655fd6504e7500a0594c8186b2046734b46ebec44c696c0bae6a8099f00f', false, '2025-06-01 12:00:31.927068+00'),
	(14, 'timed', '665768945e18be66c7b1d45073638669877fb6129b4e751a4643a3261490774e', false, '2025-06-01 12:00:31.928861+00'),
	(15, 'streams', 'c36f9fe97408459f3cbb25627a58de4c55fc89acbee9738f9a2e39e23972ae96', false, '2025-06-01 12:00:31.976918+00'),
	(16, 'feed', '35568ccbaf62192f69fe80bd952b5bd3d9cc795499f34f2f0678f97a24fb411f', false, '2025-06-01 12:00:31.978331+00'),
	(17, 'steps', '5b4e580c82085ef7bb81e8f6d5478cb013d8d39d7be0beb290b709a29dd560ef', false, '2025-06-01 12:00:31.986453+00'),
	(18, 'feed-moves', '257a6a6e4b154e77f750735803af776a0855e74d45c9267ecc8a7ea964c167f4', false, '2025-06-01 12:00:31.990482+00'),
	(19, 'event-write', '4fe1b1d03d39442b90480be5c061e901e4d2af6c102c84f53b6d9e3f68121165', false, '2025-06-01 12:00:31.991345+00'),
	(20, 'step-take', '84b391b1c4731179f5d73004854fe36871d4f439e21e94a90056202d51b838c8', false, '2025-06-01 12:00:31.994992+00'),
	(21, 'archived-signals', '9ce48bd5e90afe9f4e74f352dbaf6b9ea362329ca8976affb1b9957e2c14ffff', false, '2025-06-01 12:00:31.997882+00'),
	(22, 'consumers', 'c0fa9bb3ca466b31bc1d8f84f14a2aef700586967a9c3e70aaccdf2faf1dd2f4', false, '2025-06-01 12:00:31.999282+00');
INSERT INTO holdfast.namespace OVERRIDING SYSTEM VALUE VALUES
	(1, 'other', '37603e56-c34a-44d6-91a2-971f0f55b3f5'),
	(2, 'default', '4b2408b1-b0ba-4435-b28c-7a68cacebbe4'),
	(3, 'workflows', 'd88ce5b2-9827-498d-9e9b-b283d90cb618');
INSERT INTO holdfast.parent VALUES
	(NULL, NULL, NULL, NULL, NULL, 3, 0, 0, false, 'held/01JWNNTXXT1NDQ3WMRMHCW6Y29', NULL, NULL),
	(66, 1748779235603, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNNTXXFEMTYQ5QSSWJW4REG', 'default', 'completed'),
	(67, 1748779235564, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNNTXXKAYA8EN4E6WSDHZNM', 'default', 'dlq');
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
	(3, 'hourly', '5635ea3ac202eccf04e1c019', 1748782835750, '{"form":1,"plan":{"rule":{"everyMs":3600000,"from":1748779235750},"startAt":null,"endAt":null,"overlap":"skip","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"hourly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748782835750,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'nightly', '307b5b4e87f645510f88dc99', 1748826000000, '{"form":1,"plan":{"rule":{"cron":"0 3 * * *","timeZone":"Europe/Berlin"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"nightly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748826000000,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'paused', 'b7f1ad3e9cc15b8682bc828b', NULL, '{"form":1,"plan":{"rule":{"cron":"@daily","timeZone":"UTC"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","payload":"\"paused\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null,"lane":"default"}},"progress":{"nextAt":1748822400000,"isPaused":true,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}');
INSERT INTO holdfast.sent VALUES
	(1748779235909, 3, 2, 'b1ee381be9bc3937ba52caa0', '[[0, 1]]');
INSERT INTO holdfast.series VALUES
	(60000, 1748779200000, 2, '', '', '{0,0,1}'),
	(60000, 1748779200000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 2, 'values', 'echo', '{17,0,0,0,0,0,1,3,5,8,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,16}'),
	(600000, 1748779200000, 2, '', '', '{0,0,1}'),
	(600000, 1748779200000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 2, 'values', 'echo', '{17,0,0,0,0,0,1,3,5,8,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,16}'),
	(60000, 1748779200000, 2, 'acts', 'act', '{5,4,2,0,10,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,2,2,5}'),
	(600000, 1748779200000, 2, 'acts', 'act', '{5,4,2,0,10,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,2,2,5}'),
	(60000, 1748779200000, 3, '', '', '{0,0,0,1}'),
	(60000, 1748779200000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779200000, 3, 'default', 'part', '{1,0,1,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}'),
	(600000, 1748779200000, 3, '', '', '{0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'part', '{1,0,1,0,0,0,2,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1}');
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
	(2, 'limited', 'IN_FLIGHT_EXCEEDED', 1, 1748779233863, 1748779233863);
INSERT INTO holdfast.topic VALUES
	(3, 'ledger', 2, NULL, 0, 0, 1, 0, 0);
INSERT INTO holdfast.worker VALUES
	(2, 'dead-worker', 1748779233718, '{"lanes":["lost","limited"],"moreLanes":0,"types":["act"],"leaseMs":30000,"host":"vm","pid":20906,"nodeVersion":"20.20.2","version":"0.3.0","concurrency":6,"running":0,"isStopping":false,"moreTypes":0,"upMs":2}');
SELECT pg_catalog.setval('holdfast.event_waiting_seq_seq', 4, true);
SELECT pg_catalog.setval('holdfast.job_seq_seq', 75, true);
SELECT pg_catalog.setval('holdfast.namespace_ns_seq', 3, true);
SELECT pg_catalog.setval('holdfast.part_part_seq', 9, true);
SELECT pg_catalog.setval('holdfast.stream_stream_id_seq', 2, true);
ALTER TABLE ONLY holdfast.attempt
    ADD CONSTRAINT attempt_pkey PRIMARY KEY (job_seq, lease_epoch);
ALTER TABLE ONLY holdfast.child
    ADD CONSTRAINT child_pkey PRIMARY KEY (id, ns);
ALTER TABLE ONLY holdfast.event
    ADD CONSTRAINT event_pkey PRIMARY KEY (part, place);
ALTER TABLE ONLY holdfast.event_waiting
    ADD CONSTRAINT event_waiting_pkey PRIMARY KEY (part, seq);
ALTER TABLE ONLY holdfast.gate
    ADD CONSTRAINT gate_pkey PRIMARY KEY (ns, lane);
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
ALTER TABLE ONLY holdfast.key
    ADD CONSTRAINT key_pkey PRIMARY KEY (ns, lane, key);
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
CREATE INDEX job_deadline ON holdfast.job USING btree (ns, lane, deadline_at) WHERE ((deadline_at IS NOT NULL) AND (state <> 'running'::text));
CREATE INDEX job_due ON holdfast.job USING btree (ns, lane, run_at) WHERE (state = ANY (ARRAY['scheduled'::text, 'retry_wait'::text]));
CREATE UNIQUE INDEX job_id ON holdfast.job USING btree (ns, id);
CREATE INDEX job_lease ON holdfast.job USING btree (ns, lease_expires_at) WHERE (state = 'running'::text);
CREATE INDEX job_line ON holdfast.job USING btree (ns, lane, line, ((lease_epoch = 0)), COALESCE(place, seq), seq) WHERE (line IS NOT NULL);
CREATE INDEX job_parked ON holdfast.job USING btree (ns, lane, concurrency_key, priority DESC, run_at, seq) WHERE ((state = 'queued'::text) AND parked);
CREATE INDEX job_ready ON holdfast.job USING btree (ns, lane, priority DESC, run_at, seq) WHERE ((state = 'queued'::text) AND (NOT parked));
CREATE UNIQUE INDEX job_started ON holdfast.job USING btree (ns, lane, line) WHERE ((line IS NOT NULL) AND (lease_epoch > 0));
CREATE INDEX job_timed ON holdfast.job USING btree (ns, state, lane) WHERE (state = ANY (ARRAY['scheduled'::text, 'retry_wait'::text]));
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
REVOKE ALL ON FUNCTION holdfast.feed_move() FROM PUBLIC;
REVOKE ALL ON FUNCTION holdfast.feed_watch() FROM PUBLIC;
