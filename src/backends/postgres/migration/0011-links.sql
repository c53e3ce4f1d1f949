-- Adds dependencies, which make a child job wait for its parent jobs.
-- schema.sql describes the columns under their current names.
ALTER TABLE holdfast.job ADD COLUMN linked boolean; -- now `has_dependencies`
ALTER TABLE holdfast.archive ADD COLUMN made_good_by text COLLATE "C"; -- now `resolved_by`

CREATE TABLE holdfast.child (
  ask_at bigint NOT NULL, -- now `poll_at`
  ns integer NOT NULL, -- now `namespace_id`
  asked integer NOT NULL, -- now `polls`
  id text COLLATE "C" NOT NULL,
  lane text COLLATE "C" NOT NULL, -- now `queue`
  waits json NOT NULL,
  PRIMARY KEY (id, ns)
);
CREATE INDEX child_ask ON holdfast.child (ns, ask_at);
CREATE INDEX child_lane ON holdfast.child (ns, lane);

CREATE TABLE holdfast.link ( -- the table is now `dependency`
  ns integer NOT NULL, -- now `namespace_id`
  told integer NOT NULL, -- now `notified_version`
  parent text COLLATE "C" NOT NULL,
  child text COLLATE "C" NOT NULL,
  PRIMARY KEY (parent, child, ns)
);

CREATE TABLE holdfast.parent (
  seq bigint,
  ended_at bigint, -- now `finished_at`
  keep_until bigint,
  output_until bigint,
  look_at bigint, -- now `check_at`
  ns integer NOT NULL, -- now `namespace_id`
  news integer NOT NULL DEFAULT 0, -- now `outcome_version`
  looks integer NOT NULL DEFAULT 0, -- now `checks`
  telling boolean NOT NULL DEFAULT false, -- now `is_notifying`
  id text COLLATE "C" NOT NULL,
  lane text COLLATE "C", -- now `queue`
  state text COLLATE "C",
  PRIMARY KEY (id, ns)
);
CREATE INDEX parent_telling ON holdfast.parent (ns, id) WHERE telling;
CREATE INDEX parent_leaving ON holdfast.parent (ns, look_at) WHERE look_at IS NOT NULL;
CREATE INDEX parent_record ON holdfast.parent (ns, lane, state, seq) WHERE seq IS NOT NULL;

ALTER TABLE holdfast.child SET (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);
ALTER TABLE holdfast.link SET (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);
ALTER TABLE holdfast.parent SET (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);
