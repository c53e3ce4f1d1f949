-- Returns the state, lease token and cancellation flag of a live or archived job.
--! rows: id text
SELECT
  job.id, coalesce(batch_state, job.state) AS state, coalesce(batch_token, job.token) AS token,
  job.cancel_requested::integer
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
JOIN holdfast.job AS job ON true
  --@include by_id
--@include batch_lease_of_job
UNION ALL
SELECT archived.*
FROM unnest(:id) AS input (id)
CROSS JOIN LATERAL (
  SELECT archive.id, archive.state, archive.token, archive.cancel_requested::integer
  FROM holdfast.archive AS archive
  WHERE archive.ns + 0 = :ns AND archive.id = input.id
  LIMIT 1
) AS archived
