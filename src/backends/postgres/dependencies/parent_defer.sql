-- Postpones the next retention check (`look_at`) of a pinned parent, which is a finished job that is retained for its
-- children. It also increments the check count (`looks`).
--! rows: id text, in_ms bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
UPDATE holdfast.parent AS parent
SET look_at = clock.now + input.in_ms, looks = parent.looks + 1
FROM clock, unnest(:rows) AS input (id, in_ms)
WHERE true
  --@include parent_by_id
RETURNING 1
