-- Adds primary keys to `archive` and `counter`. PostgreSQL rejects UPDATE and DELETE on a published table that has no
-- replica identity. REPLICA IDENTITY FULL is not enough: new partitions do not inherit it, and a subscriber would scan
-- its table for every changed row and cannot compare `json` columns.

-- Every new partition inherits the key, also if an earlier release creates it. The key starts with `id`, so it replaces
-- `archive_by_id`. Indexing a large archive here would block workers for too long. Its existing partitions use FULL
-- until `holdfast migrate` has indexed them concurrently (see `maintenance/archive-key.ts`).
DO $body$
DECLARE
  partitions regclass[] := ARRAY(
    SELECT inhrelid::regclass FROM pg_catalog.pg_inherits WHERE inhparent = 'holdfast.archive'::regclass
  );
  existing regclass;
BEGIN
  IF (SELECT sum(pg_relation_size(listed)) FROM unnest(partitions) AS listed) <= 32 * 1024 * 1024 THEN
    ALTER TABLE holdfast.archive ADD PRIMARY KEY (id, seq, expiry_day);
    DROP INDEX holdfast.archive_by_id;
  ELSE
    ALTER TABLE ONLY holdfast.archive ADD PRIMARY KEY (id, seq, expiry_day);
    FOREACH existing IN ARRAY partitions LOOP
      EXECUTE format('ALTER TABLE %s REPLICA IDENTITY FULL', existing);
    END LOOP;
  END IF;
END
$body$;

-- Adding the column with its default would rewrite the table, which would then look empty to an older snapshot. The
-- existing rows are replaced by their sums instead.
ALTER TABLE holdfast.counter REPLICA IDENTITY FULL, ADD COLUMN entry uuid;
ALTER TABLE holdfast.counter ALTER entry SET DEFAULT gen_random_uuid();
WITH stored AS (DELETE FROM holdfast.counter RETURNING ns, lane, state, jobs)
INSERT INTO holdfast.counter (ns, lane, state, jobs)
SELECT ns, lane, state, sum(jobs) FROM stored GROUP BY ns, lane, state HAVING sum(jobs) <> 0;
ALTER TABLE holdfast.counter ADD PRIMARY KEY (entry), REPLICA IDENTITY DEFAULT;
