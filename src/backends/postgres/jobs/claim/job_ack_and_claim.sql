-- Ends jobs that completed and grants what is ready, in one statement and one commit. Jobs with attempts or lines on record, those
-- whose end concerns others, and all where a feed hears of each, are left to job_finish: what these need would cost every turn, though few do. Read by position in `claim.ts`.
-- Found by id: `|| ''` keeps the planner from an index by which it would read all jobs in that state for each row.
--! arrays
--! args: queues text[], limit bigint, worker_id text, nonce text, lease_ms bigint, force integer, ordinal bigint, types text[], bytes bigint
--! rows: id text, token text, keep_ms bigint, duration_ms float, output value, keep_output_ms bigint
WITH clock AS MATERIALIZED (
  SELECT us / 1000 AS now, us AS now_us
  FROM (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000000)::bigint AS us) AS tick
),
--@include fence,
--@include feed,
ended AS (
  DELETE FROM holdfast.job AS job
  USING clock, unnest($11::text[], $12::text[], $13::bigint[], $14::float8[], $15::text[], $16::bigint[]) WITH ORDINALITY
    AS input (id, token, keep_ms, duration_ms, output, keep_output_ms, i)
  WHERE job.state || '' = 'running'
    -- @guard postgres-ack-checks-token
    AND job.token = input.token
    AND NOT job.recorded
    AND job.linked IS NULL AND job.replay_of IS NULL AND NOT EXISTS (SELECT FROM feed)
--@include by_id
-- What each reader of these rows asks first stands first: a row is taken apart up to the column that is wanted.
  RETURNING input.keep_ms, input.i, job.*, clock.now, 'completed'::text AS "to", NULL::text AS outcome,
    NULL::text AS attempt_failure, input.duration_ms, NULL::text AS failure, NULL::text AS failure_if_none,
    NULL::integer AS new_crashes, NULL::text AS dlq_code, input.output, input.keep_output_ms, 1 AS keeps_token, NULL::json AS steps
),
--@include ending,
--@include claim
-- One row names the places of all that ended. This branch comes first so that the jobs are deleted before the claim runs: the delete
-- may wait for a lock, and must not hold the claim's locks meanwhile (see `lock-order.ts`).
SELECT 0, NULL, NULL, string_agg(ended.i::text, '/'), NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL,
  NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL
FROM ended
UNION ALL
--@include grant
