-- The records of entities. An entity is a durable `state` that jobs change one at a time. A queue and a `name` identify
-- a kind of entity, and `key` one entity of that kind. `written_by` is the job that last wrote the record. `header` has
-- its version and timers, which the store does not interpret.
--
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).
-- `--! positional` binds the parameters by position, which is faster.

-- fragment: is_entity_in(queue)
entity.namespace_id = :ns AND entity.queue = {queue}

-- fragment: entity_by_key
namespace_id = :ns AND queue = :queue AND name = :name AND key = :key

-- fragment: next_entity_name(queue, after)
-- The queue's first entity name that sorts after `after`.
SELECT entity.name
FROM holdfast_entity AS entity INDEXED BY holdfast_entity_key
WHERE @is_entity_in({queue}) AND entity.name > {after}
ORDER BY entity.name
LIMIT 1

-- name: entity_get
-- Returns one row per requested key, whether or not the record exists. It omits the state if the job `known_writer`
-- wrote it, because the caller has that state cached. `*` matches every job.
--! positional
SELECT key, header, written_by, updated_at, iif(:known_writer IN (written_by, '*'), NULL, state) AS state, :now AS now
FROM (SELECT 1)
LEFT JOIN holdfast_entity INDEXED BY holdfast_entity_key ON @entity_by_key

-- name: entity_set
-- Creates or replaces a record.
--! positional
INSERT INTO holdfast_entity (namespace_id, queue, name, key, written_by, updated_at, header, state)
VALUES (:ns, :queue, :name, :key, :written_by, :now, :header, :state)
ON CONFLICT (namespace_id, queue, name, key) DO UPDATE SET
  written_by = excluded.written_by,
  updated_at = excluded.updated_at,
  header = excluded.header,
  state = excluded.state

-- name: entity_drop
-- Deletes a record.
DELETE FROM holdfast_entity INDEXED BY holdfast_entity_key
WHERE @entity_by_key

-- name: entity_list
-- Lists one page of records in key order. It starts at `prefix`, or after the key `after` if that is later. `after` is
-- NULL for the first page. The caller drops the keys that do not start with the prefix.
SELECT key, header, written_by, updated_at
FROM holdfast_entity AS entity INDEXED BY holdfast_entity_key
WHERE @is_entity_in(:queue) AND name = :name AND key >= max(:prefix, coalesce(:after, '')) AND key IS NOT :after
ORDER BY key
LIMIT :limit

-- name: entity_kinds
-- Counts the records of each kind, up to `limit`. It skips from name to name with one index lookup each.
WITH RECURSIVE kind (queue, name) AS (
  -- The first name of each queue. `true` means that `scan_queues` filters nothing.
  SELECT queue, (@next_entity_name(queues.queue, ''))
  FROM (@scan_queues(holdfast_entity, true)) AS queues
  UNION ALL
  -- The next name, or NULL after the last.
  SELECT queue, (@next_entity_name(kind.queue, kind.name))
  FROM kind
  WHERE name IS NOT NULL
)
SELECT
  queue, name,
  (
    SELECT count(*)
    FROM (
      SELECT 1
      FROM holdfast_entity AS entity INDEXED BY holdfast_entity_key
      WHERE @is_entity_in(kind.queue) AND entity.name = kind.name
      ORDER BY entity.key
      LIMIT :limit
    ) AS capped
  ) AS count
FROM kind
WHERE name IS NOT NULL
