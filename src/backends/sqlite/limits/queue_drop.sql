-- Deletes a queue's policy, which is its row in the `lane` table.
DELETE FROM holdfast_lane
WHERE ns = :ns AND lane = :queue
