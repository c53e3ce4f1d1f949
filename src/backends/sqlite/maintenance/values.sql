-- Scans and replaces stored values, for key rotation. sql/maintenance/values.ts runs these statements.
--
-- `value_scan_*` reads the rows after a key. It returns their keys, their binary values, and the texts that can embed
-- such values. In a table without a namespace column, the rows of other namespaces have NULL values instead of being
-- filtered out, so that a page reads at most `limit` rows.
--
-- `value_swap_*` replaces the columns of one row that still equal `old_bytes` or `old_text`. One of the two is NULL.
--
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- fragment: if_blob(column)
CASE WHEN typeof({column}) = 'blob' THEN {column} END

-- fragment: is_own_job(seq)
(
  EXISTS (SELECT 1 FROM holdfast_job AS job WHERE job.seq = {seq} AND job.namespace_id = :ns)
  OR EXISTS (SELECT 1 FROM holdfast_archive AS archive WHERE archive.seq = {seq} AND archive.namespace_id = :ns)
)

-- name: value_scan_job
-- Reads a page of `holdfast_job`.
SELECT id, @if_blob(payload) AS payload, @if_blob(progress) AS progress, last_failure, NULL AS short_log
FROM holdfast_job INDEXED BY holdfast_job_id
WHERE namespace_id = :ns AND id > :id
ORDER BY id
LIMIT :limit

-- name: value_swap_job
-- Replaces a value in `holdfast_job`.
UPDATE holdfast_job
SET
  payload = CASE WHEN payload = :old_bytes THEN :new_bytes ELSE payload END,
  progress = CASE WHEN progress = :old_bytes THEN :new_bytes ELSE progress END,
  last_failure = CASE WHEN last_failure = :old_text THEN :new_text ELSE last_failure END
WHERE namespace_id = :ns AND id = :id
  AND (:old_bytes IN (payload, progress) OR last_failure = :old_text)

-- name: value_scan_attempt
-- Reads a page of `holdfast_attempt`.
SELECT job_seq, lease_epoch, CASE WHEN @is_own_job(scanned.job_seq) THEN failure END AS failure
FROM holdfast_attempt AS scanned
WHERE (job_seq, lease_epoch) > (:job_seq, :lease_epoch)
ORDER BY job_seq, lease_epoch
LIMIT :limit

-- name: value_swap_attempt
-- Replaces a value in `holdfast_attempt`.
UPDATE holdfast_attempt
SET failure = :new_text
WHERE job_seq = :job_seq AND lease_epoch = :lease_epoch
  AND failure = :old_text

-- name: value_scan_log
-- Reads a page of `holdfast_job_log`.
SELECT job_seq, lease_epoch, number, CASE WHEN @is_own_job(scanned.job_seq) THEN line END AS line
FROM holdfast_job_log AS scanned
WHERE (job_seq, lease_epoch, number) > (:job_seq, :lease_epoch, :number)
ORDER BY job_seq, lease_epoch, number
LIMIT :limit

-- name: value_swap_log
-- Replaces a value in `holdfast_job_log`.
UPDATE holdfast_job_log
SET line = :new_text
WHERE job_seq = :job_seq AND lease_epoch = :lease_epoch AND number = :number
  AND line = :old_text

-- name: value_scan_step
-- Reads a page of `holdfast_job_step`.
SELECT
  seq >> 14 AS job_seq, seq % (1 << 14) AS number,
  CASE WHEN @is_own_job(scanned.seq >> 14) THEN head END AS head,
  CASE WHEN @is_own_job(scanned.seq >> 14) THEN @if_blob(value) END AS value
FROM holdfast_job_step AS scanned
WHERE seq > (:job_seq << 14 | :number)
ORDER BY seq
LIMIT :limit

-- name: value_swap_step
-- Replaces a value in `holdfast_job_step`.
UPDATE holdfast_job_step
SET
  head = CASE WHEN head = :old_text THEN :new_text ELSE head END,
  value = CASE WHEN value = :old_bytes THEN :new_bytes ELSE value END
WHERE seq = (:job_seq << 14 | :number)
  AND (value = :old_bytes OR head = :old_text)

-- name: value_scan_signal
-- Reads a page of `holdfast_job_signal`.
SELECT job_seq, number, CASE WHEN @is_own_job(scanned.job_seq) THEN @if_blob(value) END AS value
FROM holdfast_job_signal AS scanned
WHERE (job_seq, number) > (:job_seq, :number)
ORDER BY job_seq, number
LIMIT :limit

-- name: value_swap_signal
-- Replaces a value in `holdfast_job_signal`.
UPDATE holdfast_job_signal
SET value = :new_bytes
WHERE job_seq = :job_seq AND number = :number
  AND value = :old_bytes

-- name: value_scan_archive
-- Reads a page of `holdfast_archive`.
SELECT
  queue, seq, id,
  @if_blob(payload) AS payload, @if_blob(progress) AS progress, @if_blob(output) AS output, last_failure,
  -- Only PostgreSQL moves these into the archive.
  NULL AS history, NULL AS log, NULL AS steps
FROM holdfast_archive INDEXED BY holdfast_archive_id
WHERE namespace_id = :ns AND id > :id
ORDER BY id
LIMIT :limit

-- name: value_swap_archive
-- Replaces a value in `holdfast_archive`.
UPDATE holdfast_archive
SET
  payload = CASE WHEN payload = :old_bytes THEN :new_bytes ELSE payload END,
  progress = CASE WHEN progress = :old_bytes THEN :new_bytes ELSE progress END,
  output = CASE WHEN output = :old_bytes THEN :new_bytes ELSE output END,
  last_failure = CASE WHEN last_failure = :old_text THEN :new_text ELSE last_failure END
WHERE namespace_id = :ns AND id = :id
  AND (:old_bytes IN (payload, progress, output) OR last_failure = :old_text)

-- name: value_scan_chunk
-- Reads a page of `holdfast_job_chunk`.
SELECT
  job_seq, job_created_at, last_number,
  CASE WHEN is_text = 0 AND @is_own_job(scanned.job_seq) THEN data END AS data
FROM holdfast_job_chunk AS scanned
WHERE (job_seq, job_created_at, last_number) > (:job_seq, :job_created_at, :last_number)
ORDER BY job_seq, job_created_at, last_number
LIMIT :limit

-- name: value_swap_chunk
-- Replaces a value in `holdfast_job_chunk`.
UPDATE holdfast_job_chunk
SET data = :new_bytes
WHERE job_seq = :job_seq AND job_created_at = :job_created_at AND last_number = :last_number
  AND data = :old_bytes

-- name: value_scan_entity
-- Reads a page of `holdfast_entity`.
SELECT queue, name, key, @if_blob(state) AS state
FROM holdfast_entity
WHERE namespace_id = :ns AND (queue, name, key) > (:queue, :name, :key)
ORDER BY queue, name, key
LIMIT :limit

-- name: value_swap_entity
-- Replaces a value in `holdfast_entity`.
UPDATE holdfast_entity
SET state = :new_bytes
WHERE namespace_id = :ns AND queue = :queue AND name = :name AND key = :key
  AND state = :old_bytes

-- name: value_scan_waiting_event
-- Returns nothing, because SQLite gives each event its offset when it is published.
SELECT 0 AS partition_id, 0 AS seq, NULL AS payload WHERE :limit < 0

-- name: value_swap_waiting_event
-- Never runs, because the scan returns nothing.
UPDATE holdfast_event SET payload = payload WHERE seq = -1

-- name: value_scan_event
-- Reads a page of `holdfast_event`.
SELECT
  seq >> 40 AS partition_id, seq % (1 << 40) AS event_offset,
  CASE WHEN :ns = (
    SELECT namespace_id
    FROM holdfast_stream_partition
    JOIN holdfast_stream USING (stream_id)
    WHERE partition_id = scanned.seq >> 40
  ) THEN @if_blob(payload) END AS payload
FROM holdfast_event AS scanned
WHERE seq > (:partition_id << 40 | :event_offset)
ORDER BY seq
LIMIT :limit

-- name: value_swap_event
-- Replaces a value in `holdfast_event`.
UPDATE holdfast_event
SET payload = :new_bytes
WHERE seq = (:partition_id << 40 | :event_offset)
  AND payload = :old_bytes
