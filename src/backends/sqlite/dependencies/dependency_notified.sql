-- Records that a child has been notified, by copying the version of the parent's outcome (`news`) to the dependency
-- (`link.told`).
UPDATE holdfast_link
SET told = parent.news
FROM holdfast_parent AS parent
WHERE parent.ns = :ns
  AND parent.id = :parent
  AND holdfast_link.ns = :ns
  AND holdfast_link.parent = :parent
  AND holdfast_link.child = :child
