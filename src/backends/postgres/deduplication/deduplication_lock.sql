-- Locks keys, and then the unclaimed debounced jobs of the keys marked `replaces`. A missing key is inserted with
-- `owner_id`. With `wait_ms`, returns the keys that stayed locked for longer than that.
--! args: wait_ms integer
--! rows: name text, owner_id text, replaces integer
WITH busy_keys AS MATERIALIZED (SELECT holdfast.deduplication_lock(:ns, :name, :owner_id, :wait_ms) AS names),
locked_jobs AS MATERIALIZED (
  SELECT
    busy_keys.names,
    holdfast.debounced_lock(
      :ns,
      ARRAY(
        SELECT input.name
        FROM unnest(:name, :replaces) AS input (name, replaces)
        WHERE input.replaces = 1 AND input.name <> ALL (busy_keys.names)
      )
    ) AS locked
  FROM busy_keys
)
SELECT unnest(names) AS name
FROM locked_jobs
WHERE locked IS NOT NULL
