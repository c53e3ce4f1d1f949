-- Reading and listing jobs. A job is in the `job` table until it finishes, and in `archive` afterwards.
--
-- A listing pages by `seq`, the enqueue order: it returns at most `limit` jobs with `floor` <= `seq` < `before`. A NULL
-- filter matches all jobs. The header `reversible` also generates a variant that lists the oldest jobs first.
--
-- A batch lease is one row that leases many jobs without updating their own rows. `batch_lease_of_job` joins it, and
-- adds columns such as `batch_state`. They have the real values for such a job, and are NULL for all other jobs.
--
-- `:input_rows` is the caller's batch as the table `input`: the columns of the `rows` header, and the row number `i`.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: job_get
-- Reads an unfinished or archived job in full. `waits` lists the parents that the job is waiting for.
--! rows: id text
SELECT
  @unfinished_columns, @value_as_text(payload) AS payload, NULL::text AS output,
  (SELECT waits::text FROM holdfast.child AS child WHERE @in_namespace(child) AND @lookup(child.id, job.id)) AS waits,
  @is_parent(job)::integer AS is_parent
FROM (@select_input_jobs) AS job
--@include batch_lease_of_job
UNION ALL
SELECT @archived_columns, @value_as_text(payload), @value_as_text(output), NULL::text, @is_parent(archive)::integer
FROM holdfast.archive AS archive
WHERE @in_namespace(archive) AND id = ANY (:id)

-- name: job_find
-- Returns the state, lease token and cancellation flag of an unfinished or archived job.
--! rows: id text
SELECT
  job.id, coalesce(batch_state, job.state) AS state, coalesce(batch_token, job.token) AS token,
  job.cancel_requested::integer
FROM :input_rows
JOIN holdfast.job AS job ON @job_by_id(input)
--@include batch_lease_of_job
UNION ALL
SELECT archived.*
FROM :input_rows
CROSS JOIN LATERAL (
  SELECT id, state, token, cancel_requested::integer
  FROM holdfast.archive AS archive
  WHERE @is_archived_job(input.id)
  -- The limit forces one index lookup per id.
  LIMIT 1
) AS archived

-- name: job_lock
-- Locks a job before it is edited or gets a signal, so that a concurrent claim or suspend sees the whole change. After
-- waiting for the lock, the statement sees a newer row but the same batch, so it compares their epochs again.
--! rows: id text
SELECT
  job.seq, job.id, CASE WHEN job.lease_epoch < batch_epoch THEN batch_state ELSE job.state END AS state, job.awaits,
  coalesce(job.signals, 0) AS signals
FROM :input_rows
JOIN holdfast.job AS job ON @job_by_id(input)
--@include batch_lease_of_job
FOR NO KEY UPDATE OF job

-- name: job_list
-- Lists one page of unfinished jobs, newest first, without payloads. The queue, type and state filters are optional.
--! reversible
--! args: before bigint, type text, queue text, states text, limit bigint, floor bigint
SELECT @unfinished_columns, @no_payload
FROM holdfast.job AS job
--@include batch_lease_of_job
WHERE @is_in_page AND namespace_id = :ns AND @matches_filters
ORDER BY seq DESC
LIMIT :limit

-- name: job_list_seqs
-- Returns a JSON array with the `seq` of each unfinished job in `states` and in the queues from `first` to `last`.
-- Returns NULL if the limit is reached. Running jobs are always few, so they are not limited. Each branch has an ORDER
-- BY so that the planner picks that state's index. Parked jobs, which wait for a limit, have their own index.
--! args: states text, first text, last text, limit bigint
WITH batch_leased AS MATERIALIZED (@batch_leased_jobs),
candidates AS MATERIALIZED (
  (@queued_seqs AND NOT parked ORDER BY queue, priority DESC LIMIT :limit)
  UNION ALL
  (@queued_seqs AND parked ORDER BY queue, concurrency_key LIMIT :limit)
  UNION ALL
  SELECT delayed.seq
  FROM json_array_elements_text(:states::json) AS listed (state)
  CROSS JOIN LATERAL (
    SELECT job.seq
    FROM holdfast.job AS job
    WHERE @in_queue_range(job) AND job.state = listed.state AND job.state IN ('scheduled', 'retry_wait')
    ORDER BY job.queue
    LIMIT :limit
  ) AS delayed
  WHERE listed.state IN ('scheduled', 'retry_wait')
  UNION ALL
  (
    SELECT (SELECT job.seq FROM holdfast.job AS job WHERE job.namespace_id = :ns AND job.id = child.id)
    FROM holdfast.child AS child
    WHERE @lists_state(waiting) AND @in_queue_range(child)
    ORDER BY child.queue
    LIMIT :limit
  )
  UNION ALL
  (
    SELECT seq
    FROM holdfast.job
    WHERE @lists_state(waiting) AND @in_queue_range(job) AND @waits_in_sequence
    ORDER BY queue, sequence
    LIMIT :limit
  )
  LIMIT :limit
)
SELECT CASE
  WHEN (SELECT count(*) FROM candidates) < :limit THEN array_to_json(ARRAY(
    SELECT seq
    FROM candidates
    WHERE seq IS NOT NULL
    UNION ALL
    SELECT seq
    FROM holdfast.job
    WHERE @lists_state(running) AND namespace_id = :ns AND state = 'running'
    UNION ALL
    SELECT seq
    FROM batch_leased
    WHERE @lists_state(running)
  ))::text
END AS seqs

-- name: job_list_by_seq
-- Like `job_list`, but restricted to the JSON array `seqs`.
--! reversible
--! args: seqs text, type text, queue text, states text, limit bigint
SELECT @unfinished_columns, @no_payload
FROM holdfast.job AS job
--@include batch_lease_of_job
WHERE seq = ANY (ARRAY(SELECT json_array_elements_text(:seqs::json)::bigint))
  AND @in_namespace(job)
  AND @matches_filters
ORDER BY seq DESC
LIMIT :limit

-- name: job_list_scan_count
-- Counts the rows that a listing would scan between two `seq` values. Each part uses the same index as the listing.
-- The three parts are unfinished jobs (if `live` is 1), archived jobs by queue (all queues if `every` is 1), and
-- archived jobs in `states`.
--! args: live integer, every integer, states text, queue text, before bigint, floor bigint
SELECT
  (SELECT count(*) FROM holdfast.job WHERE :live = 1 AND @is_in_page AND @in_namespace(job)) + (
    SELECT coalesce(sum(totals.jobs), 0)::bigint
    FROM (@scan_queues(holdfast.archive, true)) AS queues
    CROSS JOIN LATERAL (@count_archived_in_page(archive.queue = queues.queue)) AS totals
    WHERE :every = 1 OR queues.queue = :queue
  ) + (
    SELECT coalesce(sum(totals.jobs), 0)::bigint
    FROM json_array_elements_text(:states::json) AS listed (state)
    CROSS JOIN LATERAL (@count_archived_in_page(@has_unsuccessful_state(listed.state))) AS totals
    WHERE :queue IS NULL
  ) AS jobs

-- name: job_scan
-- Reads one page of unfinished jobs from all queues, oldest first, with their ages.
--! args: after bigint, limit bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now),
scanned AS (
  SELECT seq, id, queue, state, token, created_at
  FROM holdfast.job
  WHERE seq > :after AND namespace_id = :ns
  ORDER BY seq
  LIMIT :limit
)
SELECT seq, id, queue, state, token, clock.now - created_at AS age_ms, clock.now - created_at AS enqueue_age_ms
FROM scanned, clock
ORDER BY seq

-- name: job_position
-- Counts the jobs ahead of each given job in its queue, up to the limit. A job with a concurrency key or in a topic has
-- no fixed position, and gets no row.
--! rows: id text, limit bigint
WITH batch_leased AS MATERIALIZED (@batch_leased_jobs)
SELECT
  job.id,
  (
    SELECT count(*)
    FROM (
      SELECT other.priority, other.run_at, other.seq
      FROM holdfast.job AS other
      WHERE other.namespace_id = :ns
        AND other.queue = job.queue
        AND other.state = 'queued'
        AND NOT other.parked
        AND other.seq NOT IN (SELECT seq FROM batch_leased)
      ORDER BY other.priority DESC, other.run_at, other.seq
      LIMIT input."limit"
    ) AS front
    WHERE front.priority > job.priority
      OR (front.priority = job.priority AND (front.run_at, front.seq) < (job.run_at, job.seq))
  ) AS jobs_ahead
FROM :input_rows
JOIN holdfast.job AS job ON @unindexed(job.state) = 'queued'
  AND job.concurrency_key IS NULL
  AND job.partition_queue IS NULL
  AND job.seq NOT IN (SELECT seq FROM batch_leased)
  AND @job_by_id(input)

-- fragment: unfinished_columns
seq, id, queue, coalesce(batch_state, state) AS state, type, priority, created_at,
coalesce(batch_started_at, updated_at) AS updated_at, run_at, @each_option({column}::{wire_type}),
coalesce(batch_attempts, attempts) AS attempts, crashes, idempotency_key, @real_concurrency_key AS concurrency_key,
replay_of, coalesce(batch_epoch, lease_epoch) AS lease_epoch, coalesce(batch_worker_id, worker_id) AS worker_id,
coalesce(batch_started_at, started_at) AS started_at, cancel_requested::integer, last_failure::text, partition_queue,
position, key_hash, deduplication, @value_as_text(progress) AS progress,
coalesce(batch_expires_at, lease_expires_at) AS lease_expires_at, NULL::bigint AS finished_at, NULL::text AS dlq_code

-- fragment: archived_columns
seq, id, queue, state, type, priority, created_at, updated_at, run_at, @each_option({column}::{wire_type}), attempts,
crashes, idempotency_key, concurrency_key, replay_of, lease_epoch, worker_id, started_at, cancel_requested::integer,
last_failure::text, partition_queue, position, key_hash, deduplication, @value_as_text(progress) AS progress,
NULL::bigint AS lease_expires_at, finished_at, dlq_code

-- fragment: no_payload
-- Listings return an empty value in place of the payload.
E'\\x' AS payload, NULL::text AS output

-- fragment: is_in_page
seq < :before AND seq >= :floor

-- fragment: matches_filters
(:type IS NULL OR type = :type)
  AND (:queue IS NULL OR queue = :queue)
  AND (:states IS NULL OR coalesce(batch_state, state) IN (SELECT json_array_elements_text(:states::json)))

-- fragment: in_queue_range(table)
{table}.namespace_id = :ns AND {table}.queue BETWEEN :first AND :last

-- fragment: lists_state(state)
:states::jsonb @> '"{state}"'

-- fragment: queued_seqs
SELECT seq FROM holdfast.job WHERE @lists_state(queued) AND @in_queue_range(job) AND state = 'queued'

-- fragment: count_archived_in_page(condition)
SELECT count(*) AS jobs
FROM holdfast.archive AS archive
WHERE archive.namespace_id = :ns AND {condition} AND @is_in_page

-- fragment: is_parent(job)
EXISTS (SELECT FROM holdfast.parent AS parent WHERE @in_namespace(parent) AND @lookup(parent.id, {job}.id))
