-- Deletes the record that a queue has jobs of a type unknown to its workers.
--! rows: queue text, type text
DELETE FROM holdfast.unknown_type AS known USING unnest(:rows) AS input (lane, type)
WHERE known.ns = :ns AND known.lane = input.lane AND known.type = input.type
