-- Deletes a partition's events from offset `first` up to, but not including, `until`. `place` is an event's offset.
--! rows: part integer, first bigint, until bigint
DELETE FROM holdfast.event AS event
USING unnest(:rows) AS input (part, first, until)
--@include part_by_id
WHERE event.part = ANY (ARRAY[input.part]) AND event.place >= input.first AND event.place < input.until
