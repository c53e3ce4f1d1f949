-- Clears a parent's pending flag (`telling`) if every child has been notified of its latest outcome, that is, if no
-- dependency's `told` is below the parent's `news`.
UPDATE holdfast_parent
SET telling = 0
WHERE ns = :ns
  AND id = :id
  AND telling = 1
  AND NOT EXISTS (
    SELECT 1
    FROM holdfast_link AS link
    WHERE link.ns = :ns AND link.parent = :id AND link.told < holdfast_parent.news
  )
