-- The plain claim: leases ready jobs by priority, then by run time, then in enqueue order (`seq`). It only reports the
-- queues that need anything else, and claim.ts serves those with separate statements.
--
-- This file is the whole statement, from top to bottom. It is cut into fragments so that ack.sql can run the same claim
-- in one commit with acks. `@each_option` repeats its argument for each column that stores a job option.

-- name: job_claim (PostgreSQL only)
--! arrays
WITH clock AS MATERIALIZED (
  SELECT us / 1000 AS now, us AS now_us
  FROM (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000000)::bigint AS us) AS tick
),
-- Matches no row, but takes a table lock. A new pause or limit therefore waits for this claim, and the reverse.
fence AS MATERIALIZED (SELECT FROM holdfast.queue_policy WHERE namespace_id = :ns AND queue = '' FOR KEY SHARE),
acked AS (SELECT true AS is_complete, NULL::text[] AS queues),
--@include claim
--@include claim_result

-- fragment: claim
-- - `queues` is in order of preference. `limit` and `bytes` are the most jobs and payload bytes to claim.
-- - `types` lists what the worker handles: a type, or a queue, a newline and a type. NULL means all types.
-- - `nonce` identifies the claim, and `ordinal` is the number of jobs that its earlier statements have leased.
-- - `ranges` maps a queue to the parts of its index to read, in order to skip dead rows. It is usually NULL.
-- - `skips_full` allows the statement to skip full queues. The CTE `acked` says in which queues the statement has
--   finished jobs, and whether it has finished all that it was given.
--! args: queues text[], limit bigint, bytes bigint, types text[], worker_id text, nonce text, ordinal bigint
--! args: lease_ms bigint, force integer, ranges jsonb, skips_full boolean
--
-- Step 1: choose the queues. A plain queue has no row in `policy`. The others are paused, have limits, or have parked
-- jobs, which wait outside the index of ready jobs. Unlike EXISTS, ORDER BY with LIMIT forces the intended index.
-- A full queue has a `throttle`, and is skipped. That check does not see the slots that this call's acks free.
policy AS MATERIALIZED (
  SELECT queue, paused, pause_until, has_limits, throttle, may_be_full, NOT paused AND throttle IS NULL AND (
    NOT has_limits
    OR (
      SELECT seq FROM holdfast.job WHERE namespace_id = :ns AND queue = policy.queue AND state = 'queued' AND NOT parked
      ORDER BY priority DESC, run_at, seq LIMIT 1
    ) IS NOT NULL
    OR (
      SELECT concurrency_key FROM holdfast.job
      WHERE namespace_id = :ns AND queue = policy.queue AND state = 'queued' AND parked ORDER BY 1 LIMIT 1
    ) IS NOT NULL
  ) AS needs_separate_claim
  FROM holdfast.queue_policy AS policy, LATERAL (
    SELECT
      num_nonnulls(max_in_flight, rate_limit, max_per_key) > 0 AS has_limits, NOT is_complete AS may_be_full,
      CASE WHEN :skips_full AND is_complete AND (policy.queue = ANY (acked.queues)) IS NOT TRUE
        THEN holdfast.queue_throttle(policy, :types, NULL, clock.now) END AS throttle
    FROM acked, clock
    -- Keeps the planner from repeating the call for each use of its result.
    OFFSET 0
  ) AS limits
  WHERE namespace_id = :ns AND queue = ANY (:queues) AND (paused OR limited) AND NOT EXISTS (SELECT FROM fence)
),
unpaused AS MATERIALIZED (
  SELECT
    queue, i, queue IN (SELECT queue FROM policy WHERE needs_separate_claim) AS needs_separate_claim,
    (
      SELECT run_at FROM holdfast.job
      WHERE namespace_id = :ns AND queue = input.queue AND state IN ('scheduled', 'retry_wait') ORDER BY 1 LIMIT 1
    ) AS due_at,
    (
      SELECT deadline_at FROM holdfast.job
      WHERE namespace_id = :ns AND queue = input.queue AND deadline_at IS NOT NULL AND state <> 'running'
      ORDER BY 1 LIMIT 1
    ) AS deadline_at,
    (
      SELECT seq FROM holdfast.sequence_deferred WHERE namespace_id = :ns AND queue = input.queue ORDER BY 1 LIMIT 1
    ) IS NOT NULL AS has_deferred_job
  FROM unnest(:queues) WITH ORDINALITY AS input (queue, i)
  WHERE queue NOT IN (SELECT queue FROM policy WHERE paused)
),
-- To preserve the queue order, the claim stops at the first queue that needs a separate claim.
claimable AS MATERIALIZED (
  SELECT queue, i FROM unpaused
  WHERE queue NOT IN (SELECT queue FROM policy)
    AND (i > (SELECT min(i) FROM unpaused WHERE needs_separate_claim)) IS NOT TRUE
),
-- Step 2: a due job may belong before the ready jobs, and a job past its deadline must not start. Either blocks the
-- claim, unless `force` is 1. The end of a pause, and a job that its sequence has yet to release, also count as due.
status AS MATERIALIZED (
  SELECT
    due_at - now AS due_in_ms, :force = 0 AND (least(due_at, deadline_at) <= now) IS TRUE AS is_blocked,
    @dead_rows_read AS dead_rows, now, separate_i
  FROM clock, LATERAL (
    SELECT min(i) FILTER (WHERE needs_separate_claim) AS separate_i, min(deadline_at) AS deadline_at, least(
      min(CASE WHEN has_deferred_job THEN least(due_at, now) ELSE due_at END),
      (SELECT min(pause_until) FROM policy WHERE paused)
    ) AS due_at
    FROM unpaused
  ) AS earliest
),
-- Step 3: lock ready jobs. Materializing makes the limit hold under any plan. 9e18 stands for "no bound".
locked AS MATERIALIZED (
  SELECT
    ready.*, i, :types IS NULL OR type = ANY (:types) OR ready.queue || chr(10) || type = ANY (:types) AS has_handler
  FROM claimable
  LEFT JOIN LATERAL jsonb_to_recordset(:ranges -> claimable.queue) AS range (
    min_priority bigint, max_priority bigint, after_at bigint, after_seq bigint, until_at bigint, until_seq bigint
  ) ON true
  CROSS JOIN LATERAL (
    SELECT queue, priority, run_at, seq, type, coalesce(pg_column_size(payload), octet_length(payload_bytes)) AS bytes
    FROM holdfast.job
    WHERE namespace_id = :ns AND queue = claimable.queue AND state = 'queued' AND NOT parked
      AND priority BETWEEN coalesce(min_priority, -9e18::bigint) AND coalesce(max_priority, 9e18::bigint)
      AND (run_at, seq) > (coalesce(after_at, -9e18::bigint), coalesce(after_seq, 0))
      AND (run_at, seq) <= (coalesce(until_at, 9e18::bigint), coalesce(until_seq, 0))
    ORDER BY priority DESC, run_at, seq
    LIMIT :limit
    FOR UPDATE SKIP LOCKED
  ) AS ready
  WHERE NOT (SELECT is_blocked FROM status)
  LIMIT :limit
),
-- Step 4: keep the jobs that have a handler and start within the byte limit.
picked AS MATERIALIZED (
  SELECT
    array_agg(seq) FILTER (WHERE has_handler AND fits) AS seqs,
    array_agg(concat_ws('/', queue, priority, run_at, seq))
      FILTER (WHERE has_handler AND fits AND :ranges IS NOT NULL) AS positions,
    (array_agg(queue) FILTER (WHERE NOT has_handler))[1] AS other_types_queue,
    -- The position of the queue in which the claim ended, if it did.
    least(
      min(i) FILTER (WHERE NOT (has_handler AND fits)), CASE WHEN count(*) >= :limit THEN coalesce(max(i), 0) END
    ) AS last_i,
    bool_or(NOT fits) AS is_over_bytes, count(*) >= :limit AS is_full, @dead_rows_read AS dead_rows
  FROM (
    SELECT *, (sum(bytes) OVER (ROWS UNBOUNDED PRECEDING) - bytes >= :bytes) IS NOT TRUE AS fits FROM locked
  ) AS sized
),
-- Step 5: lease them. A job that was once parked may have a label in place of its concurrency key.
claimed AS (
  UPDATE holdfast.job AS job
  SET
    state = 'running', @start_attempt(input.i - 1 + :ordinal),
    concurrency_key = CASE WHEN concurrency_key < E'\x02' THEN own_key ELSE concurrency_key END, own_key = NULL
  FROM clock, unnest((SELECT seqs FROM picked)) WITH ORDINALITY AS input (seq, i)
  -- `= ANY` forces one index lookup per job, and `|| ''` rules out the indexes on the state.
  WHERE job.seq = ANY (ARRAY[input.seq]) AND job.state || '' = 'queued'
  RETURNING input.i - 1 + :ordinal AS ordinal, job.*
)

-- fragment: claim_result
-- One row of kind 1 for each job, and one row of kind 2 with a summary in the column of the id.
SELECT 1 AS kind, ordinal AS i, @claim_columns(payload::text, run_at, clock.now), payload_bytes
FROM clock, claimed
UNION ALL
SELECT 2, NULL, NULL, json_build_object(
  'isBlocked', is_blocked,
  'dueInMs', due_in_ms,
  'policies', (SELECT json_agg(policy) FROM policy WHERE NOT paused),
  -- The full queues that the claim reached with room left, and for each whether its throttle has been counted.
  'counted', (
    SELECT json_object_agg(queue, holdfast.throttle_try_count(:ns, queue, throttle ->> 'reason', now))
    FROM policy
    WHERE throttle IS NOT NULL AND NOT is_blocked
      AND (array_position(:queues, queue) > least(last_i, separate_i)) IS NOT TRUE
  ),
  'deferred', ARRAY(SELECT queue FROM unpaused WHERE has_deferred_job),
  'mixed', other_types_queue,
  'deadRows', picked.dead_rows - status.dead_rows,
  'position', positions[cardinality(positions)],
  -- Whether ready jobs remain. The locked jobs still look ready to this statement, so it searches from the queue's end.
  'more', is_over_bytes OR is_full AND EXISTS (
    SELECT FROM claimable, LATERAL (
      SELECT seq FROM holdfast.job
      WHERE namespace_id = :ns AND queue = claimable.queue AND state = 'queued' AND NOT parked
        AND seq <> ALL (ARRAY(SELECT seq FROM locked))
      ORDER BY priority, run_at DESC, seq DESC LIMIT 1
    ) AS remaining
  )
)::text, @claim_padding
FROM status, picked

-- fragment: start_attempt(ordinal)
-- Counts an attempt and leases `job`. The token is `epoch:worker:nonce.ordinal`. The epoch is the time in microseconds,
-- but rises even if the clock has gone back.
attempts = job.attempts + 1, worker_id = :worker_id, started_at = clock.now, updated_at = clock.now,
lease_expires_at = clock.now + :lease_ms, lease_epoch = greatest(job.lease_epoch + 1, clock.now_us),
token = greatest(job.lease_epoch + 1, clock.now_us) || ':' || :worker_id || ':' || :nonce || '.' || ({ordinal})

-- fragment: claim_columns(payload, run_at, now)
-- A claimed job, in the order of the type `ClaimRow`. Claims add `payload_bytes`, which can travel without hex.
seq, id, type, queue, {payload} AS payload,
attempts, crashes, lease_epoch, token, {run_at} AS run_at,
has_history::integer + 2 * (progress IS NOT NULL OR progress_bytes IS NOT NULL)::integer AS flags,
CASE WHEN concurrency_key >= E'\x02' THEN concurrency_key ELSE own_key END AS key,
CASE WHEN sequence IS NOT NULL THEN created_at END AS sequenced_at, @each_option({column}::{wire_type}), {now}

-- fragment: claim_padding
-- The `claim_columns` after `id`, and `payload_bytes`, for the rows that are not jobs.
NULL AS type, NULL AS queue, NULL AS payload, NULL AS attempts, NULL AS crashes, NULL AS lease_epoch, NULL AS token,
NULL AS run_at, NULL AS flags, NULL AS key, NULL AS sequenced_at, @each_option(NULL AS {column}), NULL AS now,
NULL AS payload_bytes

-- fragment: dead_rows_read
-- The entries of the ready index that the session has read without finding a visible row. Only differences matter.
pg_stat_get_xact_tuples_returned('holdfast.job_ready'::regclass)
  - pg_stat_get_xact_tuples_fetched('holdfast.job_ready'::regclass)
