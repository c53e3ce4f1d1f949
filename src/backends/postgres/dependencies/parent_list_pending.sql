-- Lists the finished parents that still have children to notify (`telling`). `news` is the version of the outcome: 1
-- when the parent finished, and 2 after a replay resolved it.
--! args: limit bigint
SELECT id, state, news
FROM holdfast.parent
WHERE ns = :ns AND telling
ORDER BY id
LIMIT :limit
