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
CREATE TABLE holdfast.counter (
    ns integer NOT NULL,
    lane text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    jobs bigint NOT NULL
);
CREATE TABLE holdfast.gate (
    ns integer NOT NULL,
    lane text NOT NULL COLLATE pg_catalog."C",
    rate_limit bigint NOT NULL,
    rate_per_ms bigint NOT NULL,
    rate_debt bigint NOT NULL,
    rate_at bigint NOT NULL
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
    parked_after text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C"
);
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
CREATE TABLE holdfast.throttle (
    ns integer NOT NULL,
    lane text NOT NULL COLLATE pg_catalog."C",
    reason text NOT NULL COLLATE pg_catalog."C",
    count bigint NOT NULL,
    first_at bigint NOT NULL,
    last_at bigint NOT NULL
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
INSERT INTO holdfast.archive_d20243 VALUES
	(28, 1748779225327, 1748779226008, 1748779225327, 1748779225935356, 1748779226008, NULL, NULL, NULL, 1748779225935, 1749038426008, NULL, 0.03735099999994418, 20243, 2, 0, 1, 7, 0, 3, false, false, 'brief/01JWNNTM7E25280NZJT4J8AKE5', 'brief', 'completed', 'act', '1748779225935356:first-worker:e549c2e427ade0a638406f27.0', 'first-worker', 'brief', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL);
INSERT INTO holdfast.archive_rest VALUES
	(24, 1748779225213, 1748779225287, 1748779225213, 0, 1748779225287, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNNTM3W5B9G59Z5ZXMCX6TY', 'acts', 'cancelled', 'act', NULL, NULL, 'cancelled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(23, 1748779225197, 1748779225564, 1748779225197, 0, 1748779225564, 1748779225194, NULL, NULL, NULL, NULL, NULL, NULL, 0, 2, 0, 0, 7, 0, 3, false, false, 'acts/01JWNNTM3BCY7Y7C12H90D5594', 'acts', 'dlq', 'act', NULL, NULL, NULL, NULL, NULL, 'DEADLINE_EXCEEDED', NULL, NULL, '{"code":"DEADLINE_EXCEEDED","message":"the deadline passed before the job could start"}', NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(2, 1748779224878, 1748779225793, 1748779224878, 1748779225589019, 1748779225793, NULL, NULL, NULL, 1748779225589, NULL, NULL, 80.42696400000023, 0, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKS21Z31MJDJBBYMWF2D', 'values', 'completed', 'echo', '1748779225589019:first-worker:4a2a06680fc8a810ac5e3929.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, '[{"lease_epoch" : 1748779225589019, "number" : 1, "line" : "{\"at\":1748779225625,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"text\":\"é 漢字 👩‍🚀\",\"list\":[1,2.5,true,false,null],\"empty\":{},\"none\":[]}}}"}]'),
	(3, 1748779224970, 1748779225793, 1748779224970, 1748779225589019, 1748779225793, NULL, NULL, NULL, 1748779225589, NULL, NULL, 54.01929800000016, 0, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKSW05HH5W1Z9XHMGE4S', 'values', 'completed', 'echo', '1748779225589019:first-worker:4a2a06680fc8a810ac5e3929.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, NULL, '"plain text"', NULL, '"plain text"', NULL, '"plain text"', NULL, NULL, '[{"lease_epoch" : 1748779225589019, "number" : 1, "line" : "{\"at\":1748779225652,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"plain text\"}}"}]'),
	(4, 1748779224997, 1748779225793, 1748779224997, 1748779225589019, 1748779225793, NULL, NULL, NULL, 1748779225589, NULL, NULL, 53.48257300000023, 0, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKX2C31RFZ20TPQ27K18', 'values', 'completed', 'echo', '1748779225589019:first-worker:4a2a06680fc8a810ac5e3929.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, NULL, '""', NULL, '""', NULL, '""', NULL, NULL, '[{"lease_epoch" : 1748779225589019, "number" : 1, "line" : "{\"at\":1748779225652,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"\"}}"}]'),
	(5, 1748779225013, 1748779225793, 1748779225013, 1748779225589019, 1748779225793, NULL, NULL, NULL, 1748779225589, NULL, NULL, 53.39905499999986, 0, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKXKDV3GMZWPQK08251C', 'values', 'completed', 'echo', '1748779225589019:first-worker:4a2a06680fc8a810ac5e3929.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, NULL, 'null', NULL, 'null', NULL, 'null', NULL, NULL, '[{"lease_epoch" : 1748779225589019, "number" : 1, "line" : "{\"at\":1748779225652,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":null}}"}]'),
	(6, 1748779225027, 1748779225793, 1748779225027, 1748779225589019, 1748779225793, NULL, NULL, NULL, 1748779225589, NULL, NULL, 53.342036999999436, 0, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKY043G2HKC6JW4TWBJN', 'values', 'completed', 'echo', '1748779225589019:first-worker:4a2a06680fc8a810ac5e3929.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, NULL, '\x', NULL, '\x', NULL, '\x', NULL, '[{"lease_epoch" : 1748779225589019, "number" : 1, "line" : "{\"at\":1748779225652,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{}}"}]'),
	(7, 1748779225035, 1748779225793, 1748779225035, 1748779225589019, 1748779225793, NULL, NULL, NULL, 1748779225589, NULL, NULL, 53.30069999999978, 0, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKY87J8D1AC502XE6X9C', 'values', 'completed', 'echo', '1748779225589019:first-worker:4a2a06680fc8a810ac5e3929.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '\xc70d0231373039323130303936373839', NULL, '[{"lease_epoch" : 1748779225589019, "number" : 1, "line" : "{\"at\":1748779225653,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"2024-02-29T12:34:56.789Z\"}}"}]'),
	(21, 1748779225172, 1748779225852, 1748779225172, 1748779225781245, 1748779225852, NULL, NULL, NULL, 1748779225781, NULL, NULL, NULL, 0, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTM2K5APXJJTCSC2HP6DW', 'acts', 'dlq', 'act', '1748779225781245:first-worker:9d56f764ca6dcd49d6dd2fbd.2', 'first-worker', 'dead', NULL, NULL, 'CARD_DECLINED', NULL, NULL, '{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}', '[{"job_seq":21,"lease_epoch":1748779225781245,"started_at":1748779225781,"finished_at":1748779225852,"duration_ms":0.1274809999995341,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"CARD_DECLINED","message":"no use","name":"PermanentError","stack":"PermanentError: no use","permanent":true}}]', '{"do":"refuse"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(25, 1748779225301, 1748779225892, 1748779225301, 1748779225781245, 1748779225892, NULL, NULL, NULL, 1748779225781, NULL, NULL, 0.06478299999980663, 0, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTM6M41KBSWRDJKRB2RBV', 'acts', 'completed', 'act', '1748779225781245:first-worker:9d56f764ca6dcd49d6dd2fbd.4', 'first-worker', 'completed', NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL),
	(26, 1748779225306, 1748779225892, 1748779225306, 1748779225781245, 1748779225892, NULL, NULL, 3600000, 1748779225781, NULL, 1748782825892, 0.01954699999987497, 0, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTM6RCXK2517V38X4J4XM', 'acts', 'completed', 'act', '1748779225781245:first-worker:9d56f764ca6dcd49d6dd2fbd.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, '{"did":"work"}', NULL, NULL, NULL),
	(8, 1748779225052, 1748779226133, 1748779225052, 1748779225935356, 1748779226133, NULL, NULL, NULL, 1748779225935, NULL, NULL, 29.623295999999755, 0, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKYT98HM8JEBM24HTVPA', 'values', 'completed', 'echo', '1748779225935356:first-worker:e549c2e427ade0a638406f27.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, '[{"lease_epoch" : 1748779225935356, "number" : 1, "line" : "{\"at\":1748779225938,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[\"1208925819614629174706176\",\"-1\",\"0\"]}}"}]'),
	(9, 1748779225055, 1748779226133, 1748779225055, 1748779225935356, 1748779226133, NULL, NULL, NULL, 1748779225935, NULL, NULL, 28.879641000000447, 0, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKYYDKCN2ZJT8KQ8KCCW', 'values', 'completed', 'echo', '1748779225935356:first-worker:e549c2e427ade0a638406f27.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '\xd604007f80ff', NULL, '[{"lease_epoch" : 1748779225935356, "number" : 1, "line" : "{\"at\":1748779225939,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[4 bytes]\"}}"}]'),
	(10, 1748779225063, 1748779226133, 1748779225063, 1748779225935356, 1748779226133, NULL, NULL, NULL, 1748779225935, NULL, NULL, 28.653983000000153, 0, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKZ6596ZMX4PXHX2R266', 'values', 'completed', 'echo', '1748779225935356:first-worker:e549c2e427ade0a638406f27.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '\xc70d056279746573206f66204e6f6465', NULL, '[{"lease_epoch" : 1748779225935356, "number" : 1, "line" : "{\"at\":1748779225939,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"[13 bytes]\"}}"}]'),
	(11, 1748779225072, 1748779226133, 1748779225072, 1748779225935356, 1748779226133, NULL, NULL, NULL, 1748779225935, NULL, NULL, 28.508559000000787, 0, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKZFAXGDS7G5E7BHYJ3N', 'values', 'completed', 'echo', '1748779225935356:first-worker:e549c2e427ade0a638406f27.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, '[{"lease_epoch" : 1748779225935356, "number" : 1, "line" : "{\"at\":1748779225939,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":[0,\"NaN\",\"Infinity\",\"-Infinity\"]}}"}]'),
	(12, 1748779225083, 1748779226133, 1748779225083, 1748779225935356, 1748779226133, NULL, NULL, NULL, 1748779225935, NULL, NULL, 28.133279000000584, 0, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTKZQ5HYB95N59D0GJ9RD', 'values', 'completed', 'echo', '1748779225935356:first-worker:e549c2e427ade0a638406f27.5', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '\x82a26973c70001a2696e92c70001c0', NULL, '[{"lease_epoch" : 1748779225935356, "number" : 1, "line" : "{\"at\":1748779225940,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"in\":[null,null]}}}"}]'),
	(29, 1748779226536, 1748779226630, 1748779226536, 1748779226595452, 1748779226630, NULL, NULL, NULL, 1748779226595, NULL, NULL, 0.07387999999991735, 0, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTND482349Q9AM75KNRXR', 'acts', 'completed', 'act', '1748779226595452:first-worker:affdf4339b21bcfbe299d6b4.0', 'first-worker', NULL, NULL, 'acts/01JWNNTM2K5APXJJTCSC2HP6DW', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"replayed"}', NULL, NULL, NULL, '{"did":"replayed"}', NULL, NULL, NULL),
	(20, 1748779225166, 1748779226224, 1748779225839, 1748779226110393, 1748779226224, NULL, NULL, NULL, 1748779226110, NULL, NULL, NULL, 0, 2, 0, 2, 2, 0, 3, true, false, 'acts/01JWNNTM2D1AWW2Z0NXMQBX4C8', 'acts', 'dlq', 'act', '1748779226110393:first-worker:db310d40279bfb1c2c8168c9.2', 'first-worker', NULL, NULL, NULL, 'MAX_ATTEMPTS_EXCEEDED', '{"kind":"immediate","attempts":2,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}', '[{"job_seq":20,"lease_epoch":1748779225781245,"started_at":1748779225781,"finished_at":1748779225839,"duration_ms":0.1312789999992674,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}, 
 {"job_seq":20,"lease_epoch":1748779226110393,"started_at":1748779226110,"finished_at":1748779226224,"duration_ms":0.030185999999957858,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"HANDLER_ERROR","message":"it always fails","name":"Error","stack":"Error: it always fails"}}]', '{"do":"fail"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(27, 1748779225320, 1748779226242, 1748779225320, 1748779226110393, 1748779226242, NULL, NULL, 0, 1748779226110, NULL, NULL, 0.05304000000069209, 0, 2, 0, 1, 7, 0, 3, false, false, 'acts/01JWNNTM77F1YT1W6WDBSE9RFE', 'acts', 'completed', 'act', '1748779226110393:first-worker:db310d40279bfb1c2c8168c9.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(13, 1748779225093, 1748779226261, 1748779225093, 1748779226008693, 1748779226261, NULL, NULL, NULL, 1748779226008, NULL, NULL, 54.579227000000174, 0, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTM044C60BJD7TWCSRB17', 'values', 'completed', 'echo', '1748779226008693:first-worker:501419d140c3f7321af97e98.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, '"before\u0000after"', NULL, NULL, '[{"lease_epoch" : 1748779226008693, "number" : 1, "line" : "{\"at\":1748779226059,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"before\\u0000after\"}}"}]'),
	(14, 1748779225098, 1748779226405, 1748779225098, 1748779226110393, 1748779226405, NULL, NULL, NULL, 1748779226110, NULL, NULL, 74.66920700000082, 0, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTM092GYT1A633V5GQ9D2', 'values', 'completed', 'echo', '1748779226110393:first-worker:db310d40279bfb1c2c8168c9.3', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, '"half \ud83d a pair"', NULL, NULL, '[{"lease_epoch" : 1748779226110393, "number" : 1, "line" : "{\"at\":1748779226145,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":\"half � a pair\"}}"}]'),
	(15, 1748779225114, 1748779226405, 1748779225114, 1748779226110393, 1748779226405, NULL, NULL, NULL, 1748779226110, NULL, NULL, 74.235095, 0, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTM0S4GV55XA2VYXTXSAP', 'values', 'completed', 'echo', '1748779226110393:first-worker:db310d40279bfb1c2c8168c9.4', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, '[{"lease_epoch" : 1748779226110393, "number" : 1, "line" : "{\"at\":1748779226146,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"nul\":\"before\\u0000after\",\"surrogate\":\"half � a pair\",\"emoji\":\"👩‍🚀\"}}}"}]'),
	(19, 1748779225156, 1748779226405, 1748779226158, 1748779226314848, 1748779226405, NULL, NULL, NULL, 1748779226314, NULL, NULL, 0.041948000000047614, 0, 2, 0, 3, 5, 0, 3, true, false, 'acts/01JWNNTM24CZD6KH4NGGARAMWK', 'acts', 'completed', 'act', '1748779226314848:first-worker:eef7539a9a1f9dab314a31b7.3', 'first-worker', NULL, 'trace-1', NULL, NULL, '{"kind":"immediate","attempts":5,"baseMs":0,"capMs":0,"jitter":0}', NULL, '{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}', '[{"job_seq":19,"lease_epoch":1748779225781245,"started_at":1748779225781,"finished_at":1748779225839,"duration_ms":0.777219999999943,"attempt":1,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 1","name":"Error","stack":"Error: failure 1","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}, 
 {"job_seq":19,"lease_epoch":1748779226110393,"started_at":1748779226110,"finished_at":1748779226158,"duration_ms":0.1484810000001744,"attempt":2,"outcome":"failed","worker_id":"first-worker","failure":{"code":"DEPENDENCY_DOWN","message":"failure 2","name":"Error","stack":"Error: failure 2","cause":{"code":"HANDLER_ERROR","message":"the cause","name":"TypeError","stack":"TypeError: the cause"}}}]', '{"do":"failTwice"}', NULL, NULL, NULL, '"at last"', NULL, NULL, NULL),
	(16, 1748779225128, 1748779226442, 1748779225128, 1748779226314848, 1748779226442, NULL, NULL, NULL, 1748779226314, NULL, NULL, 67.02492100000018, 0, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTM156W9XZNY864ABM6Z3', 'values', 'completed', 'echo', '1748779226314848:first-worker:eef7539a9a1f9dab314a31b7.0', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000d3ffffffff7fffffffceffffffffcf0000000100000000d3ffffffff00000000d3fffffffeffffffffcf000fffffffffffffcf0010000000000000d3fff0000000000000d3ffefffffffffffffa96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000d3ffffffff7fffffffceffffffffcf0000000100000000d3ffffffff00000000d3fffffffeffffffffcf000fffffffffffffcf0010000000000000d3fff0000000000000d3ffefffffffffffffa96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000d3ffffffff7fffffffceffffffffcf0000000100000000d3ffffffff00000000d3fffffffeffffffffcf000fffffffffffffcf0010000000000000d3fff0000000000000d3ffefffffffffffffa96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, '[{"lease_epoch" : 1748779226314848, "number" : 1, "line" : "{\"at\":1748779226339,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"integers\":[127,128,-128,-129,255,256,-256,-257,32767,32768,-32768,-32769,65535,65536,-65536,-65537,2147483647,2147483648,-2147483648,-2147483649,4294967295,4294967296,-4294967296,-4294967297,4503599627370495,4503599627370496,-4503599627370496,-4503599627370497],\"fractions\":[0.5,0.1,1e-300,-1.5],\"flags\":[true,false,null]}}}"}]'),
	(17, 1748779225134, 1748779226442, 1748779225134, 1748779226314848, 1748779226442, NULL, NULL, NULL, 1748779226314, NULL, NULL, 48.561335999999756, 0, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTM1C0JE3KKZKMFH1R8WC', 'values', 'completed', 'echo', '1748779226314848:first-worker:eef7539a9a1f9dab314a31b7.1', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, '[{"lease_epoch" : 1748779226314848, "number" : 1, "line" : "{\"at\":1748779226340,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"at\":\"2024-02-29T12:34:56.789Z\",\"texts\":[\"\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\",\"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\"],\"bytes\":[\"[0 bytes]\",\"[1 bytes]\",\"[2 bytes]\",\"[4 bytes]\",\"[8 bytes]\",\"[16 bytes]\",\"[17 bytes]\",\"[255 bytes]\",\"[256 bytes]\"],\"list\":[0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16],\"keys\":{\"key 0\":0,\"key 1\":1,\"key 2\":2,\"key 3\":3,\"key 4\":4,\"key 5\":5,\"key 6\":6,\"key 7\":7,\"key 8\":8,\"key 9\":9,\"key 10\":10,\"key 11\":11,\"key 12\":12,\"key 13\":13,\"key 14\":14,\"key 15\":15,\"key 16\":16}}}}"}]'),
	(18, 1748779225153, 1748779226442, 1748779225153, 1748779226314848, 1748779226442, NULL, NULL, NULL, 1748779226314, NULL, NULL, 47.37135699999999, 0, 2, 0, 1, 7, 0, 3, false, false, 'values/01JWNNTM1S5Y9TR8RW8HA41BZ2', 'values', 'completed', 'echo', '1748779226314848:first-worker:eef7539a9a1f9dab314a31b7.2', 'first-worker', NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, '[{"lease_epoch" : 1748779226314848, "number" : 1, "line" : "{\"at\":1748779226341,\"level\":\"info\",\"attempt\":1,\"msg\":\"the value\",\"fields\":{\"value\":{\"inner\":[{\"inner\":\"[array]\"}]}}}"}]');
INSERT INTO holdfast.attempt VALUES
	(22, 1748779225781245, 1748779225781, 1748779225839, 0.28489900000022317, 1, 'failed', 'first-worker', '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","stack":"RetryAfter: come back later","retryAfterMs":3600000}');
INSERT INTO holdfast.counter VALUES
	(2, 'acts', 'cancelled', 1),
	(2, 'acts', 'dlq', 1),
	(2, 'values', 'completed', 6),
	(2, 'acts', 'dlq', 1),
	(2, 'acts', 'completed', 2),
	(2, 'brief', 'completed', 1),
	(2, 'values', 'completed', 5),
	(2, 'acts', 'dlq', 1),
	(2, 'acts', 'completed', 1),
	(2, 'values', 'completed', 1),
	(2, 'values', 'completed', 2),
	(2, 'acts', 'completed', 1),
	(2, 'values', 'completed', 3),
	(2, 'acts', 'completed', 1);
INSERT INTO holdfast.gate VALUES
	(2, 'limited', 6, 2592000000, 12959999358, 1748779227045);
INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE VALUES
	(1, 1748779224517, 1748779224517, 1748779224517, 0, NULL, NULL, NULL, NULL, NULL, 1, 0, 0, 7, 0, 3, false, false, false, 'acts/01JWNNTKDKDD43NP4ZJXS5M2XS', 'acts', 'queued', 'act', NULL, NULL, 'completed', NULL, NULL, NULL, NULL, NULL, '{"do":"work","name":"in another namespace"}', NULL, NULL, NULL, NULL, false),
	(30, 1748779226649, 1748779226649, 1748779226649, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTNGQAN369Z76RRV6GYWC', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"json"}', NULL, '{"text":"é 漢字 👩‍🚀","list":[1,2.5,true,false,null],"empty":{},"none":[]}', NULL, NULL, NULL, NULL, false),
	(32, 1748779226675, 1748779226675, 1748779226675, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTNHG6YZC22GYNZGZ5FP4', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"empty"}', NULL, '""', NULL, NULL, NULL, NULL, false),
	(33, 1748779226680, 1748779226680, 1748779226680, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTNHQ44HH48H08RT8RB0V', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"null"}', NULL, 'null', NULL, NULL, NULL, NULL, false),
	(34, 1748779226689, 1748779226689, 1748779226689, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTNHZ8SCWN2037HQ93ZQP', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"undefined"}', NULL, NULL, '\x', NULL, NULL, NULL, false),
	(35, 1748779226694, 1748779226694, 1748779226694, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTNJ59W909R4R5WAC5DZD', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"date"}', NULL, NULL, '\xc70d0231373039323130303936373839', NULL, NULL, NULL, false),
	(36, 1748779226701, 1748779226701, 1748779226701, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTNJB3Z7B68SVN2MB86PA', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bigints"}', NULL, NULL, '\x93c7190331323038393235383139363134363239313734373036313736d5032d31d40330', NULL, NULL, NULL, false),
	(37, 1748779226709, 1748779226709, 1748779226709, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTNJM9ZBE7ZWSYZZ4BB3G', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"bytes"}', NULL, NULL, '\xd604007f80ff', NULL, NULL, NULL, false),
	(38, 1748779226713, 1748779226713, 1748779226713, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTNJRC25W542FS3EYZEEV', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"buffer"}', NULL, NULL, '\xc70d056279746573206f66204e6f6465', NULL, NULL, NULL, false),
	(39, 1748779226720, 1748779226720, 1748779226720, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTNJZ5RGVS90A3YM76XXX', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"numbers"}', NULL, NULL, '\x94d5062d30c703064e614ed706496e66696e697479c709062d496e66696e697479', NULL, NULL, NULL, false),
	(40, 1748779226725, 1748779226725, 1748779226725, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTNK4DQW2B4KKN3DG7W8W', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"holes"}', NULL, NULL, '\x82a26973c70001a2696e92c70001c0', NULL, NULL, NULL, false),
	(41, 1748779226733, 1748779226733, 1748779226733, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTNKBANB8FB10Z296VAB8', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"nul"}', NULL, '"before\u0000after"', NULL, NULL, NULL, NULL, false),
	(42, 1748779226740, 1748779226740, 1748779226740, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTNKKF2XH0YY11H9M6DC9', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"surrogate"}', NULL, '"half \ud83d a pair"', NULL, NULL, NULL, NULL, false),
	(43, 1748779226747, 1748779226747, 1748779226747, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTNKQDA2DRW9NBJPYQJXE', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"oddTexts"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a36e756cac6265666f7265006166746572a9737572726f67617465c71a07680061006c00660020003dd82000610020007000610069007200a5656d6f6a69abf09f91a9e2808df09f9a80', NULL, NULL, NULL, false),
	(44, 1748779226752, 1748779226752, 1748779226752, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTNKZ5WGS12VKH24B31VG', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"widths"}', NULL, NULL, '\x84a26174c70d0231373039323130303936373839a8696e746567657273dc001c7fcc80d080d1ff7fccffcd0100d1ff00d1feffcd7fffcd8000d18000d2ffff7fffcdffffce00010000d2ffff0000d2fffeffffce7fffffffce80000000d280000000d3ffffffff7fffffffceffffffffcf0000000100000000d3ffffffff00000000d3fffffffeffffffffcf000fffffffffffffcf0010000000000000d3fff0000000000000d3ffefffffffffffffa96672616374696f6e7394cb3fe0000000000000cb3fb999999999999acb01a56e1fc2f8f359cbbff8000000000000a5666c61677393c3c2c0', NULL, NULL, NULL, false),
	(22, 1748779225187, 1748779225839, 1748782825839, 1748779225781245, NULL, NULL, NULL, NULL, 1748779225781, 2, 0, 1, 4, 0, 3, true, false, true, 'acts/01JWNNTM3002TQZSN7SQ087PB4', 'acts', 'retry_wait', 'act', '1748779225781245:first-worker:9d56f764ca6dcd49d6dd2fbd.3', 'first-worker', NULL, NULL, NULL, '{"kind":"exponential","attempts":4,"baseMs":5000,"capMs":60000,"jitter":0}', NULL, '{"code":"HANDLER_ERROR","message":"come back later","name":"RetryAfter","stack":"RetryAfter: come back later","retryAfterMs":3600000}', '{"do":"later"}', NULL, NULL, NULL, NULL, false),
	(31, 1748779226662, 1748779226662, 1748779226662, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTNH06PBBDKGC67NMEXVK', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"text"}', NULL, '"plain text"', NULL, NULL, NULL, NULL, false),
	(53, 1748779226854, 1748779226854, 1748779226854, 0, NULL, NULL, NULL, NULL, NULL, 2, 1, 0, 7, 0, 3, false, false, false, 'paused/01JWNNTNQ45JF87PTF9FMX4CFR', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false),
	(57, 1748779227031, 1748779227031, 1748779227031, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNTNWB69CMFWKR19TC9B04', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'b', false),
	(55, 1748779226992, 1748779226992, 1748779226992, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNTNT71KTQ4CKJM9KMRK1W', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'a', true),
	(59, 1748779227059, 1748779228664, 1748779227059, 1748779228664931, NULL, NULL, NULL, 1748779258664, 1748779228664, 2, 0, 1, 7, 0, 3, false, false, true, 'lost/01JWNNTNXB5XQM26Z0VRSSCE2P', 'lost', 'running', 'act', '1748779228664931:dead-worker:031e93e85da5d06d6b86ace1.0', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false),
	(61, 1748779227080, 1748779228664, 1748779227080, 1748779228664931, NULL, NULL, NULL, 1748779258664, 1748779228664, 2, 0, 1, 7, 0, 3, false, true, true, 'lost/01JWNNTNY67C1GM2VJ3ZJF8PCA', 'lost', 'running', 'act', '1748779228664931:dead-worker:031e93e85da5d06d6b86ace1.2', 'dead-worker', NULL, NULL, NULL, NULL, '{"is":"to be cancelled"}', NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false),
	(45, 1748779226757, 1748779226757, 1748779226757, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTNM45011JX3MFBHYW4KH', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"lengths"}', NULL, NULL, '\x85a26174c70d0231373039323130303936373839a5746578747395a0bf78787878787878787878787878787878787878787878787878787878787878d9207878787878787878787878787878787878787878787878787878787878787878d9ff787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878da010078787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878a5627974657399c70004d40401d5040202d60404040404d7040808080808080808d80410101010101010101010101010101010c711041111111111111111111111111111111111c7ff04ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc801000400000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000a46c697374dc0011000102030405060708090a0b0c0d0e0f10a46b657973de0011a56b6579203000a56b6579203101a56b6579203202a56b6579203303a56b6579203404a56b6579203505a56b6579203606a56b6579203707a56b6579203808a56b6579203909a66b65792031300aa66b65792031310ba66b65792031320ca66b65792031330da66b65792031340ea66b65792031350fa66b657920313610', NULL, NULL, NULL, false),
	(46, 1748779226796, 1748779226796, 1748779226796, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'values-left/01JWNNTNMK6QHA7F7RC7ZQ805Z', 'values-left', 'queued', 'echo', NULL, NULL, NULL, NULL, NULL, NULL, '{"name":"deep"}', NULL, NULL, '\x81a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e65729181a5696e6e657291c70d0231373039323130303936373839', NULL, NULL, NULL, false),
	(47, 1748779226803, 1748779226803, 1748779226803, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNNTNNF5A75KVR54K5VZC4D', 'acts-left', 'queued', 'act', NULL, NULL, 'queued', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false),
	(48, 1748779226809, 1748779226809, 1748779226809, 0, 32472144000000, 60000, 86400000, NULL, NULL, 2, -5, 0, 3, 0, 2, true, false, false, 'acts-left/01JWNNTNNQ2KT8BVKQYHY24DHB', 'acts-left', 'queued', 'act', NULL, NULL, NULL, 'trace-2', NULL, '{"kind":"fixed","attempts":3,"baseMs":2000,"capMs":2000,"jitter":0}', '{"nested":{"list":[1,"two",null]}}', NULL, '{"do":"work"}', NULL, NULL, NULL, 'tenant', false),
	(49, 1748779226816, 1748779226816, 1748779226816, 0, NULL, NULL, NULL, NULL, NULL, 2, 7, 0, 7, 0, 3, false, false, false, 'acts-left/01JWNNTNNZB0PP62VT5JS6NFM2', 'acts-left', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false),
	(50, 1748779226822, 1748779226822, 1748782826822, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNNTNP55QCC8JYYS7QQMPKX', 'later', 'scheduled', 'act', NULL, NULL, 'delayed', NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false),
	(51, 1748779226828, 1748779226828, 32472144000000, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'later/01JWNNTNPB8SZD63QAWFFKJQZ7', 'later', 'scheduled', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false),
	(52, 1748779226845, 1748779226845, 1748779226845, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'paused/01JWNNTNPGD7H3MNB12KFZ8492', 'paused', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, NULL, false),
	(58, 1748779227046, 1748779227046, 1748779227046, 0, NULL, NULL, NULL, NULL, NULL, 2, 0, 0, 7, 0, 3, false, false, false, 'limited/01JWNNTNWV4NABD37DXC82GJ02', 'limited', 'queued', 'act', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, NULL, 'c', false),
	(60, 1748779227072, 1748779228664, 1748779227072, 1748779228664931, NULL, NULL, NULL, 1748779258664, 1748779228664, 2, 0, 1, 1, 0, 3, true, false, true, 'lost/01JWNNTNXR7SJT0CZ5014BJWCW', 'lost', 'running', 'act', '1748779228664931:dead-worker:031e93e85da5d06d6b86ace1.1', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', NULL, false),
	(54, 1748779226940, 1748779228727, 1748779226940, 1748779228727336, NULL, NULL, NULL, 1748779258727, 1748779228727, 2, 0, 1, 7, 0, 3, false, false, true, 'limited/01JWNNTNS9C0T4E703EQ8P02YZ', 'limited', 'running', 'act', '1748779228727336:dead-worker:031e93e85da5d06d6b86ace1.3', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'a', false),
	(56, 1748779227013, 1748779228727, 1748779227013, 1748779228727336, NULL, NULL, NULL, 1748779258727, 1748779228727, 2, 0, 1, 7, 0, 3, false, false, true, 'limited/01JWNNTNVR3YX2GY4GEPQ0D22F', 'limited', 'running', 'act', '1748779228727336:dead-worker:031e93e85da5d06d6b86ace1.4', 'dead-worker', NULL, NULL, NULL, NULL, NULL, NULL, '{"do":"work"}', NULL, NULL, '\x81a573696e6365c70d0231373039323130303936373839', 'b', false);
INSERT INTO holdfast.job_log VALUES
	(59, 1748779228664931, 1, '{"at":1748779228850,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(60, 1748779228664931, 1, '{"at":1748779228917,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(61, 1748779228664931, 1, '{"at":1748779228917,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(54, 1748779228727336, 1, '{"at":1748779228917,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}'),
	(56, 1748779228727336, 1, '{"at":1748779228918,"level":"warn","attempt":1,"msg":"held","fields":{"attempt":1}}');
INSERT INTO holdfast.key VALUES
	(1, 'acts', 'completed', 'acts/01JWNNTKDKDD43NP4ZJXS5M2XS'),
	(2, 'acts', 'dead', 'acts/01JWNNTM2K5APXJJTCSC2HP6DW'),
	(2, 'acts', 'cancelled', 'acts/01JWNNTM3W5B9G59Z5ZXMCX6TY'),
	(2, 'acts', 'completed', 'acts/01JWNNTM6M41KBSWRDJKRB2RBV'),
	(2, 'brief', 'brief', 'brief/01JWNNTM7E25280NZJT4J8AKE5'),
	(2, 'acts-left', 'queued', 'acts-left/01JWNNTNNF5A75KVR54K5VZC4D'),
	(2, 'later', 'delayed', 'later/01JWNNTNP55QCC8JYYS7QQMPKX');
INSERT INTO holdfast.lane VALUES
	(2, 'paused', true, NULL, NULL, NULL, NULL, 0, 0, NULL, false, ''),
	(2, 'limited', false, 2, 1000, 60000, 50, 120000, 1748779228673, 1, true, '');
INSERT INTO holdfast.migration VALUES
	(1, 'jobs', '8d3fed8ff27e52b6e0606f26cb4b0181ba6da9f15125980abdb4064c394865ea', false, '2025-06-01 12:00:23.346033+00'),
	(2, 'policies', 'a53d3b16aa506f2cb6f6ac800d1c61e9c28edd9557ea21c10d7e4235628c55bd', true, '2025-06-01 12:00:23.45014+00'),
	(3, 'workers', 'd3bd2e815aa3a49345878fc2c64e42f90128c6042e496a1c41dc078dd547ee89', false, '2025-06-01 12:00:23.489229+00'),
	(4, 'job-log', '41720545805566548a51bdf3ad3bbd1a3a2952da78e2536e73d70551c7a179cc', false, '2025-06-01 12:00:23.516699+00'),
	(5, 'archive-by-id', '850891e05a5e0e0f38331449345eb9984389aba9e33afc1caf0a6d91553c866d', false, '2025-06-01 12:00:23.558749+00'),
	(6, 'readable-view', '98ccdb150070193f5e0e55347879a3d4360b3ed77ad21ad943f000cc5d344428', false, '2025-06-01 12:00:23.636167+00');
INSERT INTO holdfast.namespace OVERRIDING SYSTEM VALUE VALUES
	(1, 'other', '0523b3ed-e7ef-469b-93c9-af21ae187828'),
	(2, 'default', '11274e2c-c182-4cea-92ee-5f04ba45f0dc');
INSERT INTO holdfast.throttle VALUES
	(2, 'limited', 'IN_FLIGHT_EXCEEDED', 1, 1748779228732, 1748779228732);
INSERT INTO holdfast.worker VALUES
	(2, 'dead-worker', 1748779228480, '{"lanes":["lost","limited"],"types":["act"],"host":"vm","pid":18457,"nodeVersion":"20.20.2","version":"0.1.0","concurrency":6,"running":0,"isStopping":false,"moreLanes":0,"moreTypes":0,"upMs":5}');
SELECT pg_catalog.setval('holdfast.job_seq_seq', 61, true);
SELECT pg_catalog.setval('holdfast.namespace_ns_seq', 2, true);
ALTER TABLE ONLY holdfast.attempt
    ADD CONSTRAINT attempt_pkey PRIMARY KEY (job_seq, lease_epoch);
ALTER TABLE ONLY holdfast.gate
    ADD CONSTRAINT gate_pkey PRIMARY KEY (ns, lane);
ALTER TABLE ONLY holdfast.job_log
    ADD CONSTRAINT job_log_pkey PRIMARY KEY (job_seq, lease_epoch, number);
ALTER TABLE ONLY holdfast.job
    ADD CONSTRAINT job_pkey PRIMARY KEY (seq);
ALTER TABLE ONLY holdfast.key
    ADD CONSTRAINT key_pkey PRIMARY KEY (ns, lane, key);
ALTER TABLE ONLY holdfast.lane
    ADD CONSTRAINT lane_pkey PRIMARY KEY (ns, lane);
ALTER TABLE ONLY holdfast.migration
    ADD CONSTRAINT migration_pkey PRIMARY KEY (version);
ALTER TABLE ONLY holdfast.namespace
    ADD CONSTRAINT namespace_mark_key UNIQUE (mark);
ALTER TABLE ONLY holdfast.namespace
    ADD CONSTRAINT namespace_name_key UNIQUE (name);
ALTER TABLE ONLY holdfast.namespace
    ADD CONSTRAINT namespace_pkey PRIMARY KEY (ns);
ALTER TABLE ONLY holdfast.throttle
    ADD CONSTRAINT throttle_pkey PRIMARY KEY (ns, lane, reason);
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
CREATE INDEX counter_lane ON holdfast.counter USING btree (ns, lane, state) INCLUDE (jobs);
CREATE INDEX job_deadline ON holdfast.job USING btree (ns, lane, deadline_at) WHERE ((deadline_at IS NOT NULL) AND (state <> 'running'::text));
CREATE INDEX job_due ON holdfast.job USING btree (ns, lane, run_at) WHERE (state = ANY (ARRAY['scheduled'::text, 'retry_wait'::text]));
CREATE UNIQUE INDEX job_id ON holdfast.job USING btree (ns, id);
CREATE INDEX job_lease ON holdfast.job USING btree (ns, lease_expires_at) WHERE (state = 'running'::text);
CREATE INDEX job_parked ON holdfast.job USING btree (ns, lane, concurrency_key, priority DESC, run_at, seq) WHERE ((state = 'queued'::text) AND parked);
CREATE INDEX job_ready ON holdfast.job USING btree (ns, lane, priority DESC, run_at, seq) WHERE ((state = 'queued'::text) AND (NOT parked));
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
