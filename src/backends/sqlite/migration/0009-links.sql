-- Adds dependencies, which make a child job wait for its parent jobs.
-- schema.sql describes the columns under their current names. `ns` is now `namespace_id`, and `lane` is now `queue`.
ALTER TABLE holdfast_job ADD COLUMN linked INTEGER; -- now `has_dependencies`
ALTER TABLE holdfast_archive ADD COLUMN made_good_by TEXT; -- now `resolved_by`

-- Today `ask_at` is `poll_at`, `asked` is `polls`.
CREATE TABLE holdfast_child (
  ns INTEGER NOT NULL,
  id TEXT NOT NULL,
  lane TEXT NOT NULL,
  ask_at INTEGER NOT NULL,
  asked INTEGER NOT NULL,
  waits TEXT NOT NULL,
  PRIMARY KEY (ns, id)
) STRICT, WITHOUT ROWID;
CREATE INDEX holdfast_child_ask ON holdfast_child (ns, ask_at);
CREATE INDEX holdfast_child_lane ON holdfast_child (ns, lane);

-- Today the table is `holdfast_dependency`, `told` is `notified_version`.
CREATE TABLE holdfast_link (
  ns INTEGER NOT NULL,
  parent TEXT NOT NULL,
  child TEXT NOT NULL,
  told INTEGER NOT NULL,
  PRIMARY KEY (ns, parent, child)
) STRICT, WITHOUT ROWID;

-- Today `news` is `outcome_version`, `telling` is `is_notifying`, `ended_at` is `finished_at`, `look_at` is `check_at`,
-- `looks` is `checks`.
CREATE TABLE holdfast_parent (
  ns INTEGER NOT NULL,
  id TEXT NOT NULL,
  lane TEXT,
  state TEXT,
  seq INTEGER,
  news INTEGER NOT NULL DEFAULT 0,
  telling INTEGER NOT NULL DEFAULT 0,
  ended_at INTEGER,
  keep_until INTEGER,
  output_until INTEGER,
  look_at INTEGER,
  looks INTEGER NOT NULL DEFAULT 0,
  PRIMARY KEY (ns, id)
) STRICT, WITHOUT ROWID;
CREATE INDEX holdfast_parent_telling ON holdfast_parent (ns) WHERE telling = 1;
CREATE INDEX holdfast_parent_leaving ON holdfast_parent (ns, look_at) WHERE look_at IS NOT NULL;
CREATE INDEX holdfast_parent_record ON holdfast_parent (ns, lane, state, seq) WHERE seq IS NOT NULL;
