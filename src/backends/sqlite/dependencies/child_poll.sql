-- Lists the children that are due to poll their parents. `ask_at` is the time of the next poll, `asked` counts the
-- polls so far, and `waits` holds the child's dependencies as JSON.
-- Release 0.1.0 could finish a child and leave its row behind. `is_waiting` lets the caller detect such a row.
SELECT
  id, waits, asked,
  EXISTS (
    SELECT 1
    FROM holdfast_job AS job
    WHERE job.ns = :ns AND job.id = child.id AND job.state = 'waiting'
  ) AS is_waiting
FROM holdfast_child AS child INDEXED BY holdfast_child_ask
WHERE ns = :ns AND ask_at <= :now
ORDER BY ask_at
LIMIT :limit
