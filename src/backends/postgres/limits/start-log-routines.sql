-- The logs of recent starts, with the rules of shared/start-log.ts. Writers hold the lock on the queue's policy. A key
-- has a log for as long as its `rate_debt` is set.

CREATE OR REPLACE FUNCTION holdfast.start_log_span(per_ms bigint) RETURNS bigint LANGUAGE sql IMMUTABLE AS $body$
  SELECT per_ms + least(3000, per_ms / 80)
$body$;
GRANT EXECUTE ON FUNCTION holdfast.start_log_span TO PUBLIC;

CREATE OR REPLACE FUNCTION holdfast.start_log_of(in_ns integer, in_queue text, in_key text) RETURNS bigint[]
LANGUAGE plpgsql STABLE SET enable_seqscan = off AS $body$
DECLARE
  entries bigint[];
BEGIN
  SELECT log INTO entries FROM holdfast.start_log WHERE namespace_id = in_ns AND queue = in_queue AND key = in_key;
  RETURN entries;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.start_log_of TO PUBLIC;

-- Stores a log that is given as JSON. NULL deletes it.
CREATE OR REPLACE FUNCTION holdfast.start_log_set(in_ns integer, in_queue text, in_key text, in_log text) RETURNS void
LANGUAGE plpgsql SET enable_seqscan = off AS $body$
BEGIN
  IF in_log IS NULL THEN
    DELETE FROM holdfast.start_log WHERE namespace_id = in_ns AND queue = in_queue AND key = in_key;
  ELSE
    INSERT INTO holdfast.start_log VALUES (in_ns, in_queue, in_key, translate(in_log, '[]', '{}')::bigint[])
    ON CONFLICT (namespace_id, queue, key) DO UPDATE SET log = excluded.log;
  END IF;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.start_log_set TO PUBLIC;

-- `room` is the number of starts that the log allows, or NULL for a plain token bucket. `wait_ms` is the time until it
-- allows one. At `ends_at`, no start counts any more.
CREATE OR REPLACE FUNCTION holdfast.start_log_room(
  log bigint[], rate_limit bigint, per_ms bigint, burst bigint, now_ms bigint,
  OUT room bigint, OUT wait_ms bigint, OUT ends_at bigint
) LANGUAGE plpgsql IMMUTABLE AS $body$
DECLARE
  last CONSTANT integer := array_length(log, 1);
  expired_until CONSTANT bigint := now_ms - holdfast.start_log_span(per_ms);
BEGIN
  room := CASE WHEN burst <= rate_limit THEN rate_limit END;
  wait_ms := 0;
  IF last IS NULL OR log[last][1] > now_ms + 60000 THEN RETURN; END IF;
  ends_at := log[last][1] + holdfast.start_log_span(per_ms);
  FOR i IN REVERSE last..1 LOOP
    EXIT WHEN room IS NULL OR log[i][1] <= expired_until;
    room := greatest(0, room - log[i][2]);
    CONTINUE WHEN room > 0;
    wait_ms := log[i][1] - expired_until;
    RETURN;
  END LOOP;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.start_log_room TO PUBLIC;

-- The result of `start_log_room` for the queue's own rate limit.
CREATE OR REPLACE FUNCTION holdfast.queue_log_room(
  policy holdfast.queue_policy, now_ms bigint, OUT room bigint, OUT wait_ms bigint
) LANGUAGE plpgsql STABLE AS $body$
DECLARE
  logged record := holdfast.start_log_room(
    holdfast.start_log_of(policy.namespace_id, policy.queue, ''),
    policy.rate_limit, policy.rate_per_ms, policy.rate_burst, now_ms
  );
BEGIN
  room := logged.room;
  wait_ms := logged.wait_ms;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.queue_log_room TO PUBLIC;

-- Returns the log with `starts` more starts, and without the expired ones.
CREATE OR REPLACE FUNCTION holdfast.start_log_with(log bigint[], per_ms bigint, starts bigint, now_ms bigint)
RETURNS bigint[] LANGUAGE plpgsql IMMUTABLE AS $body$
DECLARE
  last CONSTANT integer := array_length(log, 1);
  expired_until CONSTANT bigint := now_ms - holdfast.start_log_span(per_ms);
  slice_ms CONSTANT bigint := (per_ms + 63) / 64;
  first integer := 1;
BEGIN
  IF last IS NULL OR log[last][1] <= expired_until OR log[last][1] > now_ms + 60000 THEN
    RETURN ARRAY[[now_ms, starts]];
  END IF;
  WHILE log[first][1] <= expired_until LOOP first := first + 1; END LOOP;
  IF log[last][1] / slice_ms < now_ms / slice_ms THEN RETURN log[first:last] || ARRAY[[now_ms, starts]]; END IF;
  RETURN log[first:last - 1] || ARRAY[[greatest(now_ms, log[last][1]), starts + log[last][2]]];
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.start_log_with TO PUBLIC;

-- Logs starts under the queue's own rate limit.
CREATE OR REPLACE FUNCTION holdfast.queue_log_starts(policy holdfast.queue_policy, starts bigint, now_ms bigint)
RETURNS void LANGUAGE plpgsql AS $body$
BEGIN
  INSERT INTO holdfast.start_log AS stored VALUES (policy.namespace_id, policy.queue, '', ARRAY[[now_ms, starts]])
  ON CONFLICT (namespace_id, queue, key)
  DO UPDATE SET log = holdfast.start_log_with(stored.log, policy.rate_per_ms, starts, now_ms);
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.queue_log_starts TO PUBLIC;

-- Logs one start for each element of `keys` that has a rate limit. `pass_pick` has just stored that limit in `rate_of`.
CREATE OR REPLACE FUNCTION holdfast.key_log_starts(policy holdfast.queue_policy, keys text[], now_ms bigint)
RETURNS void LANGUAGE plpgsql AS $body$
BEGIN
  INSERT INTO holdfast.start_log AS stored
  SELECT policy.namespace_id, policy.queue, started.key, ARRAY[[now_ms, count(*)]]
  FROM unnest(keys) AS started (key)
  GROUP BY started.key
  HAVING policy.key_rate_limit IS NOT NULL OR (
    SELECT rate_of IS NOT NULL FROM holdfast.key_state
    WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND key = started.key
  )
  ON CONFLICT (namespace_id, queue, key) DO UPDATE SET log = holdfast.start_log_with(
    stored.log,
    (
      SELECT split_part(rate_of, '/', 2)::bigint FROM holdfast.key_state
      WHERE namespace_id = policy.namespace_id AND queue = policy.queue AND key = stored.key
    ),
    excluded.log[1][2], now_ms
  );
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.key_log_starts TO PUBLIC;

-- Takes back one start of the time `claimed_at`, from the entry that holds it. Later starts must keep their times.
CREATE OR REPLACE FUNCTION holdfast.start_log_without(log bigint[], claimed_at bigint) RETURNS bigint[]
LANGUAGE plpgsql IMMUTABLE AS $body$
BEGIN
  FOR i IN 1..array_length(log, 1) LOOP
    CONTINUE WHEN log[i][1] < claimed_at;
    log[i][2] := greatest(0, log[i][2] - 1);
    EXIT;
  END LOOP;
  RETURN log;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.start_log_without TO PUBLIC;

-- Returns one start to the buckets and logs of a queue and of its key `in_key`, which may be NULL.
CREATE OR REPLACE FUNCTION holdfast.start_refund(in_ns integer, in_queue text, in_key text, claimed_at bigint)
RETURNS void LANGUAGE plpgsql SET enable_seqscan = off AS $body$
BEGIN
  -- A key's state also changes only under this lock.
  PERFORM FROM holdfast.queue_policy
  WHERE namespace_id = in_ns AND queue = in_queue AND (rate_limit IS NOT NULL OR (by_key AND in_key IS NOT NULL))
  FOR NO KEY UPDATE;
  IF NOT FOUND THEN RETURN; END IF;
  UPDATE holdfast.queue_policy SET rate_debt = greatest(0, rate_debt - rate_per_ms)
  WHERE namespace_id = in_ns AND queue = in_queue AND rate_limit IS NOT NULL;
  -- The next claim checks a key whose `wake_at` has passed.
  UPDATE holdfast.key_state
  SET
    rate_debt = greatest(0, rate_debt - split_part(rate_of, '/', 2)::bigint),
    wake_at = CASE WHEN wake_at IS NOT NULL THEN claimed_at END
  WHERE namespace_id = in_ns AND queue = in_queue AND key = in_key AND rate_debt IS NOT NULL AND rate_of IS NOT NULL;
  UPDATE holdfast.start_log SET log = holdfast.start_log_without(log, claimed_at)
  WHERE namespace_id = in_ns AND queue = in_queue AND key IN ('', in_key);
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.start_refund TO PUBLIC;
