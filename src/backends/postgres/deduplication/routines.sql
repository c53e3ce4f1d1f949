-- Locks for the keys of unique and debounced jobs. `space` is the namespace id, and `+ 0` on that column makes the
-- planner look a key up by name. Sequential scans are disabled because a session keeps its plans, and may have made
-- them while the tables were empty.

-- Locks the keys `names` in sorted order. A missing key is inserted with the job id in `owners`. With `wait_ms`, the
-- function returns the keys that stay locked for longer than that, and locks the others. Only a function can recover
-- from a lock timeout, and nothing else can skip a row that an open transaction has inserted.
CREATE OR REPLACE FUNCTION holdfast.deduplication_lock(space integer, names text[], owners text[], wait_ms integer)
RETURNS text[] LANGUAGE plpgsql SET enable_seqscan = off AS $body$
DECLARE
  usual_timeout text := current_setting('lock_timeout');
  busy text[] := '{}';
  input record;
BEGIN
  IF current_setting('transaction_isolation') <> 'read committed' THEN
    -- Raise a serialization failure if the snapshot shows a key that was deleted since.
    PERFORM FROM holdfast.deduplication AS key WHERE key.name = ANY (names) AND key.namespace_id + 0 = space FOR UPDATE;
    -- A job table that was truncated and refilled looks empty to an older snapshot.
    PERFORM FROM holdfast.job LIMIT 0;
    IF pg_relation_filenode('holdfast.job'::regclass)
      <> (SELECT relfilenode FROM pg_class WHERE oid = 'holdfast.job'::regclass)
    THEN
      RAISE serialization_failure USING MESSAGE = 'could not serialize access because the job table was rewritten';
    END IF;
  END IF;
  IF wait_ms IS NULL THEN
    INSERT INTO holdfast.deduplication (namespace_id, name, owner_id)
    SELECT space, given.name, given.owner FROM unnest(names, owners) AS given (name, owner)
    ORDER BY given.name COLLATE "C"
    -- `WHERE false` locks an existing row without writing it.
    ON CONFLICT (name, namespace_id) DO UPDATE SET owner_id = excluded.owner_id WHERE false;
    RETURN busy;
  END IF;
  PERFORM set_config('lock_timeout', wait_ms::text, true);
  BEGIN
    PERFORM holdfast.deduplication_lock(space, names, owners, NULL);
  EXCEPTION WHEN lock_not_available THEN
    -- Some key is busy. Try the keys one by one, waiting at most 1 ms for each.
    PERFORM set_config('lock_timeout', '1', true);
    FOR input IN SELECT * FROM unnest(names, owners) AS given (name, owner) LOOP
      PERFORM FROM holdfast.deduplication AS key WHERE key.name = input.name AND key.namespace_id + 0 = space
      FOR UPDATE SKIP LOCKED;
      CONTINUE WHEN FOUND;
      IF EXISTS (
        SELECT FROM holdfast.deduplication AS key WHERE key.name = input.name AND key.namespace_id + 0 = space
      ) THEN
        busy := busy || input.name;
        CONTINUE;
      END IF;
      BEGIN
        PERFORM holdfast.deduplication_lock(space, ARRAY[input.name], ARRAY[input.owner], NULL);
      EXCEPTION WHEN lock_not_available THEN
        busy := busy || input.name;
      END;
    END LOOP;
  END;
  PERFORM set_config('lock_timeout', usual_timeout, true);
  RETURN busy;
END
$body$;

-- Locks the debounced jobs of these keys that were never claimed (`lease_epoch` is 0), and returns how many it found. A
-- plain FOR UPDATE that races with a claim would keep a lock on the running job and block its ack. Raising and catching
-- an exception releases such a lock, because it rolls back the subtransaction.
CREATE OR REPLACE FUNCTION holdfast.debounced_lock(space integer, names text[]) RETURNS integer
LANGUAGE plpgsql SET enable_seqscan = off AS $body$
DECLARE
  unclaimed bigint[];
  locked bigint[];
  is_claimed boolean;
  skipped bigint;
BEGIN
  LOOP
    -- First lock all jobs that need no wait. Start again if one of them was claimed in the meantime.
    unclaimed := ARRAY(
      SELECT found.seq FROM unnest(names) AS input (name) CROSS JOIN LATERAL (
        SELECT key.namespace_id, key.debounced_id FROM holdfast.deduplication AS key
        WHERE key.name = input.name AND key.namespace_id + 0 = space LIMIT 1
      ) AS key CROSS JOIN LATERAL (
        SELECT job.seq, job.lease_epoch FROM holdfast.job AS job
        WHERE job.namespace_id = key.namespace_id AND job.id = key.debounced_id LIMIT 1
      ) AS found
      WHERE found.lease_epoch = 0
    );
    IF cardinality(unclaimed) = 0 THEN RETURN 0; END IF;
    BEGIN
      SELECT coalesce(array_agg(seq), '{}'), bool_or(lease_epoch > 0) INTO locked, is_claimed
      FROM (SELECT seq, lease_epoch FROM holdfast.job WHERE seq = ANY (unclaimed) FOR UPDATE SKIP LOCKED) AS free;
      IF is_claimed THEN RAISE raise_exception; END IF;
      EXIT;
    EXCEPTION WHEN raise_exception THEN
      NULL;
    END;
  END LOOP;
  -- Then wait for the other jobs, one at a time.
  FOR skipped IN SELECT unnest(unclaimed) EXCEPT SELECT unnest(locked) LOOP
    BEGIN
      SELECT lease_epoch > 0 INTO is_claimed FROM holdfast.job WHERE seq = skipped FOR UPDATE;
      IF is_claimed THEN RAISE raise_exception; END IF;
    EXCEPTION WHEN raise_exception THEN
      NULL;
    END;
  END LOOP;
  RETURN cardinality(unclaimed);
END
$body$;

-- Locks a job for a claim. Returns false without waiting if the row is locked, or if its `xmin` is no longer `version`.
-- If the job was set aside under its concurrency key (`parked`), the claim may then conclude that the key has no jobs.
-- A row in `key_hint` makes the next claim check that key again.
CREATE OR REPLACE FUNCTION holdfast.job_try_lock(wanted bigint, version xid) RETURNS boolean
LANGUAGE plpgsql SET enable_seqscan = off AS $body$
BEGIN
  PERFORM FROM holdfast.job WHERE seq = wanted AND xmin = version FOR UPDATE SKIP LOCKED;
  IF FOUND THEN RETURN true; END IF;
  INSERT INTO holdfast.key_hint (namespace_id, queue, key, seq)
  SELECT job.namespace_id, job.queue, job.concurrency_key, job.seq
  FROM holdfast.job AS job JOIN holdfast.queue_policy AS policy
    ON policy.namespace_id = job.namespace_id AND policy.queue = job.queue
  WHERE job.seq = wanted AND job.parked AND job.concurrency_key IS NOT NULL AND policy.by_key
  ON CONFLICT DO NOTHING;
  RETURN false;
END
$body$;
