-- Copies each open batch lease into the rows of its jobs, because the statements of this release read no batches.
-- batch-lease-routines.sql then keeps the table empty. The lock waits for the claims that are adding a batch.
LOCK TABLE ONLY holdfast.batch_lease, ONLY holdfast.job IN ACCESS EXCLUSIVE MODE;

-- Lets jobs move to the front of their sequence.
CREATE INDEX job_sequence_moved ON holdfast.job (namespace_id, queue, sequence, position) WHERE position < 0;

-- Lets a dead letter keep its sequence blocked.
ALTER TABLE holdfast.sequence ADD COLUMN held_by text COLLATE "C";
CREATE INDEX sequence_held_by ON holdfast.sequence (namespace_id, held_by) WHERE held_by IS NOT NULL;

-- The routines create this trigger again, on `batch_lease`.
DROP TRIGGER IF EXISTS batch_lease_guard ON holdfast.job;

DO $spill$
DECLARE
  -- These jobs started before the job event feed was enabled, so they get no event. On a store that skips a release,
  -- the feed's function is also out of date until the routines are installed.
  feed_triggers name[] := ARRAY(
    SELECT tgname FROM pg_catalog.pg_trigger
    WHERE tgrelid = 'holdfast.job'::regclass AND starts_with(tgname, 'feed_move_') AND tgenabled = 'O'
  );
  feed_trigger name;
BEGIN
  FOREACH feed_trigger IN ARRAY feed_triggers LOOP
    EXECUTE format('ALTER TABLE holdfast.job DISABLE TRIGGER %I', feed_trigger);
  END LOOP;

  WITH lease AS (DELETE FROM holdfast.batch_lease RETURNING *)
  UPDATE holdfast.job AS job
  SET
    state = 'running', attempts = job.attempts + 1, worker_id = lease.worker_id,
    started_at = lease.started_at, updated_at = lease.started_at, lease_expires_at = lease.expires_at,
    lease_epoch = lease.epoch, token = lease.token || (member.i - 1)
  FROM lease, unnest(lease.seqs) WITH ORDINALITY AS member (seq, i)
  -- A job whose own epoch has reached that of the batch is no longer leased by it.
  WHERE job.seq = ANY (ARRAY[member.seq]) AND job.lease_epoch < lease.epoch;

  FOREACH feed_trigger IN ARRAY feed_triggers LOOP
    EXECUTE format('ALTER TABLE holdfast.job ENABLE TRIGGER %I', feed_trigger);
  END LOOP;
END
$spill$;

-- Lists the finished jobs of one sequence. Indexing a large archive here would block workers for too long, so
-- `holdfast migrate` indexes its existing partitions concurrently (see `maintenance/archive-key.ts`).
DO $index$
BEGIN
  IF (
    SELECT sum(pg_relation_size(inhrelid)) FROM pg_catalog.pg_inherits WHERE inhparent = 'holdfast.archive'::regclass
  ) <= 32 * 1024 * 1024 THEN
    CREATE INDEX archive_sequence ON holdfast.archive (sequence, seq) WHERE sequence IS NOT NULL;
  ELSE
    CREATE INDEX archive_sequence ON ONLY holdfast.archive (sequence, seq) WHERE sequence IS NOT NULL;
  END IF;
END
$index$;
