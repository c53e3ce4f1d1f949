-- Finishes completed jobs of which none is retained. It starts a statement, and declares its own parameters.
--! args: batches text[]
--! rows: id text, row_token text, batch integer, member integer
--@include precise_clock,
--@include fence,
--@include feed,
--@include batch_checked,
--@include batch_acked,
completion AS (
  SELECT *
  FROM unnest(:rows) WITH ORDINALITY AS input (id, row_token, batch, member, i)
),
finished AS (
  --@include batch_delete_completed
  RETURNING 0 AS keep_ms, input.i, input.batch, job.seq, job.idempotency_key, job.ns, job.lane, job.id
),
--@include batch_remove_finished,
--@include free_keys
