--! bind: part, place, now, type, key, payload, trace
INSERT INTO holdfast_event (seq, at, type, key, payload, trace) VALUES ((? << 40) | ?, ?, ?, ?, ?, ?)
