-- Batch leases: one row leases all jobs of a large claim, and their own rows stay `queued`. `jobs/batch-lease/token.ts`
-- states the invariant. Element n of `seqs` is the job whose token is `token` followed by n - 1, or 0 once that job has
-- left the batch. `tids` has the physical addresses of the same jobs, which are only hints. `max_seq` is the highest
-- `seq`, and the `last_` columns are the position of the last job in its queue.
CREATE TABLE holdfast.batch_lease (
  epoch bigint NOT NULL,
  started_at bigint NOT NULL,
  expires_at bigint NOT NULL,
  max_seq bigint NOT NULL,
  last_run_at bigint NOT NULL,
  last_seq bigint NOT NULL,
  last_priority integer NOT NULL,
  ns integer NOT NULL,
  last_queue text COLLATE "C" NOT NULL,
  token text COLLATE "C" NOT NULL,
  worker_id text COLLATE "C" NOT NULL,
  queues text[] NOT NULL,
  seqs bigint[] NOT NULL,
  tids tid[] NOT NULL,
  PRIMARY KEY (ns, token)
) WITH (
  toast_tuple_target = 8160, autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 500,
  autovacuum_vacuum_cost_delay = 0
);
ALTER TABLE holdfast.batch_lease ALTER seqs SET STORAGE EXTERNAL, ALTER tids SET STORAGE EXTERNAL;

-- The table has few live rows and many dead ones. Only a plain index scan marks the dead ones so that later scans skip
-- them, so every search of the table uses one of the next functions.

-- The batches of a namespace, in the snapshot of the calling statement. The sweep may have rewritten the table since
-- that snapshot was taken, because the statement locks the table only here. The table then looks empty, so the function
-- reads it with a new snapshot.
CREATE FUNCTION holdfast.batch_leases(in_ns integer) RETURNS SETOF holdfast.batch_lease
LANGUAGE plpgsql STABLE ROWS 10 SET enable_seqscan = off SET enable_bitmapscan = off AS $body$
BEGIN
  RETURN QUERY SELECT * FROM holdfast.batch_lease WHERE ns = in_ns;
  IF FOUND THEN RETURN; END IF;
  PERFORM FROM pg_catalog.pg_class
  WHERE oid = 'holdfast.batch_lease'::regclass AND relfilenode <> pg_relation_filenode(oid);
  IF FOUND THEN RETURN QUERY SELECT * FROM holdfast.batch_leases_after_rewrite(in_ns); END IF;
END
$body$;

CREATE FUNCTION holdfast.batch_leases_after_rewrite(in_ns integer) RETURNS SETOF holdfast.batch_lease
LANGUAGE plpgsql VOLATILE AS $body$
BEGIN
  RETURN QUERY SELECT * FROM holdfast.batch_lease WHERE ns = in_ns;
END
$body$;

-- The batches of some queues, except the `known` ones. The function is volatile, so it takes a new snapshot. `after` is
-- unused: a caller passes a value that it must compute first.
CREATE FUNCTION holdfast.batch_leases_now(in_ns integer, in_queues text[], known text[], after bigint)
RETURNS SETOF holdfast.batch_lease
LANGUAGE plpgsql VOLATILE ROWS 10 SET enable_seqscan = off SET enable_bitmapscan = off AS $body$
BEGIN
  RETURN QUERY SELECT * FROM holdfast.batch_lease WHERE ns = in_ns AND queues && in_queues AND token <> ALL (known);
END
$body$;

-- Writes the lease of some members into their own rows, and removes them from the batch. `ordinals` are the numbers
-- that end their tokens, and NULL means all members.
CREATE FUNCTION holdfast.batch_lease_spill(in_ns integer, in_token text, ordinals integer[]) RETURNS void
LANGUAGE plpgsql SET enable_seqscan = off AS $body$
DECLARE
  lease holdfast.batch_lease;
  remaining bigint[];
  previous_setting text := coalesce(current_setting('holdfast_batch.checked', true), '');
BEGIN
  SELECT * INTO lease FROM holdfast.batch_lease WHERE ns = in_ns AND token = in_token FOR UPDATE;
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
    DELETE FROM holdfast.batch_lease WHERE ns = in_ns AND token = in_token;
  ELSE
    UPDATE holdfast.batch_lease SET seqs = remaining WHERE ns = in_ns AND token = in_token;
  END IF;
END
$body$;

-- The functions above run with the privileges of their caller.
GRANT EXECUTE ON FUNCTION
  holdfast.batch_leases, holdfast.batch_leases_after_rewrite, holdfast.batch_leases_now, holdfast.batch_lease_spill
TO PUBLIC;

-- Whether a batch leases a job. It runs as the owner, because a role that only enqueues jobs cannot read the batches.
CREATE FUNCTION holdfast.batch_lease_holds(in_ns integer, in_seq bigint, in_epoch bigint) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $body$
BEGIN
  PERFORM FROM holdfast.batch_leases(in_ns) WHERE epoch > in_epoch AND max_seq >= in_seq AND in_seq = ANY (seqs);
  RETURN FOUND;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_lease_holds TO PUBLIC;

-- Protects members from statements that treat them as queued jobs, which includes all statements of earlier releases.
-- The row is locked when the trigger runs, so the trigger sees every batch that lists the row. It does not lock the
-- batch, because other statements lock the batch first. It runs as the owner, so running workers need no new privilege.
CREATE FUNCTION holdfast.batch_lease_guard() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER
SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off AS $body$
DECLARE
  lease holdfast.batch_lease;
  merged holdfast.job := OLD;
BEGIN
  SELECT * INTO lease FROM holdfast.batch_lease
  WHERE ns = OLD.ns AND epoch > OLD.lease_epoch AND max_seq >= OLD.seq AND OLD.seq = ANY (seqs);
  IF NOT FOUND THEN
    IF TG_OP = 'DELETE' THEN RETURN OLD; END IF;
    RETURN NEW;
  END IF;
  -- A statement that claims, parks or finishes the job skips it, as if another worker had just claimed it. The update
  -- calls this trigger again, which writes the lease.
  IF TG_OP = 'DELETE' OR NEW.state = 'running' OR NEW.parked THEN
    UPDATE holdfast.job SET state = state WHERE seq = OLD.seq;
    RETURN NULL;
  END IF;
  -- These columns may also change while a job is running. The lease replaces `token`.
  merged.cancel_requested := NEW.cancel_requested;
  merged.linked := NEW.linked;
  merged.recorded := NEW.recorded;
  merged.signals := NEW.signals;
  merged.left_out := NEW.left_out;
  merged.token := NEW.token;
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

-- Rules out most jobs for a fraction of the guard's cost. A SET clause would double that fraction, so the function
-- qualifies every name instead of setting `search_path`.
CREATE FUNCTION holdfast.batch_lease_may_list(in_ns integer, in_queue text, in_seq bigint) RETURNS boolean
LANGUAGE plpgsql VOLATILE SECURITY DEFINER AS $body$
BEGIN
  PERFORM FROM holdfast.batch_lease
  WHERE ns OPERATOR(pg_catalog.=) in_ns
    AND max_seq OPERATOR(pg_catalog.>=) in_seq
    AND in_queue OPERATOR(pg_catalog.=) ANY (queues)
  ORDER BY ns, token
  LIMIT 1;
  RETURN FOUND;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_lease_may_list TO PUBLIC;

-- A statement that has checked the batches itself sets `holdfast_batch.checked`.
CREATE TRIGGER batch_lease_guard BEFORE UPDATE OR DELETE ON holdfast.job FOR EACH ROW
WHEN (
  OLD.state = 'queued' AND NOT OLD.parked AND current_setting('holdfast_batch.checked', true) IS DISTINCT FROM 'on'
  AND holdfast.batch_lease_may_list(OLD.ns, OLD.lane, OLD.seq)
)
EXECUTE FUNCTION holdfast.batch_lease_guard();

-- A queue that has limits or is shared (`limited`) has no batches, so its claims need no guard. A claim that adds a batch
-- holds a shared advisory lock, and checks the queues again with a new snapshot.
CREATE FUNCTION holdfast.batch_lease_is_allowed(in_ns integer, in_queues text[], jobs bigint) RETURNS boolean
LANGUAGE plpgsql VOLATILE AS $body$
BEGIN
  IF jobs = 0 OR NOT pg_try_advisory_xact_lock_shared('holdfast.batch_lease'::regclass::oid::integer, in_ns) THEN
    RETURN false;
  END IF;
  RETURN NOT EXISTS (SELECT FROM holdfast.lane WHERE ns = in_ns AND lane = ANY (in_queues) AND limited);
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.batch_lease_is_allowed TO PUBLIC;

-- When a queue becomes `limited`, this waits for the claims that are adding a batch, and spills the queue's batches.
CREATE FUNCTION holdfast.batch_lease_limit() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $body$
BEGIN
  PERFORM pg_advisory_xact_lock('holdfast.batch_lease'::regclass::oid::integer, NEW.ns);
  PERFORM holdfast.batch_lease_spill(NEW.ns, lease.token, NULL)
  FROM (SELECT token FROM holdfast.batch_leases(NEW.ns) WHERE NEW.lane = ANY (queues) ORDER BY epoch, token) AS lease;
  RETURN NULL;
END
$body$;

CREATE TRIGGER batch_lease_limit AFTER INSERT OR UPDATE OF limited ON holdfast.lane FOR EACH ROW
WHEN (NEW.limited) EXECUTE FUNCTION holdfast.batch_lease_limit();

REVOKE ALL ON FUNCTION holdfast.batch_lease_guard(), holdfast.batch_lease_limit() FROM PUBLIC;

-- The view shows members as running. JSON that the server cannot read and times before the year 1 are shown as NULL.
CREATE OR REPLACE VIEW holdfast.jobs AS
SELECT namespace, id, lane, type, state, priority, attempts, max_attempts,
  to_timestamp(created_at / 1000.0) AS created_at,
  CASE WHEN run_at >= -62135596800000 THEN to_timestamp(run_at / 1000.0) END AS run_at,
  to_timestamp(started_at / 1000.0) AS started_at, to_timestamp(finished_at / 1000.0) AS finished_at,
  to_timestamp(lease_expires_at / 1000.0) AS lease_expires_at,
  CASE WHEN deadline_at >= -62135596800000 THEN to_timestamp(deadline_at / 1000.0) END AS deadline_at,
  worker_id, idempotency_key, trace_id, replay_of, cancel_requested, dlq_code,
  CASE WHEN metadata::text !~ unreadable THEN metadata END AS metadata,
  CASE WHEN last_failure::text !~ unreadable THEN last_failure END AS last_failure,
  CASE WHEN payload::text !~ unreadable THEN payload END AS payload,
  CASE WHEN progress::text !~ unreadable THEN progress END AS progress,
  CASE WHEN output::text !~ unreadable THEN output END AS output
FROM (
  SELECT namespace.name AS namespace, job.id, job.lane, job.type,
    CASE WHEN lease.seq IS NULL THEN job.state ELSE 'running' END AS state, job.priority,
    job.attempts + (lease.seq IS NOT NULL)::integer AS attempts, job.max_attempts, job.created_at, job.run_at,
    coalesce(lease.started_at, job.started_at) AS started_at, NULL::bigint AS finished_at,
    coalesce(lease.expires_at, job.lease_expires_at) AS lease_expires_at, job.deadline_at,
    coalesce(lease.worker_id, job.worker_id) AS worker_id, job.idempotency_key, job.trace_id, job.replay_of,
    job.cancel_requested, NULL::text AS dlq_code, job.metadata, job.last_failure, job.payload, job.progress,
    NULL::json AS output, E'(?<!\\\\)(?:\\\\\\\\)*\\\\u(?:0000|d[89a-f])'::text AS unreadable
  FROM holdfast.job JOIN holdfast.namespace ON namespace.ns = job.ns
  LEFT JOIN (SELECT unnest(seqs) AS seq, epoch, started_at, expires_at, worker_id FROM holdfast.batch_lease) AS lease
    ON lease.seq = job.seq AND lease.epoch > job.lease_epoch
  UNION ALL
  SELECT namespace.name, archive.id, archive.lane, archive.type, archive.state, archive.priority, archive.attempts,
    archive.max_attempts, archive.created_at, archive.run_at, archive.started_at, archive.finished_at, NULL,
    archive.deadline_at, archive.worker_id, archive.idempotency_key, archive.trace_id, archive.replay_of,
    archive.cancel_requested, archive.dlq_code, archive.metadata, archive.last_failure, archive.payload,
    archive.progress, archive.output, E'(?<!\\\\)(?:\\\\\\\\)*\\\\u(?:0000|d[89a-f])'::text
  FROM holdfast.archive JOIN holdfast.namespace ON namespace.ns = archive.ns
) AS record;
