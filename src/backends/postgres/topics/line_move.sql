-- Moves the jobs of a partition queue (`line`) to the one that their key hash selects under the current partition
-- count. Jobs that have already started stay where they are.
--! rows: queue text, line integer
UPDATE holdfast.job AS job SET line = topic.first_line + (job.key_hash % topic.partitions)::integer
FROM unnest($2::text[], $3::integer[]) AS input (lane, line)
JOIN holdfast.topic AS topic ON topic.ns = $1 AND topic.lane = input.lane
WHERE job.ns = $1 AND job.lane = input.lane AND job.line = input.line AND job.lease_epoch = 0
