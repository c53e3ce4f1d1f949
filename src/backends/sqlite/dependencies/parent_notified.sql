-- Clears the pending flag (`telling`) of a parent if all of its children have been notified.
UPDATE holdfast_parent SET telling = 0
WHERE ns = :ns AND id = :id AND telling = 1
  AND NOT EXISTS (SELECT 1 FROM holdfast_link AS link WHERE link.ns = :ns AND link.parent = :id AND link.told < holdfast_parent.news)
