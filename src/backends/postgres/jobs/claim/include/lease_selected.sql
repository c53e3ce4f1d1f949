-- Leases the jobs in `selected.seqs`, in that order. A job is unparked, unless it belongs to a topic (`line`).
-- The lease token is `epoch:worker:nonce.ordinal`. `|| ''` stops the planner from scanning the index of all ready jobs.
-- A job that a worker skipped because of its type has a label in `concurrency_key`, and its real key in `own_key`.
-- A label starts with byte 0x01, so only labels sort below 0x02 (see `deferred-types.ts`).
claimed AS (
  UPDATE holdfast.job AS job
  SET
    state = 'running',
    parked = job.line IS NOT NULL,
    own_key = CASE WHEN job.line IS NOT NULL THEN job.own_key END,
    concurrency_key = CASE WHEN job.concurrency_key < E'\x02' THEN job.own_key ELSE job.concurrency_key END,
    attempts = job.attempts + 1,
    worker_id = :worker_id,
    started_at = clock.now,
    updated_at = clock.now,
    lease_expires_at = clock.now + :lease_ms,
    lease_epoch = greatest(job.lease_epoch + 1, clock.now_us),
    token = greatest(job.lease_epoch + 1, clock.now_us)
      || ':' || :worker_id || ':' || :nonce || '.' || (input.i - 1 + :ordinal)
  FROM clock, unnest((SELECT seqs FROM selected)) WITH ORDINALITY AS input (seq, i)
  WHERE EXISTS (SELECT FROM batch_checked)
    AND job.state || '' = 'queued'
    --@include by_seq
  RETURNING
    job.seq, id, type, lane, payload, payload_bytes, attempts, max_attempts, max_attempts_fixed, crashes, max_crashes,
    retry, timeout_ms, deadline_at, metadata, trace_id, keep_result_ms, lease_epoch, token, run_at, recorded,
    concurrency_key, own_key, input.i - 1 + :ordinal AS ordinal
)
