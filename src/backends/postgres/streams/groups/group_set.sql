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
