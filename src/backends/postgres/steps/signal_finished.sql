-- Lists the replays that continue a finished job, oldest first. It also returns the given signal key if the job has
-- already received it. Replays are stored in `steps` under keys that start with `>`.
--! rows: id text, key text
SELECT entry.key
FROM unnest(:rows) AS input (id, key)
CROSS JOIN LATERAL (
  SELECT archived.key
  FROM holdfast.archive AS archive
  CROSS JOIN LATERAL json_to_recordset(archive.steps) AS archived (key text)
  WHERE (left(archived.key, 1) = '>' OR archived.key = input.key)
    --@include record_by_id
) AS entry
