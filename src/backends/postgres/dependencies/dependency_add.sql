-- Adds a dependency (`link`) between a parent and a child. `told` is the version of the parent's outcome that the child
-- has been notified of, or 0 for none.
--! rows: parent text, child text, told integer
INSERT INTO holdfast.link (ns, parent, child, told)
SELECT :ns, input.*
FROM unnest(:rows) AS input
ON CONFLICT DO NOTHING
RETURNING 1
