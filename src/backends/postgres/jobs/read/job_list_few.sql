-- Like `job_list`, but restricted to the JSON array `seqs`.
--! args: seqs text, type text, queue text, states text, limit bigint
--@include select_unfinished,
  E'\\x' AS payload, NULL::text AS output
FROM holdfast.job
WHERE seq = ANY (ARRAY(SELECT json_array_elements_text($2::text::json)::bigint))
  AND ns + 0 = $1 AND ($3::text IS NULL OR type = $3::text) AND ($4::text IS NULL OR lane = $4::text)
  AND ($5::text IS NULL OR state IN (SELECT json_array_elements_text($5::text::json)))
ORDER BY seq DESC LIMIT $6::bigint
