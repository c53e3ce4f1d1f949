-- Changes a job that has not started, and returns its state. A NULL parameter leaves its column unchanged, and so does
-- `sets_metadata` = 0. A job that a claim had set aside (`parked`) returns to the ready index with its real concurrency
-- key (`own_key`), unless it belongs to a topic (`line`). The state has its own statement, because setting it to
-- `waiting` again would fire a feed trigger.
-- A job that a worker skipped because of its type has a label in `concurrency_key`, and its real key in `own_key`.
-- A label starts with byte 0x01, so only labels sort below 0x02 (see `deferred-types.ts`).
UPDATE holdfast_job
SET
  state = iif(coalesce(:run_at, :now + :delay_ms) > :now, 'scheduled', 'queued'),
  updated_at = :now
WHERE seq = :seq AND state <> 'waiting' AND coalesce(:run_at, :delay_ms) IS NOT NULL;

UPDATE holdfast_job
SET
  payload = coalesce(:payload, payload),
  priority = coalesce(:priority, priority),
  metadata = iif(:sets_metadata, :metadata, metadata),
  run_at = coalesce(:run_at, :now + :delay_ms, run_at),
  updated_at = :now,
  parked = line IS NOT NULL,
  own_key = iif(line IS NOT NULL, own_key, NULL),
  concurrency_key = iif(concurrency_key < char(2), own_key, concurrency_key)
WHERE seq = :seq
RETURNING state
