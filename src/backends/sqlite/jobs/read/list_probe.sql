-- How many jobs a list looks at between two numbers: each part as the statement that lists it finds them.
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
