-- Like `job_enqueue`, for a topic. `line` is the job's partition queue, and `place` is its position there.
-- A replay passes the position of its source. After a repartition, a current partition waits for the old partitions
-- with the same number modulo the greatest common divisor of the two counts. If one of those has a job with a greater
-- position, that job may wait for the replay, so the replay joins the old partitions. Each partition count has its own
-- range of 256 lines.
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
  coalesce(:place, new_job.seq),
  CASE
    WHEN :place IS NOT NULL
      AND EXISTS (
        WITH RECURSIVE euclid (a, b) AS (
          SELECT topic.partitions, topic.partitions_before
          UNION ALL
          SELECT b, a % b FROM euclid WHERE b > 0
        )
        SELECT 1
        FROM euclid
        CROSS JOIN holdfast_job AS other
        WHERE euclid.b = 0
          AND other.ns = :ns AND other.lane = :queue
          AND other.line >= topic.first_line - 256 AND other.line < topic.first_line
          AND (other.line % 256 - :key_hash) % euclid.a = 0
          AND other.place > :place
      )
      THEN topic.first_line - 256 + :key_hash % topic.partitions_before
    ELSE topic.first_line + :key_hash % topic.partitions
  END
FROM (
  SELECT
    coalesce(:run_at, :now + :delay_ms) AS run_at,
    max(
      coalesce((SELECT max(seq) FROM holdfast_job), 0),
      coalesce((SELECT max(seq) FROM holdfast_archive), 0),
      -- The number of a deleted source could be used again, which would put later jobs ahead of its replay.
      coalesce(:place, 0)
    ) + 1 AS seq
) AS new_job
JOIN holdfast_topic AS topic ON topic.ns = :ns AND topic.lane = :queue
WHERE (:admitted <> 0 OR topic.rate_limit = 0)
  AND NOT EXISTS (SELECT 1 FROM holdfast_archive WHERE ns = :ns AND id = :id)
  AND NOT EXISTS (
    SELECT 1
    FROM holdfast_archive
    WHERE ns = :ns AND lane = :queue AND idempotency_key = :key
  )
ON CONFLICT DO NOTHING
