SELECT count(*) AS children FROM holdfast_link WHERE ns = :ns AND parent = :id
