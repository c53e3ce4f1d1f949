-- Finds the waiters of a named limit that may have vanished or missed their wake-up, and schedules the next call.
-- shared/limit-waiters.ts explains the rules, and waiter-routines.sql the parameters.

-- Returns when the next check is due, and when the next one that also runs the first jobs again.
CREATE OR REPLACE FUNCTION holdfast.limit_check_times(list jsonb, OUT check_at numeric, OUT idle_at numeric)
LANGUAGE plpgsql IMMUTABLE AS $body$
DECLARE
  hold_ms CONSTANT integer := 2000;
  idle_step_ms CONSTANT integer := 1800000;
  idle_ms numeric := 75000;
  active_at numeric := (list -> 'activeAt')::numeric;
  checked_at numeric := (list -> 'checkedAt')::numeric;
BEGIN
  WHILE active_at + idle_ms <= checked_at LOOP
    idle_ms := idle_ms + least(idle_ms, idle_step_ms + div(idle_ms, 100));
  END LOOP;
  idle_at := active_at + idle_ms;
  check_at := least(idle_at, checked_at + greatest(hold_ms, div(checked_at - active_at, 10)));
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_check_times TO PUBLIC;

-- Returns notices for the woken waiters of a group, except for those that this call has `woken`.
CREATE OR REPLACE FUNCTION holdfast.limit_check_woken(
  in_ns integer, in_id text, in_group jsonb, woken text[], max_count integer, now_ms numeric,
  OUT grp jsonb, OUT notices jsonb[]
) LANGUAGE plpgsql AS $body$
DECLARE
  hold_ms CONSTANT integer := 2000;
  stuck_ms numeric := 60000;
  quiet_ms numeric := now_ms - (in_group -> 'movedAt')::numeric;
  misses numeric := (in_group -> 'misses')::numeric;
  is_late boolean := holdfast.limit_late(in_group) > 0;
  is_mixed boolean := (in_group -> 'id')::numeric % 2 = 1;
  is_passed boolean;
  status text;
  entries text[];
  entry text;
BEGIN
  grp := in_group;
  IF is_mixed THEN
    grp := jsonb_set(grp, '{passed}', grp -> 'served');
    -- The exponent is bounded, because the power would overflow.
    stuck_ms := least(stuck_ms, hold_ms * 2 ^ least(misses, 30));
  ELSIF NOT is_late AND quiet_ms < hold_ms / 2 THEN
    RETURN;
  END IF;
  status := CASE WHEN NOT is_late THEN 'held' WHEN quiet_ms < stuck_ms THEN 'late' ELSE 'stuck' END;
  IF status = 'stuck' THEN grp := grp || jsonb_build_object('misses', misses + 1); END IF;
  entries := holdfast.limit_entries(in_ns, in_id, 'w', grp, max_count);
  IF entries = '{}' THEN
    grp := grp || '{"woken": 0}';
  ELSE
    grp := jsonb_set(grp, '{wokenFrom}', holdfast.limit_parse_entry(entries[1]) -> 'rank');
  END IF;
  FOREACH entry IN ARRAY entries LOOP
    CONTINUE WHEN entry = ANY (woken);
    is_passed := quiet_ms < hold_ms AND holdfast.limit_parse_entry(entry) -> 'rank' < in_group -> 'passed';
    notices := notices || jsonb_build_array(CASE WHEN is_passed THEN 'stuck' ELSE status END, entry);
  END LOOP;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_check_woken TO PUBLIC;

-- Returns all notices of a call, and the groups that are not empty. `gone` has the group id of each vanished waiter.
CREATE OR REPLACE FUNCTION holdfast.limit_check(
  in_ns integer, in_id text, in_groups jsonb[], woken text[], gone jsonb[], is_due boolean, is_idle boolean,
  now_ms numeric, OUT groups jsonb[], OUT notices jsonb[]
) LANGUAGE plpgsql AS $body$
DECLARE
  batch CONSTANT integer := 200;
  grp jsonb;
  checked record;
  gone_count integer;
  entry text;
BEGIN
  groups := '{}';
  notices := '{}';
  FOREACH entry IN ARRAY woken LOOP
    notices := notices || jsonb_build_array('woken', entry);
  END LOOP;
  FOREACH grp IN ARRAY in_groups LOOP
    IF is_due AND grp -> 'woken' <> '0' THEN
      checked := holdfast.limit_check_woken(
        in_ns, in_id, grp, woken, ceil(batch::numeric / cardinality(in_groups))::integer, now_ms
      );
      grp := checked.grp;
      notices := notices || checked.notices;
    END IF;
    gone_count := cardinality(array_positions(gone, grp -> 'id'));
    IF grp -> 'waiting' <> '0' AND (gone_count > 0 OR is_due) THEN
      FOREACH entry IN ARRAY holdfast.limit_entries(in_ns, in_id, 'q', grp, least(batch, 1 + 4 * gone_count)) LOOP
        notices := notices
          || jsonb_build_array(CASE WHEN is_idle AND gone_count = 0 THEN 'idle' ELSE 'front' END, entry);
      END LOOP;
    END IF;
    IF grp -> 'waiting' <> '0' OR grp -> 'woken' <> '0' THEN groups := groups || grp; END IF;
  END LOOP;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_check TO PUBLIC;

-- Returns when the next waiter fits, a hold ends or a check is due.
CREATE OR REPLACE FUNCTION holdfast.limit_due_at(
  list jsonb, groups jsonb[], windows jsonb[], defined integer[], open_at numeric, room numeric, capacity numeric
) RETURNS numeric LANGUAGE plpgsql IMMUTABLE AS $body$
DECLARE
  times record := holdfast.limit_check_times(list);
  due_at numeric := CASE WHEN room > 0 THEN times.check_at ELSE times.idle_at END;
  held numeric := holdfast.limit_held(groups);
  front jsonb := groups[holdfast.limit_front(groups, room - held, capacity)];
  grp jsonb;
BEGIN
  FOREACH grp IN ARRAY groups LOOP
    IF grp -> 'waiting' <> '0' AND (front IS NULL OR grp -> 'next' < front -> 'next' OR grp -> 'id' = front -> 'id')
    THEN
      due_at := least(
        due_at, holdfast.limit_free_at(windows, defined, open_at, held + holdfast.limit_need(grp, capacity), 1)
      );
    END IF;
    CONTINUE WHEN grp -> 'woken' = '0';
    due_at := least(due_at, times.check_at);
    FOR i IN 0 .. jsonb_array_length(grp -> 'holds') - 1 LOOP
      due_at := least(due_at, (grp -> 'holds' -> i -> 0)::numeric);
    END LOOP;
  END LOOP;
  RETURN due_at;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_due_at TO PUBLIC;
