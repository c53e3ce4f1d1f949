-- Describes `job` for `member-list.ts` if it can be a member of a batch, and is NULL otherwise. Deleting a member's row
-- must finish it, and no statement may read the row to find out whether the job has started. The payload is small, so
-- that the list of a whole batch fits in a string even if the stored payloads are compressed.
CASE
  WHEN :limit >= :batch_min
    AND NOT job.recorded
    AND num_nonnulls(job.linked, job.replay_of, job.deduplication, job.deadline_at) = 0
    AND coalesce(pg_column_size(job.payload), pg_column_size(job.payload_bytes)) <= 1800
    THEN concat_ws(
      E'\x01', job.id, job.run_at, coalesce(E'\\x' || encode(job.payload_bytes, 'hex'), job.payload::text),
      concat_ws(
        E'\x02', job.type, job.lane, job.attempts + 1, job.max_attempts, job.max_attempts_fixed, job.crashes,
        job.max_crashes,
        CASE
          WHEN num_nonnulls(
            job.retry, job.timeout_ms, job.metadata, job.trace_id, job.keep_result_ms, job.concurrency_key
          ) > 0 THEN json_build_array(
            job.retry::text, job.timeout_ms, job.metadata::text, job.trace_id, job.keep_result_ms,
            CASE WHEN job.concurrency_key >= E'\x02' THEN job.concurrency_key ELSE job.own_key END
          )
        END
      )
    )
END AS member_text
