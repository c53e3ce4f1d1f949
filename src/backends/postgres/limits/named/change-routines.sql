-- Handles `limit.change` inside the server, so that a key is never locked while the server waits for a client.
-- shared/named-limit.ts explains the rules, and a seeded test compares both. The other `limit_` functions run with the
-- settings of `limit_change`, and under its row lock.

-- Locks one key, applies a request, and returns the reply. A session keeps its plans, and may have made them while the
-- tables were empty, so the settings leave only ordered index scans.
CREATE OR REPLACE FUNCTION holdfast.limit_change(in_ns integer, in_id text, request jsonb) RETURNS jsonb
LANGUAGE plpgsql
SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET jit = off
SET plan_cache_mode = force_generic_plan AS $body$
DECLARE
  pruned_per_key CONSTANT integer := 100;
  new_state CONSTANT jsonb := '{
    "at": 0, "offsetMs": 0, "pausedUntil": 0, "abandonedAt": 0, "lastListId": 0, "settledPercent": 100,
    "windows": [], "lists": []
  }';
  row_id tid;
  stored text;
  store_now bigint;
  changed record;
BEGIN
  -- An old snapshot retains every version of the row, and the index sorts them by their place in the table. A backward
  -- scan therefore finds the current version among the first. With `=`, the planner would ignore the direction.
  SELECT ctid, state INTO row_id, stored FROM holdfast.named_limit
  WHERE namespace_id = in_ns AND id BETWEEN in_id AND in_id
  ORDER BY id DESC
  LIMIT 1
  FOR UPDATE;
  IF NOT FOUND THEN
    INSERT INTO holdfast.named_limit AS other (namespace_id, id, expires_at, state) VALUES (in_ns, in_id, 0, '')
    ON CONFLICT (namespace_id, id) DO UPDATE SET state = other.state
    RETURNING ctid, state INTO row_id, stored;
  END IF;
  store_now := floor(extract(epoch FROM clock_timestamp()) * 1000);
  changed := holdfast.limit_apply(in_ns, in_id, coalesce(nullif(stored, '')::jsonb, new_state), request, store_now);
  IF changed.state IS NOT NULL THEN
    -- The record has no strings, so every space is padding.
    UPDATE holdfast.named_limit SET state = replace(changed.state::text, ' ', ''), expires_at = changed.expires_at
    WHERE ctid = row_id;
  END IF;
  IF stored = '' THEN
    DELETE FROM holdfast.named_limit WHERE ctid = ANY (ARRAY(
      SELECT ctid FROM holdfast.named_limit
      WHERE namespace_id = in_ns AND expires_at <= store_now
      ORDER BY expires_at
      LIMIT pruned_per_key
      FOR UPDATE SKIP LOCKED
    ));
  END IF;
  RETURN changed.reply;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_change TO PUBLIC;

-- Applies a request to a record and its entries. `state` is NULL if the record needs no write.
CREATE OR REPLACE FUNCTION holdfast.limit_apply(
  in_ns integer, in_id text, stored jsonb, request jsonb, store_now bigint,
  OUT reply jsonb, OUT state jsonb, OUT expires_at bigint
) LANGUAGE plpgsql AS $body$
DECLARE
  wakes_max CONSTANT integer := 200;
  last_rank CONSTANT jsonb := '[4294967296, 0, 0]';
  -- The parts of the record.
  now_ms numeric := greatest((stored -> 'at')::numeric, store_now + (stored -> 'offsetMs')::numeric);
  paused_until numeric := (stored -> 'pausedUntil')::numeric;
  settled_percent numeric := (stored -> 'settledPercent')::numeric;
  definition record := holdfast.limit_define(stored -> 'windows', request -> 'windows', now_ms);
  windows jsonb[] := definition.windows;
  defined integer[] := definition.defined;
  has_list boolean := stored ? 'list';
  list jsonb := coalesce(
    (stored -> 'list') - 'groups',
    jsonb_build_object('round', 0, 'arrival', 0, 'activeAt', now_ms, 'checkedAt', now_ms, 'dueAt', 0)
  );
  groups jsonb[] := '{}';
  -- The progress of the call.
  changes jsonb := request -> 'changes';
  done jsonb := jsonb_build_object('at', now_ms, 'waitMs', 0);
  results jsonb[] := '{}';
  notices jsonb[] := '{}';
  capacity numeric;
  room numeric; -- NULL after a change that makes it unknown.
  uncounted numeric := 0; -- Consecutive grants share one write to the logs.
  woken text[] := '{}';
  wake_count integer := 0;
  gone jsonb[] := '{}';
  refused_probes integer := 0;
  is_active boolean := false;
  has_lost_first boolean := false;
  is_due boolean;
  due_at numeric;
  -- The current change.
  change jsonb;
  units numeric;
  ticket jsonb;
  listed jsonb;
  rank jsonb;
  free numeric;
  is_granted boolean;
  wait record;
  wake record;
  removal record;
  times record;
  checked record;
  i integer;
BEGIN
  FOREACH i IN ARRAY defined LOOP
    capacity := least(capacity, (windows[i] -> 'limit')::numeric);
  END LOOP;
  IF stored #> '{list,groups}' <> '[]' THEN
    groups := ARRAY(
      SELECT jsonb_set(grp, '{holds}', jsonb_path_query_array(
        grp, 'strict $.holds[*] ? (@[0] > $now)', jsonb_build_object('now', now_ms)
      ))
      FROM jsonb_array_elements(stored #> '{list,groups}') AS grp
    );
  END IF;

  -- Step 1: apply the changes.
  FOR i IN 1 .. jsonb_array_length(changes) LOOP
    change := changes -> (i - 1);
    units := (change -> 'cost')::numeric;
    ticket := change -> 'ticket';
    results[i] := done;
    IF change ->> 'kind' <> 'take' THEN
      windows := holdfast.limit_count(windows, uncounted, now_ms);
      uncounted := 0;
      room := NULL;
    END IF;
    CASE change ->> 'kind'
    WHEN 'take' THEN
      room := coalesce(room, holdfast.limit_room(windows, defined, paused_until > now_ms));
      is_granted := units <= room AND (cardinality(groups) = 0 OR change @> '{"skipsWaiters": true}');
      IF NOT is_granted THEN
        wake := holdfast.limit_wake(in_ns, in_id, groups, room, capacity, wakes_max - wake_count, now_ms);
        groups := wake.groups;
        woken := woken || wake.entries;
        wake_count := wake_count + cardinality(wake.entries);
        IF ticket IS NULL AND change ? 'waiter' THEN
          ticket := holdfast.limit_place(
            in_ns, in_id, list, groups, change -> 'waiter', change @> '{"isUrgent": true}'
          );
          is_active := true;
        END IF;
        ticket := ticket || jsonb_build_object('cost', units, 'epoch', coalesce(change -> 'epoch', '0'));
        IF change ? 'ticket' THEN
          -- A resent take finds the ticket that its first try has renewed.
          FOREACH listed IN ARRAY ARRAY[change -> 'ticket', ticket] LOOP
            removal := holdfast.limit_remove(
              in_ns, in_id, groups, listed, change ->> 'job',
              CASE WHEN units <= room THEN 'fits' ELSE 'full' END, now_ms
            );
            groups := removal.groups;
            woken := array_remove(woken, removal.woken_entry);
            is_granted := is_granted OR (units <= room AND removal.woken_entry IS NOT NULL);
          END LOOP;
        END IF;
        rank := coalesce(ticket -> 'rank', last_rank);
        free := room - holdfast.limit_held(groups);
        is_granted := is_granted
          OR (units <= free AND (rank > groups[holdfast.limit_front(groups, free, capacity)] -> 'next') IS NOT TRUE);
      END IF;
      IF is_granted THEN
        uncounted := uncounted + units;
        room := room - units;
        is_active := true;
        CONTINUE;
      END IF;

      windows := holdfast.limit_count(windows, uncounted, now_ms);
      uncounted := 0;
      wait := holdfast.limit_estimate(
        windows, defined, holdfast.limit_units_before(groups, rank), units, settled_percent, paused_until, now_ms
      );
      results[i] := jsonb_build_object('at', now_ms, 'waitMs', wait.likely_ms);
      refused_probes := refused_probes + (change @> '{"isProbe": true}')::integer;
      CONTINUE WHEN ticket IS NULL OR wait.likely_ms > (change ->> 'maxWaitMs')::numeric;

      -- Entries can remain from an earlier record that has expired.
      IF NOT has_list THEN DELETE FROM holdfast.limit_waiter WHERE namespace_id = in_ns AND id = in_id; END IF;
      has_list := true;
      groups := holdfast.limit_join(in_ns, in_id, groups, ticket, change ->> 'job', now_ms);
      list := list || jsonb_build_object(
        'round', greatest(list -> 'round', rank -> 1), 'arrival', greatest(list -> 'arrival', rank -> 2)
      );
      results[i] := results[i] || jsonb_build_object('latestMs', wait.latest_ms, 'ticket', ticket);
    WHEN 'leave' THEN
      IF change @> '{"isCancelled": true}' THEN
        has_lost_first := has_lost_first OR NOT EXISTS (
          SELECT FROM unnest(groups) AS grp WHERE grp -> 'waiting' <> '0' AND grp -> 'next' < ticket -> 'rank'
        );
      ELSIF change @> '{"isGone": true}' AND holdfast.limit_find_group(groups, ticket -> 'group') IS NOT NULL THEN
        gone := gone || (ticket -> 'group');
      END IF;
      removal := holdfast.limit_remove(in_ns, in_id, groups, ticket, change ->> 'job', 'left', now_ms);
      groups := removal.groups;
      woken := array_remove(woken, removal.woken_entry);
    WHEN 'settle' THEN
      settled_percent := holdfast.limit_settled_percent(settled_percent, units, (change -> 'actual')::numeric);
      units := (change -> 'actual')::numeric - units;
      IF units >= 0 THEN
        windows := holdfast.limit_count(windows, units, now_ms);
      ELSIF NOT request @> '{"resend": true}' THEN
        windows := holdfast.limit_refund(windows, -units, (change -> 'grantedAt')::numeric);
      END IF;
    WHEN 'pause' THEN paused_until := greatest(paused_until, now_ms + (change -> 'forMs')::numeric);
    WHEN 'resume' THEN paused_until := 0;
    END CASE;
  END LOOP;
  windows := holdfast.limit_count(windows, uncounted, now_ms);

  -- Step 2: wake and check the waiters.
  IF has_list THEN
    room := coalesce(room, holdfast.limit_room(windows, defined, paused_until > now_ms));
    wake := holdfast.limit_wake(in_ns, in_id, groups, room, capacity, wakes_max - wake_count, now_ms);
    IF is_active OR wake_count + cardinality(wake.entries) > 0 THEN
      list := list || jsonb_build_object('activeAt', now_ms);
    END IF;
    times := holdfast.limit_check_times(list);
    is_due := has_lost_first OR now_ms >= times.check_at;
    IF is_due THEN list := list || jsonb_build_object('checkedAt', now_ms); END IF;
    checked := holdfast.limit_check(
      in_ns, in_id, wake.groups, woken || wake.entries, gone, is_due,
      is_idle => (has_lost_first OR now_ms >= times.idle_at) AND paused_until <= now_ms, now_ms => now_ms
    );
    groups := checked.groups;
    notices := checked.notices;
  END IF;

  -- Step 3: build the reply and the record.
  reply := jsonb_build_object('results', results, 'notices', notices);
  IF cardinality(groups) > 0 THEN
    due_at := holdfast.limit_due_at(list, groups, windows, defined, greatest(now_ms, paused_until), room, capacity);
    reply := jsonb_set(reply, '{due}', jsonb_build_object(
      'at', due_at, 'inMs', due_at - now_ms, 'movedByMs', due_at - (list -> 'dueAt')::numeric
    ));
    list := list || jsonb_build_object('dueAt', due_at);
  END IF;
  -- Refused probes need no write, because the same takes follow at once.
  IF refused_probes > 0 AND refused_probes = cardinality(results) AND cardinality(notices) = 0 THEN RETURN; END IF;
  state := stored || jsonb_build_object(
    'at', now_ms, 'offsetMs', now_ms - store_now, 'pausedUntil', paused_until, 'settledPercent', settled_percent,
    'windows', windows
  );
  IF has_list THEN state := jsonb_set(state, '{list}', list || jsonb_build_object('groups', groups)); END IF;
  IF due_at IS NULL AND paused_until > now_ms THEN due_at := paused_until; END IF;
  expires_at := holdfast.limit_expiry(windows, due_at - now_ms, store_now);
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_apply TO PUBLIC;

-- Estimates the wait of a take: if the units `ahead` are settled as usual, and if none of them are returned.
CREATE OR REPLACE FUNCTION holdfast.limit_estimate(
  windows jsonb[], defined integer[], ahead numeric, units numeric, settled_percent numeric, paused_until numeric,
  now_ms numeric, OUT likely_ms numeric, OUT latest_ms numeric
) LANGUAGE plpgsql IMMUTABLE AS $body$
DECLARE
  unknown_wait_ms CONSTANT integer := 1000;
  open_at numeric := greatest(now_ms, paused_until);
  step numeric := CASE WHEN ahead % units = 0 THEN units ELSE 1 END;
  free_at numeric := holdfast.limit_free_at(windows, defined, open_at, ahead + units, step);
BEGIN
  latest_ms := coalesce(nullif(free_at - now_ms, 0), unknown_wait_ms);
  IF settled_percent < 100 THEN
    free_at := holdfast.limit_free_at(windows, defined, open_at, ceil(ahead * settled_percent * 0.01) + units, 1);
  END IF;
  likely_ms := least(latest_ms, coalesce(nullif(free_at - now_ms, 0), unknown_wait_ms));
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_estimate TO PUBLIC;

-- Updates the moving average of settled costs. It uses floating point, to round exactly as the other stores do.
CREATE OR REPLACE FUNCTION holdfast.limit_settled_percent(average float8, estimate float8, actual float8)
RETURNS integer LANGUAGE plpgsql IMMUTABLE AS $body$
DECLARE
  percent float8 := greatest(1, least(100, 100 * actual / estimate));
  moved float8 := (3 * average + percent) / 4;
BEGIN
  RETURN CASE WHEN actual = 0 THEN average WHEN percent < average THEN floor(moved) ELSE ceil(moved) END;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_settled_percent TO PUBLIC;

-- `due_in_ms` is NULL unless the record has waiters or a pause. See `BUSY_EXPIRY` in shared/limit-record.ts.
CREATE OR REPLACE FUNCTION holdfast.limit_expiry(windows jsonb[], due_in_ms numeric, store_now bigint) RETURNS bigint
LANGUAGE plpgsql IMMUTABLE AS $body$
DECLARE
  busy_expiry CONSTANT numeric := 1e14;
  span_ms numeric;
BEGIN
  IF due_in_ms IS NOT NULL THEN RETURN busy_expiry + ceil((store_now + due_in_ms) / 1000) * 1000; END IF;
  FOR i IN 1 .. cardinality(windows) LOOP
    span_ms := greatest(span_ms, holdfast.limit_span_ms(windows[i]));
  END LOOP;
  RETURN coalesce(ceil((store_now + span_ms) / 60000) * 60000, 0);
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_expiry TO PUBLIC;
