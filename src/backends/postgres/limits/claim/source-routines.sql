-- The sources from which a claim under limits takes jobs: the ready jobs, the jobs that are parked under one key or
-- label, and the heads of a topic's partitions.

-- The label of a job type. Real concurrency keys have no control characters, so all labels sort before all keys.
CREATE OR REPLACE FUNCTION holdfast.type_label(job_type text) RETURNS text LANGUAGE sql IMMUTABLE AS $body$
  SELECT chr(1) || job_type
$body$;
GRANT EXECUTE ON FUNCTION holdfast.type_label TO PUBLIC;

-- Whether a value of `concurrency_key` is a label instead of a real key.
CREATE OR REPLACE FUNCTION holdfast.is_label(key text) RETURNS boolean LANGUAGE sql IMMUTABLE AS $body$
  SELECT key COLLATE "C" < chr(2)
$body$;
GRANT EXECUTE ON FUNCTION holdfast.is_label TO PUBLIC;

-- The label of the jobs that have this type and key, and wait for a handler (see deferred-types.ts).
CREATE OR REPLACE FUNCTION holdfast.keyed_label(job_type text, key text) RETURNS text LANGUAGE sql IMMUTABLE AS $body$
  SELECT chr(1) || job_type || chr(1) || coalesce(key, '')
$body$;
GRANT EXECUTE ON FUNCTION holdfast.keyed_label TO PUBLIC;

-- The concurrency key that a job was enqueued with.
CREATE OR REPLACE FUNCTION holdfast.job_key(concurrency_key text, own_key text) RETURNS text
LANGUAGE sql IMMUTABLE AS $body$
  SELECT CASE WHEN concurrency_key >= chr(2) THEN concurrency_key ELSE own_key END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.job_key TO PUBLIC;

-- The first ready jobs, in claim order. An open transaction may be replacing a job that has `deduplication`, or may
-- have locked one that has an `xmax`. `job_try_lock` skips such a job instead of waiting.
--
-- STABLE lets the planner insert this query into its caller, where it still sees that `job_try_lock` is volatile.
CREATE OR REPLACE FUNCTION holdfast.ready_jobs(in_ns integer, in_queue text, jobs_max bigint)
RETURNS TABLE (seq bigint, type text, key text, priority integer, run_at bigint, bytes integer)
LANGUAGE sql STABLE AS $body$
  SELECT
    seq, type, holdfast.job_key(concurrency_key, own_key), priority, run_at,
    coalesce(pg_column_size(payload), octet_length(payload_bytes), 0)
  FROM holdfast.job
  WHERE namespace_id = in_ns AND queue = in_queue AND state = 'queued' AND NOT parked
    AND ((deduplication IS NULL AND xmax = '0') OR holdfast.job_try_lock(seq, xmin))
  ORDER BY priority DESC, run_at, seq
  LIMIT jobs_max
$body$;
GRANT EXECUTE ON FUNCTION holdfast.ready_jobs TO PUBLIC;

-- Like `ready_jobs`, for the jobs that are parked under a key or label.
CREATE OR REPLACE FUNCTION holdfast.parked_jobs(in_ns integer, in_queue text, parked_under text, jobs_max bigint)
RETURNS TABLE (seq bigint, type text, key text, priority integer, run_at bigint, bytes integer)
LANGUAGE sql STABLE AS $body$
  SELECT
    seq, type, holdfast.job_key(concurrency_key, own_key), priority, run_at,
    coalesce(pg_column_size(payload), octet_length(payload_bytes), 0)
  FROM holdfast.job
  WHERE namespace_id = in_ns AND queue = in_queue AND state = 'queued' AND parked AND concurrency_key = parked_under
    AND ((deduplication IS NULL AND xmax = '0') OR holdfast.job_try_lock(seq, xmin))
  ORDER BY priority DESC, run_at, seq
  LIMIT jobs_max
$body$;
GRANT EXECUTE ON FUNCTION holdfast.parked_jobs TO PUBLIC;

-- `deferred_types` lists those of a worker's types that other workers have parked jobs of. `in_types` is as in
-- claim.sql. `has_keys` is true if any job is parked under a real key.
CREATE OR REPLACE FUNCTION holdfast.parked_groups(
  policy holdfast.queue_policy, in_types text[], OUT deferred_types text[], OUT has_keys boolean
) LANGUAGE plpgsql STABLE AS $body$
DECLARE
  parked_under text := holdfast.parked_key_after(policy, holdfast.type_label(''));
  job_type text;
BEGIN
  deferred_types := '{}';
  WHILE holdfast.is_label(parked_under) LOOP
    job_type := split_part(parked_under, chr(1), 2);
    IF in_types IS NULL OR in_types && ARRAY[job_type, policy.queue || chr(10) || job_type] THEN
      deferred_types := array_append(deferred_types, job_type);
    END IF;
    -- Skips the other labels of this type.
    parked_under := holdfast.parked_key_after(policy, holdfast.type_label(job_type) || chr(2));
  END LOOP;
  has_keys := parked_under IS NOT NULL;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.parked_groups TO PUBLIC;

-- The heads of the given partitions that a worker with `in_types` may start, oldest first. `version` is the `xmin` of a
-- head that another session may have locked. topics.sql describes repartitions, and `openHeads` has the same rules.
CREATE OR REPLACE FUNCTION holdfast.topic_open_heads(topic holdfast.topic, in_partitions integer[], in_types text[])
RETURNS TABLE (job_seq bigint, key text, bytes integer, version xid) LANGUAGE plpgsql STABLE AS $body$
BEGIN
  RETURN QUERY
  WITH head AS MATERIALIZED (
    SELECT first.*, partition, is_old, partition % gcd(topic.partitions, topic.partitions_before) AS key_class
    FROM (
      SELECT generate_series(0, topic.partitions - 1), false
      UNION ALL
      SELECT generate_series(0, topic.partitions_before - 1), true
    ) AS listed (partition, is_old)
    CROSS JOIN LATERAL (
      SELECT
        seq, type, state, run_at, own_key, lease_epoch > 0 AS has_started,
        coalesce(pg_column_size(payload), octet_length(payload_bytes), 0) AS size,
        CASE WHEN xmax <> '0' THEN xmin END AS locked_version
      FROM holdfast.job
      WHERE namespace_id = topic.namespace_id AND queue = topic.queue
        AND partition_queue = topic.first_partition_queue + partition - 256 * is_old::integer
      ORDER BY lease_epoch = 0, coalesce(position, seq), seq
      LIMIT 1
    ) AS first
    WHERE topic.partitions_before IS NOT NULL OR partition = ANY (in_partitions)
  )
  SELECT seq, own_key, size, locked_version
  FROM head
  WHERE state = 'queued' AND partition = ANY (in_partitions) AND (in_types IS NULL OR type = ANY (in_types))
    -- Partitions of one class can hold the same keys.
    AND CASE
      WHEN has_started THEN true
      -- @guard postgres-late-job-waits-for-new-partition
      WHEN is_old AND key_class IN (SELECT key_class FROM head WHERE has_started AND NOT is_old) THEN false
      ELSE is_old OR key_class NOT IN (SELECT key_class FROM head WHERE is_old)
    END
  ORDER BY run_at, seq;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.topic_open_heads TO PUBLIC;
