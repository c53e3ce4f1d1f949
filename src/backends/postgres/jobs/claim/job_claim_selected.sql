-- Leases the jobs that a claim has already selected under their queue's limits. The result has the same columns as
-- `job_claim`, and is read by position.
--! arrays
--! args: seqs bigint[], ordinal bigint, worker_id text, nonce text, lease_ms bigint
--@include precise_clock,
--@include batch_checked,
selected AS (SELECT :seqs AS seqs),
--@include lease_selected
--@include claimed_jobs
