-- Deletes the record that a queue has jobs of a type unknown to its workers.
DELETE FROM holdfast_unknown_type
WHERE ns = :ns AND lane = :queue AND type = :type
