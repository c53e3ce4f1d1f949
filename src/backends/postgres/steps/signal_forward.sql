-- Records a replay under the finished job that it continues, so that a signal for that job can be forwarded to the
-- replay. The entry is appended to the archived `steps`, and `key` is `>` followed by the replay's id.
--! rows: id text, key text
UPDATE holdfast.archive AS archive
SET steps = (coalesce(archive.steps::jsonb, '[]') || jsonb_build_object('key', input.key))::json
FROM unnest(:rows) AS input (id, key)
WHERE true
  --@include record_by_id
RETURNING 1
