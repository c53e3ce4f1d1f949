-- Only earlier releases call these functions. They claim from shared queues: queues without limits whose workers handle
-- different job types. This release uses `limited_claim` for those.
--
-- A worker parks the jobs that it cannot handle: they stay queued, but move from the index of ready jobs to an index by
-- `concurrency_key`. That column then has a label for the job's type, by which the other workers find the job.

-- Picks up to `in_limit` jobs of the types `in_types`, with about `in_bytes` of payload. It returns:
-- - `seqs`: the picked jobs in claim order. The caller leases them in the same statement.
-- - `has_more`: the scan stopped early, so the worker should claim again.
-- - `has_parked`: this call parked jobs for other workers.
-- - `is_refused`: nothing was picked, and the caller must use its claim for queues with limits.
--
-- The SET clauses also apply to the functions that it calls. They make every query read an index in order, whatever the
-- table statistics are, and avoid planning or compiling the queries on each call.
CREATE OR REPLACE FUNCTION holdfast.shared_queue_pick(
  in_ns integer, in_queue text, in_types text[], in_limit bigint, in_bytes bigint,
  OUT seqs bigint[], OUT has_more boolean, OUT has_parked boolean, OUT is_refused boolean
) LANGUAGE plpgsql
SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $body$
DECLARE
  greatest_parked_key text;
  scan record;
BEGIN
  seqs := '{}';
  has_more := false;
  has_parked := false;
  is_refused := true;
  -- Parked jobs are looked up by type, which is impossible for a worker that accepts all types.
  IF in_types IS NULL THEN RETURN; END IF;
  IF NOT holdfast.shared_queue_lock(in_ns, in_queue) THEN RETURN; END IF;

  -- Refuse if any job is parked under a real key, as happens after a per-key limit is removed. Labels sort first, so
  -- the greatest value decides. If no job is parked, it is NULL and the IF does not return.
  SELECT concurrency_key INTO greatest_parked_key
  FROM holdfast.job
  WHERE namespace_id = in_ns AND queue = in_queue AND state = 'queued' AND parked AND concurrency_key > ''
  ORDER BY concurrency_key DESC
  LIMIT 1;
  IF NOT holdfast.is_label(greatest_parked_key) THEN RETURN; END IF;
  is_refused := false;

  scan := holdfast.shared_queue_scan(in_ns, in_queue, in_types, in_limit, in_bytes);
  seqs := scan.picked;
  has_more := scan.has_more;
  has_parked := cardinality(scan.skipped) > 0;
  IF has_parked THEN
    PERFORM holdfast.shared_queue_park(scan.skipped);
  ELSIF greatest_parked_key IS NULL THEN
    PERFORM holdfast.shared_queue_reset(in_ns, in_queue);
  END IF;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.shared_queue_pick TO PUBLIC;

-- Locks the queue's policy row, so that its claims run one at a time. The row's `limited` makes all claims check for
-- parked jobs. Returns false if the queue is paused, has limits or is served one concurrency key at a time (`by_key`).
CREATE OR REPLACE FUNCTION holdfast.shared_queue_lock(in_ns integer, in_queue text) RETURNS boolean
LANGUAGE plpgsql AS $body$
DECLARE
  is_shared boolean;
BEGIN
  -- Create the row if it is missing, and try again. Another claim can insert or delete it between the two statements.
  LOOP
    SELECT limited AND NOT (paused OR by_key) AND num_nonnulls(max_in_flight, rate_limit, max_per_key) = 0
    INTO is_shared
    FROM holdfast.queue_policy
    WHERE namespace_id = in_ns AND queue = in_queue
    FOR NO KEY UPDATE;
    IF FOUND THEN RETURN is_shared; END IF;
    INSERT INTO holdfast.queue_policy (namespace_id, queue, paused, limited) VALUES (in_ns, in_queue, false, true)
    ON CONFLICT DO NOTHING;
  END LOOP;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.shared_queue_lock TO PUBLIC;

-- Reads jobs in claim order until the claim is full. Jobs of the worker's types are `picked`, and the others `skipped`.
-- An open transaction may be replacing a job that has `deduplication`, or may have locked one that has an `xmax`.
-- `job_try_lock` skips it instead of waiting.
CREATE OR REPLACE FUNCTION holdfast.shared_queue_scan(
  in_ns integer, in_queue text, in_types text[], in_limit bigint, in_bytes bigint,
  OUT picked bigint[], OUT skipped bigint[], OUT has_more boolean
) LANGUAGE plpgsql AS $body$
DECLARE
  -- Bounds how long one claim holds the queue's lock.
  skipped_max CONSTANT integer := 1000;
  candidate record;
  picked_bytes bigint := 0;
BEGIN
  picked := '{}';
  skipped := '{}';
  has_more := false;
  -- Both lists are sorted, so they are merged only as far as the loop goes. Each reads one row more than the loop
  -- can use, to find out whether jobs remain.
  FOR candidate IN
    -- The ready jobs of all types.
    (
      SELECT
        seq, priority, run_at, type = ANY (in_types) AS is_handled,
        coalesce(pg_column_size(payload), pg_column_size(payload_bytes)) AS bytes
      FROM holdfast.job
      WHERE namespace_id = in_ns AND queue = in_queue AND state = 'queued' AND NOT parked
        AND ((deduplication IS NULL AND xmax = '0') OR holdfast.job_try_lock(seq, xmin))
      ORDER BY priority DESC, run_at, seq
      LIMIT in_limit + skipped_max + 1
    )
    UNION ALL
    -- The jobs of this worker's types that other workers have parked.
    (
      SELECT parked_job.*
      FROM unnest(in_types) AS handled (type)
      CROSS JOIN LATERAL (
        -- The same columns as above, so `true` is `is_handled`.
        SELECT seq, priority, run_at, true, coalesce(pg_column_size(payload), pg_column_size(payload_bytes))
        FROM holdfast.job
        WHERE namespace_id = in_ns AND queue = in_queue AND state = 'queued' AND parked
          AND concurrency_key = holdfast.type_label(handled.type)
          AND ((deduplication IS NULL AND xmax = '0') OR holdfast.job_try_lock(seq, xmin))
        ORDER BY priority DESC, run_at, seq
        LIMIT in_limit + 1
      ) AS parked_job
      ORDER BY priority DESC, run_at, seq
      LIMIT in_limit + 1
    )
    ORDER BY priority DESC, run_at, seq
  LOOP
    has_more := cardinality(picked) >= in_limit OR cardinality(skipped) >= skipped_max
      OR (picked_bytes >= in_bytes) IS TRUE;
    EXIT WHEN has_more;
    IF candidate.is_handled THEN
      picked := picked || candidate.seq;
      picked_bytes := picked_bytes + coalesce(candidate.bytes, 0);
    ELSE
      skipped := skipped || candidate.seq;
    END IF;
  END LOOP;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.shared_queue_scan TO PUBLIC;

-- Parks jobs under the labels of their types. `own_key` saves the real concurrency key.
CREATE OR REPLACE FUNCTION holdfast.shared_queue_park(seqs bigint[]) RETURNS void LANGUAGE plpgsql AS $body$
BEGIN
  UPDATE holdfast.job AS job
  SET
    parked = true,
    concurrency_key = holdfast.type_label(job.type),
    own_key = CASE WHEN holdfast.is_label(job.concurrency_key) THEN job.own_key ELSE job.concurrency_key END
  FROM unnest(seqs) AS input (seq)
  -- `= ANY` rules out a hash or merge join, and `|| ''` an index on the state. That leaves one lookup per `seq`.
  WHERE job.seq = ANY (ARRAY[input.seq]) AND job.state || '' = 'queued';
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.shared_queue_park TO PUBLIC;
