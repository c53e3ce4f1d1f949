-- Deletes a partition's events from offset `first` up to, but not including, `until`. An event's key is the partition's
-- id (`part`) shifted left by 40 bits, plus its offset.
DELETE FROM holdfast_event
WHERE seq >= ((:part << 40) | :first) AND seq < ((:part << 40) | :until)
