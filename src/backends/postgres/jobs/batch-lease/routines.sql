-- Reads and spills batch leases. A batch lease is one row that leases many jobs, its members, whose own rows
-- still say `queued`. `seqs` lists the members, with 0 for a gap. An entry counts only while the batch's `epoch` is
-- above the job's `lease_epoch` (see `token.ts`). To spill a lease is to copy it into the job's own row.
--
-- Batches are short-lived, so most rows of `batch_lease` are deleted ones that await a vacuum. Only a plain index scan
-- marks their index entries for later scans to skip. Searches therefore use these functions, whose SET clauses disable
-- the other kinds of scan.

-- The batches of a namespace, in the snapshot of the calling statement.
CREATE OR REPLACE FUNCTION holdfast.batch_leases(in_ns integer) RETURNS SETOF holdfast.batch_lease
LANGUAGE plpgsql STABLE ROWS 10 SET enable_seqscan = off SET enable_bitmapscan = off AS $body$
BEGIN
  RETURN QUERY SELECT * FROM holdfast.batch_lease WHERE namespace_id = in_ns;
  IF FOUND THEN RETURN; END IF;
  -- The table also looks empty if maintenance has truncated and refilled it since the snapshot was taken. Its file
  -- (`relfilenode`) then differs from the one that the snapshot shows.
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

-- The batches of some queues, except those whose tokens are in `known`. The function is volatile, so it also sees the
-- batches that were committed after the calling statement began. `after` only controls when it runs: a claim passes a
-- value from the step that takes its locks, which makes PostgreSQL finish that step first.
CREATE OR REPLACE FUNCTION holdfast.batch_leases_now(in_ns integer, in_queues text[], known text[], after bigint)
RETURNS SETOF holdfast.batch_lease
LANGUAGE plpgsql VOLATILE ROWS 10 SET enable_seqscan = off SET enable_bitmapscan = off AS $body$
BEGIN
  RETURN QUERY SELECT * FROM holdfast.batch_lease WHERE namespace_id = in_ns AND queues && in_queues
    AND token <> ALL (known);
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_leases_now TO PUBLIC;

-- Writes the lease of some members into their own rows, and removes them from the batch. `ordinals` are their 0-based
-- indexes in `seqs`, and NULL means all members. A member's token is the batch's token followed by its ordinal.
CREATE OR REPLACE FUNCTION holdfast.batch_lease_spill(in_ns integer, in_token text, ordinals integer[]) RETURNS void
LANGUAGE plpgsql SET enable_seqscan = off AS $body$
DECLARE
  lease holdfast.batch_lease;
  remaining bigint[];
  previous_setting text := coalesce(current_setting('holdfast_batch.checked', true), '');
BEGIN
  SELECT * INTO lease FROM holdfast.batch_lease WHERE namespace_id = in_ns AND token = in_token FOR UPDATE;
  IF NOT FOUND THEN RETURN; END IF;

  -- Replace the requested members with gaps.
  remaining := ARRAY(
    SELECT CASE WHEN ordinals IS NULL OR member.i - 1 = ANY (ordinals) THEN 0 ELSE member.seq END
    FROM unnest(lease.seqs) WITH ORDINALITY AS member (seq, i)
  );
  IF remaining = lease.seqs THEN RETURN; END IF;

  -- Write their leases. The setting turns off the trigger `batch_lease_guard`, which would try to spill them too.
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
  -- The two arrays differ at the requested members. `= ANY (ARRAY[…])` forces one index lookup per member.
  WHERE member.seq <> member.remaining_seq AND job.seq = ANY (ARRAY[member.seq]) AND job.lease_epoch < lease.epoch;
  PERFORM set_config('holdfast_batch.checked', previous_setting, true);

  -- Delete the batch if only gaps remain.
  IF 0 = ALL (remaining) THEN
    DELETE FROM holdfast.batch_lease WHERE namespace_id = in_ns AND token = in_token;
  ELSE
    UPDATE holdfast.batch_lease SET seqs = remaining WHERE namespace_id = in_ns AND token = in_token;
  END IF;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_lease_spill TO PUBLIC;

-- Whether a batch leases the job with this `seq` and `lease_epoch`. Comparing `max_seq` saves searching most arrays.
-- The function runs as the owner, because a role that only enqueues jobs cannot read the batches.
CREATE OR REPLACE FUNCTION holdfast.batch_lease_holds(in_ns integer, in_seq bigint, in_epoch bigint) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $body$
BEGIN
  PERFORM FROM holdfast.batch_leases(in_ns) WHERE epoch > in_epoch AND max_seq >= in_seq AND in_seq = ANY (seqs);
  RETURN FOUND;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_lease_holds TO PUBLIC;
