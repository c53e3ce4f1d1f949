-- Lists one page of a job's checkpoints, limited by count and size, with the number of its `last` one. A finished job's
-- checkpoints are in the `steps` column of the archive.
--! rows: query integer, seq bigint, id text, after integer, bytes bigint, limit bigint
SELECT input.query, page.number, page.at, page.head, page.value, page.last
FROM unnest(:rows) AS input (query, seq, id, after, bytes, "limit")
CROSS JOIN LATERAL (
  SELECT *
  FROM (
    SELECT
      step.number, step.at, step.head, step.value, max(step.number) OVER () AS last,
      sum(length(step.value)) OVER (ORDER BY step.number) - length(step.value) AS bytes_before
    FROM (
      SELECT live.number, live.at, live.head, live.value
      FROM holdfast.job_step AS live
      WHERE live.job_seq = input.seq
      UNION ALL
      SELECT archived.number, archived.at, archived.head, archived.value
      FROM holdfast.archive AS archive
      CROSS JOIN LATERAL json_to_recordset(archive.steps) AS archived (
        number integer, at bigint, head text, value text
      )
      WHERE archive.steps IS NOT NULL
        --@include record_by_id
    ) AS step
    WHERE step.number > input.after
  ) AS remaining
  WHERE bytes_before < input.bytes
  ORDER BY number
  LIMIT input."limit"
) AS page
