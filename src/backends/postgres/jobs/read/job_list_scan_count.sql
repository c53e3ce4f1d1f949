-- Counts the rows that a listing would scan between two `seq` values. Each part uses the same index as the listing.
-- The three parts are unfinished jobs (if `live` is 1), archived jobs by queue (all queues if `every` is 1), and
-- archived jobs in `states`.
--! args: live integer, every integer, states text, queue text, before bigint, floor bigint
--@include archived_queues
SELECT
  (
    SELECT count(*)
    FROM holdfast.job
    WHERE :live = 1 AND seq < :before AND seq >= :floor AND ns + 0 = :ns
  ) + (
    SELECT coalesce(sum(totals.jobs), 0)::bigint
    FROM queues
    CROSS JOIN LATERAL (
      SELECT count(*) AS jobs
      FROM holdfast.archive AS archive
      WHERE archive.ns = :ns
        AND archive.lane = queues.lane
        AND archive.seq < :before
        AND archive.seq >= :floor
    ) AS totals
    WHERE :every = 1 OR queues.lane = :queue
  ) + (
    SELECT coalesce(sum(totals.jobs), 0)::bigint
    FROM json_array_elements_text(:states::json) AS listed (state)
    CROSS JOIN LATERAL (
      SELECT count(*) AS jobs
      FROM holdfast.archive AS archive
      WHERE archive.ns = :ns
        AND archive.state = listed.state
        AND archive.state <> 'completed'
        AND archive.seq < :before
        AND archive.seq >= :floor
    ) AS totals
    WHERE :queue IS NULL
  ) AS jobs
