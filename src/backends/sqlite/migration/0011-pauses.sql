-- Records who paused a queue, when and why.
-- schema.sql describes the columns, under the names that they have after the migration `glossary-names`.
ALTER TABLE holdfast_lane ADD COLUMN pause_since INTEGER;
ALTER TABLE holdfast_lane ADD COLUMN pause_by TEXT;
ALTER TABLE holdfast_lane ADD COLUMN pause_reason TEXT;
