-- Deletes a queue's policy, which is its row in the `lane` table.
--! rows: queue text
DELETE FROM holdfast.lane
WHERE ns = :ns AND lane = ANY (:queue)
