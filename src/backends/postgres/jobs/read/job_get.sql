-- Reads a live or archived job in full. `waits` lists the parents that the job is waiting for.
--! rows: id text
--@include select_unfinished,
  CASE WHEN payload_bytes IS NULL THEN payload::text ELSE E'\\x' || encode(payload_bytes, 'hex') END AS payload,
  NULL::text AS output,
  (
    SELECT child.waits::text
    FROM holdfast.child AS child
    WHERE child.ns + 0 = :ns AND child.id = ANY (ARRAY[job.id])
  ) AS waits,
  EXISTS (
    SELECT FROM holdfast.parent AS parent
    WHERE parent.ns + 0 = :ns AND parent.id = ANY (ARRAY[job.id])
  )::integer AS is_parent
FROM
  --@include jobs_by_id
--@include batch_lease_of_job
UNION ALL
--@include select_archived,
  CASE WHEN payload_bytes IS NULL THEN payload::text ELSE E'\\x' || encode(payload_bytes, 'hex') END AS payload,
  CASE WHEN output_bytes IS NULL THEN output::text ELSE E'\\x' || encode(output_bytes, 'hex') END AS output,
  NULL::text AS waits,
  EXISTS (
    SELECT FROM holdfast.parent AS parent
    WHERE parent.ns + 0 = :ns AND parent.id = ANY (ARRAY[archive.id])
  )::integer AS is_parent
FROM holdfast.archive AS archive
WHERE ns + 0 = :ns AND id = ANY (:id)
