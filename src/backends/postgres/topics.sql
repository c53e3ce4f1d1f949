-- Topics, which are queues whose jobs run in order within each partition.
--
-- A job's `key_hash` selects its partition. The jobs of a partition form a partition queue, ordered by `position`. Only
-- the first job, the head, can run. Topic jobs always have `parked` set, which hides them from ordinary claims.
--
-- Partition N uses the partition queue `first_partition_queue` + N. Changing the partition count starts a new range of
-- 256 partition queues, and `partitions_before` holds the old count until the old range is empty. A new partition waits
-- for the old partitions that can hold the same keys. For example, after a change from 4 to 6 partitions, old jobs are
-- in the partition queues 0 to 3, and new jobs go to 256 to 261. Partition 5 waits for the old partitions 1 and 3.
--
-- `:input_rows` is the caller's batch as the table `input`: the columns of the `rows` header, and the row number `i`.
-- The header `arrays` makes the driver return each row as an array instead of an object.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).
-- `@each_option` repeats its argument for each column that stores a job option.
-- `@unindexed(a)` means `a`, and keeps the planner from using an index on it.

-- name: topic_add
-- Registers a queue as a topic, unless it is one already. The topic takes over the queue's enqueue rate limiter. A
-- `rate_limit` of 0 means no limit.
--! rows: queue text, partitions integer
INSERT INTO holdfast.topic (
  namespace_id, queue, partitions, first_partition_queue, rate_limit, rate_per_ms, rate_debt, rate_at
)
SELECT
  :ns, input.queue, input.partitions, 0 AS first_partition_queue,
  coalesce(limiter.rate_limit, 0), coalesce(limiter.rate_per_ms, 1),
  coalesce(limiter.rate_debt, 0), coalesce(limiter.rate_at, 0)
FROM unnest(:rows) AS input (queue, partitions)
LEFT JOIN holdfast.enqueue_limiter AS limiter ON limiter.namespace_id = :ns AND limiter.queue = input.queue
ON CONFLICT DO NOTHING

-- name: topic_close
-- Keeps plain jobs out of a topic. Every enqueue checks the queue's rate limiter, so the topic gets a limiter that
-- admits nothing: it allows one job per hour, that job is used up, and it refills only from `rate_at` on, which is the
-- largest JavaScript date. Each job adds `rate_per_ms` to `rate_debt`, so a debt of one period stands for one job. The
-- topic's real rate limit is in its own row. NOT EXISTS avoids a write if the limiter is already closed.
--! rows: queue text
INSERT INTO holdfast.enqueue_limiter (namespace_id, queue, rate_limit, rate_per_ms, rate_debt, rate_at, topic)
SELECT
  :ns, input.queue, 1 AS rate_limit, 3600000 AS rate_per_ms,
  3600000 AS rate_debt, 8640000000000000 AS rate_at, true AS topic
FROM unnest(:queue) AS input (queue)
WHERE NOT EXISTS (
  SELECT FROM holdfast.enqueue_limiter AS limiter
  WHERE limiter.namespace_id = :ns
    AND limiter.queue = input.queue
    AND limiter.topic
    AND limiter.rate_at = 8640000000000000
)
ORDER BY input.queue
ON CONFLICT (namespace_id, queue) DO UPDATE SET
  rate_limit = excluded.rate_limit,
  rate_per_ms = excluded.rate_per_ms,
  rate_debt = excluded.rate_debt,
  rate_at = excluded.rate_at,
  topic = excluded.topic

-- name: topic_enqueue
-- Inserts topic jobs, unless their id or idempotency key is taken. `admitted` is 1 for a job that has passed the
-- enqueue rate limit. A job has up to three unrelated keys:
-- - `key` is its idempotency key, which the table `holdfast.key` reserves.
-- - `key_hash` is the hash of its partition key.
-- - `concurrency_key` limits how many jobs run at once. A topic job stores it in the column `own_key`.
--
-- `position` is set only for a replay, which reruns a finished job in that job's place. If a later job is still in the
-- old range, the replay joins that range too. Otherwise the two jobs could wait for each other.
--! rows: id text, queue text, key text, type text, priority integer, run_at bigint, delay_ms bigint
--! rows: @each_option({column} {wire_type}), replay_of text, payload value_json, payload_bytes value_bytes
--! rows: concurrency_key text, admitted integer, key_hash bigint, position bigint, deduplication json, is_parent integer
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
input AS MATERIALIZED (
  SELECT
    input.*,
    coalesce(input.run_at, clock.now + input.delay_ms) AS eligible_at,
    clock.now, topic.first_partition_queue, topic.partitions, topic.partitions_before
  FROM clock, :input_rows
  JOIN holdfast.topic AS topic ON topic.namespace_id = :ns AND topic.queue = input.queue
  -- A topic with an enqueue rate limit accepts only admitted jobs.
  WHERE (input.admitted <> 0 OR topic.rate_limit = 0) AND @has_enqueue_token
),
-- Takes the idempotency keys of the jobs whose id is free. The sorted order prevents deadlocks.
reserved_idempotency_keys AS (
  INSERT INTO holdfast.key (namespace_id, queue, key, id)
  SELECT :ns, queue, key, id
  FROM input
  WHERE key IS NOT NULL
    AND @is_job_id_free(input)
  ORDER BY queue, key, i
  ON CONFLICT DO NOTHING
  RETURNING id
),
inserted_jobs AS (
  INSERT INTO holdfast.job (
    namespace_id, id, queue, idempotency_key, state, type, priority, created_at, updated_at, run_at,
    @each_option({column}), replay_of, payload, payload_bytes, deduplication, has_dependencies, own_key, parked,
    key_hash, position, partition_queue
  )
  SELECT
    :ns, input.id, input.queue, key,
    CASE WHEN eligible_at > now THEN 'scheduled' ELSE 'queued' END AS state,
    type, priority, now AS created_at, now AS updated_at, eligible_at AS run_at,
    @each_option({column}::{column_type}), replay_of,
    payload::json, payload_bytes, deduplication,
    CASE WHEN deduplication IS NOT NULL OR is_parent = 1 THEN true END AS has_dependencies,
    concurrency_key AS own_key, true AS parked, key_hash, input.position,
    CASE
      -- Whether a job with a greater position than `input` is in an old partition that can share keys with its new
      -- partition. Two partitions can share keys if their numbers are equal modulo the greatest common divisor of the
      -- two counts. From 4 to 6 partitions, that divisor is 2: an odd hash was in partition 1 or 3, and is now in 1, 3
      -- or 5.
      WHEN input.position IS NOT NULL AND EXISTS (
        SELECT
        FROM holdfast.job AS other
        WHERE other.namespace_id = :ns AND other.queue = input.queue
          AND other.partition_queue >= input.first_partition_queue - 256
          AND other.partition_queue < input.first_partition_queue
          AND (other.partition_queue % 256 - input.key_hash) % gcd(input.partitions, input.partitions_before) = 0
          AND coalesce(other.position, other.seq) > input.position
      ) THEN input.first_partition_queue - 256 + (key_hash % partitions_before)::integer
      ELSE first_partition_queue + (key_hash % partitions)::integer
    END AS partition_queue
  FROM input
  WHERE key IS NULL
    OR input.id IN (SELECT id FROM reserved_idempotency_keys)
  ORDER BY i
  ON CONFLICT (namespace_id, id) DO NOTHING
  RETURNING id
)
SELECT input.i, input.now
FROM input
JOIN inserted_jobs ON inserted_jobs.id = input.id

-- name: topic_set
-- Stores a topic's partition count, its previous count during a repartition, and the number of its first current
-- partition queue.
--! args: queue text, partitions integer, partitions_before integer, first_partition_queue integer
UPDATE holdfast.topic
SET
  partitions = :partitions,
  partitions_before = :partitions_before,
  first_partition_queue = :first_partition_queue
WHERE namespace_id = :ns AND queue = :queue

-- name: topic_set_enqueue_rate
-- Stores a topic's enqueue rate limiter.
--! rows: queue text, rate_limit bigint, rate_per_ms bigint, rate_debt bigint, rate_at bigint
UPDATE holdfast.topic AS topic
SET
  rate_limit = input.rate_limit,
  rate_per_ms = input.rate_per_ms,
  rate_debt = input.rate_debt,
  rate_at = input.rate_at
FROM unnest(:rows) AS input (queue, rate_limit, rate_per_ms, rate_debt, rate_at)
WHERE topic.namespace_id = :ns AND topic.queue = input.queue

-- fragment: head_first
-- The order of a partition queue. False sorts first, so a job that was claimed before stays the head. A job without a
-- `position` is ordered by `seq`, the order of enqueue.
(@is_never_claimed), (coalesce(job.position, job.seq)), job.seq

-- name: partition_head_claim (PostgreSQL only)
-- Claims the heads of the given partitions, up to `limit` jobs and `bytes` of payload. If the topic has limits or is
-- being repartitioned, it claims nothing and reports `isBlocked`, and `job_claim_limited` runs instead.
-- `nonce` identifies the claim, which numbers its jobs starting at `ordinal`.
--! arrays
--! args: queue text, partitions integer[], limit bigint, worker_id text, nonce text, lease_ms bigint, ordinal bigint
--! args: types text[], bytes bigint
--! lock_timeout: partitions
-- WITH clock: one row with the time in milliseconds (`now`) and microseconds (`now_us`).
--@include precise_clock,
-- fence: always empty, but reading it takes a lock that makes a concurrent policy change wait.
--@include fence,
-- Has a row if the topic is paused or has limits.
policy AS MATERIALIZED (
  SELECT policy.paused
  FROM holdfast.queue_policy AS policy
  WHERE policy.namespace_id = :ns
    AND policy.queue = :queue
    AND (policy.paused OR policy.limited)
    AND NOT EXISTS (SELECT FROM fence)
),
topic AS MATERIALIZED (
  SELECT
    topic.partitions, topic.first_partition_queue,
    topic.partitions_before IS NOT NULL OR EXISTS (SELECT FROM policy) AS needs_lock
  FROM holdfast.topic AS topic
  WHERE topic.namespace_id = :ns AND topic.queue = :queue
),
-- The heads that this worker can run, oldest first.
ready AS MATERIALIZED (
  SELECT head.seq, row_number() OVER claim_order AS rank, sum(head.bytes) OVER claim_order - head.bytes AS bytes_before
  FROM topic
  CROSS JOIN unnest(:partitions) AS requested (partition)
  CROSS JOIN LATERAL (
    SELECT job.seq, job.type, job.state, job.run_at, job.xmin, job.xmax, @payload_size AS bytes
    FROM holdfast.job AS job
    WHERE job.namespace_id = :ns AND job.queue = :queue
      AND job.partition_queue = topic.first_partition_queue + requested.partition
    ORDER BY @head_first
    LIMIT 1
  ) AS head
  WHERE NOT topic.needs_lock
    AND requested.partition < topic.partitions
    -- CASE keeps the planner from locking a head before it has checked it.
    AND CASE WHEN head.state = 'queued' AND (:types IS NULL OR head.type = ANY (:types)) THEN @is_unlocked(head) END
  WINDOW claim_order AS (ORDER BY head.run_at, head.seq)
),
-- Leases the heads that fit into the limits on jobs and bytes.
claimed AS (
  UPDATE holdfast.job AS job
  SET state = 'running', @start_attempt(input.i - 1 + :ordinal)
  FROM clock, unnest(ARRAY(
    SELECT seq
    FROM ready
    WHERE rank <= :limit
      AND (:bytes IS NULL OR bytes_before < :bytes)
    ORDER BY rank
  )) WITH ORDINALITY AS input (seq, i)
  WHERE @unindexed(job.state) = 'queued' AND @job_by_seq(input)
  RETURNING job.*, input.i - 1 + :ordinal AS ordinal
)
-- Returns one row per job in `claimed`, and one summary row. jobs/claim/claim.sql defines their columns.
SELECT 1 AS kind, claimed.ordinal AS i, @claim_columns(payload::text, run_at, clock.now), payload_bytes
FROM clock, claimed
UNION ALL
SELECT 2 AS kind, NULL AS i, NULL AS seq, json_build_object(
  'isBlocked', EXISTS (SELECT FROM topic WHERE needs_lock) AND NOT EXISTS (SELECT FROM policy WHERE paused),
  'more', (SELECT count(*) FROM ready) > (SELECT count(*) FROM claimed)
)::text AS summary, @claim_padding

-- name: partition_head_list
-- Returns the head of each partition queue: the job that has already started, or else the first by position.
--! rows: queue text, partition_queue integer
SELECT head.*, @now_ms AS now
FROM unnest(:rows) AS input (queue, partition_queue)
CROSS JOIN LATERAL (
  SELECT
    job.partition_queue, job.seq, job.id, job.type, job.own_key AS key, job.priority, job.run_at,
    @payload_size AS bytes,
    job.state, job.token, job.created_at, job.updated_at, job.worker_id, job.lease_epoch
  FROM holdfast.job AS job
  WHERE job.namespace_id = :ns AND job.queue = input.queue AND job.partition_queue = input.partition_queue
  ORDER BY @head_first
  LIMIT 1
) AS head

-- name: partition_queue_count
-- Counts a topic's unfinished jobs in each partition queue.
--! args: queue text
SELECT partition_queue, count(*) AS depth
FROM holdfast.job
WHERE namespace_id = :ns AND queue = :queue AND partition_queue IS NOT NULL
GROUP BY partition_queue
ORDER BY partition_queue

-- name: partition_queue_list
-- Lists a topic's non-empty partition queues with one index lookup each, however many jobs they have.
--! args: queue text
WITH RECURSIVE visited (partition_queue) AS (
  (
    SELECT partition_queue
    FROM holdfast.job
    WHERE namespace_id = :ns AND queue = :queue AND partition_queue IS NOT NULL
    ORDER BY partition_queue
    LIMIT 1
  )
  UNION ALL
  SELECT (
    SELECT job.partition_queue
    FROM holdfast.job AS job
    WHERE job.namespace_id = :ns AND job.queue = :queue AND job.partition_queue > visited.partition_queue
    ORDER BY job.partition_queue
    LIMIT 1
  )
  FROM visited
  WHERE visited.partition_queue IS NOT NULL
)
SELECT partition_queue
FROM visited
WHERE partition_queue IS NOT NULL

-- name: partition_queue_move (PostgreSQL only)
-- Moves the jobs of a partition queue to the one that their key hash selects under the current partition count. Jobs
-- that have already started stay where they are.
--! rows: queue text, partition_queue integer
UPDATE holdfast.job AS job
SET partition_queue = topic.first_partition_queue + (job.key_hash % topic.partitions)::integer
FROM unnest(:rows) AS input (queue, partition_queue)
JOIN holdfast.topic AS topic ON topic.namespace_id = :ns AND topic.queue = input.queue
WHERE job.namespace_id = :ns
  AND job.queue = input.queue
  AND job.partition_queue = input.partition_queue
  AND @is_never_claimed
