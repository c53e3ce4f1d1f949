-- Returns the sequence number and signal count of a live or archived job, before its checkpoints are read.
--! rows: id text
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
SELECT input.id, target_job.seq, target_job.signals, clock.now
FROM clock, unnest(:id) WITH ORDINALITY AS input (id, i)
CROSS JOIN LATERAL (
  SELECT job.seq, coalesce(job.signals, 0) AS signals
  FROM holdfast.job AS job
  WHERE true
    --@include by_id
  UNION ALL
  SELECT
    archive.seq,
    (
      SELECT coalesce(max(archived.signal), 0)
      FROM json_to_recordset(archive.steps) AS archived (signal integer)
    )
  FROM holdfast.archive AS archive
  WHERE true
    --@include record_by_id
  LIMIT 1
) AS target_job
