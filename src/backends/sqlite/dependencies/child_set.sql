UPDATE holdfast_child SET waits = :waits WHERE ns = :ns AND id = :id
