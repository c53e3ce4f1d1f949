-- One row lists the input positions of the finished jobs. This branch comes first so that the delete runs before the
-- claim: the delete may wait for a lock, and must not hold the claim's locks meanwhile (see `lock-order.ts`).
SELECT
  0 AS kind, NULL, NULL, string_agg(finished.i::text, '/'), NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL,
  NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL
FROM finished
UNION ALL
--@include claim_result
