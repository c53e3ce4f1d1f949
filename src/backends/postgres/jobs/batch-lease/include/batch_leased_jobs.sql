-- The jobs that are running under a batch lease.
batch_leased AS MATERIALIZED (
  SELECT job.seq, job.lane
  FROM (SELECT unnest(seqs) AS seq, epoch FROM holdfast.batch_leases(:ns)) AS input
  JOIN holdfast.job AS job ON input.seq <> 0
    AND job.lease_epoch < input.epoch
    --@include by_seq
)
