-- Adds schedules, which enqueue jobs at recurring times.
-- schema.sql describes the columns under their current names.
CREATE TABLE holdfast.schedule (
  ns integer NOT NULL, -- now `namespace_id`
  id text COLLATE "C" NOT NULL,
  revision text COLLATE "C" NOT NULL,
  look_at bigint, -- now `check_at`
  body text NOT NULL,
  PRIMARY KEY (ns, id)
);
CREATE INDEX schedule_look ON holdfast.schedule (ns, look_at) WHERE look_at IS NOT NULL;
