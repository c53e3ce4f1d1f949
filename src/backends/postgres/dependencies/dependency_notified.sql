-- Records that a child has been notified, by copying the version of the parent's outcome (`news`) to the dependency
-- (`link.told`).
--! rows: parent text, child text
UPDATE holdfast.link AS link
SET told = parent.news
FROM unnest(:rows) AS input (id, child)
JOIN holdfast.parent AS parent ON true
  --@include parent_by_id
WHERE link.child = input.child
  --@include dependencies_of
RETURNING 1
