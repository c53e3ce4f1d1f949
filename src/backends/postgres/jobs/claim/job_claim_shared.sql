-- Claims from a queue that workers with different handlers share. The result has the same columns as `job_claim`. In
-- its summary row, `mixed` means that jobs were parked for other workers, and `isBlocked` that nothing was claimed
-- because the queue needs the general claim.
--
-- The function sees jobs that became ready while it waited for its lock, but this statement does not. Those jobs are
-- left for the next claim.
--! arrays
--! args: queue text, limit bigint, worker_id text, nonce text, lease_ms bigint, ordinal bigint, types text[]
--! args: bytes bigint
--@include precise_clock,
--@include batch_checked,
selected AS MATERIALIZED (
  SELECT *
  FROM holdfast.shared_queue_pick(:ns, :queue, :types, (SELECT :limit FROM batch_checked), :bytes)
),
--@include lease_selected
--@include claimed_jobs
UNION ALL
SELECT
  2 AS kind, NULL, NULL, NULL, NULL, CASE WHEN has_parked THEN :queue END, NULL, is_refused::integer,
  (has_more OR (SELECT count(*) FROM claimed) < cardinality(seqs))::integer,
  NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, clock.now
FROM clock, selected
