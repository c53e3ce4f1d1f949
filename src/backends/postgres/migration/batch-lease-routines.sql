-- Keeps release 0.7.0 working during a rolling deploy and after a rollback. That release can lease the jobs of a large
-- claim with one row of `batch_lease`, while their own rows stay `queued`. This release reads only the jobs' rows, so
-- no batch may ever be committed.
--
-- Release 0.9.0 needs these objects too: `migrate --role` grants the functions by name, and `move` clears the table.

-- A claim of 0.7.0 asks this before it adds a batch. If refused, it leases the jobs in their own rows, and their acks
-- then need only one statement.
CREATE OR REPLACE FUNCTION holdfast.batch_lease_is_allowed(in_ns integer, in_queues text[], jobs bigint)
RETURNS boolean LANGUAGE plpgsql STABLE AS $body$
BEGIN RETURN false; END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_lease_is_allowed TO PUBLIC;

-- Spills any batch that is inserted nonetheless: copies its lease into the rows of its jobs, and deletes it.
CREATE OR REPLACE FUNCTION holdfast.batch_lease_guard() RETURNS trigger LANGUAGE plpgsql AS $body$
BEGIN
  UPDATE holdfast.job AS job
  SET
    state = 'running', attempts = job.attempts + 1, worker_id = NEW.worker_id,
    started_at = NEW.started_at, updated_at = NEW.started_at, lease_expires_at = NEW.expires_at,
    lease_epoch = NEW.epoch, token = NEW.token || (member.i - 1)
  FROM unnest(NEW.seqs) WITH ORDINALITY AS member (seq, i)
  WHERE job.seq = ANY (ARRAY[member.seq]) AND job.lease_epoch < NEW.epoch;
  DELETE FROM holdfast.batch_lease WHERE namespace_id = NEW.namespace_id AND token = NEW.token;
  RETURN NULL;
END
$body$;
REVOKE ALL ON FUNCTION holdfast.batch_lease_guard FROM PUBLIC;

DROP TRIGGER IF EXISTS batch_lease_guard ON holdfast.batch_lease;
CREATE TRIGGER batch_lease_guard AFTER INSERT ON holdfast.batch_lease FOR EACH ROW
EXECUTE FUNCTION holdfast.batch_lease_guard();

-- This trigger never fires. `holdfast doctor` of 0.7.0 reports a fault unless both triggers exist.
CREATE OR REPLACE FUNCTION holdfast.batch_lease_limit() RETURNS trigger LANGUAGE plpgsql AS $body$
BEGIN RETURN NULL; END
$body$;
REVOKE ALL ON FUNCTION holdfast.batch_lease_limit FROM PUBLIC;

DROP TRIGGER IF EXISTS batch_lease_limit ON holdfast.queue_policy;
CREATE TRIGGER batch_lease_limit AFTER INSERT ON holdfast.queue_policy FOR EACH ROW
WHEN (false) EXECUTE FUNCTION holdfast.batch_lease_limit();

-- The statements and grants of 0.7.0 name the next six functions. There is no batch for them to find or to spill.
CREATE OR REPLACE FUNCTION holdfast.batch_leases(in_ns integer)
RETURNS SETOF holdfast.batch_lease LANGUAGE plpgsql STABLE ROWS 1 AS $body$
BEGIN END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_leases TO PUBLIC;

CREATE OR REPLACE FUNCTION holdfast.batch_leases_after_rewrite(in_ns integer)
RETURNS SETOF holdfast.batch_lease LANGUAGE plpgsql STABLE ROWS 1 AS $body$
BEGIN END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_leases_after_rewrite TO PUBLIC;

CREATE OR REPLACE FUNCTION holdfast.batch_leases_now(in_ns integer, in_queues text[], known text[], after bigint)
RETURNS SETOF holdfast.batch_lease LANGUAGE plpgsql STABLE ROWS 1 AS $body$
BEGIN END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_leases_now TO PUBLIC;

CREATE OR REPLACE FUNCTION holdfast.batch_lease_spill(in_ns integer, in_token text, ordinals integer[])
RETURNS void LANGUAGE plpgsql AS $body$
BEGIN END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_lease_spill TO PUBLIC;

CREATE OR REPLACE FUNCTION holdfast.batch_lease_holds(in_ns integer, in_seq bigint, in_epoch bigint)
RETURNS boolean LANGUAGE plpgsql STABLE AS $body$
BEGIN RETURN false; END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_lease_holds TO PUBLIC;

CREATE OR REPLACE FUNCTION holdfast.batch_lease_may_list(in_ns integer, in_queue text, in_seq bigint)
RETURNS boolean LANGUAGE plpgsql STABLE AS $body$
BEGIN RETURN false; END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_lease_may_list TO PUBLIC;

-- Waits for an advisory lock for a large claim of 0.7.0. Returns false after `wait_ms`, without failing the
-- transaction. The value in the SET clause is unused: the clause makes PostgreSQL restore `lock_timeout` on return.
CREATE OR REPLACE FUNCTION holdfast.claim_lock_wait(key bigint, wait_ms bigint) RETURNS boolean
LANGUAGE plpgsql VOLATILE SET lock_timeout = 0 AS $body$
BEGIN
  -- A timeout of 0 would wait forever.
  PERFORM set_config('lock_timeout', greatest(wait_ms, 1)::text, true);
  PERFORM pg_advisory_xact_lock(key);
  RETURN true;
EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
  RETURN false;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.claim_lock_wait TO PUBLIC;
