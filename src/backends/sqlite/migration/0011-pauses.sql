-- Records who paused a queue, when and why.
-- schema.sql describes the columns under their current names.
ALTER TABLE holdfast_lane ADD COLUMN pause_since INTEGER; -- the table is now `holdfast_queue_policy`
ALTER TABLE holdfast_lane ADD COLUMN pause_by TEXT;
ALTER TABLE holdfast_lane ADD COLUMN pause_reason TEXT;
