-- Returns what a claim needs to know before it picks jobs: whether there are unparked ready jobs, hints or deferred
-- jobs, when the next blocked key may be served, and until when any key has a limit of its own.
--! args: queue text
SELECT
  (
    (
      SELECT seq
      FROM holdfast.job
      WHERE ns = :ns AND lane = :queue AND state = 'queued' AND NOT parked
      ORDER BY priority DESC, run_at, seq
      LIMIT 1
    ) IS NOT NULL
  )::integer AS has_ready,
  (
    (
      SELECT key
      FROM holdfast.key_hint
      WHERE ns = :ns AND lane = :queue
      ORDER BY key
      LIMIT 1
    ) IS NOT NULL
  )::integer AS has_hints,
  (
    (
      SELECT key
      FROM holdfast.key_state
      -- This range holds the labels of deferred jobs, which start with character 1 (see `deferred-types.ts`).
      WHERE ns = :ns AND lane = :queue AND key > E'\x01' AND key < E'\x02'
      ORDER BY key
      LIMIT 1
    ) IS NOT NULL
  )::integer AS has_deferred,
  (
    SELECT wake_at
    FROM holdfast.key_state
    WHERE ns = :ns AND lane = :queue AND wake_at IS NOT NULL
    ORDER BY wake_at
    LIMIT 1
  ) AS wake_at,
  (
    SELECT limited_until
    FROM holdfast.key_state
    WHERE ns = :ns AND lane = :queue AND limited_until IS NOT NULL
    ORDER BY limited_until DESC
    LIMIT 1
  ) AS limited_until,
  floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now
