-- Two triggers that protect batch leases. A batch lease is one row that leases many jobs, its members. Their own rows
-- still say `queued` until the lease is spilled, which means copied into them (see routines.sql). A job is a member
-- while a batch lists it in `seqs` and has an `epoch` above the job's `lease_epoch`. `max_seq` is an upper bound of
-- `seqs`, which saves searching most arrays.
--
-- - `batch_lease_guard` spills the lease of a member before any statement changes its row.
-- - `batch_lease_limit` spills all leases of a queue that gets limits.

-- Runs before a queued job is updated or deleted. The job's row is already locked, so no claim can add it to a batch
-- meanwhile. Locking the batch here could deadlock, because other statements lock a batch before its jobs. The function
-- runs as the owner, so that a role which changes jobs needs no privilege on `batch_lease`.
CREATE OR REPLACE FUNCTION holdfast.batch_lease_guard() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER
SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off AS $body$
DECLARE
  lease holdfast.batch_lease;
  merged holdfast.job := OLD;
BEGIN
  SELECT * INTO lease FROM holdfast.batch_lease
  WHERE namespace_id = OLD.namespace_id AND epoch > OLD.lease_epoch AND max_seq >= OLD.seq AND OLD.seq = ANY (seqs);
  -- Case 1: the job is not a member, so the statement proceeds.
  IF NOT FOUND THEN
    IF TG_OP = 'DELETE' THEN RETURN OLD; END IF;
    RETURN NEW;
  END IF;

  -- Case 2: the statement claims the job, finishes it or sets it aside (`parked`). Returning NULL makes it skip the
  -- job, as if another worker had just claimed it. The update changes nothing itself, but calls this trigger again,
  -- which spills the lease in case 3.
  IF TG_OP = 'DELETE' OR NEW.state = 'running' OR NEW.parked THEN
    UPDATE holdfast.job SET state = state WHERE seq = OLD.seq;
    RETURN NULL;
  END IF;

  -- Case 3: any other update. The job is running, so only these columns may change. `merged` is the old row with the
  -- allowed changes, and differs from NEW if the statement changed anything else.
  merged.cancel_requested := NEW.cancel_requested;
  merged.has_dependencies := NEW.has_dependencies;
  merged.has_history := NEW.has_history;
  merged.signals := NEW.signals;
  merged.trimmed_attempts := NEW.trimmed_attempts;
  merged.token := NEW.token;
  -- `*=` compares the rows byte by byte, because `json` columns have no equality operator.
  IF NOT merged *= NEW THEN
    RAISE serialization_failure USING MESSAGE = format('could not change job %s because it is running', OLD.id);
  END IF;

  -- Spill the lease. Its token replaces any that the statement set, and ends with the job's 0-based index in `seqs`.
  merged.state := 'running';
  merged.attempts := OLD.attempts + 1;
  merged.worker_id := lease.worker_id;
  merged.started_at := lease.started_at;
  merged.updated_at := lease.started_at;
  merged.lease_expires_at := lease.expires_at;
  merged.lease_epoch := lease.epoch;
  merged.token := lease.token || (array_position(lease.seqs, OLD.seq) - 1);
  RETURN merged;
END
$body$;
REVOKE ALL ON FUNCTION holdfast.batch_lease_guard FROM PUBLIC;

-- Whether any batch could list the job. This cheap check saves calling `batch_lease_guard` for most jobs. A function
-- that runs as the owner must not depend on the caller's `search_path`. A SET clause would double its cost, so it
-- qualifies every name and operator instead.
CREATE OR REPLACE FUNCTION holdfast.batch_lease_may_list(in_ns integer, in_queue text, in_seq bigint) RETURNS boolean
LANGUAGE plpgsql VOLATILE SECURITY DEFINER AS $body$
BEGIN
  PERFORM FROM holdfast.batch_lease
  WHERE namespace_id OPERATOR(pg_catalog.=) in_ns
    AND max_seq OPERATOR(pg_catalog.>=) in_seq
    AND in_queue OPERATOR(pg_catalog.=) ANY (queues)
  -- Makes the planner read the primary key instead of the table, which has many dead rows.
  ORDER BY namespace_id, token
  LIMIT 1;
  RETURN FOUND;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_lease_may_list TO PUBLIC;

-- A statement that has checked the batches itself sets `holdfast_batch.checked`.
DROP TRIGGER IF EXISTS batch_lease_guard ON holdfast.job;
CREATE TRIGGER batch_lease_guard BEFORE UPDATE OR DELETE ON holdfast.job FOR EACH ROW
WHEN (
  OLD.state = 'queued' AND NOT OLD.parked AND current_setting('holdfast_batch.checked', true) IS DISTINCT FROM 'on'
  AND holdfast.batch_lease_may_list(OLD.namespace_id, OLD.queue, OLD.seq)
)
EXECUTE FUNCTION holdfast.batch_lease_guard();

-- Whether a claim that has picked `jobs` jobs may add a batch. A `limited` queue, one with limits or parked jobs, must
-- have no batches, because its claims do not check for members. A queue can become `limited` while the claim runs, so
-- this function reads the policies again in a new snapshot.
--
-- The advisory lock, one per store and namespace, keeps the answer valid until the claim commits: claims share it, and
-- `batch_lease_limit` takes it exclusively.
CREATE OR REPLACE FUNCTION holdfast.batch_lease_is_allowed(in_ns integer, in_queues text[], jobs bigint) RETURNS boolean
LANGUAGE plpgsql VOLATILE AS $body$
BEGIN
  IF jobs = 0 OR NOT pg_try_advisory_xact_lock_shared('holdfast.batch_lease'::regclass::oid::integer, in_ns) THEN
    RETURN false;
  END IF;
  RETURN NOT EXISTS (
    SELECT FROM holdfast.queue_policy WHERE namespace_id = in_ns AND queue = ANY (in_queues) AND limited
  );
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_lease_is_allowed TO PUBLIC;

-- When a queue becomes `limited`, this waits for the claims that are adding a batch, and spills the queue's batches.
CREATE OR REPLACE FUNCTION holdfast.batch_lease_limit() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $body$
BEGIN
  PERFORM pg_advisory_xact_lock('holdfast.batch_lease'::regclass::oid::integer, NEW.namespace_id);
  -- NULL selects all members. Spilling locks a batch, so the batches are sorted to prevent deadlocks.
  PERFORM holdfast.batch_lease_spill(NEW.namespace_id, lease.token, NULL)
  FROM (
    SELECT token FROM holdfast.batch_leases(NEW.namespace_id) WHERE NEW.queue = ANY (queues) ORDER BY epoch, token
  ) AS lease;
  RETURN NULL;
END
$body$;
REVOKE ALL ON FUNCTION holdfast.batch_lease_limit FROM PUBLIC;

DROP TRIGGER IF EXISTS batch_lease_limit ON holdfast.queue_policy;
CREATE TRIGGER batch_lease_limit AFTER INSERT OR UPDATE OF limited ON holdfast.queue_policy FOR EACH ROW
WHEN (NEW.limited) EXECUTE FUNCTION holdfast.batch_lease_limit();
