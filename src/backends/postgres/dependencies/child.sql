-- Children, which are jobs that wait for other jobs, and their dependencies.

-- name: child_block
-- Blocks newly inserted jobs until their parents finish. Overwrites any stale `child` row that 0.1.0 left for the id.
-- `ask_at` is the time at which the child first polls its parents, and `linked` marks a job with dependencies.
--! rows: id text, queue text, in_ms bigint, waits json
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
blocked AS (
  INSERT INTO holdfast.child (ns, id, lane, ask_at, asked, waits)
  SELECT :ns, id, lane, clock.now + in_ms, 0, waits::json
  FROM clock, unnest(:rows) AS input (id, lane, in_ms, waits)
  ON CONFLICT (id, ns) DO UPDATE SET
    ask_at = excluded.ask_at,
    asked = 0,
    waits = excluded.waits
)
-- A fair queue has parked the job. It must be released into the ready index, where a claim finds it without a hint.
UPDATE holdfast.job AS job
SET
  state = 'waiting',
  linked = true,
  parked = job.line IS NOT NULL,
  -- Character 1 is the label under which a fair queue parks jobs that have no key.
  concurrency_key = nullif(job.concurrency_key, E'\x01')
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
-- An epoch of 0 means that the job was never claimed.
WHERE job.lease_epoch = 0
  --@include by_id
RETURNING input.i, 0 AS now

-- name: child_find
-- Locks the children in input order and returns the parents they wait for. A statement that has waited for a lock
-- reads only the locked rows again, so `child` is locked too. Otherwise it would undo another parent's notification.
--! rows: id text
SELECT
  job.id, job.state, job.token, child.waits::text,
  floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
JOIN holdfast.job AS job ON true
  --@include by_id
JOIN holdfast.child AS child ON true
  --@include child_by_id
FOR UPDATE OF job, child

-- name: child_set
-- Replaces a child's `waits`, the JSON that describes the parents it waits for.
--! rows: id text, waits json
UPDATE holdfast.child AS child
SET waits = input.waits::json
FROM unnest(:rows) AS input (id, waits)
WHERE true
  --@include child_by_id
RETURNING 1

-- name: child_release
-- Releases waiting children. `linked` is cleared so that the job can finish on the fast path, unless it is also a
-- parent or has a deduplication key.
--! rows: id text, delay_ms bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
deleted_children AS (
  DELETE FROM holdfast.child AS child
  USING unnest(:id) WITH ORDINALITY AS input (id, i)
  WHERE true
    --@include child_by_id
)
UPDATE holdfast.job AS job
SET
  state = CASE WHEN coalesce(clock.now + input.delay_ms, job.run_at) > clock.now THEN 'scheduled' ELSE 'queued' END,
  run_at = coalesce(clock.now + input.delay_ms, job.run_at),
  updated_at = clock.now,
  linked = CASE
    WHEN job.deduplication IS NOT NULL THEN true
    ELSE (
      SELECT true
      FROM holdfast.parent AS parent
      WHERE true
        --@include parent_by_id
    )
  END
FROM clock, unnest(:rows) WITH ORDINALITY AS input (id, delay_ms, i)
WHERE job.state || '' = 'waiting'
  --@include by_id
RETURNING input.i, clock.now

-- name: child_poll
-- Locks the children that are due to poll their parents. `is_waiting` is 0 for a stale row, which 0.1.0 left behind if
-- it finished the job. `ask_at` is the time of the next poll, and `asked` counts the polls so far.
--! args: limit bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
input AS MATERIALIZED (
  SELECT child.id, child.waits, child.asked, 1 AS i
  FROM holdfast.child AS child
  WHERE child.ns = :ns
    AND child.ask_at <= (SELECT now FROM clock)
  ORDER BY child.ask_at
  LIMIT :limit
  FOR UPDATE SKIP LOCKED
)
SELECT
  id, waits::text, asked,
  EXISTS (
    SELECT FROM holdfast.job AS job
    WHERE job.state || '' = 'waiting'
      --@include by_id
  )::integer AS is_waiting
FROM input

-- name: child_defer
-- Postpones a child's next poll of its parents (`ask_at`), and increments the poll count (`asked`).
--! rows: id text, in_ms bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
UPDATE holdfast.child AS child
SET ask_at = clock.now + input.in_ms, asked = child.asked + 1
FROM clock, unnest(:rows) AS input (id, in_ms)
WHERE true
  --@include child_by_id
RETURNING 1

-- name: child_drop
-- Deletes a job's `child` row, which lists the parents that it waits for.
--! rows: id text
DELETE FROM holdfast.child AS child
USING unnest(:id) WITH ORDINALITY AS input (id, i)
WHERE true
  --@include child_by_id
RETURNING 1

-- name: dependency_add
-- Adds a dependency (`link`) between a parent and a child. `told` is the version of the parent's outcome that the child
-- has been notified of, or 0 for none.
--! rows: parent text, child text, told integer
INSERT INTO holdfast.link (ns, parent, child, told)
SELECT :ns, input.*
FROM unnest(:rows) AS input
ON CONFLICT DO NOTHING
RETURNING 1

-- name: dependency_count
-- Counts the children of a parent, and how many of them are triggers. Each `link` row is one dependency. The id of a
-- trigger starts with `~`, which sorts after all job ids.
--! rows: id text
SELECT counts.*
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
CROSS JOIN LATERAL (
  SELECT count(*)::integer AS children, (count(*) FILTER (WHERE link.child >= '~'))::integer AS triggers
  FROM holdfast.link AS link
  WHERE true
    --@include dependencies_of
) AS counts
ORDER BY input.i

-- name: dependency_due
-- Returns a row if a notification is pending (`telling`), a child is due to poll its parents (`ask_at`), or a pinned
-- parent is due for a retention check (`look_at`).
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
SELECT 1 AS due
FROM clock
WHERE EXISTS (SELECT FROM holdfast.parent WHERE ns = :ns AND telling)
  OR EXISTS (
    SELECT FROM holdfast.child
    WHERE ns = :ns AND ask_at <= clock.now
  )
  OR EXISTS (
    SELECT FROM holdfast.parent
    WHERE ns = :ns AND look_at <= clock.now
  )

-- name: dependency_list
-- Lists one page of a parent's dependencies (`link` rows), ordered by child id.
--! rows: id text, after text, limit bigint
SELECT page.*
FROM unnest(:rows) AS input (id, after, "limit")
CROSS JOIN LATERAL (
  SELECT link.parent, link.child
  FROM holdfast.link AS link
  WHERE link.child > input.after
    --@include dependencies_of
  ORDER BY link.child
  LIMIT input."limit"
) AS page

-- name: dependency_notified
-- Records that a child has been notified, by copying the version of the parent's outcome (`news`) to the dependency
-- (`link.told`).
--! rows: parent text, child text
UPDATE holdfast.link AS link
SET told = parent.news
FROM unnest(:rows) AS input (id, child)
JOIN holdfast.parent AS parent ON true
  --@include parent_by_id
WHERE link.child = input.child
  --@include dependencies_of
RETURNING 1

-- name: dependency_pending
-- Lists the children that have not been notified of a parent's latest outcome. `news` is the version of that outcome,
-- and `told` is the last version that the child was notified of.
--! rows: id text, news integer, limit bigint
SELECT page.*
FROM unnest(:rows) AS input (id, news, "limit")
CROSS JOIN LATERAL (
  SELECT link.parent, link.child
  FROM holdfast.link AS link
  WHERE link.told < input.news
    --@include dependencies_of
  ORDER BY link.child
  LIMIT input."limit"
) AS page

-- name: dependency_pending_trigger
-- Returns a row for a parent with a hook or caller trigger that has not been confirmed (`told` is 0). Such a trigger
-- needs the parent's record. The id of a trigger starts with `~`, which sorts after all job ids.
--! rows: id text
SELECT pending.*
FROM unnest(:id) WITH ORDINALITY AS input (id, i)
CROSS JOIN LATERAL (
  SELECT link.parent
  FROM holdfast.link AS link
  WHERE link.child >= '~'
    AND link.told = 0
    AND (link.child LIKE '~hook/%' OR link.child LIKE '~caller/%')
    --@include dependencies_of
  LIMIT 1
) AS pending

-- fragment: child_by_id
-- Forces one index lookup per child id (see record_by_id).
AND child.ns + 0 = :ns AND child.id = ANY (ARRAY[input.id])

-- fragment: dependencies_of
-- Matches a parent's dependency rows by index (see record_by_id).
AND link.ns + 0 = :ns AND link.parent = ANY (ARRAY[input.id])
