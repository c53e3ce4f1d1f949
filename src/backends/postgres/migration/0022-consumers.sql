-- The trace context of the publisher, as JSON. The tables are altered in the order in which `event_place` locks them.
ALTER TABLE holdfast.event_waiting ADD COLUMN trace text;
ALTER TABLE holdfast.event ADD COLUMN trace text;

-- Consumers count crashes in this record. The store does not interpret it.
ALTER TABLE holdfast.stream_group ADD COLUMN crash_record text;

-- `event_write` with trace contexts. The six-argument function stays, because release 0.2.0 calls it.
CREATE FUNCTION holdfast.event_write(in_ns integer, in_stream text, hashes bigint[], types text[], keys text[], payloads text[], traces text[])
RETURNS SETOF text LANGUAGE plpgsql AS $body$
DECLARE
  own record;
BEGIN
  SELECT stream_id, partitions INTO own FROM holdfast.stream WHERE ns = in_ns AND stream = in_stream;
  IF NOT FOUND THEN RETURN; END IF;
  FOR i IN 1 .. cardinality(hashes) LOOP
    INSERT INTO holdfast.event_waiting (at, part, type, key, payload, payload_bytes, trace) VALUES (
      floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint,
      (SELECT part FROM holdfast.part WHERE stream_id = own.stream_id AND partition = hashes[i] % own.partitions), types[i], keys[i],
      CASE WHEN left(payloads[i], 2) <> E'\\x' THEN payloads[i] END, CASE WHEN left(payloads[i], 2) = E'\\x' THEN decode(substr(payloads[i], 3), 'hex') END,
      traces[i]
    );
    RETURN NEXT '[' || hashes[i] % own.partitions || ',null]';
  END LOOP;
END
$body$;
-- The function runs with the privileges of its caller.
GRANT EXECUTE ON FUNCTION holdfast.event_write(integer, text, bigint[], text[], text[], text[], text[]) TO PUBLIC;
