-- Marks jobs as parents, so that finishing them notifies their children. If `waits` is 0, locked jobs are skipped. This
-- avoids a deadlock with an ack that locks the same jobs in another order.
--! args: waits integer
--! rows: id text
WITH locked_jobs AS MATERIALIZED (
  SELECT job.seq
  FROM unnest(:id) WITH ORDINALITY AS input (id, i)
  JOIN holdfast.job AS job ON :waits = 0
    --@include by_id
  FOR UPDATE OF job SKIP LOCKED
),
marked AS (
  UPDATE holdfast.job AS job
  SET linked = true
  FROM unnest(:id) WITH ORDINALITY AS input (id, i)
  WHERE (:waits = 1 OR job.seq = ANY (ARRAY(SELECT seq FROM locked_jobs)))
    --@include by_id
  RETURNING job.id, input.i
),
inserted AS (
  INSERT INTO holdfast.parent (ns, id)
  SELECT :ns, id
  FROM marked
  ON CONFLICT DO NOTHING
)
SELECT i, 0 AS now
FROM marked
