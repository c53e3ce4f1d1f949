-- The claimed jobs, as rows of kind 1. `claim-result.ts` reads the columns by position. A binary payload is returned as
-- hex.
-- A job that a worker skipped because of its type has a label in `concurrency_key`, and its real key in `own_key`.
-- A label starts with byte 0x01, so only labels sort below 0x02 (see `deferred-types.ts`).
SELECT
  1 AS kind, claimed.ordinal AS i, seq, id, type, lane,
  CASE WHEN payload_bytes IS NULL THEN payload::text ELSE E'\\x' || encode(payload_bytes, 'hex') END AS payload,
  attempts, max_attempts, max_attempts_fixed::integer, crashes, max_crashes, retry::text, timeout_ms, deadline_at,
  metadata::text, trace_id, keep_result_ms, lease_epoch, token, run_at, recorded::integer,
  CASE WHEN concurrency_key >= E'\x02' THEN concurrency_key ELSE own_key END AS key,
  clock.now
FROM clock, claimed
