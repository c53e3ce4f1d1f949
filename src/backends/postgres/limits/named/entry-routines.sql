-- The entries of a named limit's waiting list, in the format of shared/limit-entries.ts. Section `q` has the waiters,
-- `w` the woken ones, and `f` the rounds of each flow.

CREATE OR REPLACE FUNCTION holdfast.limit_entry_prefix(section text, group_id text, rank jsonb) RETURNS text
LANGUAGE sql IMMUTABLE AS $body$
  SELECT section || ' ' || group_id || ' ' || lpad(rank ->> 0, 10, '0') || ' ' || lpad(rank ->> 1, 13, '0') || ' '
    || lpad(rank ->> 2, 13, '0')
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_entry_prefix TO PUBLIC;

CREATE OR REPLACE FUNCTION holdfast.limit_entry(section text, ticket jsonb, job text) RETURNS text
LANGUAGE plpgsql STABLE AS $body$
BEGIN
  RETURN concat_ws(
    ' ', holdfast.limit_entry_prefix(section, ticket ->> 'group', ticket -> 'rank'),
    ticket ->> 'cost', ticket ->> 'flow', ticket ->> 'epoch', coalesce(job, '')
  );
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_entry TO PUBLIC;

-- The last round of a flow sorts first.
CREATE OR REPLACE FUNCTION holdfast.limit_round_entry(flow text, round numeric) RETURNS text
LANGUAGE sql IMMUTABLE AS $body$
  SELECT 'f ' || flow || ' ' || lpad((9999999999999 - round)::text, 13, '0')
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_round_entry TO PUBLIC;

-- Returns the rank, cost and flow of an entry.
CREATE OR REPLACE FUNCTION holdfast.limit_parse_entry(entry text) RETURNS jsonb
LANGUAGE plpgsql STABLE AS $body$
DECLARE
  words numeric[] := (string_to_array(entry, ' '))[3:7]::numeric[];
BEGIN
  RETURN jsonb_build_object('rank', words[1:3], 'cost', words[4], 'flow', words[5]);
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_parse_entry TO PUBLIC;

-- Reads the first entries of a group. Starting at its bound skips the deleted rows that an old snapshot retains.
CREATE OR REPLACE FUNCTION holdfast.limit_entries(in_ns integer, in_id text, section text, grp jsonb, max_count integer)
RETURNS text[] LANGUAGE plpgsql AS $body$
DECLARE
  bound jsonb := grp -> CASE section WHEN 'q' THEN 'next' ELSE 'wokenFrom' END;
  from_entry text := holdfast.limit_entry_prefix(section, grp ->> 'id', bound);
  to_entry text := section || ' ' || (grp ->> 'id') || '!';
BEGIN
  RETURN ARRAY(
    SELECT entry FROM holdfast.limit_waiter
    WHERE namespace_id = in_ns AND id = in_id AND entry >= from_entry AND entry < to_entry
    ORDER BY entry
    LIMIT max_count
  );
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.limit_entries TO PUBLIC;
