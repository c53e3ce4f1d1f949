-- Returns a row if any key is deferred.
SELECT seq FROM holdfast.deduplication_deferred WHERE ns = :ns ORDER BY seq LIMIT 1
