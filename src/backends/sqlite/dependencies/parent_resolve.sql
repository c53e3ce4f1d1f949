-- A replay of this parent has completed. Children that were notified of its failure must be notified again.
UPDATE holdfast_archive SET made_good_by = :by WHERE ns = :ns AND id = :id AND state <> 'completed';

UPDATE holdfast_parent SET news = 2, telling = EXISTS (SELECT 1 FROM holdfast_link AS link WHERE link.ns = :ns AND link.parent = :id)
WHERE ns = :ns AND id = :id AND state <> 'completed' AND news = 1
