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
  steps json;
BEGIN
  IF has_signals THEN DELETE FROM "holdfast".job_signal WHERE job_seq = in_seq; END IF;
  IF NOT EXISTS (SELECT FROM "holdfast".job_step WHERE job_seq = in_seq) THEN RETURN NULL; END IF;
  WITH step AS (DELETE FROM "holdfast".job_step WHERE job_seq = in_seq RETURNING *)
  SELECT json_agg(json_build_object('number', step.number, 'at', step.at, 'head', step.head, 'value', step.value) ORDER BY step.number)
  INTO steps FROM step WHERE is_kept;
  RETURN steps;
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
    payload_bytes bytea
)
WITH (autovacuum_vacuum_scale_factor='0.05');
CREATE TABLE holdfast.event_waiting (
    seq bigint NOT NULL,
    at bigint NOT NULL,
    part integer NOT NULL,
    type text NOT NULL COLLATE pg_catalog."C",
    key text COLLATE pg_catalog."C",
    payload text COLLATE pg_catalog."C",
    payload_bytes bytea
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
    holder text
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
	(28, 1748779276999, 1748779277593, 1748779276999, 1748779277536365, 1748779277593, NULL, NULL, NULL, 1748779277536, 1749038477593, NULL, 0.08577100000002247, 20243, 2, 0, 1, 7, 0, 3, false, false, 'brief/01JWNNW6P6BQFCHB2X93EANSDK', 'brief', 'completed', 'act', '1748779277536365:first-worker:f6db8a6f442002de7f149ab7.0', 'first-worker', 'brief', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO holdfast.archive_undated VALUES
	(24, 1748779276929, 1748779276974, 1748779276929, 0, 1748779276974, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNNW6KWFDEDJ0P5DSHDEZPA', 'acts', 'cancelled', 'act', NULL, NULL, 'cancelled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(23, 1748779276916, 1748779277228, 1748779276916, 0, 1748779277228, 1748779276912, NULL, NULL, NULL, NULL, NULL, NULL, -1, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNNW6KH7TJJ4ZFHFWX8HQ3K', 'acts', 'dlq', 'act', NULL, NULL, NULL, NULL, NULL, 'DEADLINE_EXCEEDED', NULL, NULL, '{"code":"DEADLINE_EXCEEDED","message":"the deadline passed before the job could start"}', NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1748779276677, 1748779277333, 1748779276677, 1748779277236341, 1748779277333, NULL, NULL, NULL, 1748779277236, NULL, NULL, 40.17877099999987, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNW6BY0MQXXHB2VHJ0V2D6', 'values', 'completed', 'echo', '1748779277236341:first-worker:3eb36fd26a15f3f97ca18e7f.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, '[{"lease_epoch" : 1748779277236341, "number" : 1, "line" : "{\"at\":1748779277260,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"text\":\"é 漢字 👩‍🚀\",\"list\":[1,2.5,true,false,null],\"empty\":{},\"none\":[]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(3, 1748779276726, 1748779277333, 1748779276726, 1748779277236341, 1748779277333, NULL, NULL, NULL, 1748779277236, NULL, NULL, 32.98252699999966, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNW6CJAJ0EPRH79Q2H5ZFE', 'values', 'completed', 'echo', '1748779277236341:first-worker:3eb36fd26a15f3f97ca18e7f.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, NULL, '"plain text"', NULL, '"plain text"', NULL, '"plain text"', NULL, NULL, '[{"lease_epoch" : 1748779277236341, "number" : 1, "line" : "{\"at\":1748779277266,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"plain text\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(4, 1748779276741, 1748779277333, 1748779276741, 1748779277236341, 1748779277333, NULL, NULL, NULL, 1748779277236, NULL, NULL, 32.75637199999983, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNW6DZ44M56DGBY9H2C8B0', 'values', 'completed', 'echo', '1748779277236341:first-worker:3eb36fd26a15f3f97ca18e7f.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, NULL, '""', NULL, '""', NULL, '""', NULL, NULL, '[{"lease_epoch" : 1748779277236341, "number" : 1, "line" : "{\"at\":1748779277266,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 1748779276749, 1748779277333, 1748779276749, 1748779277236341, 1748779277333, NULL, NULL, NULL, 1748779277236, NULL, NULL, 32.635175999999774, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNW6EA228JM81BAA631FS6', 'values', 'completed', 'echo', '1748779277236341:first-worker:3eb36fd26a15f3f97ca18e7f.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, NULL, 'null', NULL, 'null', NULL, 'null', NULL, NULL, '[{"lease_epoch" : 1748779277236341, "number" : 1, "line" : "{\"at\":1748779277266,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":null}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(6, 1748779276752, 1748779277333, 1748779276752, 1748779277236341, 1748779277333, NULL, NULL, NULL, 1748779277236, NULL, NULL, 32.4930089999998, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNW6EG0ZHB1T96SVA2XMMK', 'values', 'completed', 'echo', '1748779277236341:first-worker:3eb36fd26a15f3f97ca18e7f.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, NULL, '\x', NULL, '\x', NULL, '\x', NULL, '[{"lease_epoch" : 1748779277236341, "number" : 1, "line" : "{\"at\":1748779277266,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(7, 1748779276768, 1748779277333, 1748779276768, 1748779277236341, 1748779277333, NULL, NULL, NULL, 1748779277236, NULL, NULL, 32.65204700000004, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNW6EX9NDCB7NDWPB69HSF', 'values', 'completed', 'echo', '1748779277236341:first-worker:3eb36fd26a15f3f97ca18e7f.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '[{"lease_epoch" : 1748779277236341, "number" : 1, "line" : "{\"at\":1748779277267,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"2024-02-29T12:34:56.789Z\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(25, 1748779276984, 1748779277480, 1748779276984, 1748779277318657, 1748779277480, NULL, NULL, NULL, 1748779277318, NULL, NULL, 0.12549600000011196, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNW6NPAC0RQ6RV90C4ZFXK', 'acts', 'completed', 'act', '1748779277318657:first-worker:000261332b8cbda4ef80bd5d.4', 'first-worker', 'completed', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(26, 1748779276988, 1748779277480, 1748779276988, 1748779277318657, 1748779277480, NULL, NULL, 3600000, 1748779277318, NULL, 1748782877480, 0.04526399999986097, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNW6NT6YPETT7W67ZBNKZR', 'acts', 'completed', 'act', '1748779277318657:first-worker:000261332b8cbda4ef80bd5d.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(8, 1748779276778, 1748779277642, 1748779276778, 1748779277536365, 1748779277642, NULL, NULL, NULL, 1748779277536, NULL, NULL, 41.936837000000196, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNW6F98F8N901CZRZ6HX7K', 'values', 'completed', 'echo', '1748779277536365:first-worker:f6db8a6f442002de7f149ab7.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '[{"lease_epoch" : 1748779277536365, "number" : 1, "line" : "{\"at\":1748779277551,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[\"1208925819614629174706176\",\"-1\",\"0\"]}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(9, 1748779276782, 1748779277642, 1748779276782, 1748779277536365, 1748779277642, NULL, NULL, NULL, 1748779277536, NULL, NULL, 31.849803000000065, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNW6FD796J4EAVCTME9BK2', 'values', 'completed', 'echo', '1748779277536365:first-worker:f6db8a6f442002de7f149ab7.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '[{"lease_epoch" : 1748779277536365, "number" : 1, "line" : "{\"at\":1748779277561,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[4 bytes]\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(10, 1748779276790, 1748779277642, 1748779276790, 1748779277536365, 1748779277642, NULL, NULL, NULL, 1748779277536, NULL, NULL, 31.307064999999966, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNW6FK1T3R737YB0QJ7J4D', 'values', 'completed', 'echo', '1748779277536365:first-worker:f6db8a6f442002de7f149ab7.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '[{"lease_epoch" : 1748779277536365, "number" : 1, "line" : "{\"at\":1748779277562,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[13 bytes]\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(11, 1748779276800, 1748779277642, 1748779276800, 1748779277536365, 1748779277642, NULL, NULL, NULL, 1748779277536, NULL, NULL, 30.936208999999963, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNW6FY5HFHBREVGRFQ1DQT', 'values', 'completed', 'echo', '1748779277536365:first-worker:f6db8a6f442002de7f149ab7.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '[{"lease_epoch" : 1748779277536365, "number" : 1, "line" : "{\"at\":1748779277562,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[0,\"NaN\",\"Infinity\",\"-Infinity\"]}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(12, 1748779276812, 1748779277642, 1748779276812, 1748779277536365, 1748779277642, NULL, NULL, NULL, 1748779277536, NULL, NULL, 30.669358999999986, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNW6GBBWY0QF18KBXBJ6N9', 'values', 'completed', 'echo', '1748779277536365:first-worker:f6db8a6f442002de7f149ab7.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '[{"lease_epoch" : 1748779277536365, "number" : 1, "line" : "{\"at\":1748779277562,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"in\":[null,null]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(20, 1748779276876, 1748779277683, 1748779277382, 1748779277621870, 1748779277683, NULL, NULL, NULL, 1748779277621, NULL, NULL, NULL, -1, 2, 0, 2, 2, 0, 3, true, false, 'acts/01JWNNW6JC0PRD7YX0E3WVQDAP', 'acts', 'dlq', 'act', '1748779277621870:first-worker:794505b61a347e7d88793817.2', 'first-worker', NULL, NULL, NULL, 'MAX_ATTEMPTS_EXCEEDED', '{"kind":"immediate","attempts":2,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}', '[{"job_seq":20,"lease_epoch":1748779277318657,"started_at":1748779277318,"finished_at":1748779277382,"duration_ms":0.25567899999987276,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}, 
 {"job_seq":20,"lease_epoch":1748779277621870,"started_at":1748779277621,"finished_at":1748779277683,"duration_ms":0.05552499999976135,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}]', '{"do":"fail"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(27, 1748779276996, 1748779277703, 1748779276996, 1748779277621870, 1748779277703, NULL, NULL, 0, 1748779277621, NULL, NULL, 0.05425199999990582, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNW6P1DG8P23D187ZA3VVF', 'acts', 'completed', 'act', '1748779277621870:first-worker:794505b61a347e7d88793817.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(13, 1748779276826, 1748779277706, 1748779276826, 1748779277593843, 1748779277706, NULL, NULL, NULL, 1748779277593, NULL, NULL, 21.402693, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNW6GS5XFZXGER6MNZQT2F', 'values', 'completed', 'echo', '1748779277593843:first-worker:c6d7cb2f8b6afe7faa41a228.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, NULL, '[{"lease_epoch" : 1748779277593843, "number" : 1, "line" : "{\"at\":1748779277608,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"before\\u0000after\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(14, 1748779276832, 1748779277741, 1748779276832, 1748779277621870, 1748779277741, NULL, NULL, NULL, 1748779277621, NULL, NULL, 20.59476799999993, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNW6GY0PJ058DP5DG92D5F', 'values', 'completed', 'echo', '1748779277621870:first-worker:794505b61a347e7d88793817.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, NULL, '[{"lease_epoch" : 1748779277621870, "number" : 1, "line" : "{\"at\":1748779277666,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"half � a pair\"}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(15, 1748779276841, 1748779277741, 1748779276841, 1748779277621870, 1748779277741, NULL, NULL, NULL, 1748779277621, NULL, NULL, 20.642437999999856, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNW6H855KEHXPA3J94XW11', 'values', 'completed', 'echo', '1748779277621870:first-worker:794505b61a347e7d88793817.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '[{"lease_epoch" : 1748779277621870, "number" : 1, "line" : "{\"at\":1748779277667,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"nul\":\"before\\u0000after\",\"surrogate\":\"half � a pair\",\"emoji\":\"👩‍🚀\"}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(19, 1748779276872, 1748779277741, 1748779277676, 1748779277720381, 1748779277741, NULL, NULL, NULL, 1748779277720, NULL, NULL, 0.10451599999987593, -1, 2, 0, 3, 5, 0, 3, true, false, 'acts/01JWNNW6J83ZJ2GKDMQFHWT7ES', 'acts', 'completed', 'act', '1748779277720381:first-worker:e75241eb70a0777cabf5bc4e.3', 'first-worker', NULL, 'trace-1', NULL, NULL, '{"kind":"immediate","attempts":5,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}', '[{"job_seq":19,"lease_epoch":1748779277318657,"started_at":1748779277318,"finished_at":1748779277382,"duration_ms":9.324856000000182,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 1","name":"Error","stack":"Error: failure 1","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}, 
 {"job_seq":19,"lease_epoch":1748779277621870,"started_at":1748779277621,"finished_at":1748779277676,"duration_ms":0.13442200000008597,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}]', '{"do":"failTwice"}', NULL, NULL, NULL, '"at last"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(16, 1748779276847, 1748779277753, 1748779276847, 1748779277720381, 1748779277753, NULL, NULL, NULL, 1748779277720, NULL, NULL, 18.495962999999847, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNW6HDEGM9NVY3Q6FB0VB8', 'values', 'completed', 'echo', '1748779277720381:first-worker:e75241eb70a0777cabf5bc4e.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '[{"lease_epoch" : 1748779277720381, "number" : 1, "line" : "{\"at\":1748779277725,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"integers\":[127,128,-128,-129,255,256,-256,-257,32767,32768,-32768,-32769,65535,65536,-65536,-65537,2147483647,2147483648,-2147483648,-2147483649,4294967295,4294967296,-4294967296,-4294967297,4503599627370495,4503599627370496,-4503599627370496,-4503599627370497],\"fractions\":[0.5,0.1,1e-300,-1.5],\"flags\":[true,false,null]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(17, 1748779276854, 1748779277753, 1748779276854, 1748779277720381, 1748779277753, NULL, NULL, NULL, 1748779277720, NULL, NULL, 18.054103000000396, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNW6HJ3BHX516RMYF4JBHA', 'values', 'completed', 'echo', '1748779277720381:first-worker:e75241eb70a0777cabf5bc4e.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '[{"lease_epoch" : 1748779277720381, "number" : 1, "line" : "{\"at\":1748779277726,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"texts\":[\"\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"],\"bytes\":[\"[0 bytes]\",\"[1 bytes]\",\"[2 bytes]\",\"[4 bytes]\",\"[8 bytes]\",\"[16 bytes]\",\"[17 bytes]\",\"[255 bytes]\",\"[256 bytes]\"],\"list\":[0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16],\"keys\":{\"key 0\":0,\"key 1\":1,\"key 2\":2,\"key 3\":3,\"key 4\":4,\"key 5\":5,\"key 6\":6,\"key 7\":7,\"key 8\":8,\"key 9\":9,\"key 10\":10,\"key 11\":11,\"key 12\":12,\"key 13\":13,\"key 14\":14,\"key 15\":15,\"key 16\":16}}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(18, 1748779276867, 1748779277753, 1748779276867, 1748779277720381, 1748779277753, NULL, NULL, NULL, 1748779277720, NULL, NULL, 17.631750999999895, -1, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNW6HW7WMVTWKVEB91X7J1', 'values', 'completed', 'echo', '1748779277720381:first-worker:e75241eb70a0777cabf5bc4e.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '[{"lease_epoch" : 1748779277720381, "number" : 1, "line" : "{\"at\":1748779277726,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"inner\":[{\"inner\":\"[array]\"}]}}}"}]', NULL, NULL, NULL, NULL, NULL, NULL),
	(29, 1748779277801, 1748779277859, 1748779277801, 1748779277822912, 1748779277859, NULL, NULL, NULL, 1748779277822, NULL, NULL, 0.08047100000021601, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNW7EY47YKREJ9WCHK6SJA', 'acts', 'completed', 'act', '1748779277822912:first-worker:e254e880f170ff9283058962.0', 'first-worker', NULL, NULL, 'acts/01JWNNW6JH0MY120R3VZ69ZGPY', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"replayed"}', NULL, NULL, NULL, '{"did":"replayed"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(21, 1748779276884, 1748779277430, 1748779276884, 1748779277318657, 1748779277430, NULL, NULL, NULL, 1748779277318, NULL, NULL, NULL, -1, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNW6JH0MY120R3VZ69ZGPY', 'acts', 'dlq', 'act', '1748779277318657:first-worker:000261332b8cbda4ef80bd5d.2', 'first-worker', 'dead', NULL, NULL, 'CARD_DECLINED', NULL, NULL, '{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}', '[{"job_seq":21,"lease_epoch":1748779277318657,"started_at":1748779277318,"finished_at":1748779277430,"duration_ms":0.2840329999999085,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}}]', '{"do":"refuse"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'acts/01JWNNW7EY47YKREJ9WCHK6SJA', NULL),
	(67, 1748779286119, 1748779286928, 1748779286119, 1748779286603716, 1748779286928, NULL, NULL, NULL, 1748779286603, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNWFK6BTHDD3Q19RKHAT35', 'default', 'dlq', 'part', '1748779286603716:first-worker:1a9e10e2e5a883f76ce8d5f5.5', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}', '[{"job_seq":67,"lease_epoch":1748779286603716,"started_at":1748779286603,"finished_at":1748779286928,"duration_ms":40.97567499999968,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(66, 1748779286104, 1748779287123, 1748779286104, 1748779286603716, 1748779287123, NULL, NULL, NULL, 1748779286603, NULL, NULL, 0.7652749999997468, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNWFJJ0JBD9D2KK1GW22WZ', 'default', 'completed', 'part', '1748779286603716:first-worker:1a9e10e2e5a883f76ce8d5f5.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"done"', NULL, NULL, NULL, '{"name":"part","input":"done"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(70, 1748779286321, 1748779287290, 1748779286321, 0, 1748779287290, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1, 3, 0, 0, 7, 0, 3, false, false, 'default/01JWNNWFPQ9GDTE5FM7VEXRZXY', 'default', 'cancelled', 'join', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNNWFK6BTHDD3Q19RKHAT35"]}}', '{"code":"PARENT_FAILED","message":"default/01JWNNWFK6BTHDD3Q19RKHAT35, which it waits for, is in the dead letters"}', NULL, 'null', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(65, 1748779286086, 1748779287292, 1748779286086, 1748779286603716, 1748779287292, NULL, NULL, NULL, 1748779286603, NULL, NULL, NULL, -1, 3, 0, 1, 7, 0, 3, false, false, 'default/01JWNNWFJ5E6RD7BH6YQNZKXNP', 'default', 'dlq', 'order', '1748779286603716:first-worker:1a9e10e2e5a883f76ce8d5f5.3', 'first-worker', NULL, NULL, NULL, 'PERMANENT_ERROR', NULL, NULL, '{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}', '[{"job_seq":65,"lease_epoch":1748779286603716,"started_at":1748779286603,"finished_at":1748779287292,"duration_ms":319.2303790000001,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"PERMANENT_ERROR","message":"bug","name":"PermanentError","stack":"PermanentError: bug","step":"ship","permanent":true}}]', '"dead"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[{"number" : 1, "at" : 1748779286912, "head" : "{\"name\":\"charge\",\"kind\":\"step\",\"outcome\":\"done\",\"durationMs\":29,\"leaseEpoch\":1748779286603716}", "value" : "{\"name\":\"charge\",\"input\":\"dead\"}"}]');
INSERT INTO holdfast.attempt VALUES
	(22, 1748779277318657, 1748779277318, 1748779277382, 0.6585649999997258, 1, 'failed', 'first-worker', '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}');
INSERT INTO holdfast.child VALUES
	(1748779292842, 3, 1, 'default/01JWNNWFKD9JBVGJ07ZFKXXSJH', 'default', '{"parents":["held/01JWNNWFKB9WS5N24BTJRY5RAQ"],"onFailure":"cancel","delayMs":0}');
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
	(1, 1748779288602, 9, 'created', 'k', NULL, '\x82a56f7264657201a26174d40231'),
	(2, 1748779288602, 9, 'created', 'k', NULL, '\x82a56f7264657202a26174d40232'),
	(3, 1748779288602, 9, 'created', 'k', NULL, '\x82a56f7264657203a26174d40233'),
	(1, 1748779287292, 2, 'dlq', 'default/01JWNNWFJ5E6RD7BH6YQNZKXNP', '{"id":"default/01JWNNWFJ5E6RD7BH6YQNZKXNP","lane":"default","type":"order","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779287292}', NULL),
	(1, 1748779287123, 3, 'completed', 'default/01JWNNWFJJ0JBD9D2KK1GW22WZ', '{"id":"default/01JWNNWFJJ0JBD9D2KK1GW22WZ","lane":"default","type":"part","state":"completed","attempt":1,"at":1748779287123}', NULL),
	(1, 1748779286928, 4, 'dlq', 'default/01JWNNWFK6BTHDD3Q19RKHAT35', '{"id":"default/01JWNNWFK6BTHDD3Q19RKHAT35","lane":"default","type":"part","state":"dlq","attempt":1,"code":"PERMANENT_ERROR","at":1748779286928}', NULL),
	(1, 1748779287290, 7, 'cancelled', 'default/01JWNNWFPQ9GDTE5FM7VEXRZXY', '{"id":"default/01JWNNWFPQ9GDTE5FM7VEXRZXY","lane":"default","type":"join","state":"cancelled","attempt":0,"at":1748779287290}', NULL);
INSERT INTO holdfast.gate VALUES
	(2, 'limited', 6, 2592000000, 12959999238, 1748779278291, NULL),
	(3, 'ledger', 1, 3600000, 3600000, 8640000000000000, true);
INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE VALUES
	(1, 1748779276496, 1748779276496, 1748779276496, 0, NULL, NULL, NULL, NULL, NULL, 1, 0, 0, 7, 0, 3, false, false, false, 'acts/01JWNNW66406818EMA455F504W', 'acts', 'queued', 'act', NULL, NULL, 'completed', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"in another namespace"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(30, 1748779277893, 1748779277893, 1748779277893, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNW7J37C1SXTGMJCXKXMK7', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(32, 1748779277919, 1748779277919, 1748779277919, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNW7JYE750X7Q3FC8BW0EY', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, '""', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(33, 1748779277925, 1748779277925, 1748779277925, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNW7K443RZE7SC3N7698DZ', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(34, 1748779277929, 1748779277929, 1748779277929, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNW7K76NZ9EF5AK97J5YED', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, '\x', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(35, 1748779277936, 1748779277936, 1748779277936, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNW7KFFF49BWAB9JY55J25', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, '\xc70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(36, 1748779277942, 1748779277942, 1748779277942, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNW7KM9ESNTS6F8NNEQ3JX', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(37, 1748779277948, 1748779277948, 1748779277948, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNW7KR9YZSD0JG1SRN9S62', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, '\xd604007f80ff', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(38, 1748779277952, 1748779277952, 1748779277952, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNW7KZCX7RBNYVX5N3XWKT', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(39, 1748779277955, 1748779277955, 1748779277955, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNW7M262F37M4PFR592CS4', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(40, 1748779277960, 1748779277960, 1748779277960, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNW7M52MKPN8EZJJGCETVF', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(41, 1748779277965, 1748779277965, 1748779277965, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNW7MA8R7FBASS0DSK9ZM2', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, '"before\u0000after"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(42, 1748779277969, 1748779277969, 1748779277969, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNW7ME4F164YJGHWVRTBBR', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, '"half \ud83d a pair"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(43, 1748779277972, 1748779277972, 1748779277972, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNW7MJ049A4GS9Y3ZRNWKB', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(44, 1748779277979, 1748779277979, 1748779277979, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNW7MN57C9SJG2JDESXZKY', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000cbc1e0000000200000ceffffffffcb41f0000000000000cbc1f0000000000000cbc1f0000000100000cb432ffffffffffffecb4330000000000000cbc330000000000000cbc330000000000001a96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(45, 1748779277988, 1748779277988, 1748779277988, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNW7MY6WPZKQRT1D0HYBQT', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(22, 1748779276904, 1748779277382, 1748782877382, 1748779277318657, NULL, NULL, NULL, NULL, 1748779277318, 2, 0, 1, 4, 0, 3, true, false, true, 'acts/01JWNNW6K8BBJ46H2VZCZQ0CBP', 'acts', 'retry_wait', 'act', '1748779277318657:first-worker:000261332b8cbda4ef80bd5d.3', 'first-worker', NULL, NULL, NULL, '{"kind":"exponential","attempts":4,"baseMs":5000,"capMs":60000,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","retryAfterMs":3600000}', '{"do":"later"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(31, 1748779277904, 1748779277904, 1748779277904, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNW7J6D6M91F82J1S85AYE', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, '"plain text"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(48, 1748779278023, 1748779278023, 1748779278023, 0, 32472144000000, 60000, 86400000, NULL, NULL, 2, -5, 0, 3, 0, 2, true, false, false, 'acts-left/01JWNNW7P23WVDV1E9NH1SR05A', 'acts-left', 'queued', 'act', NULL, NULL, NULL, 'trace-2', NULL, '{"kind":"fixed","attempts":3,"baseMs":2000,"capMs":2000,"jitter":0}', '{"nested":{"list":[1,"two",null]}}', NULL, '{"do":"work"}', NULL, NULL, NULL, 'tenant', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(53, 1748779278056, 1748779278056, 1748779278056, 0, NULL, NULL, NULL, NULL, NULL, 2, 1, 0, 7, 0, 3, false, false, false, 'paused/01JWNNW7Q58A9C2T1W9KV3BDH1', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(59, 1748779278305, 1748779280556, 1748779278305, 1748779280556772, NULL, NULL, NULL, 1748779310556, 1748779280556, 2, 0, 1, 7, 0, 3, false, false, true, 'lost/01JWNNW7YV567D1RH89VKDFHJR', 'lost', 'running', 'act', '1748779280556772:dead-worker:1bcf5797e0bda71816159e51.0', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(54, 1748779278167, 1748779280797, 1748779278167, 1748779280797715, NULL, NULL, NULL, 1748779310797, 1748779280797, 2, 0, 1, 7, 0, 3, false, false, true, 'limited/01JWNNW7RH7QW272XX56F2AHCY', 'limited', 'running', 'act', '1748779280797715:dead-worker:1bcf5797e0bda71816159e51.3', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'a', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(56, 1748779278260, 1748779280797, 1748779278260, 1748779280797715, NULL, NULL, NULL, 1748779310797, 1748779280797, 2, 0, 1, 7, 0, 3, false, false, true, 'limited/01JWNNW7WX4JSSBDGXBKSC4QW1', 'limited', 'running', 'act', '1748779280797715:dead-worker:1bcf5797e0bda71816159e51.4', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(46, 1748779277995, 1748779277995, 1748779277995, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNW7N9FW4EPVJCC94H95KK', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(47, 1748779278009, 1748779278009, 1748779278009, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNNW7NN9525EB8J3WBXJVKC', 'acts-left', 'queued', 'act', NULL, NULL, 'queued', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(49, 1748779278035, 1748779278035, 1748779278035, 0, NULL, NULL, NULL, NULL, NULL, 2, 7, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNNW7PJ0326K2BTP2TKGPS4', 'acts-left', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(50, 1748779278042, 1748779278042, 1748782878042, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNNW7PTETJMA4Y3J7TXHX27', 'later', 'scheduled', 'act', NULL, NULL, 'delayed', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(51, 1748779278044, 1748779278044, 32472144000000, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNNW7PW2J212TY77B08ESX9', 'later', 'scheduled', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(52, 1748779278050, 1748779278050, 1748779278050, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'paused/01JWNNW7Q14B375VRN0V6EVJKG', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(57, 1748779278279, 1748779278279, 1748779278279, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNW7Y142XMZS2P3A6ZKBSC', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'b', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(58, 1748779278292, 1748779278292, 1748779278292, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNW7YBECV1FN3TCHQEPVMZ', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'c', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(55, 1748779278226, 1748779278226, 1748779278226, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNW7VT0Q7KRPBM5ZV4MNQY', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'a', true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(60, 1748779278317, 1748779280556, 1748779278317, 1748779280556772, NULL, NULL, NULL, 1748779310556, 1748779280556, 2, 0, 1, 1, 0, 3, true, false, true, 'lost/01JWNNW7Z9398A84ZZM76YVX3J', 'lost', 'running', 'act', '1748779280556772:dead-worker:1bcf5797e0bda71816159e51.1', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(64, 1748779286057, 1748779287367, 2064139287290, 1748779286603716, NULL, NULL, NULL, NULL, 1748779286603, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNWFH22CVJDVP71SGPK3S9', 'default', 'scheduled', 'order', '1748779286603716:first-worker:1a9e10e2e5a883f76ce8d5f5.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"sleeping"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '[]'),
	(61, 1748779278323, 1748779280556, 1748779278323, 1748779280556772, NULL, NULL, NULL, 1748779310556, 1748779280556, 2, 0, 1, 7, 0, 3, false, true, true, 'lost/01JWNNW7ZJC7Y0VKJE1MCHQXGV', 'lost', 'running', 'act', '1748779280556772:dead-worker:1bcf5797e0bda71816159e51.2', 'dead-worker', NULL, NULL, NULL, NULL, '{"is":"to be cancelled"}', NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(62, 1748779285961, 1748779287367, 2064139287353, 1748779286603716, NULL, NULL, NULL, NULL, 1748779286603, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNWFE607MG2DQDH2GT7SMX', 'default', 'scheduled', 'order', '1748779286603716:first-worker:1a9e10e2e5a883f76ce8d5f5.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"waiting"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '["paid"]'),
	(68, 1748779286124, 1748779286124, 1748779286124, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'held/01JWNNWFKB9WS5N24BTJRY5RAQ', 'held', 'queued', 'part', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"paused"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL),
	(69, 1748779286206, 1748779286206, 1748779286206, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'default/01JWNNWFKD9JBVGJ07ZFKXXSJH', 'default', 'waiting', 'join', NULL, NULL, NULL, NULL, NULL, NULL, '{"$holdfast":{"parents":["default/01JWNNWFJJ0JBD9D2KK1GW22WZ","held/01JWNNWFKB9WS5N24BTJRY5RAQ"]}}', NULL, 'null', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, true, NULL, NULL),
	(63, 1748779286027, 1748779287367, 2064139287351, 1748779286603716, NULL, NULL, NULL, NULL, 1748779286603, 3, 0, 0, 7, 0, 3, false, false, true, 'default/01JWNNWFF0E2GXM0AAKP62JTEC', 'default', 'scheduled', 'order', '1748779286603716:first-worker:1a9e10e2e5a883f76ce8d5f5.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, '"signalled"', NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, 1, '["paid"]'),
	(71, 1748779287602, 1748779287602, 1748779287602, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNWH14E74K63N3DC6EFZVF', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL),
	(72, 1748779287654, 1748779287654, 1748779287654, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNWH2AAFWDHASXH6PCRBHJ', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b1"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL),
	(73, 1748779287677, 1748779287677, 1748779287677, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNWH3J96E4JZ7PFVR5WR2M', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL),
	(74, 1748779287703, 1748779287703, 1748779287703, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNWH4PF87QCFQ2D9M8T2T0', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"b2"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 1042540566, NULL, NULL, NULL),
	(75, 1748779287733, 1748779287733, 1748779287733, 0, NULL, NULL, NULL, NULL, NULL, 3, 0, 0, 7, 0, 3, false, false, false, 'ledger/01JWNNWH5B7BTXR55SPVKVGVKQ', 'ledger', 'queued', 'entry', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '"a3"', NULL, NULL, NULL, NULL, true, NULL, NULL, 0, NULL, 3398926610, NULL, NULL, NULL);
INSERT INTO holdfast.job_log VALUES
	(59, 1748779280556772, 1, '{"at":1748779280882,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(60, 1748779280556772, 1, '{"at":1748779280904,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(61, 1748779280556772, 1, '{"at":1748779280915,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(54, 1748779280797715, 1, '{"at":1748779280915,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(56, 1748779280797715, 1, '{"at":1748779280915,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}');
INSERT INTO holdfast.job_signal VALUES
	(63, 1748779287571, 1, '=note-1', 'note', '\x81a26174d40230');
INSERT INTO holdfast.job_step VALUES
	(62, 1748779286912, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":26,"leaseEpoch":1748779286603716}', '{"name":"charge","input":"waiting"}'),
	(63, 1748779286912, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":29,"leaseEpoch":1748779286603716}', '{"name":"charge","input":"signalled"}'),
	(64, 1748779286912, 1, '{"name":"charge","kind":"step","outcome":"done","durationMs":29,"leaseEpoch":1748779286603716}', '{"name":"charge","input":"sleeping"}'),
	(64, 1748779287355, 2, '{"name":"cool down","kind":"sleep","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779286603716}', '\x'),
	(62, 1748779287355, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779286603716}', '\x'),
	(63, 1748779287355, 2, '{"name":"paid","kind":"signal","outcome":"open","durationMs":null,"spanMs":315360000000,"leaseEpoch":1748779286603716}', '\x');
INSERT INTO holdfast.key VALUES
	(1, 'acts', 'completed', 'acts/01JWNNW66406818EMA455F504W'),
	(2, 'acts', 'dead', 'acts/01JWNNW6JH0MY120R3VZ69ZGPY'),
	(2, 'acts', 'cancelled', 'acts/01JWNNW6KWFDEDJ0P5DSHDEZPA'),
	(2, 'acts', 'completed', 'acts/01JWNNW6NPAC0RQ6RV90C4ZFXK'),
	(2, 'brief', 'brief', 'brief/01JWNNW6P6BQFCHB2X93EANSDK'),
	(2, 'acts-left', 'queued', 'acts-left/01JWNNW7NN9525EB8J3WBXJVKC'),
	(2, 'later', 'delayed', 'later/01JWNNW7PTETJMA4Y3J7TXHX27');
INSERT INTO holdfast.lane VALUES
	(2, 'paused', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779278071, NULL, NULL),
	(2, 'limited', false, 2, 1000, 60000, 50, 120000, 1748779280712, 1, true, '', NULL, NULL, NULL),
	(3, 'held', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, '', 1748779286377, 'ops', 'migration');
INSERT INTO holdfast.link VALUES
	(3, 0, 'held/01JWNNWFKB9WS5N24BTJRY5RAQ', 'default/01JWNNWFKD9JBVGJ07ZFKXXSJH'),
	(3, 1, 'default/01JWNNWFJJ0JBD9D2KK1GW22WZ', 'default/01JWNNWFKD9JBVGJ07ZFKXXSJH'),
	(3, 1, 'default/01JWNNWFK6BTHDD3Q19RKHAT35', 'default/01JWNNWFPQ9GDTE5FM7VEXRZXY');
INSERT INTO holdfast.migration VALUES
	(1, 'jobs', '8d3fed8ff27e52b6e0606f26cb4b0181ba6da9f15125980abdb4064c394865ea', false, '2025-06-01 12:01:15.574658+00'),
	(2, 'policies', 'a53d3b16aa506f2cb6f6ac800d1c61e9c28edd9557ea21c10d7e4235628c55bd', true, '2025-06-01 12:01:15.618552+00'),
	(3, 'workers', 'd3bd2e815aa3a49345878fc2c64e42f90128c6042e496a1c41dc078dd547ee89', false, '2025-06-01 12:01:15.653888+00'),
	(4, 'job-log', '41720545805566548a51bdf3ad3bbd1a3a2952da78e2536e73d70551c7a179cc', false, '2025-06-01 12:01:15.685863+00'),
	(5, 'archive-by-id', '850891e05a5e0e0f38331449345eb9984389aba9e33afc1caf0a6d91553c866d', false, '2025-06-01 12:01:15.705958+00'),
	(6, 'readable-view', '98ccdb150070193f5e0e55347879a3d4360b3ed77ad21ad943f000cc5d344428', false, '2025-06-01 12:01:15.714612+00'),
	(7, 'types-aside', '9ae15512e02dbe5a485109a7c158db07856086878c81488d2f8a6550f8be12a3', false, '2025-06-01 12:01:15.729721+00'),
	(8, 'left-out', 'e34d1609cf0a2c9c24704c847d0b3aa5592183e7dd9a4a8d1ad471870f3eff91', false, '2025-06-01 12:01:15.73098+00'),
	(9, 'topics', '8b264bdc8f344783cba3544fc259a9b1e7eda744c237cf06aab9e834aa538b0d', false, '2025-06-01 12:01:15.754809+00'),
	(10, 'schedules', 'c3f5cb9f9aced699a125636ef449d151731e6be66736f4ae999f03321c6bc4be', false, '2025-06-01 12:01:15.773259+00'),
	(11, 'links', 'f21522b604da9643d5b8198cafa2e3eb9a503943365d77fa1331e1941886ab9f', false, '2025-06-01 12:01:15.83277+00'),
	(12, 'series', 'cd5e5b57e0f41dd5830313b91e3aa3ce4993a452cedd544156cb981318bb8410', false, '2025-06-01 12:01:15.844585+00'),
	(13, 'pauses', '5e7f655fd6504e7500a0594c8186b2046734b46ebec44c696c0bae6a8099f00f', false, '2025-06-01 12:01:15.848722+00'),
	(14, 'timed', '665768945e18be66c7b1d45073638669877fb6129b4e751a4643a3261490774e', false, '2025-06-01 12:01:15.862009+00'),
	(15, 'streams', 'c36f9fe97408459f3cbb25627a58de4c55fc89acbee9738f9a2e39e23972ae96', false, '2025-06-01 12:01:15.957528+00'),
	(16, 'feed', '35568ccbaf62192f69fe80bd952b5bd3d9cc795499f34f2f0678f97a24fb411f', false, '2025-06-01 12:01:15.962715+00'),
	(17, 'steps', '5b4e580c82085ef7bb81e8f6d5478cb013d8d39d7be0beb290b709a29dd560ef', false, '2025-06-01 12:01:15.991742+00'),
	(18, 'feed-moves', '257a6a6e4b154e77f750735803af776a0855e74d45c9267ecc8a7ea964c167f4', false, '2025-06-01 12:01:15.999878+00'),
	(19, 'event-write', '4fe1b1d03d39442b90480be5c061e901e4d2af6c102c84f53b6d9e3f68121165', false, '2025-06-01 12:01:16.007098+00'),
	(20, 'step-take', '84b391b1c4731179f5d73004854fe36871d4f439e21e94a90056202d51b838c8', false, '2025-06-01 12:01:16.008003+00');
INSERT INTO holdfast.namespace OVERRIDING SYSTEM VALUE VALUES
	(1, 'other', 'a310d5c4-c589-41d7-9baa-22a9f2063f81'),
	(2, 'default', 'ec208607-e3d4-4b0a-b28d-0f1fdbc2f23e'),
	(3, 'workflows', 'b622d8c7-99fe-4ac4-9252-23b0d2fecc6a');
INSERT INTO holdfast.parent VALUES
	(NULL, NULL, NULL, NULL, NULL, 3, 0, 0, false, 'held/01JWNNWFKB9WS5N24BTJRY5RAQ', NULL, NULL),
	(66, 1748779287130, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNNWFJJ0JBD9D2KK1GW22WZ', 'default', 'completed'),
	(67, 1748779286990, NULL, NULL, NULL, 3, 1, 0, false, 'default/01JWNNWFK6BTHDD3Q19RKHAT35', 'default', 'dlq');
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
	(3, 'hourly', '24f5cc1304caeb5e83277fa9', 1748782887765, '{"form":1,"plan":{"rule":{"everyMs":3600000,"from":1748779287765},"startAt":null,"endAt":null,"overlap":"skip","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","lane":"default","payload":"\"hourly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null}},"progress":{"nextAt":1748782887765,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'nightly', 'b6f5e456f45608e35cdb436f', 1748826000000, '{"form":1,"plan":{"rule":{"cron":"0 3 * * *","timeZone":"Europe/Berlin"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","lane":"default","payload":"\"nightly\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null}},"progress":{"nextAt":1748826000000,"isPaused":false,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}'),
	(3, 'paused', '7f6c238b33b9732d2045e439', NULL, '{"form":1,"plan":{"rule":{"cron":"@daily","timeZone":"UTC"},"startAt":null,"endAt":null,"overlap":"allow","catchUp":"last","jitterMs":0,"deadlineMs":null,"job":{"type":"tick","lane":"default","payload":"\"paused\"","priority":0,"delayMs":0,"timeoutMs":null,"maxAttempts":7,"maxAttemptsFixed":false,"retry":null,"maxCrashes":3,"idempotencyKey":null,"concurrencyKey":null,"metadata":null,"traceId":null,"keepResultMs":null}},"progress":{"nextAt":1748822400000,"isPaused":true,"isHeld":false,"lastAt":null,"lastJobId":null,"running":[],"skipped":0,"missed":0,"caughtUp":0}}');
INSERT INTO holdfast.sent VALUES
	(1748779288602, 3, 2, '3850d1b8c57c5056a95683a2', '[[0, 1]]');
INSERT INTO holdfast.series VALUES
	(60000, 1748779260000, 2, '', '', '{0,0,1}'),
	(60000, 1748779260000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 2, 'values', 'echo', '{17,0,0,0,0,0,0,0,3,14,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,4,13}'),
	(600000, 1748779200000, 2, '', '', '{0,0,1}'),
	(600000, 1748779200000, 2, 'brief', 'act', '{1,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 2, 'values', 'echo', '{17,0,0,0,0,0,0,0,3,14,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,4,13}'),
	(60000, 1748779260000, 2, 'acts', 'act', '{5,4,2,0,10,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,8,1}'),
	(600000, 1748779200000, 2, 'acts', 'act', '{5,4,2,0,10,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2,0,0,8,1}'),
	(60000, 1748779260000, 3, '', '', '{0,0,0,1}'),
	(60000, 1748779260000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(60000, 1748779260000, 3, 'default', 'part', '{1,0,1,0,1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}'),
	(600000, 1748779200000, 3, '', '', '{0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'order', '{0,0,1,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	(600000, 1748779200000, 3, 'default', 'part', '{1,0,1,0,1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,2}');
INSERT INTO holdfast.stream OVERRIDING SYSTEM VALUE VALUES
	(315360000000, 125000, 3, 1, 8, '$jobs', true, NULL),
	(NULL, NULL, 3, 2, 1, 'orders', NULL, NULL);
INSERT INTO holdfast.stream_group VALUES
	(1, 0, 0, 3, 2, 0, 'billing', NULL),
	(0, 0, 0, 3, 1, 0, 'audit', NULL),
	(0, 0, 0, 3, 1, 1, 'audit', NULL),
	(0, 0, 0, 3, 1, 2, 'audit', NULL),
	(0, 0, 0, 3, 1, 3, 'audit', NULL),
	(0, 0, 0, 3, 1, 4, 'audit', NULL),
	(0, 0, 0, 3, 1, 5, 'audit', NULL),
	(0, 0, 0, 3, 1, 6, 'audit', NULL),
	(0, 0, 0, 3, 1, 7, 'audit', NULL);
INSERT INTO holdfast.throttle VALUES
	(2, 'limited', 'IN_FLIGHT_EXCEEDED', 1, 1748779280827, 1748779280827);
INSERT INTO holdfast.topic VALUES
	(3, 'ledger', 2, NULL, 0, 0, 1, 0, 0);
INSERT INTO holdfast.worker VALUES
	(2, 'dead-worker', 1748779280434, '{"lanes":["lost","limited"],"types":["act"],"leaseMs":30000,"host":"vm","pid":9568,"nodeVersion":"20.20.2","version":"0.1.0","concurrency":6,"running":0,"isStopping":false,"moreLanes":0,"moreTypes":0,"upMs":1}');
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
