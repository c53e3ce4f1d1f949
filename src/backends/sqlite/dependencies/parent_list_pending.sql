-- Lists the finished parents that still have children to notify (`telling`). `news` is the version of the outcome: 1
-- when the parent finished, and 2 after a replay resolved it.
SELECT id, state, news
FROM holdfast_parent INDEXED BY holdfast_parent_telling
WHERE ns = :ns AND telling = 1
ORDER BY id
LIMIT :limit
