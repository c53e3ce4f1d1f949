-- Reads a live or archived job in full. `waits` lists the parents that the job is waiting for.
--@include select_unfinished,
  lease_expires_at, NULL AS finished_at, NULL AS dlq_code, payload, NULL AS output,
  (
    SELECT waits
    FROM holdfast_child AS child
    WHERE child.ns = :ns AND child.id = :id
  ) AS waits,
  EXISTS (
    SELECT 1
    FROM holdfast_parent AS parent
    WHERE parent.ns = :ns AND parent.id = :id
  ) AS is_parent
FROM holdfast_job
WHERE ns = :ns AND id = :id
UNION ALL
--@include select_archived,
  NULL, finished_at, dlq_code, payload, output, NULL,
  EXISTS (
    SELECT 1
    FROM holdfast_parent AS parent
    WHERE parent.ns = :ns AND parent.id = :id
  )
FROM holdfast_archive
WHERE ns = :ns AND id = :id
LIMIT 1
