-- Claiming ready jobs for a worker. Jobs are claimed by priority, then by run time, then in enqueue order (`seq`). A
-- parked job is queued, but waits outside the ready index for a limit, a handler or its topic partition.
--
-- result.sql describes what the statements return. They share these parameters:
-- - `queues`: the queues to claim from, in order of preference.
-- - `limit` and `bytes`: the most jobs and payload bytes to claim.
-- - `types`: the job types that the worker can handle, or NULL for all.
-- - `worker_id`, `nonce` and `ordinal`: the parts of the lease token. `nonce` identifies the claim, and `ordinal` is
--   the number of jobs that its earlier statements have leased.
--
-- A queue's policy is `limited` if its claims must check limits or parked jobs, and `by_key` if they serve it one
-- concurrency key at a time. A batch lease is one row that leases many jobs, its members, whose own rows still say
-- `queued`. The feed is the optional stream of job events.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: job_claim (PostgreSQL only)
-- Claims ready jobs. If a job is due or past its deadline, it claims nothing and reports that, unless `force` is set.
--! arrays
--! args: queues text[], limit bigint, worker_id text, nonce text, lease_ms bigint, force integer, ordinal bigint
--! args: types text[], bytes bigint
--@include precise_clock,
--@include fence,
--@include batch_guard_off,
--@include claim
--@include claim_result

-- name: job_ack_and_claim (PostgreSQL only)
-- Finishes completed jobs and claims ready ones in a single statement and commit. Some jobs are left to job_finish,
-- because handling them here would slow every call: jobs with stored attempts or logs, jobs with dependencies, replays,
-- and all jobs if the feed is enabled.
--! arrays
--! args: queues text[], limit bigint, worker_id text, nonce text, lease_ms bigint, force integer, ordinal bigint
--! args: types text[], bytes bigint
--! rows: id text, token text, keep_ms bigint, duration_ms float, output value, keep_output_ms bigint
--@include precise_clock,
--@include fence,
--@include feed,
--@include batch_guard_off,
finished AS (
  DELETE FROM holdfast.job AS job
  USING clock, unnest(:rows) WITH ORDINALITY AS input (id, token, keep_ms, duration_ms, output, keep_output_ms, i)
  WHERE @unindexed(job.state) = 'running'
    -- @guard postgres-ack-checks-token
    AND job.token = input.token
    AND NOT job.has_history
    AND job.has_dependencies IS NULL
    AND job.replay_of IS NULL
    AND NOT EXISTS (SELECT FROM feed)
    AND @job_by_id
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

-- name: job_claim_shared (PostgreSQL only)
-- Claims from a queue that workers with different handlers share. The result has the same columns as `job_claim`. In
-- its summary row, `mixed` means that jobs were parked for other workers, and `isBlocked` that nothing was claimed
-- because the queue needs the slower claim in `limited-claim.ts`.
--
-- The function sees jobs that became ready while it waited for its lock, but this statement does not. Those jobs are
-- left for the next claim.
--! arrays
--! args: queue text, limit bigint, worker_id text, nonce text, lease_ms bigint, ordinal bigint, types text[]
--! args: bytes bigint
--@include precise_clock,
--@include batch_guard_off,
selected AS MATERIALIZED (
  SELECT *
  FROM holdfast.shared_queue_pick(:ns, :queue, :types, (SELECT :limit FROM batch_guard_off), :bytes)
),
--@include lease_selected
--@include claimed_jobs
UNION ALL
SELECT
  2 AS kind, NULL, NULL,
  json_build_object(
    'mixed', CASE WHEN has_parked THEN :queue END,
    'isBlocked', is_refused,
    'more', has_more OR (SELECT count(*) FROM claimed) < cardinality(seqs)
  )::text AS summary,
  NULL AS member_list, @claim_padding
FROM selected

-- name: job_claim_selected (PostgreSQL only)
-- Leases the jobs that a claim has already selected under their queue's limits. The result has the same columns as
-- `job_claim`, and is read by position.
--! arrays
--! args: seqs bigint[], ordinal bigint, worker_id text, nonce text, lease_ms bigint
--@include precise_clock,
--@include batch_guard_off,
selected AS (SELECT :seqs AS seqs),
--@include lease_selected
--@include claimed_jobs

-- fragment: precise_clock
-- Reads the store's time once, in milliseconds (`now`) and in microseconds (`now_us`).
WITH clock AS MATERIALIZED (
  SELECT us / 1000 AS now, us AS now_us
  FROM (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000000)::bigint AS us) AS tick
)

-- fragment: fence
-- Makes a policy change wait for this statement, and the reverse: it takes a table lock that conflicts with
-- `queue_fence`. No queue has an empty name, so no row is locked and `NOT EXISTS (SELECT FROM fence)` is always true.
fence AS MATERIALIZED (
  SELECT 1
  FROM holdfast.queue_policy AS policy
  WHERE policy.namespace_id = :ns AND policy.queue = ''
  FOR KEY SHARE
)

-- fragment: claim
-- The body of a claim. It selects and locks ready jobs, and leases them in their own rows. `picked` is materialized so
-- that the limit holds under any plan. `bytes_before` is the payload size of the preceding jobs, which is compared with
-- the byte limit.
--@include claimable_queues,
-- This claim takes no claim lock, adds no batch and reports no position. The shared includes need these placeholders.
claim_lock AS NOT MATERIALIZED (SELECT 'free' AS result, 0 AS waited_ms),
new_batch AS (SELECT NULL::text AS token, NULL::text AS member_list),
last_taken AS NOT MATERIALIZED (SELECT NULL::text AS scan_position),
--@include batch_open,
picked AS MATERIALIZED (
  SELECT
    ready.seq, ready.type, claimable_queue.queue,
    sum(ready.bytes) OVER (ROWS UNBOUNDED PRECEDING) - ready.bytes AS bytes_before
  FROM claimable_queue
  CROSS JOIN LATERAL (
    SELECT job.seq, job.type, @payload_size AS bytes
    FROM holdfast.job AS job
    WHERE @is_ready_in(claimable_queue.queue) AND @is_not_batch_member
    ORDER BY job.priority DESC, job.run_at, job.seq
    LIMIT :limit
    FOR UPDATE SKIP LOCKED
  ) AS ready
  WHERE NOT (SELECT is_blocked FROM status)
  LIMIT :limit
),
--@include take_picked,
selected AS (SELECT ARRAY(SELECT seq FROM taken) AS seqs),
--@include lease_selected

-- fragment: claimable_queues
-- The start of a claim, included after `clock` and `fence`. It finds the queues to claim from (`claimable_queue`), and
-- checks whether due or expired jobs must be handled first (`status`).
--
-- `policy` has the requested queues that are paused or limited. `is_separate` marks those that need a separate claim.
policy AS MATERIALIZED (
  SELECT
    policy.queue, policy.paused, policy.pause_until, policy.by_key, limits.are_set AS has_limits,
    NOT policy.paused
      AND (
        NOT limits.are_set
        OR (
          SELECT job.seq
          FROM holdfast.job AS job
          WHERE @is_ready_in(policy.queue)
          ORDER BY job.priority DESC, job.run_at, job.seq
          LIMIT 1
        ) IS NOT NULL
        OR (
          SELECT job.concurrency_key
          FROM holdfast.job AS job
          WHERE @is_parked_in(policy.queue)
          ORDER BY job.concurrency_key
          LIMIT 1
        ) IS NOT NULL
      ) AS is_separate
  FROM holdfast.queue_policy AS policy, LATERAL (
    SELECT num_nonnulls(policy.max_in_flight, policy.rate_limit, policy.max_per_key) > 0 AS are_set
  ) AS limits
  WHERE policy.namespace_id = :ns
    AND policy.queue = ANY (:queues)
    AND (policy.paused OR policy.limited)
    AND NOT EXISTS (SELECT FROM fence)
),
unpaused AS MATERIALIZED (
  SELECT input.queue, input.i
  FROM unnest(:queues) WITH ORDINALITY AS input (queue, i)
  WHERE input.queue NOT IN (SELECT policy.queue FROM policy WHERE policy.paused)
),
-- A queue with parked jobs, or with ready jobs under a limit, needs a separate claim (`claimLimited`). To preserve the
-- queue order, this statement skips the first such queue and all queues after it.
claimable_queue AS MATERIALIZED (
  SELECT unpaused.queue
  FROM unpaused
  WHERE unpaused.queue NOT IN (SELECT policy.queue FROM policy)
    AND (
      unpaused.i > (
        SELECT unpaused.i
        FROM unpaused
        WHERE unpaused.queue IN (SELECT policy.queue FROM policy WHERE policy.is_separate) IS TRUE
        LIMIT 1
      )
    ) IS NOT TRUE
),
-- The end of a timed pause counts as a due time. The caller then resumes the queue and claims again.
next_times AS MATERIALIZED (
  SELECT
    least(
      (SELECT min(policy.pause_until) FROM policy WHERE policy.paused),
      (
        SELECT min(earliest.run_at)
        FROM unpaused
        CROSS JOIN LATERAL (
          SELECT job.run_at
          FROM holdfast.job AS job
          WHERE job.namespace_id = :ns AND job.queue = unpaused.queue AND job.state IN ('scheduled', 'retry_wait')
          ORDER BY job.run_at
          LIMIT 1
        ) AS earliest
      )
    ) AS due_at,
    (
      SELECT min(earliest.deadline_at)
      FROM unpaused
      CROSS JOIN LATERAL (
        SELECT job.deadline_at
        FROM holdfast.job AS job
        WHERE job.namespace_id = :ns
          AND job.queue = unpaused.queue
          AND job.deadline_at IS NOT NULL
          AND job.state <> 'running'
        ORDER BY job.deadline_at
        LIMIT 1
      ) AS earliest
    ) AS next_deadline_at
),
status AS MATERIALIZED (
  SELECT
    clock.now, next_times.due_at,
    :force = 0 AND (least(next_times.due_at, next_times.next_deadline_at) <= clock.now) IS TRUE AS is_blocked,
    @dead_rows_read AS dead_rows_before
  FROM clock, next_times
)

-- fragment: take_picked
-- Selects the jobs in `picked` that the claim may lease.
-- `other_types_queue` is the first queue with job types that this worker cannot handle.
-- An element of `types` is a type, or a queue and a type with a newline between them.
picked_total AS MATERIALIZED (
  SELECT
    count(*) AS jobs, max(bytes_before) AS bytes_before_last,
    (array_agg(queue) FILTER (WHERE type <> ALL (:types) AND queue || chr(10) || type <> ALL (:types)))[1]
    AS other_types_queue,
    @dead_rows_read AS dead_rows_after
  FROM picked
),
--@include batch_late_members,
taken AS NOT MATERIALIZED (
  SELECT *
  FROM picked
  WHERE (:types IS NULL OR type = ANY (:types) OR queue || chr(10) || type = ANY (:types))
    AND (:bytes IS NULL OR bytes_before < :bytes)
    -- @guard postgres-claim-rechecks-batches
    AND seq NOT IN (SELECT seq FROM late_member)
)

-- fragment: lease_selected
-- Leases the jobs in `selected.seqs`, in that order. A job is unparked, unless it belongs to a topic. The lease token
-- is `epoch:worker:nonce.ordinal`.
claimed AS (
  UPDATE holdfast.job AS job
  SET
    state = 'running',
    parked = job.partition_queue IS NOT NULL,
    own_key = CASE WHEN job.partition_queue IS NOT NULL THEN job.own_key END,
    concurrency_key = @key_without_label,
    attempts = job.attempts + 1,
    worker_id = :worker_id,
    started_at = clock.now,
    updated_at = clock.now,
    lease_expires_at = clock.now + :lease_ms,
    lease_epoch = greatest(job.lease_epoch + 1, clock.now_us),
    token = greatest(job.lease_epoch + 1, clock.now_us)
      || ':' || :worker_id || ':' || :nonce || '.' || (input.i - 1 + :ordinal)
  FROM clock, unnest((SELECT seqs FROM selected)) WITH ORDINALITY AS input (seq, i)
  WHERE EXISTS (SELECT FROM batch_guard_off)
    AND @unindexed(job.state) = 'queued'
    AND @job_by_seq
  RETURNING
    job.seq, id, type, queue, payload, payload_bytes, attempts, crashes, @each_option({column}), lease_epoch, token,
    run_at, has_history, concurrency_key, own_key, input.i - 1 + :ordinal AS ordinal
)

-- fragment: dead_rows_read
-- The number of entries of the ready index that this session has read without finding a visible row. The server resets
-- this counter between transactions, so only the difference within one statement is meaningful.
(
  pg_stat_get_xact_tuples_returned('holdfast.job_ready'::regclass)
  - pg_stat_get_xact_tuples_fetched('holdfast.job_ready'::regclass)
)
