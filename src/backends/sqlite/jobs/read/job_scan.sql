-- NOT INDEXED: in order of numbers, whatever queue they are of, so that a look has an end.
SELECT seq, id, lane, state, token, :now - created_at AS age_ms, :now - created_at AS enqueued_ms
FROM holdfast_job NOT INDEXED WHERE seq > :after AND ns = :ns ORDER BY seq LIMIT :limit
