-- The logs of granted units, which enforce a named limit. `windows` is an array of `WindowLog`, and each bucket of a
-- log is `[at, units]` (see shared/limit-record.ts). `defined` lists the positions of the windows that a call must fit.

-- How long a granted unit counts.
CREATE OR REPLACE FUNCTION holdfast.limit_span_ms(win jsonb) RETURNS numeric
LANGUAGE sql IMMUTABLE AS $body$
  SELECT (win -> 'perMs')::numeric + least(3000, ceil((win -> 'perMs')::numeric / 20))
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_span_ms TO PUBLIC;

CREATE OR REPLACE FUNCTION holdfast.limit_bucket_ms(win jsonb) RETURNS numeric
LANGUAGE sql IMMUTABLE AS $body$
  SELECT ceil((win -> 'perMs')::numeric / 64)
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_bucket_ms TO PUBLIC;

-- Puts the caller's windows first, and drops the expired grants. The windows of other definitions keep counting. A
-- caller without windows gets those of the latest call.
CREATE OR REPLACE FUNCTION holdfast.limit_define(
  stored jsonb, requested jsonb, now_ms numeric, OUT windows jsonb[], OUT defined integer[]
) LANGUAGE plpgsql IMMUTABLE AS $body$
DECLARE
  win jsonb;
  source jsonb;
BEGIN
  windows := '{}';
  defined := '{}';
  FOR i IN 0 .. jsonb_array_length(requested) - 1 LOOP
    win := requested -> i;
    source := jsonb_path_query_first(stored, 'strict $[*] ? (@.perMs == $perMs)', win);
    IF source IS NULL THEN
      SELECT value INTO source FROM jsonb_array_elements(stored) ORDER BY value -> 'perMs' DESC LIMIT 1;
    END IF;
    windows := windows || (win || jsonb_build_object('definedAt', now_ms, 'log', coalesce(source -> 'log', '[]')));
    defined := defined || i + 1;
  END LOOP;
  FOR i IN 0 .. jsonb_array_length(stored) - 1 LOOP
    win := stored -> i;
    IF requested <> '[]' THEN
      CONTINUE WHEN jsonb_path_exists(requested, 'strict $[*] ? (@.perMs == $perMs)', win);
      CONTINUE WHEN (win -> 'definedAt')::numeric + holdfast.limit_span_ms(win) <= now_ms;
    ELSIF win -> 'definedAt' = stored -> 0 -> 'definedAt' THEN
      defined := defined || i + 1;
    END IF;
    windows := windows || win;
  END LOOP;
  FOR i IN 1 .. cardinality(windows) LOOP
    CONTINUE WHEN (windows[i] #> '{log,0,0}')::numeric + holdfast.limit_span_ms(windows[i]) > now_ms;
    windows[i] := jsonb_set(windows[i], '{log}', jsonb_path_query_array(
      windows[i], 'strict $.log[*] ? (@[0] > $since)',
      jsonb_build_object('since', now_ms - holdfast.limit_span_ms(windows[i]))
    ));
  END LOOP;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_define TO PUBLIC;

-- The units that are free now. Without windows, that is more than any cost.
CREATE OR REPLACE FUNCTION holdfast.limit_room(windows jsonb[], defined integer[], is_paused boolean) RETURNS numeric
LANGUAGE plpgsql IMMUTABLE AS $body$
DECLARE
  room numeric := 1e18;
  used numeric;
  log jsonb;
  i integer;
BEGIN
  IF is_paused THEN RETURN 0; END IF;
  FOREACH i IN ARRAY defined LOOP
    log := windows[i] -> 'log';
    used := 0;
    FOR bucket IN 0 .. jsonb_array_length(log) - 1 LOOP
      used := used + (log -> bucket -> 1)::numeric;
    END LOOP;
    room := least(room, (windows[i] -> 'limit')::numeric - used);
  END LOOP;
  RETURN room;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_room TO PUBLIC;

CREATE OR REPLACE FUNCTION holdfast.limit_count(windows jsonb[], units numeric, now_ms numeric) RETURNS jsonb[]
LANGUAGE plpgsql IMMUTABLE AS $body$
DECLARE
  newest jsonb;
  bucket_ms numeric;
BEGIN
  IF units = 0 THEN RETURN windows; END IF;
  FOR i IN 1 .. cardinality(windows) LOOP
    newest := windows[i] #> '{log,-1}';
    bucket_ms := holdfast.limit_bucket_ms(windows[i]);
    IF div((newest -> 0)::numeric, bucket_ms) = div(now_ms, bucket_ms) THEN
      windows[i] := jsonb_set(windows[i], '{log,-1}', jsonb_build_array(now_ms, (newest -> 1)::numeric + units));
    ELSE
      windows[i] := jsonb_insert(windows[i], '{log,-1}', jsonb_build_array(now_ms, units), insert_after => true);
    END IF;
  END LOOP;
  RETURN windows;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_count TO PUBLIC;

CREATE OR REPLACE FUNCTION holdfast.limit_refund(windows jsonb[], units numeric, granted_at numeric) RETURNS jsonb[]
LANGUAGE plpgsql IMMUTABLE AS $body$
DECLARE
  log jsonb;
  bucket integer;
  bucket_ms numeric;
BEGIN
  FOR i IN 1 .. cardinality(windows) LOOP
    log := windows[i] -> 'log';
    bucket_ms := holdfast.limit_bucket_ms(windows[i]);
    bucket := jsonb_array_length(log);
    WHILE bucket > 0 AND (log -> (bucket - 1) -> 0)::numeric >= granted_at LOOP
      bucket := bucket - 1;
    END LOOP;
    IF div((log -> bucket -> 0)::numeric, bucket_ms) = div(granted_at, bucket_ms) THEN
      windows[i] := jsonb_set(
        windows[i], ARRAY['log', bucket::text, '1'], to_jsonb(greatest(0, (log -> bucket -> 1)::numeric - units))
      );
    END IF;
  END LOOP;
  RETURN windows;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_refund TO PUBLIC;

-- Returns when `units` will have been free, if each is taken at once from `open_at` on, in multiples of `step`.
CREATE OR REPLACE FUNCTION holdfast.limit_free_at(
  windows jsonb[], defined integer[], open_at numeric, units numeric, step numeric
) RETURNS numeric LANGUAGE plpgsql IMMUTABLE AS $body$
DECLARE
  free_at numeric := open_at;
  quota numeric;
  span_ms numeric;
  per_round numeric;
  rounds numeric;
  spare numeric;
  log jsonb;
  bucket integer;
  i integer;
BEGIN
  FOREACH i IN ARRAY defined LOOP
    quota := (windows[i] -> 'limit')::numeric;
    span_ms := holdfast.limit_span_ms(windows[i]);
    per_round := quota - quota % least(step, quota);
    rounds := div(units - 1, per_round);
    -- Finds the newest bucket that has to expire.
    spare := quota - (units - rounds * per_round);
    log := windows[i] -> 'log';
    bucket := jsonb_array_length(log);
    WHILE bucket > 0 AND spare >= 0 LOOP
      bucket := bucket - 1;
      spare := spare - (log -> bucket -> 1)::numeric;
    END LOOP;
    free_at := greatest(
      free_at,
      greatest(open_at, CASE WHEN spare < 0 THEN (log -> bucket -> 0)::numeric + span_ms END)
        + rounds * (span_ms + holdfast.limit_bucket_ms(windows[i]))
    );
  END LOOP;
  RETURN free_at;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_free_at TO PUBLIC;
