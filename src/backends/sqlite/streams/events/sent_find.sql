SELECT firsts FROM holdfast_sent WHERE stream_id = :stream_id AND nonce = :nonce
