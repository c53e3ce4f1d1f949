-- Selects the jobs in `picked` that the claim may lease.
-- `other_types_queue` is the first queue with job types that this worker cannot handle.
-- An element of `types` is a type, or a queue and a type with a newline between them.
picked_total AS MATERIALIZED (
  SELECT
    count(*) AS jobs, max(bytes_before) AS bytes_before_last,
    (array_agg(lane) FILTER (WHERE type <> ALL (:types) AND lane || chr(10) || type <> ALL (:types)))[1]
    AS other_types_queue,
    --@include dead_rows_read
    AS dead_rows_after
  FROM picked
),
--@include batch_late_members,
taken AS NOT MATERIALIZED (
  SELECT *
  FROM picked
  WHERE (:types IS NULL OR type = ANY (:types) OR lane || chr(10) || type = ANY (:types))
    AND (:bytes IS NULL OR bytes_before < :bytes)
    -- @guard postgres-claim-rechecks-batches
    AND seq NOT IN (SELECT seq FROM late_member)
)
