-- Finds a live job whose outcome affects other jobs: a job with dependencies or a deduplication key, or a replay.
SELECT
  id, replay_of, lane, type, deduplication,
  EXISTS (
    SELECT 1
    FROM holdfast_parent AS parent
    WHERE parent.ns = :ns AND parent.id = :id
  ) AS is_parent
FROM holdfast_job
WHERE ns = :ns
  AND id = :id
  AND (linked = 1 OR replay_of IS NOT NULL)
