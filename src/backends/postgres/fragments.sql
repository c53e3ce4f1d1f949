-- Fragments that the statements of several features use. sql/sql-texts.ts describes the syntax.
--
-- A parked job is queued, but waits outside the index of ready jobs for a limit, a handler or its topic partition. A
-- job that waits for a handler has a label. A label replaces the job's `concurrency_key`, which moves to `own_key`. It
-- starts with byte 0x01 and the job's type. Real keys have no control characters, so only labels sort below 0x02 (see
-- `deferred-types.ts`).

-- fragment: job_by_id
-- Forces one index lookup per job id, regardless of table statistics. After a vacuum leaves many nearly empty pages,
-- the planner estimates an index at one page and would scan all of it. Three things prevent that:
-- - The namespace expression depends on the input row, so it cannot be evaluated before the join.
-- - `= ANY (ARRAY[…])` provides no sort order that would favour a full scan.
-- - No other non-partial index starts with the namespace.
job.namespace_id = ANY (ARRAY[:ns + 0 * input.i::integer]) AND job.id = input.id

-- fragment: job_by_seq
-- Forces one primary key lookup per job (see job_by_id). `+ 0` rules out indexes that start with the namespace.
job.seq = ANY (ARRAY[input.seq]) AND job.namespace_id + 0 = :ns

-- fragment: archive_by_id
-- Forces one index lookup per archive id (see job_by_id). `+ 0` rules out indexes that start with the namespace.
archive.namespace_id + 0 = :ns AND archive.id = ANY (ARRAY[input.id])

-- fragment: jobs_by_id
-- The unfinished jobs whose ids are in `:id`, with one index lookup each.
(
  SELECT job.*
  FROM unnest(:id) WITH ORDINALITY AS input (id, i)
  JOIN holdfast.job AS job ON @job_by_id
) AS job

-- fragment: key_without_label
-- The value of `concurrency_key` once the job is unparked: a label gives way to the job's own key.
CASE WHEN concurrency_key < E'\x02' THEN own_key ELSE concurrency_key END

-- fragment: real_concurrency_key
-- The concurrency key that the job was enqueued with. Unlike `key_without_label`, this covers topic jobs, which have
-- NULL in `concurrency_key` and their key in `own_key`.
CASE WHEN concurrency_key >= E'\x02' THEN concurrency_key ELSE own_key END

-- fragment: unindexed(column)
-- A text column that the planner cannot match to an index. With an index on `state`, for example, it could scan all
-- jobs in a state for each input row, instead of looking the job up by id.
{column} || ''

-- fragment: now_ms
-- The store's time. It advances while a statement runs, so most statements read it once, in a CTE named `clock`.
floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint

-- fragment: value_as_text(column)
-- Encodes a payload, output or progress value for the client. Such a value is stored either as JSON in `column` or as
-- bytes in `column_bytes`. It travels as one text: the JSON, or `\x` followed by the bytes in hex.
CASE WHEN {column}_bytes IS NULL THEN {column}::text ELSE E'\\x' || encode({column}_bytes, 'hex') END

-- fragment: value_if_json(text)
-- Decodes a value for its JSON column (see `value_as_text`).
CASE WHEN left({text}, 2) <> E'\\x' THEN {text}::json END

-- fragment: value_if_bytes(text)
-- Decodes a value for its bytes column.
CASE WHEN left({text}, 2) = E'\\x' THEN decode(substr({text}, 3), 'hex') END

-- fragment: payload_size
-- The stored size of the payload of `job`, which is known without reading the payload.
coalesce(pg_column_size(job.payload), pg_column_size(job.payload_bytes))

-- fragment: scan_queues(table, condition)
-- Lists the queues that have a row that meets `condition`, in order. SELECT DISTINCT would read every row. This query
-- skips from queue to queue with one lookup each, so it needs an index on those rows that starts with the namespace and
-- the queue.
WITH RECURSIVE visited (name) AS (
  SELECT (SELECT queue FROM {table} WHERE namespace_id = :ns AND {condition} ORDER BY queue LIMIT 1)
  UNION ALL
  SELECT (
    SELECT queue
    FROM {table}
    WHERE namespace_id = :ns AND {condition} AND queue > visited.name
    ORDER BY queue
    LIMIT 1
  )
  FROM visited
  WHERE visited.name IS NOT NULL
)
SELECT name AS queue
FROM visited
WHERE name IS NOT NULL

-- fragment: is_ready_in(queue)
-- Matches the jobs of a queue that a claim can take. They form one range of the ready index, in claim order.
job.namespace_id = :ns AND job.queue = {queue} AND job.state = 'queued' AND NOT job.parked

-- fragment: is_parked_in(queue)
-- Matches the jobs of a queue that wait for a limit, a handler or their topic partition, by the parked index.
job.namespace_id = :ns AND job.queue = {queue} AND job.state = 'queued' AND job.parked
