-- Locks the children in input order and returns the parents they wait for. A statement that has waited for a lock
-- reads only the locked rows again, so `child` is locked too. Otherwise it would undo another parent's notification.
--! rows: id text
SELECT
  job.id, job.state, job.token, child.waits::text,
  floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
JOIN holdfast.job AS job ON true
  --@include by_id
JOIN holdfast.child AS child ON true
  --@include child_by_id
FOR UPDATE OF job, child
