-- The archive of finished jobs, and its retention by age (`keep_until`) and by count.
--
-- A listing pages by `seq`, the enqueue order: it returns at most `limit` jobs with `floor` <= `seq` < `before`.
-- The header `reversible` adds a variant that lists the oldest jobs first.
--
-- A job's attempts, logs, checkpoints (`job_step`) and signals stay in their own tables. They are found through the
-- job, so they are deleted before it. CROSS JOIN makes SQLite read the job first, and then look up its checkpoints.
-- A pinned parent is a finished job that is retained because other jobs depend on it. It is in `holdfast_parent`.
--
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: archive_find
-- Returns the state of an archived job.
SELECT id, state
FROM holdfast_archive
WHERE namespace_id = :ns AND id = :id

-- name: archive_list
-- Lists one page of archived jobs from all queues, newest first, without payloads or outputs.
-- NOT INDEXED makes SQLite scan by descending `seq` and stop at the limit, instead of sorting the whole namespace.
--! reversible
SELECT @archived_columns, '' AS payload, NULL AS output
FROM holdfast_archive NOT INDEXED
WHERE @is_in_page
  AND namespace_id = :ns
  AND (:type IS NULL OR type = :type)
  AND (:state IS NULL OR state = :state)
ORDER BY seq DESC
LIMIT :limit

-- name: archive_list_queue
-- Lists one page of a queue's archived jobs in one state, newest first, without payloads or outputs.
--! reversible
SELECT @archived_columns, '' AS payload, NULL AS output
FROM holdfast_archive INDEXED BY holdfast_archive_by_queue
WHERE namespace_id = :ns
  AND queue = :queue
  AND state = :state
  AND @is_in_page
  AND (:type IS NULL OR type = :type)
  AND (:hint IS NULL OR instr(metadata, :hint) > 0)
ORDER BY seq DESC
LIMIT :limit

-- name: archive_list_state
-- Lists one page of cancelled or dead-lettered jobs from all queues, newest first. The redundant test against
-- `completed` lets the planner use the partial index of unsuccessful jobs.
--! reversible
SELECT @archived_columns, '' AS payload, NULL AS output
FROM holdfast_archive INDEXED BY holdfast_archive_unsuccessful
WHERE namespace_id = :ns
  AND state = :state
  AND state <> 'completed'
  AND @is_in_page
  AND (:type IS NULL OR type = :type)
ORDER BY seq DESC
LIMIT :limit

-- name: archive_scan
-- Reads one page of a queue's archived jobs in one state, oldest first, with the time since each job finished and since
-- it was enqueued.
SELECT seq, id, queue, state, token, :now - finished_at AS age_ms, :now - created_at AS enqueue_age_ms
FROM holdfast_archive INDEXED BY holdfast_archive_by_queue
WHERE namespace_id = :ns AND queue = :queue AND state = :state AND seq > :after
ORDER BY seq
LIMIT :limit

-- name: archive_queues
-- Lists all queues in the archive (the condition is `true`), with one index lookup per queue.
--@include scan_queues(holdfast_archive INDEXED BY holdfast_archive_by_queue, true)

-- name: archive_clear_token
-- Clears the token of an expired lease on an archived job. A late ack from its worker is then rejected, and is not
-- mistaken for the resend of an ack that succeeded.
UPDATE holdfast_archive
SET token = NULL
WHERE namespace_id = :ns AND id = :id AND token = :token

-- name: archive_remove
-- Deletes an archived job with its attempts, logs, checkpoints and signals. Only jobs marked `has_history` have such
-- rows.
DELETE FROM holdfast_attempt
WHERE job_seq = (SELECT seq FROM holdfast_archive WHERE namespace_id = :ns AND id = :id AND has_history = 1);

DELETE FROM holdfast_job_log
WHERE job_seq = (SELECT seq FROM holdfast_archive WHERE namespace_id = :ns AND id = :id AND has_history = 1);

DELETE FROM holdfast_job_step
WHERE seq IN (
  SELECT step.seq
  FROM holdfast_archive AS archived
  CROSS JOIN holdfast_job_step AS step ON @step_belongs_to(archived)
  WHERE archived.namespace_id = :ns AND archived.id = :id AND archived.has_history = 1
);

DELETE FROM holdfast_job_signal
WHERE job_seq = (SELECT seq FROM holdfast_archive WHERE namespace_id = :ns AND id = :id AND has_history = 1);

DELETE FROM holdfast_archive
WHERE namespace_id = :ns AND id = :id

-- fragment: expired_jobs(limit)
-- Selects the archived jobs whose retention has expired, earliest first.
SELECT seq, has_history
FROM holdfast_archive INDEXED BY holdfast_archive_keep
WHERE namespace_id = :ns AND keep_until <= min(:now, :until)
ORDER BY keep_until
LIMIT {limit}

-- fragment: limit_unless_empty(table, key)
-- A limit of 0 if the table is empty, so that a store without steps or signals skips the search for them.
-- `key` is the first column of the primary key, so `max` needs one lookup.
iif((SELECT max({key}) FROM {table}) IS NULL, 0, :limit)

-- name: archive_prune
-- Deletes the archived jobs whose retention has expired, with their attempts, logs, checkpoints and signals. Only jobs
-- marked `has_history` have such rows.
DELETE FROM holdfast_attempt
WHERE job_seq IN (SELECT seq FROM (@expired_jobs(:limit)) WHERE has_history = 1);

DELETE FROM holdfast_job_log
WHERE job_seq IN (SELECT seq FROM (@expired_jobs(:limit)) WHERE has_history = 1);

DELETE FROM holdfast_job_step
WHERE seq IN (
  SELECT step.seq
  FROM (@expired_jobs(@limit_unless_empty(holdfast_job_step, seq))) AS archived
  CROSS JOIN holdfast_job_step AS step ON @step_belongs_to(archived)
  WHERE archived.has_history = 1
);

DELETE FROM holdfast_job_signal
WHERE job_seq IN (
  SELECT seq
  FROM (@expired_jobs(@limit_unless_empty(holdfast_job_signal, job_seq)))
  WHERE has_history = 1
);

DELETE FROM holdfast_archive
WHERE seq IN (
  SELECT seq
  FROM holdfast_archive INDEXED BY holdfast_archive_keep
  WHERE namespace_id = :ns AND keep_until <= min(:now, :until)
  ORDER BY keep_until
  LIMIT :limit
)

-- name: archive_surplus
-- Returns the sequence number of the archived job that has `count` later jobs in its queue and state.
SELECT seq
FROM holdfast_archive INDEXED BY holdfast_archive_by_queue
WHERE namespace_id = :ns AND queue = :queue AND state = :state
ORDER BY seq DESC
LIMIT 1 OFFSET :count

-- name: archive_times
-- Reads the times that retention depends on, for one page of a queue and state. A pinned job's expiry is in `parent`.
SELECT archived.seq, archived.created_at, archived.finished_at, :now AS now,
  coalesce(archived.keep_until, parent.keep_until) AS keep_until,
  CASE WHEN parent.id IS NULL THEN 0 ELSE 1 END AS is_pinned,
  CASE WHEN @holds_no_sequence(archived.id) THEN 0 ELSE 1 END AS is_holding
FROM holdfast_archive AS archived INDEXED BY holdfast_archive_by_queue
LEFT JOIN holdfast_parent AS parent ON parent.namespace_id = :ns AND parent.id = archived.id
WHERE archived.namespace_id = :ns AND archived.queue = :queue AND archived.state = :state AND archived.seq > :after
ORDER BY archived.seq
LIMIT :limit

-- fragment: is_surplus(table)
-- Whether a job is no later in finish order than the cutoff, and has a type that the count may delete. `finishOrder`
-- explains the rule for future times.
(CASE WHEN {table}.finished_at > :now + :set_back_ms THEN 0 ELSE {table}.finished_at END, {table}.seq)
  <= (:cutoff_at, :cutoff_seq)
  AND (:types IS NULL OR {table}.type IN (SELECT value FROM json_each(:types)))

-- fragment: surplus_jobs(limit)
-- Selects the surplus jobs of a queue and state up to sequence number `last`, except pinned parents and the dead
-- letters that hold a sequence.
SELECT seq
FROM holdfast_archive INDEXED BY holdfast_archive_by_queue
WHERE namespace_id = :ns
  AND queue = :queue
  AND state = :state
  AND NOT EXISTS (
    SELECT 1
    FROM holdfast_parent AS parent
    WHERE parent.namespace_id = :ns
      AND parent.queue = :queue
      AND parent.state = :state
      AND parent.seq = holdfast_archive.seq
  )
  AND seq > :after
  AND seq <= :last
  AND @is_surplus(holdfast_archive)
  AND @holds_no_sequence(holdfast_archive.id)
ORDER BY seq
LIMIT {limit}

-- name: archive_trim
-- Deletes the archived jobs that are over the retention count, up to sequence number `last`, with their attempts, logs,
-- checkpoints and signals. Pinned parents are not deleted. They are marked as expired and become due for a retention
-- check.
UPDATE holdfast_parent
SET keep_until = :now, check_at = :now
WHERE namespace_id = :ns
  AND id IN (
    SELECT id
    FROM holdfast_parent INDEXED BY holdfast_parent_record
    WHERE namespace_id = :ns
      AND queue = :queue
      AND state = :state
      AND (keep_until IS NULL OR keep_until > :now)
      AND seq <= :last
      AND (SELECT @is_surplus(own) FROM holdfast_archive AS own WHERE own.seq = holdfast_parent.seq)
      AND @holds_no_sequence(id)
    ORDER BY seq
    LIMIT :limit
  );

DELETE FROM holdfast_attempt
WHERE job_seq IN (@surplus_jobs(:limit));

DELETE FROM holdfast_job_log
WHERE job_seq IN (@surplus_jobs(:limit));

DELETE FROM holdfast_job_step
WHERE seq IN (
  SELECT step.seq
  FROM (@surplus_jobs(@limit_unless_empty(holdfast_job_step, seq))) AS archived
  CROSS JOIN holdfast_job_step AS step ON @step_belongs_to(archived)
);

DELETE FROM holdfast_job_signal
WHERE job_seq IN (@surplus_jobs(@limit_unless_empty(holdfast_job_signal, job_seq)));

DELETE FROM holdfast_archive
WHERE seq IN (@surplus_jobs(:limit))
RETURNING seq

-- name: archive_lock
-- Returns the state of an archived job. The transaction already has the only write lock.
SELECT id, state
FROM holdfast_archive
WHERE namespace_id = :ns AND id = :id

-- name: archive_expire
-- Ends the retention period of archived jobs that are not pinned.
UPDATE holdfast_archive
SET keep_until = finished_at
WHERE namespace_id = :ns
  AND id = :id
  AND NOT EXISTS (SELECT 1 FROM holdfast_parent WHERE namespace_id = :ns AND id = :id AND state IS NOT NULL)

-- name: output_drop
-- Clears the outputs whose retention (`output_until`) has expired. The archived jobs remain.
UPDATE holdfast_archive
SET output = NULL, output_until = NULL
WHERE seq IN (
  SELECT seq
  FROM holdfast_archive INDEXED BY holdfast_archive_output
  WHERE namespace_id = :ns AND output_until <= min(:now, :until)
  ORDER BY output_until
  LIMIT :limit
)
