SELECT stream_id, stream, partitions, keep_ms, keep_events, :now AS now FROM holdfast_stream WHERE ns = :ns AND stream = :stream
