-- Claims the head (the first job) of each of a topic's partitions. If the topic has limits or is being repartitioned,
-- it claims nothing and reports that, and `heads.ts` claims under a lock instead. `line` is a job's partition queue,
-- and `place` is its position there. The columns match `job_claim` and are read by position.
--! arrays
--! args: queue text, partitions integer[], limit bigint, worker_id text, nonce text, lease_ms bigint, ordinal bigint
--! args: types text[], bytes bigint
--@include precise_clock,
--@include fence,
policy AS MATERIALIZED (
  SELECT policy.paused
  FROM holdfast.lane AS policy
  WHERE policy.ns = :ns
    AND policy.lane = :queue
    AND (policy.paused OR policy.limited)
    AND NOT EXISTS (SELECT FROM fence)
),
topic AS MATERIALIZED (
  SELECT
    topic.partitions, topic.first_line,
    topic.partitions_before IS NOT NULL OR EXISTS (SELECT FROM policy) AS needs_lock
  FROM holdfast.topic AS topic
  WHERE topic.ns = :ns AND topic.lane = :queue
),
ready AS MATERIALIZED (
  SELECT head.seq, row_number() OVER claim_order AS rank, sum(head.bytes) OVER claim_order - head.bytes AS bytes_before
  FROM topic
  CROSS JOIN unnest(:partitions) AS requested (partition)
  CROSS JOIN LATERAL (
    SELECT
      job.seq, job.type, job.state, job.run_at,
      coalesce(pg_column_size(job.payload), pg_column_size(job.payload_bytes)) AS bytes
    FROM holdfast.job AS job
    WHERE job.ns = :ns AND job.lane = :queue AND job.line = topic.first_line + requested.partition
    -- False sorts first, so a job that has been claimed before (an epoch above 0) stays the head.
    ORDER BY (job.lease_epoch = 0), (coalesce(job.place, job.seq)), job.seq
    LIMIT 1
  ) AS head
  WHERE NOT topic.needs_lock
    AND requested.partition < topic.partitions
    AND head.state || '' = 'queued'
    AND (:types IS NULL OR head.type = ANY (:types))
  WINDOW claim_order AS (ORDER BY head.run_at, head.seq)
),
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
    SELECT seq
    FROM ready
    WHERE rank <= :limit
      AND (:bytes IS NULL OR bytes_before < :bytes)
    ORDER BY rank
  )) WITH ORDINALITY AS input (seq, i)
  WHERE job.state || '' = 'queued'
    --@include by_seq
  RETURNING job.*, input.i - 1 + :ordinal AS ordinal
)
--@include claimed_jobs
UNION ALL
-- The summary row (`SUMMARY_COLUMN` in claim-result.ts): whether the claim needs a lock, and whether more heads are
-- ready.
SELECT
  2 AS kind, NULL, NULL, NULL, NULL, NULL, NULL,
  (EXISTS (SELECT FROM topic WHERE needs_lock) AND NOT EXISTS (SELECT FROM policy WHERE paused))::integer,
  ((SELECT count(*) FROM ready) > (SELECT count(*) FROM claimed))::integer,
  NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, clock.now
FROM clock
