-- Consumer groups: the offset and lease of each partition.

-- name: group_ack_and_renew
-- Acknowledges a consumer group's offset (`place`), renews its partition lease (`held_until`), or both. A request
-- without an epoch applies only to a partition that is not leased.
--! rows: stream text, name text, partition integer, epoch bigint, place bigint, holder text, lease_ms bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now),
request AS MATERIALIZED (
  SELECT input.i, input.name, input.partition, input.epoch, input.place, input.holder, input.lease_ms, part.stream_id
  FROM unnest(:rows) WITH ORDINALITY AS input (stream, name, partition, epoch, place, holder, lease_ms, i)
  --@include stream_by_name
  --@include part_of_stream
  WHERE coalesce(input.place, 0) <= part.last
)
UPDATE holdfast.stream_group AS stored
SET
  place = greatest(stored.place, request.place),
  held_until = coalesce(clock.now + request.lease_ms, stored.held_until)
FROM clock, request
WHERE stored.stream_id = ANY (ARRAY[request.stream_id])
  AND stored.name = request.name
  AND stored.partition = request.partition
  AND CASE
    WHEN request.epoch IS NULL THEN stored.holder IS NULL OR stored.held_until <= clock.now
    ELSE stored.epoch = request.epoch
  END
  AND (request.holder IS NULL OR stored.holder = request.holder)
RETURNING request.i, clock.now

-- name: group_drop
-- Deletes a consumer group's offsets and leases in all partitions of a stream.
--! rows: stream_id integer, name text
DELETE FROM holdfast.stream_group AS consumer_group
USING unnest(:rows) AS input (stream_id, name)
WHERE consumer_group.stream_id = ANY (ARRAY[input.stream_id])
  AND consumer_group.name = input.name
  AND consumer_group.ns = :ns

-- name: group_find
-- Reads a consumer group by stream name, with one row per partition. `place` is the last acknowledged offset, `holder`
-- is the consumer that leases the partition, and `held_until` is the expiry of that lease.
--! rows: stream text, name text
SELECT
  consumer_group.stream_id, consumer_group.name, partition, place, epoch, holder, held_until, crash_record,
  floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now
FROM unnest(:rows) AS input (stream, name)
--@include stream_by_name
CROSS JOIN LATERAL (
  SELECT stored.*
  FROM holdfast.stream_group AS stored
  WHERE stored.stream_id = stream.stream_id AND stored.name = input.name
  ORDER BY stored.partition
) AS consumer_group

-- name: group_list
-- Lists all consumer groups of a stream, with one row per partition. `place` is the last acknowledged offset, `holder`
-- is the consumer that leases the partition, and `held_until` is the expiry of that lease.
--! rows: stream_id integer
SELECT consumer_group.stream_id, consumer_group.name, partition, place, epoch, holder, held_until, crash_record
FROM unnest(:stream_id) AS input (stream_id)
CROSS JOIN LATERAL (
  SELECT stored.*
  FROM holdfast.stream_group AS stored
  WHERE stored.stream_id = input.stream_id AND stored.ns = :ns
  ORDER BY stored.name, stored.partition
) AS consumer_group

-- name: group_lock
-- Locks a consumer group, which blocks its acknowledgements until the transaction ends.
--! rows: stream_id integer, name text
SELECT consumer_group.stream_id, consumer_group.name, partition, place, epoch, holder, held_until, crash_record
FROM unnest(:rows) AS input (stream_id, name)
CROSS JOIN LATERAL (
  SELECT stored.*
  FROM holdfast.stream_group AS stored
  WHERE stored.stream_id = input.stream_id AND stored.name = input.name AND stored.ns = :ns
  ORDER BY stored.partition
  FOR NO KEY UPDATE
) AS consumer_group

-- name: group_set
-- Stores a consumer group's state in one partition: its last acknowledged offset (`place`), the consumer that leases
-- the partition (`holder`) and the expiry of that lease (`held_until`).
--! rows: stream_id integer, name text, partition integer, place bigint, epoch bigint, holder text, held_until bigint
--! rows: crash_record text
INSERT INTO holdfast.stream_group (ns, stream_id, name, partition, place, epoch, holder, held_until, crash_record)
SELECT :ns, stream_id, name, partition, place, epoch, holder, held_until, crash_record
FROM unnest(:rows) AS input (stream_id, name, partition, place, epoch, holder, held_until, crash_record)
ON CONFLICT (stream_id, name, partition) DO UPDATE SET
  place = excluded.place,
  epoch = excluded.epoch,
  holder = excluded.holder,
  held_until = excluded.held_until,
  crash_record = excluded.crash_record

-- name: running_count_by_key
-- Counts running jobs per concurrency key. There is no separate counter, because running jobs are always few.
--! rows: queue text
SELECT coalesce(concurrency_key, own_key) AS key, count(*) AS jobs
FROM (
  SELECT concurrency_key, own_key
  FROM holdfast.job
  WHERE ns = :ns AND state = 'running' AND lane = ANY (:queue)
  UNION ALL
  SELECT job.concurrency_key, job.own_key
  FROM (SELECT unnest(seqs) AS seq, epoch FROM holdfast.batch_leases(:ns) WHERE queues && :queue) AS input
  JOIN holdfast.job AS job ON job.lane || '' = ANY (:queue)
    AND job.lease_epoch < input.epoch
    --@include by_seq
) AS running
GROUP BY 1
