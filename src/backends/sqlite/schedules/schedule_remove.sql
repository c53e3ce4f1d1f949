-- Deletes a schedule.
DELETE FROM holdfast_schedule
WHERE ns = :ns AND id = :id
