-- The body of a claim, included after `clock` and `feed`. It checks whether due or expired jobs must be handled first,
-- then selects, locks and leases ready jobs. `picked` is materialized so that the limit holds under any plan. The
-- update goes by primary key (by_seq), and `|| ''` stops the planner from scanning the index of all ready jobs.
-- The requested queues that are paused or limited. A parked job is ready, but waits outside the main index until its
-- concurrency key is below its limit. `is_separate` marks a queue that this statement cannot claim from.
policy AS MATERIALIZED (
  SELECT
    policy.lane, policy.paused, policy.pause_until, policy.by_key, limits.are_set AS has_limits,
    NOT policy.paused
      AND (
        NOT limits.are_set
        OR (
          SELECT job.seq
          FROM holdfast.job AS job
          WHERE job.ns = :ns
            AND job.lane = policy.lane
            AND job.state = 'queued'
            AND NOT job.parked
          ORDER BY job.priority DESC, job.run_at, job.seq
          LIMIT 1
        ) IS NOT NULL
        OR (
          SELECT job.concurrency_key
          FROM holdfast.job AS job
          WHERE job.ns = :ns
            AND job.lane = policy.lane
            AND job.state = 'queued'
            AND job.parked
          ORDER BY job.concurrency_key
          LIMIT 1
        ) IS NOT NULL
      ) AS is_separate
  FROM holdfast.lane AS policy, LATERAL (
    SELECT num_nonnulls(policy.max_in_flight, policy.rate_limit, policy.max_per_key) > 0 AS are_set
  ) AS limits
  WHERE policy.ns = :ns
    AND policy.lane = ANY (:queues)
    AND (policy.paused OR policy.limited)
    AND NOT EXISTS (SELECT FROM fence)
),
unpaused AS MATERIALIZED (
  SELECT input.lane, input.i
  FROM unnest(:queues) WITH ORDINALITY AS input (lane, i)
  WHERE input.lane NOT IN (SELECT policy.lane FROM policy WHERE policy.paused)
),
-- A queue with parked jobs, or with ready jobs under a limit, needs a separate claim (`claimLimited`). To preserve the
-- queue order, this statement skips the first such queue and all queues after it.
claimable_queue AS MATERIALIZED (
  SELECT unpaused.lane
  FROM unpaused
  WHERE unpaused.lane NOT IN (SELECT policy.lane FROM policy)
    AND (
      unpaused.i > (
        SELECT unpaused.i
        FROM unpaused
        WHERE unpaused.lane IN (SELECT policy.lane FROM policy WHERE policy.is_separate) IS TRUE
        LIMIT 1
      )
    ) IS NOT TRUE
),
-- The end of a timed pause counts as a due time. The caller then resumes the queue and claims again.
next_times AS MATERIALIZED (
  SELECT
    least(
      (
        SELECT min(policy.pause_until)
        FROM policy
        WHERE policy.paused
      ),
      (
        SELECT min(earliest.run_at)
        FROM unpaused
        CROSS JOIN LATERAL (
          SELECT job.run_at
          FROM holdfast.job AS job
          WHERE job.ns = :ns AND job.lane = unpaused.lane AND job.state IN ('scheduled', 'retry_wait')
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
        WHERE job.ns = :ns
          AND job.lane = unpaused.lane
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
    :force = 0 AND (least(next_times.due_at, next_times.next_deadline_at) <= clock.now) IS TRUE AS is_blocked
  FROM clock, next_times
),
--@include batch_open,
--@include batch_scan_ranges,
-- `bytes_before` is the payload size of the preceding jobs, which is compared with the byte limit.
picked AS MATERIALIZED (
  SELECT sum(ready.bytes) OVER (ROWS UNBOUNDED PRECEDING) - ready.bytes AS bytes_before, ready.*
  FROM (
    SELECT ready.*
    FROM scan_range
    CROSS JOIN LATERAL (
      SELECT
        coalesce(pg_column_size(job.payload), pg_column_size(job.payload_bytes)) AS bytes, job.ctid AS tid, job.seq,
        job.lease_epoch, job.run_at, job.priority, job.type, job.lane,
        --@include batch_member_text
      FROM holdfast.job AS job
      WHERE job.ns = :ns
        AND job.lane = scan_range.lane
        AND job.priority BETWEEN scan_range.min_priority AND scan_range.max_priority
        AND (job.run_at, job.seq) > (scan_range.after_run_at, scan_range.after_seq)
        AND (job.run_at, job.seq) <= (scan_range.until_run_at, scan_range.until_seq)
        AND job.state = 'queued'
        AND NOT job.parked
        --@include batch_skip_members
      ORDER BY job.priority DESC, job.run_at, job.seq
      LIMIT :limit
      FOR UPDATE SKIP LOCKED
    ) AS ready
    WHERE NOT (SELECT is_blocked FROM status)
    LIMIT :limit
  ) AS ready
),
-- `other_types_queue` is the first queue with job types that this worker cannot handle.
picked_total AS MATERIALIZED (
  SELECT
    count(*) AS jobs, max(bytes_before) AS bytes_before_last,
    (array_agg(lane) FILTER (WHERE type <> ALL (:types)))[1] AS other_types_queue
  FROM picked
),
--@include batch_late_members,
taken AS NOT MATERIALIZED (
  SELECT *
  FROM picked
  WHERE (:types IS NULL OR type = ANY (:types))
    AND (:bytes IS NULL OR bytes_before < :bytes)
    -- @guard postgres-claim-rechecks-batches
    AND seq NOT IN (SELECT seq FROM late_member)
),
--@include batch_add,
-- The other jobs get the lease in their own rows. The lease token is `epoch:worker:nonce.ordinal`.
claimed AS (
  UPDATE holdfast.job AS job
  SET
    state = 'running',
    attempts = job.attempts + 1,
    worker_id = :worker_id,
    started_at = clock.now,
    updated_at = clock.now,
    lease_expires_at = clock.now + :lease_ms,
    lease_epoch = greatest(job.lease_epoch + 1, clock.now_us),
    token = greatest(job.lease_epoch + 1, clock.now_us)
      || ':' || :worker_id || ':' || :nonce || '.' || (input.i - 1 + :ordinal)
  FROM clock, unnest(ARRAY(
    SELECT CASE WHEN member_text IS NULL OR NOT EXISTS (SELECT FROM batch_jobs) THEN seq END
    FROM taken
    WHERE EXISTS (SELECT FROM batch_checked) AND NOT EXISTS (SELECT FROM batch_jobs WHERE members = jobs)
  )) WITH ORDINALITY AS input (seq, i)
  WHERE job.state || '' = 'queued'
    --@include by_seq
  RETURNING
    job.seq, id, type, lane, payload, payload_bytes, attempts, max_attempts, max_attempts_fixed, crashes, max_crashes,
    retry, timeout_ms, deadline_at, metadata, trace_id, keep_result_ms, lease_epoch, token, run_at, recorded,
    concurrency_key, own_key, input.i - 1 + :ordinal AS ordinal
)
