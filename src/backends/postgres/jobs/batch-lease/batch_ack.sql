-- Like `batch_ack_and_claim`, without the claim.
--! arrays
--@include batch_complete_and_archive
SELECT 0 AS kind, NULL, NULL, string_agg(finished.i::text, '/')
FROM finished
