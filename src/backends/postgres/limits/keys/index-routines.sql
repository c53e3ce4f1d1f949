-- Keeps `key_state` in step with the parked jobs. sqlite/limits/key-index.ts describes the sources of this work.
-- Functions return the queue's policy with its new cursors as `advanced`, which the caller saves with `queue_advance`.

-- Parks jobs under the given keys or labels. Under a label, `own_key` saves the real concurrency key.
CREATE OR REPLACE FUNCTION holdfast.job_park(seqs bigint[], keys text[]) RETURNS void LANGUAGE plpgsql AS $body$
BEGIN
  UPDATE holdfast.job AS job
  SET
    parked = true,
    concurrency_key = input.key,
    own_key = CASE WHEN holdfast.is_label(input.key) THEN holdfast.job_key(job.concurrency_key, job.own_key) END
  FROM unnest(seqs, keys) AS input (seq, key)
  -- `= ANY` rules out a hash or merge join, and `|| ''` an index on the state. That leaves one lookup per `seq`.
  WHERE job.seq = ANY (ARRAY[input.seq]) AND job.state || '' = 'queued';
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.job_park TO PUBLIC;

-- The first key or label after `after` that has parked jobs.
CREATE OR REPLACE FUNCTION holdfast.parked_key_after(policy holdfast.queue_policy, after text) RETURNS text
LANGUAGE plpgsql STABLE AS $body$
BEGIN
  RETURN (
    SELECT concurrency_key FROM holdfast.job
    WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND state = 'queued' AND parked
      AND concurrency_key > after
    ORDER BY concurrency_key
    LIMIT 1
  );
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.parked_key_after TO PUBLIC;

-- Deletes the hints of the next `keys_max` keys, and returns those keys in the order of their enqueues. The scan skips
-- from key to key, so the many hints of one key cannot hide another key. Each key gets an equal share of 5,000
-- deletions, and at least one. Its other hints remain for a later call.
CREATE OR REPLACE FUNCTION holdfast.key_hint_take(
  policy holdfast.queue_policy, keys_max bigint, OUT keys text[], OUT last_key text
) LANGUAGE plpgsql AS $body$
BEGIN
  WITH RECURSIVE hinted (key, i) AS (
    SELECT policy.parked_after COLLATE "C", 0
    UNION ALL
    SELECT next.key, i + 1
    FROM hinted, LATERAL (
      SELECT key FROM holdfast.key_hint
      WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND key > hinted.key
      ORDER BY key
      LIMIT 1
    ) AS next
    WHERE i < keys_max
  ),
  taken AS (
    DELETE FROM holdfast.key_hint
    WHERE ctid = ANY (ARRAY(
      SELECT oldest.ctid
      FROM hinted, LATERAL (
        SELECT ctid FROM holdfast.key_hint
        WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND key = hinted.key AND hinted.i > 0
        ORDER BY seq
        LIMIT (SELECT 1 + 5000 / greatest(1, max(i)) FROM hinted)
        FOR UPDATE SKIP LOCKED
      ) AS oldest
    ))
    RETURNING key, seq
  )
  SELECT coalesce(array_agg(key ORDER BY seq), '{}'), max(key) INTO keys, last_key
  FROM (SELECT key, min(seq) AS seq FROM taken GROUP BY key) AS by_key;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.key_hint_take TO PUBLIC;

-- Returns the next keys of the scan over all keys. Jobs that wait for a handler may still be parked under their type
-- alone. They move to a label that also names their key, and the cursor waits until all have moved.
CREATE OR REPLACE FUNCTION holdfast.key_scan(
  policy holdfast.queue_policy, keys_max bigint, jobs_max bigint, OUT advanced holdfast.queue_policy, OUT keys text[]
) LANGUAGE plpgsql AS $body$
DECLARE
  page record;
  moved record;
  per_label bigint;
BEGIN
  advanced := policy;
  WITH RECURSIVE with_jobs (key) AS (
    SELECT holdfast.parked_key_after(policy, policy.scan_after) COLLATE "C"
    UNION ALL
    SELECT holdfast.parked_key_after(policy, key) FROM with_jobs WHERE key IS NOT NULL
  ),
  scanned AS (
    (SELECT key FROM with_jobs WHERE key IS NOT NULL LIMIT keys_max)
    UNION
    (
      SELECT key FROM holdfast.key_state
      WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND key > policy.scan_after
      ORDER BY key
      LIMIT keys_max
    )
    ORDER BY key
    LIMIT keys_max
  )
  SELECT
    array_agg(key ORDER BY key) FILTER (WHERE NOT is_type_label) AS keys,
    array_agg(key ORDER BY key) FILTER (WHERE is_type_label) AS type_labels,
    CASE WHEN count(*) >= keys_max THEN max(key) ELSE '' END AS next_after
  INTO page
  FROM scanned, LATERAL (SELECT key ~ E'^\x01[^\x01]+$' AS is_type_label) AS kind;
  keys := page.keys;

  IF page.type_labels IS NOT NULL THEN
    per_label := ceil(jobs_max::numeric / cardinality(page.type_labels));
    SELECT array_agg(seq) AS seqs, array_agg(holdfast.keyed_label(type, key)) AS labels INTO moved
    FROM unnest(page.type_labels) AS label, holdfast.parked_jobs(policy.namespace_id, policy.queue, label, per_label);
    PERFORM holdfast.job_park(moved.seqs, moved.labels);
    keys := keys || moved.labels;
    IF cardinality(moved.seqs) >= per_label THEN RETURN; END IF;
  END IF;
  advanced.scan_after := page.next_after;
  advanced.is_rescanning := policy.is_rescanning AND page.next_after <> '';
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.key_scan TO PUBLIC;

-- Does one batch of the pending work. `has_unparked` means that ready jobs of a fair queue may remain, whose keys lack
-- a turn. With `is_backlog_only`, hints and keys whose limit has ended are left to a later call.
CREATE OR REPLACE FUNCTION holdfast.key_index_update(
  policy holdfast.queue_policy, keys_max bigint, is_scanning boolean, is_backlog_only boolean, now_ms bigint,
  OUT advanced holdfast.queue_policy, OUT has_more boolean, OUT has_unparked boolean
) LANGUAGE plpgsql AS $body$
DECLARE
  jobs_max CONSTANT bigint := 4 * keys_max;
  status record := holdfast.key_status(policy, now_ms);
  keys text[] := '{}';
  ready record;
  hints record;
  scan record;
BEGIN
  IF status.wakes_at <= now_ms AND NOT is_backlog_only THEN
    keys := ARRAY(
      SELECT key
      FROM (
        SELECT key, wake_at FROM holdfast.key_state
        WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND wake_at <= now_ms
        ORDER BY wake_at
        LIMIT keys_max
      ) AS due
      ORDER BY wake_at, key
    );
  END IF;
  has_more := cardinality(keys) >= keys_max;
  has_unparked := false;

  IF policy.fair AND status.has_ready THEN
    -- The label for jobs without a key is that of the empty type.
    SELECT count(*), array_agg(seq) AS seqs, array_agg(coalesce(key, holdfast.type_label(''))) AS keys INTO ready
    FROM holdfast.ready_jobs(policy.namespace_id, policy.queue, jobs_max);
    PERFORM holdfast.job_park(ready.seqs, ready.keys);
    keys := keys || ready.keys;
    has_unparked := ready.count >= jobs_max;
  END IF;

  IF status.has_hints AND NOT is_backlog_only THEN
    hints := holdfast.key_hint_take(policy, keys_max);
    keys := keys || hints.keys;
    -- The cursor wraps around, so that every key is reached.
    has_more := has_more OR cardinality(hints.keys) >= keys_max OR policy.parked_after <> '';
    policy.parked_after := CASE WHEN cardinality(hints.keys) >= keys_max THEN hints.last_key ELSE '' END;
  END IF;

  IF is_scanning OR policy.is_rescanning THEN
    scan := holdfast.key_scan(policy, keys_max, jobs_max);
    keys := keys || scan.keys;
    policy := scan.advanced;
  END IF;

  policy.last_turn := holdfast.key_refresh(policy, keys, now_ms);
  advanced := policy;
  has_more := has_more OR has_unparked OR policy.is_rescanning;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.key_index_update TO PUBLIC;

-- Indexes one batch outside a claim, and returns whether there is more work. Returns NULL if the queue is not served
-- by key. `KeyBatchRequest` describes the arguments.
CREATE OR REPLACE FUNCTION holdfast.key_maintain(in_ns integer, in_queue text, keys_max bigint, expired_max bigint)
RETURNS boolean LANGUAGE plpgsql
SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $body$
DECLARE
  is_backlog_only CONSTANT boolean := expired_max IS NULL;
  locked record := holdfast.queue_lock(in_ns, in_queue);
  policy holdfast.queue_policy := locked.policy;
  now_ms bigint := floor(extract(epoch FROM clock_timestamp()) * 1000);
  expired text[];
  indexed record;
BEGIN
  IF locked.is_busy THEN RETURN true; END IF;
  IF policy.by_key IS NOT TRUE THEN RETURN NULL; END IF;
  indexed := holdfast.key_index_update(policy, keys_max, NOT is_backlog_only, is_backlog_only, now_ms);
  policy := indexed.advanced;
  IF NOT is_backlog_only THEN
    expired := ARRAY(
      SELECT key FROM holdfast.key_state
      WHERE namespace_id = in_ns AND queue = in_queue AND limited_until <= now_ms
      ORDER BY limited_until
      LIMIT expired_max
    );
    policy.last_turn := holdfast.key_refresh(policy, expired, now_ms);
  END IF;
  IF policy IS DISTINCT FROM locked.policy THEN PERFORM holdfast.queue_advance(policy); END IF;
  IF indexed.has_more OR cardinality(expired) >= expired_max THEN RETURN true; END IF;
  PERFORM holdfast.queue_drop_unused(policy, now_ms);
  RETURN false;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.key_maintain TO PUBLIC;
