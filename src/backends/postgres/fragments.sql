-- Fragments that the statements of several features use. sql/sql-texts.ts describes the syntax.
--
-- Terms:
-- - A ready job is queued and in the index that claims read.
-- - A parked job is queued, but waits outside that index for a limit, a handler or its turn in a topic.
-- - A topic is a queue whose jobs run in order within each partition. Only its jobs have a `partition_queue`.
-- - A fair queue serves its concurrency keys in turn, so it parks each new job under its key.
-- - A label groups the parked jobs that wait for the same handler (see `deferred-types.ts`). It is stored in
--   `concurrency_key`, and the real key moves to `own_key`. A label is byte 0x01 followed by the job's type. Real keys
--   have no control characters, so only labels sort below 0x02.

-- fragment: lookup(column, value)
-- Means `column = value`, but forces one index lookup per value. After a vacuum leaves many nearly empty pages, the
-- planner estimates an index at one page, and would scan all of it for a hash or merge join. `= ANY` allows neither.
{column} = ANY (ARRAY[{value}])

-- fragment: in_namespace(table)
-- Checks the namespace of a row that is found by another column. `+ 0` rules out indexes that start with the namespace.
{table}.namespace_id + 0 = :ns

-- fragment: lookup_namespace(table, row)
-- Means `table.namespace_id = :ns`, as a `lookup` in an index that begins with the namespace. `row` is a row of the
-- caller's batch, and `i` is its row number. Adding `0 * i` makes the value depend on that row, so that the planner
-- cannot scan the whole namespace before the join.
{table}.namespace_id = ANY (ARRAY[:ns + 0 * {row}.i::integer])

-- fragment: no_index_only_scan(table)
-- Always true. Reading a column from the table rules out an index-only scan, which might read the whole index.
{table}.state <> ''

-- fragment: has_no_row(table, required_column, condition)
-- Means NOT EXISTS, but cannot be turned into a join that scans the whole table. `required_column` is any column that
-- is never NULL in a matching row.
(SELECT {table}.{required_column} FROM holdfast.{table} AS {table} WHERE {condition} LIMIT 1) IS NULL

-- fragment: job_by_id(row)
-- Matches the `job` whose id is `row.id`. Only the index on the id can serve this condition: all other indexes that
-- start with the namespace are partial. `lookup_namespace` explains the first half.
job.namespace_id = ANY (ARRAY[:ns + 0 * {row}.i::integer]) AND job.id = {row}.id

-- fragment: is_job_id_free(row)
NOT EXISTS (SELECT 1 FROM holdfast.job AS job WHERE @no_index_only_scan(job) AND @job_by_id({row}))

-- fragment: job_by_seq(row)
-- Forces one index lookup per row, like `lookup` and `in_namespace`.
job.seq = ANY (ARRAY[{row}.seq]) AND job.namespace_id + 0 = :ns

-- fragment: archive_by_id(row)
@in_namespace(archive) AND @lookup(archive.id, {row}.id)

-- fragment: select_input_jobs
-- The unfinished jobs whose ids are in the input rows.
SELECT job.* FROM :input_rows JOIN holdfast.job AS job ON @job_by_id(input)

-- fragment: is_unlocked(job)
-- Whether no other session has locked the job. A row that was never locked has no `xmax`. Any other row is tested by
-- locking it.
({job}.xmax = '0' OR holdfast.job_try_lock({job}.seq, {job}.xmin))

-- fragment: claim_order
job.priority DESC, job.run_at, job.seq

-- fragment: is_never_claimed
-- Each claim increases the epoch.
job.lease_epoch = 0

-- fragment: is_topic_job
job.partition_queue IS NOT NULL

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

-- fragment: precise_clock
-- Reads the store's time once, in milliseconds (`now`) and in microseconds (`now_us`).
WITH clock AS MATERIALIZED (
  SELECT us / 1000 AS now, us AS now_us
  FROM (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000000)::bigint AS us) AS tick
)

-- fragment: fence
-- Makes a policy change wait for this statement, and the reverse: it takes a table lock that conflicts with
-- `queue_fence`. No queue has an empty name, so no row is locked and `NOT EXISTS (SELECT FROM fence)` is always true.
fence AS MATERIALIZED (
  SELECT 1
  FROM holdfast.queue_policy AS policy
  WHERE policy.namespace_id = :ns AND policy.queue = ''
  FOR KEY SHARE
)

-- fragment: value_as_text(column)
-- Encodes a payload, output or progress value for the client. Such a value is stored either as JSON in `column` or as
-- bytes in `column_bytes`. It travels as one text: the JSON, or `\x` followed by the bytes in hex.
CASE WHEN {column}_bytes IS NULL THEN {column}::text ELSE E'\\x' || encode({column}_bytes, 'hex') END

-- fragment: value_if_json(text)
-- Decodes a value for its JSON column (see `value_as_text`).
CASE WHEN left({text}, 2) <> E'\\x' THEN {text}::json END

-- fragment: value_if_bytes(text)
-- Decodes a value for its bytes column. `substr` would count every character, which is slower than the cast itself.
CASE WHEN left({text}, 2) = E'\\x' THEN {text}::bytea END

-- fragment: payload_size
-- The stored size of the payload of `job`, which is known without reading the payload.
coalesce(pg_column_size(job.payload), octet_length(job.payload_bytes))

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

-- fragment: is_delayed_in(queue)
-- Matches the delayed jobs and pending retries of a queue.
job.namespace_id = :ns AND job.queue = {queue} AND job.state IN ('scheduled', 'retry_wait')
