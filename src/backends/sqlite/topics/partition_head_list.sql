-- Returns the head of a partition queue (`line`): the job that has already started, or else the first by position
-- (`place`). Hot path, so parameters are bound by position.
--! bind: now, ns, ns, queue, line, ns, queue, line
SELECT
  line, seq, id, type, own_key AS key, priority, run_at, octet_length(payload) AS bytes, state, token, created_at,
  updated_at, worker_id, lease_epoch, ? AS now
FROM holdfast_job
WHERE ns = ?
  AND seq = coalesce(
    (
      SELECT seq
      FROM holdfast_job INDEXED BY holdfast_job_started
      -- An epoch above 0 means that the job has been claimed before.
      WHERE ns = ? AND lane = ? AND line = ? AND lease_epoch > 0
    ),
    (
      SELECT seq
      FROM holdfast_job INDEXED BY holdfast_job_line
      WHERE ns = ? AND lane = ? AND line = ?
      ORDER BY place, seq
      LIMIT 1
    )
  )
