-- The replays that continue a finished job, oldest first, and the given signal key if the job has seen it.
--! rows: id text, key text
SELECT entry.key
FROM unnest($2::text[], $3::text[]) AS input (id, key) CROSS JOIN LATERAL (
  SELECT kept.key FROM holdfast.archive AS archive
  CROSS JOIN LATERAL json_to_recordset(archive.steps) AS kept (key text)
  WHERE (left(kept.key, 1) = '>' OR kept.key = input.key)
--@include record_by_id
) AS entry
