-- Spills the batches whose leases have expired, so that the reaper finds their jobs.
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
SELECT holdfast.batch_lease_spill(:ns, token, NULL)
FROM (
  SELECT token
  FROM clock, holdfast.batch_leases(:ns)
  WHERE expires_at <= clock.now
  ORDER BY epoch, token
) AS expired
