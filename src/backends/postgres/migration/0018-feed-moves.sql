-- Whether the changes of state that end no job are written to this stream too. Triggers write them, which are there only while that is so: no other
-- statement pays for it. Both functions run as the owner, so that a role needs no further right to enqueue, or to turn the feed on.
ALTER TABLE holdfast.stream ADD COLUMN has_moves boolean;

-- Its arguments are the partitions of the feed.
CREATE FUNCTION holdfast.feed_move() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $body$
DECLARE
  own integer := TG_ARGV[NEW.seq % TG_NARGS];
BEGIN
  -- A sweep puts the jobs that live back into the emptied table.
  IF TG_OP = 'INSERT' AND to_regclass('pg_temp.holdfast_live') IS NOT NULL THEN RETURN NULL; END IF;
  -- One that waits for others is stored as any job and then held, in one transaction: it never was in its first state.
  IF NEW.state = 'waiting' THEN
    DELETE FROM holdfast.event_waiting WHERE part = own AND seq = (
      SELECT seq FROM holdfast.event_waiting WHERE part = own AND key = NEW.id ORDER BY seq DESC LIMIT 1
    );
  END IF;
  INSERT INTO holdfast.event_waiting (at, part, type, key, payload) VALUES (NEW.updated_at, own, NEW.state, NEW.id, json_strip_nulls(json_build_object(
    'id', NEW.id, 'lane', NEW.lane, 'type', NEW.type, 'state', NEW.state, 'attempt', NEW.attempts, 'at', NEW.updated_at
  ))::text);
  RETURN NULL;
END
$body$;

-- It waits for all that write jobs, and holds up who comes meanwhile: so not for long, and the client tries again.
CREATE FUNCTION holdfast.feed_watch() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '500ms' AS $body$
DECLARE
  parts text := (SELECT string_agg(part::text, ', ' ORDER BY partition) FROM holdfast.part WHERE stream_id = NEW.stream_id);
BEGIN
  IF NEW.is_fed AND NEW.has_moves THEN
    EXECUTE format(
      'CREATE TRIGGER feed_new_%1$s AFTER INSERT ON %2$I.job FOR EACH ROW WHEN (NEW.ns = %1$s) EXECUTE FUNCTION %2$I.feed_move(%3$s); '
      'CREATE TRIGGER feed_move_%1$s AFTER UPDATE OF state ON %2$I.job FOR EACH ROW WHEN (NEW.ns = %1$s AND NEW.state <> OLD.state) EXECUTE FUNCTION %2$I.feed_move(%3$s)',
      NEW.ns, TG_TABLE_SCHEMA, parts
    );
  ELSE
    EXECUTE format('DROP TRIGGER IF EXISTS feed_new_%1$s ON %2$I.job; DROP TRIGGER IF EXISTS feed_move_%1$s ON %2$I.job', NEW.ns, TG_TABLE_SCHEMA);
  END IF;
  RETURN NULL;
END
$body$;
REVOKE ALL ON FUNCTION holdfast.feed_move(), holdfast.feed_watch() FROM PUBLIC;

CREATE TRIGGER feed_watch AFTER UPDATE OF is_fed, has_moves ON holdfast.stream FOR EACH ROW
WHEN (((NEW.is_fed AND NEW.has_moves) IS TRUE) <> ((OLD.is_fed AND OLD.has_moves) IS TRUE)) EXECUTE FUNCTION holdfast.feed_watch();
