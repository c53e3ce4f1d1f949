-- Deletes archived jobs, decrements the counters and frees the jobs' idempotency keys.
--! rows: id text
WITH deleted AS (
  DELETE FROM holdfast.archive AS archive
  USING unnest(:id) WITH ORDINALITY AS input (id, i)
  WHERE archive.state <> ''
    --@include record_by_id
  RETURNING archive.seq, archive.ns, archive.lane, archive.state, archive.id, archive.idempotency_key, input.i
),
--@include orphan_chunks,
--@include delete_chunks,
--@include uncount_archived
SELECT i, 0 AS now
FROM deleted
