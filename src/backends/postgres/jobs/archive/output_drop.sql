-- Clears the outputs whose retention (`output_until`) has expired. The archived jobs remain.
--! args: limit bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
UPDATE holdfast.archive AS archive
SET
  output = NULL,
  output_bytes = NULL,
  output_until = NULL
FROM (
  SELECT expired.id
  FROM holdfast.archive AS expired
  WHERE expired.ns = :ns
    AND expired.output_until <= (SELECT now FROM clock)
  ORDER BY expired.output_until
  LIMIT :limit
) AS input
WHERE archive.output_until + 0 IS NOT NULL
  --@include record_by_id
RETURNING 1
