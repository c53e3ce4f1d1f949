-- Finishes completed jobs. It starts a statement, and declares its own parameters.
--! args: batches text[]
--! rows: id text, row_token text, batch integer, member integer, keep_ms bigint, duration_ms float, output value
--! rows: keep_output_ms bigint
--@include precise_clock,
--@include fence,
--@include feed,
--@include batch_checked,
--@include batch_acked,
completion AS (
  SELECT *
  FROM unnest(:rows) WITH ORDINALITY AS input (
    id, row_token, batch, member, keep_ms, duration_ms, output, keep_output_ms, i
  )
),
finished AS (
  --@include batch_delete_completed
  -- The most used columns come first, because PostgreSQL decodes a row only up to the column it needs.
  RETURNING
    input.keep_ms, input.i, input.batch, job.seq, job.idempotency_key, job.ns, job.lane, job.id, job.type,
    job.created_at, job.run_at, job.deadline_at, job.timeout_ms, job.keep_result_ms, job.priority, job.max_attempts,
    job.max_attempts_fixed, job.crashes, job.max_crashes, job.cancel_requested, job.recorded, job.trace_id,
    job.replay_of, job.retry, job.metadata, job.last_failure, job.payload, job.payload_bytes, job.progress,
    job.progress_bytes, job.left_out, job.line, job.place, job.key_hash, job.concurrency_key, job.own_key,
    job.deduplication,
    job.attempts + (input.member IS NOT NULL)::integer AS attempts,
    coalesce(input.epoch, job.lease_epoch) AS lease_epoch,
    coalesce(input.started_at, job.started_at) AS started_at,
    coalesce(input.worker_id, job.worker_id) AS worker_id,
    coalesce(input.row_token, input.batch_token || input.member::text) AS token,
    (SELECT now FROM clock), 'completed'::text AS "to", NULL::text AS outcome, NULL::text AS attempt_failure,
    input.duration_ms, NULL::text AS failure, NULL::text AS failure_if_none, NULL::integer AS new_crashes,
    NULL::text AS dlq_code, input.output, input.keep_output_ms, 1 AS keeps_token, NULL::json AS steps
),
--@include batch_remove_finished,
--@include archive_finished
