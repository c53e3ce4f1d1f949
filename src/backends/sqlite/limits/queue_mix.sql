-- Marks the queue as `limited`, so that claims also check its parked jobs.
INSERT INTO holdfast_lane (ns, lane, paused, limited)
VALUES (:ns, :queue, 0, 1)
ON CONFLICT (ns, lane) DO UPDATE SET limited = 1
