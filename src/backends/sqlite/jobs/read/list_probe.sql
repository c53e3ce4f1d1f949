-- Counts the jobs that a list query scans between two sequence numbers. Each subquery uses the same access path as the
-- corresponding list statement.
SELECT (
  SELECT count(*) FROM holdfast_job NOT INDEXED WHERE :live = 1 AND seq < :before AND seq >= :floor AND ns = :ns
) + (
  SELECT count(*) FROM holdfast_archive NOT INDEXED WHERE :every = 1 AND seq < :before AND seq >= :floor AND ns = :ns
) + (
  SELECT count(*) FROM json_each(:states) AS kind CROSS JOIN holdfast_archive AS archive INDEXED BY holdfast_archive_lane
  WHERE :queue IS NOT NULL AND archive.ns = :ns AND archive.lane = :queue AND archive.state = kind.value
    AND archive.seq < :before AND archive.seq >= :floor
) + (
  SELECT count(*) FROM json_each(:states) AS kind CROSS JOIN holdfast_archive AS archive INDEXED BY holdfast_archive_unsuccessful
  WHERE :queue IS NULL AND archive.ns = :ns AND archive.state = kind.value AND archive.state <> 'completed'
    AND archive.seq < :before AND archive.seq >= :floor
) AS jobs
