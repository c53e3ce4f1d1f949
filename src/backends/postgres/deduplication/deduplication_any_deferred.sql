-- Returns a row if any deduplication key is deferred: its job has finished, but the key was locked and still needs an
-- update.
SELECT seq
FROM holdfast.deduplication_deferred
WHERE ns = :ns
ORDER BY seq
LIMIT 1
