-- Waits until an earlier send of a claim has finished, if it had to wait for the claim lock. The server keeps running
-- that statement after its connection is lost, so it can still lease jobs.
--! args: worker_id text, nonce text, wait_ms bigint
SELECT holdfast.claim_lock_wait(hashtextextended(:worker_id || ':' || :nonce, :ns::integer), :wait_ms)
