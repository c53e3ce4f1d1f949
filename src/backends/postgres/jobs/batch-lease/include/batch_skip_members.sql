-- Skips the jobs that `open_batch` lists. Most ready jobs are newer than all of them, which saves building the set.
AND (
  job.seq > (SELECT coalesce(max(max_seq), 0) FROM open_batch)
  -- @guard postgres-claim-skips-batch-members
  OR job.seq NOT IN (SELECT unnest(seqs) FROM open_batch)
)
