-- Whoever moves groups, or prunes behind them, does so one after the other, until the transaction ends. The time is read when the lock is held.
--! rows: stream text
SELECT stream_id, stream, partitions, keep_ms, keep_events, floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now
FROM (SELECT * FROM holdfast.stream WHERE ns = $1 AND stream = ANY ($2::text[]) ORDER BY stream FOR NO KEY UPDATE) AS held
