-- Lists a job's unconsumed signals in arrival order. A finished job's signals are in the `steps` column of the archive.
--! rows: query integer, seq bigint, id text
SELECT input.query, unconsumed.*
FROM unnest(:rows) AS input (query, seq, id)
CROSS JOIN LATERAL (
  SELECT number, at, name, value
  FROM holdfast.job_signal
  WHERE job_seq = input.seq AND name IS NOT NULL
  UNION ALL
  SELECT archived.signal, archived.at, archived.name, archived.value
  FROM holdfast.archive AS archive
  CROSS JOIN LATERAL json_to_recordset(archive.steps) AS archived (signal integer, at bigint, name text, value text)
  WHERE archived.name IS NOT NULL
    --@include record_by_id
  ORDER BY number
) AS unconsumed
