SELECT parent, child FROM holdfast_link WHERE ns = :ns AND parent = :id AND child > :after ORDER BY child LIMIT :limit
