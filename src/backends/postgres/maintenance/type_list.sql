SELECT lane, type, since, said_at FROM holdfast.unknown_type WHERE ns = $1 ORDER BY lane, type
