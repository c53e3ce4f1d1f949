UPDATE holdfast_topic SET rate_limit = :rate_limit, rate_per_ms = :rate_per_ms, rate_debt = :rate_debt, rate_at = :rate_at
WHERE ns = :ns AND lane = :queue
