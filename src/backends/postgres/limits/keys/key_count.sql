-- Counts the jobs parked under each key, up to the limit.
--! args: queue text, limit bigint
--! rows: key text
SELECT input.key, (
  SELECT count(*) FROM (
    SELECT FROM holdfast.job AS job
    WHERE job.ns = $1 AND job.lane = $2::text AND job.concurrency_key = input.key AND job.state = 'queued' AND job.parked
    ORDER BY job.priority DESC, job.run_at, job.seq LIMIT $3::bigint
  ) AS part
) AS jobs FROM unnest($4::text[]) AS input (key)
