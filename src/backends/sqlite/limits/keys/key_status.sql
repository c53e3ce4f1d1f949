-- Returns what a claim needs to know before it picks jobs: whether there are unparked ready jobs, hints or deferred
-- jobs, when the next blocked key may be served, and until when any key has a limit of its own.
SELECT
  EXISTS (
    SELECT 1
    FROM holdfast_job INDEXED BY holdfast_job_ready
    WHERE ns = :ns AND lane = :queue AND state = 'queued' AND parked = 0
  ) AS has_ready,
  EXISTS (
    SELECT 1
    FROM holdfast_key_hint
    WHERE ns = :ns AND lane = :queue
  ) AS has_hints,
  EXISTS (
    SELECT 1
    FROM holdfast_key_state
    -- This range holds the labels of deferred jobs, which start with character 1 (see `deferred-types.ts`).
    WHERE ns = :ns AND lane = :queue AND key > char(1) AND key < char(2)
  ) AS has_deferred,
  (
    SELECT min(wake_at)
    FROM holdfast_key_state INDEXED BY holdfast_key_state_wake
    WHERE ns = :ns AND lane = :queue AND wake_at IS NOT NULL
  ) AS wake_at,
  (
    SELECT max(limited_until)
    FROM holdfast_key_state INDEXED BY holdfast_key_state_limited
    WHERE ns = :ns AND lane = :queue AND limited_until IS NOT NULL
  ) AS limited_until,
  :now AS now
