SELECT lane, type, since, said_at FROM holdfast_unknown_type WHERE ns = :ns ORDER BY lane, type
