-- Claims on the queue must look at what is set aside. Locks the row, so that nobody lets go of it before something is.
--! rows: queue text
INSERT INTO holdfast.lane (ns, lane, paused, limited)
SELECT $1, lane, false, true FROM unnest($2::text[]) AS input (lane) ORDER BY lane
ON CONFLICT (ns, lane) DO UPDATE SET limited = true
