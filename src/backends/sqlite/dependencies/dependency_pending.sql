-- Lists the children that have not been notified of a parent's latest outcome. `news` is the version of that outcome,
-- and `told` is the last version that the child was notified of.
SELECT parent, child
FROM holdfast_link
WHERE ns = :ns AND parent = :id AND told < :news
ORDER BY child
LIMIT :limit
