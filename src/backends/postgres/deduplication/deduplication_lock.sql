-- Locks keys, and then the unclaimed debounced jobs of the keys marked `replaces`. A missing key is inserted with
-- `owner_id`. With `wait_ms`, returns the keys that stayed locked for longer than that.
--! args: wait_ms integer
--! rows: name text, owner_id text, replaces integer
WITH busy AS MATERIALIZED (SELECT holdfast.deduplication_lock($1, $3::text[], $4::text[], $2::integer) AS names),
jobs AS MATERIALIZED (
  SELECT busy.names, holdfast.debounced_lock($1, ARRAY(
    SELECT input.name FROM unnest($3::text[], $5::integer[]) AS input (name, replaces)
    WHERE input.replaces = 1 AND input.name <> ALL (busy.names)
  )) AS locked
  FROM busy
)
SELECT unnest(names) AS name FROM jobs WHERE locked IS NOT NULL
