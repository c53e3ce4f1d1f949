-- Returns the state of parent jobs. `is_noted` is 1 if an unfinished job is registered as a parent, or if a finished
-- job's outcome is recorded in `parent`. `made_good_by` is the replay that resolved a failed job.
--! rows: id text
SELECT
  parent_job.id, parent_job.state, parent_job.replay_of, parent_job.made_good_by,
  (CASE WHEN parent_job.is_live THEN parent.id ELSE parent.state END IS NOT NULL)::integer AS is_noted
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
CROSS JOIN LATERAL (
  SELECT job.id, coalesce(batch_state, job.state) AS state, job.replay_of, NULL AS made_good_by, true AS is_live
  FROM holdfast.job AS job
  --@include batch_lease_of_job
  WHERE true
    --@include by_id
  UNION ALL
  SELECT archive.id, archive.state, archive.replay_of, archive.made_good_by, false
  FROM holdfast.archive AS archive
  WHERE true
    --@include record_by_id
  LIMIT 1
) AS parent_job
LEFT JOIN LATERAL (
  SELECT parent.id, parent.state
  FROM holdfast.parent AS parent
  WHERE true
    --@include parent_by_id
  LIMIT 1
) AS parent ON true
