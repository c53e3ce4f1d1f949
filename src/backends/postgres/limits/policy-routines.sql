-- Locks and updates a queue's policy row for claims and maintenance.

-- Locks the policy, so that the queue's claims run one at a time. `policy` is NULL if the queue has none.
--
-- Callers first wait in line for an advisory lock. PostgreSQL grants that lock in order, whereas each update of a row
-- wakes all its waiters. The row lock is still needed, because policy changes take only that one.
--
-- A lock timeout is an error only if one session kept the row for the whole wait. Otherwise the line is moving, and
-- the function returns `is_busy` without the lock.
CREATE OR REPLACE FUNCTION holdfast.queue_lock(
  in_ns integer, in_queue text, OUT policy holdfast.queue_policy, OUT is_busy boolean
) LANGUAGE plpgsql AS $body$
DECLARE
  line bigint := hashtextextended(in_queue, ('holdfast.queue_policy'::regclass::oid::bigint << 31) + in_ns);
  holder text;
BEGIN
  is_busy := false;
  -- The table lock comes first, or a policy change could wait for a session that is behind this one in the line.
  LOCK TABLE holdfast.queue_policy IN ROW SHARE MODE;
  IF NOT pg_try_advisory_xact_lock(line) THEN
    holder := holdfast.queue_lock_holder(in_ns, in_queue);
    BEGIN
      PERFORM pg_advisory_xact_lock(line);
    EXCEPTION WHEN lock_not_available THEN
      is_busy := holder IS DISTINCT FROM holdfast.queue_lock_holder(in_ns, in_queue);
      IF is_busy THEN RETURN; END IF;
      RAISE;
    END;
  END IF;

  -- The row is usually free now. Locking it inside an exception block would cost each claim a subtransaction id.
  SELECT * INTO policy FROM holdfast.queue_policy WHERE namespace_id = in_ns AND queue = in_queue
  -- @guard postgres-limited-claim-locks-queue
  FOR NO KEY UPDATE SKIP LOCKED
  LIMIT 1;
  IF FOUND THEN RETURN; END IF;
  holder := holdfast.queue_lock_holder(in_ns, in_queue);
  BEGIN
    SELECT * INTO policy FROM holdfast.queue_policy WHERE namespace_id = in_ns AND queue = in_queue FOR NO KEY UPDATE;
  EXCEPTION WHEN lock_not_available THEN
    is_busy := holder IS DISTINCT FROM holdfast.queue_lock_holder(in_ns, in_queue);
    IF NOT is_busy THEN RAISE; END IF;
  END;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.queue_lock TO PUBLIC;

-- The transactions that last wrote and locked the policy row.
CREATE OR REPLACE FUNCTION holdfast.queue_lock_holder(in_ns integer, in_queue text) RETURNS text
LANGUAGE plpgsql AS $body$
BEGIN
  RETURN (SELECT concat(xmin, '/', xmax) FROM holdfast.queue_policy WHERE namespace_id = in_ns AND queue = in_queue);
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.queue_lock_holder TO PUBLIC;

-- Saves the columns that claims change: the token bucket, the highest turn and the cursors of the key index.
CREATE OR REPLACE FUNCTION holdfast.queue_advance(policy holdfast.queue_policy) RETURNS void LANGUAGE plpgsql AS $body$
BEGIN
  UPDATE holdfast.queue_policy
  SET
    rate_debt = policy.rate_debt, rate_at = policy.rate_at, last_turn = policy.last_turn,
    parked_after = policy.parked_after, scan_after = policy.scan_after, is_rescanning = policy.is_rescanning,
    by_key = policy.by_key
  WHERE namespace_id = policy.namespace_id AND queue = policy.queue;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.queue_advance TO PUBLIC;

-- A timed pause that has run out stays in the row for a while.
CREATE OR REPLACE FUNCTION holdfast.queue_is_paused(policy holdfast.queue_policy, now_ms bigint) RETURNS boolean
LANGUAGE sql IMMUTABLE AS $body$
  SELECT policy.paused AND (policy.pause_until > now_ms) IS NOT FALSE
$body$;
GRANT EXECUTE ON FUNCTION holdfast.queue_is_paused TO PUBLIC;

-- Returns a queue to the fastest claim that its policy allows, once it has no parked jobs and no per-key state.
CREATE OR REPLACE FUNCTION holdfast.queue_drop_unused(policy holdfast.queue_policy, now_ms bigint) RETURNS void
LANGUAGE plpgsql AS $body$
BEGIN
  IF policy.fair OR policy.key_rate_limit IS NOT NULL OR holdfast.parked_key_after(policy, '') IS NOT NULL
    OR (holdfast.key_status(policy, now_ms)).has_hints
  THEN RETURN; END IF;
  PERFORM FROM holdfast.key_state WHERE namespace_id = policy.namespace_id AND queue = policy.queue ORDER BY key LIMIT 1;
  IF FOUND THEN RETURN; END IF;
  IF holdfast.queue_is_paused(policy, now_ms)
    OR num_nonnulls(policy.max_in_flight, policy.rate_limit, policy.max_per_key) > 0
  THEN
    policy.by_key := false;
    policy.is_rescanning := false;
    PERFORM holdfast.queue_advance(policy);
  ELSE
    PERFORM holdfast.shared_queue_reset(policy.namespace_id, policy.queue);
  END IF;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.queue_drop_unused TO PUBLIC;

-- Makes a queue without parked jobs an ordinary queue again. Its throttle counts remain if it limits its enqueue rate.
CREATE OR REPLACE FUNCTION holdfast.shared_queue_reset(in_ns integer, in_queue text) RETURNS void
LANGUAGE plpgsql AS $body$
BEGIN
  DELETE FROM holdfast.queue_policy WHERE namespace_id = in_ns AND queue = in_queue;
  DELETE FROM holdfast.throttle
  WHERE namespace_id = in_ns AND queue = in_queue
    AND NOT EXISTS (
      SELECT FROM holdfast.enqueue_limiter WHERE namespace_id = in_ns AND queue = in_queue AND rate_limit > 0
    );
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.shared_queue_reset TO PUBLIC;
