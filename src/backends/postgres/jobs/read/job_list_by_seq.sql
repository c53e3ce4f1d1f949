-- Like `job_list`, but restricted to the JSON array `seqs`.
--! reversible
--! args: seqs text, type text, queue text, states text, limit bigint
--@include select_unfinished,
  E'\\x' AS payload, NULL::text AS output
FROM holdfast.job AS job
--@include batch_lease_of_job
WHERE seq = ANY (ARRAY(SELECT json_array_elements_text(:seqs::json)::bigint))
  AND ns + 0 = :ns
  AND (:type IS NULL OR type = :type)
  AND (:queue IS NULL OR lane = :queue)
  AND (:states IS NULL OR coalesce(batch_state, state) IN (SELECT json_array_elements_text(:states::json)))
ORDER BY seq DESC
LIMIT :limit
