-- Adds a dependency (`link`) between a parent and a child. `told` is the version of the parent's outcome that the child
-- has been notified of, or 0 for none.
INSERT INTO holdfast_link (ns, parent, child, told)
VALUES (:ns, :parent, :child, :told)
ON CONFLICT DO NOTHING
