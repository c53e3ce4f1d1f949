-- What a transaction of a caller's publishes; a row for each event, none where there is no such stream. A function, since its plans are kept: nothing can be
-- prepared on the connection of another library, and to plan this at each call takes twice as long as all the rest.
CREATE FUNCTION holdfast.event_write(in_ns integer, in_stream text, hashes bigint[], types text[], keys text[], payloads text[])
RETURNS SETOF text LANGUAGE plpgsql AS $body$
DECLARE
  own record;
BEGIN
  SELECT stream_id, partitions INTO own FROM holdfast.stream WHERE ns = in_ns AND stream = in_stream;
  IF NOT FOUND THEN RETURN; END IF;
  FOR i IN 1 .. cardinality(hashes) LOOP
    INSERT INTO holdfast.event_waiting (at, part, type, key, payload, payload_bytes) VALUES (
      floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint,
      (SELECT part FROM holdfast.part WHERE stream_id = own.stream_id AND partition = hashes[i] % own.partitions), types[i], keys[i],
      CASE WHEN left(payloads[i], 2) <> E'\\x' THEN payloads[i] END, CASE WHEN left(payloads[i], 2) = E'\\x' THEN decode(substr(payloads[i], 3), 'hex') END
    );
    RETURN NEXT '[' || hashes[i] % own.partitions || ',null]';
  END LOOP;
END
$body$;
-- It has the rights of whoever calls it.
GRANT EXECUTE ON FUNCTION holdfast.event_write TO PUBLIC;
