-- Orders and wakes the waiters of a named limit. shared/limit-waiters.ts explains the rules.
--
-- `list` is a `WaitingList` without its groups, `grp` is a `WaiterGroup`, and `groups` has all of them. `capacity` is
-- the most units that can be free at once. Ranks are JSON arrays of equal length, which compare element by element.

-- The units that are still held for the woken waiters of these groups.
CREATE OR REPLACE FUNCTION holdfast.limit_held(groups jsonb[]) RETURNS numeric
LANGUAGE plpgsql IMMUTABLE AS $body$
DECLARE
  held numeric := 0;
  units numeric;
  grp jsonb;
BEGIN
  FOREACH grp IN ARRAY groups LOOP
    CONTINUE WHEN grp -> 'woken' = '0';
    units := 0;
    FOR i IN 0 .. jsonb_array_length(grp -> 'holds') - 1 LOOP
      units := units + (grp -> 'holds' -> i -> 1)::numeric;
    END LOOP;
    held := held + least(units, (grp -> 'woken')::numeric);
  END LOOP;
  RETURN held;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_held TO PUBLIC;

-- The units of the woken waiters whose hold has ended.
CREATE OR REPLACE FUNCTION holdfast.limit_late(grp jsonb) RETURNS numeric
LANGUAGE sql IMMUTABLE AS $body$
  SELECT (grp -> 'woken')::numeric - holdfast.limit_held(ARRAY[grp])
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_late TO PUBLIC;

-- The free units that the next waiter of a group needs to be woken.
CREATE OR REPLACE FUNCTION holdfast.limit_need(grp jsonb, capacity numeric) RETURNS numeric
LANGUAGE sql IMMUTABLE AS $body$
  SELECT holdfast.limit_late(grp) + least((grp -> 'nextCost')::numeric, capacity)
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_need TO PUBLIC;

-- Returns the position of a group, or NULL.
CREATE OR REPLACE FUNCTION holdfast.limit_find_group(groups jsonb[], group_id jsonb) RETURNS integer
LANGUAGE plpgsql IMMUTABLE AS $body$
BEGIN
  FOR i IN 1 .. cardinality(groups) LOOP
    IF groups[i] -> 'id' = group_id THEN RETURN i; END IF;
  END LOOP;
  RETURN NULL;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_find_group TO PUBLIC;

-- Returns the position of the group whose waiter is next, or NULL. It skips a group that its own late waiters block.
CREATE OR REPLACE FUNCTION holdfast.limit_front(groups jsonb[], free numeric, capacity numeric) RETURNS integer
LANGUAGE plpgsql IMMUTABLE AS $body$
DECLARE
  front integer;
BEGIN
  FOR i IN 1 .. cardinality(groups) LOOP
    CONTINUE WHEN groups[i] -> 'waiting' = '0' OR groups[i] -> 'next' >= groups[front] -> 'next';
    CONTINUE WHEN holdfast.limit_late(groups[i]) > 0 AND holdfast.limit_need(groups[i], capacity) > free;
    front := i;
  END LOOP;
  RETURN front;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_front TO PUBLIC;

-- Estimates the units that are served before a rank. It assumes that the ranks of a group are evenly spread.
CREATE OR REPLACE FUNCTION holdfast.limit_units_before(groups jsonb[], rank jsonb) RETURNS numeric
LANGUAGE plpgsql IMMUTABLE AS $body$
DECLARE
  units numeric := holdfast.limit_held(groups);
  grp jsonb;
  part integer;
  own_round integer;
  first_value numeric;
BEGIN
  FOREACH grp IN ARRAY groups LOOP
    CONTINUE WHEN rank <= grp -> 'next';
    IF rank > grp -> 'last' THEN
      units := units + (grp -> 'waiting')::numeric;
    ELSE
      part := CASE
        WHEN grp #> '{next,0}' <> grp #> '{last,0}' THEN 0 WHEN grp #> '{next,1}' <> grp #> '{last,1}' THEN 1 ELSE 2
      END;
      -- A group with an odd id is mixed.
      own_round := ((grp -> 'id')::numeric % 2 = 1 AND part < 2)::integer;
      first_value := (grp -> 'next' -> part)::numeric;
      units := units + ceil(
        (grp -> 'waiting')::numeric * ((rank -> part)::numeric - first_value + own_round)
          / ((grp -> 'last' -> part)::numeric - first_value + 1)
      );
    END IF;
  END LOOP;
  RETURN units;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_units_before TO PUBLIC;

-- Returns the group, rank and flow for a take that has no ticket yet.
CREATE OR REPLACE FUNCTION holdfast.limit_place(
  in_ns integer, in_id text, list jsonb, groups jsonb[], waiter jsonb, is_urgent boolean
) RETURNS jsonb LANGUAGE plpgsql AS $body$
DECLARE
  groups_max CONSTANT integer := 16;
  round_max CONSTANT numeric := 9999999999999;
  group_id jsonb := '1'; -- The mixed group of a crowded record.
  grp jsonb;
  peer_round numeric;
  moving_round numeric;
  shared_round numeric;
  round numeric;
BEGIN
  FOREACH grp IN ARRAY groups LOOP
    CONTINUE WHEN grp -> 'waiting' = '0' OR waiter -> 'order' NOT BETWEEN grp #> '{next,0}' AND grp #> '{last,0}';
    peer_round := least(peer_round, (grp #> '{next,1}')::numeric);
    IF holdfast.limit_late(grp) = 0 THEN moving_round := least(moving_round, (grp #> '{next,1}')::numeric); END IF;
    shared_round := greatest(shared_round, (grp -> 'sharedRound')::numeric);
  END LOOP;
  round := least((list -> 'round')::numeric, coalesce(moving_round, peer_round));
  IF NOT is_urgent AND waiter -> 'flow' = '0' THEN
    round := greatest(round, shared_round);
  ELSIF NOT is_urgent AND peer_round IS NOT NULL THEN
    round := coalesce((
      SELECT round_max - split_part(entry, ' ', 3)::numeric FROM holdfast.limit_waiter
      WHERE namespace_id = in_ns AND id = in_id
        AND entry >= holdfast.limit_round_entry(waiter ->> 'flow', round_max)
        AND entry < holdfast.limit_round_entry(waiter ->> 'flow', round)
      ORDER BY entry
      LIMIT 1
    ), round);
  END IF;
  FOR i IN 0 .. 1 LOOP
    CONTINUE WHEN cardinality(groups) >= groups_max * (i + 1)
      AND holdfast.limit_find_group(groups, waiter -> 'groups' -> i) IS NULL;
    group_id := waiter -> 'groups' -> i;
    EXIT;
  END LOOP;
  RETURN jsonb_build_object(
    'group', group_id,
    'rank', jsonb_build_array(waiter -> 'order', round + 1, (list -> 'arrival')::numeric + 1),
    'flow', CASE WHEN is_urgent THEN '0' ELSE waiter -> 'flow' END
  );
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_place TO PUBLIC;

-- Adds a waiter, and returns the groups.
CREATE OR REPLACE FUNCTION holdfast.limit_join(
  in_ns integer, in_id text, groups jsonb[], ticket jsonb, job text, now_ms numeric
) RETURNS jsonb[] LANGUAGE plpgsql AS $body$
DECLARE
  i integer := coalesce(holdfast.limit_find_group(groups, ticket -> 'group'), cardinality(groups) + 1);
  rank jsonb := ticket -> 'rank';
  grp jsonb := coalesce(
    groups[i],
    jsonb_build_object('id', ticket -> 'group', 'wokenFrom', rank, 'movedAt', now_ms) || '{
      "waiting": 0, "sharedRound": 0, "woken": 0, "holds": [], "holdMs": 2000,
      "misses": 0, "served": [0, 0, 0], "passed": [0, 0, 0]
    }'
  );
  entries text[] := ARRAY[holdfast.limit_entry('q', ticket, job)];
BEGIN
  IF grp -> 'waiting' = '0' OR rank <= grp -> 'next' THEN
    grp := grp || jsonb_build_object('next', rank, 'nextCost', ticket -> 'cost');
  END IF;
  IF grp -> 'waiting' = '0' OR rank > grp -> 'last' THEN grp := jsonb_set(grp, '{last}', rank); END IF;
  IF ticket -> 'flow' = '0' THEN
    grp := jsonb_set(grp, '{sharedRound}', greatest(grp -> 'sharedRound', rank -> 1));
  ELSE
    entries := entries || holdfast.limit_round_entry(ticket ->> 'flow', (rank -> 1)::numeric);
  END IF;
  INSERT INTO holdfast.limit_waiter (namespace_id, id, entry) SELECT in_ns, in_id, unnest(entries)
  ON CONFLICT DO NOTHING;
  groups[i] := grp || jsonb_build_object('waiting', (grp -> 'waiting')::numeric + (ticket -> 'cost')::numeric);
  RETURN groups;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_join TO PUBLIC;

-- Removes an entry of section `q`, if it exists, and returns its group.
CREATE OR REPLACE FUNCTION holdfast.limit_dequeue(in_ns integer, in_id text, grp jsonb, ticket jsonb, in_entry text)
RETURNS jsonb LANGUAGE plpgsql AS $body$
BEGIN
  DELETE FROM holdfast.limit_waiter WHERE namespace_id = in_ns AND id = in_id AND entry = in_entry;
  IF NOT FOUND THEN RETURN grp; END IF;
  IF ticket -> 'flow' <> '0' THEN
    DELETE FROM holdfast.limit_waiter
    WHERE namespace_id = in_ns AND id = in_id
      AND entry = holdfast.limit_round_entry(ticket ->> 'flow', (ticket #> '{rank,1}')::numeric);
  END IF;
  RETURN grp || jsonb_build_object(
    'waiting', greatest(0, (grp -> 'waiting')::numeric - (ticket -> 'cost')::numeric),
    'nextCost', CASE WHEN ticket -> 'rank' = grp -> 'next' THEN '0' ELSE grp -> 'nextCost' END
  );
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_dequeue TO PUBLIC;

-- Removes a waiter. `reason` is `fits`, `full` or `left`. `woken_entry` is NULL unless the waiter had been woken.
CREATE OR REPLACE FUNCTION holdfast.limit_remove(
  in_ns integer, in_id text, in_groups jsonb[], ticket jsonb, job text, reason text, now_ms numeric,
  OUT groups jsonb[], OUT woken_entry text
) LANGUAGE plpgsql AS $body$
DECLARE
  hold_ms CONSTANT integer := 2000;
  stuck_ms CONSTANT integer := 60000;
  i integer := holdfast.limit_find_group(in_groups, ticket -> 'group');
  grp jsonb;
BEGIN
  groups := in_groups;
  IF i IS NULL THEN RETURN; END IF;
  grp := holdfast.limit_dequeue(in_ns, in_id, groups[i], ticket, holdfast.limit_entry('q', ticket, job));
  DELETE FROM holdfast.limit_waiter
  WHERE namespace_id = in_ns AND id = in_id AND entry = holdfast.limit_entry('w', ticket, job)
  RETURNING entry INTO woken_entry;
  IF FOUND THEN
    IF reason = 'fits' THEN
      grp := grp || jsonb_build_object('holdMs', hold_ms, 'served', ticket -> 'rank');
    ELSIF reason = 'full' AND holdfast.limit_late(grp) > 0 THEN
      grp := grp || jsonb_build_object(
        'holdMs', least(stuck_ms, greatest((grp -> 'holdMs')::numeric, 2 * (now_ms - (grp -> 'movedAt')::numeric)))
      );
    END IF;
    IF reason <> 'left' THEN grp := grp || jsonb_build_object('movedAt', now_ms, 'misses', 0); END IF;
    grp := grp || jsonb_build_object('woken', greatest(0, (grp -> 'woken')::numeric - (ticket -> 'cost')::numeric));
  END IF;
  groups[i] := grp;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_remove TO PUBLIC;

-- Returns a group whose next waiter is `entry`, or which has none if that is NULL.
CREATE OR REPLACE FUNCTION holdfast.limit_set_next(grp jsonb, entry text) RETURNS jsonb
LANGUAGE plpgsql STABLE AS $body$
DECLARE
  ticket jsonb := holdfast.limit_parse_entry(entry);
BEGIN
  IF entry IS NULL THEN RETURN grp || '{"waiting": 0}'; END IF;
  RETURN grp || jsonb_build_object('next', ticket -> 'rank', 'nextCost', ticket -> 'cost');
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_set_next TO PUBLIC;

-- Counts a waiter as woken and holds its units. Returns its group.
CREATE OR REPLACE FUNCTION holdfast.limit_hold(grp jsonb, ticket jsonb, now_ms numeric) RETURNS jsonb
LANGUAGE plpgsql STABLE AS $body$
DECLARE
  units numeric := (ticket -> 'cost')::numeric;
  held_until numeric := ceil((now_ms + (grp -> 'holdMs')::numeric) / 1000) * 1000;
BEGIN
  IF grp -> 'woken' = '0' THEN
    grp := grp || jsonb_build_object('holds', '[]'::jsonb, 'movedAt', now_ms, 'wokenFrom', ticket -> 'rank');
  END IF;
  grp := grp || jsonb_build_object(
    'woken', (grp -> 'woken')::numeric + units, 'wokenFrom', least(grp -> 'wokenFrom', ticket -> 'rank')
  );
  IF grp -> 'misses' <> '0' THEN RETURN grp; END IF;
  IF (grp #> '{holds,-1,0}')::numeric = held_until THEN
    RETURN jsonb_set(grp, '{holds,-1,1}', to_jsonb((grp #> '{holds,-1,1}')::numeric + units));
  END IF;
  RETURN jsonb_insert(grp, '{holds,-1}', jsonb_build_array(held_until, units), insert_after => true);
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_hold TO PUBLIC;

-- Wakes the first waiters that fit, and returns their new entries.
CREATE OR REPLACE FUNCTION holdfast.limit_wake(
  in_ns integer, in_id text, in_groups jsonb[], room numeric, capacity numeric, max_count integer, now_ms numeric,
  OUT groups jsonb[], OUT entries text[]
) LANGUAGE plpgsql AS $body$
DECLARE
  free numeric;
  front integer;
  next_entry text;
  ticket jsonb;
BEGIN
  groups := in_groups;
  entries := '{}';
  LOOP
    FOR i IN 1 .. cardinality(groups) LOOP
      CONTINUE WHEN groups[i] -> 'nextCost' <> '0' OR groups[i] -> 'waiting' = '0';
      groups[i] := holdfast.limit_set_next(groups[i], (holdfast.limit_entries(in_ns, in_id, 'q', groups[i], 1))[1]);
    END LOOP;
    free := room - holdfast.limit_held(groups);
    front := holdfast.limit_front(groups, free, capacity);
    EXIT WHEN front IS NULL;
    EXIT WHEN holdfast.limit_need(groups[front], capacity) > free OR cardinality(entries) = max_count;
    next_entry := (holdfast.limit_entries(in_ns, in_id, 'q', groups[front], 1))[1];
    groups[front] := holdfast.limit_set_next(groups[front], next_entry);
    CONTINUE WHEN next_entry IS NULL;
    ticket := holdfast.limit_parse_entry(next_entry);
    groups[front] := holdfast.limit_dequeue(in_ns, in_id, groups[front], ticket, next_entry);
    groups[front] := holdfast.limit_hold(groups[front], ticket, now_ms);
    entries := entries || ('w' || substr(next_entry, 2));
  END LOOP;
  IF entries = '{}' THEN RETURN; END IF;
  INSERT INTO holdfast.limit_waiter (namespace_id, id, entry) SELECT in_ns, in_id, unnest(entries)
  ON CONFLICT DO NOTHING;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_wake TO PUBLIC;
