-- Counts the jobs that a list query scans between the sequence numbers `floor` and `before`. Each subquery uses the
-- same access path as one list statement: `job_list` if `live` is 1, `archive_list` if `every` is 1, and otherwise
-- `archive_list_queue` or `archive_list_state` for each of the `states`.
SELECT
  (
    SELECT count(*)
    FROM holdfast_job NOT INDEXED
    WHERE :live = 1 AND seq < :before AND seq >= :floor AND ns = :ns
  ) + (
    SELECT count(*)
    FROM holdfast_archive NOT INDEXED
    WHERE :every = 1 AND seq < :before AND seq >= :floor AND ns = :ns
  ) + (
    SELECT count(*)
    FROM json_each(:states) AS each_state
    CROSS JOIN holdfast_archive AS archive INDEXED BY holdfast_archive_lane
    WHERE :queue IS NOT NULL
      AND archive.ns = :ns
      AND archive.lane = :queue
      AND archive.state = each_state.value
      AND archive.seq < :before
      AND archive.seq >= :floor
  ) + (
    SELECT count(*)
    FROM json_each(:states) AS each_state
    CROSS JOIN holdfast_archive AS archive INDEXED BY holdfast_archive_unsuccessful
    WHERE :queue IS NULL
      AND archive.ns = :ns
      AND archive.state = each_state.value
      AND archive.state <> 'completed'
      AND archive.seq < :before
      AND archive.seq >= :floor
  ) AS jobs
