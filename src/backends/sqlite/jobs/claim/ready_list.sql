-- Lists a queue's ready jobs in claim order. Hot path, so parameters are bound by position.
--! bind: ns, queue, limit
--! arrays
--@include select_claimable
FROM holdfast_job INDEXED BY holdfast_job_ready
WHERE ns = ? AND lane = ? AND state = 'queued' AND parked = 0
ORDER BY priority DESC, run_at, seq
LIMIT ?
