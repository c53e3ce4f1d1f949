-- Adds dependencies, which make a child job wait for its parent jobs.
-- schema.sql describes the columns, under the names that they have after the migration `glossary-names`.
ALTER TABLE holdfast.job ADD COLUMN linked boolean;
ALTER TABLE holdfast.archive ADD COLUMN made_good_by text COLLATE "C";

CREATE TABLE holdfast.child (
  ask_at bigint NOT NULL,
  ns integer NOT NULL,
  asked integer NOT NULL,
  id text COLLATE "C" NOT NULL,
  lane text COLLATE "C" NOT NULL,
  waits json NOT NULL,
  PRIMARY KEY (id, ns)
);
CREATE INDEX child_ask ON holdfast.child (ns, ask_at);
CREATE INDEX child_lane ON holdfast.child (ns, lane);

CREATE TABLE holdfast.link (
  ns integer NOT NULL,
  told integer NOT NULL,
  parent text COLLATE "C" NOT NULL,
  child text COLLATE "C" NOT NULL,
  PRIMARY KEY (parent, child, ns)
);

CREATE TABLE holdfast.parent (
  seq bigint,
  ended_at bigint,
  keep_until bigint,
  output_until bigint,
  look_at bigint,
  ns integer NOT NULL,
  news integer NOT NULL DEFAULT 0,
  looks integer NOT NULL DEFAULT 0,
  telling boolean NOT NULL DEFAULT false,
  id text COLLATE "C" NOT NULL,
  lane text COLLATE "C",
  state text COLLATE "C",
  PRIMARY KEY (id, ns)
);
CREATE INDEX parent_telling ON holdfast.parent (ns, id) WHERE telling;
CREATE INDEX parent_leaving ON holdfast.parent (ns, look_at) WHERE look_at IS NOT NULL;
CREATE INDEX parent_record ON holdfast.parent (ns, lane, state, seq) WHERE seq IS NOT NULL;

ALTER TABLE holdfast.child SET (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);
ALTER TABLE holdfast.link SET (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);
ALTER TABLE holdfast.parent SET (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);
