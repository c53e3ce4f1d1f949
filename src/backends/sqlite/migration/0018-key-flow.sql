-- Adds fair scheduling, limits per concurrency key, and pauses that end by themselves.
-- schema.sql describes the columns under their current names. `ns` is now `namespace_id`, and `lane` is now `queue`.
ALTER TABLE holdfast_lane ADD COLUMN pause_until INTEGER; -- the table is now `holdfast_queue_policy`
ALTER TABLE holdfast_lane ADD COLUMN fair INTEGER NOT NULL DEFAULT 0;
ALTER TABLE holdfast_lane ADD COLUMN key_rate_limit INTEGER;
ALTER TABLE holdfast_lane ADD COLUMN key_rate_per_ms INTEGER;
ALTER TABLE holdfast_lane ADD COLUMN key_rate_burst INTEGER;
ALTER TABLE holdfast_lane ADD COLUMN by_key INTEGER NOT NULL DEFAULT 0;
ALTER TABLE holdfast_lane ADD COLUMN last_turn INTEGER NOT NULL DEFAULT 0;
ALTER TABLE holdfast_lane ADD COLUMN scan_after TEXT NOT NULL DEFAULT '';
ALTER TABLE holdfast_lane ADD COLUMN is_rescanning INTEGER NOT NULL DEFAULT 0;

ALTER TABLE holdfast_gate ADD COLUMN fair INTEGER; -- the table is now `holdfast_enqueue_limiter`
CREATE INDEX holdfast_gate_fair ON holdfast_gate (ns) WHERE fair = 1;

CREATE TABLE holdfast_key_state (
  ns INTEGER NOT NULL,
  lane TEXT NOT NULL,
  key TEXT NOT NULL,
  rank_priority INTEGER,
  rank_at INTEGER,
  rank_seq INTEGER,
  served INTEGER,
  wake_at INTEGER,
  limited_until INTEGER,
  rate_debt INTEGER,
  rate_at INTEGER,
  rate_of TEXT,
  settings TEXT,
  PRIMARY KEY (ns, lane, key)
) STRICT, WITHOUT ROWID;
CREATE INDEX holdfast_key_state_next ON holdfast_key_state (ns, lane, rank_priority, rank_at, rank_seq)
  WHERE rank_seq IS NOT NULL AND wake_at IS NULL;
CREATE INDEX holdfast_key_state_wake ON holdfast_key_state (ns, lane, wake_at) WHERE wake_at IS NOT NULL;
CREATE INDEX holdfast_key_state_limited ON holdfast_key_state (ns, lane, limited_until) WHERE limited_until IS NOT NULL;

CREATE TABLE holdfast_key_hint (
  ns INTEGER NOT NULL,
  lane TEXT NOT NULL,
  key TEXT NOT NULL,
  seq INTEGER NOT NULL,
  PRIMARY KEY (ns, lane, key)
) STRICT, WITHOUT ROWID;
