SELECT id, state, news FROM holdfast_parent INDEXED BY holdfast_parent_telling
WHERE ns = :ns AND telling = 1 ORDER BY id LIMIT :limit
