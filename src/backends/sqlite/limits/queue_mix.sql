-- Claims on the queue must look at what is set aside.
INSERT INTO holdfast_lane (ns, lane, paused, limited) VALUES (:ns, :queue, 0, 1)
ON CONFLICT (ns, lane) DO UPDATE SET limited = 1
