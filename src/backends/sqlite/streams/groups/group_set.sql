-- Stores a consumer group's state in one partition: its last acknowledged offset (`place`), the consumer that leases
-- the partition (`holder`) and the expiry of that lease (`held_until`).
INSERT INTO holdfast_stream_group (stream_id, name, partition, place, epoch, holder, held_until, crash_record)
VALUES (:stream_id, :name, :partition, :place, :epoch, :holder, :held_until, :crash_record)
ON CONFLICT (stream_id, name, partition) DO UPDATE SET
  place = excluded.place,
  epoch = excluded.epoch,
  holder = excluded.holder,
  held_until = excluded.held_until,
  crash_record = excluded.crash_record
