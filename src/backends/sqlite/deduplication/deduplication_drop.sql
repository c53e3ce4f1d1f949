-- Deletes the key of a unique or debounced job. `name` identifies the key within the namespace.
DELETE FROM holdfast_deduplication
WHERE ns = :ns AND name = :name
