-- Returns the progress of a live or archived job, or no row if it has reported none.
--! rows: id text
SELECT
  job.id,
  CASE
    WHEN job.progress_bytes IS NULL THEN job.progress::text
    ELSE E'\\x' || encode(job.progress_bytes, 'hex')
  END AS progress
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
JOIN holdfast.job AS job ON (job.progress IS NOT NULL OR job.progress_bytes IS NOT NULL)
  --@include by_id
UNION ALL
SELECT
  archived.id,
  CASE
    WHEN archived.progress_bytes IS NULL THEN archived.progress::text
    ELSE E'\\x' || encode(archived.progress_bytes, 'hex')
  END
FROM unnest(:id) AS input (id)
CROSS JOIN LATERAL (
  SELECT archive.id, archive.progress, archive.progress_bytes
  FROM holdfast.archive AS archive
  WHERE archive.ns + 0 = :ns AND archive.id = input.id
  LIMIT 1
) AS archived
WHERE archived.progress IS NOT NULL OR archived.progress_bytes IS NOT NULL
