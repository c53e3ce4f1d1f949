DELETE FROM holdfast_child WHERE ns = :ns AND id = :id
