-- Counts the dead letters that were replayed, by any release. Indexing a large archive here would block workers for too
-- long, so `holdfast migrate` indexes its existing partitions concurrently (see `maintenance/archive-key.ts`).
-- The size includes values that are stored out of line, because the condition reads them.
DO $index$
BEGIN
  IF (
    SELECT sum(pg_table_size(inhrelid)) FROM pg_catalog.pg_inherits WHERE inhparent = 'holdfast.archive'::regclass
  ) <= 32 * 1024 * 1024 THEN
    CREATE INDEX archive_replayed ON holdfast.archive (namespace_id, queue)
      WHERE state = 'dlq' AND steps::text LIKE ANY (ARRAY['%"key":">%', '%"key": ">%', '%"key" : ">%']);
  ELSE
    CREATE INDEX archive_replayed ON ONLY holdfast.archive (namespace_id, queue)
      WHERE state = 'dlq' AND steps::text LIKE ANY (ARRAY['%"key":">%', '%"key": ">%', '%"key" : ">%']);
  END IF;
END
$index$;
