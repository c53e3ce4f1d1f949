-- Clears the token of a reaped lease on an archived job, so that a late ack is not mistaken for a resend.
--! rows: id text, token text
UPDATE holdfast.archive AS archive
SET token = NULL
FROM unnest(:rows) AS input (id, token)
WHERE archive.token = input.token
  --@include record_by_id
