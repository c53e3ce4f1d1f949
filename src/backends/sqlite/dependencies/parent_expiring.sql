-- Lists the pinned parents that are due for a retention check (`look_at`). `looks` counts the checks so far.
SELECT id, looks, :now - ended_at AS ended_ago_ms
FROM holdfast_parent INDEXED BY holdfast_parent_leaving
WHERE ns = :ns AND look_at <= :now
ORDER BY look_at
LIMIT :limit
