-- Counts running jobs per concurrency key. There is no separate counter, because running jobs are always few.
--! rows: queue text
SELECT coalesce(concurrency_key, own_key) AS key, count(*) AS jobs
FROM (
  SELECT concurrency_key, own_key
  FROM holdfast.job
  WHERE ns = :ns AND state = 'running' AND lane = ANY (:queue)
  UNION ALL
  SELECT job.concurrency_key, job.own_key
  FROM (SELECT unnest(seqs) AS seq, epoch FROM holdfast.batch_leases(:ns) WHERE queues && :queue) AS input
  JOIN holdfast.job AS job ON job.lane || '' = ANY (:queue)
    AND job.lease_epoch < input.epoch
    --@include by_seq
) AS running
GROUP BY 1
