-- Locks the children in input order and returns the parents they wait for.
--! rows: id text
SELECT
  job.id, job.state, job.token, child.waits::text,
  floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
JOIN holdfast.job AS job ON true
  --@include by_id
JOIN holdfast.child AS child ON true
  --@include child_by_id
FOR UPDATE OF job
