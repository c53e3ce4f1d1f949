-- Makes claims serve a queue by key, and restarts the scan that brings the state of every key up to date.
INSERT INTO holdfast_lane (ns, lane, paused, limited, by_key, is_rescanning)
VALUES (:ns, :queue, 0, 1, 1, 1)
ON CONFLICT (ns, lane) DO UPDATE SET
  limited = 1,
  by_key = 1,
  is_rescanning = 1,
  scan_after = ''
