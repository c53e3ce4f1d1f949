-- Adds schedules, which enqueue jobs at recurring times.
-- schema.sql describes the columns, under the names that they have after the migration `glossary-names`.
CREATE TABLE holdfast.schedule (
  ns integer NOT NULL,
  id text COLLATE "C" NOT NULL,
  revision text COLLATE "C" NOT NULL,
  look_at bigint,
  body text NOT NULL,
  PRIMARY KEY (ns, id)
);
CREATE INDEX schedule_look ON holdfast.schedule (ns, look_at) WHERE look_at IS NOT NULL;
