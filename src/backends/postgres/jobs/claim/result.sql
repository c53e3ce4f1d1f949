-- The result of the claim statements, which claim-result.ts reads by position. To save round trips, one result has
-- three kinds of row. The first column is the kind:
-- - 0: the input positions of the jobs that the statement finished, joined with `/`.
-- - 1: a claimed job, with its ordinal in the claim.
-- - 2: a JSON summary of the claim, and the members of a new batch lease.
-- Kinds 0 and 2 put their texts in the columns of a job's id and type, and NULL in the others.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- fragment: ack_and_claim_result
-- One row lists the input positions of the finished jobs. This branch comes first so that the delete runs before the
-- claim: the delete may wait for a lock, and must not hold the claim's locks by then (see `lock-order.ts`).
SELECT 0 AS kind, NULL, NULL, string_agg(finished.i::text, '/'), NULL, @claim_padding
FROM finished
UNION ALL
--@include claim_result

-- fragment: claim_result
-- The claimed jobs, followed by the summary. It reads the CTEs of the fragment `claim` in claim.sql. `Summary` and
-- `ClaimStatement` in claim-result.ts describe the fields.
--@include claimed_jobs
UNION ALL
SELECT
  2 AS kind, NULL, NULL,
  json_build_object(
    'limited', ARRAY(SELECT queue FROM policy WHERE has_limits AND NOT paused),
    'separate', ARRAY(SELECT queue FROM policy WHERE is_separate),
    'shared', ARRAY(SELECT queue FROM policy WHERE is_separate AND NOT (has_limits OR by_key)),
    'deferred', ARRAY(SELECT queue FROM deferred_queue),
    'mixed', picked_total.other_types_queue,
    'isBlocked', status.is_blocked,
    'hasLockTimedOut', claim_lock.result = 'timeout',
    'more', (@has_more_ready_jobs),
    'dueInMs', status.due_at - claim_lock.waited_ms - status.now,
    'deadRows', picked_total.dead_rows_after - status.dead_rows_before,
    'position', last_taken.scan_position,
    'batchToken', (SELECT token FROM new_batch),
    'now', status.now
  )::text AS summary,
  (SELECT member_list FROM new_batch) AS member_list, @claim_padding
FROM status, picked_total, claim_lock, last_taken

-- fragment: claimed_jobs
-- One row for each job in `claimed`.
SELECT 1 AS kind, claimed.ordinal AS i, @claim_columns(run_at, clock.now)
FROM clock, claimed

-- fragment: has_more_ready_jobs
-- Whether the worker should claim again at once.
-- The claim reached its byte limit.
(picked_total.bytes_before_last >= :bytes) IS TRUE
-- It gave up waiting for another claim.
OR claim_lock.result = 'timeout'
-- A concurrent claim leased some of the picked jobs.
OR EXISTS (SELECT FROM late_member) AND (SELECT bool_or(seq IN (SELECT seq FROM late_member)) FROM picked) IS TRUE
-- It is full, and other jobs are ready.
OR picked_total.jobs >= :limit
  AND EXISTS (
    SELECT 1
    FROM claimable_queue
    CROSS JOIN LATERAL (
      SELECT job.seq
      FROM holdfast.job AS job
      WHERE @is_ready_in(claimable_queue.queue)
        AND job.seq <> ALL (ARRAY(SELECT seq FROM picked))
        AND @is_not_batch_member
      -- Scan from the end of the queue, where the first row is likely to be unclaimed.
      ORDER BY job.priority, job.run_at DESC, job.seq DESC
      LIMIT 1
    ) AS ready
  )

-- fragment: claim_columns(run_at, now)
-- The columns of a claimed job. `ClaimRow` in sql/jobs/row.ts reads them by position.
seq, id, type, queue, @value_as_text(payload) AS payload, attempts, crashes, lease_epoch, token, {run_at} AS run_at,
has_history::integer, @real_concurrency_key AS key, @each_option({column}::{wire_type}), {now}

-- fragment: claim_padding
-- A NULL for each of the `claim_columns` after `type`, for the rows that are not jobs.
NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, @each_option(NULL), NULL
