-- Spills the batches of a worker, so that a resent claim finds the jobs that it has already leased.
--! args: worker_id text
SELECT holdfast.batch_lease_spill(:ns, token, NULL)
FROM (
  SELECT token
  FROM holdfast.batch_leases(:ns)
  WHERE worker_id = :worker_id
  ORDER BY epoch, token
) AS held
