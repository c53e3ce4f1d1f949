-- Hot path. Deletes a job that is not retained, unless it has rows in other tables, has dependencies or is a replay.
-- RETURNING would double the cost.
--! bind: ns, id, from, token
DELETE FROM holdfast_job
WHERE ns = ?
  AND id = ?
  AND state = ?
  AND token IS ?
  AND recorded = 0
  AND linked IS NULL
  AND replay_of IS NULL
