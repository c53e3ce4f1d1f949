-- Lets a claim defer jobs that its worker has no handler for, and tracks the job types that no worker handles.
-- schema.sql describes the columns under their current names.
ALTER TABLE holdfast.job ADD COLUMN own_key text COLLATE "C";

CREATE TABLE holdfast.unknown_type (
  ns integer NOT NULL, -- now `namespace_id`
  lane text COLLATE "C" NOT NULL, -- now `queue`
  type text COLLATE "C" NOT NULL,
  since bigint NOT NULL,
  said_at bigint NOT NULL, -- now `reported_at`
  PRIMARY KEY (ns, lane, type)
);
