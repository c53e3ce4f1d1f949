-- Functions and triggers that publish stream events inside another transaction: the application's own events, and those
-- of the job event feed, a stream that reports state changes of jobs.

-- Stores the events of `publishTx`. Each array has one element per event, and an event's hash selects its partition.
-- Returns a row per event, or no row if the stream does not exist.
--
-- The events wait in `event_waiting` without an offset, because assigning one would lock the partition until commit.
-- This is a function so that its plans are cached: statements cannot be prepared on the application's connection.
CREATE OR REPLACE FUNCTION holdfast.event_publish_tx(
  in_ns integer, in_stream text, hashes bigint[], types text[], keys text[], payloads text[], traces text[]
) RETURNS SETOF text LANGUAGE plpgsql AS $body$
DECLARE
  target record;
BEGIN
  SELECT stream_id, partitions INTO target FROM holdfast.stream WHERE namespace_id = in_ns AND stream = in_stream;
  IF NOT FOUND THEN RETURN; END IF;
  FOR i IN 1 .. cardinality(hashes) LOOP
    INSERT INTO holdfast.event_waiting (at, partition_id, type, key, payload, payload_bytes, trace) VALUES (
      floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint,
      (
        SELECT partition_id FROM holdfast.stream_partition
        WHERE stream_id = target.stream_id AND partition = hashes[i] % target.partitions
      ),
      types[i],
      keys[i],
      -- A value that starts with `\x` is hex-encoded bytes. Any other value is JSON.
      CASE WHEN left(payloads[i], 2) <> E'\\x' THEN payloads[i] END,
      CASE WHEN left(payloads[i], 2) = E'\\x' THEN payloads[i]::bytea END,
      traces[i]
    );
    -- The JSON array `[partition, offset]`. The offset is not known yet.
    RETURN NEXT '[' || hashes[i] % target.partitions || ',null]';
  END LOOP;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.event_publish_tx TO PUBLIC;

-- Writes the state change of an unfinished job to the job event feed. The trigger's arguments are the ids of the feed's
-- partitions. The function runs as its owner, so that a producer needs no privileges on the feed.
CREATE OR REPLACE FUNCTION holdfast.feed_move() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $body$
DECLARE
  -- The id of the partition that gets all events of this job.
  target_id integer := TG_ARGV[NEW.seq % TG_NARGS];
BEGIN
  -- In two cases, the transaction that inserts a job also changes its state. No one could see the first state, so
  -- delete its event, which is the job's latest.
  IF TG_OP = 'UPDATE' AND (
    -- A job with parents is inserted like any other, and then made to wait.
    NEW.state = 'waiting'
    -- The first job of a sequence is inserted as `waiting`, and then released. Equal `xmin` means the same transaction.
    OR (OLD.state = 'waiting' AND NEW.sequence IS NOT NULL AND OLD.xmin = NEW.xmin)
  ) THEN
    DELETE FROM holdfast.event_waiting WHERE partition_id = target_id AND seq = (
      SELECT seq FROM holdfast.event_waiting WHERE partition_id = target_id AND key = NEW.id ORDER BY seq DESC LIMIT 1
    );
  END IF;
  INSERT INTO holdfast.event_waiting (at, partition_id, type, key, payload) VALUES (
    NEW.updated_at, target_id, NEW.state, NEW.id,
    -- Stored feed events name the queue `lane`.
    json_strip_nulls(json_build_object(
      'id', NEW.id, 'lane', NEW.queue, 'type', NEW.type, 'state', NEW.state, 'attempt', NEW.attempts,
      'at', NEW.updated_at
    ))::text
  );
  RETURN NULL;
END
$body$;
REVOKE ALL ON FUNCTION holdfast.feed_move FROM PUBLIC;

-- Creates or drops a namespace's `feed_move` triggers, so that jobs pay for them only while the feed reports all
-- changes. Waiting for the lock on `job` blocks other writers, so the timeout is short and the client retries.
CREATE OR REPLACE FUNCTION holdfast.feed_watch() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '500ms' AS $body$
DECLARE
  partition_ids text := (
    SELECT string_agg(partition_id::text, ', ' ORDER BY partition)
    FROM holdfast.stream_partition
    WHERE stream_id = NEW.stream_id
  );
BEGIN
  -- In the templates, argument 1 is the namespace id, 2 the schema, and 3 the list of partition ids.
  IF NEW.is_feed_enabled AND NEW.has_all_changes THEN
    EXECUTE format(
      'CREATE TRIGGER feed_new_%1$s AFTER INSERT ON %2$I.job FOR EACH ROW '
      'WHEN (NEW.namespace_id = %1$s) EXECUTE FUNCTION %2$I.feed_move(%3$s); '
      'CREATE TRIGGER feed_move_%1$s AFTER UPDATE OF state ON %2$I.job FOR EACH ROW '
      'WHEN (NEW.namespace_id = %1$s AND NEW.state <> OLD.state) EXECUTE FUNCTION %2$I.feed_move(%3$s)',
      NEW.namespace_id, TG_TABLE_SCHEMA, partition_ids
    );
  ELSE
    EXECUTE format(
      'DROP TRIGGER IF EXISTS feed_new_%1$s ON %2$I.job; DROP TRIGGER IF EXISTS feed_move_%1$s ON %2$I.job',
      NEW.namespace_id, TG_TABLE_SCHEMA
    );
  END IF;
  RETURN NULL;
END
$body$;
REVOKE ALL ON FUNCTION holdfast.feed_watch FROM PUBLIC;

-- Fires when the feed starts or stops reporting all changes. `IS TRUE` treats NULL as false.
DROP TRIGGER IF EXISTS feed_watch ON holdfast.stream;
CREATE TRIGGER feed_watch AFTER UPDATE OF is_feed_enabled, has_all_changes ON holdfast.stream FOR EACH ROW
WHEN (
  ((NEW.is_feed_enabled AND NEW.has_all_changes) IS TRUE) <> ((OLD.is_feed_enabled AND OLD.has_all_changes) IS TRUE)
)
EXECUTE FUNCTION holdfast.feed_watch();
