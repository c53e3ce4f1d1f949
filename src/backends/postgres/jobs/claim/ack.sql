-- Finishing completed jobs. To stay fast, these statements finish only plain jobs, which have no rows in other tables,
-- and none while job events are published (`feed`). The caller passes the others to `job_finish`.
--
-- `:input_rows` is the caller's batch as the table `input`: the columns of the `rows` header, and the row number `i`.

-- name: job_ack (PostgreSQL only)
-- Returns one row of kind 0, which lists the finished jobs by their row numbers, for example `1/2/5`.
--! arrays
--@include precise_clock,
--@include fence,
--@include feed,
--@include delete_completed,
--@include archive_completed,
--@include count_archived,
--@include free_keys
SELECT 0 AS kind, NULL AS i, NULL AS seq, string_agg(finished.i::text, '/') AS finished_positions
FROM finished

-- name: job_ack_and_claim (PostgreSQL only)
-- Runs `job_ack` and `job_claim` (claim.sql) in one statement and commit, and returns the rows of both.
--! arrays
--@include precise_clock,
--@include fence,
--@include feed,
--@include delete_completed,
--@include archive_completed,
--@include count_archived,
--@include free_keys,
acked AS MATERIALIZED (SELECT count(*) = cardinality(:id) AS is_complete, array_agg(queue) AS queues FROM finished),
--@include claim
-- Reading `finished` runs its DELETE, so this order makes the DELETE run first. It may wait for a lock, and must not
-- hold the claim's locks by then (see lock-order.ts).
SELECT 0 AS kind, NULL AS i, NULL AS seq, string_agg(finished.i::text, '/') AS finished_positions, @claim_padding
FROM finished
UNION ALL
--@include claim_result

-- fragment: delete_completed
-- An ack can carry the attempt's last progress value and log lines.
--! rows: id text, token text, keep_ms bigint, duration_ms float, output value_json, output_bytes value_bytes
--! rows: keep_output_ms bigint, progress value, lines jsonb
finished AS (
  DELETE FROM holdfast.job AS job
  USING clock, :input_rows
  WHERE @unindexed(job.state) = 'running'
    -- @guard postgres-ack-checks-token
    AND job.token = input.token
    AND @is_plain_job
    AND @continues_short_log(input.lines)
    AND NOT EXISTS (SELECT FROM feed)
    AND @job_by_id(input)
  -- The most used columns come first, because PostgreSQL decodes a row only up to the column it needs.
  RETURNING
    input.keep_ms, input.i, job.*, clock.now, 'completed'::text AS "to", input.duration_ms, input.output,
    input.output_bytes, input.keep_output_ms, input.progress AS last_progress, @short_log_with(input.lines) AS log
)
