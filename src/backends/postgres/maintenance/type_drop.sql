-- Deletes the record that a queue has jobs of a type unknown to its workers.
--! rows: queue text, type text
DELETE FROM holdfast.unknown_type AS known USING unnest($2::text[], $3::text[]) AS input (lane, type)
WHERE known.ns = $1 AND known.lane = input.lane AND known.type = input.type
