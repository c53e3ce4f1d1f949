-- Postpones a child's next poll of its parents (`ask_at`), and increments the poll count (`asked`).
--! rows: id text, in_ms bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
UPDATE holdfast.child AS child
SET ask_at = clock.now + input.in_ms, asked = child.asked + 1
FROM clock, unnest(:rows) AS input (id, in_ms)
WHERE true
  --@include child_by_id
RETURNING 1
