-- Returns a row if any key is deferred.
SELECT seq FROM holdfast.deduplication_deferred WHERE ns = $1 ORDER BY seq LIMIT 1
