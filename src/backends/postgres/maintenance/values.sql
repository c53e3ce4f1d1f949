-- Scans and replaces stored values, for key rotation. sql/maintenance/values.ts runs these statements.
--
-- `value_scan_*` reads the rows after a key. It returns their keys, their binary values, and the texts that can embed
-- such values. In a table without a namespace column, the rows of other namespaces have NULL values instead of being
-- filtered out, so that a page reads at most `limit` rows.
--
-- `value_swap_*` replaces the columns of one row that still equal `old_bytes` or `old_text`. One of the two is NULL.
--
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- fragment: is_of_own_job
(SELECT job.namespace_id FROM holdfast.job AS job WHERE job.seq = scanned.job_seq) = :ns

-- fragment: is_of_own_emitter
(SELECT emitter.namespace_id FROM holdfast.job_emitter AS emitter WHERE emitter.job_seq = scanned.job_seq) = :ns

-- fragment: is_of_own_stream
(SELECT part.namespace_id FROM holdfast.stream_partition AS part WHERE part.partition_id = scanned.partition_id) = :ns

-- name: value_scan_job
-- Reads a page of `job`.
--! args: id text, limit bigint
SELECT
  id,
  payload_bytes AS payload,
  progress_bytes AS progress,
  last_failure::text AS last_failure,
  short_log::text AS short_log
FROM holdfast.job
WHERE namespace_id = :ns AND id > :id
ORDER BY id
LIMIT :limit

-- name: value_swap_job
-- Replaces a value in `job`.
--! args: id text, old_bytes bytea, new_bytes bytea, old_text text, new_text text
UPDATE holdfast.job
SET
  payload_bytes = CASE WHEN payload_bytes = :old_bytes THEN :new_bytes ELSE payload_bytes END,
  progress_bytes = CASE WHEN progress_bytes = :old_bytes THEN :new_bytes ELSE progress_bytes END,
  last_failure = CASE WHEN last_failure::text = :old_text THEN :new_text::json ELSE last_failure END,
  short_log = CASE WHEN short_log::text = :old_text THEN :new_text::jsonb ELSE short_log END
WHERE namespace_id = :ns AND id = :id
  AND (:old_bytes IN (payload_bytes, progress_bytes) OR :old_text IN (last_failure::text, short_log::text))

-- name: value_scan_attempt
-- Reads a page of `attempt`.
--! args: job_seq bigint, lease_epoch bigint, limit bigint
SELECT job_seq, lease_epoch, CASE WHEN @is_of_own_job THEN failure::text END AS failure
FROM holdfast.attempt AS scanned
WHERE (job_seq, lease_epoch) > (:job_seq, :lease_epoch)
ORDER BY job_seq, lease_epoch
LIMIT :limit

-- name: value_swap_attempt
-- Replaces a value in `attempt`.
--! args: job_seq bigint, lease_epoch bigint, old_text text, new_text text
UPDATE holdfast.attempt AS scanned
SET failure = :new_text::json
WHERE job_seq = :job_seq AND lease_epoch = :lease_epoch AND @is_of_own_job
  AND failure::text = :old_text

-- name: value_scan_log
-- Reads a page of `job_log`.
--! args: job_seq bigint, lease_epoch bigint, number bigint, limit bigint
SELECT job_seq, lease_epoch, number, CASE WHEN @is_of_own_job THEN line END AS line
FROM holdfast.job_log AS scanned
WHERE (job_seq, lease_epoch, number) > (:job_seq, :lease_epoch, :number)
ORDER BY job_seq, lease_epoch, number
LIMIT :limit

-- name: value_swap_log
-- Replaces a value in `job_log`.
--! args: job_seq bigint, lease_epoch bigint, number bigint, old_text text, new_text text
UPDATE holdfast.job_log AS scanned
SET line = :new_text
WHERE job_seq = :job_seq AND lease_epoch = :lease_epoch AND number = :number AND @is_of_own_job
  AND line = :old_text

-- name: value_scan_step
-- Reads a page of `job_step`.
--! args: job_seq bigint, number bigint, limit bigint
SELECT
  job_seq, number,
  CASE WHEN @is_of_own_job THEN head END AS head,
  CASE WHEN @is_of_own_job THEN @value_if_bytes(value) END AS value
FROM holdfast.job_step AS scanned
WHERE (job_seq, number) > (:job_seq, :number)
ORDER BY job_seq, number
LIMIT :limit

-- name: value_swap_step
-- Replaces a value in `job_step`.
--! args: job_seq bigint, number bigint, old_bytes bytea, new_bytes bytea, old_text text, new_text text
UPDATE holdfast.job_step AS scanned
SET
  head = CASE WHEN head = :old_text THEN :new_text ELSE head END,
  value = CASE WHEN @value_if_bytes(value) = :old_bytes THEN E'\\x' || encode(:new_bytes, 'hex') ELSE value END
WHERE job_seq = :job_seq AND number = :number AND @is_of_own_job
  AND (@value_if_bytes(value) = :old_bytes OR head = :old_text)

-- name: value_scan_signal
-- Reads a page of `job_signal`.
--! args: job_seq bigint, number bigint, limit bigint
SELECT job_seq, number, CASE WHEN @is_of_own_job THEN @value_if_bytes(value) END AS value
FROM holdfast.job_signal AS scanned
WHERE (job_seq, number) > (:job_seq, :number)
ORDER BY job_seq, number
LIMIT :limit

-- name: value_swap_signal
-- Replaces a value in `job_signal`.
--! args: job_seq bigint, number bigint, old_bytes bytea, new_bytes bytea
UPDATE holdfast.job_signal AS scanned
SET value = E'\\x' || encode(:new_bytes, 'hex')
WHERE job_seq = :job_seq AND number = :number AND @is_of_own_job
  AND @value_if_bytes(value) = :old_bytes

-- name: value_scan_archive
-- Reads a page of `archive`.
--! args: queue text, seq bigint, limit bigint
SELECT
  queue, seq, id,
  payload_bytes AS payload,
  progress_bytes AS progress,
  output_bytes AS output,
  last_failure::text AS last_failure,
  history::text AS history,
  log::text AS log,
  steps::text AS steps
FROM holdfast.archive
WHERE namespace_id = :ns AND (queue, seq) > (:queue, :seq)
ORDER BY queue, seq
LIMIT :limit

-- name: value_swap_archive
-- Replaces a value in `archive`.
--! args: id text, seq bigint, old_bytes bytea, new_bytes bytea, old_text text, new_text text
UPDATE holdfast.archive
SET
  payload_bytes = CASE WHEN payload_bytes = :old_bytes THEN :new_bytes ELSE payload_bytes END,
  progress_bytes = CASE WHEN progress_bytes = :old_bytes THEN :new_bytes ELSE progress_bytes END,
  output_bytes = CASE WHEN output_bytes = :old_bytes THEN :new_bytes ELSE output_bytes END,
  last_failure = CASE WHEN last_failure::text = :old_text THEN :new_text::json ELSE last_failure END,
  history = CASE WHEN history::text = :old_text THEN :new_text::json ELSE history END,
  log = CASE WHEN log::text = :old_text THEN :new_text::json ELSE log END,
  steps = CASE WHEN steps::text = :old_text THEN :new_text::json ELSE steps END
WHERE @in_namespace(archive) AND id = :id AND seq = :seq
  AND (
    :old_bytes IN (payload_bytes, progress_bytes, output_bytes)
    OR :old_text IN (last_failure::text, history::text, log::text, steps::text)
  )

-- name: value_scan_chunk
-- Reads a page of `job_chunk`.
--! args: job_seq bigint, last_number bigint, limit bigint
SELECT job_seq, 0 AS job_created_at, last_number, CASE WHEN NOT is_text AND @is_of_own_emitter THEN data END AS data
FROM holdfast.job_chunk AS scanned
WHERE (job_seq, last_number) > (:job_seq, :last_number)
ORDER BY job_seq, last_number
LIMIT :limit

-- name: value_swap_chunk
-- Replaces a value in `job_chunk`.
--! args: job_seq bigint, last_number bigint, old_bytes bytea, new_bytes bytea
UPDATE holdfast.job_chunk AS scanned
SET data = :new_bytes
WHERE job_seq = :job_seq AND last_number = :last_number AND NOT is_text AND @is_of_own_emitter
  AND data = :old_bytes

-- name: value_scan_entity
-- Reads a page of `entity`.
--! args: queue text, name text, key text, limit bigint
SELECT queue, name, key, state_bytes AS state
FROM holdfast.entity
WHERE namespace_id = :ns AND (queue, name, key) > (:queue, :name, :key)
ORDER BY queue, name, key
LIMIT :limit

-- name: value_swap_entity
-- Replaces a value in `entity`.
--! args: queue text, name text, key text, old_bytes bytea, new_bytes bytea
UPDATE holdfast.entity
SET state_bytes = :new_bytes
WHERE namespace_id = :ns AND queue = :queue AND name = :name AND key = :key
  AND state_bytes = :old_bytes

-- name: value_scan_waiting_event
-- Reads a page of `event_waiting`.
--! args: partition_id bigint, seq bigint, limit bigint
SELECT partition_id, seq, CASE WHEN @is_of_own_stream THEN payload_bytes END AS payload
FROM holdfast.event_waiting AS scanned
WHERE (partition_id, seq) > (:partition_id, :seq)
ORDER BY partition_id, seq
LIMIT :limit

-- name: value_swap_waiting_event
-- Replaces a value in `event_waiting`.
--! args: partition_id bigint, seq bigint, old_bytes bytea, new_bytes bytea
UPDATE holdfast.event_waiting AS scanned
SET payload_bytes = :new_bytes
WHERE partition_id = :partition_id AND seq = :seq AND @is_of_own_stream
  AND payload_bytes = :old_bytes

-- name: value_scan_event
-- Reads a page of `event`.
--! args: partition_id bigint, event_offset bigint, limit bigint
SELECT partition_id, event_offset, CASE WHEN @is_of_own_stream THEN payload_bytes END AS payload
FROM holdfast.event AS scanned
WHERE (partition_id, event_offset) > (:partition_id, :event_offset)
ORDER BY partition_id, event_offset
LIMIT :limit

-- name: value_swap_event
-- Replaces a value in `event`.
--! args: partition_id bigint, event_offset bigint, old_bytes bytea, new_bytes bytea
UPDATE holdfast.event AS scanned
SET payload_bytes = :new_bytes
WHERE partition_id = :partition_id AND event_offset = :event_offset AND @is_of_own_stream
  AND payload_bytes = :old_bytes
