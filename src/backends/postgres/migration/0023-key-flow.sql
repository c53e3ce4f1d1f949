-- Adds fair scheduling, limits per concurrency key, and pauses that end by themselves.
-- schema.sql describes the columns under their current names.
ALTER TABLE holdfast.lane -- the table is now `queue_policy`
  ADD COLUMN pause_until bigint,
  ADD COLUMN fair boolean NOT NULL DEFAULT false,
  ADD COLUMN key_rate_limit bigint,
  ADD COLUMN key_rate_per_ms bigint,
  ADD COLUMN key_rate_burst bigint,
  ADD COLUMN by_key boolean NOT NULL DEFAULT false,
  ADD COLUMN last_turn bigint NOT NULL DEFAULT 0,
  ADD COLUMN scan_after text COLLATE "C" NOT NULL DEFAULT '',
  ADD COLUMN is_rescanning boolean NOT NULL DEFAULT false;

ALTER TABLE holdfast.gate ADD COLUMN fair boolean; -- the table is now `enqueue_limiter`

CREATE TABLE holdfast.key_state (
  rank_priority bigint,
  rank_at bigint,
  rank_seq bigint,
  served bigint,
  wake_at bigint,
  limited_until bigint,
  rate_debt bigint,
  rate_at bigint,
  ns integer NOT NULL, -- now `namespace_id`
  lane text COLLATE "C" NOT NULL, -- now `queue`
  key text COLLATE "C" NOT NULL,
  rate_of text,
  settings text,
  PRIMARY KEY (ns, lane, key)
);
CREATE INDEX key_state_next ON holdfast.key_state (ns, lane, rank_priority, rank_at, rank_seq)
  WHERE rank_seq IS NOT NULL AND wake_at IS NULL;
CREATE INDEX key_state_wake ON holdfast.key_state (ns, lane, wake_at) WHERE wake_at IS NOT NULL;
CREATE INDEX key_state_limited ON holdfast.key_state (ns, lane, limited_until) WHERE limited_until IS NOT NULL;

CREATE TABLE holdfast.key_hint (
  seq bigint NOT NULL,
  ns integer NOT NULL, -- now `namespace_id`
  lane text COLLATE "C" NOT NULL, -- now `queue`
  key text COLLATE "C" NOT NULL,
  PRIMARY KEY (ns, lane, key, seq)
);

ALTER TABLE holdfast.key_state SET (
  autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000, autovacuum_vacuum_cost_delay = 0
);
ALTER TABLE holdfast.key_hint SET (
  autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000, autovacuum_vacuum_cost_delay = 0
);
