-- Adds event streams, with their partitions and consumer groups.
-- schema.sql describes the columns under their current names.
CREATE TABLE holdfast.stream (
  keep_ms bigint,
  keep_events bigint,
  ns integer NOT NULL, -- now `namespace_id`
  stream_id integer GENERATED ALWAYS AS IDENTITY,
  partitions integer NOT NULL,
  stream text COLLATE "C" NOT NULL,
  PRIMARY KEY (ns, stream)
);
CREATE TABLE holdfast.part ( -- the table is now `stream_partition`
  first bigint NOT NULL DEFAULT 1,
  last bigint NOT NULL DEFAULT 0,
  ns integer NOT NULL, -- now `namespace_id`
  stream_id integer NOT NULL,
  partition integer NOT NULL,
  part integer GENERATED ALWAYS AS IDENTITY PRIMARY KEY, -- now `partition_id`
  UNIQUE (stream_id, partition)
) WITH (fillfactor = 20, autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);

CREATE TABLE holdfast.event (
  place bigint NOT NULL, -- now `event_offset`
  at bigint NOT NULL,
  part integer NOT NULL, -- now `partition_id`
  type text COLLATE "C" NOT NULL,
  key text COLLATE "C",
  payload text COLLATE "C",
  payload_bytes bytea,
  PRIMARY KEY (part, place)
) WITH (autovacuum_vacuum_scale_factor = 0.05);

CREATE TABLE holdfast.event_waiting (
  seq bigint GENERATED ALWAYS AS IDENTITY,
  at bigint NOT NULL,
  part integer NOT NULL, -- now `partition_id`
  type text COLLATE "C" NOT NULL,
  key text COLLATE "C",
  payload text COLLATE "C",
  payload_bytes bytea,
  PRIMARY KEY (part, seq)
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);

CREATE TABLE holdfast.sent ( -- the table is now `publish_receipt`
  at bigint NOT NULL,
  ns integer NOT NULL, -- now `namespace_id`
  stream_id integer NOT NULL,
  nonce text COLLATE "C" NOT NULL,
  firsts text NOT NULL, -- now `first_offsets`
  PRIMARY KEY (ns, stream_id, nonce)
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);
CREATE INDEX sent_at ON holdfast.sent (ns, at);

CREATE TABLE holdfast.stream_group (
  place bigint NOT NULL, -- now `acked_offset`
  epoch bigint NOT NULL,
  held_until bigint NOT NULL, -- now `lease_expires_at`
  ns integer NOT NULL, -- now `namespace_id`
  stream_id integer NOT NULL,
  partition integer NOT NULL,
  name text COLLATE "C" NOT NULL,
  holder text,
  PRIMARY KEY (stream_id, name, partition)
) WITH (fillfactor = 50, autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);
