UPDATE holdfast_stream SET keep_ms = :keep_ms, keep_events = :keep_events WHERE ns = :ns AND stream = :stream
