-- Records the completed replay that resolved a failed parent (`made_good_by`). The version of the parent's outcome
-- (`news`) becomes 2 and its pending flag (`telling`) is set, so that its children are notified again.
UPDATE holdfast_archive
SET made_good_by = :by
WHERE ns = :ns AND id = :id AND state <> 'completed';

UPDATE holdfast_parent
SET
  news = 2,
  telling = EXISTS (
    SELECT 1
    FROM holdfast_link AS link
    WHERE link.ns = :ns AND link.parent = :id
  )
WHERE ns = :ns AND id = :id AND state <> 'completed' AND news = 1
