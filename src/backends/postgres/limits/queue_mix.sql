-- Flags queues so that claims check their parked jobs. The row lock keeps the flag set until the jobs have been parked.
--! rows: queue text
INSERT INTO holdfast.lane (ns, lane, paused, limited)
SELECT :ns, lane, false, true
FROM unnest(:rows) AS input (lane)
ORDER BY lane
ON CONFLICT (ns, lane) DO UPDATE SET limited = true
