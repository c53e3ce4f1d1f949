-- Lists one page of a parent's dependencies (`link` rows), ordered by child id.
SELECT parent, child
FROM holdfast_link
WHERE ns = :ns AND parent = :id AND child > :after
ORDER BY child
LIMIT :limit
