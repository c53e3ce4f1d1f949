-- Adds event streams, with their partitions and consumer groups.
-- schema.sql describes the columns under their current names. `ns` is now `namespace_id`.
CREATE TABLE holdfast_stream (
  stream_id INTEGER PRIMARY KEY,
  ns INTEGER NOT NULL,
  stream TEXT NOT NULL,
  partitions INTEGER NOT NULL,
  keep_ms INTEGER,
  keep_events INTEGER,
  UNIQUE (ns, stream)
) STRICT;

-- Today the table is `holdfast_stream_partition`, `part` is `partition_id`.
CREATE TABLE holdfast_part (
  part INTEGER PRIMARY KEY,
  stream_id INTEGER NOT NULL,
  partition INTEGER NOT NULL,
  first INTEGER NOT NULL DEFAULT 1,
  last INTEGER NOT NULL DEFAULT 0,
  UNIQUE (stream_id, partition)
) STRICT;

CREATE TABLE holdfast_event (
  seq INTEGER PRIMARY KEY,
  at INTEGER NOT NULL,
  type TEXT NOT NULL,
  key TEXT,
  payload ANY NOT NULL
) STRICT;

-- Today the table is `holdfast_publish_receipt`, `firsts` is `first_offsets`.
CREATE TABLE holdfast_sent (
  stream_id INTEGER NOT NULL,
  nonce TEXT NOT NULL,
  at INTEGER NOT NULL,
  firsts TEXT NOT NULL,
  PRIMARY KEY (stream_id, nonce)
) STRICT, WITHOUT ROWID;
CREATE INDEX holdfast_sent_at ON holdfast_sent (at);

-- Today `place` is `acked_offset`, `held_until` is `lease_expires_at`.
CREATE TABLE holdfast_stream_group (
  stream_id INTEGER NOT NULL,
  name TEXT NOT NULL,
  partition INTEGER NOT NULL,
  place INTEGER NOT NULL,
  epoch INTEGER NOT NULL,
  holder TEXT,
  held_until INTEGER NOT NULL,
  PRIMARY KEY (stream_id, name, partition)
) STRICT, WITHOUT ROWID;
