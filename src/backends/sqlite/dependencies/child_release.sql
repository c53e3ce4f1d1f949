-- Releases a child. Unless it is also a parent or has a deduplication key, `linked` is cleared, so that it finishes
-- like any other job.
DELETE FROM holdfast_child
WHERE ns = :ns AND id = :id;

UPDATE holdfast_job
SET
  state = CASE WHEN coalesce(:now + :delay_ms, run_at) > :now THEN 'scheduled' ELSE 'queued' END,
  run_at = coalesce(:now + :delay_ms, run_at),
  updated_at = :now,
  linked = iif(
    deduplication IS NOT NULL, 1,
    (
      SELECT 1
      FROM holdfast_parent AS parent
      WHERE parent.ns = :ns AND parent.id = :id
    )
  )
WHERE ns = :ns AND id = :id AND state = 'waiting'
