DELETE FROM holdfast_lane WHERE ns = :ns AND lane = :queue
