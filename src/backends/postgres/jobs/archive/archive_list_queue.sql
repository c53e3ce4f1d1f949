-- Lists a queue's archived jobs. For a state other than `completed`, it scans the queue index or the state index,
-- whichever has fewer records according to the counters. `|| ''` rules out the other index.
--! reversible
--! rows: before bigint, type text, limit bigint, queue text, state text, floor bigint
WITH totals AS MATERIALIZED (
  SELECT lane, state, sum(jobs) AS jobs
  FROM holdfast.counter
  WHERE ns = :ns
  GROUP BY lane, state
)
SELECT page.*
FROM unnest(:rows) AS input (before, type, "limit", lane, state, floor)
CROSS JOIN LATERAL (
  SELECT input.state <> 'completed' AND (
    SELECT coalesce(sum(jobs), 0)
    FROM totals
    WHERE totals.state = input.state
  ) < (
    SELECT coalesce(sum(jobs), 0)
    FROM totals
    WHERE totals.lane = input.lane
  ) AS is_by_state
  OFFSET 0
) AS strategy
CROSS JOIN LATERAL (
  --@include select_archived,
    E'\\x' AS payload, NULL::text AS output
  FROM (
    (
      SELECT *
      FROM holdfast.archive AS archive
      WHERE NOT strategy.is_by_state
        AND archive.ns = :ns
        AND archive.lane = input.lane
        AND archive.state = input.state
        AND archive.seq < input.before
        AND archive.seq >= input.floor
        AND (input.type IS NULL OR archive.type = input.type)
      ORDER BY archive.seq DESC
      LIMIT input."limit"
    )
    UNION ALL
    (
      SELECT *
      FROM holdfast.archive AS archive
      WHERE strategy.is_by_state
        AND archive.ns = :ns
        AND archive.lane || '' = input.lane
        AND archive.state = input.state
        AND archive.state <> 'completed'
        AND archive.seq < input.before
        AND archive.seq >= input.floor
        AND (input.type IS NULL OR archive.type = input.type)
      ORDER BY archive.seq DESC
      LIMIT input."limit"
    )
  ) AS archive
) AS page
