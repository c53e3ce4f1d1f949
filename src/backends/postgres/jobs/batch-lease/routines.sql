-- Reads, spills and protects batch leases. A batch lease is one row that leases many jobs, its members, whose own rows
-- still say `queued`. `seqs` lists the members, with 0 for a gap. An entry counts only while the batch's `epoch` is
-- above the job's `lease_epoch` (see `token.ts`). To spill a lease is to copy it into the job's own row.
--
-- The table has few live rows and many dead ones. Only a plain index scan marks the dead ones so that later scans skip
-- them, so every search of the table uses one of these functions, whose SET clauses disable other scans.

-- The batches of a namespace, in the snapshot of the calling statement. Maintenance may have truncated and refilled the
-- table since that snapshot was taken, because the statement locks the table only here. The table then looks empty and
-- has a new file (`relfilenode`), so the function reads it with a new snapshot.
CREATE OR REPLACE FUNCTION holdfast.batch_leases(in_ns integer) RETURNS SETOF holdfast.batch_lease
LANGUAGE plpgsql STABLE ROWS 10 SET enable_seqscan = off SET enable_bitmapscan = off AS $body$
BEGIN
  RETURN QUERY SELECT * FROM holdfast.batch_lease WHERE namespace_id = in_ns;
  IF FOUND THEN RETURN; END IF;
  PERFORM FROM pg_catalog.pg_class
  WHERE oid = 'holdfast.batch_lease'::regclass AND relfilenode <> pg_relation_filenode(oid);
  IF FOUND THEN RETURN QUERY SELECT * FROM holdfast.batch_leases_after_rewrite(in_ns); END IF;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_leases TO PUBLIC;

-- The batches of a namespace in a new snapshot, which only a volatile function takes.
CREATE OR REPLACE FUNCTION holdfast.batch_leases_after_rewrite(in_ns integer) RETURNS SETOF holdfast.batch_lease
LANGUAGE plpgsql VOLATILE AS $body$
BEGIN
  RETURN QUERY SELECT * FROM holdfast.batch_lease WHERE namespace_id = in_ns;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_leases_after_rewrite TO PUBLIC;

-- The batches of some queues, except the `known` ones. The function is volatile, so it takes a new snapshot. `after` is
-- unused: a caller passes a value that it must compute first.
CREATE OR REPLACE FUNCTION holdfast.batch_leases_now(in_ns integer, in_queues text[], known text[], after bigint)
RETURNS SETOF holdfast.batch_lease
LANGUAGE plpgsql VOLATILE ROWS 10 SET enable_seqscan = off SET enable_bitmapscan = off AS $body$
BEGIN
  RETURN QUERY SELECT * FROM holdfast.batch_lease WHERE namespace_id = in_ns AND queues && in_queues
    AND token <> ALL (known);
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_leases_now TO PUBLIC;

-- Writes the lease of some members into their own rows, and removes them from the batch. `ordinals` are the numbers
-- that end their tokens, and NULL means all members.
CREATE OR REPLACE FUNCTION holdfast.batch_lease_spill(in_ns integer, in_token text, ordinals integer[]) RETURNS void
LANGUAGE plpgsql SET enable_seqscan = off AS $body$
DECLARE
  lease holdfast.batch_lease;
  remaining bigint[];
  previous_setting text := coalesce(current_setting('holdfast_batch.checked', true), '');
BEGIN
  SELECT * INTO lease FROM holdfast.batch_lease WHERE namespace_id = in_ns AND token = in_token FOR UPDATE;
  IF NOT FOUND THEN RETURN; END IF;
  remaining := ARRAY(
    SELECT CASE WHEN ordinals IS NULL OR member.i - 1 = ANY (ordinals) THEN 0 ELSE member.seq END
    FROM unnest(lease.seqs) WITH ORDINALITY AS member (seq, i)
  );
  IF remaining = lease.seqs THEN RETURN; END IF;
  PERFORM set_config('holdfast_batch.checked', 'on', true);
  UPDATE holdfast.job AS job
  SET
    state = 'running',
    attempts = job.attempts + 1,
    worker_id = lease.worker_id,
    started_at = lease.started_at,
    updated_at = lease.started_at,
    lease_expires_at = lease.expires_at,
    lease_epoch = lease.epoch,
    token = lease.token || (member.i - 1)
  FROM unnest(lease.seqs, remaining) WITH ORDINALITY AS member (seq, remaining_seq, i)
  WHERE member.seq <> member.remaining_seq AND job.seq = ANY (ARRAY[member.seq]) AND job.lease_epoch < lease.epoch;
  PERFORM set_config('holdfast_batch.checked', previous_setting, true);
  IF 0 = ALL (remaining) THEN
    DELETE FROM holdfast.batch_lease WHERE namespace_id = in_ns AND token = in_token;
  ELSE
    UPDATE holdfast.batch_lease SET seqs = remaining WHERE namespace_id = in_ns AND token = in_token;
  END IF;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_lease_spill TO PUBLIC;

-- Whether a batch leases a job. It runs as the owner, because a role that only enqueues jobs cannot read the batches.
CREATE OR REPLACE FUNCTION holdfast.batch_lease_holds(in_ns integer, in_seq bigint, in_epoch bigint) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $body$
BEGIN
  PERFORM FROM holdfast.batch_leases(in_ns) WHERE epoch > in_epoch AND max_seq >= in_seq AND in_seq = ANY (seqs);
  RETURN FOUND;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_lease_holds TO PUBLIC;

-- Protects members from statements that treat them as queued jobs.
-- The row is locked when the trigger runs, so the trigger sees every batch that lists the row. It does not lock the
-- batch, because other statements lock the batch first. It runs as the owner, so running workers need no new privilege.
CREATE OR REPLACE FUNCTION holdfast.batch_lease_guard() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER
SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off AS $body$
DECLARE
  lease holdfast.batch_lease;
  merged holdfast.job := OLD;
BEGIN
  SELECT * INTO lease FROM holdfast.batch_lease
  WHERE namespace_id = OLD.namespace_id AND epoch > OLD.lease_epoch AND max_seq >= OLD.seq AND OLD.seq = ANY (seqs);
  IF NOT FOUND THEN
    IF TG_OP = 'DELETE' THEN RETURN OLD; END IF;
    RETURN NEW;
  END IF;
  -- A statement that claims the job, finishes it or sets it aside (`parked`) skips it, as if another worker had just
  -- claimed it. The update calls this trigger again, which writes the lease.
  IF TG_OP = 'DELETE' OR NEW.state = 'running' OR NEW.parked THEN
    UPDATE holdfast.job SET state = state WHERE seq = OLD.seq;
    RETURN NULL;
  END IF;
  -- These columns may also change while a job is running. The lease replaces `token`.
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

-- Rules out most jobs for a fraction of the guard's cost. A SET clause would double that fraction, so the function
-- qualifies every name instead of setting `search_path`.
CREATE OR REPLACE FUNCTION holdfast.batch_lease_may_list(in_ns integer, in_queue text, in_seq bigint) RETURNS boolean
LANGUAGE plpgsql VOLATILE SECURITY DEFINER AS $body$
BEGIN
  PERFORM FROM holdfast.batch_lease
  WHERE namespace_id OPERATOR(pg_catalog.=) in_ns
    AND max_seq OPERATOR(pg_catalog.>=) in_seq
    AND in_queue OPERATOR(pg_catalog.=) ANY (queues)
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

-- Whether a claim may add a batch. It may not if a queue is `limited`, which means that it has limits or jobs that were
-- set aside. The claims of such a queue therefore need no guard. The shared advisory lock holds off
-- `batch_lease_limit`, and the queues are checked again with a new snapshot.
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
