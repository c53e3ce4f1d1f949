-- Applies an enqueue rate limit without a reply to the client in between. After `enqueue_limiter_lock`, a transaction
-- counts the tokens, inserts the jobs and charges for them. Two settings, which end with the transaction, carry the
-- tokens and the time from one statement to the next.

-- fragment: enqueue_bucket
-- The rate limit of `:queue`. There is no row if the queue is not of the kind that `:is_topic` expects.
SELECT rate_limit, rate_per_ms, rate_debt, rate_at
FROM holdfast.topic
WHERE namespace_id = :ns AND queue = :queue AND :is_topic
UNION ALL
SELECT rate_limit, rate_per_ms, rate_debt, rate_at
FROM holdfast.enqueue_limiter
WHERE namespace_id = :ns AND queue = :queue AND topic IS NULL AND NOT :is_topic

-- name: enqueue_tokens_count (PostgreSQL only)
-- Records how many jobs the next insert may store. A limit of 0 means that all `wanted` jobs pass.
--! args: queue text, is_topic boolean, wanted bigint
WITH clock AS MATERIALIZED (SELECT @now_ms AS now)
SELECT
  set_config('holdfast_enqueue.now', now::text, true) AS now,
  set_config('holdfast_enqueue.tokens', coalesce((
    SELECT CASE
      WHEN rate_limit = 0 THEN :wanted
      ELSE holdfast.bucket_tokens(rate_per_ms, rate_limit, holdfast.bucket_debt(rate_limit, rate_debt, rate_at, now))
    END
    FROM (@enqueue_bucket) AS bucket
  ), 0)::text, true) AS tokens
FROM clock

-- fragment: has_enqueue_token
-- Whether an input row of an insert needs no token, or has one. It calls no function of the schema, because the role
-- of the application's transaction would need a further privilege.
(input.admitted IS DISTINCT FROM 2
  OR input.i <= nullif(current_setting('holdfast_enqueue.tokens', true), '')::bigint)

-- name: enqueue_tokens_charge (PostgreSQL only)
-- Takes a token for each of these jobs that the transaction has inserted, and returns the others. A duplicate has the
-- `id` and `state` of the existing job. A job without a `state` is refused, and counted as throttled.
--! args: queue text, is_topic boolean
--! rows: id text, key text
WITH bucket AS MATERIALIZED (
  SELECT *, nullif(current_setting('holdfast_enqueue.now'), '')::bigint AS now FROM (@enqueue_bucket) AS stored
),
-- Step 1: find each job by its id, or else by its idempotency key.
outcome AS MATERIALIZED (
  SELECT input.i, existing.id, existing.state, existing.is_new IS TRUE AS is_new
  FROM bucket, :input_rows
  LEFT JOIN LATERAL (
    SELECT candidate.id, stored.state, stored.is_own AND candidate.id = input.id AS is_new
    FROM unnest(ARRAY[input.id, (
      SELECT key.id FROM holdfast.key AS key
      WHERE @lookup_namespace(key, input) AND key.queue = :queue AND key.key = input.key
    )]) WITH ORDINALITY AS candidate (id, i)
    CROSS JOIN LATERAL (
      SELECT job.state, job.xmin = pg_current_xact_id()::xid AS is_own
      FROM holdfast.job AS job
      WHERE @job_by_id(candidate)
      UNION ALL
      SELECT archive.state, false AS is_own FROM holdfast.archive AS archive WHERE @is_archived_job(candidate.id)
      LIMIT 1
    ) AS stored
    ORDER BY candidate.i
    LIMIT 1
  ) AS existing ON true
),
-- Step 2: update the bucket and the throttle counter.
charge AS MATERIALIZED (
  SELECT
    rate_limit, rate_per_ms, now, created, refused,
    holdfast.bucket_debt(rate_limit, rate_debt, rate_at, now) + created * rate_per_ms AS debt
  FROM bucket, (
    SELECT count(*) FILTER (WHERE is_new) AS created, count(*) FILTER (WHERE state IS NULL) AS refused FROM outcome
  ) AS counts
  WHERE rate_limit > 0
),
charged_topic AS (
  UPDATE holdfast.topic SET rate_debt = debt, rate_at = now
  FROM charge
  WHERE namespace_id = :ns AND queue = :queue AND :is_topic AND created > 0
),
charged_queue AS (
  UPDATE holdfast.enqueue_limiter SET rate_debt = debt, rate_at = now
  FROM charge
  WHERE namespace_id = :ns AND queue = :queue AND NOT :is_topic AND created > 0
),
throttled AS (
  INSERT INTO holdfast.throttle AS throttle (namespace_id, queue, reason, count, first_at, last_at)
  SELECT :ns, :queue, 'ENQUEUE_RATE_EXCEEDED', refused, now, now FROM charge WHERE refused > 0
  ON CONFLICT (namespace_id, queue, reason) DO UPDATE SET
    count = throttle.count + excluded.count,
    last_at = excluded.last_at
)
SELECT
  i, id, state,
  (SELECT greatest(1, holdfast.bucket_wait_ms(rate_limit, rate_per_ms, rate_limit, debt)) FROM charge) AS wait_ms
FROM outcome
WHERE NOT is_new
