-- Like `job_enqueue`, for a topic. A replay takes the position of its `source`, even in a partition queue from before a
-- repartition if that is not empty yet. If the source was not retained, the replay goes before all waiting jobs. `line`
-- is the job's partition queue, and `place` is its position there.
INSERT INTO holdfast_job (
  seq, ns, id, lane, idempotency_key, state, type, priority, created_at, updated_at, run_at, deadline_at, timeout_ms,
  max_attempts, max_attempts_fixed, max_crashes, retry, metadata, trace_id, replay_of, keep_result_ms, own_key, payload,
  attempts, crashes, lease_epoch, cancel_requested, recorded, deduplication, linked, parked, key_hash, place, line
)
SELECT
  new_job.seq, :ns, :id, :queue, :key,
  CASE WHEN new_job.run_at > :now THEN 'scheduled' ELSE 'queued' END,
  :type, :priority, :now, :now, new_job.run_at, :deadline_at, :timeout_ms, :max_attempts, :max_attempts_fixed,
  :max_crashes, :retry, :metadata, :trace_id, :replay_of, :keep_result_ms, :concurrency_key, :payload, 0, 0, 0, 0, 0,
  :deduplication,
  iif(:deduplication IS NULL, NULL, 1),
  1, :key_hash,
  CASE WHEN :source IS NULL THEN new_job.seq ELSE coalesce(source.place, source.seq, 0) END,
  CASE
    WHEN source.line < topic.first_line
      AND EXISTS (
        SELECT 1
        FROM holdfast_job AS other
        WHERE other.ns = :ns AND other.lane = :queue AND other.line = source.line
      )
      THEN source.line
    ELSE topic.first_line + :key_hash % topic.partitions
  END
FROM (
  SELECT
    coalesce(:run_at, :now + :delay_ms) AS run_at,
    max(
      coalesce((SELECT max(seq) FROM holdfast_job), 0),
      coalesce((SELECT max(seq) FROM holdfast_archive), 0)
    ) + 1 AS seq
) AS new_job
JOIN holdfast_topic AS topic ON topic.ns = :ns AND topic.lane = :queue
LEFT JOIN holdfast_archive AS source ON source.ns = :ns AND source.id = :source
WHERE (:admitted <> 0 OR topic.rate_limit = 0)
  AND NOT EXISTS (SELECT 1 FROM holdfast_archive WHERE ns = :ns AND id = :id)
  AND NOT EXISTS (
    SELECT 1
    FROM holdfast_archive
    WHERE ns = :ns AND lane = :queue AND idempotency_key = :key
  )
ON CONFLICT DO NOTHING
