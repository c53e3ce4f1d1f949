SELECT id, looks, :now - ended_at AS ended_ago_ms FROM holdfast_parent INDEXED BY holdfast_parent_leaving
WHERE ns = :ns AND look_at <= :now ORDER BY look_at LIMIT :limit
