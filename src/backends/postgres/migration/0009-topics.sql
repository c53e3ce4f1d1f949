-- Adds topics, which are queues whose jobs run in order within each partition.
-- schema.sql describes the columns under their current names.
CREATE TABLE holdfast.topic (
  ns integer NOT NULL, -- now `namespace_id`
  lane text COLLATE "C" NOT NULL, -- now `queue`
  partitions integer NOT NULL,
  partitions_before integer,
  first_line integer NOT NULL, -- now `first_partition_queue`
  rate_limit bigint NOT NULL,
  rate_per_ms bigint NOT NULL,
  rate_debt bigint NOT NULL,
  rate_at bigint NOT NULL,
  PRIMARY KEY (ns, lane)
);

ALTER TABLE holdfast.gate ADD COLUMN topic boolean; -- the table is now `enqueue_limiter`

ALTER TABLE holdfast.job
  ADD COLUMN line integer, -- now `partition_queue`
  ADD COLUMN place bigint, -- now `position`
  ADD COLUMN key_hash bigint;
ALTER TABLE holdfast.archive
  ADD COLUMN line integer, -- now `partition_queue`
  ADD COLUMN place bigint, -- now `position`
  ADD COLUMN key_hash bigint;

CREATE INDEX job_line ON holdfast.job (ns, lane, line, (lease_epoch = 0), (coalesce(place, seq)), seq) WHERE line IS NOT NULL;
CREATE UNIQUE INDEX job_started ON holdfast.job (ns, lane, line) WHERE line IS NOT NULL AND lease_epoch > 0;
