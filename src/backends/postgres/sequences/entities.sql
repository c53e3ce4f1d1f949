-- The records of entities. An entity is a durable `state` that jobs change one at a time. A queue and a `name` identify
-- a kind of entity, and `key` one entity of that kind. `written_by` is the job that last wrote the record. `header` has
-- its version and timers, which the store does not interpret.
--
-- `:input_rows` is the caller's batch as the table `input`: the columns of the `rows` header, and the row number `i`.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- fragment: is_entity_in(queue)
entity.namespace_id = :ns AND entity.queue = {queue}

-- fragment: entity_by_key(row)
@lookup_namespace(entity, {row}) AND entity.queue = {row}.queue AND entity.name = {row}.name AND entity.key = {row}.key

-- fragment: next_entity_name(queue, after)
-- The queue's first entity name that sorts after `after`.
SELECT entity.name
FROM holdfast.entity AS entity
WHERE @is_entity_in({queue}) AND entity.name > {after}
ORDER BY entity.name
LIMIT 1

-- name: entity_get
-- Returns one row per requested key, whether or not the record exists. It omits the state if the job `known_writer`
-- wrote it, because the caller has that state cached. `*` matches every job.
--! rows: queue text, name text, key text, known_writer text
SELECT
  entity.key, header, written_by, updated_at,
  CASE WHEN input.known_writer IN (written_by, '*') THEN NULL ELSE @value_as_text(state) END AS state, @now_ms AS now
FROM :input_rows
LEFT JOIN LATERAL (SELECT * FROM holdfast.entity AS entity WHERE @entity_by_key(input) LIMIT 1) AS entity ON true
ORDER BY input.i

-- name: entity_set
-- Creates or replaces records. Only one job of an entity runs at a time, so concurrent calls cannot deadlock.
--! rows: queue text, name text, key text, written_by text, header text, state value
INSERT INTO holdfast.entity (namespace_id, queue, name, key, written_by, updated_at, header, state, state_bytes)
SELECT
  :ns, queue, name, key, written_by, @now_ms AS updated_at, header,
  -- A value that starts with `\x` is hex-encoded bytes. Any other value is JSON.
  CASE WHEN left(state, 2) <> E'\\x' THEN state END AS state,
  @value_if_bytes(state) AS state_bytes
FROM :input_rows
ON CONFLICT (namespace_id, queue, name, key) DO UPDATE SET
  written_by = excluded.written_by,
  updated_at = excluded.updated_at,
  header = excluded.header,
  state = excluded.state,
  state_bytes = excluded.state_bytes

-- name: entity_drop
-- Deletes records.
--! rows: queue text, name text, key text
DELETE FROM holdfast.entity AS entity
USING :input_rows
WHERE @entity_by_key(input)

-- name: entity_list
-- Lists one page of records in key order. It starts at `prefix`, or after the key `after` if that is later. `after` is
-- NULL for the first page. The caller drops the keys that do not start with the prefix.
--! args: queue text, name text, prefix text, after text, limit bigint
SELECT key, header, written_by, updated_at
FROM holdfast.entity AS entity
WHERE @is_entity_in(:queue)
  AND name = :name
  AND key >= greatest(:prefix COLLATE "C", :after)
  AND key IS DISTINCT FROM :after
ORDER BY key
LIMIT :limit

-- name: entity_kinds
-- Counts the records of each kind, up to `limit`. It skips from name to name with one index lookup each.
--! args: limit bigint
WITH RECURSIVE kind (queue, name) AS (
  -- The first name of each queue. `true` means that `scan_queues` filters nothing.
  SELECT queue, (@next_entity_name(queues.queue, ''))
  FROM (@scan_queues(holdfast.entity, true)) AS queues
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
      FROM holdfast.entity AS entity
      WHERE @is_entity_in(kind.queue) AND entity.name = kind.name
      ORDER BY entity.key
      LIMIT :limit
    ) AS capped
  ) AS count
FROM kind
WHERE name IS NOT NULL
