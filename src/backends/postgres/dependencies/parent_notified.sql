-- Clears a parent's pending flag (`telling`) if every child has been notified of its latest outcome, that is, if no
-- dependency's `told` is below the parent's `news`. The cast stops the planner from scanning the index of all pending
-- parents.
--! rows: id text
UPDATE holdfast.parent AS parent
SET telling = false
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
WHERE parent.telling::integer = 1
  AND (
    SELECT link.told
    FROM holdfast.link AS link
    WHERE link.told < parent.news
      --@include dependencies_of
    LIMIT 1
  ) IS NULL
  --@include parent_by_id
RETURNING 1
