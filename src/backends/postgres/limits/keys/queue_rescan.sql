-- Makes claims serve a queue by key, and restarts the scan that brings the state of every key up to date.
--! rows: queue text
INSERT INTO holdfast.lane (ns, lane, paused, limited, by_key, is_rescanning)
SELECT :ns, lane, false, true, true, true
FROM unnest(:rows) AS input (lane)
ON CONFLICT (ns, lane) DO UPDATE SET
  limited = true,
  by_key = true,
  is_rescanning = true,
  scan_after = ''
