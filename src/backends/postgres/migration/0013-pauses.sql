-- Records who paused a queue, when and why.
-- schema.sql describes the columns under their current names.
ALTER TABLE holdfast.lane -- the table is now `queue_policy`
  ADD COLUMN pause_since bigint,
  ADD COLUMN pause_by text,
  ADD COLUMN pause_reason text;
