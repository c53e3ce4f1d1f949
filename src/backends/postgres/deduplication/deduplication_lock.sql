-- Locks keys, and then the unclaimed debounced jobs of the keys marked `replaces`. A missing key is inserted with
-- `owner_id`. With `wait_ms`, returns the keys that stayed locked for longer than that.
--! args: wait_ms integer
--! rows: name text, owner_id text, replaces integer
WITH busy AS MATERIALIZED (SELECT holdfast.deduplication_lock(:ns, :name, :owner_id, :wait_ms) AS names),
jobs AS MATERIALIZED (
  SELECT busy.names, holdfast.debounced_lock(:ns, ARRAY(
    SELECT input.name FROM unnest(:name, :replaces) AS input (name, replaces)
    WHERE input.replaces = 1 AND input.name <> ALL (busy.names)
  )) AS locked
  FROM busy
)
SELECT unnest(names) AS name FROM jobs WHERE locked IS NOT NULL
