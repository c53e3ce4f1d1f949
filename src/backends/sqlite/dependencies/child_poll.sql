-- Lists the children that are due to poll their parents. Release 0.1.0 may have finished a child and left its row.
-- `ask_at` is the time of the next poll, and `asked` counts the polls so far.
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
