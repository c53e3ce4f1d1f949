--! args: limit bigint
SELECT id, state, news FROM holdfast.parent WHERE ns = $1 AND telling ORDER BY id LIMIT $2::bigint
