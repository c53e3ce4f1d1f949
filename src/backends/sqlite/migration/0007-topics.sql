-- Adds topics, which are queues whose jobs run in order within each partition.
-- schema.sql describes the columns under their current names. `ns` is now `namespace_id`, and `lane` is now `queue`.
-- Today `first_line` is `first_partition_queue`.
CREATE TABLE holdfast_topic (
  ns INTEGER NOT NULL,
  lane TEXT NOT NULL,
  partitions INTEGER NOT NULL,
  partitions_before INTEGER,
  first_line INTEGER NOT NULL,
  rate_limit INTEGER NOT NULL,
  rate_per_ms INTEGER NOT NULL,
  rate_debt INTEGER NOT NULL,
  rate_at INTEGER NOT NULL,
  PRIMARY KEY (ns, lane)
) STRICT, WITHOUT ROWID;

ALTER TABLE holdfast_gate ADD COLUMN topic INTEGER; -- the table is now `holdfast_enqueue_limiter`

ALTER TABLE holdfast_job ADD COLUMN line INTEGER; -- now `partition_queue`
ALTER TABLE holdfast_job ADD COLUMN place INTEGER; -- now `position`
ALTER TABLE holdfast_job ADD COLUMN key_hash INTEGER;
ALTER TABLE holdfast_archive ADD COLUMN line INTEGER; -- now `partition_queue`
ALTER TABLE holdfast_archive ADD COLUMN place INTEGER; -- now `position`
ALTER TABLE holdfast_archive ADD COLUMN key_hash INTEGER;

CREATE INDEX holdfast_job_line ON holdfast_job (ns, lane, line, place) WHERE line IS NOT NULL;
CREATE UNIQUE INDEX holdfast_job_started ON holdfast_job (ns, lane, line) WHERE line IS NOT NULL AND lease_epoch > 0;
