-- Blocks newly inserted jobs until their parents finish. Overwrites any stale `child` row that 0.1.0 left for the id.
-- `ask_at` is the time at which the child first polls its parents, and `linked` marks a job with dependencies.
--! rows: id text, queue text, in_ms bigint, waits json
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
blocked AS (
  INSERT INTO holdfast.child (ns, id, lane, ask_at, asked, waits)
  SELECT :ns, id, lane, clock.now + in_ms, 0, waits::json
  FROM clock, unnest(:rows) AS input (id, lane, in_ms, waits)
  ON CONFLICT (id, ns) DO UPDATE SET
    ask_at = excluded.ask_at,
    asked = 0,
    waits = excluded.waits
)
-- A fair queue has parked the job. It must be released into the ready index, where a claim finds it without a hint.
UPDATE holdfast.job AS job
SET
  state = 'waiting',
  linked = true,
  parked = job.line IS NOT NULL,
  -- Character 1 is the label under which a fair queue parks jobs that have no key.
  concurrency_key = nullif(job.concurrency_key, E'\x01')
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
-- An epoch of 0 means that the job was never claimed.
WHERE job.lease_epoch = 0
  --@include by_id
RETURNING input.i, 0 AS now
