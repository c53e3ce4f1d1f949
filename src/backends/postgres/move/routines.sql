-- Rejects a write to a namespace that `holdfast move` has closed. guards.ts creates the triggers, whose argument is the
-- namespace. The function runs as its owner, so that a producer needs no further privileges.
CREATE OR REPLACE FUNCTION holdfast.reject_closed() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $body$
BEGIN
  -- This table has no `namespace_id`, and the condition of a trigger cannot have a subquery.
  IF TG_TABLE_NAME = 'event_waiting' THEN
    PERFORM FROM holdfast.stream_partition WHERE partition_id = NEW.partition_id AND namespace_id = TG_ARGV[0]::integer;
    IF NOT FOUND THEN RETURN NEW; END IF;
  END IF;
  RAISE EXCEPTION '`holdfast move` has closed this store to writes. Connect to the other store of the move'
    USING ERRCODE = 'HF001';
END
$body$;
REVOKE ALL ON FUNCTION holdfast.reject_closed FROM PUBLIC;
