-- Hot: a job that ends without a trace, unless attempts are on record or others may wait for its end. No RETURNING, which would double the cost.
--! bind: ns, id, from, token
DELETE FROM holdfast_job WHERE ns = ? AND id = ? AND state = ? AND token IS ? AND recorded = 0
  AND linked IS NULL AND replay_of IS NULL
