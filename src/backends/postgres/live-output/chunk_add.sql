-- Appends chunks of live output, and skips those that are not after the job's last chunk. The lock on the job's row
-- makes the chunks commit before the job finishes or gets another lease. Maintenance first checks the job after an hour.
--! rows: id text, token text, last_number bigint, is_text integer, data value
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
leased AS MATERIALIZED (
  SELECT job.seq, job.id, input.last_number, input.is_text, input.data
  FROM unnest(:rows) WITH ORDINALITY AS input (id, token, last_number, is_text, data, i)
  JOIN holdfast.job AS job ON job.state || '' = 'running'
    AND job.token = input.token
    --@include by_id
  FOR NO KEY UPDATE OF job
),
added_emitters AS (
  INSERT INTO holdfast.job_emitter (job_seq, check_at, ns, id)
  SELECT leased.seq, clock.now + 3600000, :ns, leased.id
  FROM clock, leased
  ON CONFLICT DO NOTHING
)
INSERT INTO holdfast.job_chunk (job_seq, last_number, is_text, data)
SELECT leased.seq, leased.last_number, leased.is_text <> 0, decode(substr(leased.data, 3), 'hex')
FROM leased
WHERE leased.last_number > (
  SELECT coalesce(max(chunk.last_number), 0)
  FROM holdfast.job_chunk AS chunk
  WHERE chunk.job_seq = leased.seq
)
ON CONFLICT DO NOTHING
