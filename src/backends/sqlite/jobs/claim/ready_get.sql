-- Reads a job that a claim has selected, by sequence number.
--! bind: seq
--! arrays
--@include select_claimable
FROM holdfast_job
WHERE seq = ?
