DELETE FROM holdfast_stream_group WHERE stream_id = :stream_id AND name = :name
