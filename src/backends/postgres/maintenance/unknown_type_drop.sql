-- Deletes the record that a queue has jobs of a type unknown to its workers.
--! rows: queue text, type text
DELETE FROM holdfast.unknown_type AS report
USING unnest(:rows) AS input (lane, type)
WHERE report.ns = :ns AND report.lane = input.lane AND report.type = input.type
