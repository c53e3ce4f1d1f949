-- Archives the jobs in `finished` (the deleted job rows with their outcomes), updates the counters and frees unretained
-- keys. It copies the attempts and logs of `recorded` jobs by index. delete_history.sql deletes those rows in the same
-- statement, but they are still visible here.
-- A job that a worker skipped because of its type has a label in `concurrency_key`, and its real key in `own_key`.
-- A label starts with byte 0x01, so only labels sort below 0x02 (see `deferred-types.ts`).
archived AS (
  INSERT INTO holdfast.archive (
    seq, created_at, updated_at, run_at, lease_epoch, finished_at, deadline_at, timeout_ms, keep_result_ms, started_at,
    keep_until, output_until, duration_ms, expiry_day, ns, priority, attempts, max_attempts, crashes, max_crashes,
    max_attempts_fixed, cancel_requested, id, lane, state, type, token, worker_id, idempotency_key, trace_id, replay_of,
    dlq_code, retry, metadata, last_failure, history, log, payload, payload_bytes, progress, progress_bytes, output,
    output_bytes, left_out, line, place, key_hash, concurrency_key, steps, deduplication
  )
  SELECT
    seq, created_at, now, run_at, lease_epoch, now, deadline_at, timeout_ms, keep_result_ms, started_at, now + keep_ms,
    CASE WHEN output IS NOT NULL THEN now + keep_output_ms END,
    CASE WHEN outcome IS NULL THEN duration_ms END,
    -- Retention under two days is exact to the millisecond. Longer retention is rounded to the day, which selects
    -- the daily partition. Other records go to `archive_undated` (-1) once the table owner has created it.
    CASE
      WHEN keep_ms >= 172800000 THEN (now + keep_ms) / 86400000
      ELSE (SELECT CASE WHEN to_regclass('holdfast.archive_undated') IS NULL THEN 0 ELSE -1 END)
    END,
    ns, priority, attempts, max_attempts, coalesce(new_crashes, crashes), max_crashes, max_attempts_fixed,
    cancel_requested, id, lane, "to", type,
    CASE WHEN keeps_token <> 0 THEN token END,
    worker_id, idempotency_key, trace_id, replay_of, dlq_code, retry, metadata,
    coalesce(failure::json, last_failure, failure_if_none::json),
    CASE
      WHEN recorded OR outcome IS NOT NULL THEN (
        SELECT json_agg(history_entry ORDER BY history_entry.lease_epoch)
        FROM (
          SELECT *
          FROM holdfast.attempt AS earlier
          WHERE earlier.job_seq = finished.seq
          UNION ALL
          SELECT seq, lease_epoch, started_at, now, duration_ms, attempts, outcome, worker_id, attempt_failure::json
          WHERE outcome IS NOT NULL
        ) AS history_entry
      )
    END,
    CASE
      WHEN recorded THEN (
        SELECT json_agg(
          json_build_object(
            'lease_epoch', log.lease_epoch, 'number', log.number, 'line', log.line
          ) ORDER BY log.lease_epoch,
          log.number
        )
        FROM holdfast.job_log AS log
        WHERE log.job_seq = finished.seq
      )
    END,
    payload, payload_bytes, progress, progress_bytes,
    -- A value that starts with `\x` is hex-encoded bytes. Any other value is JSON.
    CASE WHEN left(output, 2) <> E'\\x' THEN output::json END,
    CASE WHEN left(output, 2) = E'\\x' THEN decode(substr(output, 3), 'hex') END,
    left_out, line, place, key_hash,
    CASE WHEN concurrency_key >= E'\x02' THEN concurrency_key ELSE own_key END,
    steps, deduplication
  FROM finished
  WHERE keep_ms IS NULL OR keep_ms > 0
),
counter_changes AS (
  INSERT INTO holdfast.counter (ns, lane, state, jobs)
  SELECT ns, lane, "to", count(*)
  FROM finished
  WHERE keep_ms IS NULL OR keep_ms > 0
  GROUP BY 1, 2, 3
),
--@include free_keys
