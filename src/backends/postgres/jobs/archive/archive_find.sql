-- Returns the states of archived jobs. The lateral subquery with LIMIT forces one index lookup per id.
--! rows: id text
SELECT archived.*
FROM unnest(:id) AS input (id)
CROSS JOIN LATERAL (
  SELECT archive.id, archive.state
  FROM holdfast.archive AS archive
  WHERE archive.ns + 0 = :ns AND archive.id = input.id
  LIMIT 1
) AS archived
