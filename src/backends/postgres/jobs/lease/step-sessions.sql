-- The sessions of transactional steps that have outlived their leases (see step-sessions.ts).
--
-- `:input_rows` is the caller's batch as the table `input`: the columns of the `rows` header, and the row number `i`.
-- `@name` inserts a fragment, usually from this file or fragments.sql (see sql/sql-texts.ts).

-- name: step_session_list (PostgreSQL only)
-- Lists the silent sessions of this namespace's steps whose lease is over, if this role may end them. The silence also
-- ensures that the statement's snapshot includes the step's claim.
--! args: prefix text, silence_ms bigint
WITH silent AS MATERIALIZED (
  SELECT session.pid, session.application_name, session.state_change, session.wait_event_type
  FROM pg_catalog.pg_stat_activity AS session
  JOIN pg_catalog.pg_roles AS owner ON owner.oid = session.usesysid
  WHERE session.datname = current_database()
    -- A parallel worker inherits the name.
    AND session.backend_type = 'client backend'
    AND starts_with(session.application_name, :prefix)
    AND session.xact_start IS NOT NULL
    AND session.state_change < now() - :silence_ms * interval '1 millisecond'
    -- `pg_terminate_backend` would fail the whole statement for any other session.
    AND (pg_has_role(owner.oid, 'USAGE') OR pg_has_role('pg_signal_backend', 'USAGE'))
    AND (NOT owner.rolsuper OR current_setting('is_superuser') = 'on')
),
lease AS MATERIALIZED (
  SELECT
    :prefix || left(encode(sha256(convert_to(job.id || ' ' || job.token, 'UTF8')), 'hex'), 16) AS name,
    job.lease_expires_at, job.seq, job.xmin, job.xmax
  FROM holdfast.job AS job
  WHERE job.namespace_id = :ns AND job.state = 'running'
)
SELECT silent.pid, silent.application_name AS name, extract(epoch FROM silent.state_change)::text AS silent_since
FROM silent
LEFT JOIN lease ON lease.name = silent.application_name
WHERE CASE
  WHEN lease.name IS NULL THEN true
  WHEN lease.lease_expires_at > @now_ms THEN false
  WHEN silent.wait_event_type = 'Client' THEN true
  -- A step locks its job while it commits, which prevents renewals. A slow COMMIT, such as one that waits for a
  -- synchronous standby, must be allowed to finish.
  ELSE @is_unlocked(lease)
END

-- name: step_session_end (PostgreSQL only)
-- Ends the listed sessions that are still silent. Any other session may have returned to its pool in the meantime.
--! rows: pid integer, name text, silent_since text
SELECT pg_terminate_backend(session.pid)
FROM :input_rows
JOIN pg_catalog.pg_stat_activity AS session ON session.pid = input.pid
  AND session.application_name = input.name
  AND extract(epoch FROM session.state_change)::text = input.silent_since
-- Every statement gets the namespace as a parameter, which needs a type.
WHERE :ns::integer IS NOT NULL
-- Sessions that wait for a lock come first, so that none of them continues when the lock's holder ends.
ORDER BY session.wait_event_type IS DISTINCT FROM 'Lock'
