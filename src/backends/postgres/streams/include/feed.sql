-- The stream of the job event feed. It has no row if the feed is disabled.
feed AS MATERIALIZED (
  SELECT stream.stream_id, stream.partitions
  FROM holdfast.stream AS stream
  WHERE stream.ns = :ns
    AND stream.stream = '$jobs'
    AND stream.is_fed
    AND NOT EXISTS (SELECT FROM fence)
)
