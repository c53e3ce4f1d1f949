-- Moves the jobs of a partition queue (`line`) to the one that their key hash selects under the current partition
-- count. Jobs that have already started stay where they are.
--! rows: queue text, line integer
UPDATE holdfast.job AS job
SET line = topic.first_line + (job.key_hash % topic.partitions)::integer
FROM unnest(:rows) AS input (lane, line)
JOIN holdfast.topic AS topic ON topic.ns = :ns AND topic.lane = input.lane
WHERE job.ns = :ns
  AND job.lane = input.lane
  AND job.line = input.line
  AND job.lease_epoch = 0
