UPDATE holdfast_stream SET is_fed = :is_fed WHERE ns = :ns AND stream = :stream
