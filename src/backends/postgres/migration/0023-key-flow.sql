-- Flow control per concurrency key, and pauses that end by themselves.
ALTER TABLE holdfast.lane
  ADD COLUMN pause_until bigint,
  ADD COLUMN fair boolean NOT NULL DEFAULT false,
  ADD COLUMN key_rate_limit bigint,
  ADD COLUMN key_rate_per_ms bigint,
  ADD COLUMN key_rate_burst bigint,
  -- Claims find the parked jobs through `key_state`.
  ADD COLUMN by_key boolean NOT NULL DEFAULT false,
  ADD COLUMN last_turn bigint NOT NULL DEFAULT 0,
  ADD COLUMN scan_after text COLLATE "C" NOT NULL DEFAULT '',
  ADD COLUMN is_rescanning boolean NOT NULL DEFAULT false;

-- Enqueues read `gate` anyway, so it also tells them to park jobs by key. A `rate_limit` of 0 means no limit.
ALTER TABLE holdfast.gate ADD COLUMN fair boolean;

-- One row per key that has parked jobs, an override, a pause or a token bucket that is not full.
CREATE TABLE holdfast.key_state (
  rank_priority bigint,
  rank_at bigint,
  rank_seq bigint,
  served bigint,
  wake_at bigint,
  limited_until bigint,
  rate_debt bigint,
  rate_at bigint,
  ns integer NOT NULL,
  lane text COLLATE "C" NOT NULL,
  key text COLLATE "C" NOT NULL,
  rate_of text,
  settings text,
  PRIMARY KEY (ns, lane, key)
);
CREATE INDEX key_state_next ON holdfast.key_state (ns, lane, rank_priority, rank_at, rank_seq)
  WHERE rank_seq IS NOT NULL AND wake_at IS NULL;
CREATE INDEX key_state_wake ON holdfast.key_state (ns, lane, wake_at) WHERE wake_at IS NOT NULL;
CREATE INDEX key_state_limited ON holdfast.key_state (ns, lane, limited_until) WHERE limited_until IS NOT NULL;

-- An enqueue announces each key under which it parked jobs. `seq` is the first of those jobs, so inserts never conflict.
CREATE TABLE holdfast.key_hint (
  seq bigint NOT NULL,
  ns integer NOT NULL,
  lane text COLLATE "C" NOT NULL,
  key text COLLATE "C" NOT NULL,
  PRIMARY KEY (ns, lane, key, seq)
);

CREATE FUNCTION holdfast.key_hint_add(in_ns integer, in_queue text, in_key text, in_seq bigint) RETURNS boolean
LANGUAGE plpgsql AS $body$
BEGIN
  INSERT INTO holdfast.key_hint (ns, lane, key, seq) VALUES (in_ns, in_queue, in_key, in_seq);
  RETURN true;
END
$body$;
-- The function runs with the privileges of its caller.
GRANT EXECUTE ON FUNCTION holdfast.key_hint_add TO PUBLIC;

-- Rows of both tables are short-lived, as in `job`.
ALTER TABLE holdfast.key_state SET (
  autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000, autovacuum_vacuum_cost_delay = 0
);
ALTER TABLE holdfast.key_hint SET (
  autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000, autovacuum_vacuum_cost_delay = 0
);
