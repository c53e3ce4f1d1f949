-- Locks unfinished jobs whose outcome affects other jobs, because they have dependencies or a deduplication key, or are
-- replays. `token` makes the runner sort the rows into lock order.
--! rows: id text, token text
SELECT
  job.id, job.replay_of, job.lane, job.type, job.deduplication,
  EXISTS (
    SELECT FROM holdfast.parent AS parent
    WHERE true
      --@include parent_by_id
  )::integer AS is_parent
FROM unnest(:rows) WITH ORDINALITY AS input (id, token, i)
JOIN holdfast.job AS job ON (job.linked OR job.replay_of IS NOT NULL)
  --@include by_id
FOR UPDATE OF job
