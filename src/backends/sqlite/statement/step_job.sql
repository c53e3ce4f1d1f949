SELECT id, seq, coalesce(signals, 0) AS signals, :now AS now FROM holdfast_job WHERE ns = :ns AND id = :id
UNION ALL
SELECT id, seq, 0, :now FROM holdfast_archive WHERE ns = :ns AND id = :id
LIMIT 1
