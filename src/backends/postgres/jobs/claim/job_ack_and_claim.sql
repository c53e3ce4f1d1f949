-- Finishes completed jobs and claims ready ones in a single statement and commit. `claim-result.ts` reads the result by
-- position. Some jobs are left to job_finish, because handling them here would slow every call: jobs with stored
-- attempts or logs, jobs with dependencies, replays, and all jobs if the feed is enabled.
-- `|| ''` forces a lookup by id. With an index on state, the planner could scan all jobs in that state for each row.
--! arrays
--! args: queues text[], limit bigint, worker_id text, nonce text, lease_ms bigint, force integer, ordinal bigint
--! args: types text[], bytes bigint
--! rows: id text, token text, keep_ms bigint, duration_ms float, output value, keep_output_ms bigint
--@include precise_clock,
--@include fence,
--@include feed,
--@include batch_checked,
finished AS (
  DELETE FROM holdfast.job AS job
  USING clock, unnest(:rows) WITH ORDINALITY AS input (id, token, keep_ms, duration_ms, output, keep_output_ms, i)
  WHERE job.state || '' = 'running'
    -- @guard postgres-ack-checks-token
    AND job.token = input.token
    AND NOT job.recorded
    AND job.linked IS NULL
    AND job.replay_of IS NULL
    AND NOT EXISTS (SELECT FROM feed)
    --@include by_id
  -- The most used columns come first, because PostgreSQL decodes a row only up to the column it needs.
  RETURNING
    input.keep_ms, input.i, job.*, clock.now, 'completed'::text AS "to", NULL::text AS outcome,
    NULL::text AS attempt_failure, input.duration_ms, NULL::text AS failure, NULL::text AS failure_if_none,
    NULL::integer AS new_crashes, NULL::text AS dlq_code, input.output, input.keep_output_ms, 1 AS keeps_token,
    NULL::json AS steps
),
--@include archive_finished,
--@include claim
--@include ack_and_claim_result
