-- Validates and converts the arguments of the public `enqueue` function, with the same limits as the client. These
-- helpers are revoked from PUBLIC, because only the functions in public-routines.sql call them.

-- Raises an error that names the argument. SQLSTATE 22023 is `invalid_parameter_value`.
CREATE OR REPLACE FUNCTION holdfast.enqueue_reject(field text, problem text, code text DEFAULT '22023') RETURNS void
LANGUAGE plpgsql AS $body$
BEGIN
  RAISE EXCEPTION USING MESSAGE = field || ': ' || problem, COLUMN = field, ERRCODE = code;
END
$body$;
REVOKE ALL ON FUNCTION holdfast.enqueue_reject FROM PUBLIC;

-- Whether the value has 1 to `max_chars` characters and no control characters. JavaScript measures text in UTF-16
-- units, so a character outside the basic plane counts twice.
CREATE OR REPLACE FUNCTION holdfast.enqueue_is_text(value text, max_chars integer) RETURNS boolean
LANGUAGE plpgsql IMMUTABLE AS $body$
DECLARE
  control_character CONSTANT text := E'[\\u0001-\\u001f\\u007f-\\u009f]';
  two_unit_character CONSTANT text := E'[\\U00010000-\\U0010ffff]';
BEGIN
  IF value IS NULL OR char_length(value) NOT BETWEEN 1 AND max_chars THEN RETURN false; END IF;
  IF value ~ control_character THEN RETURN false; END IF;
  RETURN char_length(regexp_replace(value, two_unit_character, '..', 'g')) <= max_chars;
END
$body$;
REVOKE ALL ON FUNCTION holdfast.enqueue_is_text FROM PUBLIC;

-- Shortens and quotes a value for an error message.
CREATE OR REPLACE FUNCTION holdfast.enqueue_show(value text) RETURNS text
LANGUAGE plpgsql STABLE AS $body$
BEGIN
  IF char_length(value) > 40 THEN value := left(value, 40) || '...'; END IF;
  RETURN coalesce(to_json(value)::text, 'NULL');
END
$body$;
REVOKE ALL ON FUNCTION holdfast.enqueue_show FROM PUBLIC;

-- Rejects a value that fails `enqueue_is_text`.
CREATE OR REPLACE FUNCTION holdfast.enqueue_check_text(field text, value text, max_chars integer) RETURNS void
LANGUAGE plpgsql AS $body$
BEGIN
  IF holdfast.enqueue_is_text(value, max_chars) THEN RETURN; END IF;
  PERFORM holdfast.enqueue_reject(
    field, format('expected text of 1 to %s printable characters; got %s', max_chars, holdfast.enqueue_show(value))
  );
END
$body$;
REVOKE ALL ON FUNCTION holdfast.enqueue_check_text FROM PUBLIC;

-- Rejects an invalid name, such as that of a queue. The "C" collation limits the letter ranges to ASCII.
CREATE OR REPLACE FUNCTION holdfast.enqueue_check_name(field text, value text) RETURNS void
LANGUAGE plpgsql AS $body$
BEGIN
  IF char_length(value) <= 128 AND value COLLATE "C" ~ '^[A-Za-z0-9_.-]+$' THEN RETURN; END IF;
  PERFORM holdfast.enqueue_reject(
    field, 'expected text of 1 to 128 characters of A-Z a-z 0-9 _ . -; got ' || holdfast.enqueue_show(value)
  );
END
$body$;
REVOKE ALL ON FUNCTION holdfast.enqueue_check_name FROM PUBLIC;

-- Checks the size, depth and number of elements of a value, and returns it as it is stored.
CREATE OR REPLACE FUNCTION holdfast.enqueue_json(field text, value jsonb, max_bytes integer) RETURNS json
LANGUAGE plpgsql AS $body$
DECLARE
  limit_exceeded CONSTANT text := '54000'; -- The SQLSTATE `program_limit_exceeded`.
  container_at_level_64 CONSTANT jsonpath := 'strict $.**{64} ? (@.type() == "object" || @.type() == "array")';
  max_elements CONSTANT integer := 1048576;
  encoded text := value::text;
BEGIN
  IF octet_length(encoded) > max_bytes THEN
    PERFORM holdfast.enqueue_reject(field, format(
      '%s bytes exceed the limit of %s bytes; store the data in a table and pass its id',
      octet_length(encoded), max_bytes
    ), limit_exceeded);
  END IF;
  IF value @? container_at_level_64 THEN
    PERFORM holdfast.enqueue_reject(field, 'it is nested deeper than 64 levels; pass a flatter value', limit_exceeded);
  END IF;
  -- Every element takes at least one byte. As in the client, an object or array counts in addition to its entry.
  IF octet_length(encoded) > max_elements THEN
    IF (
      SELECT sum(1 + (type_name IN ('"object"', '"array"'))::integer)
      -- `jsonb_path_query` would take quadratic time.
      FROM jsonb_array_elements(jsonb_path_query_array(value, 'strict $.**{1 to last}.type()')) AS type_name
    ) > max_elements THEN
      PERFORM holdfast.enqueue_reject(field, format(
        'it has more than %s elements; store the data in a table and pass its id', max_elements
      ), limit_exceeded);
    END IF;
  END IF;
  RETURN encoded::json;
END
$body$;
REVOKE ALL ON FUNCTION holdfast.enqueue_json FROM PUBLIC;

-- Converts an interval to milliseconds. The client's limit is 100 years of 365 days.
CREATE OR REPLACE FUNCTION holdfast.enqueue_duration_ms(field text, value interval) RETURNS bigint
LANGUAGE plpgsql AS $body$
DECLARE
  max_ms CONSTANT bigint := 36500 * 86400000::bigint;
  ms numeric := extract(epoch FROM value)::numeric * 1000;
BEGIN
  IF ms NOT BETWEEN 0 AND max_ms THEN
    PERFORM holdfast.enqueue_reject(field, format('expected an interval from 0 to 36500 days; got %s', value));
  END IF;
  RETURN round(ms);
END
$body$;
REVOKE ALL ON FUNCTION holdfast.enqueue_duration_ms FROM PUBLIC;

-- Converts a time to epoch milliseconds. The upper limit is that of a JavaScript Date.
CREATE OR REPLACE FUNCTION holdfast.enqueue_instant_ms(field text, value timestamptz) RETURNS bigint
LANGUAGE plpgsql AS $body$
BEGIN
  IF NOT isfinite(value) OR value > '275760-09-13 00:00:00+00' THEN
    PERFORM holdfast.enqueue_reject(field, format('expected a finite time before the year 275760; got %s', value));
  END IF;
  RETURN round(extract(epoch FROM value)::numeric * 1000);
END
$body$;
REVOKE ALL ON FUNCTION holdfast.enqueue_instant_ms FROM PUBLIC;
