-- `job_enqueue` for one job in the application's transaction, where statements are planned on every call. The function
-- caches its plans, and it looks up the namespace itself so that this statement has no table to plan.
--! args: id text, queue text, key text, type text, priority integer, run_at bigint, delay_ms bigint, deadline_at bigint
--! args: timeout_ms bigint, max_attempts integer, max_attempts_fixed integer, max_crashes integer, retry json
--! args: metadata json, trace_id text, replay_of text, keep_result_ms bigint, payload value, concurrency_key text
--! args: deduplication json, is_parent integer
SELECT 1 AS i, holdfast.job_insert(
  :mark, :id, :queue, :key, :type, :priority, :run_at, :delay_ms, :deadline_at, :timeout_ms, :max_attempts,
  :max_attempts_fixed, :max_crashes, :retry, :metadata, :trace_id, :replay_of, :keep_result_ms, :payload,
  :concurrency_key, :deduplication, :is_parent
) AS now
