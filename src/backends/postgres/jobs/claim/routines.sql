-- Picks the jobs of a claim from a shared queue: one that has no limits, but has job types that some workers cannot
-- handle. `in_types` are this worker's types, and `in_limit` and `in_bytes` limit the jobs and their payload size.
--
-- Jobs of other types are parked: they stay queued, but leave the index of ready jobs, so that later claims do not read
-- them again. Their `concurrency_key` becomes a label, which is `chr(1)` followed by the type. Real keys have no
-- control characters, so a value below `chr(2)` is a label. A worker finds its parked jobs by the labels of its types.
--
-- Outputs:
-- - `seqs`: the picked jobs in claim order. The caller leases them in the same statement.
-- - `has_more`: the scan stopped early, so the worker should claim again.
-- - `has_parked`: this call parked jobs for other workers.
-- - `is_refused`: nothing was picked, and the caller must use the slower claim in `limited-claim.ts`.
--
-- A function takes a new snapshot after it has waited for a lock, so the whole claim needs one round trip. The SET
-- clauses make every query read an index in order, whatever the table statistics say, and avoid planning or compiling
-- the queries on each call.
CREATE OR REPLACE FUNCTION holdfast.shared_queue_pick(
  in_ns integer, in_queue text, in_types text[], in_limit bigint, in_bytes bigint,
  OUT seqs bigint[], OUT has_more boolean, OUT has_parked boolean, OUT is_refused boolean
) LANGUAGE plpgsql
SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $body$
DECLARE
  -- The most jobs that one call parks, which bounds how long it holds the lock.
  parked_max CONSTANT integer := 1000;
  is_shared boolean;
  last_label text COLLATE "C";
  candidate record;
  picked_bytes bigint := 0;
  skipped bigint[] := '{}';
BEGIN
  seqs := '{}';
  has_more := false;
  has_parked := false;
  is_refused := true;
  IF in_types IS NULL THEN RETURN; END IF;
  -- Lock the queue's policy row, which serializes its claims. If there is none, insert it and try again: another claim
  -- may insert or delete it meanwhile. `limited` tells all claims to check for parked jobs. `by_key` marks a queue that
  -- is served by concurrency key, which this function does not support.
  LOOP
    SELECT limited AND NOT (paused OR by_key) AND num_nonnulls(max_in_flight, rate_limit, max_per_key) = 0
    INTO is_shared
    FROM holdfast.queue_policy
    WHERE namespace_id = in_ns AND queue = in_queue
    FOR NO KEY UPDATE;
    EXIT WHEN FOUND;
    INSERT INTO holdfast.queue_policy (namespace_id, queue, paused, limited) VALUES (in_ns, in_queue, false,
    true) ON CONFLICT DO NOTHING;
  END LOOP;
  IF NOT is_shared THEN RETURN; END IF;

  -- Refuse if any job is parked under a real key, as happens after a per-key limit is removed. Keys sort after labels,
  -- so it is enough to read the greatest value.
  SELECT concurrency_key INTO last_label
  FROM holdfast.job
  WHERE namespace_id = in_ns AND queue = in_queue AND state = 'queued' AND parked AND concurrency_key > ''
  ORDER BY concurrency_key DESC
  LIMIT 1;
  IF last_label >= chr(2) THEN RETURN; END IF;
  is_refused := false;

  -- Merge the ready jobs with the jobs parked under this worker's types. Both branches are in claim order, so the ready
  -- index is read only as far as the loop goes. `job_try_lock` skips a debounced job that an open transaction is
  -- replacing.
  FOR candidate IN
    (
      SELECT
        seq, priority, run_at, type = ANY (in_types) AS is_handled,
        coalesce(pg_column_size(payload), pg_column_size(payload_bytes)) AS bytes
      FROM holdfast.job
      WHERE namespace_id = in_ns AND queue = in_queue AND state = 'queued' AND NOT parked
        AND (deduplication IS NULL OR holdfast.job_try_lock(seq, xmin))
      ORDER BY priority DESC, run_at, seq
      LIMIT in_limit + parked_max + 1
    )
    UNION ALL
    (
      SELECT deferred.*
      FROM unnest(in_types) AS handled (type)
      CROSS JOIN LATERAL (
        SELECT seq, priority, run_at, true, coalesce(pg_column_size(payload), pg_column_size(payload_bytes))
        FROM holdfast.job
        WHERE namespace_id = in_ns AND queue = in_queue AND state = 'queued' AND parked
          AND concurrency_key = chr(1) || handled.type
          AND (deduplication IS NULL OR holdfast.job_try_lock(seq, xmin))
        ORDER BY priority DESC, run_at, seq
        LIMIT in_limit + 1
      ) AS deferred
      ORDER BY priority DESC, run_at, seq
      LIMIT in_limit + 1
    )
    ORDER BY priority DESC, run_at, seq
  LOOP
    has_more := cardinality(seqs) >= in_limit OR cardinality(skipped) >= parked_max
      OR (picked_bytes >= in_bytes) IS TRUE;
    EXIT WHEN has_more;
    IF candidate.is_handled THEN
      seqs := seqs || candidate.seq;
      picked_bytes := picked_bytes + coalesce(candidate.bytes, 0);
    ELSE
      skipped := skipped || candidate.seq;
    END IF;
  END LOOP;

  has_parked := cardinality(skipped) > 0;
  IF has_parked THEN
    -- The label replaces the concurrency key, which moves to `own_key`. The one-element array and the concatenation on
    -- `state` leave the planner no choice but a lookup by `seq`.
    UPDATE holdfast.job AS job
    SET
      parked = true,
      concurrency_key = chr(1) || job.type,
      own_key = CASE WHEN job.concurrency_key < chr(2) THEN job.own_key ELSE job.concurrency_key END
    FROM unnest(skipped) AS input (seq)
    WHERE job.seq = ANY (ARRAY[input.seq]) AND job.state || '' = 'queued';
  ELSIF last_label IS NULL THEN
    -- No job is parked, so the queue is an ordinary queue again.
    DELETE FROM holdfast.queue_policy WHERE namespace_id = in_ns AND queue = in_queue;
    DELETE FROM holdfast.throttle
    WHERE namespace_id = in_ns AND queue = in_queue
      AND NOT EXISTS (
        SELECT FROM holdfast.enqueue_limiter WHERE namespace_id = in_ns AND queue = in_queue AND rate_limit > 0
      );
  END IF;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.shared_queue_pick TO PUBLIC;

-- Waits for an advisory lock. Returns false after `wait_ms`, without failing the transaction, so that the acks in the
-- same statement still commit. The SET clause restores the caller's `lock_timeout`.
CREATE OR REPLACE FUNCTION holdfast.claim_lock_wait(key bigint, wait_ms bigint) RETURNS boolean
LANGUAGE plpgsql VOLATILE SET lock_timeout = 0 AS $body$
BEGIN
  PERFORM set_config('lock_timeout', greatest(wait_ms, 1)::text, true);
  PERFORM pg_advisory_xact_lock(key);
  RETURN true;
EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
  RETURN false;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.claim_lock_wait TO PUBLIC;
