SELECT seq, id, state, awaits, coalesce(signals, 0) AS signals FROM holdfast_job WHERE ns = :ns AND id = :id
