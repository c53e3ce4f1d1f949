-- Returns the head of each partition queue (`line`): the job that has already started, or else the first by position
-- (`place`).
--! rows: queue text, line integer
SELECT head.*, floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now
FROM unnest(:rows) AS input (lane, line)
CROSS JOIN LATERAL (
  SELECT
    job.line, job.seq, job.id, job.type, job.own_key AS key, job.priority, job.run_at,
    coalesce(pg_column_size(job.payload), pg_column_size(job.payload_bytes)) AS bytes,
    job.state, job.token, job.created_at, job.updated_at, job.worker_id, job.lease_epoch
  FROM holdfast.job AS job
  WHERE job.ns = :ns AND job.lane = input.lane AND job.line = input.line
  -- False sorts first, so a job that has been claimed before (an epoch above 0) stays the head.
  ORDER BY (job.lease_epoch = 0), (coalesce(job.place, job.seq)), job.seq
  LIMIT 1
) AS head
