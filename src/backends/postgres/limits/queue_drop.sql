-- Deletes a queue's policy, which is its row in the `lane` table.
--! rows: queue text
DELETE FROM holdfast.lane WHERE ns = $1 AND lane = ANY ($2::text[])
