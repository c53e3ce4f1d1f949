-- Deletes a key.
DELETE FROM holdfast_deduplication WHERE ns = :ns AND name = :name
