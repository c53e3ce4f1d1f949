-- Lets a claim defer jobs that its worker has no handler for, and tracks the job types that no worker handles.
-- schema.sql describes the columns, under the names that they have after the migration `glossary-names`.
ALTER TABLE holdfast.job ADD COLUMN own_key text COLLATE "C";

CREATE TABLE holdfast.unknown_type (
  ns integer NOT NULL,
  lane text COLLATE "C" NOT NULL,
  type text COLLATE "C" NOT NULL,
  since bigint NOT NULL,
  said_at bigint NOT NULL,
  PRIMARY KEY (ns, lane, type)
);
