-- Lists one page of unfinished jobs, newest first, without payloads. The queue, type and state filters are optional.
--! reversible
--! args: before bigint, type text, queue text, states text, limit bigint, floor bigint
--@include select_unfinished,
  E'\\x' AS payload, NULL::text AS output
FROM holdfast.job AS job
--@include batch_lease_of_job
WHERE seq < :before
  AND seq >= :floor
  AND ns = :ns
  AND (:type IS NULL OR type = :type)
  AND (:queue IS NULL OR lane = :queue)
  AND (:states IS NULL OR coalesce(batch_state, state) IN (SELECT json_array_elements_text(:states::json)))
ORDER BY seq DESC
LIMIT :limit
