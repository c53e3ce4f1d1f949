DELETE FROM holdfast_unknown_type WHERE ns = :ns AND lane = :queue AND type = :type
