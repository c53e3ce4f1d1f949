-- Appends a job's outcome to the feed. It runs just before `job_finish`, with the same parameters and conditions.
UPDATE holdfast_part
SET last = last + 1
WHERE (stream_id, partition) = (
  SELECT stream.stream_id, job.seq % stream.partitions
  FROM holdfast_job AS job
  JOIN holdfast_stream AS stream ON stream.ns = job.ns AND stream.stream = '$jobs'
  WHERE job.ns = :ns
    AND job.id = :id
    AND job.state = :from
    AND job.token IS :token
    AND (:if_expired = 0 OR job.lease_expires_at <= :now)
    AND (:linked = 1 OR (job.linked IS NULL AND (job.replay_of IS NULL OR :to <> 'completed')))
);

-- `json_patch` omits `code` if it is null.
INSERT INTO holdfast_event (seq, at, type, key, payload)
SELECT
  (part.part << 40) | part.last, :now, :to, job.id,
  json_patch(
    json_object(
      'id', job.id, 'lane', job.lane, 'type', job.type, 'state', :to, 'attempt', job.attempts, 'at',
      CAST(:now AS INTEGER)
    ),
    json_object('code', :dlq_code)
  )
FROM holdfast_job AS job
JOIN holdfast_stream AS stream ON stream.ns = job.ns AND stream.stream = '$jobs'
JOIN holdfast_part AS part
  ON part.stream_id = stream.stream_id AND part.partition = job.seq % stream.partitions
WHERE job.ns = :ns
  AND job.id = :id
  AND job.state = :from
  AND job.token IS :token
  AND (:if_expired = 0 OR job.lease_expires_at <= :now)
  AND (:linked = 1 OR (job.linked IS NULL AND (job.replay_of IS NULL OR :to <> 'completed')))
