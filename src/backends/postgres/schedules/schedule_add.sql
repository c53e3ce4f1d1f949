-- Inserts the schedules whose ids are new. `look_at` is the time at which a schedule must next be checked. The id order
-- prevents deadlocks between concurrent calls.
--! rows: id text, revision text, look_at bigint, body value
WITH input AS MATERIALIZED (
  SELECT *
  FROM unnest(:rows) WITH ORDINALITY AS input (id, revision, look_at, body, i)
),
added AS (
  INSERT INTO holdfast.schedule (ns, id, revision, look_at, body)
  SELECT :ns, id, revision, look_at, body
  FROM input
  ORDER BY id
  ON CONFLICT DO NOTHING
  RETURNING id
)
SELECT input.i, 0::bigint AS now
FROM input
JOIN added ON added.id = input.id
