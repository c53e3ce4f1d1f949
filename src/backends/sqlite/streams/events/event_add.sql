-- Inserts an event. Its key is the partition's id (`part`) shifted left by 40 bits, plus its offset (`place`).
--! bind: part, place, now, type, key, payload, trace
INSERT INTO holdfast_event (seq, at, type, key, payload, trace)
VALUES ((? << 40) | ?, ?, ?, ?, ?, ?)
