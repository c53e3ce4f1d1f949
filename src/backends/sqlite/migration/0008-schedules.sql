-- Adds schedules, which enqueue jobs at recurring times.
-- schema.sql describes the columns under their current names. `ns` is now `namespace_id`.
-- Today `look_at` is `check_at`.
CREATE TABLE holdfast_schedule (
  ns INTEGER NOT NULL,
  id TEXT NOT NULL,
  revision TEXT NOT NULL,
  look_at INTEGER,
  body ANY NOT NULL,
  PRIMARY KEY (ns, id)
) STRICT;
CREATE INDEX holdfast_schedule_look ON holdfast_schedule (ns, look_at) WHERE look_at IS NOT NULL;
