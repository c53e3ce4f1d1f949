-- Finds the job that owns each idempotency key. `state` is NULL if the job was deleted manually.
-- `enqueueTx` runs this statement with the application's role, which has no privilege on the batches.
--! rows: queue text, key text
SELECT
  key.lane, key.key, key.id,
  coalesce(
    (
      SELECT
        CASE
          WHEN job.state = 'queued' AND holdfast.batch_lease_holds(job.ns, job.seq, job.lease_epoch) THEN 'running'
          ELSE job.state
        END
      FROM holdfast.job AS job
      WHERE job.ns = :ns AND job.id = key.id
    ),
    (
      SELECT archive.state
      FROM holdfast.archive AS archive
      WHERE archive.ns + 0 = :ns AND archive.id = key.id
      LIMIT 1
    )
  ) AS state,
  EXISTS (
    SELECT FROM holdfast.gate AS gate
    WHERE gate.ns = :ns AND gate.lane = key.lane AND gate.topic
  )::integer AS is_topic
FROM unnest(:rows) WITH ORDINALITY AS input (lane, key, i)
JOIN holdfast.key AS key
  ON key.ns = ANY (ARRAY[:ns + 0 * input.i::integer]) AND key.lane = input.lane AND key.key = input.key
