-- Lists one page of cancelled or dead-lettered jobs from all queues, newest first. The redundant test against
-- `completed` lets the planner use the partial index of unsuccessful jobs.
--! reversible
--! rows: before bigint, type text, limit bigint, state text, floor bigint
SELECT page.*
FROM unnest(:rows) AS input (before, type, "limit", state, floor)
CROSS JOIN LATERAL (
  --@include select_archived,
    E'\\x' AS payload, NULL::text AS output
  FROM holdfast.archive AS archive
  WHERE archive.ns = :ns
    AND archive.state = input.state
    AND archive.state <> 'completed'
    AND archive.seq < input.before
    AND archive.seq >= input.floor
    AND (input.type IS NULL OR archive.type = input.type)
  ORDER BY archive.seq DESC
  LIMIT input."limit"
) AS page
